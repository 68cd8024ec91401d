/**
 * Tells a refusal that belongs to the scenario from one that spoils it. Applications use NODEEXISTS, NONODE, BADVERSION
 * and NOTEMPTY to learn the state of a znode, as when they race for a lock. A typo in a path gives the same errors. So
 * such a conflict counts as a result only if the znode is real, and the scenario shows that it cares about the answer.
 */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { parentPath, watchedPath } from '../../../protocol/database/path.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { getOrAdd } from '../../kernel/get-or-add.ts';
import { kindOf } from '../../model/catalogues/operations.ts';
import { partsOf, refusedPart } from '../../model/expectations/requests.ts';
import type { EndedRequest, RunObserver } from '../../model/expectations/run-observer.ts';
import type { Expectation, RunPlan } from '../../model/plan/plan.ts';
import { withParents } from '../../model/plan/test-data.ts';
import { errorOfAnswer } from '../../model/trace/answers.ts';
import type { Party } from '../../model/trace/party.ts';

/** These errors prove that the znode exists. */
const OF_EXISTING: readonly number[] = [ErrorCode.NODEEXISTS, ErrorCode.BADVERSION, ErrorCode.NOTEMPTY];

/** When a client invoked a create that succeeded, or found the znode already there. Test data has no `party`. */
interface Creation {
  readonly party?: Party;
  readonly invokedMs: number;
}

export class Conflicts {
  readonly #expectations: readonly Expectation[];
  readonly #creations = new Map<string, Creation[]>();

  constructor(plan: RunPlan, run: RunObserver) {
    this.#expectations = plan.expectations;
    for (const path of withParents(plan.znodes).keys()) this.#creations.set(path, [{ invokedMs: 0 }]);
    run.onRequest(undefined, (request) => this.#addCreations(request));
  }

  /** Whether the request was refused because another request had changed its znode first. */
  cameSecond(request: EndedRequest): boolean {
    const { answer, atEnd, atMs } = request;
    if (answer === undefined || atEnd === 'stuck') return false;
    if (OF_EXISTING.includes(errorOfAnswer(answer))) return true;
    return this.#creationsOfMissing(request).some(({ invokedMs }) => invokedMs < atMs);
  }

  /** Whether the scenario has provided for this refusal. Call it after the run, because later creates count too. */
  isIntended(request: EndedRequest): boolean {
    const isChecked = this.#expectations.some((expectation) => checksResultOf(request.body, expectation));
    if (isChecked && this.cameSecond(request)) return true;
    // A client may delete or read a znode just in case, before the znode is created.
    return (
      needsNoZnode(request.body) &&
      this.#creationsOfMissing(request).some(
        ({ party, invokedMs }) => isChecked || (party === request.party && invokedMs >= request.invokedMs),
      )
    );
  }

  /** The creations of the znode for which the request got NONODE. A create gets NONODE for its parent instead. */
  #creationsOfMissing(request: EndedRequest): readonly Creation[] {
    const part = refusedPart(request, ErrorCode.NONODE);
    if (part === undefined || 'flags' in part || !('path' in part)) return [];
    return this.#creations.get(part.path) ?? [];
  }

  #addCreations(request: EndedRequest): void {
    const { party, invokedMs, body, answer } = request;
    if (answer === undefined) return;
    const add = (path: string): void => {
      // Only the first creation and a client's last one matter, so a lock that's taken again and again costs nothing.
      const creations = getOrAdd(this.#creations, path, () => []);
      const index = creations.findLastIndex((one) => one.party === party);
      creations[index > 0 ? index : creations.length] = { party, invokedMs };
    };
    const existing = refusedPart(request, ErrorCode.NODEEXISTS);
    if (existing !== undefined && 'path' in existing) add(existing.path);
    if (errorOfAnswer(answer) !== ErrorCode.OK) return;
    partsOf(body).forEach((part, index) => {
      const reply = answer.body?.results?.[index] ?? answer.body;
      // The reply has the full name of a sequential znode.
      if ('flags' in part)
        add(reply !== undefined && 'path' in reply ? (reply.path ?? part.path) : part.path);
    });
  }
}

/** Whether the request has done its job even if the znode is missing. A read with a watch hasn't: it sets no watch. */
const needsNoZnode = (body: RequestBody): boolean =>
  body.op === 'delete' || (kindOf(body) === 'reads' && !('watch' in body && body.watch));

/** Whether the expectation looks at a znode of the request, or limits how many such requests succeed. */
function checksResultOf(body: RequestBody, expectation: Expectation): boolean {
  if (expectation.kind === 'answers')
    return (
      expectation.result === 'ok' && expectation.ops.includes(body.op) && expectation.max === expectation.min
    );
  if (!('path' in expectation)) return false;
  const isOfChildren = 'children' in expectation && expectation.children !== undefined;
  return partsOf(body).some(
    (part) =>
      'path' in part &&
      (part.path === expectation.path ||
        (isOfChildren && watchedPath(parentPath(part.path)) === expectation.path)),
  );
}
