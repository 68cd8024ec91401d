/** `zabsim logs` explains the logs of real servers and clients. */
import { type Command } from 'commander';
import { pageFile, seedRange } from '../../cli/option-values.ts';
import { JSON_OBJECT, option, repeatable } from '../../cli/shared-options.ts';
import type { Addon } from '../../cli/addon.ts';

const addOptions = (command: Command): Command =>
  command
    .argument(
      '[file...]',
      'log files, data folders, or folders that contain them; `-` or nothing reads standard input',
    )
    .option('--config <file>', 'the zoo.cfg of the servers; by default one beside the logs')
    .option(
      '--release <version>',
      'the release of ZooKeeper that the servers ran; by default the one that the logs name',
    )
    .option(...JSON_OBJECT)
    .option('--verbose', 'list every outage and finding, and show the whole timeline')
    .option('--report <html=file>', 'also write a web page with the votes and elections', pageFile)
    .option(
      '--save <file>',
      'write the outage or the lost session as a scenario, and simulate it to see whether data could have been lost',
    )
    .option(
      '--what-if <setting=value>',
      'also simulate the outage with this change, such as syncLimit=2, sessionTimeout=30s or release=3.9.5; can be repeated',
      repeatable,
    )
    .addOption(
      option('--seeds <first..last>', 'simulate the outage with these seeds; by default 1..20', seedRange),
    )
    .option(
      '--neutral <folder>',
      'write copies of the logs without names, addresses and data, and report on the copies',
    );

export const logs: Addon = {
  groups: [
    {
      job: 'Understand real servers',
      commands: [
        {
          name: 'logs',
          summary: 'explain the logs of servers and clients',
          description:
            'Reads the logs of real servers, and tells when clients could not write, and why. From the log of a client, it tells what happened to the session. It can repeat an outage in the simulator, also with other settings.',
          page: 'logs.md',
          addOptions,
          load: async () => (await import('./logs.ts')).explainLogs,
        },
      ],
    },
  ],
};
