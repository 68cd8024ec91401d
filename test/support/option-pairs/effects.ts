/** What each option of each command changes. A new option fails the test of option pairs until it's listed here. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { omit } from 'es-toolkit/object';
import { attachedIn } from '../reports/overviews.ts';
import type { CommandSample, Effect, Output, Untested } from './check-pairs.ts';

/** Takes out what depends on the real clock. */
const timeless = (text = ''): string =>
  text.replace(/"(wallMs|seconds|runsPerSecond|\w+Ms?Spent)":[\d.]+|\btime(stamp)?="[^"]*"/g, '');

const status: Output = (ended) => ended.status;
const stdout: Output = (ended) => timeless(ended.stdout);
const printed: Output = (ended) => timeless(ended.stdout + ended.stderr);
const isJson: Output = (ended) => /[}\]]\n$/.test(ended.stdout);
/** For a text with real times in it, which differs in every run. */
const lineCount: Output = (ended) => (ended.stdout + ended.stderr).split('\n').length;
const file =
  (name: string): Output =>
  ({ files }) =>
    files.has(name);
const filesBelow =
  (folder: string): Output =>
  ({ files }) =>
    files.keys().some((name) => name.startsWith(folder));

const textsIn = (page: string | undefined): string =>
  attachedIn(page)
    .map(({ text, seed }) => `${text}\n# seed ${seed}`)
    .join('\n');
const inReport = ({ files }: Parameters<Output>[0]): string => textsIn(files.get('plans.html'));
const viewedPage = ({ stdout: path }: Parameters<Output>[0]): string => readFileSync(path.trim(), 'utf8');

const ZOO_CFG = `tickTime=190\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\nautopurge.purgeInterval=1
${[1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888`).join('\n')}\n`;
const disk = { 'zoo.cfg': ZOO_CFG };

/** The scenario then misses an expectation because of an outage, which has causes to test. */
const FAILING = {
  ensemble: '{ servers: 3, tickTime: 200ms, syncLimit: 15 }',
  timeline: '[{ at: 2s, pause: leader, for: 5s }]',
  expect: '[{ outage: { atMost: 1200ms } }]',
  duration: '9s',
  healthy: '',
  checks: '',
  endChecks: '',
  code: '',
  places: '',
  startLater: '',
  generated: '',
  recorded: '',
};

/** The scenario then passes with a warning. */
const WARNED = {
  preempt: '[Leader.propose]',
  history: '',
  timeline: '',
  expect: '',
  startLater: '',
  checks: '',
  endChecks: '',
  code: '',
  places: '',
  generated: '',
  recorded: '',
};

const JAVA: Untested = { because: 'it starts a JVM' };
const withReal = (value: string): Untested => ({ ...JAVA, without: '--real', value });
const REAL = { '--real': JAVA, '--zookeeper': withReal('jars'), '--property': withReal('a=b') };
const ROUNDS = { '--real-time': JAVA, '--rounds': withReal('2') };
const JAVA_CLIENTS = { '--class-path': JAVA, '--maven': JAVA };

/** The options that change the plan or its seed. Each one changes the command's `answer`. */
const OF_PLANS = {
  '--seed': { value: '7' },
  '--release': { value: '3.8.4', overrides: ['release'] },
  '--config': {
    value: 'zoo.cfg',
    overrides: ['ensemble'],
    overridesIfGenerated: ['recorded', 'expect', 'captions', 'settling'],
  },
} satisfies Record<string, Effect>;

const OF_RUNS = {
  ...OF_PLANS,
  ...REAL,
  ...ROUNDS,
  ...JAVA_CLIENTS,
  '--timeline': { changes: printed, partOf: ['--verbose'] },
  '--verbose': { changes: printed },
  '--json': { changes: isJson },
  '--junit': { value: 'junit.xml', changes: file('junit.xml') },
  '--report': { value: 'json=runs.json', changes: file('runs.json') },
  '--path': { value: '/', changes: stdout },
  '--trace': { changes: printed, partOf: ['--trace-only'] },
  '--trace=json': { changes: printed },
  '--trace-only': { value: '1s..1600ms', changes: printed },
  // The sample's zoo.cfg has a short syncLimit, which leaves no remedy to find. `--no-causes` covers `--seeds`.
  '--causes': { changes: printed, on: FAILING, partOf: ['--config', '--seeds'] },
  '--no-causes': { changes: printed, on: FAILING, instead: '--causes', partOf: ['--config'] },
} satisfies CommandSample['effects'];

const PLANS = '--report html=plans.html';
/** The words of `usual`, unless the items have one of the options that it stands in for. */
const unless = (items: readonly string[], options: readonly string[], usual: string): string =>
  options.some((option) => items.includes(option)) ? '' : usual;

/** Testing causes takes a dozen further runs. */
const withoutCauses = (items: readonly string[]): string =>
  `${PLANS} ${unless(items, ['--causes', '--no-causes'], '--no-causes')}`;

const WITH_PAGE = { argument: 's.yaml', disk, further: withoutCauses, plans: inReport, answer: inReport };

const JSON_OUTPUT = { '--json': { changes: isJson } };
const JUNIT = { '--junit': { value: 'junit.xml', changes: file('junit.xml') } };
const PAGE = { '--report': { value: 'html=page.html', changes: file('page.html') } };

const RUN: CommandSample = {
  command: 'run',
  ...WITH_PAGE,
  further(items) {
    const compares = items.includes('--vary') || items.includes('`vary`');
    const seeds = unless(items, ['--seed', '--seeds', '--path'], '--seeds 1..1');
    return `${withoutCauses(items)} ${compares ? `${seeds} ${unless(items, ['--jobs'], '--jobs 1')}` : ''}`;
  },
  effects: {
    ...OF_RUNS,
    '--seeds': { value: '2..3' },
    '--vary': { value: 'disks.fsync=1ms,2ms' },
    '--jobs': { value: '1', keeps: status },
    '--bail': { with: ['--seeds'], changes: stdout, on: FAILING },
    '--strict': { changes: printed, on: WARNED },
  },
};

/** A generated scenario takes much longer than the sample, and `--swarm` is refused with any scenario and its keys. */
const RUN_SWARM: CommandSample = {
  command: 'run',
  disk,
  answer: inReport,
  further: () => `${PLANS} --no-causes --swarm`,
  refuses: ['--config', '--vary'],
  effects: {
    ...omit(RUN.effects, ['--causes', '--no-causes', '--bail', '--strict']),
    '--swarm': { because: 'every command of this sample has it' },
    '--save': { value: 'saved.yaml', changes: file('saved.yaml') },
  },
};

const REPLAY: CommandSample = {
  command: 'replay',
  ...WITH_PAGE,
  refuses: ['`vary`'],
  effects: { ...OF_RUNS, '--save': { value: 'saved.yaml', changes: file('saved.yaml') } },
};

const VIEW: CommandSample = {
  command: 'view',
  argument: 's.yaml',
  disk,
  plans: (ended) => textsIn(viewedPage(ended)),
  answer: viewedPage,
  effects: {
    ...OF_PLANS,
    ...REAL,
    ...JAVA_CLIENTS,
    '--swarm': { replacesArgument: true },
    '--strict': {},
    '--watch': { because: 'it runs until an interrupt' },
    '--no-open': { changes: ({ stderr }) => stderr.includes('the browser opens') },
  },
};

const COMPOSE = `services:
  zk:
    image: zookeeper:3.9.3
    environment: { ZOO_AUTOPURGE_PURGEINTERVAL: 0, ZOO_TICK_TIME: 200 }
    volumes: ['data:/data', 'log:/datalog']
