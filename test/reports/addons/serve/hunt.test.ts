import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import type { HuntReport, ReportedFailure } from '../../../../reports/addons/serve/hunt-text.ts';
import { quickScenario } from '../../../../scenarios/addons/serve/served-plan.ts';
import { readToken } from '../../../../scenarios/stored/token.ts';
import { listen } from '../../../../sim/addons/serve/listen.ts';
import { temporaryFolder } from '../../../addons/serve/temporary.ts';
import { directedProgram } from '../../../scenarios/addons/serve/hunt/directed-program.ts';
import { realCommandLine } from '../../../support/reports/real-command-line.ts';
import { repeatIn, wordsOf } from '../../../support/reports/tokens.ts';
import { writeToken } from '../../../../scenarios/explain/replay/token.ts';

const NODE = process.execPath;
const PROGRAM = [NODE, 'test/testdata/hunted-program.mjs'];
const HUNT = ['hunt', '--failures', temporaryFolder(), '--seed', '1'];

const zabsim = (...words: readonly string[]) => realCommandLine(words);

/** The options that repeat a scenario with this timeline. */
function repeating(timeline: string, more = ''): readonly string[] {
  const path = join(temporaryFolder(), 'faults.yaml');
  writeFileSync(
    path,
    `${quickScenario(3).replace('duration: 1s', 'duration: 2h')}timeline: ${timeline}\n${more}`,
  );
  return ['--repeat', path];
}

describe('zabsim hunt around a program that mishandles a lost answer', () => {
  let failure: Required<ReportedFailure>;
  beforeAll(async () => {
    const { stdout, stderr } = await zabsim(...HUNT, '--json', '--rounds', '1', '--', ...PROGRAM);
    failure = defined((JSON.parse(stdout) as HuntReport).failure, stderr) as typeof failure;
  });

  it('shrinks the faults to the one that is needed', () => {
    expect(failure).toMatchObject({
      promise: 'mutual-exclusion',
      shrunk: true,
      tried: 2,
      failed: 2,
      output: ['done'],
    });
    expect(failure.faults).toEqual([expect.stringMatching(/body: create.*disconnect: \[client-1, all\]/)]);
  });

  it('leaves a tape that repeats the round exactly', async () => {
    const { status, stdout } = await zabsim('replay', failure.tape);
    expect(stdout).toMatch(/client bob entered `lock`.*the same run as recorded/s);
    expect(status).toBe(1);
  });

  it.each([
    ['wrong', 1, 'mutual-exclusion is broken with 1 fault'],
    ['right', 3, 'did not come again; 1 fault injected'],
  ])('repeats the fault with the %s program', async (version, expected, text) => {
    const { status, stdout } = await zabsim(
      ...HUNT,
      '--repeat',
      failure.file,
      '--rounds',
      '1',
      '--',
      ...PROGRAM,
      version,
    );
    expect(stdout).toContain(text);
    expect(status).toBe(expected);
  });

  it.each([
    ['wrong', 1, /^not fixed: mutual-exclusion is broken again\nanother run than recorded, because/m],
    ['right', 0, /^fixed: mutual-exclusion was broken in every round/m],
  ])('prints a token with which `replay` judges the %s program', async (version, expected, answer) => {
    const { status, stdout } = await zabsim(...wordsOf(failure.replay), version);
    expect([status, stdout]).toEqual([expected, expect.stringMatching(answer)]);
  });

  it.each([
    [
      'whose fault never strikes',
      { added: ['{ when: { event: invoked, with: { body: delete } }, crash: leader }'] },
      'did not all take effect',
    ],
    ['that had also passed with its faults', { hunt: 'flaky' }, 'that may be chance'],
  ] as const)('calls no program fixed %s', async (_, change, reason) => {
    const [, token = ''] = wordsOf(failure.replay);
    const changed = writeToken({ ...readToken(token), ...change });
    const { status, stdout } = await zabsim('replay', changed, '--', ...PROGRAM, 'right');
    expect([status, stdout]).toEqual([3, expect.stringContaining(reason)]);
  });

  it('prints a token that works with the zoo.cfg of its hunt', async () => {
    const config = ['--config', 'test/testdata/zoo-cfg/five-servers.cfg'];
    const hunted = await zabsim(...HUNT, ...config, '--rounds', '1', '--', ...PROGRAM);
    const { status, stdout } = await zabsim(...repeatIn(hunted.stdout).words);
    expect([status, stdout]).toEqual([1, expect.stringMatching(/zk5[^]*^not fixed: mutual-exclusion/m)]);
  });

  it('marks a fault whose moment the program does not reach', async () => {
    const faults = '[{ at: 0s, pause: zk1, for: 100ms }, { at: 10m, pause: zk2, for: 100ms }]';
    const { stderr } = await zabsim(
      ...HUNT,
      ...repeating(faults),
      '--rounds',
      '1',
      '--',
      ...PROGRAM,
      'right',
    );
    expect(stderr).toContain('pause: zk1, for: 100ms · pause: zk2, for: 100ms (not injected)');
  });

  it('stores no command, and asks for one', async () => {
    expect(readFileSync(failure.file, 'utf8')).not.toContain('hunted-program');
    expect((await zabsim('replay', failure.file)).stderr).toContain('-- COMMAND');
  });
});

