import { REPAIRED } from '../../../protocol/release/release.ts';
import { withoutSecrets } from '../../../scenarios/format/zoo-cfg/secrets.ts';
import type { Target } from '../../../scenarios/fuzz/campaign/stored-fields.ts';
import type { FuzzedScenario } from '../../../scenarios/stored/tested.ts';
import { type ClassOptions, classOptionsOf } from '../../../sim/model/plan/java-clients.ts';
import { DEFAULT_STRATEGY, type StrategyName } from '../../../scenarios/fuzz/strategies.ts';
import type { Shard } from '../../../scenarios/fuzz/campaign/shard.ts';
import { printable } from '../layout/display-width.ts';
import { option, otherCommand, unicodeEscapes, zabsimCommand } from '../layout/shell-words.ts';
import type { RecordedServers } from '../../../sim/model/plan/plan.ts';
import { withSlashes } from '../../../scenarios/io/files.ts';

/** What decides a run, by the names of the options. A RunResult has these fields. */
export interface NamedRun extends ClassOptions {
  /** A scenario, a failure file or a tape. */
  readonly scenario?: string | undefined;
  readonly config?: string | undefined;
  /** Omitted only if the file records it. A default is printed too, or a recorded seed or ZABSIM_SEED would win. */
  readonly seed?: string | undefined;
  readonly release?: string | undefined;
  /** The release that needs no option. */
  readonly ownRelease?: string | undefined;
  readonly real?: RealWords | undefined;
  readonly failsStrict?: boolean | undefined;
  /** The command that `hunt` starts. */
  readonly program?: readonly string[];
}

interface RealWords {
  readonly realTime?: boolean | undefined;
  readonly zookeeper?: readonly string[] | undefined;
  readonly property?: readonly string[] | undefined;
  readonly baseline?: string | undefined;
}

type Verb = 'run' | 'view' | 'replay' | 'doctor' | 'history' | 'serve' | 'hunt' | 'fuzz' | 'merge' | 'worker';

const TAKES_BASELINE: readonly Verb[] = ['fuzz', 'merge', 'worker'];
const TAKES_STRICT: readonly Verb[] = ['view', 'run', 'fuzz'];

/**
 * The shell command that does `verb` with the same run. Every such command is built here, so that none forgets an
 * option that decides the run. `own` are the words that only this verb takes.
 */
export function repeatCommand(verb: Verb, run: NamedRun, own: readonly string[] = []): string {
  const { scenario, real, program } = run;
  const release = run.release === run.ownRelease ? undefined : run.release;
  return zabsimCommand([
    verb,
    ...(scenario === undefined ? [] : [withSlashes(scenario)]),
    ...pathOption('--config', run.config),
    ...pathOption('--class-path', run.classPath),
    ...repeated('--maven', run.maven),
    ...option('--seed', run.seed),
    ...own,
    // The jars decide the release of real servers.
    ...(real === undefined ? option('--release', release) : realWords(real)),
    ...(TAKES_BASELINE.includes(verb) ? option('--baseline', real?.baseline) : []),
    ...(TAKES_STRICT.includes(verb) && run.failsStrict === true ? ['--strict'] : []),
    ...(program === undefined ? [] : ['--', ...program]),
  ]);
}

const pathOption = (name: string, path: string | undefined): readonly string[] =>
  option(name, path && withSlashes(path));

const realWords = ({ realTime, zookeeper, property }: RealWords): readonly string[] => [
  realTime === true ? '--real-time' : '--real',
  ...repeated('--zookeeper', zookeeper),
  ...repeated('--property', property?.map(withoutSecrets)),
];

const repeated = (name: string, values: readonly string[] = []): readonly string[] =>
  values.flatMap((value) => option(name, value));

export const propertiesText = (properties: readonly string[]): string =>
  otherCommand(repeated('--property', properties.map(withoutSecrets)));

/** Real servers get this seed instead of a random one, because in real time their runs differ anyway. */
export const DEFAULT_REAL_SEED = '1';

/** The command that repeats a failure. It has a fingerprint if it can prove that its run is the same. */
export interface Repeat {
  readonly command: string;
  readonly fingerprint?: string | undefined;
}

/** The command that replays a token. `code` names the classes, jars and program, which a token must not choose. */
export const repeatOfToken = (
  { token, fingerprint }: { readonly token: string; readonly fingerprint?: string | undefined },
  code: NamedRun,
  own: readonly string[] = [],
): Repeat => ({ command: repeatCommand('replay', { ...code, scenario: token }, own), fingerprint });

export const repeatTitle = (fingerprint: string | undefined): string =>
  `To repeat this run${fingerprint === undefined ? '' : ` (fingerprint ${fingerprint})`}`;

/** Every failure ends with these lines. The command has a line to itself, so that it is easy to copy. */
export const repeatLines = (
  { command, fingerprint }: Repeat,
  strong = (text: string): string => text,
): string[] => [`${repeatTitle(fingerprint)}:`, strong(printable(command))];

/** The options of a campaign that name the code which its failure files need: real servers and Java classes. */
export type CampaignCode = Pick<CampaignWords, 'real' | 'around'>;

