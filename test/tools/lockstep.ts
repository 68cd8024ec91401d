/**
 * Measures real servers in lockstep. It needs Java 25.
 *
 * - `twice`: makes random runs, then again in new JVMs and in the reverse order, and compares the fingerprints.
 * - `agreement`: the share of random runs that differ stably from the simulator. It fails above `--most 0.01`.
 *
 * Options: `--runs 200`, `--seed 1`, `--zookeeper PATH`.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { assert, defined } from '../../protocol/assert.ts';
import type { FuzzJson } from '../../reports/formats/fuzz-formats.ts';
import { readProfile } from '../../scenarios/fuzz/campaign/settings.ts';
import { isInLockstep, withRealServers } from '../../scenarios/apps/real-servers/servers.ts';
import { messageOf } from '../../sim/kernel/errors.ts';
import type { LockstepHost } from '../../sim/java-servers/lockstep-host.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { print } from './print.ts';
import { drawForLockstep } from '../../scenarios/apps/real-servers/draw.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '200' },
    seed: { type: 'string', default: '1' },
    most: { type: 'string', default: '0.01' },
    zookeeper: { type: 'string', multiple: true, default: [] },
  },
});
const MAIN = resolve('dist/reports/cli/main.js');
const indexes = Array.from({ length: Number(values.runs) }, (_, index) => index);

const withHost = (work: (host: LockstepHost, releases: readonly string[]) => unknown): Promise<unknown> =>
  withRealServers(values, new AbortController().signal, async (servers) => {
    assert(isInLockstep(servers), servers.noLockstep ?? 'no lockstep');
    return await work(servers.runner, servers.simulatedReleases);
  });

/** The JDK does some work only in the first run of a JVM, so many runs must be such a first one. */
const RUNS_PER_JVM = 8;

async function twice(host: LockstepHost, releases: readonly string[]): Promise<void> {
  const real = { paths: [], servers: host.recorded, releases, rounds: 1 };
  const draws = {
    profile: await readProfile('default'),
    strategy: 'random',
    seed: values.seed,
    real,
  } as const;
  const fingerprintOf = (index: number): string => {
    const { plan, seed } = drawForLockstep({ draws, index });
    try {
      const { fingerprint, verdict, virtualMs } = runSimulation(host.attach(plan), seed, { slices: false });
      print(`${seed}  ${fingerprint}  ${verdict}  ${Math.round(virtualMs)} ms`);
      return fingerprint;
    } catch (error) {
      print(`${seed}  ${messageOf(error)}`);
      return '';
    }
  };
  const forward = indexes.map(fingerprintOf);
  const again = (index: number, made: number): string => {
    if (made % RUNS_PER_JVM === 0) host.close();
    return fingerprintOf(index);
  };
  const backward = indexes.toReversed().map(again).reverse();
  const others = indexes.filter((index) => forward[index] === '' || forward[index] !== backward[index]);
  print(
    `${indexes.length - others.length} of ${indexes.length} runs were the same. Others: ${others.join(' ')}`,
  );
  process.exitCode = Number(others.length > 0);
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
  const { runs, real, failures, troubles } = JSON.parse(stdout) as FuzzJson;
  const stable = new Set(real?.differences.flatMap((one) => (one.stable ? [one.index] : [])));
  for (const { shape, reproduce } of failures.filter(({ standing }) => standing === 'unexplained'))
    print(`unexplained: ${shape}: ${reproduce}`);
  print(`${stable.size} of ${runs} runs differ stably, and ${troubles.length} have no verdict.`);
  process.exitCode = Number(stable.size > Number(values.most) * runs || troubles.length > 0);
}

const [part = ''] = positionals;
const PARTS = { twice: () => withHost(twice), agreement };
await defined(new Map<string, () => unknown>(Object.entries(PARTS)).get(part), 'twice or agreement')();
