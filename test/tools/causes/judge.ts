/**
 * Holds what a report says about outages against the trace, and against further runs. It shares no code with
 * `scenarios/explain/experiments`: it edits the plan as a user would edit the file.
 */
import { defined } from '../../../protocol/assert.ts';
import { outagesText } from '../../../reports/text/metrics/outages-text.ts';
import { returnsIn } from '../../../sim/judge/metrics/returns.ts';
import { duration, sum } from '../../../sim/kernel/numbers.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { ServiceRun, type WhatIf } from '../../../sim/run/service-run.ts';
import { Simulation } from '../../../sim/run/simulation.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import type { ChainRemedy } from '../../../sim/model/trace/chain.ts';
import type { Outage, RunResult } from '../../../sim/model/trace/result.ts';
import type { TraceSink } from '../../../sim/model/trace/trace-events.ts';

/** The further runs of the judge go on for longer than those of the product. */
const MARGIN_MS = 4000;

/** Other seeds judge a statement only if so many of them have its outage at the same time. */
const MIN_TIMES = 3;

export interface Judgement {
  /** How many statements of each kind were judged. */
  readonly counts: Record<'faults' | 'remedies' | 'sentences' | 'with other seeds', number>;
  /** The statements that have failed. */
  readonly failures: string[];
}

/**
 * `result` is what the product says about the run of `plan`. The statements must hold with its seed, and with `seeds`
 * others that the product has not used.
 */
export function judge(plan: RunPlan, result: RunResult, seen: Seen, seeds = 0): Judgement {
  const judgement: Judgement = {
    counts: { faults: 0, remedies: 0, sentences: 0, 'with other seeds': 0 },
    failures: [],
  };
  /** The outages that each change must shorten. */
  const claims = new Map<
    string,
    { readonly changed: WhatIf; readonly named: readonly number[]; readonly periods: Outage[] }
  >();
  const returns = returnsIn(result.outages);
  const expectShorter = (
    outage: Outage,
    what: string,
    changed: WhatIf,
    named: readonly number[] = [],
  ): void => {
    claims
      .getOrInsertComputed(what, () => ({ changed, named, periods: [] }))
      .periods.push(wholePeriodOf(outage, returns.get(outage)));
  };
  for (const outage of result.outages) {
    const { links = [], remedies = [] } = outage.chain ?? {};
    const faultsThatAre = (...how: readonly string[]): readonly number[] =>
      links.flatMap(({ fault, tested = '' }) => (how.includes(tested) ? (fault ?? []) : []));
    const sets = [...faultsThatAre('needed', 'prolongs').map((fault) => [fault]), faultsThatAre('oneOf')];
    for (const named of sets.filter(({ length }) => length > 0)) {
      judgement.counts.faults++;
      expectShorter(
        outage,
        `without the fault ${named.join()}`,
        { plan: withoutFaults(plan, seen, named) },
        named,
      );
    }
    for (const remedy of remedies.filter(({ tried }) => tried !== undefined)) {
      const changed = withRemedy(plan, outage, remedy);
      if (changed === undefined) continue;
      judgement.counts.remedies++;
      expectShorter(outage, `with "${remedy.text}"`, { plan: changed });
    }
  }
  const runsWith = (whatIf: WhatIf): readonly (readonly Outage[])[] =>
    Array.from({ length: seeds }, (_, index) => outagesOf(whatIf, `judge ${result.seed} ${index}`));
  const usual = claims.size === 0 ? [] : runsWith({ plan });
  for (const [what, { changed, named, periods }] of claims) {
    const untilMs = Math.max(...periods.map(({ fromMs, ms }) => fromMs + ms)) + MARGIN_MS;
    const outagesWith = (whatIf: WhatIf): readonly Outage[] => outagesOf({ ...whatIf, untilMs }, result.seed);
    const isShorterIn = (others: readonly Outage[], period: Outage): boolean =>
      lostMs(period, others) < lostMs(period, result.outages);
    const outages = outagesWith(changed);
    for (const period of periods.filter((one) => !isShorterIn(outages, one))) {
      const exact = withoutOnly(named, plan, result);
      if (exact === undefined || !isShorterIn(outagesWith(exact), period))
        judgement.failures.push(`${nameOf(period)} is as long ${what}`);
    }
    // Other seeds repeat a fault at other times. Their outage at this time is another one.
    if (named.some((fault) => (seen.faults[fault]?.entry?.trigger.kind ?? 'every') === 'every')) continue;
    const common = periods.filter((period) => timesIn(usual, period) >= MIN_TIMES);
    const others = common.length === 0 ? [] : runsWith({ ...changed, untilMs });
    judgement.counts['with other seeds'] += common.length;
    for (const period of common.filter((one) => !savesTime(one, usual, others)))
      judgement.failures.push(`${nameOf(period)} is as long ${what} with other seeds`);
  }
  judgeSentences(plan, result, seen, judgement);
  return judgement;
}

function outagesOf(whatIf: WhatIf, seed: string): readonly Outage[] {
  const run = defined(new ServiceRun(whatIf, seed).advance(Infinity), 'a result');
  return [...run.outages, ...run.starts.outages];
}

