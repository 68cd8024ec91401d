/** The samples of `--class-path` and `--maven`. */
import { omit, pick } from 'es-toolkit/object';
import type { CommandSample, Effects, Output } from '../sample.ts';
import { DOCTOR } from './explain.ts';
import { FUZZ, settings } from './fuzz.ts';
import { fingerprintsIn, ON_REAL_SERVERS, report, RUN_REAL, VIEW_REAL } from './java.ts';
import { REPLAY, RUN } from './run.ts';
import { fails, has, printed, shownIn } from './shared.ts';
import { VIEW, viewedPage } from './view.ts';

/** Reports whether it finds the jar of `--maven`. */
const APP = `public class App {
  public static void main(String[] args) throws Exception {
    boolean hasH2 = App.class.getClassLoader().getResource("org/h2/Driver.class") != null;
    zabsim.Sim.within(java.time.Duration.ofSeconds(1), "ran");
    Thread.sleep(100);
    zabsim.Sim.report("ran", hasH2 ? "App has H2" : "App lacks H2");
  }
}`;

const CLIENTS = '{ own: { java: App }, app: { does: [{ every: 500ms, from: 1s, set: / }] } }';

const WITH_CLASSES = {
  mode: '--class-path',
  skipsKeys: true,
  keys: { ...ON_REAL_SERVERS.keys, clients: CLIENTS },
  disk: { ...ON_REAL_SERVERS.disk, 'App.java': APP },
  onlyPairsOf: ['--class-path', '--maven'],
} satisfies Partial<CommandSample>;

const CLASS_PATH = { always: true, value: 'App.java' } as const;
const MAVEN = { always: true, value: 'com.h2database:h2:2.3.232' } as const;

/** A page has the recording of what the Java client did. */
const recordedIn = (page: Output<string>) =>
  ({
    '--class-path': { ...CLASS_PATH, shows: has(/App (has|lacks) H2/, page) },
    '--maven': { ...MAVEN, shows: has(/App has H2/, page) },
  }) satisfies Effects;

/** The causes of an outage need several servers. */
const CAUSES = ['--causes', '--no-causes'] as const;

export const RUN_JAVA: CommandSample = {
  ...RUN,
  ...WITH_CLASSES,
  refuses: ['--swarm', '--save saved.yaml'],
  effects: {
    ...omit(RUN.effects, [...CAUSES, '--bail']),
    ...recordedIn(report),
    '--strict': { with: ['--config'], shows: fails },
  },
};

export const REPLAY_JAVA: CommandSample = {
  ...REPLAY,
  ...WITH_CLASSES,
  refuses: [],
  effects: { ...omit(REPLAY.effects, CAUSES), ...recordedIn(report) },
};

export const VIEW_JAVA: CommandSample = {
  ...VIEW,
  ...WITH_CLASSES,
  refuses: [],
  effects: {
    ...shownIn(VIEW.plans),
    ...pick(VIEW_REAL.effects, ['--strict', '--no-open']),
    ...recordedIn(viewedPage),
  },
};

export const DOCTOR_JAVA: CommandSample = {
  ...DOCTOR,
  ...WITH_CLASSES,
  answer: fingerprintsIn(printed),
  refuses: [],
  effects: {
    ...pick(DOCTOR.effects, ['--seed', '--config', '--release']),
    '--runs': { value: '3', changes: printed },
    '--class-path': { ...CLASS_PATH, shows: has(/The same in a new JVM/) },
    '--maven': MAVEN,
  },
};

export const FUZZ_JAVA: CommandSample = {
  ...FUZZ,
  ...WITH_CLASSES,
  keys: { ...WITH_CLASSES.keys, ...FUZZ.keys },
  onlyPairsOf: [...WITH_CLASSES.onlyPairsOf, '--no-controls'],
  refuses: ['--profile quick', '--strategy priorities', '--real-time', '--rounds 2', '--baseline jars'],
  effects: {
    ...omit(FUZZ.effects, ['--profile', '--strategy', '--strict']),
    '--class-path': { ...CLASS_PATH, shows: has(/"java":\{"classes"/, settings) },
    '--maven': { ...MAVEN, changes: (ended) => /"classes":"\w+"/.exec(settings(ended)) },
    // The client checks nothing that a control run could break.
    '--no-controls': { changes: has(/noticed\s+no\s+sabotage/), partOf: ['--time', '--shard'] },
  },
};

export const RUN_JAVA_REAL: CommandSample = {
  ...RUN_REAL,
  ...WITH_CLASSES,
  mode: '--class-path --real',
  refuses: [],
  effects: {
    ...pick(RUN_REAL.effects, ['--real', '--zookeeper', '--property', '--rounds']),
    ...recordedIn(report),
  },
};
