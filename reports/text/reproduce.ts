import type { Around, Target } from '../../scenarios/fuzz/campaign/stored-fields.ts';
import { type ClassOptions, classOptionsOf } from '../../sim/plan/java-clients.ts';
import { DEFAULT_STRATEGY, type StrategyName } from '../../scenarios/fuzz/strategies.ts';
import type { Shard } from '../../scenarios/fuzz/campaign/shard.ts';
import type { RunRecord } from './run-record.ts';
import { option, otherCommand, unicodeEscapes, zabsimCommand } from './shell-words.ts';
import type { RecordedServers } from '../../sim/plan/plan.ts';
import type { RealSettings } from '../../scenarios/apps/real-servers/summary.ts';

interface NamedRun extends ClassOptions {
  readonly scenario: string;
  readonly config?: string | undefined;
  readonly release?: string | undefined;
  readonly real?: OnRealServers;
  readonly failsStrict?: boolean | undefined;
}

/** Given for a run on real servers. `paths` are the values of `--zookeeper`. */
type OnRealServers = (Target & Pick<RealSettings, 'realTime' | 'baseline'>) | undefined;

const classWords = ({ classPath, maven = [] }: ClassOptions = {}): readonly string[] => [
  ...option('--class-path', classPath),
  ...maven.flatMap((artifact) => option('--maven', artifact)),
];

const propertyWords = (properties: readonly string[] = []): readonly string[] =>
  properties.flatMap((property) => option('--property', property));

export const propertiesText = (properties: readonly string[]): string =>
  otherCommand(propertyWords(properties));

/** The jars decide the release of real servers. */
const serverWords = ({ real, release }: Pick<NamedRun, 'real' | 'release'>): readonly string[] =>
  real === undefined
    ? option('--release', release)
    : [
        real.realTime ? '--real-time' : '--real',
        ...real.paths.flatMap((path) => option('--zookeeper', path)),
        ...propertyWords((real.servers ?? real.realTime)?.properties),
      ];

/** The shell command that reproduces a run. */
export const reproduceCommand = (run: NamedRun & { readonly seed: string }): string =>
  command(run, '--seed', run.seed);

/** The shell command that opens a run in the browser. */
export const viewCommand = (run: NamedRun & { readonly seed: string }): string =>
  command(run, '--seed', run.seed, 'view');

/** No seed is drawn for real servers, because in real time their rounds differ anyway. */
export const DEFAULT_REAL_SEED = '1';

interface RealRun extends Omit<NamedRun, 'release' | 'real'> {
  readonly realTime?: boolean | undefined;
  readonly seed: string | undefined;
  readonly zookeeper: readonly string[] | undefined;
  readonly property: readonly string[] | undefined;
  readonly rounds?: number | undefined;
}

/** The shell command that makes rounds on real servers. In real time, the seed only fixes the network. */
export const realCommand = ({
  scenario,
  config,
  classPath,
  maven,
  seed,
  zookeeper = [],
  property,
  rounds,
  realTime,
  failsStrict,
}: RealRun): string =>
  zabsimCommand([
    'run',
    scenario,
    realTime === true ? '--real-time' : '--real',
    ...zookeeper.flatMap((path) => option('--zookeeper', path)),
    ...propertyWords(property),
    ...option('--rounds', rounds?.toString()),
    ...option('--config', config),
    ...classWords({ classPath, maven }),
    ...option('--seed', seed === DEFAULT_REAL_SEED ? undefined : seed),
    ...(failsStrict === true ? ['--strict'] : []),
  ]);

/** The commands to go on with after a run. No command repeats a round in real time. */
export const nextCommands = ({
  result,
  real,
}: Pick<RunRecord, 'result' | 'real'>): { view?: string; reproduce: string } =>
  real === undefined
    ? { view: viewCommand(result), reproduce: reproduceCommand(result) }
    : {
        reproduce: real.lockstep === undefined ? `${real.command}  # new rounds; none repeats` : real.command,
      };

/** The code that the files of a campaign need. */
export type CampaignCode = Pick<CampaignWords, 'real' | 'around'>;

const codeWords = ({ real, around }: CampaignCode): readonly string[] => [
  ...classWords(around),
  ...serverWords({ real }),
];