type Runs = readonly (readonly Outage[])[];

/** How many runs have at least half of this outage. */
const timesIn = (runs: Runs, period: Outage): number =>
  runs.filter((outages) => lostMs(period, outages) >= period.ms / 2).length;

const savesTime = (period: Outage, usual: Runs, changed: Runs): boolean =>
  sum(changed, (outages) => lostMs(period, outages)) < sum(usual, (outages) => lostMs(period, outages));

const nameOf = ({ ensemble, clients, fromMs, ms }: Outage): string =>
  `the outage of ${ensemble ? 'the ensemble' : clients.join()} from ${fromMs} ms for ${ms} ms`;

/** A client that is back later than the ensemble has had no service since the outage of the ensemble began. */
const wholePeriodOf = (outage: Outage, before: Outage | undefined): Outage =>
  before === undefined ? outage : { ...outage, fromMs: before.fromMs, ms: before.ms + outage.ms };

function lostMs({ ensemble, clients, fromMs, ms }: Outage, outages: readonly Outage[]): number {
  const same = outages.filter((one) => (ensemble ? one.ensemble : one.clients.includes(clients[0] ?? '')));
  return sum(same, (one) =>
    Math.max(0, Math.min(one.fromMs + one.ms, fromMs + ms) - Math.max(one.fromMs, fromMs)),
  );
}

/**
 * A fault that comes once is replaced with one that does nothing to the same targets, so that the entries below it
 * stay as they are. A fault that is repeated ends before the named repetition.
 */
function withoutFaults(plan: RunPlan, { faults }: Seen, indexes: readonly number[]): RunPlan {
  const named = indexes.flatMap((fault) => faults[fault] ?? []).toSorted((a, b) => a.atMs - b.atMs);
  const timeline = plan.timeline.map((entry) => {
    const first = named.find((fault) => fault.entry === entry);
    return first === undefined ? entry : without(entry, first.atMs);
  });
  return { ...plan, timeline };
}

/**
 * An edit of the file takes away more than the report has named: the later repetitions of a fault. The run may then
 * have another outage at the same time. This change takes away only what was named.
 */
const withoutOnly = (named: readonly number[], plan: RunPlan, { faults }: RunResult): WhatIf | undefined =>
  named.length === 0 ? undefined : { plan, withheld: named.flatMap((fault) => faults[fault]?.key ?? []) };

const without = (entry: TimelineEntry, atMs: number): TimelineEntry =>
  entry.trigger.kind === 'every'
    ? { ...entry, trigger: { ...entry.trigger, untilMs: atMs } }
    : { ...entry, fault: { kind: 'resume', target: [] } };

/** Follows the advice as its reader would. Undefined if it is more than a number; other tests hold those. */
function withRemedy(plan: RunPlan, { clients: [own] }: Outage, { text }: ChainRemedy): RunPlan | undefined {
  const [, setting = '', digits = ''] = /^(?:Lower|Raise) (.+?) from [\d,]+ to ([\d,]+)/.exec(text) ?? [];
  const to = Number(digits.replaceAll(',', ''));
  const withClient = (change: Partial<ClientPlan>): RunPlan => ({
    ...plan,
    clients: plan.clients.map((client) => (client.name === own ? { ...client, ...change } : client)),
  });
  if (['syncLimit', 'initLimit', 'maxClientCnxns'].includes(setting))
    return { ...plan, ensemble: { ...plan.ensemble, [setting]: to } };
  if (setting === 'the session timeout') return withClient({ sessionTimeoutMs: to });
  return /all servers .*connect string/.test(text)
    ? withClient({ servers: plan.ensemble.servers.map(({ sid }) => sid) })
    : undefined;
}

// ------------------------------------------------------------------------------------------------ sentences

/**
 * What the trace of a run says: each fault, with the server that had been established last; and the states of clients.
 */
export interface Seen {
  readonly faults: {
    atMs: number;
    entry?: TimelineEntry | undefined;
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
          entry: simulation.cluster.faults.injections.at(-1)?.entry,
          struck: event.struck.map(name),
          leader,
        });
    },
  };
  const simulation: Simulation = new Simulation(plan, seed, { checkers: false, sinks: [sink] });
  return { result: defined(simulation.advance(Infinity), 'the result of a whole run'), seen };
}

function judgeSentences(plan: RunPlan, result: RunResult, seen: Seen, { counts, failures }: Judgement): void {
  for (const { fault, atMs, text } of result.outages.flatMap(({ chain }) => chain?.links ?? [])) {
    if (fault === undefined) continue;
    const { struck = [], leader, atMs: tracedMs } = seen.faults[fault] ?? {};
    const isStruck = (text.match(/\bzk\d+\b/g) ?? []).every((name) => struck.includes(name));
    const [, called = leader] = /(\S+) \(the leader\)/.exec(text) ?? [];
    if (tracedMs !== atMs || !isStruck || called !== leader)
      failures.push(`fault ${fault} is not as in the trace: ${text}`);
  }
  for (const text of outagesText(plan, result)) {
    counts.sentences++;
    failures.push(...wrongReturns(text, result, seen), ...wrongPeriods(text, result));
  }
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