describe('zabsim hunt', () => {
  it.each([
    [
      ['sh', '-c', '"$0" "$1"; exit 7', ...PROGRAM],
      1,
      /program-succeeds is broken without any fault.*status 7/s,
    ],
    [['echo', 'hello'], 2, /opened no session.*ZABSIM_CONNECT.*hello/s],
    [['pytest -x'], 2, /cannot start `pytest -x`: no such file.*sh -c/],
  ])('does not search around %j', async (command, expected, text) => {
    const { status, stdout, stderr } = await zabsim(...HUNT, '--', ...command);
    expect(stdout + stderr).toMatch(text);
    expect(status).toBe(expected);
  });

  it.each([
    ['[{ at: 10m, pause: zk2, for: 100ms }]', 'no fault took effect'],
    ['[{ at: 0s, pause: zk1, for: 100ms }, { at: 10m, crash: zk2 }]', '`crash: zk2` took no effect'],
    ['[{ at: 0s, pause: zk1, for: 100ms }]', 'mutual-exclusion: '],
  ])('is red and not shown with the faults %s and a lone holder', async (faults, reason) => {
    const { status, stdout } = await zabsim(...HUNT, ...repeating(faults), '--rounds', '1', '--', ...PROGRAM);
    expect([status, stdout]).toEqual([
      1,
      expect.stringContaining(`not shown: no round failed, but ${reason}`),
    ]);
  });

  it.each([
    [[], 0, /^✔ no round failed/m],
    [['--strict'], 1, /^✘ no round failed, but --strict/m],
  ])('with a warning and the flags %j has the status %i, and says so', async (flags, expected, says) => {
    const faults = repeating('[{ at: 0s, pause: zk1, for: 100ms }]', 'clients: { ann: { session: 1ms } }');
    const { command } = await directedProgram(1, () => ({}));
    const { status, stdout } = await zabsim(...HUNT, ...faults, '--rounds', '1', ...flags, '--', ...command);
    expect([status, stdout]).toEqual([expected, expect.stringMatching(says)]);
  });

  it('refuses a scenario with expectations, which it would not judge', async () => {
    const { status, stderr } = await zabsim(
      ...HUNT,
      ...repeating('[]', 'expect: [{ leader: any }]'),
      '--',
      'true',
    );
    expect([status, stderr]).toEqual([2, expect.stringContaining('judges no `expect`')]);
  });

  it('stops a program at the time limit', async () => {
    const { stderr } = await zabsim(...HUNT, '--round-timeout', '1ms', '--', 'sleep', '1000');
    expect(stderr).toContain('the program still ran after 1ms');
  });

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 130],
    ['SIGKILL', null],
  ] as const)(
    'leaves no grandchild behind after %s, even one that ignores SIGTERM',
    async (signal, status) => {
      const server = createServer();
      const script = `process.on('SIGTERM', () => {}); net.connect(${await listen(server, '127.0.0.1', 0)}, '127.0.0.1')`;
      const command = ['sh', '-c', '"$0" -e "$1" >/dev/null 2>&1 & wait', NODE, script];
      const hunt = spawn(NODE, ['dist/bin/zabsim.cjs', ...HUNT, '--', ...command], { stdio: 'ignore' });
      const [grandchild] = (await once(server, 'connection')) as [Socket];
      hunt.kill(signal);
      await Promise.all([once(hunt, 'exit'), once(grandchild, 'close')]);
      server.close();
      expect(hunt.exitCode).toBe(status);
    },
  );
});

describe('zabsim hunt --jobs', () => {
  const TAKEN = { status: 1, prints: 'Error: listen EADDRINUSE: address already in use :::8080' };
  const withSharedPort = async (...flags: readonly string[]) => {
    const { command } = await directedProgram(2, (job) => (job === 2 ? TAKEN : {}));
    return zabsim(...HUNT, '--jobs', '2', '--round-timeout', '2h', ...flags, '--', ...command);
  };

  it('gives neither ✔ nor ✘ for a failure beside other rounds, and names the shared port', async () => {
    const { status, stdout, stderr } = await withSharedPort('--rounds', '2');
    expect(stdout).toMatch(
      /not confirmed: 1 round failed.*passed in 3 rounds.*share the port 8080.*ZABSIM_JOB/s,
    );
    expect(stdout).not.toContain('✔');
    expect(stdout + stderr).not.toContain('✘');
    expect(stderr).toContain('round 3 failed only beside other rounds, so further rounds run one at a time');
    expect(status).toBe(3);
  });

  it('repeats given faults side by side, and has the unconfirmed failure in its JSON', async () => {
    const { stdout } = await withSharedPort('--json', ...repeating('[{ at: 1h, crash: leader }]'));
    const report = JSON.parse(stdout) as HuntReport;
    expect(report).toMatchObject({
      verdict: 'not-reproduced',
      outcome: 'notTested',
      jobs: 2,
      rounds: 6,
      unconfirmed: { promise: 'program-succeeds', shared: { kind: 'port', name: '8080' } },
    });
    expect(report.failure).toBeUndefined();
    expect(readFileSync(report.unconfirmed?.log ?? '', 'utf8')).toContain(TAKEN.prints);
  });

  it.each([
    ['0', 'a whole number, at least 1'],
    ['1.5', 'a whole number, at least 1'],
    ['65', 'at most 64'],
  ])('refuses the value %s', async (value, text) => {
    const { status, stderr } = await zabsim(...HUNT, '--jobs', value, '--', 'true');
    expect([status, stderr]).toEqual([2, expect.stringContaining(text)]);
  });
});
