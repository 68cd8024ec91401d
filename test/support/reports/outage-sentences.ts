/** Holds what a report says about the faults and the times of outages against the trace of the run. */
import { defined } from '../../../protocol/assert.ts';
import { outagesText } from '../../../reports/text/metrics/outages-text.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { Simulation } from '../../../sim/run/simulation.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import type { Outage, RunResult } from '../../../sim/model/trace/result.ts';
import type { TraceSink } from '../../../sim/model/trace/trace-events.ts';

/**
 * What the trace of a run says: each fault, with the server that had been established last; and the states of clients.
 */
interface Seen {
  readonly faults: {
    atMs: number;
    struck: string[];
    leader: string | undefined;
  }[];
  readonly states: { atMs: number; client: string; isConnected: boolean }[];
}

export function observe(plan: RunPlan, seed: string): { readonly result: RunResult; readonly seen: Seen } {
  const seen: Seen = { faults: [], states: [] };
  const name = partyNames(plan);
  let leader: string | undefined;
  const sink: TraceSink = {
    reads: (type) => ['established', 'fault', 'keeperState'].includes(type),
    onEvent(at, party, event) {
      const atMs = toMs(at);
      if (event.type === 'established') leader = name(party);
      else if (event.type === 'keeperState')
        seen.states.push({ atMs, client: name(party), isConnected: event.state === 'SyncConnected' });
      else if (event.type === 'fault')
        seen.faults.push({
          atMs,
          struck: event.struck.map(name),
          leader,
        });
    },
  };
  const simulation: Simulation = new Simulation(plan, seed, { checkers: false, sinks: [sink] });
  return { result: defined(simulation.advance(Infinity), 'the result of a whole run'), seen };
}

export function wrongSentences(plan: RunPlan, result: RunResult, seen: Seen): readonly string[] {
  const failures: string[] = [];
  for (const { fault, atMs, text } of result.outages.flatMap(({ chain }) => chain?.links ?? [])) {
    if (fault === undefined) continue;
    const { struck = [], leader, atMs: tracedMs } = seen.faults[fault] ?? {};
    const isStruck = (text.match(/\bzk\d+\b/g) ?? []).every((name) => struck.includes(name));
    const [, called = leader] = /(\S+) \(the leader\)/.exec(text) ?? [];
    if (tracedMs !== atMs || !isStruck || called !== leader)
      failures.push(`fault ${fault} is not as in the trace: ${text}`);
  }
  for (const text of outagesText(plan, result)) {
    failures.push(...wrongReturns(text, result, seen), ...wrongPeriods(text, result));
  }
  return failures;
}

const ends = ({ outages, readOutages }: RunResult): readonly Outage[] => [...outages, ...readOutages];

/**
 * `a was back at 21.6 s, b and c at 71.9 s`: an outage of each of these clients ends at its time, with a connection.
 */
function wrongReturns(text: string, result: RunResult, { states }: Seen): string[] {
  const isConnected = ({ clients, fromMs, ms }: Outage): boolean =>
    states.findLast(({ client, atMs }) => client === clients[0] && atMs <= fromMs + ms + 0.001)
      ?.isConnected === true;
  const sentence =
    /(?:^|\. )([^.:]+ (?:was|were) (?:only )?back at .*? s)(?:\.|:|, probably)(?: |$)/.exec(text)?.[1] ?? '';
  return [
    ...sentence.matchAll(/(?:^| s, )(.+?)(?: (?:was|were) (?:only )?back)? at ([\d.]+)(?= s)/g),
  ].flatMap(([, names = '', time]) =>
    names
      .split(/, | and /)
      .filter((name) => !name.endsWith(' other clients'))
      .filter(
        (name) =>
          !ends(result).some(
            (one) =>
              !one.ensemble &&
              one.clients[0] === name &&
              isConnected(one) &&
              duration(one.fromMs + one.ms) === `${time} s`,
          ),
      )
      .map((name) => `${name} was not back at ${time} s: ${text}`),
  );
}

/** `from 8.0 s to 8.6 s (0.6 s)` is an outage. */
const wrongPeriods = (text: string, result: RunResult): string[] =>
  [...text.matchAll(/from ([\d.]+ s) to ([\d.]+ s) \(([\d.]+ s)\)/g)]
    .filter(
      ([, ...times]) =>
        !ends(result).some(
          ({ fromMs, ms }) => [fromMs, fromMs + ms, ms].map(duration).join() === times.join(),
        ),
    )
    .map(([period]) => `there was no outage ${period}`);
