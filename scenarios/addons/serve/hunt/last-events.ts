import { needsTxn } from '../../../../protocol/client-packets.ts';
import { fromMs, type Micros } from '../../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { CheckStory } from '../../../../sim/model/trace/chain.ts';
import type { Round } from './round.ts';
import type { Party } from '../../../../sim/model/trace/party.ts';
import type { TraceEvent, TraceEventType } from '../../../../sim/model/trace/trace-events.ts';
import type { TraceRecord } from '../../../../sim/model/trace/trace.ts';

/** The limit applies to each group separately, so that the requests of a busy program do not push its faults out. */
const EVENTS_PER_GROUP = 6;

const GROUPS: readonly (readonly TraceEventType[])[] = [
  ['fault', 'faultEnded'],
  ['keeperState', 'sessionExpired'],
  ['invoked'],
  ['entered', 'left', 'tokenUsed', 'reported', 'expected'],
];

/** Replays a round, and returns the history of one of its broken checks. */
export const storyOf = ({ replay, seed }: Round, check: string): CheckStory | undefined =>
  runSimulation(replay, seed).promises.find(({ name }) => name === check)?.story;

/** Replays a round, and returns the last faults, session events, writes and assertions before `untilMs`. */
export function lastEvents(plan: RunPlan, seed: string, untilMs: number): readonly TraceRecord[] {
  const lists = GROUPS.map((): TraceRecord[] => []);
  const kept = new Set<TraceRecord>();
  const until = Math.min(fromMs(untilMs), fromMs(plan.durationMs) - 1);
  const onEvent = (at: Micros, party: Party, event: TraceEvent): void => {
    const list = lists[GROUPS.findIndex((types) => types.includes(event.type))];
    if (list === undefined || at > until || (event.type === 'invoked' && !needsTxn(event.body))) return;
    const record = { at, party, event };
    kept.add(record);
    list.push(record);
    for (const old of list.splice(0, list.length - EVENTS_PER_GROUP)) kept.delete(old);
  };
  runSimulation(plan, seed, { checkers: false, sinks: [{ onEvent }] });
  return [...kept];
}
