import { createRequire } from 'node:module';
import type * as BullMQ from 'bullmq';
import { orElse } from '../../../sim/kernel/errors.ts';
import { UsageError } from '../../io/errors.ts';
import type { QueueAddress } from './address.ts';

export type Bull = typeof BullMQ;

/** BullMQ loads the driver itself. */
const DRIVERS = { redis: 'ioredis', postgres: 'pg' } as const;

/** The version is checked here and not in package.json, so a project with another one can still install Zabsim. */
const isSupported = (version: string): boolean => /^6\.(9|\d{2,})\./.test(version);

/** Loads the optional packages, as the module `from` finds them. Throws UsageError, which says what to install. */
export function loadBull(server: QueueAddress['server'], from: string = import.meta.url): Bull {
  const driver = DRIVERS[server];
  const missing = (why: string): UsageError =>
    new UsageError(
      `a queue needs BullMQ 6.9 or a later 6.x, and ${driver}, but ${why}: npm install bullmq@6 ${driver}`,
    );
  const bull = pathOf('bullmq', from);
  if (bull === undefined) throw missing('BullMQ is not installed');
  const load = createRequire(from);
  const { version } = load('bullmq/package.json') as { readonly version: string };
  if (!isSupported(version)) throw missing(`BullMQ ${version} is installed`);
  if (pathOf(driver, bull) === undefined) throw missing(`${driver} is not installed`);
  return load(bull) as Bull;
}

function pathOf(name: string, from: string): string | undefined {
  return orElse(undefined, () => createRequire(from).resolve(name));
}
