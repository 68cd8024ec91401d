import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import { planAt, runSimulation, simulate, writeScenario } from '../../../reports/api/index.ts';
import { repeatedPlan } from '../../../reports/api/matchers/repeat-token.ts';
import { requestedPlan } from '../../../reports/page/engine/plan.ts';
import { shownText } from '../../../reports/page/engine/scenario-text.ts';
import { readLink, writeLink } from '../../../reports/page/model/link.ts';
import { defined } from '../../../protocol/assert.ts';
import { readToken } from '../../../scenarios/stored/token.ts';
import { filesIn } from '../../support/reports/real-command-line.ts';
import { planOfText, QUIET, zabsim } from '../../support/reports/small-scenarios.ts';

/** The disk of zk2 hangs, and it wins the next election. Every release then stays without a leader (ZABSIM-49). */
const HUNG = `ensemble: { servers: 3 }
clients:
  app: { servers: [zk1, zk3], session: 30s, does: [{ every: 5s, create: /n-, sequential: true }] }
timeline:
  - { at: 6s, stallDisk: zk2 }
  - { at: 7s, restart: zk3 }
duration: 2m
expect: [{ outage: { atMost: 1m } }]
`;

/** With this limit, no release since 3.6.0 logs a txn (ZABSIM-28). */
const ZOO_CFG = 'tickTime=500\ndataDir=/data\nclientPort=2181\nsnapSizeLimitInKb=0\n';

const COMPOSE = 'services:\n  zk:\n    image: zookeeper:3.8.4\n';

/** What Zabsim 0.7.0 has written for a scenario without a release. */
const STORED = 'test/testdata/version-1/63adf2bc';
const FAILURE = 'failures/e464c71b/7a67e5f9-expectation.yaml';
const TOKEN = readFileSync(`${STORED}/token.txt`, 'utf8').trim();

const disk = {
  ...Object.fromEntries(filesIn(STORED)),
  'hung.yaml': HUNG,
  'zoo.cfg': ZOO_CFG,
  'compose.yaml': COMPOSE,
  'deployed.yaml': 'ensemble: { config: compose.yaml }\nduration: 2s\n',
  'named.yaml': `${QUIET}release: 3.6.3\n`,
  'old-name.yaml': `${QUIET}release: default\n`,
};

const run = (words: string) => zabsim(words, { disk });
const jsonOf = async (words: string) =>
  JSON.parse((await run(`${words} --json`)).stdout) as Record<string, unknown>;
const replayOf = ({ replay }: Record<string, unknown>) => jsonOf(String(replay).replace('npx zabsim ', ''));

