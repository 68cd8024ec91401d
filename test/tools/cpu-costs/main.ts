/**
 * `cpu-costs MODE [RELEASE]`: measures the CPU time of real servers' threads, on an idle Linux machine.
 *
 * - `fit` prints the table for `sim/model/catalogues/cpu-costs.ts`.
 * - `check` compares that table with the workloads that were put aside. The status is 1 if one is 30 % off.
 * - `storm` holds a follower to one core, and compares how long it takes to serve clients that reconnect at once.
 * - `renewals` prints what a follower spends on renewing a session, with few and with many open connections.
 */
import { fsyncSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import { Cache } from '../../../sim/addons/java/jvm/cache.ts';
import { findJars } from '../../../sim/addons/java/servers/installation.ts';
import { sum } from '../../../sim/kernel/numbers.ts';
import { CPU_COSTS } from '../../../sim/model/catalogues/cpu-costs.ts';
import { print } from '../print.ts';
import { type Costs, equationsOf, fittedCosts, timeOf } from './fit.ts';
import { measureReal, measureSimulated, type Units } from './measure.ts';
import type { RawClient } from './real-clients.ts';
import { type RealServer, startServers, stopServers, type ThreadTimes } from './real-servers.ts';
import { fillUp, renewalCosts } from './renewals.ts';
import { realStorms, simulatedStorm } from './storm.ts';
import { type ByServer, FITTED, PUT_ASIDE, titleOf, type Workload } from './workloads.ts';

/** The first round only warms the JVMs up. Of the others, the one with the median time counts. */
const ROUNDS = 6;
const TOLERANCE = 0.3;

interface Measured {
  readonly workload: Workload;
  /** The rounds, the cheapest first. */
  readonly rounds: readonly (readonly ThreadTimes[])[];
  readonly real: readonly ThreadTimes[];
  readonly simulated: readonly Units[];
}

const [mode = 'check', release = DEFAULT_VERSION] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'zabsim-costs-'));

const totalOf = (servers: readonly ThreadTimes[] = []): number => sum(servers, ({ all }) => all);
const middleOf = <Item>(sorted: readonly Item[]): Item | undefined => sorted[sorted.length >> 1];

function fsyncMs(): number {
  const file = openSync(join(folder, 'probe'), 'w');
  const began = performance.now();
  for (let count = 0; count < 100; count++) {
    writeSync(file, 'x', 0);
    fsyncSync(file);
  }
  return (performance.now() - began) / 100;
}

async function measure(servers: ByServer<RealServer>, workloads: readonly Workload[]): Promise<Measured[]> {
  const fsync = fsyncMs();
  const all = new Map(workloads.map((workload) => [workload, [] as (readonly ThreadTimes[])[]]));
  for (let round = 0; round < ROUNDS; round++)
    for (const [workload, rounds] of all) rounds.push(await measureReal(servers, workload, round));
  print(`ZooKeeper ${release}, with an fsync of ${fsync.toFixed(2)} ms`);
  return [...all].map(([workload, [, ...warm]]) => {
    const rounds = warm.toSorted((a, b) => totalOf(a) - totalOf(b));
    return { workload, rounds, real: middleOf(rounds) ?? [], simulated: measureSimulated(workload, fsync) };
  });
}

/** Prints the µs of one request on all three servers together. Returns how many workloads are off. */
function compare(all: readonly Measured[], costs: Costs): number {
  const errors = all.map(({ workload, rounds, real, simulated }) => {
    const own = sum(simulated, (units) => timeOf(units, costs));
    const error = own / totalOf(real) - 1;
    const spread = `(${totalOf(rounds[0]).toFixed(0)} to ${totalOf(rounds.at(-1)).toFixed(0)})`;
    const cells = [`real ${totalOf(real).toFixed(0)} µs`, spread, `simulated ${own.toFixed(0)} µs`];
    print(
      `${titleOf(workload).padEnd(48)}${cells.map((cell) => cell.padEnd(20)).join('')}${(100 * error).toFixed(0)} %`,
    );
    return error;
  });
  return errors.filter((error) => Math.abs(error) > TOLERANCE).length;
}

async function printRenewals(follower: RealServer): Promise<void> {
  const clients: RawClient[] = [];
  for (const count of [600, 3000, 6000]) {
    await fillUp(clients, follower, count);
    const costs = (await renewalCosts(clients, follower)).toSorted((a, b) => a - b).map(Math.round);
    print(`${count} connections: ${middleOf(costs)} µs per renewal (${costs[0]} to ${costs.at(-1)})`);
  }
  for (const client of clients) client.drop();
}

async function run(servers: ByServer<RealServer>): Promise<void> {
  if (mode === 'storm')
    for (const count of [300, 3000]) {
      const times = (await realStorms(servers[1].port, count)).toSorted((a, b) => a - b).map(Math.round);
      const real = `real ${middleOf(times)} ms (${times[0]} to ${times.at(-1)})`;
      print(`${count} clients: ${real}, simulated ${simulatedStorm(count).toFixed(0)} ms`);
    }
  else if (mode === 'renewals') await printRenewals(servers[1]);
  else if (mode === 'fit') {
    const all = await measure(servers, FITTED);
    const costs = fittedCosts(all.flatMap(({ real, simulated }) => equationsOf(real, simulated)));
    compare(all, costs);
    for (const [kind, us] of Object.entries(costs)) print(`  ${kind}: ${Number(us.toPrecision(2))},`);
  } else if (compare(await measure(servers, PUT_ASIDE), CPU_COSTS) > 0) process.exitCode = 1;
}

try {
  const [{ entries }] = await findJars([release], new Cache(folder));
  const servers = await startServers(folder, entries, mode === 'storm' ? ['1', '0', '1'] : undefined);
  await run(servers).finally(() => stopServers(servers));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