/** The options that give `worker` and `merge` all code of a campaign. */
export const buildWords = (code: CampaignCode): readonly string[] => [
  ...codeWords(code),
  ...option('--baseline', code.real?.baseline?.paths[0]),
];

/** A file of a campaign with this seed. The file has the release and the ensemble. */
export const runOfFile = (file: string, seed: string, { real, around }: CampaignCode) =>
  ({ scenario: file, seed, real, ...classOptionsOf(around) }) as const;

/** `seed` is missing if the recorded one fails. */
export const regressionCommand = (
  code: CampaignCode,
  { file, seed }: { file: string; seed?: string },
): string => (seed === undefined ? replayCommand(file, code) : reproduceCommand(runOfFile(file, seed, code)));

/** The shell command that opens a failure file in the browser, at the moment of the broken promise. */
export const viewFileCommand = (file: string, code: CampaignCode = {}): string =>
  zabsimCommand(['view', file, ...codeWords(code)]);

/** The shell command that replays a failure file. */
export const replayCommand = (file: string, code: CampaignCode = {}): string =>
  zabsimCommand(['replay', file, ...codeWords(code)]);

/** The shell command that checks whether the run of a failure file is the same every time. */
export const doctorCommand = (file: string, real?: OnRealServers, classes?: ClassOptions): string =>
  zabsimCommand(['doctor', file, ...classWords(classes), ...serverWords({ real })]);

/** The shell command that runs a program with the faults of a file. */
export const repeatCommand = (file: string, program: readonly string[]): string =>
  zabsimCommand(['hunt', ...option('--repeat', file), '--', ...program]);

/** The options that determine the ensemble of a hunt. With `repeat`, that file has it. */
export interface HuntWords extends Omit<NamedRun, 'scenario' | 'real'> {
  readonly seed: string;
  readonly servers?: number | undefined;
  readonly repeat?: string | undefined;
}

/** The shell command that runs a program with the faults of a round. It needs only the files that the hunt needed. */
export const faultsCommand = (
  { seed, servers, config, release, repeat }: HuntWords,
  round: {
    readonly faults: readonly string[];
    readonly timeoutMs: number;
    readonly command: readonly string[];
  },
): string =>
  zabsimCommand([
    'hunt',
    ...(repeat === undefined ? ['--faults', `[${round.faults.join(', ')}]`] : option('--repeat', repeat)),
    ...option('--seed', seed),
    ...option('--round-timeout', `${Math.ceil(round.timeoutMs)}ms`),
    ...option('--servers', servers?.toString()),
    ...option('--config', config),
    ...option('--release', release),
    '--',
    ...round.command,
  ]);

/** The options that determine a campaign. */
export interface CampaignWords {
  readonly seed: string;
  readonly profile: string;
  readonly strategy: StrategyName;
  readonly release?: string | undefined;
  readonly real?: OnRealServers;
  readonly around?: Around | undefined;
  readonly shard?: Shard | undefined;
  readonly length: { readonly runs: number } | { readonly timeMs: number };
}

/** The shell command that repeats one run of a campaign. A run on a patch depends on the earlier ones of its shard. */
export function fuzzCommand(run: Draws & Sharded & { readonly index: number }, isStrict = false): string {
  const { index, real, shard, shards = shard?.of } = run;
  const which =
    real?.baseline === undefined || shards === undefined
      ? ['--only', String(index)]
      : ['--runs', String(index + 1), '--shard', `${(index % shards) + 1}/${shards}`];
  return zabsimCommand([...fuzzWords(run, which), ...(isStrict ? ['--strict'] : [])]);
}

type Sharded = Pick<CampaignWords, 'shard'> & { readonly shards?: number | undefined };

/** `replay` for one run of a campaign. A scenario, a patch, real time, and a seed like an option need `fuzz`. */
export function replayRunCommand(run: Draws & { readonly index: number }): string {
  if ((run.around ?? run.real?.realTime ?? run.real?.baseline) !== undefined || !/^\w/.test(run.seed))
    return fuzzCommand(run);
  return zabsimCommand(['replay', `${run.seed}/${run.index}`, ...drawWords(run)]);
}

/** The run that a word such as `75/3` names: run 3 of the campaign with the seed 75. Undefined for other words. */
export function campaignRunIn(word: string): { seed: string; index: number } | undefined {
  const [, seed, index] = /^(.+)\/(0|[1-9]\d{0,14})$/s.exec(word) ?? [];
  return seed === undefined ? undefined : { seed, index: Number(index) };
}

