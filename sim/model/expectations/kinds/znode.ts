import type { SessionId, Sid } from '../../../../protocol/ids.ts';
import { groupBy } from '../../../kernel/groups.ts';
import { counted, listed } from '../../../kernel/numbers.ts';
import type { NameOf } from '../../plan/text/names.ts';
import { type Decision, failed, held, notTested } from '../../trace/outcome.ts';
import { type Children, childrenText, differenceOfChildren, differenceOfData } from '../contents.ts';
import { Creations, isMeantToFail } from '../creations.ts';
import type { Definition, EndOfRun, Judge } from '../definition.ts';
import { AT, atMoment, atEndOfScenario, momentText, ONLY_HEALED } from '../moment.ts';
import type { RunObserver, ObservedServer, Znode } from '../run-observer.ts';

/** Undefined fields are not compared. */
export interface StateOfZnode {
  readonly path: string;
  readonly exists: boolean;
  readonly data: string | undefined;
  readonly children: Children | undefined;
  /** The znode is an ephemeral of a session of this client. */
  readonly owner?: string | undefined;
  readonly server?: Sid | undefined;
  readonly atMs?: number | undefined;
}

const ONLY_PREFIX =
  'a sequential create appends ten digits, and never makes this name; expect the `children` of its parent';

const judge: Judge<StateOfZnode> = (wanted, run) => {
  const trees = new Trees(wanted, run);
  if (wanted.atMs === undefined) return judgeEnd(wanted, trees, run);
  const lack = wanted.server === undefined ? 'no server served' : 'the server did not serve';
  return atMoment(wanted.atMs, run, () => {
    // Only serving servers are compared. Others may have an old tree, and get the leader's before they serve again.
    const serving = trees
      .running()
      .filter(({ state, isUnready }) => state !== 'LOOKING' && isUnready !== true);
    return serving.length === 0 ? notTested(`${lack} at that time`) : trees.decide(serving);
  });
};

function judgeEnd({ server }: StateOfZnode, trees: Trees, run: RunObserver): (end: EndOfRun) => Decision {
  // Whether no server had the expected state when the scenario ended. Afterwards, Zabsim ends all faults, and a server
  // that reconnects or restarts may bring that state about.
  const wasNowhere = atEndOfScenario(run, () => {
    const running = trees.running();
    if (running.length === 0) return server !== undefined;
    return trees.differencesOn(running).length === running.length;
  });
  return (end) => {
    const running = trees.running();
    if (running.length === 0)
      return failed(server === undefined ? 'no server is running' : 'the server is down');
    const decision = trees.decide(running);
    const neededHealing = server === undefined ? hadOpenOutage(end) : run.hasHealed;
    return decision.outcome !== 'failed' && wasNowhere() === true && neededHealing
      ? notTested(ONLY_HEALED)
      : decision;
  };
}

/** Without an outage at the end of the scenario, a write in flight would have completed with the faults in place. */
const hadOpenOutage = ({ outages }: EndOfRun): boolean => outages.some(({ toMs }) => toMs === undefined);

/** Compares the trees of servers, as they are at the moment of a call, with an expectation. */
class Trees {
  readonly #wanted: StateOfZnode;
  readonly #run: RunObserver;
  readonly #creations: Creations;
  readonly #clients = new Map<SessionId, string | undefined>();

  constructor(wanted: StateOfZnode, run: RunObserver) {
    this.#wanted = wanted;
    this.#run = run;
    this.#creations = new Creations(wanted.path, run);
    if (wanted.owner !== undefined)
      run.onClient('keeperState', undefined, ({ sessionId }, _atMs, party) =>
        this.#clients.set(sessionId, run.clientOf(party)),
      );
  }

