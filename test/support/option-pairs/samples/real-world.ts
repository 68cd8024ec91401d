/** The samples of `history`, `notes` and `logs`. */
import { resolve } from 'node:path';
import type { CommandSample } from '../sample.ts';
import { OF_REAL_ONLY } from './run.ts';
import { JSON_OUTPUT, OF_PLANS, PAGE, printed, wrote, ZOO_CFG } from './shared.ts';

export const HISTORY: CommandSample = {
  command: 'history',
  argument: 'ZOOKEEPER-1667',
  refuses: ['--rounds 2', ...OF_REAL_ONLY],
  answer: printed,
  effects: {
    ...JSON_OUTPUT,
    '--release': { value: 'ZOOKEEPER-1419', replacesArgument: true },
    '--to': { value: '3.9.3', needs: ['--release'], replacesArgument: true },
    // The sample's release has one defect, which is simulated.
    '--all': { needs: ['--json'], partOf: ['--release'], replacesArgument: true },
    '--check': {},
    // The JSON and `--check` only say whether a defect showed, which doesn't depend on the seed.
    '--seed': { value: '7', partOf: ['--json', '--check', '--seeds', '--release'] },
    '--seeds': { value: '2..3', partOf: ['--json'], needs: ['--check'] },
  },
};

export const NOTES: CommandSample = {
  command: 'notes',
  refuses: OF_REAL_ONLY,
  answer: printed,
  effects: { ...JSON_OUTPUT, '--release': OF_PLANS['--release'], '--seed': OF_PLANS['--seed'] },
};

export const LOGS: CommandSample = {
  command: 'logs',
  argument: resolve('test/testdata/logs/recorded/leader-killed-3.4.14'),
  disk: { 'zoo.cfg': ZOO_CFG.replace('190', '2000').replace('syncLimit=5', 'syncLimit=9') },
  answer: printed,
  effects: {
    ...JSON_OUTPUT,
    ...PAGE,
    '--config': { value: 'zoo.cfg' },
    '--release': { value: '3.5.9' },
    '--verbose': {},
    '--save': { value: 'saved.yaml', with: ['--seeds'], shows: wrote('saved.yaml') },
    '--what-if': { value: 'syncLimit=2', with: ['--seeds'] },
    '--seeds': { value: '1..1' },
    '--neutral': { value: 'copies', shows: wrote('copies') },
  },
};
