import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { InFolder } from '../../support/reports/real-command-line.ts';
import { lastLine, QUIET, zabsim } from '../../support/reports/small-scenarios.ts';

const FAILING = `${QUIET}expect: [{ znode: /absent }]\n`;
/** Runs until it's cancelled. */
const ENDLESS = 'ensemble: { servers: 3, tickTime: 10ms }\nduration: 24h\n';
const WAITING = ' Waiting for changes; Ctrl-C quits.';
const zooCfg = (tickTime: number): string => `tickTime=${tickTime}\ndataDir=/data\nclientPort=2181\n`;

/** Saves as many editors do: into another file, which then gets the name. */
const save = (path: string, text: string) => (): void => {
  writeFileSync(`${path}~`, text);
  renameSync(`${path}~`, path);
};

/** Makes the next edit each time the command waits, and interrupts it after the last one. */
async function watching(words: string, edits: readonly (() => void)[], options: InFolder = {}) {
  const rounds: { stdout: string; stderr: string; state: string | undefined }[] = [];
  const seen = { stdout: 0, stderr: 0 };
  const ended = await zabsim(`run ${words} --watch --no-causes`, {
    ...options,
    interruptWhen(printed) {
      const [stdout, stderr] = [printed.stdout.slice(seen.stdout), printed.stderr.slice(seen.stderr)];
      if (!stderr.includes(WAITING)) return options.interruptWhen?.(printed) ?? false;
      Object.assign(seen, { stdout: printed.stdout.length, stderr: printed.stderr.length });
      const edit = edits[rounds.length];
      rounds.push({ stdout, stderr, state: lastLine(stderr)?.replace(WAITING, '') });
      edit?.();
      return edit === undefined;
    },
  });
  return { ...ended, rounds, states: rounds.map(({ state }) => state) };
}

const runsIn = ({ stdout }: { stdout: string }) =>
  stdout
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as { scenario: string; seed: string; fingerprint: string });

const scenariosIn = (round: { stdout: string }): string =>
  runsIn(round)
    .map(({ scenario }) => scenario)
    .join(' ');

