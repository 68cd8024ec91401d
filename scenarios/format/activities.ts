import { z } from 'zod';
import type { Activity, ClientPlan, Repeat } from '../../sim/model/plan/client-plan.ts';
import { definitionOf, OPERATION_KINDS } from '../../sim/model/catalogues/operations.ts';
import { FOR_EVER } from '../../sim/model/plan/plan-defaults.ts';
import { isLimited } from '../../sim/model/plan/steps.ts';
import { distributionWords } from '../../sim/model/plan/text/distributions.ts';
import type { FlowMap } from '../../sim/model/plan/text/flow.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { timeText } from '../../sim/kernel/quantities.ts';
import { checkInterval, interval } from './distribution.ts';
import { operationKeys, operationWords, readOperation } from './operations.ts';
import { flag } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';
import { time, timeOr } from './yaml/quantities.ts';

/**
 * What a client does: an operation and its times. Once (`at`), at intervals (`every`), or as fast as answers arrive
 * (`backToBack`).
 */

/** The limit on a client's `count` and on its unanswered requests. More would only use up the memory. */
export const MAX = 10_000;

/** The value of `at` or `from` for a step that waits until its client has a session. */
const CONNECTED = 'connected';

const timing = {
  at: timeOr(CONNECTED)
    .optional()
    .describe(
      'The operation happens once, at this time. Default: `connected`, as soon as the client has a session.',
    ),
  every: interval.optional().describe('It repeats at this interval, whether or not answers arrive.'),
  backToBack: z
    .int()
    .min(1)
    .max(MAX, { error: 'a whole number from 1 to 10000' })
    .optional()
    .describe('It repeats as fast as answers arrive, with at most this many unanswered requests.'),
  from: timeOr(CONNECTED)
    .optional()
    .describe(
      'With `every` or `backToBack`: when the repetitions begin. Default: when the client starts, or `connected` with `times`.',
    ),
  until: time
    .optional()
    .describe('With `every` or `backToBack`: when the repetitions end. Default: at the end of `duration`.'),
  times: z
    .int()
    .min(1)
    .optional()
    .describe('With `every` or `backToBack`: the greatest number of repetitions.'),
  everySession: flag
    .optional()
    .describe('`true`: the operation happens once, and again in each new session.'),
};

/** Leaves out operations that occur only inside a multi, because those have no timing keys of their own. */
const operations = OPERATION_KINDS.map((kind) => (definitionOf(kind).isPart ? [] : [kind])).flat();

export const activity = z
  .union(
    operations.map((kind) => {
      const schema = z.strictObject({ ...timing, ...operationKeys(kind) });
      const { description } = definitionOf(kind);
      return description === undefined ? schema : schema.describe(description);
    }),
    { error: 'an operation, such as { at: 2s, create: /a } or { every: 1s, get: /a }' },
  )
  .meta({ id: 'activity' });

type WrittenActivity = z.output<typeof activity>;

/** When the client starts and when the fault phase ends, ms from the start of the run. */
interface Limits {
  readonly startMs: number;
  readonly durationMs: number;
  readonly juteMaxBuffer: number;
}

/** Reads one item of a client's `does:`. */
export function readActivity(written: WrittenActivity, limits: Limits, location: SourceLocation): Activity {
  const repeat = readRepeat(written, limits.durationMs, location);
  const isOnce = repeat.kind === 'once';
  // The client library itself holds an `auth` until it's connected, and then sends it before everything else.
  const waitsByDefault = isLimited(repeat) && !('auth' in written);
  const begin = (isOnce ? written.at : written.from) ?? (waitsByDefault ? CONNECTED : limits.startMs);
  const startMs = begin === CONNECTED ? limits.startMs : begin;
  const start = location.at(isOnce ? 'at' : 'from');
  if (startMs < limits.startMs) {
    start.pointless(
      `${timeText(startMs)} is before the client starts`,
      `${timeText(limits.startMs)} or later`,
    );
  } else if (startMs >= limits.durationMs) {
    start.problem(
      `${timeText(startMs)} is after the end of the fault phase`,
      `before ${timeText(limits.durationMs)}`,
    );
  }
  if (!isOnce && repeat.untilMs <= startMs)
    location.at('until').problem('it ends before it begins', `a time after ${timeText(startMs)}`);
  if (repeat.kind === 'every')
    checkInterval(repeat.interval, repeat.untilMs - startMs, repeat.times, location.at('every'));
  const { everySession = false } = written;
  if (everySession && !isOnce)
    location.at('everySession').keyProblem('`everySession` does not go with repetition', '`at`, or nothing');
  return {
    startMs,
    ...(begin === CONNECTED && { waitsForSession: true }),
    everySession: everySession || undefined,
    repeat,
    operation: readOperation(written, limits.juteMaxBuffer, location),
    ...(!location.isGenerated && { source: location.source }),
  };
}

function readRepeat(written: WrittenActivity, durationMs: number, location: SourceLocation): Repeat {
  const { every, backToBack, times = FOR_EVER } = written;
  const untilMs = Math.min(written.until ?? durationMs, durationMs);
  const refuse = (keys: readonly Timing[], besides: string): void => {
    for (const key of keys)
      if (written[key] !== undefined)
        location.at(key).keyProblem(`\`${key}\` does not go with ${besides}`, TIMINGS);
  };
  if (every !== undefined) {
    refuse(['at', 'backToBack'], '`every`');
    return { kind: 'every', interval: every, untilMs, times };
  }
  if (backToBack !== undefined) {
    refuse(['at'], '`backToBack`');
    return { kind: 'backToBack', inFlight: backToBack, untilMs, times };
  }
  refuse(['from', 'until', 'times'], 'an operation without `every` or `backToBack`');
  return { kind: 'once' };
}

type Timing = 'at' | 'from' | 'until' | 'times' | 'backToBack';
const TIMINGS = '`at`; or `every` or `backToBack`, with `from`, `until` and `times`';

/**
 * Writes an activity as the mapping that stands for it in a scenario file. A file with `generated: true` can leave out
 * an `at` or `from` that equals the client's start, because `migrateScenario` adds it. Leaving it out keeps the hashes
 * by which journals and saved failures know their scenarios.
 */
export function activityWords(
  { startMs, waitsForSession, everySession, repeat, operation }: Activity,
  client: ClientPlan,
  durationMs: number,
  nameOf: NameOf,
  isGenerated: boolean,
): FlowMap {
  const isImplied = startMs === client.startMs && (isGenerated || !isLimited(repeat));
  const start = waitsForSession === true ? CONNECTED : isImplied ? undefined : timeText(startMs);
  const words = operationWords(operation, nameOf);
  if (repeat.kind === 'once') return { at: start, everySession, ...words };
  return {
    every: repeat.kind === 'every' ? distributionWords(repeat.interval) : undefined,
    backToBack: repeat.kind === 'backToBack' ? repeat.inFlight : undefined,
    from: start,
    until: repeat.untilMs === durationMs ? undefined : timeText(repeat.untilMs),
    times: repeat.times === FOR_EVER ? undefined : repeat.times,
    ...words,
  };
}
