/**
 * The catalogue of faults: everything that scenario files, the simulation, reports and the fuzzer need to know about
 * each kind of fault. What a fault does is in `sim/faults/`. The types of plans follow from the catalogue, see
 * `fault-plan.ts`.
 */
import { type Definition, type FaultDefinition, AS_SIMULATED } from './fault-definition.ts';
import { change, optional, required, withDefault } from './parameters.ts';
import { ZOO_CFG_CHANGE } from './zoo-cfg-change.ts';
import { NETWORK_FAULTS } from './network-faults.ts';

const ON_FILES = 'The same, to the real files in the data directory.';

const restartAfterMs = optional(
  'time',
  'The process starts again after this time. If absent, it stays down until a `restart`.',
);

/** What a server can get for its next start. */
const CHANGES = {
  release: optional('release', 'The release that the servers run from now on.'),
  ...ZOO_CFG_CHANGE,
  whitelist: optional('words', 'The four-letter words that they answer to probes from now on.'),
};

const PROCESS_FAULTS = {
  crash: {
    description:
      'The process dies. With `power: lost` so does its machine: peers are not told, and writes that no fsync covered may be lost.',
    real: 'As SIGKILL. A loss of power then takes from the files what no sync has made durable.',
    cause: 'crash',
    targetKind: 'runningProcesses',
    harm: 'disables',
    parameters: {
      power: withDefault(['kept', 'lost'], 'kept'),
      lose: withDefault(
        ['none', 'some', 'torn', 'all'],
        ({ power }) => (power === 'lost' ? 'some' : 'none'),
        'Which unflushed writes are lost; `torn` also leaves half a record. By default `some` if the power is lost.',
      ),
      afterEffects: optional('count', 'The crash waits for this many more effects of the process.'),
      afterWrites: optional('count', 'The crash waits for this many more writes to the disk.'),
      restartAfterMs,
      forGood: withDefault('flag', false, 'The process never starts again, not even during settling.'),
    },
  },
  deletePod: {
    description:
      'The process ends and its connections close. A second later its address is gone. The new pod has another one, and the same disk.',
    real: 'As SIGKILL. Then the machine answers nothing until the next start.',
    cause: 'deletedPod',
    targetKind: 'processes',
    harm: 'disables',
    parameters: { restartAfterMs },
  },
  restart: {
    description: 'Starts a process again. One that is running is stopped first.',
    real: 'A crash if it runs. Then another process starts on the same data directory, with the jars of the release and the new zoo.cfg.',
    cause: 'restart',
    targetKind: 'processes',
    parameters: {
      ...CHANGES,
      // A plan without this flag means `true`. `readFault` sets it to false where a person has left it out.
      onlyIfDown: optional(
        'flag',
        'A running process is left as it is. This is the default in a generated file.',
      ),
    },
  },
  rollout: {
    description:
      'Restarts the servers in this order, and waits for each. It starts new members, and stops for good those that are no members any more.',
    real: 'Each step is a `restart`, or with `dns` a `deletePod`.',
    cause: 'rollout',
    targetKind: 'servers',
    harm: 'disables',
    parameters: {
      atOnce: withDefault('count', 1, 'How many servers may be away at a time.'),
      waitFor: withDefault(
        ['ready', 'serving', 'started', 'nothing'],
        'ready',
        'When a server counts as back.',
      ),
      minReadyMs: withDefault('time', 0, 'It must have been so for this long.'),
      restartAfterMs: optional(
        'time',
        'How long each server is down. If absent, the supervisor’s `restartAfter`, or no time.',
      ),
      leaderLast: withDefault('flag', false, 'The server that leads is left until all others are back.'),
      ...CHANGES,
      probes: optional('probes', 'The probes that the servers have from now on.'),
    },
  },
  pause: {
    description: 'Nothing runs and sockets stay open, as in a stop-the-world garbage collection.',
    real: 'No thread runs. In real time: SIGSTOP.',
    cause: 'pause',
    targetKind: 'runningProcesses',
    lasts: 'always',
    harm: 'disables',
  },
  resume: {
    description: 'Ends pauses.',
    real: 'The threads go on. In real time: SIGCONT.',
    cause: undefined,
    targetKind: 'processes',
    needsEarlier: 'pause',
  },
  slowCpu: {
    description: 'Each thread runs only after a delay.',
    real: 'The threads that prepare, log and answer requests, or write a snapshot, wait when they wake up.',
    cause: 'slowCpu',
    targetKind: 'runningServers',
    lasts: 'always',
    parameters: { stage: required('distribution') },
  },
} as const satisfies Record<string, Definition>;

const DISK_FAULTS = {
  slowDisk: {
    description: 'Makes fsyncs and writes slow.',
    real: 'The thread that flushes a log, or writes a snapshot or an epoch file, waits.',
    cause: 'slowDisk',
    targetKind: 'runningServers',
    lasts: 'always',
    harm: 'disables',
    parameters: { fsync: change('distribution'), throughput: change('rate') },
  },
  stallDisk: {
    description: 'Requests to the disk wait until the stall ends.',
    real: 'The thread that flushes a log, or writes a snapshot or an epoch file, waits.',
    cause: 'stallDisk',
    targetKind: 'runningServers',
    lasts: 'always',
    harm: 'disables',
  },
  fullDisk: {
    description: 'No space is left: writes fail, but files can be deleted and truncated.',
    real: 'Writes throw an IOException. A write to the log may fill its last block first.',
    cause: 'fullDisk',
    targetKind: 'runningServers',
    lasts: 'always',
    harm: 'mayExit',
  },
  failWrites: {
    description: 'Every write and fsync fails.',
    real: 'Writes throw an IOException. A write to the log may fill its last block first.',
    cause: 'failWrites',
    targetKind: 'runningServers',
    lasts: 'always',
    harm: 'mayExit',
  },
} as const satisfies Record<string, Definition>;

