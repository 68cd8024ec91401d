/**
 * Measures real servers in lockstep. It needs Java 25.
 *
 * - `twice`: makes random runs, then again in new JVMs and in the reverse order, and compares the fingerprints.
 * - `agreement`: the share of random runs that differ stably from the simulator. It fails above `--most 0.01`.
 * - `settings`: makes random runs with TLS, SASL and the other lines that only real servers have, saves those with a
 *   failure that neither a known defect nor a setting explains, and repeats every tenth run in new JVMs.
 *
 * Options: `--runs 200`, `--seed 1`, `--zookeeper PATH`.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { defined } from '../../protocol/assert.ts';
import type { RealFuzzJson } from '../../reports/addons/java/campaign-parts.ts';
import { readProfile } from '../../scenarios/fuzz/campaign/settings.ts';
import { hostOf, withRealServers } from '../../scenarios/addons/java/servers/servers.ts';
import { messageOf } from '../../sim/kernel/errors.ts';
import type { LockstepHost } from '../../sim/addons/java/servers/lockstep-host.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { joinedLines } from '../../protocol/other-lines.ts';
import { besideSimulator } from '../../scenarios/addons/java/servers/attribution.ts';
import { keepScenario } from '../../scenarios/addons/java/servers/repeat.ts';
import { Signs } from '../../scenarios/addons/java/servers/signs.ts';
import { randomFor } from '../../scenarios/fuzz/generator/random-source.ts';
import type { PlannedRun } from '../../sim/model/plan/plan.ts';
import { NETTY, SASL, TLS } from '../support/sim/other-lines.ts';
import { print } from './print.ts';
import { drawForLockstep } from '../../scenarios/addons/java/servers/draw.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '200' },
    seed: { type: 'string', default: '1' },
    most: { type: 'string', default: '0.01' },
    zookeeper: { type: 'string', multiple: true, default: [] },
  },
});
const MAIN = resolve('dist/bin/zabsim.cjs');
const indexes = Array.from({ length: Number(values.runs) }, (_, index) => index);

const withHost = (work: (host: LockstepHost, releases: readonly string[]) => unknown): Promise<unknown> =>
  withRealServers(values, new AbortController().signal, async (servers) => {
    return await work(hostOf(servers), servers.simulatedReleases);
  });

/** The JDK does some work only in the first run of a JVM, so many runs must be such a first one. */
const RUNS_PER_JVM = 8;

async function drawnRuns(host: LockstepHost, releases: readonly string[]): Promise<readonly PlannedRun[]> {
  const real = { paths: [], servers: host.recorded, releases, rounds: 1 };
  const profile = await readProfile('default');
  const draws = { profile, strategy: 'random', seed: values.seed, real } as const;
  return indexes.map((index) => drawForLockstep({ draws, index }));
}

/** It is empty if the run has no result. */
function fingerprintOf(host: LockstepHost, { plan, seed }: PlannedRun): string {
  try {
    const { fingerprint, verdict, virtualMs } = runSimulation(host.attach(plan), seed, { slices: false });
    print(`${seed}  ${fingerprint}  ${verdict}  ${Math.round(virtualMs)} ms`);
    return fingerprint;
  } catch (error) {
    print(`${seed}  ${messageOf(error)}`);
    return '';
  }
}

/** Makes the runs again in new JVMs, in the reverse order. */
function repeat(host: LockstepHost, made: readonly (readonly [PlannedRun, fingerprint: string])[]): void {
  const others = made.toReversed().flatMap(([run, fingerprint], index) => {
    if (index % RUNS_PER_JVM === 0) host.close();
    return fingerprint !== '' && fingerprintOf(host, run) === fingerprint ? [] : [run.seed];
  });
  print(`${made.length - others.length} of ${made.length} runs were the same. Others: ${others.join(' ')}`);
  if (others.length > 0) process.exitCode = 1;
}