/** The shell command that starts a campaign again. */
export function campaignCommand(campaign: CampaignWords, journal: string): string {
  const { length, shard } = campaign;
  const which = 'runs' in length ? ['--runs', String(length.runs)] : ['--time', `${length.timeMs}ms`];
  const part = option('--shard', shard && `${shard.part}/${shard.of}`);
  return zabsimCommand([...fuzzWords(campaign, [...which, ...part]), ...option('--journal', journal)]);
}

type Draws = Omit<CampaignWords, 'length' | 'shard'>;

const fuzzWords = (draws: Draws, which: readonly string[]): readonly string[] => [
  'fuzz',
  ...(draws.around === undefined ? [] : aroundWords(draws.around)),
  ...option('--seed', draws.seed),
  ...which,
  ...drawWords(draws),
  ...option('--baseline', draws.real?.baseline?.paths[0]),
];

const aroundWords = ({ scenario, config, classPath, maven, calmMs, draws }: Around): readonly string[] => [
  scenario,
  ...option('--config', config),
  ...classWords({ classPath, maven }),
  ...option('--calm', calmMs === undefined ? undefined : `${calmMs}ms`),
  ...(draws.gaps === undefined ? [] : ['--one-at-a-time']),
];

const drawWords = ({ profile, strategy, ...servers }: Draws): readonly string[] => [
  ...option('--strategy', strategy === DEFAULT_STRATEGY ? undefined : strategy),
  ...option('--profile', profile === 'default' ? undefined : profile),
  ...serverWords(servers),
];

/** Only sh can set a variable in front of a command, so npx sets NODE_OPTIONS for Jest. */
const RUNNERS = {
  vitest: ['npx', 'vitest', 'run'],
  jest: ['npx', '--node-options=--experimental-vm-modules', 'jest'],
};

/** The shell command that runs one test, and no test with a longer name. */
export function testCommand(
  file: string,
  name: string | undefined,
  runner: keyof typeof RUNNERS = 'vitest',
): string {
  return otherCommand([...RUNNERS[runner], file, ...(name === undefined ? [] : ['-t', patternOf(name)])]);
}

/**
 * The runner reads the name of a test as a regular expression, and Vitest 4 leaves out the `>` between groups. Quotes
 * and invisible characters are written as codes. Windows cannot pass quotes through `cmd /c`, so there the pattern
 * must need none.
 */
function patternOf(name: string): string {
  if (process.platform === 'win32') return name.replaceAll(' > ', ' ').replace(/\W/g, '.');
  const literal = name
    .replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
    .replace(/['‘’\p{C}\p{Zl}\p{Zp}]/gu, unicodeEscapes);
  return `^${literal.replaceAll(' > ', ' (> )?')}$`;
}

export const nodeCommand = (words: readonly string[]): string => otherCommand(['node', ...words]);

export const seedsCommand = (run: NamedRun, seeds: string): string => command(run, '--seeds', seeds);

function command(
  { scenario, config, classPath, maven, ...servers }: NamedRun,
  name: string,
  value: string,
  verb: 'run' | 'view' = 'run',
): string {
  return zabsimCommand([
    verb,
    scenario,
    ...option('--config', config),
    ...classWords({ classPath, maven }),
    ...option(name, value),
    ...serverWords(servers),
    ...(servers.failsStrict === true && verb === 'run' ? ['--strict'] : []),
  ]);
}

/** `Zabsim 0.3.0, build 3f2a9c1d` */
export const buildText = ({ version, build }: Built): string =>
  `Zabsim ${version}, ${build === undefined ? 'an older build' : `build ${build}`}`;

/** Follows `buildText`. */
export const serversText = (servers: RecordedServers | undefined): string =>
  servers === undefined
    ? ''
    : ` on ZooKeeper ${servers.zookeeper} (jar ${servers.jars}) and Java ${servers.jdk}${servers.properties ? ` with ${propertiesText(servers.properties)}` : ''}`;

/** The Zabsim that made a run or a file. Files of older builds have no `build`. */
interface Built {
  readonly version: string;
  readonly build?: string | undefined;
}
