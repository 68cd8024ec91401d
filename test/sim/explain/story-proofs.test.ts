/** Holds the stories of broken promises against the trace, and against the files on the simulated disks. */
import { describe, expect, it } from 'vitest';
import type { Txn } from '../../../protocol/database/txn.ts';
import type { DurableState } from '../../../protocol/storage/durable-state.ts';
import type { SnapshotNode } from '../../../protocol/storage/snapshot.ts';
import { REPAIRED } from '../../../protocol/release/release.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { defectNames } from '../../../scenarios/format/library.ts';
import { drawnRun } from '../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { PROFILE } from '../../../scenarios/fuzz/generator/profiles.ts';
import { DEFAULT_STRATEGY } from '../../../scenarios/fuzz/strategies.ts';
import { withTwins } from '../../../scenarios/history/twin.ts';
import { atOnce } from '../../../sim/kernel/sliced.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { pathsIn } from '../../../sim/explain/code/scope.ts';
import { toMs } from '../../../sim/kernel/time.ts';
import { partyNames } from '../../../sim/model/plan/party-names.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import type { PlannedRun, RunPlan } from '../../../sim/model/plan/plan.ts';
import { simulated } from '../../../sim/world/process/simulated-server.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { type Chain, type ChainLink, isStory } from '../../../sim/model/trace/chain.ts';
import { formatTraceEvent } from '../../../sim/model/trace/trace-format.ts';
import type { TraceSink } from '../../../sim/model/trace/trace-events.ts';
import { seedCount } from '../../support/nightly.ts';
import { PLANTED } from '../../support/sim/planted/index.ts';
import { planWith, withPlanted } from '../../support/sim/stories.ts';

const RELEASES = ['3.4.6', '3.5.9', '3.8.4'];
const RUNS_OF_RELEASE = seedCount({ always: 25, nightly: 400 });

/** An event of the trace with the files of all servers right after it. */
interface Look {
  readonly event: string;
  readonly who: string;
  readonly atMs: number;
  readonly disks: ReadonlyMap<string, DurableState>;
}

/** Repeats the run without the code that tells stories, and looks at the disks at these times. */
function looksAt({ plan, seed }: PlannedRun, timesMs: ReadonlySet<number>) {
  const nameOf = partyNames(plan);
  const looks: Look[] = [];
  const txns: Txn[] = [];
  const onEvent: TraceSink['onEvent'] = (at, party, event) => {
    if (event.type === 'proposed') txns.push(event.txn);
    if (!timesMs.has(toMs(at))) return;
    const servers = run.cluster.processes.servers.map(simulated);
    const disks = new Map(servers.map((server) => [nameOf(server.party), server.disk.stateOnDisk()]));
    looks.push({ event: event.type, who: nameOf(party), atMs: toMs(at), disks });
  };
  const run: JudgedRun = new JudgedRun(plan, seed, { sinks: [{ onEvent }], checkers: false });
  run.runToEnd();
  return { looks, txns };
}

/**
 * Whether the files have the txn. Undefined if a snapshot may include it, although none of its znodes shows it. That is
 * no doubt for the create of a znode that no other txn touches.
 */
function hasTxn({ logs, snapshots }: DurableState, txn: Txn, all: readonly Txn[]): boolean | undefined {
  const isIt = ({ zxid, sessionId, cxid }: Txn): boolean =>
    zxid === txn.zxid && sessionId === txn.sessionId && cxid === txn.cxid;
  if (logs.some(({ records }) => records.some(isIt))) return true;
  const whole = snapshots.filter(({ isDamaged, isHalfWritten }) => !isDamaged && !isHalfWritten);
  const showsIt = ({ stat }: SnapshotNode): boolean => stat.czxid === txn.zxid || stat.mzxid === txn.zxid;
  if (whole.some(({ nodes }) => nodes.some(showsIt))) return true;
  if (whole.every(({ zxid, end }) => Math.max(zxid, end?.zxid ?? 0) < txn.zxid)) return false;
  const path = 'parentCVersion' in txn.body ? txn.body.path : undefined;
  const isAlone = path !== undefined && all.every((one) => one === txn || !pathsIn(one.body).includes(path));
  return isAlone ? false : undefined;
}

interface Verdict {
  readonly of: string;
  readonly link: ChainLink;
  readonly isInTrace: boolean;
  readonly hasRightCopies: boolean;
}

interface Told {
  readonly broken: readonly { readonly of: string; readonly chain: Chain | undefined }[];
  readonly verdicts: readonly Verdict[];
}

function toldBy(name: string, run: PlannedRun, { promises } = runSimulation(run.plan, run.seed)): Told {
  const broken = promises
    .filter((promise) => promise.rule !== undefined && isPromise(promise.name))
    .map((promise) => ({ of: `${name} ${promise.name}`, chain: promise.chain }));
  const stories = broken.flatMap(({ of, chain }) =>
    chain !== undefined && isStory(chain) ? { of, chain } : [],
  );
  if (stories.length === 0) return { broken, verdicts: [] };
  const { looks, txns } = looksAt(
    run,
    new Set(stories.flatMap(({ chain }) => chain.links.map(({ proof }) => proof.atMs))),
  );
  const verdicts = stories.flatMap(({ of, chain }) =>
    chain.links.map((link) => {
      const { proof, copies } = link;
      const proofs = looks.filter(
        ({ event, who, atMs }) => event === proof.event && atMs === proof.atMs && who === (proof.who ?? who),
      );
      const fits = (txn: Txn, { disks }: Look): boolean =>
        [...disks].every(([server, files]) => hasTxn(files, txn, txns) !== !copies?.includes(server));
      // A standalone server may give a zxid out twice.
      const named = txns.filter(({ zxid }) => formatZxid(zxid) === chain.txn?.zxid);
      const hasRightCopies =
        copies === undefined || named.some((txn) => proofs.some((look) => fits(txn, look)));
      return { of, link, isInTrace: proofs.length > 0, hasRightCopies };
    }),
  );
  return { broken, verdicts };
}