describe('zabsim run --watch', () => {
  it('reruns only the edited scenario, with the first seed and the result of a new run', async () => {
    const { rounds, states, status } = await watching('quiet.yaml b.yaml --json', [save('b.yaml', FAILING)], {
      disk: { 'b.yaml': QUIET },
    });
    expect(rounds.map(scenariosIn)).toEqual(['quiet.yaml b.yaml', 'b.yaml']);
    expect(rounds[1]?.stderr).toContain('── changed b.yaml\n');
    expect(states).toEqual([
      '✔ Watching 2 scenarios: 2 passed.',
      '✘ Watching 2 scenarios: 1 failed (b.yaml), 1 passed.',
    ]);
    expect(status).toBe(1);
    const [first, , rerun] = rounds.flatMap(runsIn);
    const fresh = await zabsim(`run b.yaml --json --no-causes --seed ${first?.seed}`, {
      disk: { 'b.yaml': FAILING },
    });
    expect({ ...rerun, wallMs: 0 }).toEqual({ ...runsIn(fresh)[0], wallMs: 0 });
  });

  const COMPOSE = (tickTime: number): string =>
    `services:\n  zk:\n    image: zookeeper:3.9.3\n    environment: { ZOO_TICK_TIME: ${tickTime} }\n`;

  it.each([
    ['a base', 'extends: in.yaml\n', '', 'in.yaml', (ms: number) => QUIET.replace('500ms', `${ms}ms`)],
    ['a zoo.cfg', 'ensemble: { config: in.cfg }\nduration: 2s\n', '', 'in.cfg', zooCfg],
    ['a Compose file', 'ensemble: { config: in.yml }\nduration: 2s\n', '', 'in.yml', COMPOSE],
    ['the file of --config', 'ensemble: { servers: 1 }\nduration: 2s\n', '--config in.cfg', 'in.cfg', zooCfg],
  ])('follows %s', async (_, scenario, flags, path, textOf) => {
    const disk = { 'a.yaml': scenario, [path]: textOf(500) };
    const { rounds } = await watching(`a.yaml --seed 1 --json ${flags}`, [save(path, textOf(300))], { disk });
    const fresh = await zabsim(`run a.yaml --seed 1 --json ${flags}`, {
      disk: { ...disk, [path]: textOf(300) },
    });
    const [before, after, wanted] = [...rounds, fresh].flatMap(runsIn).map(({ fingerprint }) => fingerprint);
    expect([after === before, after]).toEqual([false, wanted]);
  });

  it.each(['suite', 'suite/*.yaml'])('notices new and deleted files in %s', async (word) => {
    const edits = [
      save('suite/b.yaml', FAILING),
      () => rmSync('suite/b.yaml'),
      () => rmSync('suite/a.yaml'),
      save('suite/c.yaml', QUIET),
    ];
    const { rounds, states, status } = await watching(`${word} --json`, edits, {
      disk: { 'suite/a.yaml': QUIET },
    });
    expect(rounds.map(scenariosIn)).toEqual(['suite/a.yaml', 'suite/b.yaml', '', '', 'suite/c.yaml']);
    expect(states.map((state) => state?.[0]).join('')).toBe('✔✘✔✘✔');
    expect(rounds[2]?.stderr).toContain('── removed suite/b.yaml\n');
    expect(status).toBe(0);
  });

  it('shows the mistake of a broken file, runs the others, and waits for a missing base', async () => {
    const edits = [save('b.yaml', 'extends: base.yaml\n'), save('base.yaml', QUIET), save('base.yaml', '[')];
    const { rounds, states, status } = await watching('quiet.yaml b.yaml --json', edits, {
      disk: { 'b.yaml': `nam: a\n${QUIET}` },
    });
    const broken = '✘ Watching 2 scenarios: 1 with errors (b.yaml), 1 passed.';
    expect(states).toEqual([broken, broken, '✔ Watching 2 scenarios: 2 passed.', broken]);
    expect(rounds.map(scenariosIn)).toEqual(['quiet.yaml', '', 'b.yaml', '']);
    expect(rounds[0]?.stderr).toContain('b.yaml:1:1: error');
    expect(status).toBe(2);
  });

  it('keeps watching a scenario that an edit has made unrecognizable, instead of passing without it', async () => {
    const { states, status } = await watching('suite', [save('suite/b.yaml', 'x: [')], {
      disk: { 'suite/a.yaml': QUIET, 'suite/b.yaml': FAILING },
    });
    expect([states[1], status]).toEqual([
      '✘ Watching 2 scenarios: 1 with errors (suite/b.yaml), 1 passed.',
      2,
    ]);
  });

  it('does not call a base added or removed when only its own base is deleted and restored', async () => {
    const edits = [() => rmSync('root.yaml'), save('root.yaml', QUIET)];
    const { rounds } = await watching('suite', edits, {
      disk: {
        'root.yaml': QUIET,
        'suite/base.yaml': 'extends: ../root.yaml\n',
        'suite/a.yaml': 'extends: base.yaml\n',
      },
    });
    expect(rounds.flatMap(({ stderr }) => /^── .*/m.exec(stderr) ?? [])).toEqual([
      '── changed root.yaml',
      '── changed root.yaml',
    ]);
  });

  it('cancels a run for a newer edit, and reports nothing of the cancelled run', async () => {
    let hasEdited = false;
    const { rounds, files } = await watching('a.yaml --seed 1 --junit out.xml', [], {
      disk: { 'a.yaml': ENDLESS },
      clockStepMs: 1000,
      interruptWhen({ stderr }) {
        if (!hasEdited && stderr.includes('Ctrl-C: stop')) save('a.yaml', QUIET)();
        hasEdited ||= stderr.includes('Ctrl-C: stop');
        if (stderr.endsWith('cancelled)\n')) expect(existsSync('out.xml')).toBe(false);
        return false;
      },
    });
    expect(rounds).toMatchObject([
      {
        stderr: expect.stringContaining('── changed a.yaml (the unfinished runs are cancelled)') as string,
        state: '✔ Watching 1 scenario: 1 passed.',
      },
    ]);
    expect(`${rounds[0]?.stdout}${files.get('out.xml')}`).not.toMatch(/interrupted|stopped/i);
  });

  it('exits with 130 if Ctrl-C comes during a run', async () => {
    const { status, rounds } = await watching('a.yaml', [], {
      disk: { 'a.yaml': ENDLESS },
      clockStepMs: 1000,
      interruptWhen: ({ stderr }) => stderr.includes('Ctrl-C: stop'),
    });
    expect({ status, rounds }).toEqual({ status: 130, rounds: [] });
  });

  it('keeps a report whole and current, even among the watched files, and deletes it while a file is broken', async () => {
    const reports: string[] = [];
    const look = (): number =>
      reports.push(
        existsSync('suite/out.yaml')
          ? scenariosIn({ stdout: readFileSync('suite/out.yaml', 'utf8') })
          : 'none',
      );
    const edits = [FAILING, '[', QUIET].map((text) => () => {
      look();
      save('suite/b.yaml', text)();
    });
    const { rounds } = await watching('suite --report json=suite/out.yaml', edits, {
      disk: { 'suite/a.yaml': QUIET, 'suite/b.yaml': QUIET },
    });
    expect(reports).toEqual(['suite/a.yaml suite/b.yaml', 'suite/a.yaml suite/b.yaml', 'none']);
    expect(rounds.slice(1).map(({ stderr }) => /── .*/.exec(stderr)?.[0])).toEqual(
      Array(3).fill('── changed suite/b.yaml'),
    );
  });

  it('runs what --bail has left out, once the failure is repaired', async () => {
    const { states } = await watching('a.yaml quiet.yaml --bail', [save('a.yaml', QUIET)], {
      disk: { 'a.yaml': FAILING },
    });
    expect(states).toEqual([
      '✘ Watching 2 scenarios: 1 failed (a.yaml), 1 not run (quiet.yaml).',
      '✔ Watching 2 scenarios: 2 passed.',
    ]);
  });

  it('compares the variants of all scenarios again', async () => {
    const words = 'quiet.yaml b.yaml --vary disks.fsync=1ms,2ms --seeds 1..1 --jobs 1';
    const { rounds, states } = await watching(words, [save('b.yaml', FAILING)], {
      disk: { 'b.yaml': QUIET },
    });
    expect(states).toEqual(['✔ The comparison passed.', '✘ The comparison failed.']);
    expect(rounds[1]?.stdout).toContain('quiet.yaml');
  });

  it.each([
    ['run --watch', 'no scenario is given'],
    ['run - --watch', "can't follow standard input"],
    ['run --swarm --watch', 'cannot be used with'],
    ['run quiet.yaml --watch --real', 'cannot be used with'],
    ['run quiet.yaml --watch --release 9', 'error: '],
    ['run quiet.yaml --watch --junit unlucky.yaml', 'is not replaced'],
  ])('refuses `%s` at once', async (words, message) => {
    expect(await zabsim(words)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining(message) as string,
    });
  });
});
