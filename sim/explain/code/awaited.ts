/** The closing lines of a check's history: what clients were waiting for, and which ones had exited for good. */
import { isSessionOver } from '../../../protocol/client-events.ts';
import type { EventType, RequestBody } from '../../../protocol/client-packets.ts';
import { clockTime, type Micros } from '../../kernel/time.ts';
import { SETUP_MAIN } from '../../model/plan/java-clients.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import { callText, few } from '../../model/trace/call-words.ts';
import { setsWatch } from '../facts/fact-text.ts';
import { clientIndex, type Party, type PartyNames } from '../../model/trace/party.ts';
import type { ClientCall, HistoryFact } from './znode-history.ts';

/** The history of a run up to the moment at which a check failed. */
interface Past {
  readonly facts: readonly HistoryFact[];
  readonly until: Micros;
  readonly nameOf: PartyNames;
}

/** Says so if the client's code exited with an error, and the scenario has no supervisor that would restart it. */
export function missingRestart(party: Party, plan: RunPlan, { facts, nameOf }: Past): readonly string[] {
  const { restartAfterExitMs, java } = plan.clients[clientIndex(party)] ?? {};
  if (restartAfterExitMs !== undefined || java?.main === SETUP_MAIN) return [];
  const last = facts.findLast(
    (fact) =>
      fact.party === party && fact.kind === 'event' && ['crashed', 'started'].includes(fact.event.type),
  );
  if (last?.kind !== 'event' || last.event.type !== 'crashed' || last.event.isAbnormal !== true) return [];
  return [`${nameOf(party)} had been down since ${clockTime(last.at)}, and has no \`restartAfterExit\``];
}

/** The answers and watch events that a client without user code still awaited. Checkers describe the other clients. */
export function awaitedBy(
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
