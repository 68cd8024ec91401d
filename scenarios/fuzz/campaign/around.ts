/** What the engine knows of a campaign that adds faults to a user's scenario. scenarios/apps/around makes its runs. */
import { join } from 'node:path';
import type { RecordedClasses } from '../../../sim/plan/plan.ts';
import { distinctCalls, type UncontrolledCall } from '../../../sim/trace/java-evidence.ts';
import { held, NeverTested, type PartOutcome } from '../../../sim/trace/outcome.ts';
import type { Attribution } from './judge.ts';
import type { CampaignOptions } from './options.ts';

/** All that decides the runs, besides the seed. It has no path, so a worker of a queue can take it from anybody. */
export interface AroundDraws {
  /** The scenario as a file that needs no other file. */
  readonly text: string;
  /** So much time at the end has no added faults. */
  readonly calmMs: number;
  /** The session timeout of each client. */
  readonly sessionsMs: readonly number[];
  readonly java?: RecordedClasses | undefined;
}

export interface Around {
  readonly draws: AroundDraws;
  /** The hash of the scenario's text. */
  readonly hash: string;
  /** This field and the next four are as the user has given them. */
  readonly scenario: string;
  readonly config?: string | undefined;
  readonly classPath?: string | undefined;
  readonly calmMs?: number | undefined;
  readonly allowsKnown?: boolean | undefined;
  /** What no run can test, because the scenario is too short. */
  readonly outOfReach: readonly PartOutcome[];
}

/** Names what two campaigns do not have in common. Paths may differ, because shards run on several machines. */
export function differenceOf(one: Around | undefined, other: Around | undefined): string | undefined {
  const differs = (part: (around: Around) => unknown): boolean =>
    JSON.stringify(one && part(one)) !== JSON.stringify(other && part(other));
  if (differs(({ hash }) => hash)) return 'another scenario, --config or --release';
  if (differs(({ draws }) => draws.java)) return 'other classes or another JDK';
  if (differs(({ draws }) => draws)) return 'another --calm or other session timeouts';
  return differs(({ allowsKnown }) => allowsKnown) ? 'another --allow-known' : undefined;
}

/** A failure file has a copy of its scenario, and says nothing about any other. So each scenario has its own folder. */
export const failuresFolder = ({ failures, around }: CampaignOptions): string =>
  around === undefined ? failures : join(failures, around.hash);

/** Such a failure does not fail the campaign, and is neither shrunk nor saved. */
export const isAllowed = ({ libraryDefect }: Attribution, around: Around | undefined): boolean =>
  libraryDefect !== undefined && around?.allowsKnown === true;

/** What one or more runs have shown besides their failures. `index` is the lowest of their numbers. */
export interface Tested {
  readonly index: number;
  /** A part is `notTested` if none of the runs has tested it. */
  readonly parts: readonly PartOutcome[];
  readonly uncontrolled: readonly UncontrolledCall[];
}

export function joinTested(one: Tested | undefined, other: Tested | undefined): Tested | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  if (other.index < one.index) return joinTested(other, one);
  const never = new NeverTested();
  for (const { parts } of [one, other]) never.add(parts);
  const uncontrolled = distinctCalls([...one.uncontrolled, ...other.uncontrolled]);
  // The evidence of failures is elsewhere. Here it would depend on the order in which runs end.
  const parts = never.summary.map((part): PartOutcome => {
    if (part.outcome === 'held')
      return { kind: part.kind, name: part.name, ...held('a run has tested it', { count: 1 }) };
    return part.outcome === 'failed' ? { ...part, why: 'a run has failed' } : part;
  });
  return { index: one.index, parts, uncontrolled };
}
