/** The samples of `run` and `replay` in the simulator. */
import { omit, pick } from 'es-toolkit/object';
import type { CommandSample, Effects, Output } from '../sample.ts';
import {
  disk,
  FAILING,
  has,
  JSON_OUTPUT,
  JUNIT,
  printed,
  SAVE,
  shownIn,
  status,
  stdout,
  textsIn,
  unless,
  WARNED,
  wrote,
} from './shared.ts';

const inReport: Output<string> = ({ files }) => textsIn(files.get('plans.html'));
const PLANS = '--report html=plans.html';

export const OF_RUNS = {
  ...shownIn(inReport),
  ...JSON_OUTPUT,
  ...JUNIT,
  '--timeline': {
    shows: has(/^ *seconds +(zk1|localhost|1 2 3)|^note: --timeline needs a single run/m),
    partOf: ['--verbose'],
  },
  '--verbose': { shows: has(/^Promises( of ZooKeeper)?$/m) },
  '--report': { value: 'json=runs.json', shows: wrote('runs.json') },
  '--path': { value: '/', shows: has(/^History of \/|"znode":\{/m) },
  '--trace': { shows: has(/^ +0\.\d{6}s /m), partOf: ['--trace-only'] },
  '--trace=json': { shows: has(/^\{"atMs":/m) },
  '--trace-only': { value: '1s..1600ms', shows: (ended) => isTraced(ended, '1.') && !isTraced(ended, '0.') },
} satisfies Effects;

/** Whether the trace has an event in the first or in the second second. */
const isTraced = (ended: Parameters<Output>[0], second: '0.' | '1.'): boolean =>
  (second === '0.' ? /^( +0\.\d{6}s |\{"atMs":\d{1,3}[.,])/m : /^( +1\.\d{6}s |\{"atMs":1\d{3}[.,])/m).test(
    printed(ended),
  );

const CAUSES = {
  // The sample's zoo.cfg has a short syncLimit, which leaves no remedy to find. `--no-causes` covers `--seeds`.
  '--causes': { changes: printed, on: FAILING, partOf: ['--config', '--seeds', '--bail'] },
  '--no-causes': { changes: printed, on: FAILING, instead: '--causes', partOf: ['--config'] },
} satisfies Effects;

/** Testing the causes of a failure takes about a dozen extra runs. */
const withoutCauses = (items: readonly string[]): string =>
  `${PLANS} ${unless(items, ['--causes', '--no-causes'], '--no-causes')}`;

const WITH_PAGE = { argument: 's.yaml', disk, further: withoutCauses, plans: inReport, answer: inReport };

/** Without `--real`, these are refused. */
export const OF_REAL_ONLY = ['--zookeeper jars', '--property a=b'];

export const RUN = {
  command: 'run',
  ...WITH_PAGE,
  further(items) {
    const compares = items.includes('--vary') || items.includes('`vary`');
    const seeds = unless(items, ['--seed', '--seeds', '--path'], '--seeds 1..1');
    return `${withoutCauses(items)} ${compares ? `${seeds} ${unless(items, ['--jobs'], '--jobs 1')}` : ''}`;
  },
  refuses: ['--swarm', '--save saved.yaml', '--rounds 2', ...OF_REAL_ONLY],
  effects: {
    ...OF_RUNS,
    ...CAUSES,
    '--seeds': { value: '2..3', shows: has(/# seed [23]$/m, inReport) },
    '--vary': { value: 'disks.fsync=7ms,8ms', shows: has(/fsync: 7ms/, inReport) },
    '--jobs': { value: '1', keeps: status },
    '--bail': { with: ['--seeds'], changes: stdout, on: FAILING },
    '--strict': { changes: printed, on: WARNED },
  },
} satisfies CommandSample;

/** Without an option that asks for single runs, variants are compared in a table, which has its own code. */
export const RUN_COMPARISON: CommandSample = {
  ...RUN,
  mode: 'as a comparison',
  onlyPairsOf: ['--vary'],
  further: (items) => `${withoutCauses(items)} ${unless(items, ['--jobs'], '--jobs 1')}`,
  refuses: [],
  effects: {
    ...pick(RUN.effects, ['--release', '--config', '--json', '--junit', '--report', '--strict']),
    '--vary': { ...RUN.effects['--vary'], always: true, shows: has(/fsync: 8ms/, inReport) },
    '--seeds': { ...RUN.effects['--seeds'], always: true },
    '--verbose': { changes: printed },
    '--jobs': { value: '2', keeps: status },
  },
};

/** Only the first round: the test interrupts the command once it waits. */
export const RUN_WATCH: CommandSample = {
  ...RUN,
  mode: '--watch',
  onlyPairsOf: ['--watch'],
  readyWhen: /Waiting for changes/,
  refuses: [...RUN.refuses, '--real', '--real-time'],
  effects: { ...RUN.effects, '--watch': { always: true, shows: has(/Waiting for changes/) } },
};

/** A generated scenario takes much longer than the sample, and `--swarm` is refused with any scenario. */
export const RUN_SWARM: CommandSample = {
  command: 'run',
  mode: '--swarm',
  onlyPairsOf: ['--swarm', '--save'],
  disk,
  answer: inReport,
  further: withoutCauses,
  refuses: ['--config zoo.cfg', '--vary disks.fsync=7ms,8ms'],
  effects: {
    ...omit(RUN.effects, ['--config', '--vary', '--causes', '--no-causes', '--bail', '--strict']),
    '--save': { ...SAVE['--save'], needs: ['--swarm'] },
    '--swarm': { always: true, shows: has(/^generated: true/m, inReport) },
  },
};

export const REPLAY = {
  command: 'replay',
  ...WITH_PAGE,
  refuses: ['`vary`', '--rounds 2', ...OF_REAL_ONLY],
  effects: { ...OF_RUNS, ...CAUSES, ...SAVE },
} satisfies CommandSample;