const RESULTS = new Map<string, RunResult>();

/** The run of a defect's scenario, which two tests share. */
const resultOf = (issue: string): RunResult =>
  RESULTS.getOrInsertComputed(issue, () => runSimulation(planWith(issue), '1'));

const ofKnownDefects = (): readonly Told[] =>
  defectNames().map((issue) => toldBy(issue, { plan: planWith(issue), seed: '1' }, resultOf(issue)));

/** The lines of the trace at this time, with their positions. */
function linesAt(plan: RunPlan, atMs: number): ReadonlyMap<number, string> {
  const lines = new Map<number, string>();
  let index = 0;
  const onEvent: TraceSink['onEvent'] = (at, party, event) => {
    if (toMs(at) === atMs) lines.set(index, formatTraceEvent(at, party, event));
    index++;
  };
  const run = new JudgedRun(plan, '1', { sinks: [{ onEvent }], checkers: false });
  run.runWhile(() => toMs(run.cluster.queue.now) <= atMs);
  return lines;
}

/** Whether the run without the defect has the event of the link at the same time, and at least as often by then. */
function isInTwin(plan: RunPlan, { proof: { atMs, index } }: ChainLink): boolean {
  const own = linesAt(plan, atMs);
  const twin = linesAt({ ...plan, release: REPAIRED }, atMs);
  const times = (lines: typeof own, until: number): number =>
    [...lines].filter(([place, line]) => place <= until && line === own.get(index)).length;
  return times(twin, Infinity) >= times(own, index);
}

it(
  'no marked step in the scenario of a known defect occurs in the run without the defect',
  { timeout: 300_000 },
  () => {
    const marks = defectNames().flatMap((issue) => {
      const plan = planWith(issue);
      const promises = resultOf(issue)
        .promises.filter(({ name }) => name === plan.history?.breaks)
        .map((promise) => ({ ...promise, brokenBy: { defects: [issue] } }));
      const [{ chain, brokenBy } = {}] = atOnce(withTwins({ plan, seed: '1', promises }));
      return [...(chain?.links ?? []), ...(brokenBy?.twin?.steps?.own ?? [])]
        .filter(({ isViolation, promise }) => isViolation && promise === undefined)
        .map((link) => ({ issue, text: link.text, isShared: isInTwin(plan, link) }));
    });
    expect(marks.filter(({ isShared }) => isShared)).toEqual([]);
    expect(new Set(marks.map(({ issue }) => issue)).size).toBeGreaterThan(defectNames().length / 2);
  },
);

/** Some planted defects count what they have done, so a second run with them takes another course. */
const repeats = (name: string): boolean =>
  withPlanted(
    name,
    (plan) =>
      new Set([1, 2, 3].map(() => runSimulation(plan, '1', { slices: false }).fingerprint)).size === 1,
  );

const ofPlantedDefects = (): readonly Told[] =>
  PLANTED.filter(({ name }) => repeats(name)).map(({ name }) =>
    withPlanted(name, (plan) => toldBy(name, { plan, seed: '1' })),
  );

const ofRandomRuns = (): readonly Told[] =>
  RELEASES.flatMap((release) =>
    Array.from({ length: RUNS_OF_RELEASE }, (_, index) => {
      const draws = { profile: PROFILE.default, strategy: DEFAULT_STRATEGY, seed: 'stories', release };
      return toldBy(`${release} ${index}`, drawnRun({ draws, index }));
    }),
  );

describe.each([
  ['the scenarios of known defects', ofKnownDefects],
  ['planted defects', ofPlantedDefects],
  ['random runs of old releases', ofRandomRuns],
])('the stories of %s', (_name, tell) => {
  let told: readonly Told[] | undefined;
  const all = (): readonly Told[] => (told ??= tell());
  const chains = (): readonly Chain[] =>
    all().flatMap(({ broken }) => broken.flatMap(({ chain }) => chain ?? []));

  it('exist for every broken promise, and mark exactly one step', () => {
    const broken = all().flatMap((one) => one.broken);
    expect(broken.filter(({ chain }) => !chain?.links.length).map(({ of }) => of)).toEqual([]);
    const marks = chains()
      .filter(isStory)
      .map(({ links }) => links.filter(({ isViolation }) => isViolation).length);
    expect(new Set(marks)).toEqual(new Set([1]));
  });

  it('have only links that are in the trace, with the copies that the disks had then', () => {
    const verdicts = all().flatMap((one) => one.verdicts);
    expect(verdicts.filter(({ isInTrace, hasRightCopies }) => !isInTrace || !hasRightCopies)).toEqual([]);
    expect(verdicts.filter(({ link }) => link.copies?.length).length).toBeGreaterThan(50);
  });

  it('are in the order of time, and the median one has at most twelve steps', () => {
    const isInOrder = ({ links }: Chain): boolean =>
      links.every(({ atMs }, index) => atMs >= (links[index - 1]?.atMs ?? 0));
    expect(chains().filter((chain) => !isInOrder(chain))).toEqual([]);
    const lengths = chains()
      .map(({ links }) => links.length)
      .toSorted((a, b) => a - b);
    expect(lengths[Math.floor(lengths.length / 2)]).toBeLessThanOrEqual(12);
  });
});
