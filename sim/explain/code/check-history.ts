import type { EventType, RequestBody } from '../../../protocol/client-packets.ts';
import type { TraceScope } from '../../judge/checkers/checker.ts';
import { isSessionOver } from '../../../protocol/client-events.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { clockTime, fromMs, type Micros } from '../../kernel/time.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import type { CheckStory } from '../../model/trace/chain.ts';
import { hasJava, isOfTracker } from '../../model/plan/java-clients.ts';
import { clientIndex, type Party, type PartyNames } from '../../model/trace/party.ts';
import type { PromiseResult } from '../../model/trace/result.ts';
import { typedLinesOf, withEvidence } from '../../judge/harm/evidence-lines.ts';
import { isOfFake, tellingCalls } from './fake-calls.ts';
import type { ClientCall, HistoryFact, ZnodeHistory } from './znode-history.ts';
import { callText, few, setsWatch } from '../facts/fact-text.ts';
import { concerns, repetitionsIn, stepsOf } from './history-steps.ts';

// The history of a check should fit on one screen, so it shows only the last few facts of each kind.
const LAST_STEPS = 8;
const LAST_EVENTS = 5;
const LAST_FAULTS = 2;
const LAST_OF_ZNODE = 4;
/** The history covers at most this many of the znodes that a check names. The first few show what went wrong. */
const MAX_NAMED = 5;
/** The history covers the paths of this many of a client's last operations: one attempt of a lock recipe. */
const LAST_CALLS = 3;
/** The history covers at most this many paths of one operation. A `multi` or a session's end may have hundreds. */
const MAX_PATHS = 3;
/** The history is about at most this many clients, because it is read once for each of them. */
const MAX_SUSPECTS = 8;

/** The history of a run up to the moment at which a check was broken. */
interface Past {
  readonly facts: readonly HistoryFact[];
  readonly until: Micros;
  /** The clients that the check is about. */
  readonly suspects: readonly Party[];
  readonly nameOf: PartyNames;
}

/** The znode history of a broken check: the last steps before the failure. */
export function historyOfCheck(history: ZnodeHistory, scope: TraceScope): CheckStory {
  const { until, parties = [] } = scope;
  const { nameOf, plan } = history;
  const all = history.facts.filter(
    (fact) => fact.at <= until && !isOfTracker(plan, fact.party, fact.paths[0]) && !isEndOfCode(fact, plan),
  );
  const facts = all.filter((fact): boolean => !isOfFake(fact));
  const operations = facts.filter(({ call }) => call !== undefined);
  const active = [...new Set(operations.map(({ party }) => party).reverse())];
  const named = parties.filter((party) => active.includes(party));
  // If the check names no client that has sent requests, the history is about the clients that were active last.
  const suspects = (named.length > 0 ? named : active).slice(0, MAX_SUSPECTS);
  const lastOf = (one: Party): readonly HistoryFact[] =>
    operations.filter(({ party }) => party === one).slice(-LAST_CALLS);
  const last = suspects.flatMap(lastOf);
  const context = { facts, until, suspects, nameOf };
  // A Java process that has sent no request has failed because of other processes' messages, which no znode shows.
  const isBeyondZnodes = named.length === 0 && parties.length > 0 && hasJava(plan);
  const znodes = knownPaths(scope.paths ?? [], facts);
  const folders = [...new Set([...znodes, ...foldersOf(isBeyondZnodes ? [] : last)])];
  const paths = folders.filter((path) => !folders.some((other) => path.startsWith(`${other}/`)));
  const ofZnodes = znodes.flatMap((path) => factsOfZnode(path, facts));
  const shown = new Set([...ofZnodes, ...tellingCalls(all, parties), ...lastFacts(context, paths, parties)]);
  return {
    paths,
    steps: stepsOf(
      all.filter((fact) => shown.has(fact)),
      nameOf,
    ),
    awaits: active
      .filter((party) => plan.clients[clientIndex(party)]?.code === undefined)
      .slice(0, MAX_SUSPECTS)
      .flatMap((party) => awaitedBy(party, history.calls, context)),
  };
}

/** The first few of these paths that a client has used as znodes. The others may be files, or no paths at all. */
function knownPaths(paths: readonly string[], facts: readonly HistoryFact[]): readonly string[] {
  const used = new Set(facts.flatMap((fact) => fact.paths));
  return paths.filter((path) => used.has(path)).slice(0, MAX_NAMED);
}

/** The last creation and the last changes of a znode, however long ago, and the last steps on it or below it. */
function factsOfZnode(path: string, facts: readonly HistoryFact[]): readonly HistoryFact[] {
  const related = facts.filter((fact) => concerns(fact, path));
  const changes = related.filter((fact) => fact.kind === 'change');
  const own = changes.filter((change) => change.path === path);
  const creation = own.filter(({ verb }) => verb === 'created').slice(-1);
  return [creation, own, changes, related].flatMap((some): HistoryFact[] => some.slice(-LAST_OF_ZNODE));
}

/**
 * Returns the last faults, the last steps on `paths`, and the last events of the `named` clients and of `suspects`.
 * Those are the clients that the failed check names, or else the clients that were active last.
 */
