/** What the engine knows of a campaign that adds faults to a user's scenario. scenarios/apps/fuzz-scenario makes its runs. */
import { join } from 'node:path';
import type { RecordedClasses } from '../../../sim/plan/plan.ts';
import type { PartOutcome } from '../../../sim/trace/outcome.ts';
import type { Period } from '../generator/single-faults.ts';
import type { Attribution } from './judge.ts';
import type { CampaignOptions } from './options.ts';
import type { ClientHabits } from '../generator/client-phase.ts';

/** All that decides the runs, besides the seed. It has no path, so a worker of a queue can take it from anybody. */
export interface AroundDraws {
  /** The scenario as a file that needs no other file. */
  readonly text: string;
  /** So much time at the end has no added faults. */
  readonly calmMs: number;
  /** The session timeout of each client. */
  readonly sessionsMs: readonly number[];
  readonly java?: RecordedClasses | undefined;
  /** Only with Java clients. */
  readonly habits?: readonly ClientHabits[] | undefined;
  /** Only with `--one-at-a-time`: the times in which the scenario has no failure of its own. */
  readonly gaps?: readonly Period[] | undefined;
}

export interface Around {
  readonly draws: AroundDraws;
  /** The hash of the scenario's text. */
  readonly hash: string;
  /** This field and the next five are as the user has given them. */
  readonly scenario: string;
  readonly config?: string | undefined;
  readonly classPath?: string | undefined;
  readonly maven?: readonly string[] | undefined;
  readonly calmMs?: number | undefined;
  readonly allowsKnown?: boolean | undefined;
  /** What no run can test, because the scenario is too short. */
  readonly outOfReach: readonly PartOutcome[];
}

export type AroundFlags = Pick<Around, 'scenario' | 'config' | 'calmMs' | 'allowsKnown'> & {
  readonly oneAtATime?: boolean | undefined;
};

/** Names what two campaigns do not have in common. Paths may differ, because shards run on several machines. */
export function differenceOf(one: Around | undefined, other: Around | undefined): string | undefined {
  const differs = (part: (around: Around) => unknown): boolean =>
    JSON.stringify(one && part(one)) !== JSON.stringify(other && part(other));
  if (differs(({ hash }) => hash)) return 'another scenario, --config or --release';
  if (differs(({ draws }) => draws.java)) return 'other classes or another JDK';
  if (differs(({ draws }) => draws.gaps === undefined)) return 'another --one-at-a-time';
  if (differs(({ draws }) => draws)) return 'another --calm or other session timeouts';
  return differs(({ allowsKnown }) => allowsKnown) ? 'another --allow-known' : undefined;
}

/** A failure file has a copy of its scenario, and says nothing about any other. So each scenario has its own folder. */
export const failuresFolder = ({ failures, around }: CampaignOptions): string =>
  around === undefined ? failures : join(failures, around.hash);

/** Such a failure does not fail the campaign, and is neither shrunk nor saved. */
export const isAllowed = ({ libraryDefect }: Attribution, around: Around | undefined): boolean =>
  libraryDefect !== undefined && around?.allowsKnown === true;
