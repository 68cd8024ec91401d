/** The arguments and options of commands, with their help. Each exported function has the name of its command. */
import { Option, type Command } from 'commander';
import {
  jobs,
  pageFile,
  REPORT_FORMATS,
  reportFile,
  seedRange,
  credentialFacts,
  sessionTimeouts,
  wholeNumber,
  znodePath,
} from './option-values.ts';
import {
  BAIL,
  STRICT,
  CLASS_PATH,
  mavenOption,
  CONFIG,
  FAILURE_OR_SCENARIO,
  JSON_OBJECT,
  JUNIT,
  JVM_FLAGS,
  OVERVIEW_PAGE,
  option,
  realOptions,
  serverOptions,
  RELEASE,
  repeatable,
  seedOption,
  helpGroup,
  JAVA_OPTIONS,
  REAL_OPTIONS,
  REPORT_OPTIONS,
  USUAL_OPTIONS,
} from './shared-options.ts';

const IN_LOCKSTEP = 'make the runs on real ZooKeeper servers; this needs Java 25';
const ON_REAL_SERVERS = 'run on real ZooKeeper servers, and compare with the simulator';
const ROUNDS = 'how often to run the scenario; by default once';

const TIMELINE = ['--timeline', 'show what each server did, and when'] as const;
const VERBOSE = [
  '--verbose',
  'show the timeline, all evidence, and every promise, expectation and server',
] as const;

const varyOption = (): Option =>
  new Option(
    '--vary <key=a,b>',
    'compare these values of a key, such as ensemble.syncLimit=2,5; can be repeated',
  ).argParser(repeatable);

export const run = (command: Command): Command =>
  runOptions(
    command
      .argument('[scenario...]', 'a file, a folder, or a name from `zabsim list`')
      .optionsGroup(USUAL_OPTIONS)
      .addOption(seedOption('that of a failure file, or else ZABSIM_SEED, or else a random one'))
      .addOption(option('--seeds <first..last>', 'run each of these seeds: 1..100', seedRange, 'seed'))
      .option(...RELEASE)
      .option(...CONFIG)
      .option(...TIMELINE)
      .option(...VERBOSE)
      .addOption(new Option('--watch', 'rerun each scenario when its files change').conflicts('swarm'))
      .optionsGroup('Many runs and random scenarios:')
      .addOption(varyOption().conflicts('swarm'))
      .option(
        '--jobs <n>',
        'with --seeds: how many processes make the runs; by default one, and for variants one per core',
        jobs,
      )
      .option(...BAIL)
      .option(
        '--swarm',
        'instead of a scenario, generate the ensemble, the network, clients and faults from the seed',
      )
      .option('--save <file>', 'with --swarm: also write the generated run as a scenario file')
      .optionsGroup(REPORT_OPTIONS)
      .option(...STRICT),
    ['seeds', 'swarm', 'save', 'jobs', 'bail', 'watch'],
  );

export const replay = (command: Command): Command =>
  runOptions(
    command
      .argument(
        '<scenario>',
        'the token from the log of a failure, a failure file, or a tape that `zabsim serve` has recorded',
      )
      .argument('[command...]', 'for a failure of `hunt`: its program, after --')
      .optionsGroup(USUAL_OPTIONS)
      .option('--save <file>', 'also write the run as a failure file, to read it or to keep it as a test')
      .option(...RELEASE)
      .option(...CONFIG)
      .option(...TIMELINE)
      .option(...VERBOSE)
      .optionsGroup('A scenario, without proof that the run is the same:')
      .addOption(seedOption('the recorded one, or else ZABSIM_SEED')),
    ['save'],
  );