  running(): readonly ObservedServer[] {
    return this.#run
      .servers()
      .filter(({ sid, state }) => state !== 'DOWN' && sid === (this.#wanted.server ?? sid));
  }

  differencesOn(servers: readonly ObservedServer[]): readonly string[] {
    return servers.flatMap((server) => this.#differenceOf(server.znode(this.#wanted.path)) ?? []);
  }

  /** Describes the differences from the expectation. Servers with the same difference share one text. */
  #differenceTexts(servers: readonly ObservedServer[]): readonly string[] {
    const groups = groupBy(servers, (server) => this.#differenceOf(server.znode(this.#wanted.path)));
    return [...groups].flatMap(([difference, some]) => {
      if (difference === undefined) return [];
      const isEverywhere = some.length === servers.length && some.length > 1;
      return isEverywhere ? difference : `${listed(some.map(({ name }) => name))}: ${difference}`;
    });
  }

  decide(servers: readonly ObservedServer[]): Decision {
    const differences = this.#differenceTexts(servers);
    const { isOnlyPrefix, ofZnode, ofChildren } = this.#creations;
    if (differences.length > 0)
      return failed([...differences, ...(isOnlyPrefix ? [ONLY_PREFIX] : [])].join('; '));
    const count = servers.length;
    if (!this.#wanted.exists)
      return isOnlyPrefix ? notTested(ONLY_PREFIX) : this.#absent('it', ofZnode, count);
    if (isOnlyChildless(this.#wanted)) return this.#absent('a child', ofChildren, count);
    return held(checkedOn(count), { count });
  }

  #absent(what: string, attempts: number, count: number): Decision {
    if (attempts === 0 && this.#creations.lackedParent)
      return notTested(`${what} never existed, because each create failed for lack of its parent (NONODE)`);
    if (attempts === 0)
      return notTested(
        `no client tried to create ${what}${this.#wanted.atMs === undefined ? '' : ' before that time'}`,
      );
    return held(`${checkedOn(count)}, after ${counted(attempts, 'attempt')} to create ${what}`, { count });
  }

  #differenceOf(seen: Znode | undefined): string | undefined {
    if (!this.#wanted.exists) return seen === undefined ? undefined : 'it exists';
    if (seen === undefined) return 'it does not exist';
    const data = differenceOfData(this.#wanted.data, seen.data);
    if (data !== undefined) return `it holds ${data}`;
    const children = differenceOfChildren(this.#wanted.children, seen.children);
    return children === undefined ? this.#differenceOfOwner(seen) : `it has ${children}`;
  }

  #differenceOfOwner({ owner }: Znode): string | undefined {
    if (this.#wanted.owner === undefined) return undefined;
    if (owner === undefined) return 'it is not ephemeral';
    const client = this.#clients.get(owner) ?? `the session ${owner}`;
    return client === this.#wanted.owner ? undefined : `it belongs to ${client}`;
  }
}

const checkedOn = (count: number): string => `checked on ${counted(count, 'server')}`;

function isOnlyChildless({ data, children, owner }: StateOfZnode): boolean {
  const count = typeof children === 'object' ? children.length : children;
  return count === 0 && (data ?? owner) === undefined;
}

function sentence(
  { path, exists, data, children, owner, server, atMs }: StateOfZnode,
  nameOf: NameOf,
): string {
  const name = server === undefined ? undefined : nameOf(server);
  const noun = atMs === undefined ? 'server' : 'server that serves';
  if (!exists)
    return `${path} is ${name === undefined ? `on no ${noun}` : `not on ${name}`} ${momentText(atMs)}`;
  const parts = [
    ...(data === undefined ? [] : [`holds "${data}"`]),
    ...(children === undefined ? [] : [`has ${childrenText(children)}`]),
    ...(owner === undefined ? [] : [`is an ephemeral of ${owner}`]),
  ];
  return `${path} ${parts.length === 0 ? 'exists' : listed(parts)} on ${name ?? `every ${noun}`} ${momentText(atMs)}`;
}

export const znode: Definition<StateOfZnode> = {
  description:
    'A znode at a time, on every server that serves; or at the end of the run, on every server that is up.',
  keys: {
    path: { key: 'znode', type: 'znodePath', is: 'required' },
    exists: { type: 'flag', default: true },
    data: { type: 'znodeData' },
    children: { type: 'children' },
    owner: { type: 'oneClient', description: 'The znode is an ephemeral of this client.' },
    server: { key: 'on', type: 'namedServer', description: 'Only on this server.' },
    atMs: AT,
  },
  *problems({ exists, data, children, owner }) {
    if (exists) return;
    if ((data ?? children) !== undefined)
      yield {
        key: 'exists',
        message: 'a znode that does not exist has no contents',
        expected: 'no `data`, no `children`',
        as: 'keyProblem',
      };
    if (owner !== undefined)
      yield {
        key: 'owner',
        message: 'a znode that does not exist has no owner',
        expected: 'no `owner`',
        as: 'keyProblem',
      };
  },
  sentence,
  judge,
  reckonsWith: ({ exists, path }, request) => !exists && isMeantToFail(request, path),
};
