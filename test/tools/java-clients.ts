/** Makes random runs of Java clients, and then the same in a new JVM and in the reverse order. Needs Linux. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { withJavaClients } from '../../scenarios/apps/java-clients/with-java-clients.ts';
import type { ScenarioRun } from '../../scenarios/fuzz/generator/scenarios.ts';
import type { ClientHost } from '../../sim/java-clients/client-host.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { billingRuns, compileBilling } from '../real/clients/billing.ts';
import { print } from './print.ts';

const { values } = parseArgs({
  options: {
    runs: { type: 'string', default: '1000' },
    seed: { type: 'string', default: '1' },
    processes: { type: 'string', default: '3' },
    libraries: { type: 'boolean', default: false },
  },
});

/** The fields 14, 15 and 24 of proc_pid_stat(5) are in ticks of 10 ms, and in pages. */
function usageOf(pid: number | string): { readonly ms: number; readonly mb: number } {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ');
  return { ms: 10 * (Number(fields[13]) + Number(fields[14])), mb: Math.round(Number(fields[23]) / 256) };
}

const newestChild = (): string =>
  readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').trim().split(' ').at(-1) ?? '';

/** Prints the cost of each fifth of the runs. */
function fingerprintsOf(host: ClientHost, runs: readonly ScenarioRun[]): readonly string[] {
  const step = Math.ceil(runs.length / 5);
  let usedMs = usageOf(process.pid).ms;
  return runs.map(({ plan, seed }, index) => {
    const { fingerprint } = runSimulation(host.attach(plan), seed, { slices: false });
    if ((index + 1) % step !== 0) return fingerprint;
    const [node, jvm] = [usageOf(process.pid), usageOf(newestChild())];
    const ms = Math.round((node.ms + jvm.ms - usedMs) / step);
    usedMs = node.ms + jvm.ms;
    print(`up to run ${index + 1}: ${ms} ms of CPU for each; Node has ${node.mb} MB, the JVM ${jvm.mb} MB`);
    return fingerprint;
  });
}

const runs = billingRuns({
  ...values,
  runs: Number(values.runs),
  seed: Number(values.seed),
  processes: Number(values.processes),
});
const folder = mkdtempSync(join(tmpdir(), 'zabsim-billing-'));
await withJavaClients(compileBilling(folder), new AbortController().signal, (host) => {
  const first = fingerprintsOf(host, runs);
  host.close();
  const second = fingerprintsOf(host, runs.toReversed()).toReversed();
  const different = first.flatMap((fingerprint, index) => (fingerprint === second[index] ? [] : index));
  print(
    `${runs.length - different.length} of ${runs.length} runs are the same twice. ${different.join(' ')}`,
  );
  process.exitCode = different.length === 0 ? 0 : 1;
  return Promise.resolve();
}).finally(() => rmSync(folder, { recursive: true }));