/** The groups of options with which the help of `run` and `replay` ends. */
function runOptions(command: Command, notReal: string[]): Command {
  command
    .optionsGroup(REPORT_OPTIONS)
    .option('--json', 'print one line of JSON per run, and nothing else on standard output')
    .option(...JUNIT)
    .option(
      '--report <format=file>',
      `also write a report to a file; can be repeated. The formats are ${REPORT_FORMATS.join(', ')} (a log for the visualizer ShiViz). csv is only for a comparison of variants`,
      reportFile,
    );
  explainingOptions(command.optionsGroup('Explain a run:'));
  realOptions(command.optionsGroup(REAL_OPTIONS), ON_REAL_SERVERS, ROUNDS, notReal);
  command
    .optionsGroup(JAVA_OPTIONS)
    .option(...CLASS_PATH)
    .addOption(mavenOption());
  return helpGroup(command);
}

const explainingOptions = (command: Command): Command =>
  command
    .addOption(
      option(
        '--path <znode>',
        'also print who created, changed, watched and deleted this znode and those below it',
        znodePath,
        'seeds',
      ),
    )
    .option('--trace', 'print every message and event of the run, one per line')
    .addOption(
      new Option('--trace=json', 'print the trace as JSON lines, with all fields').conflicts('trace'),
    )
    .option(
      '--trace-only <words>',
      'trace only these servers and clients, kinds of events, and times: zk1,election,8s..9s',
    )
    .option('--causes', 'with --real: try edits of the scenario against a failure, which takes extra runs')
    .option('--no-causes', 'skip the extra runs that try edits, and that look for defects and upgrades');

export const view = (command: Command): Command =>
  serverOptions(command, 'show a round on real ZooKeeper servers', ['swarm'])
    .option(...CLASS_PATH)
    .addOption(mavenOption())
    .argument('[scenario]', FAILURE_OR_SCENARIO)
    .addOption(seedOption('the recorded one, or else ZABSIM_SEED, or else 1'))
    .option(...RELEASE)
    .option(...CONFIG)
    .addOption(
      new Option('--swarm', 'instead of a scenario, generate a random one from the seed').conflicts('config'),
    )
    .option('--strict', 'show the run as failed for doubts and advice too, as `run --strict` does')
    .addOption(
      new Option('--watch', 'run the file again whenever you save it, until Ctrl-C').conflicts('swarm'),
    )
    .option('--no-open', 'only write the page, and print its path');

export const init = (command: Command): Command =>
  command
    .argument('[folder]', 'the root of your project, or with --java one of its modules', '.')
    .option(
      '--java',
      'for Maven or Gradle instead: add or upgrade the test dependency in the build file, with an example and a workflow',
    )
    .option('--example', 'like --java, and write the example even if its libraries could not be seen');

export const check = (command: Command): Command =>
  command
    .argument(
      '<scenario...>',
      'a scenario file, a folder with such files, a name that `zabsim list` shows, a zoo.cfg, a Compose file or a manifest; - is standard input',
    )
    .option(...CONFIG)
    .option('--release <version>', 'read a zoo.cfg as this release of ZooKeeper does')
    .option(...JVM_FLAGS)
    .option('--print', 'for a Compose file or a manifest: print the zoo.cfg of each server')
    .option('--statement <file>', 'what your files cannot tell, and the warnings that you accept')
    .option('--strict', 'also fail for advice, such as an even number of voters')
    .option('--json', 'print one line of JSON per file, and nothing else');

export const why = (command: Command): Command =>
  serverOptions(command, IN_LOCKSTEP)
    .option(...CLASS_PATH)
    .addOption(mavenOption())
    .argument('<scenario>', FAILURE_OR_SCENARIO)
    .addOption(seedOption('the recorded one, or else ZABSIM_SEED'))
    .option('--futures <n>', 'the most times that the run is continued from each moment', wholeNumber(5), 40)
    .option(...RELEASE)
    .option(...CONFIG)
    .option(...JSON_OBJECT);

export const doctor = (command: Command): Command =>
  serverOptions(command, IN_LOCKSTEP, ['node'])
    .addOption(new Option(...CLASS_PATH).conflicts('node'))
    .addOption(mavenOption().conflicts('node'))
    .argument('<scenario>', FAILURE_OR_SCENARIO)
    .addOption(seedOption('the recorded one, or else ZABSIM_SEED'))
    .option('--runs <n>', 'how often to make the run in this process', wholeNumber(2), 2)
    .option(...RELEASE)
    .option(...CONFIG)
    .option(
      '--node <command>',
      'also compare with this Node; can be repeated; by default node26, node28 and so on, if they are in PATH',
      repeatable,
    );

