/** The samples of `fuzz` and `merge` in the simulator. */
import { omit, pick } from 'es-toolkit/object';
import { commandInFolder, type EndedInFolder } from '../../reports/real-command-line.ts';
import type { CommandSample, Effects, Output, Surroundings } from '../sample.ts';
import { BUNDLES, type Keys, scenarioText } from '../scenario-keys.ts';
import { OF_REAL_ONLY } from './run.ts';
import {
  disk,
  has,
  JSON_OUTPUT,
  JUNIT,
  PAGE,
  shownIn,
  status,
  textsIn,
  unless,
  WARNED,
  wrote,
} from './shared.ts';

/** The settings that a campaign ran with, which are the first line of its journal. */
export const settings: Output<string> = ({ files }) => {
  const [, journal = ''] = files.entries().find(([name]) => name.endsWith('.jsonl')) ?? [];
  return (journal.split('\n', 1)[0] ?? '').replaceAll('\\n', '\n');
};

const allFiles: Output<string> = ({ files }) => files.values().toArray().join('\n');

/** With these, there's no sample scenario that could fail. */
const NO_SCENARIO = ['--profile', '--strategy'];

/** Added faults can excuse an outage, but not a missing znode. */
export const FAILING = { on: { expect: '[{ znode: /absent }]' }, partOf: [...NO_SCENARIO, '--time'] };

const OF_REPORTS = {
  ...JSON_OUTPUT,
  ...JUNIT,
  ...PAGE,
  '--verbose': { shows: has(/^No run has reached/m) },
  '--strict': {
    shows: has(/With --strict|"failsStrict":true/),
    on: WARNED,
    partOf: [...NO_SCENARIO, '--time'],
  },
} satisfies Effects;