async function twice(host: LockstepHost, releases: readonly string[]): Promise<void> {
  const runs = await drawnRuns(host, releases);
  repeat(
    host,
    runs.map((run) => [run, fingerprintOf(host, run)]),
  );
}

/** Each run has all kinds of lines. Only their values are drawn. */
function withAllSettings({ plan, seed }: PlannedRun): PlannedRun {
  const random = randomFor(`other lines of ${seed}`, 0);
  const closesAtOnce = random.chance(0.5);
  const lines = [
    `${TLS} ssl.quorum.protocol=${random.oneOf(['TLSv1.2', 'TLSv1.3'])} portUnification=${random.chance(0.3)}`,
    `learner.closeSocketAsync=${closesAtOnce} leader.closeSocketAsync=${closesAtOnce}`,
    `${SASL} fips-mode=false ${NETTY} observerMasterPort=2191 snapshot.compression.method=gz`,
    `request_throttle_max_requests=${random.oneOf([1, 5, 100])}`,
    `connection_throttle_tokens=${random.oneOf([2, 10, 100])}`,
    `leaderServes=${random.oneOf(['yes', 'no'])}`,
  ];
  const ensemble = { ...plan.ensemble, otherLines: joinedLines(lines.join(' ')) };
  return { plan: { ...plan, ensemble }, seed };
}

const REPEATS_EVERY = 10;

async function settings(host: LockstepHost, releases: readonly string[]): Promise<void> {
  const counts = { kept: 0, explained: 0, unexplained: 0 };
  const made = (await drawnRuns(host, releases)).map(withAllSettings).map((run) => {
    const [signs, plan] = [new Signs(run.plan), host.attach(run.plan)];
    const result = runSimulation(plan, run.seed, { slices: false, sinks: [signs] });
    const broken = besideSimulator({ plan, result, signs });
    const open = broken.filter(({ origin, givenUpBy }) => origin !== 'known' && givenUpBy === undefined);
    const standing = open.length > 0 ? 'unexplained' : broken.length > 0 ? 'explained' : 'kept';
    counts[standing]++;
    const details = broken.map(({ shape, defects, givenUpBy }) => defects?.join() ?? givenUpBy ?? shape);
    const folder = open.length > 0 ? [keepScenario(run.plan, run.seed)] : [];
    print([run.seed, standing, ...details, ...folder].join('  '));
    return [run, result.fingerprint] as const;
  });
  print(
    `${counts.kept} runs kept every promise, ${counts.explained} failed with an explanation, ${counts.unexplained} are left.`,
  );
  process.exitCode = Number(counts.unexplained > 0);
  repeat(
    host,
    made.filter((_, index) => index % REPEATS_EVERY === 0),
  );
}

function agreement(): void {
  const paths = values.zookeeper.flatMap((path) => ['--zookeeper', path]);
  const words = [
    'fuzz',
    '--real',
    ...paths,
    '--runs',
    values.runs,
    '--seed',
    values.seed,
    '--shrink-time',
    '10s',
  ];
  const { stdout } = spawnSync(process.execPath, [MAIN, ...words, '--json'], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: Infinity,
  });
  const { runs, real, failures, troubles } = JSON.parse(stdout) as RealFuzzJson;
  const stable = new Set(real?.differences.flatMap((one) => (one.stable ? [one.index] : [])));
  for (const { shape, reproduce } of failures.filter(({ standing }) => standing === 'unexplained'))
    print(`unexplained: ${shape}: ${reproduce}`);
  print(`${stable.size} of ${runs} runs differ stably, and ${troubles.length} have no verdict.`);
  process.exitCode = Number(stable.size > Number(values.most) * runs || troubles.length > 0);
}

const [part = ''] = positionals;
const PARTS = { twice: () => withHost(twice), agreement, settings: () => withHost(settings) };
await defined(
  new Map<string, () => unknown>(Object.entries(PARTS)).get(part),
  'twice, agreement or settings',
)();