export const downtime = (command: Command): Command =>
  realOptions(
    command
      .argument(
        '<zoo.cfg>',
        'a zoo.cfg, a Compose file, a manifest, or the file of each server: zk1.cfg,zk2.cfg,zk3.cfg',
      )
      .addOption(
        new Option(
          '--to <file>',
          'instead of failures, rehearse the change to this file of the same kind; by default with the seeds 1..3',
        )
          .conflicts('site')
          .implies({ seeds: seedRange('1..3') }),
      )
      .addOption(varyOption().conflicts(['to', 'toRelease', 'save', 'real']).implies({ seeds: undefined }))
      .addOption(
        option('--jobs <n>', 'with --vary: how many processes make the runs; by default one per core', jobs, [
          'to',
          'real',
        ]),
      )
      .option(...RELEASE)
      .addOption(
        new Option(
          '--to-release <version>',
          'rehearse the upgrade to this release; with --to, the default is the release of a new image',
        )
          .conflicts(['site', 'jobs'])
          .implies({ seeds: seedRange('1..3') }),
      )
      .option(...JVM_FLAGS)
      .option(
        '--sessions <times>',
        'the session timeouts of your clients, such as 6s,30s; by default 10s',
        sessionTimeouts,
      )
      .option('--data <size>', 'the size of the data, such as 5GB: zk_approximate_data_size in `mntr`')
      .option('--znodes <n>', 'with --data: the number of znodes; by default one for each kB', wholeNumber(1))
      .option(
        '--site <servers>',
        'servers that fail together, such as zk1,zk2; can be repeated; by default each group, or each machine with several voters',
        repeatable,
      )
      .addOption(
        option('--seeds <first..last>', 'simulate each failure with these seeds', seedRange).default(
          seedRange('1..5'),
          '1..5',
        ),
      )
      .option(
        '--save <folder>',
        'also write the scenario of each failure or of the change, for `zabsim run` and `zabsim view`',
      )
      .option(
        '--credentials <facts>',
        'with --to and --real: what your certificates and logins are like, such as "names=hosts mechanism=DIGEST-MD5"',
        credentialFacts,
      )
      .option(...OVERVIEW_PAGE, pageFile)
      .option('--statement <file>', 'what your files cannot tell, such as `restarts: oneAtATime`')
      .option('--strict', 'also fail for advice on the file; with --to, only for what the change adds')
      .option(...JSON_OBJECT),
    'also let each failure happen to real ZooKeeper servers, and compare',
    'how often each failure happens; by default once',
    ['data', 'znodes'],
  );

export const notes = (command: Command): Command =>
  serverOptions(
    command,
    'also run on real servers: those of ZooKeeper 3.4.13, unless --zookeeper names others',
    ['release'],
  )
    .option(...RELEASE)
    .addOption(seedOption('ZABSIM_SEED, or else 1'))
    .option(...JSON_OBJECT);

export const history = (command: Command): Command =>
  realOptions(defectOptions(command), `with an issue: ${ON_REAL_SERVERS}`, ROUNDS, ['check', 'seeds']);

const defectOptions = (command: Command): Command =>
  command
    .argument('[issue...]', 'an issue such as ZOOKEEPER-1419, only its number, or words of an error message')
    .option('--release <version>', 'only the defects that this release of ZooKeeper has')
    .addOption(option('--to <version>', 'compare --release with it', String, ['check', 'real']))
    .addOption(
      new Option('--all', 'with --json: also the defects without a simulated scenario').conflicts([
        'to',
        'check',
        'real',
      ]),
    )
    .option('--check', 'check that each defect breaks its promise, and that nothing is broken without it')
    .addOption(seedOption('ZABSIM_SEED, or else 1'))
    .addOption(option('--seeds <first..last>', 'with --check: run each of these seeds', seedRange, 'seed'))
    .option('--json', 'print one JSON array (with --to, an object), and nothing else on standard output');
