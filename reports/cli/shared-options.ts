/** The options that several commands have, and the functions that make options. */
import { Option, type Command } from 'commander';
import { durationMs, seed, wholeNumber } from './option-values.ts';

type Help = readonly [flags: string, description: string];

/** The headings of the groups of options that several commands have. */
export const USUAL_OPTIONS = 'Usual options:';
export const REPORT_OPTIONS = 'Reports and CI:';
export const REAL_OPTIONS = 'Real servers:';
export const JAVA_OPTIONS = 'Java clients:';

export const HELP: Help = ['--help', 'print this help'];
export const SCENARIO = 'a scenario file, or a name that `zabsim list` shows';
export const FAILURE_OR_SCENARIO =
  'the token from the log of a failure, a failure file, a tape, a scenario file, or a name that `zabsim list` shows';
export const RELEASE: Help = [
  '--release <version>',
  'the ZooKeeper to simulate: a release (3.4.13), single defects (ZOOKEEPER-1419), or `repaired`',
];
export const CONFIG: Help = [
  '--config <file>',
  "replace the scenario's servers and settings with those of this zoo.cfg, Compose file or manifest",
];
export const CLASS_PATH: Help = [
  '--class-path <path>',
  "the classes, jars and .java files of the Java clients: 'target/classes:lib/*'. @FILE stands for the class path in that file",
];
export const BAIL: Help = ['--bail', 'stop at the first run that fails'];
export const STRICT: Help = [
  '--strict',
  'also fail for a doubt or an advice, such as a caution or a warning about a file',
];
export const JSON_OBJECT: Help = ['--json', 'print one JSON object, and nothing else on standard output'];
export const JVM_FLAGS: Help = ['--jvm-flags <text>', "the server's JVMFLAGS: -Djute.maxbuffer=4194304"];
export const JUNIT: Help = ['--junit <file>', 'also write a JUnit report'];
export const COVERAGE: Help = [
  '--verbose',
  'also show the evidence of every failure, and what no run has reached, such as a multi during a TRUNC',
];
export const OVERVIEW_PAGE: Help = [
  '--report <html=file>',
  'also write a web page with an overview, whose rows open their runs',
];
export const JOBS: Help = ['--jobs <n>', 'the number of worker processes; by default one per core'];
export const QUEUE_URL =
  'redis://… or postgres://…; by default ZABSIM_QUEUE, which keeps a password out of the process list';

export const option = (
  flags: string,
  description: string,
  read: (text: string) => unknown,
  excludes: string | string[] = [],
): Option => new Option(flags, description).argParser(read).conflicts(excludes);

/** Ends a help that has groups. Otherwise commander would list `--help` alone under the heading "Options". */
export const helpGroup = (command: Command): Command => command.optionsGroup('Help:').helpOption(...HELP);

export const timeOption = (flags: string, description: string, byDefault: string): Option =>
  option(flags, description, durationMs).default(durationMs(byDefault), byDefault);

export const seedOption = (byDefault: string): Option =>
  option('--seed <text>', `the seed, any text; by default ${byDefault}`, seed);

export const serversOption = (): Option =>
  option('--servers <n>', 'the number of servers; by default 3', wholeNumber(1), 'config');

export const repeatable = (word: string, before: readonly string[] = []): readonly string[] => [
  ...before,
  word,
];

export const mavenOption = (): Option =>
  new Option(
    '--maven <coordinates>',
    'add GROUP:ARTIFACT:VERSION and its dependencies to the end of the class path, through your Maven. Repeat it for several',
  ).argParser(repeatable);

/** Adds the options for real servers. `does` is the help of `--real`, and `excludes` are the options it forbids. */
export const serverOptions = (command: Command, does: string, excludes: string[] = []): Command =>
  command
    .addOption(new Option('--real', does).conflicts(excludes))
    .option(
      '--zookeeper <path>',
      "with --real: a number such as 3.8.4, which your Maven fetches, an unpacked release, a folder with jars, or a class path; by default ZOOKEEPER_HOME, or else Debian's package. Repeat it for the releases of restarts",
      repeatable,
    )
    .option(
      '--property <name=value>',
      'with --real: give each server this Java system property. Repeat it for several',
      repeatable,
    );

/** Adds `serverOptions`, `--real-time`, and `--rounds`, which says how often a scenario runs on real servers. */
export const realOptions = (
  command: Command,
  does: string,
  rounds: string,
  excludes: string[] = [],
): Command =>
  serverOptions(command, does, excludes)
    .addOption(
      new Option('--real-time', 'like --real, but in real time, with a JVM for each server')
        .implies({ real: true })
        .conflicts(excludes),
    )
    .option('--rounds <n>', `with --real: ${rounds}`, wholeNumber(1));
