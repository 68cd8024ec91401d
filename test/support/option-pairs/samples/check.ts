/** The samples of `check`. */
import type { CommandSample } from '../sample.ts';
import { disk, has, JSON_OUTPUT, OF_PLANS, printed, ZOO_CFG } from './shared.ts';

const COMPOSE = `services:
  zk:
    image: zookeeper:3.9.3
    environment: { ZOO_AUTOPURGE_PURGEINTERVAL: 0, ZOO_TICK_TIME: 200 }
    volumes: ['data:/data', 'log:/datalog']
volumes: { data: {}, log: {} }
`;

/** `check` runs nothing, so its options are paired on one file of each kind. */
export const CHECK = {
  command: 'check',
  argument: 'one.yaml compose.yaml',
  disk: {
    ...disk,
    'one.yaml': 'ensemble: { servers: 1 }\nduration: 1s\n',
    'compose.yaml': COMPOSE,
    'st.yaml': 'accepts: [noPurge]',
  },
  answer: printed,
  effects: {
    ...JSON_OUTPUT,
    '--config': { value: 'zoo.cfg' },
    '--release': { value: '3.4.13' },
    '--jvm-flags': { value: '-Djute.maxbuffer=4194304' },
    '--print': { partOf: ['--json'] },
    '--statement': { value: 'st.yaml', with: ['--strict'] },
    '--strict': { changes: printed, partOf: ['--statement'] },
  },
} satisfies CommandSample;

export const CHECK_KEYS: CommandSample = {
  ...CHECK,
  mode: 'with a scenario',
  argument: 'compose.yaml s.yaml',
  // `check` prints little about a scenario, so the evidence of --config is a warning about the misspelled setting.
  disk: { ...CHECK.disk, 'zoo.cfg': `${ZOO_CFG}snapcount=5000\n` },
  onlyValidates: true,
  effects: {
    ...CHECK.effects,
    '--config': { ...OF_PLANS['--config'], shows: has(/snapcount/) },
    '--release': { ...OF_PLANS['--release'], ...CHECK.effects['--release'] },
  },
};
