/**
 * The value of ZABSIM_REPEAT that holds a drawn run, so that the log of a test is enough to repeat the run. It has the
 * faults themselves and not the seed of fast-check, so it still means the same run after an edit of the test. Its
 * characters need no quotes in any shell.
 */
import { deflateSync, inflateSync } from 'node:zlib';
import { loadText } from '../../../scenarios/format/loader.ts';
import { compileEntries } from '../../../scenarios/format/requested-faults.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { timelineEntryText } from '../../../scenarios/format/timeline.ts';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { partyNamesOf } from '../../../sim/plan/text/names.ts';
import { problemsText } from '../../text/problem-text.ts';
import { ScenarioError } from '../plans.ts';
import type { PropertyRun, Draw } from './property.ts';

/** The environment variable with the run that a property repeats: a token, or the path of a failure file. */
export const REPEAT = 'ZABSIM_REPEAT';

const PREFIX = 'run:';

/** `drawn` is a whole scenario, or the entries that are added to the timeline of one. */
type Repeated = readonly [
  arbitrary: string,
  seed: string,
  drawn: string | readonly string[],
  others?: PropertyRun['others'],
];

export const isToken = (text: string): boolean => text.startsWith(PREFIX);

export function tokenOf({ arbitrary, plan, seed, ownFaults, attempt: { others = {} } }: Draw): string {
  const drawn =
    ownFaults === undefined
      ? writeScenario(plan)
      : plan.timeline
          .slice(ownFaults)
          .map((one) => timelineEntryText(one, plan.durationMs, partyNamesOf(plan)));
  const repeated: Repeated = [arbitrary, seed, drawn, others];
  return PREFIX + deflateSync(JSON.stringify(repeated)).toString('base64url');
}

/** The checksum of zlib shows whether the token was copied whole. */
export function readToken(token: string): Repeated {
  try {
    return JSON.parse(
      inflateSync(Buffer.from(token.slice(PREFIX.length), 'base64url')).toString(),
    ) as Repeated;
  } catch {
    throw new ScenarioError(`${REPEAT} is incomplete or changed: copy the whole command from the log`);
  }
}

/** The plan of a token. `around` is the scenario of the arbitrary, if the arbitrary draws only faults. */
export function repeatedPlan(drawn: Repeated[2], around: RunPlan | undefined): RunPlan {
  const read = around === undefined ? loadText(REPEAT, String(drawn)) : withEntries(around, [drawn].flat());
  if (read.ok) return read.plan;
  throw new ScenarioError(problemsText(read.problems).trimEnd(), read.problems);
}

function withEntries(plan: RunPlan, entries: readonly string[]): ReturnType<typeof loadText> {
  const read = compileEntries(REPEAT, plan, entries);
  if (!read.ok) return read;
  return { ok: true, plan: { ...plan, timeline: [...plan.timeline, ...read.faults] }, warnings: [] };
}