volumes: { data: {}, log: {} }
`;

/** `check` runs nothing, so its options are paired on one file of each kind. */
const CHECK: CommandSample = {
  command: 'check',
  argument: 'one.yaml compose.yaml',
  disk: {
    ...disk,
    'one.yaml': 'ensemble: { servers: 1 }\nduration: 1s\n',
    'compose.yaml': COMPOSE,
    'st.yaml': 'accepts: [noPurge]',
  },
  answer: printed,
  effects: {
    ...JSON_OUTPUT,
    '--config': { value: 'zoo.cfg' },
    '--release': { value: '3.4.13' },
    '--jvm-flags': { value: '-Djute.maxbuffer=4194304' },
    '--print': { partOf: ['--json'] },
    '--statement': { value: 'st.yaml', with: ['--strict'] },
    '--strict': { changes: printed, partOf: ['--statement'] },
  },
};

const WHY: CommandSample = {
  command: 'why',
  argument: 'ZOOKEEPER-1667',
  disk,
  answer: printed,
  effects: {
    ...OF_PLANS,
    ...REAL,
    ...JAVA_CLIENTS,
    ...JSON_OUTPUT,
    '--release': { value: '3.4.5' },
    '--futures': { value: '5' },
  },
};

const DOCTOR: CommandSample = {
  command: 'doctor',
  argument: 'one.yaml',
  disk: { ...disk, 'one.yaml': 'ensemble: { servers: 1 }\nduration: 1s\n' },
  answer: printed,
  effects: {
    ...OF_PLANS,
    ...REAL,
    ...JAVA_CLIENTS,
    '--release': { value: '3.4.13' },
    '--runs': { value: '3' },
    '--node': { value: process.execPath },
  },
};

const HISTORY: CommandSample = {
  command: 'history',
  argument: 'ZOOKEEPER-1419',
  answer: printed,
  effects: {
    ...REAL,
    ...ROUNDS,
    ...JSON_OUTPUT,
    '--release': { value: 'ZOOKEEPER-1667', replacesArgument: true },
    '--to': { value: '3.9.3', needs: ['--release'], replacesArgument: true },
    // The sample's release has one defect, which is simulated.
    '--all': { needs: ['--json'], partOf: ['--release'], replacesArgument: true },
    '--check': {},
    // The JSON and `--check` only say whether a defect showed, which doesn't depend on the seed.
    '--seed': { value: '7', partOf: ['--json', '--check', '--seeds', '--release'] },
    '--seeds': { value: '2..3', partOf: ['--json'], needs: ['--check'] },
  },
};

const NOTES: CommandSample = {
  command: 'notes',
  answer: printed,
  effects: { ...REAL, ...JSON_OUTPUT, '--release': OF_PLANS['--release'], '--seed': OF_PLANS['--seed'] },
};

const LOGS: CommandSample = {
  command: 'logs',
  argument: resolve('test/testdata/logs/recorded/leader-killed-3.4.14'),
  disk: { 'zoo.cfg': ZOO_CFG.replace('190', '2000').replace('syncLimit=5', 'syncLimit=9') },
  answer: printed,
  effects: {
    ...JSON_OUTPUT,
    ...PAGE,
    '--config': { value: 'zoo.cfg' },
    '--release': { value: '3.5.9' },
    '--verbose': {},
    '--save': { value: 'saved.yaml', with: ['--seeds'], changes: file('saved.yaml') },
    '--what-if': { value: 'syncLimit=2', with: ['--seeds'] },
    '--seeds': { value: '1..1' },
    '--neutral': { value: 'copies', changes: filesBelow('copies') },
  },
};

/** The settings that a campaign ran with, which are the first line of its journal. */
const settings = ({ files }: Parameters<Output>[0]): string =>
  (files.get('journal.jsonl') ?? files.get('.zabsim/campaign.jsonl'))?.split('\n', 1)[0] ?? '';

const OF_CAMPAIGNS = {
  ...JSON_OUTPUT,
  ...JUNIT,
  ...PAGE,
  '--verbose': { changes: lineCount },
  ...JAVA_CLIENTS,
  ...REAL,
  '--baseline': withReal('jars'),
};
const NEEDS_FAILURE: Untested = {
  because: 'it only shows in a campaign that finds a failure, which takes seconds',
};

/** With these, there's no sample scenario that could fail. */
const NO_SCENARIO = ['--profile', '--strategy'];

/** Added faults can excuse an outage, but not a missing znode. */
const ALWAYS_FAILING = { expect: '[{ znode: /absent }]' };

const FUZZ_OPTIONS = {
  ...OF_CAMPAIGNS,
  ...OF_PLANS,
  ...ROUNDS,
  '--runs': { value: '2' },
  '--time': { value: '1ms' },
  '--bail': {
    changes: ({ stdout: text }) => /bail/i.test(text),
    with: ['--runs'],
    on: ALWAYS_FAILING,
    partOf: NO_SCENARIO,
  },
  '--calm': { value: '1s' },
  '--one-at-a-time': {},
  '--profile': { value: 'quick', replacesArgument: true },
  '--strategy': { value: 'priorities', replacesArgument: true },
  '--strict': { changes: status, on: WARNED, partOf: NO_SCENARIO },
  '--failures': { value: 'saved', changes: filesBelow('saved'), on: ALWAYS_FAILING, partOf: NO_SCENARIO },
  '--only': { because: 'it makes one run without a journal, from which this test reads the plan' },
  '--resume': { because: 'it needs the journal of an earlier command' },
  '--journal': { value: 'journal.jsonl', changes: file('journal.jsonl') },
  '--jobs': { value: '1', keeps: status },
  '--shard': { value: '1/2' },
  '--queue': { because: 'it needs Redis or PostgreSQL' },
  '--queue-timeout': { because: 'it needs a queue', without: '--queue', value: '1m' },
  '--shrink-time': NEEDS_FAILURE,
  '--allow-known': {},
  '--run-timeout': { value: '20m', keeps: status },
  '--run-memory': { value: '1024', keeps: status },
  '--no-controls': { ...JAVA, without: '--class-path' },
} satisfies CommandSample['effects'];

const FUZZ: CommandSample = {
  command: 'fuzz',
  argument: 's.yaml',
  disk,
  further: (items) =>
    `${unless(items, ['--runs', '--time'], '--runs 1')} ${unless(items, ['--jobs'], '--jobs 1')} --shrink-time 1ms`,
  plans: (ended) => settings(ended).replaceAll('\\n', '\n'),
  answer: settings,
  // `--one-at-a-time` needs time for a fault after the scenario's own.
  keys: { duration: '14s' },
  refuses: ['`vary`', 'the keys that Zabsim writes'],
  effects: FUZZ_OPTIONS,
};

const tapeHead = ({ files }: Parameters<Output>[0]): string =>
  (files.get('own.tape') ?? files.get('usual.tape'))?.split('\n', 1)[0] ?? '';

const FIXED_ADDRESS: Untested = { because: 'a fixed port or address may be taken on this machine' };

const SERVE: CommandSample = {
  command: 'serve',
  argument: 's.yaml',
  disk,
  further: (items) => `--client-port 0 --control-port 0 ${unless(items, ['--tape'], '--tape usual.tape')}`,
  runsUntilInterrupted: true,
  // A served plan has no end, so `duration` only ends its repetitions. A tape has no source locations.
  unseenKeys: ['duration', 'places'],
  plans: (ended) => tapeHead(ended).replaceAll('\\n', '\n'),
  answer: tapeHead,
  refuses: ['`vary`'],
  effects: {
    ...OF_PLANS,
    '--servers': { value: '2', replacesArgument: true },
    '--client-port': FIXED_ADDRESS,
    '--control-port': FIXED_ADDRESS,
    '--host': FIXED_ADDRESS,
    '--admin-port': { value: '0', changes: ({ stderr }) => stderr.includes('admin: ') },
    '--speed': { because: 'it only shows in real time' },
    '--tape': { value: 'own.tape', changes: file('own.tape') },
    '--strict': { because: 'it only shows once the scenario has ended, in real time' },
  },
};

/** One server and long ticks keep `downtime` quick. The last two lines give something not tested, and a warning. */
const ONE_SERVER = 'tickTime=10000\ndataDir=/data\nclientPort=2181\nforceSnapshotSync=true\nsnapcount=5000\n';

const DOWNTIME: CommandSample = {
  command: 'downtime',
  argument: 'zoo.cfg',
  disk: {
    'zoo.cfg': ONE_SERVER,
    'new.cfg': `${ONE_SERVER.replace('10000', '12000')}maxclientcnxns=9\n`,
    'st.yaml': 'accepts: [forceSnapshotSync]',
  },
  further: (items) =>
    `${unless(items, ['--seeds'], '--seeds 1..1')} ${unless(items, ['--sessions'], '--sessions 200s')}`,
  answer: (ended) => [
    printed(ended),
    status(ended),
    [...ended.files].filter(([name]) => name.startsWith('saved')),
  ],
  effects: {
    ...REAL,
    ...ROUNDS,
    ...JSON_OUTPUT,
    ...PAGE,
    '--to': { value: 'new.cfg' },
    '--to-release': { value: '3.9.3', needs: ['--to'] },
    '--vary': { value: 'ensemble.tickTime=10s,11s' },
    '--jobs': { value: '1', needs: ['--vary'], keeps: stdout },
    '--release': OF_PLANS['--release'],
    '--jvm-flags': { value: '-Dzookeeper.forceSync=no' },
    '--sessions': { value: '190s' },
    '--data': { value: '200MB' },
    '--znodes': { value: '900000', needs: ['--data'] },
    '--site': { because: 'it needs several servers, whose failures take seconds to simulate' },
    '--seeds': { value: '2..2' },
    '--save': { value: 'saved', changes: filesBelow('saved') },
    '--credentials': withReal('names=hosts'),
    // With --to, only what the change adds counts, and restarting the only server already fails.
    '--statement': { value: 'st.yaml', partOf: ['--to', '--to-release'] },
    '--strict': { with: ['--statement'], partOf: ['--jvm-flags', '--to', '--to-release'] },
  },
};

/** The gate tests these commands, which make no runs. */
export const QUICK_SAMPLES: readonly CommandSample[] = [VIEW, CHECK];
/** These commands make runs, or start processes or servers. */
export const SLOW_SAMPLES: readonly CommandSample[] = [
  RUN,
  RUN_SWARM,
  REPLAY,
  FUZZ,
  SERVE,
  DOWNTIME,
  WHY,
  DOCTOR,
  HISTORY,
  NOTES,
  LOGS,
];

/** The options of the commands that take no scenario and need another program, a queue or a project. */
export const UNPAIRED: Readonly<Record<string, readonly string[]>> = {
  init: ['--java', '--example'],
  merge: [...Object.keys(OF_CAMPAIGNS), '--strict'],
  worker: [...Object.keys({ ...REAL, ...JAVA_CLIENTS }), '--baseline', '--queue', '--jobs'],
  control: ['--control-port', '--host', '--strict'],
  hunt: [
    ...Object.keys(OF_PLANS),
    ...['--time', '--rounds', '--shrink-time', '--jobs', '--round-timeout', '--repeat', '--servers'],
    ...['--failures', '--strict', '--json'],
  ],
};
