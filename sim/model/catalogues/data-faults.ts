/** What hardware and operators do to data directories, in the catalogue of faults, `fault-kinds.ts`. */
import type { FaultChoices } from './fault-choices.ts';
import { defineFault } from './fault-definition.ts';
import { required, withDefault } from './parameters.ts';
import { drawRestart, restartAfterMs } from './process-faults.ts';

const ON_FILES = 'The same, to the real files in the data directory.';

function drawLoss(choose: FaultChoices) {
  const target = choose.serverThatMayLoseData();
  return target && { target, restartAfterMs: drawRestart(choose) };
}

/** The traits of a fault that stops a server and takes data from it. */
const DATA_LOSS = {
  real: ON_FILES,
  targetKind: 'servers',
  actsOn: 'data',
  effect: 'alters',
  lasts: 'never',
  harm: 'damagesData',
  stopsServers: true,
} as const;

export const DATA_FAULTS = {
  flipBit: defineFault({
    description: 'Flips a bit in a durable log record or in the newest snapshot.',
    real: ON_FILES,
    cause: 'damagedData',
    targetKind: 'servers',
    actsOn: 'disk',
    effect: 'alters',
    lasts: 'never',
    harm: 'damagesData',
    stopsServers: false,
    parameters: { in: withDefault(['log', 'snapshot'], 'log') },
    weight: 2,
    draw: ({ random, expendableServer }) => {
      const target = expendableServer();
      return target && { target, in: random.oneOf(['log', 'snapshot']) };
    },
    example: { fault: 'zk1', with: ['at: 3020ms, restart: zk1'], parameters: { in: 'snapshot' } },
  }),
  loseSnapshot: defineFault({
    ...DATA_LOSS,
    description: 'Stops the server and deletes its newest snapshot.',
    cause: 'damagedData',
    clause: (who) => `the newest snapshot of ${who} was deleted`,
    parameters: { restartAfterMs },
    weight: 1,
    draw: drawLoss,
    example: { fault: 'zk1', parameters: { restartAfterMs: '500ms' } },
  }),
  loseLog: defineFault({
    ...DATA_LOSS,
    description:
      'Stops the server and deletes its newest log file. Its newest snapshot may be newer than what is left.',
    cause: 'damagedData',
    clause: (who) => `the newest log file of ${who} was deleted`,
    parameters: { restartAfterMs },
    weight: {
      never:
        'It leaves the fault model even on an observer: a snapshot without the log that completes it may hold a tree that never existed.',
    },
    draw: drawLoss,
    example: { fault: 'zk1', parameters: { restartAfterMs: '500ms' } },
  }),
  wipe: defineFault({
    ...DATA_LOSS,
    description: 'Stops the server and empties its data directory.',
    cause: 'wipe',
    parameters: { restartAfterMs },
    weight: 1,
    draw: drawLoss,
    example: { fault: 'zk1', parameters: { restartAfterMs: '500ms' } },
  }),
  copyData: defineFault({
    ...DATA_LOSS,
    description:
      'Stops the server and replaces its data directory by a copy of another server’s, except for `myid`.',
    cause: 'damagedData',
    clause: (who) => `the data of ${who} was replaced with a copy from another server`,
    parameters: { source: required('server'), restartAfterMs },
    weight: 1,
    draw: (choose) => {
      const loss = drawLoss(choose);
      return loss && { ...loss, source: { kind: 'anyFollower' } as const };
    },
    example: {
      fault: 'zk1, source: zk2',
      with: ['at: 2s, crash: zk2'],
      parameters: { restartAfterMs: '500ms', source: 'zk3' },
    },
  }),
  backup: defineFault({
    description: 'Keeps a copy of the data directory for `restore`.',
    real: ON_FILES,
    cause: undefined,
    clause: (who) => `the data of ${who} was backed up`,
    targetKind: 'servers',
    actsOn: 'data',
    effect: 'alters',
    lasts: 'never',
    harm: 'none',
    stopsServers: false,
    weight: 1,
    draw: ({ serverThatMayLoseData }) => {
      const target = serverThatMayLoseData();
      return target && { target };
    },
    example: { fault: 'zk1', with: ['at: 1s, backup: zk1', 'at: 4s, restore: zk1'] },
  }),
  restore: defineFault({
    ...DATA_LOSS,
    description: 'Stops the server and puts back the last backup of its data directory.',
    cause: 'damagedData',
    clause: (who) => `the data of ${who} was restored from a backup`,
    needsEarlier: 'backup',
    parameters: { restartAfterMs },
    weight: 1,
    draw: drawLoss,
    example: { fault: 'zk1', with: ['at: 2s, backup: zk1'], parameters: { restartAfterMs: '500ms' } },
  }),
};
