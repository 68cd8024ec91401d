/** Repeats a run to explain a failure, or harm such as an outage or a lost session. Other runs pay nothing for this. */
import type { SessionId } from '../../protocol/ids.ts';
import { ofSession } from '../explain/chains/clients.ts';
import { chainOfExpectation } from '../explain/chains/expectations.ts';
import { chainOf } from '../explain/chains/selection.ts';
import { ofOutage } from '../explain/chains/service.ts';
import type { RunHistory } from '../explain/history.ts';
import { sendersIn } from '../explain/waits/senders.ts';
import type { Broken } from '../explain/stories/breach.ts';
import type { DiskReader } from '../explain/stories/copies.ts';
import { storyOf } from '../explain/stories/story.ts';
import { isPromise } from '../judge/checkers/promise-names.ts';
import { historyOfCheck } from '../explain/code/check-history.ts';
import { groupBy } from '../kernel/groups.ts';
import { fromMs } from '../kernel/time.ts';
import { returnsIn } from '../judge/metrics/returns.ts';
import type { Expectation, PlannedRun, RunPlan } from '../model/plan/plan.ts';
import { traitsOf } from '../model/plan/server-traits.ts';
import { simulated } from '../world/process/simulated-server.ts';
import { type Chain, MAX_EXPLAINED_EVENTS } from '../model/trace/chain.ts';
import type { Overload } from '../model/trace/load.ts';
import { LONG_OUTAGE_MS, type RunResult, type OutageKind, type Outage } from '../model/trace/result.ts';
import { type Excerpt, JudgedRun } from './judged-run.ts';
import { Repetition } from './repetition.ts';
import { atOnce, type Sliced } from '../kernel/sliced.ts';

/** What is known of a run that has ended. */
interface EndedRun extends Pick<RunResult, 'outages' | 'readOutages' | 'events'> {
  /** The first contradiction of each broken promise, and the fingerprint that a repetition of the run must have. */
  readonly broken?: readonly Broken[];
  readonly fingerprint?: string;
}

export class Explanations {
  readonly #run: PlannedRun;
  readonly #ended: EndedRun;
  readonly #isForStories: boolean;
  #repetition: Repetition | undefined;

  constructor(run: PlannedRun, ended: EndedRun) {
    this.#run = run;
    this.#ended = ended;
    this.#isForStories = (ended.broken?.length ?? 0) > 0 && ended.events <= MAX_EXPLAINED_EVENTS;
  }

  /** Whether the run has been repeated, so that further chains cost little. */
  get hasRepeated(): boolean {
    return this.#repetition !== undefined;
  }

  /** Makes the repetition that `ofPromise`, and `ofExpectation` for the `missed` ones, would make without a pause. */
  *prepare(missed: readonly Expectation[] = []): Sliced<void> {
    if (this.#isForStories || missed.some((one) => this.#explains(one)))
      yield* this.#repeated().runUntil(Infinity);
  }

  #explains(missed: Expectation): missed is Exclude<Expectation, { kind: 'promise' }> {
    return missed.kind !== 'promise' && this.#ended.events <= MAX_EXPLAINED_EVENTS;
  }

