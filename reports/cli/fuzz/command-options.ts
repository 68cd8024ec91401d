/** The options of the commands for campaigns. Each exported function has the name of its command. */
import { type Command, Option } from 'commander';
import { DEFAULT_FAILURES } from '../../../scenarios/io/files.ts';
import {
  DEFAULT_LIMITS,
  durationMs,
  jobs,
  pageFile,
  REAL_RUN_TIMEOUT,
  shard,
  wholeNumber,
} from '../option-values.ts';
import {
  BAIL,
  CLASS_PATH,
  mavenOption,
  CONFIG,
  COVERAGE,
  OVERVIEW_PAGE,
  JOBS,
  JSON_OBJECT,
  JUNIT,
  option,
  QUEUE_URL,
  realOptions,
  RELEASE,
  SCENARIO,
  seedOption,
  serverOptions,
  helpGroup,
  JAVA_OPTIONS,
  REAL_OPTIONS,
  REPORT_OPTIONS,
  USUAL_OPTIONS,
  STRICT,
} from '../shared-options.ts';

export const DEFAULT_QUEUE_TIMEOUT = '10m';

const calmMs = (text: string): number => (/^0(m?s)?$/.test(text) ? 0 : Math.ceil(durationMs(text)));

export function fuzz(command: Command): Command {
  command.argument('[scenario]', `the scenario that gets random faults: ${SCENARIO}`);
  usualOptions(command.optionsGroup(USUAL_OPTIONS));
  contentOptions(command.optionsGroup('What the runs contain:'));
  scenarioOptions(command.optionsGroup('With your own scenario:'));
  reportOptions(command.optionsGroup(REPORT_OPTIONS));
  resumeOptions(command.optionsGroup('Repeat or continue a campaign:'));
  parallelOptions(command.optionsGroup('Many cores and machines:'));
  limitOptions(command.optionsGroup('Limits:'));
  realServerOptions(command.optionsGroup(REAL_OPTIONS));
  javaOptions(command.optionsGroup(JAVA_OPTIONS));
  return helpGroup(command);
}

const usualOptions = (command: Command): Command =>
  command
    .addOption(option('--runs <n>', 'the number of runs; by default 1000', wholeNumber(1), 'time'))
    .addOption(
      option(
        '--time <time>',
        'instead of --runs: start no more runs after this time, such as 10m',
        durationMs,
      ),
    )
    .addOption(seedOption('ZABSIM_SEED, or else a random one'))
    .option(...RELEASE)
    .option(...BAIL)
    .option(...JUNIT);

const contentOptions = (command: Command): Command =>
  command
    .option(
      '--profile <name>',
      'the mix of ensembles, clients and faults: the name of a profile, or a .yaml file; by default `default`',
    )
    .option(
      '--strategy <name>',
      'random (the default), or priorities, which also delays links, disks and processes by random priorities',
    );

const scenarioOptions = (command: Command): Command =>
  command
    .option(...CONFIG)
    .option(
      '--calm <time>',
      'add no faults in this time at the end of the scenario; by default a little more than the longest `Sim.within`, or else 0s',
      calmMs,
    )
    .option(
      '--one-at-a-time',
      'one failure at a time: each added fault hits one server or client, while nothing else has failed',
    );

const reportOptions = (command: Command): Command =>
  command
    .option(...COVERAGE)
    .option(...STRICT)
    .option(...JSON_OBJECT)
    .option(...OVERVIEW_PAGE, pageFile)
    .option(
      '--failures <folder>',
      'the folder for failure files. Those that are there already, for the same release, are run first',
      DEFAULT_FAILURES,
    );

const resumeOptions = (command: Command): Command =>
  command
    .addOption(
      option('--only <n>', 'make only the run with this number, counted from 0', wholeNumber(0), [
        'runs',
        'time',
        'shard',
        'resume',
        'journal',
        'queue',
      ]),
    )
    .option('--resume', 'continue the campaign of the journal; --runs or --time may be larger than before')
    .option(
      '--journal <file>',
      'the file that records progress for --resume; by default .zabsim/campaign.jsonl',
    );

const parallelOptions = (command: Command): Command =>
  command
    .option(...JOBS, jobs)
    .addOption(
      option(
        '--shard [i/n]',
        'make only shard i of n of the campaign, for `zabsim merge`. auto: the shard of this parallel job in GitLab or Buildkite. auto/n: the same in a Kubernetes Indexed Job',
        shard,
      ).preset('auto'),
    )
    .option(
      '--queue [url]',
      `let \`zabsim worker\` make the runs, on any number of machines. The URL is ${QUEUE_URL}`,
    )
    .addOption(
      option(
        '--queue-timeout <time>',
        `with --queue: give up if no result comes for this time; by default ${DEFAULT_QUEUE_TIMEOUT}`,
        durationMs,
      ),
    );

const limitOptions = (command: Command): Command =>
  command
    .addOption(
      option(
        '--shrink-time <time>',
        'a time limit for shrinking one failure; by default the limit counts work, so every machine gives the same file',
        durationMs,
      ),
    )
    .addOption(
      option(
        '--run-timeout <time>',
        `a run that takes longer counts as hung; by default ${DEFAULT_LIMITS.runTimeout}, or ${REAL_RUN_TIMEOUT} with --real`,
        durationMs,
      ),
    )
    .option(
      '--run-memory <MiB>',
      'a run that needs more heap counts as out of memory',
      wholeNumber(1),
      DEFAULT_LIMITS.runMemory,
    );

const realServerOptions = (command: Command): Command =>
  realOptions(
    command,
    'make the runs on real ZooKeeper servers, by default 20, and also report where they differ from the simulator',
    'how many rounds a run gets if it differs; by default 2',
  )
    .addOption(
      new Option(
        '--baseline <path>',
        'with --real: the build without your patch, given like --zookeeper. The runs, by default 300, aim at the changed lines. Only failures that it does not have give status 1',
      ).conflicts(['allowKnown', 'rounds']),
    )
    .addOption(
      new Option(
        '--allow-known [ids]',
        'failures by these known defects, such as curator/null-path,ZOOKEEPER-4689, do not give status 1; without ids, those by any. A simulated run must pass without them. --real then looks for no differences from the simulator',
      )
        .argParser((ids, earlier: unknown) => [
          ...(Array.isArray(earlier) ? (earlier as string[]) : []),
          ...ids.split(','),
        ])
        .conflicts('rounds'),
    );

const javaOptions = (command: Command): Command =>
  command
    .option(...CLASS_PATH)
    .addOption(mavenOption())
    .option(
      '--no-controls',
      'skip the extra runs that break locks, watches and the like on purpose, to check that your test can fail',
    );

const BASELINE = ['--baseline <path>', 'with --real: the same baseline as the campaign has'] as const;

export const merge = (command: Command): Command =>
  serverOptions(command, 'for --report: repeat the failures on the real servers of the shards')
    .option(...BASELINE)
    .argument('<file...>', 'the output of `zabsim fuzz --shard I/N --json`, one file per shard')
    .option(...STRICT)
    .option(...JSON_OBJECT)
    .option(...JUNIT)
    .option(...OVERVIEW_PAGE, pageFile)
    .option(...CLASS_PATH)
    .addOption(mavenOption())
    .option(...COVERAGE);

export const worker = (command: Command): Command =>
  serverOptions(
    command,
    'make the runs of campaigns on real servers that have the same jars, JDK and properties',
  )
    .option(...BASELINE)
    .option('--queue [url]', `the queue: ${QUEUE_URL}`)
    .option(...JOBS, jobs)
    .option(...CLASS_PATH)
    .addOption(mavenOption());
