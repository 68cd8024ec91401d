/** Finds attempts to create a znode. Without an attempt, an expectation that the znode is absent is not tested. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { createModeOf } from '../../../protocol/create-mode.ts';
import { parentPath, ROOT } from '../../../protocol/database/path.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { hasReply } from '../trace/answers.ts';
import { hasResult, lackedSession, partsOf, refusedPart } from './requests.ts';
import type { EndedRequest, RunObserver } from './run-observer.ts';

interface Create {
  readonly path: string;
  readonly flags: number;
}

const createsIn = (body: RequestBody): readonly Create[] => partsOf(body).filter((one) => 'flags' in one);

/** Whether the create could make this path. A sequential znode has ten digits after the path of its request. */
function makes(create: Create, path: string): boolean {
  if (createModeOf(create.flags)?.isSequential !== true) return create.path === path;
  return path.startsWith(create.path) && /^\d{10}$/.test(path.slice(create.path.length));
}

/**
 * Whether expecting the znode to be absent shows that this request is meant to fail. It doesn't if the request was lost
 * before its client had a session. Nor does it if a server refused an ephemeral or TTL znode: such a znode is expected
 * to be absent because it should have been removed, and a refusal tests no removal.
 */
export function isMeantToFail(request: EndedRequest, path: string): boolean {
  const { body, answer } = request;
  const create = createsIn(body).find((one) => makes(one, path));
  if (create === undefined || answer === undefined) return create !== undefined;
  if (lackedSession(request)) return false;
  const mode = createModeOf(create.flags);
  return !hasReply(answer) || (mode?.isEphemeral !== true && mode?.isTtl !== true);
}

const parentOf = ({ path }: Create): string => parentPath(path) || ROOT;

/**
 * The creates of a failed request that had no parent. A multi reports only its first error, so this asks the servers
 * about the other creates. A parent that the multi itself would have created is fine.
 */
function orphansIn(request: EndedRequest, run: RunObserver): readonly Create[] {
  const { body } = request;
  if (!hasResult('failed', request)) return [];
  const refused = refusedPart(request, ErrorCode.NONODE);
  if (body.op !== 'multi') return refused === undefined ? [] : createsIn(body);
  const made = new Set<string>([ROOT]);
  const exists = (path: string): boolean =>
    made.has(path) || run.servers().some((server) => server.znode(path) !== undefined);
  return createsIn(body).filter((create) => {
    const isOrphan = create === refused || !exists(parentOf(create));
    if (!isOrphan) made.add(create.path);
    return isOrphan;
  });
}

/** Counts the attempts to create a znode, and those to create a child of it. Test data counts as an attempt. */
export class Creations {
  ofZnode = 0;
  ofChildren = 0;
  /** A create has failed for lack of its parent. It is not counted, for that is a mistake of the scenario. */
  lackedParent = false;
  #isNamed = false;

  constructor(path: string, run: RunObserver) {
    const count = (creates: readonly Create[], step: number): boolean => {
      const isOfZnode = creates.some((create) => makes(create, path));
      const isOfChild = creates.some((create) => parentOf(create) === path);
      if (isOfZnode) this.ofZnode += step;
      if (isOfChild) this.ofChildren += step;
      return isOfZnode || isOfChild;
    };
    count(
      run.testData.map((one) => ({ path: one, flags: 0 })),
      1,
    );
    run.onClient('invoked', undefined, ({ body }) => {
      count(createsIn(body), 1);
      this.#isNamed ||= createsIn(body).some((create) => create.path === path);
    });
    run.onRequest(undefined, (request) => {
      if (count(orphansIn(request, run), -1)) this.lackedParent = true;
    });
  }

  /** Whether clients have used this path only as the prefix of sequential znodes, which get other names. */
  get isOnlyPrefix(): boolean {
    return this.#isNamed && this.ofZnode === 0 && !this.lackedParent;
  }
}
