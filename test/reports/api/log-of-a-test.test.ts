import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { exampleProject } from '../../support/manual/example-project.ts';

const NAME = 'it\'s [1+1] "x" `y` $HOME > z!\n ü';

const SCENARIO = `
name: short
description: No fault.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients: { ben: { session: 4s } }
duration: 3s`;

/** Vitest would transform Zabsim, because it is linked and not installed. That takes most of the time. */
const CONFIG = 'export default { test: { server: { deps: { external: [/dist/] } } } };';

interface Code {
  readonly isRepaired?: boolean;
  readonly path?: string;
}

/** Two properties over the same faults. The name of the first one is the beginning of that of the second. */
const testFile = ({ isRepaired = false, path = '/a' }: Code): string => `
  import { describe, expect, it } from 'vitest';
  import { simulate } from 'zabsim';
  import { faultsAround, fc } from 'zabsim/fast-check';
  import 'zabsim/vitest';
  const clients = { ben: (zk) => zk.create('${path}', '', 0).catch(${isRepaired ? '() => null' : ''}) };
  const holds = (check) => fc.property(faultsAround('short.yaml', clients), async ({ plan, seed }) => {
    check(expect(await simulate(plan, { seed, clients, testsProgress: true })));
  });
  describe('a (lock)', { timeout: 0 }, () => {
    it(${JSON.stringify(NAME)}, () =>
      fc.assert(holds((result) => result.toKeepEveryPromise()), { seed: ${isRepaired ? 1 : 2}, endOnFailure: true }));
    it(${JSON.stringify(`${NAME} too`)}, () => fc.assert(holds((result) => result.toBreakPromise('watches'))));
  });`;

/** Runs a line in the shell, in a project that has never run a test. */
function inFreshCheckout(line: string, code: Code = {}): string {
  const folder = exampleProject([
    ['short.yaml', SCENARIO],
    ['vitest.config.mjs', CONFIG],
    ['a.test.js', testFile(code)],
  ]);
  mkdirSync(join(folder, 'node_modules/.bin'));
  symlinkSync(resolve('node_modules/vitest/vitest.mjs'), join(folder, 'node_modules/.bin/vitest'));
  const inherited = Object.entries(process.env).filter(([name]) => !/^(VITEST|ZABSIM|GITHUB_)/.test(name));
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1' };
  const { stdout, stderr } = spawnSync(line, { shell: true, cwd: folder, env, encoding: 'utf8' });
  return stdout + stderr;
}

describe.skipIf(process.platform === 'win32')('the log of a failed property in Vitest', () => {
  const commandsIn = (log: string): readonly string[] => log.match(/^ZABSIM_REPEAT=.*$/gm) ?? [];
  const evidenceIn = (log: string): string | undefined =>
    /Error: ✘ .*?To repeat this run .*?:/s
      .exec(log)?.[0]
      .replace(/(?:Where|saved|view) .*|This is the same.*\n/g, '');
  let log = '';
  beforeAll(() => {
    log = inFreshCheckout('npx vitest run a.test.js');
  }, 300_000);

  it('has the evidence and the command once, and no report or stack frame of fast-check', () => {
    const [first = ''] = log.split('[1/2]');
    expect(first).toMatch(/^Error: ✘ [^]*code-survives is broken/m);
    const withoutCode = first.replace(/^ +\d+\| .*/gm, '');
    expect(withoutCode.match(/is broken|\bseed\b|ZABSIM_REPEAT/g)).toEqual(['is broken', 'ZABSIM_REPEAT']);
    expect(first).not.toMatch(/Property failed|Counterexample|fast-check-copy/);
  });

  it('keeps the faults that fast-check lists if only an assertion of the property has failed', () => {
    expect(log).toContain('Counterexample: [no faults]');
  });

  it('has the lines that the manual shows', () => {
    const lines =
      /^To repeat this run \(fingerprint \w{16}\):\nZABSIM_REPEAT=\w+:\d+:z\S+ npx vitest run \S+ -t '\^.*\$'$/m;
    for (const text of [log, readFileSync('reports/manual/properties.md', 'utf8')])
      expect(text).toMatch(lines);
  });

  it('has a line that repeats only that failure in a fresh checkout, until the code is repaired', () => {
    const [command = ''] = commandsIn(log);
    const again = inFreshCheckout(command);
    expect(again).toContain('1 failed | 1 skipped');
    expect(again).toContain('This is the same failure, in the same run as recorded');
    expect(evidenceIn(again)).toMatch(/fingerprint \w{16}/);
    expect([evidenceIn(again), commandsIn(again)]).toEqual([evidenceIn(log), [command]]);
    const repaired = inFreshCheckout(command, { isRepaired: true });
    expect(repaired).toMatch(/1 passed \| 1 skipped[^]*no longer fails, although its faults took effect/);
  }, 300_000);

  it('has a line that says so if its fault no longer strikes, and then finds the renamed bug', () => {
    const [command = ''] = commandsIn(log);
    const again = inFreshCheckout(command, { path: '/renamed' });
    expect(again).toContain('This is not the recorded run. The recorded faults did not all take effect');
    expect(again).toMatch(
      /1 failed \| 1 skipped[^]*(?:CONNECTIONLOSS from create \/renamed|created \/renamed.*never got the answer)/,
    );
  }, 300_000);
});
