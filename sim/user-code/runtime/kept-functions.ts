/** Lists the functions of Node that a module may keep when it's loaded, and gives each of them a forwarder. */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import perfHooks from 'node:perf_hooks';
import { unfaked } from './fake-timers.ts';
import { forward, forwardMathRandom } from './forwarders.ts';
import { REAL_FUNCTIONS } from './real-sources.ts';
import { CRYPTO_RANDOMS, RANDOM_BYTES_ALIASES, WEB_CRYPTO, WEB_RANDOMS } from './seeded-random.ts';
import { CRYPTO_JOBS, SUBTLE, SUBTLE_JOBS } from './thread-pool.ts';
import { splitLimitersByProcess } from './virtual-limiters.ts';
import { OS_GAUGES, OS_IDENTITY, PROCESS_GAUGES } from './virtual-machine.ts';
import { PERFORMANCE_METHODS } from './virtual-performance.ts';
import { TEMPORAL, TEMPORAL_NOW_METHODS } from './virtual-temporal.ts';

const prototypeOf = (object: object): object => Object.getPrototypeOf(object) as object;

export function installForwarders(): void {
  forward(unfaked(globalThis, 'Date'), ['now']);
  forward(TEMPORAL?.Now ?? {}, TEMPORAL_NOW_METHODS);
  forward(prototypeOf(unfaked(globalThis, 'performance')), ['now'], () => performance);
  forward(prototypeOf(perfHooks.performance), PERFORMANCE_METHODS, () => perfHooks.performance);
  forward(perfHooks, ['eventLoopUtilization']);
  forward(process.hrtime, ['bigint']);
  forward(process.memoryUsage, ['rss']);
  forward(process, ['hrtime', ...Object.keys(PROCESS_GAUGES)]);
  forward(os, [...OS_IDENTITY, ...Object.keys(OS_GAUGES)]);
  forwardMathRandom();
  forward(crypto, [...CRYPTO_JOBS, ...CRYPTO_RANDOMS, ...RANDOM_BYTES_ALIASES]);
  forward(WEB_CRYPTO, WEB_RANDOMS, () => crypto.webcrypto);
  forward(SUBTLE, SUBTLE_JOBS);
  for (const { of, names } of REAL_FUNCTIONS) forward(of, names);
  splitLimitersByProcess();
  syncBuiltinESMExports();
}
