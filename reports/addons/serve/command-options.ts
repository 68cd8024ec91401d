/** The arguments and options of `serve`, `control` and `hunt`, with their help. */
import { Option, type Command } from 'commander';
import {
  DEFAULT_CONTROL_PORT,
  DEFAULT_HOST,
  durationMs,
  HUNT_FOLDER,
  huntJobs,
  wholeNumber,
} from '../../cli/option-values.ts';
import {
  CONFIG,
  JSON_OBJECT,
  option,
  RELEASE,
  SCENARIO,
  seedOption,
  serversOption,
  timeOption,
} from '../../cli/shared-options.ts';

export const serve = (command: Command): Command =>
  command
    .argument('[scenario]', `${SCENARIO}; by default an ensemble whose network and disks take no time`)
    .addOption(serversOption())
    .option(...CONFIG)
    .option(...RELEASE)
    .addOption(seedOption('that of a failure file, or else ZABSIM_SEED, or else 1'))
    .option(
      '--client-port <port>',
      'the port of the first server; the others follow. 0: any free ports',
      wholeNumber(0),
      2181,
    )
    .option(
      '--admin-port <port>',
      'also start admin servers, the first on this port. 0: any free ports',
      wholeNumber(0),
    )
    .option(
      '--control-port <port>',
      'the HTTP port for `zabsim control` and for tests. 0: any free port',
      wholeNumber(0),
      DEFAULT_CONTROL_PORT,
    )
    .option(
      '--host <address>',
      'the address to listen on. With any other than the default, the control port needs the token that is printed',
      DEFAULT_HOST,
    )
    .option('--speed <n>', 'virtual seconds per real second', wholeNumber(1), 1)
    .option('--tape <file>', 'record what the clients do, for `zabsim replay` and `zabsim view`')
    .option('--strict', 'also fail for a warning about the files, or a known gap that a client has met');

export const control = (command: Command): Command =>
  command
    .argument(
      '<command...>',
      [
        'a fault as in the timeline of a scenario, such as `crash leader`.',
        'Queries: `state`, `sessions`, `promises`.',
        'Actions: `heal`, `advance TIME`, `wait leader|settled|SESSION`, `expire SESSION`, `disconnect SESSION`.',
        'Assertions of your program: `enter|leave CLIENT SECTION`, `useToken CLIENT RESOURCE TOKEN`, `report CLIENT NAME`, `once CLIENT NAME VALUE`, `within|somebodyWithin CLIENT TIME NAME`',
      ].join(' '),
    )
    .option(
      '--control-port <port>',
      `the control port of the ensemble; by default that in ZABSIM_CONTROL, or else ${DEFAULT_CONTROL_PORT}`,
      wholeNumber(0),
    )
    .option(
      '--host <address>',
      `the address of the ensemble; by default that in ZABSIM_CONTROL, or else ${DEFAULT_HOST}`,
    )
    .option('--strict', 'with `promises`: also fail for a known gap that a client has met');

export const hunt = (command: Command): Command =>
  command
    .usage('[options] -- <command...>')
    .argument(
      '<command...>',
      'the program and its arguments; it finds the ensemble in ZABSIM_CONNECT and ZABSIM_CONTROL',
    )
    .showHelpAfterError(
      '(the program and its own options stand after --: zabsim hunt -- pytest -x test_lock.py)',
    )
    .addOption(
      option(
        '--time <time>',
        'start no more rounds of the search after this time; by default 5m',
        durationMs,
      ),
    )
    .addOption(
      option('--rounds <n>', 'instead of --time: the number of rounds with faults', wholeNumber(1), 'time'),
    )
    .addOption(
      timeOption('--shrink-time <time>', 'start no more rounds that shrink a failure after this time', '3m'),
    )
    .option(
      '--jobs <n>',
      'how many rounds run side by side, each with its number in ZABSIM_JOB; by default one, because programs may share ports or files',
      huntJobs,
    )
    .option(
      '--round-timeout <time>',
      'a program that takes longer counts as hung; by default this follows from the first round',
      durationMs,
    )
    .addOption(
      new Option(
        '--repeat <file>',
        'do not search, but inject the faults of this file, in up to 3 rounds or --rounds',
      ).conflicts(['servers', 'config', 'time', 'shrinkTime']),
    )
    .addOption(serversOption())
    .option('--config <file>', 'use the servers and settings of this zoo.cfg')
    .option(...RELEASE)
    .addOption(seedOption('that of --repeat, or else ZABSIM_SEED, or else a random one'))
    .option('--failures <folder>', 'the folder for the files of a failure', HUNT_FOLDER)
    .option('--strict', 'also fail for a warning about the files')
    .option(...JSON_OBJECT);
