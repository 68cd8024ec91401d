/** The samples of `why` and `doctor`. `doctor` prints no plan, so each bundle of keys must change its fingerprint. */
import type { CommandSample } from '../sample.ts';
import { OF_REAL_ONLY } from './run.ts';
import { disk, has, JSON_OUTPUT, OF_PLANS, printed } from './shared.ts';

/** The steps of ZOOKEEPER-1667, which breaks `watches`. */
const BREAKS_A_PROMISE = {
  clients: `{ app: { does: [{ at: 2s, exists: /a, watch: true }] }, ben: { does: [{ at: 3s, create: /a }] } }`,
  timeline: '[{ at: 2990ms, disconnect: [app, all] }]',
  release: '3.4.5',
};

export const WHY = {
  command: 'why',
  argument: 's.yaml',
  disk,
  skipsKeys: true,
  keys: BREAKS_A_PROMISE,
  further: (items) => (items.includes('--futures') ? '' : '--futures 5'),
  answer: printed,
  refuses: OF_REAL_ONLY,
  effects: {
    ...OF_PLANS,
    ...JSON_OUTPUT,
    '--release': { value: '3.4.4' },
    '--futures': { value: '6' },
  },
} satisfies CommandSample;

export const DOCTOR = {
  command: 'doctor',
  // The first two only act on real servers, and the sample's base only on a crash during a write.
  unseenKeys: ['preempt', 'suspend', 'extends'],
  argument: 's.yaml',
  disk,
  answer: printed,
  refuses: OF_REAL_ONLY,
  effects: {
    ...OF_PLANS,
    '--release': { value: '3.4.13' },
    '--runs': { value: '3' },
    '--node': { value: process.execPath, shows: has(/(The same in other processes[^]*){2}/) },
  },
} satisfies CommandSample;
