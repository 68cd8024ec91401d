/** The command with real worker processes. test/scenarios/fuzz/campaign has the tests of the engine. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { FuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { asksForNoFaults } from '../../../../scenarios/fuzz/generator/run-kinds.ts';
import {
  commandInFolder,
  type EndedInFolder,
  type InFolder,
} from '../../../support/reports/real-command-line.ts';
import {
  brokenRuns,
  campaign,
  DEFECT,
  FAILING,
  JOURNAL,
  savedRuns,
} from '../../../support/scenarios/campaigns.ts';
import { OLD_RELEASE, TUNED } from '../../../tools/seeds/tuned.ts';

const DEFAULT_FLAGS = Object.entries({ '--jobs': '1', '--run-timeout': '20m' });

/** `more` are words that contain spaces. */
function fuzz(words: string, outside: InFolder = {}, more: readonly string[] = []): Promise<EndedInFolder> {
  const defaults = DEFAULT_FLAGS.filter(([flag]) => !words.includes(flag)).flat();
  return commandInFolder(['fuzz', ...defaults, ...words.split(' '), ...more], outside);
}

const reportIn = ({ stdout }: EndedInFolder): FuzzJson => JSON.parse(stdout) as FuzzJson;

const seedsInPage = ({ files }: EndedInFolder): readonly string[] => {
  const requests = /id="runs">([^<]*)/.exec(files.get('found.html') ?? '')?.[1] ?? '';
  return (JSON.parse(requests) as { seed: string }[]).map(({ seed }) => seed);
};

it('a campaign whose profile asks for faults says that no run had one, and fails with --strict', async () => {
  const disk = { 'calm.yaml': 'extends: quick\nactions: 0\n' };
  // No profile with faults is sure to draw none, so the test edits the report of a profile without them.
  const report = reportIn(await fuzz('--profile calm.yaml --runs 2 --seed 1 --json', { disk }));
  const unlucky = JSON.stringify({ ...report, asksForNoFaults: undefined });
  const { status, stdout } = await commandInFolder(['merge', 'unlucky', '--strict'], { disk: { unlucky } });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/no run\s+had a fault/)]);
});

it.each([
  [0, { mixed: 1, tour: 1, relay: 0 }, true],
  [0, { mixed: 1, relay: 1 }, false],
  [1, { mixed: 1 }, false],
])('a profile with %i actions and the stories %j asks for no faults: %s', (actions, stories, expected) => {
  expect(asksForNoFaults({ ...PROFILE.quick, actions, stories })).toBe(expected);
});

describe('a profile that asks for no faults passes with --strict', () => {
  const disk = { 'quiet.yaml': 'actions: 0\nparticipants: 3\nduration: 3s..4s\nlastRestarts: 0%\n' };
  const campaign = '--profile quiet.yaml --runs 2 --seed 1 --strict';

  it('in a campaign, whose JSON says so', async () => {
    const ended = await fuzz(`${campaign} --json`, { disk });
    expect([ended.status, reportIn(ended)]).toMatchObject([0, { outcome: 'held', asksForNoFaults: true }]);
  });

  it('when its shards are merged', async () => {
    const first = await fuzz(`${campaign} --shard 1/2 --json`, { disk });
    const second = await fuzz(`${campaign} --shard 2/2 --json`, { disk });
    const reports = { a: first.stdout, b: second.stdout };
    expect((await commandInFolder(['merge', 'a', 'b', '--strict'], { disk: reports })).status).toBe(0);
  });
});