function lastFacts(
  { facts, suspects, nameOf }: Past,
  paths: readonly string[],
  named: readonly Party[],
): readonly HistoryFact[] {
  const related = facts.filter((fact) => paths.some((path) => concerns(fact, path)));
  const events = facts.filter(
    (fact) =>
      fact.paths.length === 0 &&
      fact.at >= (related[0]?.at ?? 0) &&
      (suspects.includes(fact.party) || (named.includes(fact.party) && !isReport(fact))),
  );
  const faults = facts.filter((fact) => fact.kind === 'event' && fact.event.type === 'fault');
  return [
    ...faults.slice(-LAST_FAULTS),
    ...events.slice(-LAST_EVENTS),
    ...repetitionsIn(related, nameOf).slice(-LAST_STEPS).flat(),
  ];
}

/** Moves the lines on what clients wait for from the evidence to the history. */
export function withWaitsInHistory(promise: PromiseResult): PromiseResult {
  const { story } = promise;
  const lines = typedLinesOf(promise);
  const waits = lines.filter(({ kind }) => kind === 'wait').map(({ text }) => text);
  if (story === undefined || waits.length === 0) return promise;
  const others = lines.filter(({ kind }) => kind !== 'wait');
  return { ...withEvidence(promise, others), story: { ...story, awaits: [...waits, ...story.awaits] } };
}

/** The `folderOf` each path in these facts. Empty paths are skipped: a library may send a request without one. */
const foldersOf = (facts: readonly HistoryFact[]): readonly string[] => [
  ...new Set(facts.flatMap((fact) => fact.paths.slice(0, MAX_PATHS).filter(Boolean)).map(folderOf)),
];

/** Whether the fact is only the Disconnected that user code gets when Zabsim closes its sockets after `duration`. */
const isEndOfCode = (fact: HistoryFact, { durationMs }: RunPlan): boolean =>
  fact.kind === 'event' &&
  fact.event.type === 'keeperState' &&
  fact.event.state === 'Disconnected' &&
  fact.at === fromMs(durationMs);

const isReport = (fact: HistoryFact): boolean => fact.kind === 'event' && fact.event.type === 'reported';

/** The parent of the znode, because a recipe uses siblings too. For a child of the root, the znode itself. */
const folderOf = (path: string): string => (parentOf(path) === '/' ? path : parentOf(path));

/** The answers and watch events that a client without user code still awaited. Checkers describe the other clients. */
function awaitedBy(
  party: Party,
  calls: readonly ClientCall[],
  { facts, until, nameOf }: Past,
): readonly string[] {
  const text = ({ body, invokedAt }: ClientCall): string => `${callText(body)} since ${clockTime(invokedAt)}`;
  const open = calls.filter(
    (call) => call.party === party && call.invokedAt <= until && (call.endedAt ?? Infinity) > until,
  );
  const watches = watchesAfter(facts.filter((fact) => fact.party === party));
  const awaited = [
    ...open.map((call) => `the answer to ${text(call)}`),
    ...watches.map((call) => `the watch of ${text(call)}`),
  ];
  return awaited.length === 0 ? [] : [`${nameOf(party)} awaits ${few(awaited)}`];
}

/** The calls of one client whose watches have neither fired nor ended, newest first. */
function watchesAfter(facts: readonly HistoryFact[]): readonly ClientCall[] {
  const watches = new Map<string, Map<number, ClientCall>>();
  for (const fact of facts) {
    const ofPath = watches.getOrInsertComputed(fact.paths[0] ?? '', () => new Map<number, ClientCall>());
    if (fact.kind === 'outcome') {
      const { body, answer } = fact.call;
      if (setsWatch(fact.call)) ofPath.set(watcherTypeOf(body), fact.call);
      if (body.op !== 'removeWatches' || answer?.err !== 0) continue;
      if (body.type === ANY) ofPath.clear();
      else ofPath.delete(body.type);
    } else if (fact.kind === 'event') {
      const { event } = fact;
      if (event.type === 'watchEvent') for (const type of FIRED[event.eventType]) ofPath.delete(type);
      if (event.type === 'crashed' || (event.type === 'keeperState' && isSessionOver(event.state)))
        watches.clear();
    }
  }
  return [...watches.values()]
    .flatMap((ofPath) => [...ofPath.values()])
    .sort((a, b) => b.invokedAt - a.invokedAt);
}

/** The codes of Watcher.WatcherType. The recursive type follows the persistent one, as in AddWatchMode. */
const CHILDREN = 1;
const DATA = 2;
const ANY = 3;
const PERSISTENT = 4;

const watcherTypeOf = (body: RequestBody): number =>
  body.op === 'addWatch' ? PERSISTENT + body.mode : body.op.startsWith('getChildren') ? CHILDREN : DATA;

/** The types of watches that each event fires. Mirrors ZKWatchManager.materialize. */
const FIRED: Readonly<Record<EventType, readonly number[]>> = {
  NodeCreated: [DATA],
  NodeDataChanged: [DATA],
  NodeChildrenChanged: [CHILDREN],
  NodeDeleted: [DATA, CHILDREN],
};