describe('the release of a run', () => {
  it.each([
    ['quiet.yaml', DEFAULT_VERSION],
    ['quiet.yaml --config zoo.cfg', DEFAULT_VERSION],
    ['quiet.yaml --config compose.yaml', '3.8.4'],
    ['deployed.yaml', '3.8.4'],
    ['named.yaml --config compose.yaml', '3.6.3'],
    ['ZOOKEEPER-1667', 'ZOOKEEPER-1667'],
    ['--swarm', 'repaired'],
    ['old-name.yaml', 'repaired'],
    ['quiet.yaml --release repaired', 'repaired'],
  ])('of `run %s` is %s', async (words, release) => {
    expect(await jsonOf(`run ${words} --seed 1 --no-causes`)).toMatchObject({ release });
  });

  it('is the newest one in the API too', () => {
    expect(simulate('first').release).toBe(DEFAULT_VERSION);
  });

  it.each([
    ['quiet.yaml', ''],
    ['quiet.yaml', ' --release repaired'],
    ['named.yaml', ` --release ${DEFAULT_VERSION}`],
    ['quiet.yaml --config compose.yaml', ` --release ${DEFAULT_VERSION}`],
  ])('is in the printed command only if `%s` needs the option%s', async (words, option) => {
    const { stdout } = await run(`run ${words} --seed 1${option}`);
    expect(stdout.replace(/ {2}#.*/, '')).toContain(`npx zabsim run ${words} --seed 1${option}\n`);
  });

  it('is named in each file that Zabsim writes', () => {
    const plan = planOfText(QUIET);
    expect(writeScenario(plan)).toContain(`\nrelease: ${DEFAULT_VERSION}\n`);
    expect(writeScenario({ ...plan, release: undefined })).toContain('\nrelease: repaired\n');
  });
});

describe('a defect of the default release', () => {
  it.each([
    'run hung.yaml --seed 1 --no-causes',
    'run quiet.yaml --config zoo.cfg --seed 1 --no-causes',
    'run ZABSIM-28 --seed 1 --no-causes',
  ])('fails `%s`, which passes on the repaired model', async (words) => {
    expect(await run(words)).toMatchObject({ status: 1 });
    expect(await run(`${words} --release repaired`)).toMatchObject({ status: 0 });
  });

  it('fails `downtime`, which names it', async () => {
    const { status, stderr } = await run('downtime zoo.cfg --seeds 1..1 --sessions 2s');
    expect([status, stderr]).toEqual([1, expect.stringContaining('ZABSIM-28')]);
  });
});

it('a defect that only real servers show does not pass in the simulator', async () => {
  const { status, stderr } = await run('run ZABSIM-39 --seed 1');
  expect(stderr).toContain('Only real servers show ZABSIM-39');
  expect(status).toBe(2);
});

/** If a change of the protocol alters these runs, compare them with the runs of `--release repaired` instead. */
describe('what Zabsim 0.7.0 has stored without a release stays on the repaired model:', () => {
  it('a failure file', async () => {
    const same = { release: 'repaired', fingerprint: '041d272e492ff50b' };
    expect(await jsonOf(`replay ${FAILURE}`)).toMatchObject(same);
  });

  it('a token, and the token that its replay prints', async () => {
    const same = { release: 'repaired', fingerprint: readToken(TOKEN).recorded.fingerprint };
    const replayed = await jsonOf(`replay ${TOKEN}`);
    expect(replayed).toMatchObject(same);
    expect(await replayOf(replayed)).toMatchObject(same);
  });

  it('the token of a property', () => {
    const [around, old] = [planOfText(QUIET), readToken(TOKEN)];
    expect(repeatedPlan(old, around)).toMatchObject({ plan: { release: 'repaired' } });
    expect(repeatedPlan({ ...old, ownRelease: DEFAULT_VERSION }, around)).toMatchObject({
      plan: { release: DEFAULT_VERSION },
    });
  });

  it('a tape', () => {
    expect(planAt('test/testdata/version-1/3922690e/roles.tape').release).toBe('repaired');
  });

  it('a plan', () => {
    const { release: _, ...stored } = planOfText(QUIET);
    expect(runSimulation(stored, '1').release).toBe('repaired');
  });

  it.each(['--journal drawn.jsonl', 'mine.yaml --journal around.jsonl'])('a journal: %s', async (words) => {
    const report = await jsonOf(`fuzz ${words} --resume --runs 3 --jobs 1`);
    expect(report).toMatchObject({ release: 'repaired', runs: 3 });
  });

  it('a report', async () => {
    expect(await jsonOf('merge report.json')).toMatchObject({ release: 'repaired' });
  });

  it('the failure of a campaign, which the next one runs again', async () => {
    expect(await jsonOf('fuzz mine.yaml --failures failures --seed 1 --runs 1 --jobs 1')).toMatchObject({
      around: { release: DEFAULT_VERSION },
      remembered: [{ file: FAILURE, state: 'failing' }],
    });
  });

  it.each([
    ['first', 'repaired'],
    ['rolling-upgrade', '3.8.4'],
  ])('a link to %s, also if it is shared again', async (scenario, release) => {
    const link = defined(await readLink(`#scenario=${scenario}&seed=1`), 'a link');
    expect(requestedPlan(link.request).release).toBe(release);
    expect(shownText(link.request).text).toContain(`release: ${release}`);
    expect(await readLink(await writeLink(link))).toEqual(link);
  });
});

describe('what Zabsim stores today keeps its release:', () => {
  it('a token', async () => {
    const failed = await jsonOf('run mine.yaml --seed 1 --no-causes');
    expect(await replayOf(failed)).toMatchObject({
      release: DEFAULT_VERSION,
      fingerprint: failed.fingerprint,
    });
  });

  it('a link', async () => {
    const link = await readLink(await writeLink({ request: { scenario: 'first', seed: '1', faults: [] } }));
    expect(requestedPlan(defined(link, 'a link').request).release).toBe(DEFAULT_VERSION);
  });

  it('a journal', async () => {
    const { files } = await run('fuzz --seed 1 --runs 1 --jobs 1 --profile quick --journal new.jsonl');
    expect(files.get('new.jsonl')).toContain('"release":"repaired"');
  });
});
