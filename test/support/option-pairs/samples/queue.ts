/** The samples of `fuzz --queue` and `worker`, on a Redis server that the test starts. */
import { pick } from 'es-toolkit/object';
import { onTestFinished } from 'vitest';
import { start } from '../../../scenarios/fuzz/queue/commands.ts';
import { startServer } from '../../scenarios/queue-servers.ts';
import type { CommandSample, Effects, Surroundings } from '../sample.ts';
import { FAILING, FUZZ, FUZZ_RESUME } from './fuzz.ts';
import { OF_REAL_ONLY } from './run.ts';
import { has, status } from './shared.ts';

async function withRedis(): Promise<Surroundings & { readonly values: { readonly QUEUE: string } }> {
  const server = await startServer('redis');
  onTestFinished(() => server.remove());
  return { values: { QUEUE: server.url } };
}

async function withWorker(): Promise<Surroundings> {
  const around = await withRedis();
  await start(['zabsim', 'worker', '--jobs', '1', '--queue', around.values.QUEUE]).says('takes batches');
  return around;
}

const OF_QUEUE = {
  // Only a campaign with a queue prints each failure at once.
  '--queue': { ...FAILING, always: true, value: '{QUEUE}', shows: has(/^Run \S+ breaks /m) },
  '--queue-timeout': { value: '15m', needs: ['--queue'], keeps: status },
} satisfies Effects;

export const FUZZ_QUEUE: CommandSample = {
  ...FUZZ,
  mode: '--queue',
  onlyPairsOf: ['--queue', '--queue-timeout'],
  setUp: withWorker,
  refuses: ['`vary`', 'the keys that Zabsim writes', '--only 1'],
  effects: { ...FUZZ.effects, ...OF_QUEUE },
};

export const FUZZ_QUEUE_RESUME: CommandSample = {
  ...FUZZ_RESUME,
  mode: '--queue --resume',
  setUp: async () => ({ ...(await FUZZ_RESUME.setUp?.()), ...(await withWorker()) }),
  effects: { ...pick(FUZZ_RESUME.effects, ['--resume']), ...OF_QUEUE },
};

export const WORKER = {
  command: 'worker',
  setUp: withRedis,
  readyWhen: /at a time/,
  refuses: ['--baseline jars', ...OF_REAL_ONLY],
  effects: {
    '--queue': { always: true, value: '{QUEUE}', shows: has(/takes batches from redis:\/\//) },
    '--jobs': { value: '123', shows: has(/, 123 at a time/) },
  },
} satisfies CommandSample;
