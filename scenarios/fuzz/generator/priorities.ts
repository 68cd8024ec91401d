import type { ServerSpec } from '../../../protocol/config.ts';
import { exp, log } from '../../../sim/kernel/exact-math.ts';
import { fromMs, toMs } from '../../../sim/kernel/time.ts';
import type { Fault, Trigger } from '../../../sim/model/plan/fault-plan.ts';
import type { Distribution } from '../../../sim/kernel/distributions.ts';
import { at, atEvent, slowDiskOf, type TimedFault, when, named } from './builders.ts';
import { type RandomSource, randomFor } from './random-source.ts';
import type { RunDraft } from './draft.ts';
import type { Sid } from '../../../protocol/ids.ts';

/** How long a message takes one way on the link with the lowest priority. */
export const LAST_WAY_MS = 60;
const FIRST_WAY_MS = 0.2;
/** Delays of disks and threads, as multiples of the delay that a link of the same priority has. */
const DISK_TIMES = 3;
const CPU_TIMES = 0.2;
/** Priorities change only during the first this many messages between servers. */
const MAX_MESSAGES = 400;
const MAX_CHANGES = 3;

/** Delays everything that is done in one place: on a link in one direction, by a server's disk or by its threads. */
type Delay = (ms: number) => Fault;

/**
 * Priorities as in PCT ("A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs", ASPLOS '10). Every
 * link, disk and process has a drawn priority, which decides whether its work is done before or after work
 * elsewhere. At a few times, counted in messages, one of them gets the lowest priority. In virtual time a priority
 * is a delay.
 */
export function prioritiesOf(
  { priorities }: RunDraft,
  servers: readonly ServerSpec[],
): readonly TimedFault[] {
  if (priorities === undefined) return [];
  const random = randomFor('priorities', priorities);
  const delays = random.shuffled(delaysAmong(servers.map(({ sid }) => sid)));
  const initial = delays.map((delay, rank) => at(0, delay(wayMs(rank / delays.length))));
  const changes = Array.from({ length: random.int(1, MAX_CHANGES) }, () =>
    when(afterSomeMessages(random), random.oneOf(delays)(LAST_WAY_MS)),
  );
  return [...initial, ...changes];
}

/** The delay for a rank, on a logarithmic scale up to half of `LAST_WAY_MS`. Only a change gives the full delay. */
const wayMs = (share: number): number => FIRST_WAY_MS * exp(share * log(LAST_WAY_MS / 2 / FIRST_WAY_MS));

const afterSomeMessages = (random: RandomSource): Trigger =>
  atEvent({ event: 'delivered', count: random.int(1, MAX_MESSAGES) });

/** Runs and scenario files count whole microseconds. */
const rounded = (ms: number): number => toMs(fromMs(ms));
const constant = (ms: number): Distribution => ({ kind: 'constant', ms: rounded(ms) });
const delaysAmong = (sids: readonly Sid[]): readonly Delay[] =>
  sids.flatMap((sid) => [
    ...sids.filter((other) => other !== sid).map((other) => linkDelay(sid, other)),
    (ms: number): Fault => slowDiskOf(named([sid]), rounded(ms * DISK_TIMES)),
    (ms: number): Fault => ({ kind: 'slowCpu', target: named([sid]), stage: constant(ms * CPU_TIMES) }),
  ]);

const linkDelay =
  (from: Sid, to: Sid): Delay =>
  (ms) => ({ kind: 'link', between: [named([from]), named([to])], oneWay: true, latency: constant(ms) });