export const FUZZ = {
  command: 'fuzz',
  argument: 's.yaml',
  disk,
  further: (items) =>
    [
      unless(items, ['--runs', '--time', '--only', '--resume'], '--runs 1'),
      unless(items, ['--jobs'], '--jobs 1'),
      '--shrink-time 1ms',
    ].join(' '),
  plans: settings,
  answer: settings,
  // `--one-at-a-time` needs time for a fault after the scenario's own.
  keys: { duration: '14s' },
  refuses: [
    ...['`vary`', 'the keys that Zabsim writes', '--no-controls', '--queue-timeout 1m'],
    ...['--rounds 2', '--baseline jars', ...OF_REAL_ONLY],
  ],
  effects: {
    ...OF_REPORTS,
    ...shownIn(settings),
    '--release': { ...shownIn(settings)['--release'], shows: has(/release"?: ?"?3\.8\.4/, settings) },
    '--runs': { value: '2', shows: has(/"runs":2\b/, settings) },
    '--time': { value: '1ms', shows: has(/"timeMs":1\b/, settings) },
    '--bail': {
      ...FAILING,
      with: ['--runs'],
      shows: has(/stopped by --bail|"bailed":true/),
      partOf: [...FAILING.partOf, '--shard'],
    },
    '--calm': { value: '1s', shows: has(/"calmMs":1000\b/, settings) },
    // The gaps are the times in which nothing else has failed.
    '--one-at-a-time': { shows: has(/"gaps":\[\{/, settings) },
    '--profile': { value: 'quick', replacesArgument: true, shows: has(/"profile":"quick"/, settings) },
    '--strategy': {
      value: 'priorities',
      replacesArgument: true,
      shows: has(/"strategy":"priorities"/, settings),
    },
    '--failures': { ...FAILING, value: 'saved', shows: wrote('saved') },
    '--journal': { value: 'journal.jsonl', shows: wrote('journal.jsonl') },
    '--shard': { value: '1/2', shows: has(/"shard":/, settings) },
    '--allow-known': { shows: has(/"allowsKnown":/, settings) },
    '--jobs': { value: '2', keeps: status },
    '--run-timeout': { value: '20m', keeps: status },
    '--run-memory': { value: '1024', keeps: status },
  },
} satisfies CommandSample;

const inPage: Output<string> = ({ files }) => textsIn(files.get('page.html') ?? files.get('usual.html'));

/** `--only` writes no journal, so its plan comes from the page. */
export const FUZZ_ONLY: CommandSample = {
  ...FUZZ,
  mode: '--only',
  onlyPairsOf: ['--only'],
  further: (items) => `${FUZZ.further(items)} ${unless(items, ['--report'], '--report html=usual.html')}`,
  plans: inPage,
  answer: inPage,
  refuses: [...FUZZ.refuses, '--runs 2', '--time 1ms', '--shard 1/2', '--resume', '--journal j', '--queue'],
  effects: {
    ...pick(FUZZ.effects, ['--failures', '--jobs', '--run-timeout', '--run-memory']),
    ...OF_REPORTS,
    ...shownIn(inPage),
    '--only': { always: true, value: '5', shows: has(/^# seed \d\/5$/m, inPage) },
    // No run is left to skip.
    '--bail': { keeps: status },
    '--calm': { value: '5s' },
    '--one-at-a-time': {},
    '--profile': { value: 'quick', replacesArgument: true },
    '--strategy': { value: 'priorities', replacesArgument: true },
    '--allow-known': { shows: has(/--allow-known|"allowsKnown"/) },
  },
};

/** Runs a campaign on the scenario with these keys. */
async function campaignOn(keys: Keys, words: string): Promise<EndedInFolder> {
  const disk = { 's.yaml': scenarioText(keys) };
  return commandInFolder(`fuzz s.yaml --seed 1 --jobs 1 --shrink-time 1ms ${words}`.split(' '), { disk });
}

/** The journal of a campaign that was killed before its first run had ended. */
async function startedJournal(keys: Keys): Promise<Surroundings> {
  const { files } = await campaignOn(keys, '--runs 2 --journal journal.jsonl');
  const started = `${files.get('journal.jsonl')?.split('\n', 1)[0]}\n`;
  return { disk: { 'journal.jsonl': started, '.zabsim/campaign.jsonl': started } };
}

const wasResumed = (journal: string): Output<boolean> =>
  has(/"kind":"resumed"/, ({ files }) => files.get(journal) ?? '');

const resumed = (mode: string, keys: Keys, effects: Effects): CommandSample => ({
  ...FUZZ,
  mode,
  onlyPairsOf: ['--resume'],
  keys,
  setUp: () => startedJournal(keys),
  refuses: [],
  effects: {
    '--resume': { always: true, shows: has(/"kind":"resumed"/, allFiles) },
    ...effects,
  },
});

/** Whatever would change the runs of the journal's campaign is refused. */
export const FUZZ_RESUME: CommandSample = {
  ...resumed('--resume', FAILING.on, {
    ...omit(OF_REPORTS, ['--strict']),
    ...pick(FUZZ.effects, ['--bail', '--failures', '--jobs', '--run-timeout', '--run-memory']),
    '--runs': { value: '3', shows: has(/"runs":3\b/, allFiles) },
    '--journal': { value: 'journal.jsonl', shows: wasResumed('journal.jsonl') },
  }),
  refuses: [
    ...['--seed 7', '--release 3.8.4', '--config zoo.cfg', '--time 1ms', '--shard 1/2', '--calm 1s'],
    ...['--one-at-a-time', '--allow-known', '--profile quick', '--strategy priorities', '--no-controls'],
    ...Object.keys(BUNDLES),
  ],
};

/** `--strict` needs a campaign that passes. */
export const FUZZ_RESUME_STRICT: CommandSample = {
  ...resumed('--resume --strict', WARNED, pick(OF_REPORTS, ['--strict'])),
  skipsKeys: true,
};

export const MERGE = {
  command: 'merge',
  argument: '1.json',
  setUp: async () => ({
    disk: { '1.json': (await campaignOn(WARNED, '--runs 1 --shard 1/1 --json')).stdout },
  }),
  refuses: ['--baseline jars', ...OF_REAL_ONLY],
  effects: OF_REPORTS,
} satisfies CommandSample;
