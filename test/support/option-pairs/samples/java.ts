/** The samples that start JVMs: `--real` with the options that belong to it, and `init --java`. */
import { omit, pick } from 'es-toolkit/object';
import type { CommandSample, Effects, Output } from '../sample.ts';
import { DOCTOR } from './explain.ts';
import { FUZZ, settings } from './fuzz.ts';
import { OF_RUNS, REPLAY, RUN } from './run.ts';
import { fails, has, printed, shownIn, wrote } from './shared.ts';
import { VIEW, viewedPage } from './view.ts';

/** One server keeps a round at about a second. The misspelled setting gives a warning. */
export const ON_REAL_SERVERS = {
  mode: '--real',
  skipsKeys: true,
  keys: { ensemble: '{ servers: 1, tickTime: 200ms }', timeline: '', duration: '2s' },
  disk: { 'zoo.cfg': 'tickTime=190\ndataDir=/d\nclientPort=2181\nsnapcount=5000\n' },
  onlyPairsOf: ['--real', '--zookeeper', '--property', '--rounds'],
} satisfies Partial<CommandSample>;

export const fingerprintsIn =
  (output: Output<string>): Output =>
  (ended) =>
    output(ended).match(/(?<=fingerprint\W+)[\da-f]{16}/g);

/** `release` finds the release of the real servers, and `run` changes when they behave differently. */
const ofServers = (release: Output<string>, run: Output) =>
  ({
    '--real': { always: true, shows: has(/3\.8\.0|3\.9\.4/, release) },
    '--zookeeper': { value: '3.9.4', needs: ['--real'], shows: has(/3\.9\.4/, release) },
    // The servers then close the sessions of the sample's clients.
    '--property': { value: 'zookeeper.sessionRequireClientSASLAuth=true', needs: ['--real'], changes: run },
  }) satisfies Effects;

const realReleaseIn =
  (page: Output<string>): Output<string> =>
  (ended) =>
    /"real":\{"release":"[\d.]+/.exec(page(ended))?.[0] ?? '';

export const report: Output<string> = ({ files }) => files.get('plans.html') ?? '';

const OF_REAL_RUNS = {
  ...omit(OF_RUNS, ['--release']),
  ...ofServers(realReleaseIn(report), fingerprintsIn(printed)),
  '--rounds': { value: '2', needs: ['--real'], shows: has(/"number":2/, report) },
} satisfies Effects;

/** A release other than that of the jars. */
const OTHER_RELEASE = '--release 3.8.4';

export const RUN_REAL: CommandSample = {
  ...RUN,
  ...ON_REAL_SERVERS,
  further: () => '--report html=plans.html',
  refuses: [OTHER_RELEASE, '--seeds 1..2', '--swarm', '--save saved.yaml', '--jobs 1', '--bail'],
  effects: {
    ...OF_REAL_RUNS,
    '--vary': RUN.effects['--vary'],
    '--strict': { with: ['--config'], shows: fails, partOf: ['--property'] },
  },
};

export const REPLAY_REAL: CommandSample = {
  ...REPLAY,
  ...ON_REAL_SERVERS,
  further: () => '--report html=plans.html',
  refuses: [OTHER_RELEASE, '--save saved.yaml'],
  effects: OF_REAL_RUNS,
};

export const DOCTOR_REAL: CommandSample = {
  ...DOCTOR,
  ...ON_REAL_SERVERS,
  answer: fingerprintsIn(printed),
  refuses: [OTHER_RELEASE, '--node node'],
  effects: {
    ...ofServers(
      (ended) => /new JVM, with ZooKeeper \S+/.exec(ended.stdout)?.[0] ?? '',
      fingerprintsIn(printed),
    ),
    ...pick(DOCTOR.effects, ['--seed', '--config']),
    '--runs': { value: '3', changes: printed },
  },
};

const serversOfCampaign: Output<string> = (ended) =>
  /"servers":\{"zookeeper".*?\}/.exec(settings(ended))?.[0] ?? '';

export const FUZZ_REAL: CommandSample = {
  ...FUZZ,
  ...ON_REAL_SERVERS,
  keys: { ...ON_REAL_SERVERS.keys, ...FUZZ.keys },
  refuses: [OTHER_RELEASE, '--no-controls'],
  effects: {
    ...omit(FUZZ.effects, ['--release', '--profile', '--strategy']),
    ...ofServers(serversOfCampaign, serversOfCampaign),
    // The usual sample's property would fail every run.
    '--property': { value: 'zookeeper.maxCnxns=77', needs: ['--real'], shows: has(/maxCnxns=77/, settings) },
    '--strict': { ...FUZZ.effects['--strict'], on: {}, with: ['--config'] },
  },
};

const TINY_PROFILE =
  'participants: { 1: 1 }\nclients: 1\nworkloads: [registers]\nfaults: { pause: 1 }\nactions: 1\n';

/** Runs in real time don't repeat, and most options of a campaign need that. */
export const FUZZ_REAL_TIME: CommandSample = {
  command: 'fuzz',
  mode: '--real-time',
  refuses: [
    ...['--bail', '--strict', '--strategy priorities', '--shard 1/2', '--junit junit.xml', '--resume'],
    ...[
      '--journal j',
      '--baseline jars',
      '--allow-known',
      '--queue',
      '--queue-timeout 1m',
      '--report html=p.html',
    ],
    ...['--shrink-time 1s', '--run-timeout 1m', '--run-memory 1024', '--failures saved', '--config zoo.cfg'],
    ...['--calm 1s', '--one-at-a-time', '--no-controls'],
  ],
  disk: { 'tiny.yaml': TINY_PROFILE },
  further: () => '--profile tiny.yaml --runs 1 --rounds 1 --json',
  effects: { '--real-time': { always: true, shows: has(/"realTime":/) } },
};

export const VIEW_REAL: CommandSample = {
  ...VIEW,
  ...ON_REAL_SERVERS,
  refuses: [OTHER_RELEASE, '--swarm', '--watch'],
  effects: {
    ...ofServers(realReleaseIn(viewedPage), viewedPage),
    ...omit(shownIn(VIEW.plans), ['--release']),
    '--strict': { shows: has(/"isStrict":true/, viewedPage) },
    '--no-open': { shows: (ended) => !has(/the browser opens/)(ended) },
  },
};

/** The build has no ZooKeeper client, so only `--example` writes the example. */
export const INIT: CommandSample = {
  command: 'init',
  disk: { 'build.gradle': "plugins { id 'java' }\n" },
  effects: {
    '--java': { shows: wrote('.github/workflows/zabsim-java.yml'), partOf: ['--example'] },
    '--example': { shows: wrote('src/test/java/example/') },
  },
};
