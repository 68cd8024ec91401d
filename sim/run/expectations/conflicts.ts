/**
 * Tells a refusal that belongs to the scenario from one that spoils it. Applications use NODEEXISTS, NONODE, BADVERSION
 * and NOTEMPTY to learn the state of a znode, as when they race for a lock. A typo in a path gives the same errors. So
 * such a conflict counts as a result only if the znode is real, and the scenario shows that it cares about the answer.
 */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { parentPath, watchedPath } from '../../../protocol/database/path.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { kindOf } from '../../model/catalogues/operations.ts';
import { hasResult, partsOf, refusedPart } from '../../model/expectations/requests.ts';
import type { EndedRequest, RunObserver } from '../../model/expectations/run-observer.ts';
import type { Expectation, RunPlan } from '../../model/plan/plan.ts';
import { errorOfAnswer } from '../../model/trace/answers.ts';
import type { Party } from '../../model/trace/party.ts';

/** These errors prove that the znode exists. */
const OF_EXISTING: readonly number[] = [ErrorCode.NODEEXISTS, ErrorCode.BADVERSION, ErrorCode.NOTEMPTY];

/** When the creates of one znode were invoked. A create that found the znode already there counts too. */
interface CreationTimes {
  readonly firstMs: number;
  readonly lastMsOf: Map<Party, number>;
}

export class Conflicts {
  readonly #expectations: readonly Expectation[];
  readonly #creations = new Map<string, CreationTimes>();
  /** Only znodes with these names are remembered. Otherwise memory would grow with each create of a long run. */
  readonly #names: ReadonlySet<string>;

  constructor(plan: RunPlan, run: RunObserver) {
    this.#names = namesUsedBy(plan);
    this.#expectations = plan.expectations;
    for (const path of run.testData) this.#creations.set(path, { firstMs: 0, lastMsOf: new Map() });
    run.onRequest(undefined, (request) => this.#addCreations(request));
  }

  /** Whether the request was refused because of the state of a znode that exists, or that once existed. */
  cameSecond(request: EndedRequest): boolean {
    const { answer, atEnd, atMs } = request;
    if (answer === undefined || atEnd === 'stuck') return false;
    if (OF_EXISTING.includes(errorOfAnswer(answer))) return true;
    return (this.#creationsOfMissing(request)?.firstMs ?? Infinity) < atMs;
  }

  /** Whether the request came second, and either an expectation confirms that, or its znode is deleted anyway. */
  isSettled(request: EndedRequest): boolean {
    if (!this.cameSecond(request)) return false;
    const isGone = request.body.op === 'delete' && hasResult('NONODE', request);
    return isGone || this.#isChecked(request);
  }

  /** Whether the request deleted or read a znode just in case, before it was created. Call this after the run. */
  isPrecaution(request: EndedRequest): boolean {
    const creations = needsNoZnode(request.body) ? this.#creationsOfMissing(request) : undefined;
    if (creations === undefined) return false;
    return (creations.lastMsOf.get(request.party) ?? -1) >= request.invokedMs || this.#isChecked(request);
  }

  #isChecked({ body }: EndedRequest): boolean {
    return this.#expectations.some((expectation) => checksResultOf(body, expectation));
  }

  /** The creations of the znode for which the request got NONODE. A create gets NONODE for its parent instead. */
  #creationsOfMissing(request: EndedRequest): CreationTimes | undefined {
    const part = refusedPart(request, ErrorCode.NONODE);
    if (part === undefined || 'flags' in part || !('path' in part)) return undefined;
    return this.#creations.get(part.path);
  }

  #addCreations(request: EndedRequest): void {
    const { party, invokedMs } = request;
    for (const path of pathsCreatedBy(request).filter((one) => this.#names.has(nameOf(one))))
      this.#creations
        .getOrInsertComputed(path, () => ({ firstMs: invokedMs, lastMsOf: new Map() }))
        .lastMsOf.set(party, invokedMs);
  }
}

/** A znode's name, such as `b` for `/a/b`. Unlike the path, it's the same for clients with different chroots. */
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** One accepted request is enough for a repeated step, so the first repetitions of a path with `{n}` will do. */
const REMEMBERED_REPETITIONS = 100;

/** The names of the znodes that the plan's steps read, change or delete. Only such a step can find one missing. */
function namesUsedBy({ clients }: RunPlan): ReadonlySet<string> {
  const templates = clients.flatMap(({ name, activities }) =>
    activities
      .flatMap(({ operation }): readonly { op: string; path?: string }[] =>
        'ops' in operation ? operation.ops : [operation],
      )
      .flatMap((one) =>
        one.op !== 'create' && one.path !== undefined
          ? nameOf(one.path).replaceAll('{client}', () => name)
          : [],
      ),
  );
  const numbered = (template: string): readonly string[] =>
    Array.from({ length: REMEMBERED_REPETITIONS }, (_, index) =>
      template.replaceAll('{n}', String(index + 1)),
    );
  return new Set([...new Set(templates)].flatMap((one) => (one.includes('{n}') ? numbered(one) : one)));
}

/** The znodes that the request created or found to exist. The reply has the full name of a sequential znode. */
function pathsCreatedBy(request: EndedRequest): readonly string[] {
  const { body, answer } = request;
  const existing = refusedPart(request, ErrorCode.NODEEXISTS);
  if (existing !== undefined && 'path' in existing) return [existing.path];
  if (answer === undefined || errorOfAnswer(answer) !== ErrorCode.OK) return [];
  return partsOf(body).flatMap((part, index) => {
    if (!('flags' in part)) return [];
    const reply = answer.body?.results?.[index] ?? answer.body ?? part;
    return ('path' in reply ? reply.path : undefined) ?? part.path;
  });
}

/** Whether the request has done its job even if the znode is missing. A read with a watch hasn't: it sets no watch. */
const needsNoZnode = (body: RequestBody): boolean =>
  body.op === 'delete' || (kindOf(body) === 'reads' && !('watch' in body && body.watch));

/** Whether the expectation looks at what the request would have changed, or says how many such requests succeed. */
function checksResultOf(body: RequestBody, expectation: Expectation): boolean {
  if (expectation.kind === 'answers')
    return (
      expectation.result === 'ok' && expectation.ops.includes(body.op) && expectation.max === expectation.min
    );
  if (expectation.kind !== 'znode' && expectation.kind !== 'read') return false;
  return partsOf(body).some((part) => 'path' in part && showsResultOf(part, expectation));
}

/** `{ znode: /lock }` holds no matter which create won, whereas `owner` or `data` names the winner. */
function showsResultOf(
  part: RequestBody & { readonly path: string },
  expected: Extract<Expectation, { kind: 'znode' | 'read' }>,
): boolean {
  if (part.path !== expected.path)
    return (
      part.op === 'delete' &&
      expected.children !== undefined &&
      watchedPath(parentPath(part.path)) === expected.path
    );
  if (needsNoZnode(part) || expected.data !== undefined) return true;
  if (expected.kind === 'read') return false;
  return 'flags' in part ? expected.owner !== undefined : !expected.exists;
}
