/** The catalogue of commands. `--help` and the manual's page of commands are both made from it. */
import type { CommandGroup } from './addon.ts';
import { ADDONS } from './addons.ts';
import * as options from './command-options.ts';
import * as campaignOptions from './fuzz/command-options.ts';

const CORE_GROUPS: readonly CommandGroup[] = [
  {
    job: 'Run, fuzz and repeat',
    commands: [
      {
        name: 'run',
        summary: "run scenarios, and check ZooKeeper's promises",
        description:
          "Runs scenarios, and checks their expectations and ZooKeeper's promises (guarantees). In virtual time, a scenario, seed and build determine the run.",
        examples: ['run first --seed 1 --timeline', 'run paused-leader --seeds 1..5 --release 3.8.4'],
        page: 'getting-started.md',
        addOptions: options.run,
        load: async () => (await import('./run.ts')).runScenarios,
        loadWatch: async () => (await import('./watch/run-watch.ts')).watchScenarios,
      },
      {
        name: 'fuzz',
        summary: 'run random scenarios, and shrink those that fail',
        description:
          'Runs a campaign: many random scenarios that are generated from one seed, or your own scenario with random faults. A run that breaks a promise is shrunk, and written as a failure file for `zabsim replay`.',
        examples: ['fuzz --time 1m --junit zabsim.xml', 'fuzz --runs 100 --release 3.4.13 --bail'],
        page: 'fuzzing.md',
        addOptions: campaignOptions.fuzz,
        load: async () => (await import('./fuzz/fuzz.ts')).fuzz,
      },
      {
        name: 'replay',
        summary: 'repeat a failure from a log, and tell whether it is the same',
        description:
          'Makes a failed run again, from the token in a log or from a file. It tells whether this is the same failure, whether the failure is fixed, or why the run is another one.',
        page: 'repeat-a-failure.md',
        addOptions: options.replay,
        load: async () => (await import('./replay.ts')).replayScenario,
      },
      {
        name: 'view',
        summary: 'open a run in the browser',
        description:
          'Opens a run in the browser, or without a scenario three servers to try faults on. The page is one file with the simulator inside, so you can change the scenario there, or send it to someone.',
        page: 'output-formats.md',
        addOptions: options.view,
        load: async () => (await import('./view.ts')).viewRun,
      },
      {
        name: 'check',
        summary: 'find mistakes in scenarios or in a zoo.cfg',
        description:
          'Reads scenarios or a zoo.cfg and reports their mistakes, but runs nothing. For a zoo.cfg, it also shows what ZooKeeper makes of it.',
        page: 'your-ensemble.md',
        addOptions: options.check,
        load: async () => (await import('./check.ts')).checkFiles,
      },
    ],
  },
  {
    job: 'Start',
    commands: [
      {
        name: 'init',
        summary: 'add a scenario, a property test and a workflow to your project',
        description:
          'Writes a scenario, a Vitest file with a fast-check property over faults, a GitHub workflow that runs both, and one that fuzzes each night. It overwrites none of them.',
        page: 'ci.md',
        addOptions: options.init,
        load: async () => (await import('./init.ts')).initProject,
      },
      {
        name: 'list',
        summary: 'list the scenarios of the library',
        description:
          'Lists the scenarios that come with Zabsim. Commands that take a scenario accept these names instead of a file.',
        page: 'your-ensemble.md',
        addOptions: (command) => command,
        load: async () => (await import('./list.ts')).listScenarios,
      },
    ],
  },
  {
    job: 'Explain a failure',
    commands: [
      {
        name: 'why',
        summary: 'find the moment at which a failure became likely',
        description:
          'Finds the moment at which it became likely that a run would fail, and shows what happened then. It repeats the run up to several moments, and continues from each with new random numbers.',
        page: 'repeat-reference.md',
        addOptions: options.why,
        load: async () => (await import('./why.ts')).showWhy,
      },
      {
        name: 'doctor',
        summary: 'check that a run is deterministic',
        description:
          'Checks that a run is the same every time, in other processes, and on other versions of Node. If it is not, the command shows where the runs diverge and why.',
        page: 'concepts.md',
        addOptions: options.doctor,
        load: async () => (await import('./doctor.ts')).runDoctor,
      },
    ],
  },
  {
    job: 'Fuzz on many machines',
    commands: [
      {
        name: 'merge',
        summary: 'combine the reports of the shards of a campaign',
        description: 'Combines the JSON reports of all shards of a campaign into one report.',
        page: 'fuzzing-reference.md',
        addOptions: campaignOptions.merge,
        load: async () => (await import('./fuzz/merge.ts')).mergeReports,
      },
      {
        name: 'worker',
        summary: 'make the runs of campaigns that use a queue',
        description:
          'Makes the runs of campaigns that were started with `zabsim fuzz --queue`, until you stop it.',
        page: 'fuzzing-reference.md',
        addOptions: campaignOptions.worker,
        load: async () => (await import('./fuzz/worker.ts')).work,
      },
    ],
  },
  { job: 'Test programs that use ZooKeeper', commands: [] },
  {
    job: 'Understand real servers',
    commands: [
      {
        name: 'downtime',
        summary: 'tell how long an ensemble is down after the usual failures',
        description:
          'Simulates the usual failures with the servers and settings of a zoo.cfg. For each, it shows how long clients wait, how many sessions end, and which setting decides the wait. With --to, it rehearses the change to another file, and looks for a safe procedure.',
        page: 'your-ensemble.md',
        addOptions: options.downtime,
        load: async () => (await import('./downtime.ts')).showDowntime,
      },
      {
        name: 'history',
        summary: "list or run the known defects of ZooKeeper's releases",
        description:
          "Lists the known defects of ZooKeeper's releases. With an issue, it runs the scenario of that defect with the defect and without it, and shows where the two runs diverge. With words of an error message, it finds the defects that have this message.",
        page: 'real-servers.md',
        addOptions: options.history,
        load: async () => (await import('./history.ts')).showHistory,
      },
      {
        name: 'notes',
        summary: 'test what introductions say about ZooKeeper',
        description:
          'Tests the statements of introductory notes on ZooKeeper 3.4.13, with the servers master01, slave01 and slave02. It shows each statement beside what the simulator did, and with `--real` also what real servers did.',
        page: 'real-servers.md',
        addOptions: options.notes,
        load: async () => (await import('./notes.ts')).showNotes,
      },
    ],
  },
];

export const COMMAND_GROUPS: readonly CommandGroup[] = CORE_GROUPS.map(({ job, commands }) => ({
  job,
  commands: [
    ...commands,
    ...ADDONS.flatMap(({ groups = [] }) =>
      groups.flatMap((added) => (added.job === job ? added.commands : [])),
    ),
  ],
})).filter(({ commands }) => commands.length > 0);
