/** Whether what the JVMs remember of the DNS has prolonged an outage. The trace must show it, and a remedy must help. */
import type { DnsPlan } from '../../sim/plan/environment-plan.ts';
import type { RunPlan } from '../../sim/plan/plan.ts';
import type { Cause } from '../../sim/trace/causes.ts';
import type { Remedy, RemedyId } from '../../sim/trace/remedies.ts';
import { isWorthIt } from './lost-time.ts';

type Cache = keyof Pick<DnsPlan, 'cacheMs' | 'negativeCacheMs'>;

const SHORT_MS = 1000;
const LOWERED_BY = { cacheMs: 'lowerDnsCache', negativeCacheMs: 'lowerNegativeDnsCache' } as const;

const cacheOf = ({ id, sign }: Cause): Cache | undefined =>
  id !== 'unresolved' ? undefined : sign === 'oldAddress' ? 'cacheMs' : 'negativeCacheMs';

/** Lowers these caches, if an attempt to connect has failed because of each. */
export const withShortCaches =
  (...caches: readonly Cache[]) =>
  ({ plan, suspects }: { readonly plan: RunPlan; readonly suspects: readonly Cause[] }) => {
    const { dns } = plan;
    const isSuspect = (cache: Cache): boolean => suspects.some((one) => cacheOf(one) === cache);
    if (dns === undefined || !caches.every((cache) => dns[cache] > SHORT_MS && isSuspect(cache))) return [];
    const short = Object.fromEntries(caches.map((cache) => [cache, SHORT_MS]));
    return [{ plan: { ...plan, dns: { ...dns, ...short } } }];
  };

/** To lower both caches is a remedy only if it is clearly better than to lower one. */
export function withoutNeedless(remedies: readonly Remedy[]): readonly Remedy[] {
  const ofOne = remedies.filter(({ id }) => Object.values<RemedyId>(LOWERED_BY).includes(id));
  return remedies.filter(
    ({ id, ms }) => id !== 'lowerDnsCaches' || ofOne.every((one) => isWorthIt(ms, one.ms)),
  );
}

/** For each cache whose remedy has helped: the failed attempts at one address, which stands for the others. */
export const cachedLookups = (suspects: readonly Cause[], remedies: readonly Remedy[]): readonly Cause[] =>
  Object.entries(LOWERED_BY).flatMap(([cache, remedy]) => {
    if (!remedies.some(({ id }) => id === remedy || id === 'lowerDnsCaches')) return [];
    const failures = suspects.filter((one) => cacheOf(one) === cache);
    return failures.filter(({ detail }) => detail === failures[0]?.detail);
  });
