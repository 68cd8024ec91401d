import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { planAt } from '../../../reports/api/plans.ts';
import { PLAIN } from '../../../reports/text/layout/colours.ts';
import { differentText } from '../../../reports/text/commands/doctor-text.ts';
import { compareRepeatedRuns, compareWithNode } from '../../../scenarios/explain/doctor/compare-runs.ts';
import { KeyedDraws } from '../../../sim/kernel/keyed-draws.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { RunComparison } from '../../../sim/run/run-comparison.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { newFolder, type Outside, realCommandLine } from '../../support/reports/real-command-line.ts';

const SCENARIO = 'ZOOKEEPER-3253';
const PLAN = planAt(SCENARIO);
const RUN = { scenario: SCENARIO, seed: '1', plan: PLAN };
const STYLE = { columns: 100, palette: PLAIN };
const NEVER = new AbortController().signal;

/** The user interrupts after the runs in this process, because other processes are slow to start. */
const WITHOUT_OTHER_PROCESSES: Outside = { interruptWhen: ({ stdout }) => stdout !== '' };

const doctor = (words: readonly string[] = [], outside: Outside = {}) =>
  realCommandLine(['doctor', SCENARIO, '--seed', '1', ...words], { env: { PATH: '' }, ...outside });

describe('zabsim doctor', () => {
  const { draw } = Object.getOwnPropertyDescriptors(KeyedDraws.prototype);
  afterEach(() => {
    Object.defineProperty(KeyedDraws.prototype, 'draw', draw);
  });

  it('says that a run is the same every time, and prints the number of events and the fingerprint', async () => {
    const run = await doctor(['--runs', '3'], WITHOUT_OTHER_PROCESSES);
    const { fingerprint } = runSimulation(PLAN, '1');
    expect(run.stderr).toBe('');
    expect(run.stdout.replaceAll('\n', ' ')).toMatch(
      new RegExp(`same 3 times, with other runs in between: [\\d,]+ events, fingerprint ${fingerprint}`),
    );
  });

  it('finds a random number that is not a function of its key, and says what it decides', async () => {
    const original = draw.value;
    let asked = 0;
    // The delay of messages from zk1 to zk2 depends on how many numbers were drawn before.
    KeyedDraws.prototype.draw = function (a, b, c, d, salt) {
      const value = Reflect.apply(original ?? (() => 0), this, [a, b, c, d, salt]);
      return a === 1 && b === 2 ? (value + asked++ / 7) % 1 : value;
    };
    const run = await doctor([], WITHOUT_OTHER_PROCESSES);
    expect(run.status).toBe(70);
    expect(run.stdout).toMatch(/The runs diverge after [\d,]+ events, at \d+\.\d+ s/);
    expect(run.stdout.replaceAll(/\s+/g, ' ')).toMatch(
      /Cause: a random number that is not a function of its key\. For the link zk1→zk2, for what was sent at \d+\.\d+s/,
    );
  });

  it('finds state that an earlier run left behind, and says that random numbers are not the cause', async () => {
    let runs = 0;
    const leaking: RunPlan = {
      ...PLAN,
      get durationMs() {
        runs++;
        return PLAN.durationMs + runs;
      },
    };
    const outcome = await compareRepeatedRuns({ ...RUN, plan: leaking }, 2, NEVER);
    if (outcome.kind !== 'different') expect.fail(outcome.kind);
    const text = differentText(RUN, outcome.results, outcome.difference, STYLE);
    expect(text).toContain('settlingBegan');
    expect(text.replaceAll(/\s+/g, ' ')).toContain(
      'Cause: not the random numbers, which were the same up to this event',
    );
  });

  it('finds that a run draws random numbers for something else, and says for what', () => {
    const other: RunPlan = {
      ...PLAN,
      processes: { ...PLAN.processes, stage: { kind: 'uniform', minMs: 0, maxMs: 1 } },
      clients: PLAN.clients.map((client) => ({ ...client, startMs: 3 })),
    };
    const comparison = new RunComparison();
    const results = [
      runSimulation(PLAN, '1', comparison.first),
      runSimulation(other, '1', comparison.second),
    ] as const;
    const text = differentText(RUN, results, comparison.difference() ?? expect.fail('no difference'), STYLE);
    expect(text.replaceAll(/\s+/g, ' ')).toMatch(
      /Cause: the first run drew a random number for the .* \(at [\d.]+ s\), the second for the .* \(at [\d.]+ s\)/,
    );
  });

  it('needs a seed and at least two runs', async () => {
    expect(await realCommandLine(['doctor', SCENARIO])).toMatchObject({ status: 2 });
    expect(await doctor(['--runs', '1'])).toMatchObject({ status: 2 });
  });

  it('can be interrupted while other processes make the run', async () => {
    const run = await doctor([], WITHOUT_OTHER_PROCESSES);
    expect(run).toMatchObject({ status: 130, stderr: '' });
    expect(run.stdout).not.toContain('other processes');
  });
});

describe('zabsim doctor with several versions of Node', () => {
  /** Creates a folder with a command that names this version, and otherwise runs a line of sh. */
  function nodeFolder(version: number, line: string): string {
    const name = `node${version}`;
    const script = `#!/bin/sh\n[ "$1" = --version ] && exec echo v${version}.0.0\n${line}\n`;
    const folder = newFolder({ [name]: script });
    chmodSync(join(folder, name), 0o755);
    return folder;
  }
  const OTHER_EVENTS = 'echo another event';

  it('names the versions on which the run is the same', async () => {
    const run = await doctor([], { env: { PATH: nodeFolder(98, `exec "${process.execPath}" "$@"`) } });
    expect(run.status).toBe(0);
    expect(run.stdout).toContain(`on Node ${process.versions.node}.`);
    expect(run.stdout).toContain('on Node 98.0.0.');
  });

  it('prints the first event that differs, as it is on both versions', async () => {
    const command = join(nodeFolder(99, OTHER_EVENTS), 'node99');
    const run = await doctor(['--node', command]);
    expect(run.status).toBe(70);
    expect(run.stdout).toContain(`Event 1 is\n  on Node ${process.versions.node}: `);
    expect(run.stdout).toContain('\n  on Node 99.0.0: another event\n');
  });

  it('uses the given commands instead of those it finds, and refuses a command that is not Node', async () => {
    const run = await doctor(['--node', 'true'], { env: { PATH: nodeFolder(99, OTHER_EVENTS) } });
    expect(run).toMatchObject({ status: 2, stderr: 'true is not a Node that can be run\n' });
  });

  it('skips a Node in PATH that is too old for Zabsim, and refuses one that the user names', async () => {
    const folder = nodeFolder(22, OTHER_EVENTS);
    expect((await doctor([], { env: { PATH: folder } })).status).toBe(0);
    expect(await doctor(['--node', join(folder, 'node22')])).toMatchObject({
      status: 2,
      stderr: `${join(folder, 'node22')} is Node 22.0.0, but Zabsim needs 26 or later\n`,
    });
  });

  it('finds a difference if one process has fewer events', async () => {
    const command = join(nodeFolder(99, 'true'), 'node99');
    expect(await compareWithNode(RUN, command, NEVER)).toEqual({
      kind: 'different',
      version: '99.0.0',
      difference: { index: 0, first: expect.any(String) as unknown, second: undefined },
    });
  });
});