/** What hardware and operators do to data directories. */
const DATA_FAULTS = {
  flipBit: {
    description: 'Flips a bit in a durable log record or in the newest snapshot.',
    real: ON_FILES,
    cause: 'damagedData',
    targetKind: 'servers',
    harm: 'damagesData',
    parameters: { in: withDefault(['log', 'snapshot'], 'log') },
  },
  loseSnapshot: {
    description: 'Stops the server and deletes its newest snapshot.',
    real: ON_FILES,
    cause: 'damagedData',
    targetKind: 'servers',
    harm: 'damagesData',
    parameters: { restartAfterMs },
  },
  loseLog: {
    description:
      'Stops the server and deletes its newest log file. Its newest snapshot may be newer than what is left.',
    real: ON_FILES,
    cause: 'damagedData',
    targetKind: 'servers',
    harm: 'damagesData',
    parameters: { restartAfterMs },
  },
  wipe: {
    description: 'Stops the server and empties its data directory.',
    real: ON_FILES,
    cause: 'wipe',
    targetKind: 'servers',
    harm: 'damagesData',
    parameters: { restartAfterMs },
  },
  copyData: {
    description:
      'Stops the server and replaces its data directory by a copy of another server’s, except for `myid`.',
    real: ON_FILES,
    cause: 'damagedData',
    targetKind: 'servers',
    harm: 'damagesData',
    parameters: { source: required('server'), restartAfterMs },
  },
  backup: {
    description: 'Keeps a copy of the data directory for `restore`.',
    real: ON_FILES,
    cause: undefined,
    targetKind: 'servers',
  },
  restore: {
    description: 'Stops the server and puts back the last backup of its data directory.',
    real: ON_FILES,
    cause: 'damagedData',
    targetKind: 'servers',
    harm: 'damagesData',
    needsEarlier: 'backup',
    parameters: { restartAfterMs },
  },
} as const satisfies Record<string, Definition>;

const CLIENT_FAULTS = {
  flood: {
    description: 'One machine opens many connections to each target.',
    real: AS_SIMULATED,
    cause: 'flood',
    targetKind: 'runningServers',
    lasts: 'always',
    parameters: {
      connections: required('count'),
      port: withDefault(['client', 'quorum', 'election'], 'client'),
      sessions: withDefault('flag', false, 'Each connection asks for a session.'),
    },
  },
  expire: {
    description: 'Another process takes over the client’s session and closes it.',
    real: AS_SIMULATED,
    cause: 'sessionTakenOver',
    targetKind: 'clients',
    parameters: {
      password: optional(['wrong'], 'The other process guesses the password, and servers must refuse it.'),
    },
  },
  updateServerList: {
    description:
      'The client gets another connect string. It keeps its session, and leaves a server that is not listed.',
    real: AS_SIMULATED,
    cause: 'serverList',
    targetKind: 'clients',
    parameters: {
      servers: required('members', 'The servers that it knows from now on, also after a restart.'),
    },
  },
} as const satisfies Record<string, Definition>;

const CATALOGUE = {
  ...PROCESS_FAULTS,
  ...NETWORK_FAULTS,
  ...DISK_FAULTS,
  ...DATA_FAULTS,
  clock: {
    description: 'The clocks of the targets are wrong. Of clients, only Java programs notice that.',
    real: 'The same as to simulated servers, but only in lockstep.',
    cause: 'wrongClock',
    targetKind: 'runningProcesses',
    lasts: 'sometimes',
    parameters: {
      stepMs: change('signedTime', 'The wall clock jumps.'),
      atEnd: optional(
        ['stepBack'],
        'The step ends with the fault. A lone `step` with an ending implies this.',
      ),
      driftPpm: change('drift', 'How much too fast both clocks run.'),
      freeze: change(['wall', 'both'], 'The wall clock is frozen, or both clocks are.'),
    },
  },
  ...CLIENT_FAULTS,
  heal: {
    description: 'Ends every fault that lasts, except pauses.',
    real: AS_SIMULATED,
    cause: undefined,
    targetKind: 'everything',
  },
} as const satisfies Record<string, Definition>;

export type FaultCatalogue = typeof CATALOGUE;
export type FaultKind = keyof FaultCatalogue;
export type ProcessFaultKind = keyof typeof PROCESS_FAULTS;
export type NetworkFaultKind = keyof typeof NETWORK_FAULTS;
export type DiskFaultKind = keyof typeof DISK_FAULTS;
export type DataFaultKind = keyof typeof DATA_FAULTS;
export type ClientFaultKind = keyof typeof CLIENT_FAULTS;

export const FAULT_KINDS = Object.keys(CATALOGUE) as readonly FaultKind[];

export const definitionOf = (kind: FaultKind): FaultDefinition => ({
  lasts: 'never',
  harm: 'none',
  ...CATALOGUE[kind],
});