/** The classes and the servers of a campaign. */
export const codeOf = ({ real, around }: CampaignCode): NamedRun => ({
  ...classOptionsOf(around),
  real: real && {
    realTime: real.realTime !== undefined,
    zookeeper: real.paths,
    property: (real.servers ?? real.realTime)?.properties,
    baseline: real.baseline?.paths[0],
  },
});

/** The run of a campaign's file, which records release and ensemble. Without `seed`, it is the recorded run. */
export const runOfFile = (file: string, code: CampaignCode, seed?: string): NamedRun => ({
  ...codeOf(code),
  scenario: file,
  seed,
});

/** The command that repeats an earlier failure. `seed` is given only if another than the recorded seed fails. */
export const regressionCommand = (
  code: CampaignCode,
  { file, seed }: { file: string; seed?: string },
): string => repeatCommand(seed === undefined ? 'replay' : 'run', runOfFile(file, code, seed));

/** The options that determine a campaign. */
export interface CampaignWords {
  readonly seed: string;
  readonly profile: string;
  readonly strategy: StrategyName;
  readonly release?: string | undefined;
  readonly real?: Target | undefined;
  readonly around?: FuzzedScenario | undefined;
  readonly shard?: Shard | undefined;
}

/** The shell command that repeats one run of a campaign. A run on a patch depends on the earlier ones of its shard. */
export function fuzzCommand(run: Draws & Sharded & { readonly index: number }): string {
  const { index, real, shard, shards = shard?.of } = run;
  const which =
    real?.baseline === undefined || shards === undefined
      ? ['--only', String(index)]
      : ['--runs', String(index + 1), '--shard', `${(index % shards) + 1}/${shards}`];
  return repeatCommand('fuzz', runsOf(run), [...which, ...drawWords(run)]);
}

type Sharded = Pick<CampaignWords, 'shard'> & { readonly shards?: number | undefined };

/** The run that a word such as `75/3` names: run 3 of the campaign with the seed 75. Undefined for other words. */
export function campaignRunIn(word: string): { seed: string; index: number } | undefined {
  const [, seed, index] = /^(.+)\/(0|[1-9]\d{0,14})$/s.exec(word) ?? [];
  return seed === undefined ? undefined : { seed, index: Number(index) };
}

type Draws = Omit<CampaignWords, 'shard'>;

const runsOf = ({ seed, release, real, around }: Draws): NamedRun => ({
  ...codeOf({ real, around }),
  scenario: around?.scenario,
  config: around?.config,
  seed,
  release,
  ownRelease: around === undefined ? REPAIRED : undefined,
});

/** The options that decide which plans a campaign draws. */
const drawWords = ({ profile, strategy, around }: Draws): readonly string[] => [
  ...option('--strategy', strategy === DEFAULT_STRATEGY ? undefined : strategy),
  ...option('--profile', profile === 'default' ? undefined : profile),
  ...option('--calm', around?.calmMs === undefined ? undefined : `${around.calmMs}ms`),
  ...(around?.draws.gaps === undefined ? [] : ['--one-at-a-time']),
];

/** Only sh can set a variable in front of a command, so npx sets NODE_OPTIONS for Jest. */
const RUNNERS = {
  vitest: ['npx', 'vitest', 'run'],
  jest: ['npx', 'jest'],
  jestForModules: ['npx', '--node-options=--experimental-vm-modules', 'jest'],
};

/** The command of a test has two forms, because sh and the shells of Windows set variables differently. */
export type Shell = 'sh' | 'windows';

/** The shell command that runs one test, and no test with a longer name. */
export function testCommand(
  file: string,
  name: string | undefined,
  runner: keyof typeof RUNNERS,
  shell: Shell,
): string {
  return otherCommand([
    ...RUNNERS[runner],
    file,
    ...(name === undefined ? [] : ['-t', patternOf(name, shell)]),
  ]);
}

/**
 * The runner reads the name of a test as a regular expression, and Vitest 4 leaves out the `>` between groups. Quotes
 * and invisible characters are written as codes. Windows cannot pass quotes through `cmd /c`, so there the pattern
 * must need none.
 */
function patternOf(name: string, shell: Shell): string {
  if (shell === 'windows') return name.replace(/ > |\W/g, (found) => (found === ' > ' ? '.+' : '.'));
  const literal = name
    .replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
    .replace(/['‘’\p{C}\p{Zl}\p{Zp}]/gu, unicodeEscapes);
  return `^${literal.replaceAll(' > ', ' (> )?')}$`;
}

export const nodeCommand = (words: readonly string[]): string => otherCommand(['node', ...words]);

/** `Zabsim 0.3.0, build 3f2a9c1d` */
export const buildText = ({ version, build }: Built): string =>
  `Zabsim ${version}, ${build === undefined ? 'an older build' : `build ${build}`}`;

/** Names the real servers of a run, in words that continue `buildText`. */
export const serversText = (servers: RecordedServers | undefined): string =>
  servers === undefined
    ? ''
    : ` on ZooKeeper ${servers.zookeeper} (jar ${servers.jars}) and Java ${servers.jdk}${servers.properties ? ` with ${propertiesText(servers.properties)}` : ''}`;

/** The Zabsim that made a run or a file. Files of older builds have no `build`. */
interface Built {
  readonly version: string;
  readonly build?: string | undefined;
}