  /** The story of a broken promise, or for a check of user code, the history of its znodes and clients. */
  ofPromise(own: Broken): Excerpt {
    if (!isPromise(own.promise)) return { story: historyOfCheck(this.#repeated().whole(), own) };
    if (!this.#isForStories) return {};
    const history = this.#repeated().whole();
    // A repetition that takes another course, as it may with Java code, would explain another run.
    if (this.#repeated().fingerprint() !== this.#ended.fingerprint) return {};
    const disks = traitsOf(this.#run.plan).showsInternals ? diskReaderOf(this.#run) : undefined;
    return { chain: storyOf({ history, disks }, own, this.#ended.broken ?? []) };
  }

  ofExpectation(missed: Expectation): Chain | undefined {
    return this.#explains(missed) ? chainOfExpectation(this.#repeated().whole(), missed) : undefined;
  }

  /** Gives the first lost sessions and the `told` outages their chains. An outage has one chain, whoever asks. */
  *ofHarm<Result extends Harm>(result: Result, told = toldOutages(result)): Sliced<Result> {
    const repetition = this.#repeated();
    // The chain of a lost session nearly always asks what became of its client, so it needs the whole run.
    const ends =
      lostSessionsIn(result).length > 0
        ? [Infinity]
        : [...told, ...worstOverload(result)].map(({ toMs = Infinity }) => toMs);
    const history = yield* repetition.past(fromMs(Math.max(0, ...ends)));
    const explained = withChains(history, result, told);
    if (!history.hasLookedAhead) return explained;
    yield* repetition.runUntil(Infinity);
    return withChains(repetition.whole(), result, told);
  }

  #repeated(): Repetition {
    return (this.#repetition ??= new Repetition(this.#run, this.#ended, this.#isForStories));
  }
}

/** Reads the disks at these moments. That takes a second repetition, because only the first finds the moments. */
export const diskReaderOf =
  ({ plan, seed }: PlannedRun): DiskReader =>
  (moments, read) => {
    let index = 0;
    let next = 0;
    const onEvent = (): void => {
      const moment = moments[next];
      if (moment?.index !== index++) return;
      next++;
      const servers = run.cluster.processes.servers.map(simulated);
      read(moment, new Map(servers.map(({ party, disk }) => [party, disk.stateOnDisk()])));
    };
    const run: JudgedRun = new JudgedRun(plan, seed, {
      sinks: [{ knowsSeats: true, onEvent }],
      checkers: false,
    });
    run.runWhile(() => next < moments.length);
  };

type Harm = Pick<RunResult, OutageKind | 'expiredSessions' | 'overloads' | 'expectations' | 'virtualMs'>;

function withChains<Result extends Harm>(
  history: RunHistory,
  result: Result,
  told: readonly Outage[],
): Result {
  const chainOfOutage = (outage: Outage): Chain | undefined =>
    result.expectations.find(({ chain }) => isChainOf(chain, outage, result))?.chain ??
    (told.includes(outage) ? chainOf(history, fromMs(outage.fromMs), ofOutage(history, outage)) : undefined);
  const withChain = (outage: Outage): Outage => {
    const chain = chainOfOutage(outage);
    return chain === undefined ? outage : { ...outage, chain };
  };
  const lost = lostSessionsIn(result);
  const at = fromMs(result.virtualMs);
  const expiredSessions = result.expiredSessions.map((one) =>
    lost.includes(one)
      ? {
          ...one,
          chain: chainOf(history, fromMs(one.atMs), ofSession(history, one.sessionId as SessionId, at)),
        }
      : one,
  );
  const outages = result.outages.map(withChain);
  const overloads = result.overloads?.map((one, index) => (index === 0 ? withSenders(history, one) : one));
  return {
    ...result,
    outages,
    readOutages: result.readOutages.map(withChain),
    expiredSessions,
    ...(overloads && { overloads }),
  };
}

/** Reports describe only the worst overload, which comes first. */
const worstOverload = ({ overloads = [] }: Harm): readonly Overload[] => overloads.slice(0, 1);

function withSenders(history: RunHistory, overload: Overload): Overload {
  const server = history
    .recorded('started')
    .find(({ party }) => history.nameOf(party) === overload.server)?.party;
  const span = { from: fromMs(overload.fromMs), to: fromMs(overload.fromMs + overload.ms) };
  return server === undefined ? overload : { ...overload, senders: sendersIn(history, server, span) };
}

/** Whether the chain of a missed expectation is about nothing but this outage. */
const isChainOf = (chain: Chain | undefined, outage: Outage, result: Harm): boolean =>
  chain?.outage !== undefined &&
  result[chain.outage.of][chain.outage.index] === outage &&
  chain.atMs === outage.fromMs &&
  (chain.wait?.ms ?? outage.ms) === outage.ms;

/** Limits the explained outages and lost sessions: a report shows few of each kind, and each chain is costly. */
const MAX_HARMS = 6;
/** Harm does not fail a run, so it is explained only if repeating the run takes at most a few seconds. */
const MAX_EVENTS_OF_HARM = 1_500_000;

const lostSessionsIn = ({ expiredSessions }: Harm): RunResult['expiredSessions'] =>
  expiredSessions.filter(({ abandoned }) => !abandoned).slice(0, MAX_HARMS);

const isHarmful = ({ ms, toMs, limit }: Outage): boolean =>
  toMs === undefined || ms >= LONG_OUTAGE_MS || limit !== undefined;

/** The worst outages of the ensemble and of single clients. One of reads counts only if it is none of writes. */
function toldOutages({ outages, readOutages }: Harm): readonly Outage[] {
  const keyOf = ({ fromMs, ms, ensemble, clients }: Outage): string =>
    [fromMs, ms, ensemble || clients[0]].join();
  const ofWrites = new Set(outages.map(keyOf));
  return [outages, readOutages].flatMap((all) => {
    const returns = returnsIn(all);
    const own = all
      .filter(
        (one) => (!returns.has(one) || isHarmful(one)) && (all === outages || !ofWrites.has(keyOf(one))),
      )
      .toSorted((a, b) => Number(isHarmful(b)) - Number(isHarmful(a)) || b.ms - a.ms);
    return [...groupBy(own, ({ ensemble }) => ensemble).values()].flatMap((some) => some.slice(0, MAX_HARMS));
  });
}

/**
 * Adds chains to the outages and lost sessions of a run: only if a report calls one of them harm, or in `all` cases.
 * Returns the same result if it adds none. A failed run has them already, and Java code would need a JVM again.
 */
export const withChainsOfHarm = (plan: RunPlan, result: RunResult, cases?: HarmCases): RunResult =>
  atOnce(addChainsOfHarm(plan, result, cases));

export type HarmCases = 'harm' | 'all';

/** `withChainsOfHarm` in slices. */
export function* addChainsOfHarm(
  plan: RunPlan,
  result: RunResult,
  cases: HarmCases = 'harm',
): Sliced<RunResult> {
  const { java, real, control } = plan;
  if ((java ?? control ?? (cases === 'all' ? undefined : real)) !== undefined) return result;
  if (result.events > MAX_EVENTS_OF_HARM) return result;
  const told = toldOutages(result);
  const harm = [...lostSessionsIn(result), ...(cases === 'all' ? told : told.filter(isHarmful))];
  const lacksSenders = cases === 'all' && worstOverload(result).some(({ senders }) => senders === undefined);
  if (!lacksSenders && harm.every(({ chain }) => chain !== undefined)) return result;
  return yield* new Explanations({ plan, seed: result.seed }, result).ofHarm(result, told);
}