describe('zabsim fuzz without a failure', () => {
  let run: EndedInFolder;
  beforeAll(async () => {
    const env = { ZABSIM_QUEUE: 'no URL' };
    run = await fuzz('--runs 4 --profile quick --verbose --report html=found.html', {
      drawnSeed: '4',
      clockStepMs: 10_000,
      env,
    });
  });

  it('passes, and prints the coverage with --verbose, how much ran, and the verdict last', () => {
    expect(run.stdout).toMatch(/^No run has reached\nduring the start: [^]*^4 runs from the seed 4 in /m);
    expect(run.stdout).toMatch(/^✔ Every promise was kept in all 4 runs\.\n/);
    expect([run.status, [...run.files.keys()]]).toEqual([0, [JOURNAL, '.zabsim/totals.jsonl', 'found.html']]);
  });

  it('prints the seed that it has drawn first', () => {
    expect(run.stderr).toMatch(/^seed 4 \(random/);
  });

  it('prints its progress in lines of their own, because standard error is no terminal', () => {
    expect(run.stderr).toMatch(/^\d of 4 runs, \d+ runs\/s, 0 failures$/m);
  });

  it('does not use the queue in ZABSIM_QUEUE without --queue', () => {
    expect(run.stderr).not.toContain('ZABSIM_QUEUE');
  });

  it('writes a page with the first run', () => {
    expect(seedsInPage(run)).toEqual(['4/0']);
  });
});

describe('zabsim fuzz with a failure', () => {
  let run: EndedInFolder;
  let [file, text, index] = ['', '', 0];
  beforeAll(async () => {
    [index] = brokenRuns();
    const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' };
    const disk = { 'summary.md': 'before\n', 'my profiles/x.yaml': 'extends: quick\n' };
    const words = `--seed ${FAILING.seed} --only ${index} --release ${DEFECT} --shrink-time 100ms`;
    run = await fuzz(`${words} --json --junit fuzz.xml --report html=found.html`, { env, disk }, [
      '--profile',
      'my profiles/x.yaml',
    ]);
    file = reportIn(run).failures[0]?.file ?? '';
    text = run.files.get(file) ?? '';
  });

  it('ends with status 1, and prints the failure with the command that replays its file', () => {
    expect(reportIn(run)).toMatchObject({
      profile: 'my profiles/x.yaml',
      failures: [
        {
          seed: `${FAILING.seed}/${index}`,
          brokenBy: { defects: [DEFECT] },
          reproduce: `npx zabsim replay ${file}`,
        },
      ],
    });
    expect(run.status).toBe(1);
  });

  it('says in the file how the failure was found, and which defect is responsible', () => {
    expect(text).toContain(
      `npx zabsim fuzz --seed ${FAILING.seed} --only ${index} --profile "my profiles/x.yaml" --release ${DEFECT}`,
    );
    expect(text).toContain(`legal-packets was broken by ${DEFECT}`);
  });

  it('writes a JUnit report, and a page with the shrunk failure', () => {
    expect(run.files.get('fuzz.xml')).toContain('tests="1" failures="1" errors="0"');
    expect(seedsInPage(run)).toEqual([`${FAILING.seed}/${index}`]);
  });

  it('writes an annotation for GitHub, and appends to the summary of the job', () => {
    expect(run.stderr).toMatch(
      /^::error title=zabsim%3A legal-packets::✘ A server .* ▶ .*ran into an error.*npx zabsim view/m,
    );
    const summary = run.files.get('summary.md');
    expect(summary).toMatch(/^before\n### zabsim fuzz: 1 failure\.\n/);
    expect(summary).toContain(`Failures (1): legal-packets (service down; ${DEFECT}).`);
  });

  it('does not name the failure before the report, because no queue is used', () => {
    expect(run.stderr).not.toContain('breaks legal-packets');
  });
});

describe('zabsim fuzz', () => {
  it('ends with status 70 if a run hangs, and rewrites one line of progress on a terminal', async () => {
    // No run is that quick in a new process.
    const run = await fuzz('--seed 4 --runs 3 --profile quick --run-timeout 1ms', {
      isTty: true,
      clockStepMs: 3_000,
      env: { NO_COLOR: '1' },
    });
    const [file = '', text] = [...savedRuns(run)][0] ?? [];
    expect(run.stdout).toContain('run 4/0: did not end: stopped after 0.001 s');
    expect(run.stdout).toContain(`npx zabsim run ${file} --seed 4/`);
    expect(text).toContain(
      '# A generated run that did not end. This is a defect of Zabsim, not of ZooKeeper.',
    );
    expect(run.stderr).toMatch(/\r.\[2K\d of 3 runs/);
    expect(run.status).toBe(70);
  });

  it('ends with status 130 if it is interrupted', async () => {
    const run = await fuzz('--seed 4 --shard 1/5 --json', { interrupt: AbortSignal.abort() });
    expect(reportIn(run)).toMatchObject({ interrupted: true });
    expect(run.status).toBe(130);
  });

  it('accepts the seed of a run as that of a campaign, but says how to repeat the run', async () => {
    const run = await fuzz('--seed 17/25 --release 3.6.3 --json', { interrupt: AbortSignal.abort() });
    expect(run.stderr).toMatch(/^note: 17\/25 .*: npx zabsim fuzz --seed 17 --only 25 --release 3\.6\.3\n$/);
    expect(reportIn(run).seed).toBe('17/25');
  });

  it('reports the mistakes of a profile file, and writes nothing', async () => {
    const run = await fuzz('--profile x.yaml --failures new', {
      disk: { 'x.yaml': 'extends: quick\ncrsh: 1\n' },
    });
    expect(run.stderr).toContain('x.yaml:2:1: error: unknown key `crsh`');
    expect([run.status, [...run.files.keys()]]).toEqual([2, ['x.yaml']]);
  });

  it('refuses a JUnit file that cannot be written before it starts', async () => {
    const run = await fuzz('--seed 4 --junit file/j.xml', { disk: { file: '' } });
    expect(run.stderr).toContain('cannot write file/j.xml');
    expect([run.status, [...run.files.keys()]]).toEqual([2, ['file']]);
  });

  it.each([
    ['--runs 0', 'at least 1'],
    ['--runs 5 --time 1m', 'cannot be used with'],
    ['--time 10', 'a time with its unit'],
    ['--shard 3/2', 'Expected I/N'],
    ['--strategy randm', 'expected one of random, priorities, not randm (did you mean random?)'],
    ['--profile calm', '--profile: expected one of quick, default'],
    ['--release 3.4.99', '--release: expected'],
  ])('refuses %s', async (words, message) => {
    const run = await fuzz(words);
    expect([run.status, run.stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe('zabsim fuzz --resume', () => {
  it('names the responsible defect from the journal, and ends with status 1', async () => {
    const { files } = await campaign(FAILING);
    const run = await fuzz('--resume', { disk: Object.fromEntries(files) });
    expect(run.stdout).toContain(`\n✘ 1 failure: legal-packets (service down; ${DEFECT}).\n`);
    expect(run.status).toBe(1);
  });

  it('reports a failure whose file cannot be written with a command that needs none, and ends with status 2', async () => {
    // Run 0 never ends, so the journal has the failure but not its file.
    const { files } = await campaign(FAILING, { turns: (index) => (index === 0 ? Infinity : 1) });
    const disk = { [JOURNAL]: files.get(JOURNAL) ?? '', '.zabsim/failures': '' };
    const run = await fuzz('--resume --json', { disk, interrupt: AbortSignal.abort() });
    const [index] = brokenRuns();
    expect(reportIn(run).failures.map(({ file, reproduce }) => [file, reproduce])).toEqual([
      [
        undefined,
        `npx zabsim fuzz --seed ${FAILING.seed} --only ${index} --profile quick --release ${DEFECT}`,
      ],
    ]);
    expect(run.stderr).toMatch(/^cannot save the run \d+\/\d+: cannot write .*\nerror: cannot write .*\n$/);
    expect([run.status, savedRuns(run).size]).toEqual([2, 0]);
  });

  it.each([
    ['--seed other', `another seed: ${FAILING.seed}, not other`],
    ['--profile disk', 'another profile: quick, not disk'],
    ['--runs 11', '--runs 12, not --runs 11'],
    ['--journal none.jsonl', 'there is no journal none.jsonl'],
    ['--shard 1/2', 'there is no journal .zabsim/campaign-1-of-2.jsonl'],
    ['--only 3', 'cannot be used with'],
  ])('refuses %s, and changes no file', async (words, message) => {
    const { files } = await campaign(FAILING);
    const run = await fuzz(`--resume ${words}`, { disk: Object.fromEntries(files) });
    expect([run.status, run.stderr, run.files]).toEqual([2, expect.stringContaining(message), files]);
  });

  it('refuses a file with other lines than a journal has, and keeps it', async () => {
    const begun = { version: '0.1.0', seed: '7' };
    const disk = { [JOURNAL]: `${JSON.stringify({ kind: 'begun', begun })}\n` };
    const run = await fuzz('--resume', { disk });
    expect(run.stderr).toContain(`${JOURNAL} is not the journal of a campaign`);
    expect([run.status, Object.fromEntries(run.files)]).toEqual([2, disk]);
  });
});

it('prints a command for each failure of a run that has several', async () => {
  const run = await fuzz(
    `--seed ${TUNED.twoFailures} --only 0 --release ${OLD_RELEASE} --profile quick --json`,
  );
  const { failures } = reportIn(run);
  expect(failures.length).toBeGreaterThan(1);
  for (const { promise, replay } of failures) {
    const again = await commandInFolder(replay.split(' ').slice(2));
    expect(again.stdout).toContain(`reproduced bit for bit: ${promise} is broken`);
  }
});

describe('a campaign with several runs that fail', () => {
  const draws = `--profile quick --release ${DEFECT}`;

  it.each([1, 3])('ends with --bail at the first of them, with %i jobs', async (jobs) => {
    const [first] = brokenRuns();
    const run = await fuzz(
      `--seed ${FAILING.seed} --runs 10000 ${draws} --shrink-time 1ms --bail --json --jobs ${jobs}`,
    );
    const report = reportIn(run);
    expect(report).toMatchObject({ bailed: true, interrupted: false });
    expect(new Set(report.failures.map(({ index }) => index))).toEqual(new Set([first]));
    expect(report.runs).toBeLessThan(10_000);
    expect(run.status).toBe(1);
  });

  it.each([
    ['replay 4/0', 'npx zabsim fuzz --seed 4 --only 0'],
    ['replay .zabsim/failures/1-x.yaml', 'below "To repeat this run"'],
  ])('is not repeated by %s', async (command, message) => {
    const run = await commandInFolder(command.split(' '));
    expect([run.status, run.stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
