import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { overrideEdits } from '../../../scenarios/format/edits.ts';
import { loadScenario } from '../../../scenarios/format/loader.ts';
import { toMs, micros } from '../../../sim/kernel/time.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { type Ended, newFolder, realCommandLine } from '../../support/reports/real-command-line.ts';
import { TraceRecorder } from '../../support/sim/trace-records.ts';
import { DISK } from '../../../scenarios/io/files.ts';

/** As a configuration tool writes it: with comments, blanks, CRLF, and settings that the simulation does not need. */
const CONFIG = 'test/testdata/zoo-cfg/five-servers.cfg';

const zabsim = (...words: readonly string[]): Promise<Ended> => realCommandLine(words);

function traceOf(seed: number): TraceRecorder['records'] {
  const loaded = loadScenario('majority-lost', DISK, overrideEdits({ config: CONFIG }));
  const trace = new TraceRecorder();
  if (loaded.ok) runSimulation(loaded.plan, String(seed), { sinks: [trace], checkers: false });
  return trace.records;
}

describe('`zabsim run majority-lost --config` with the zoo.cfg of five servers', () => {
  let ended: Ended;
  let results: readonly RunResult[];

  beforeAll(async () => {
    const report = join(newFolder(), 'runs.json');
    const options = ['--config', CONFIG, '--seeds', '1..3', '--report', `json=${report}`];
    ended = await zabsim('run', 'majority-lost', ...options);
    const lines = readFileSync(report, 'utf8').trim().split('\n');
    results = lines.map((line) => JSON.parse(line) as RunResult);
  });

  it('says how long no write was committed, and what was wrong with the servers', () => {
    const { status, stdout, stderr } = ended;
    const worst = Math.max(...results.flatMap(({ outages }) => outages.map(({ ms }) => ms)));
    expect({ status, stderr }).toEqual({ status: 0, stderr: expect.not.stringContaining('error') as string });
    expect(stdout).toMatch(/zk\d, zk\d and zk\d\s+lost\s+power/);
    expect(stdout).toMatch(/median 2\d\.\d s.* worst\s2\d\.\d\ss/s);
    expect(stdout).toContain((worst / 1000).toFixed(1));
    expect(stdout).toContain(`npx zabsim run majority-lost --config ${CONFIG} --seeds 1..3`);
  });

  it.each([1, 2, 3])('measures with seed %i what the trace says about the commits', (seed) => {
    const events = traceOf(seed);
    const writesAt = events.flatMap(({ at, event }) =>
      event.type === 'applied' && event.cause === 'commit' && event.txn.body.type === 'setData'
        ? [toMs(at)]
        : [],
    );
    const crashedAt = toMs(events.find(({ event }) => event.type === 'crashed')?.at ?? micros(0));
    const last = Math.max(...writesAt.filter((at) => at <= crashedAt));
    const next = Math.min(...writesAt.filter((at) => at > crashedAt + 1000));
    const outages = results[seed - 1]?.outages.filter(({ ensemble }) => ensemble) ?? [];
    expect(outages).toHaveLength(1);
    // The client requests a write every 50 ms, and its answer takes a few more.
    expect(Math.abs((outages[0]?.fromMs ?? 0) - last)).toBeLessThan(60);
    expect(Math.abs((outages[0]?.toMs ?? 0) - next)).toBeLessThan(60);
  });
});

describe('the option --config', () => {
  it('also tells `check` which ensemble to use', async () => {
    expect(await zabsim('check', 'first', '--config', CONFIG)).toMatchObject({
      status: 0,
      stdout: 'first: valid, 5 servers, 4 clients, 1 fault, 0 expectations\n',
    });
  });

  it('cannot be used with --swarm, which draws the ensemble', async () => {
    const { status, stderr } = await zabsim('run', '--swarm', '--config', CONFIG);
    expect(status).toBe(2);
    expect(stderr).toContain('cannot be used with --config');
  });

  it('names a zoo.cfg that cannot be read once, however many scenarios are to run', async () => {
    const { status, stderr } = await zabsim('run', 'first', 'power-cut', '--config', 'no-such.cfg');
    expect(status).toBe(2);
    expect(stderr.match(/no-such\.cfg/g)).toHaveLength(1);
  });
});
