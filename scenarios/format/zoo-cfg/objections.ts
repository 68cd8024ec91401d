/** Tells the warnings with which a configuration fails from those that are only advice. */
import { type CauseId, CAUSES } from '../../../sim/model/catalogues/causes.ts';
import { type UnknownVersion } from '../../../protocol/release/unknown-releases.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { Objection, Problem } from '../../io/problem.ts';

/** With these causes, real servers do not all run together, although simulated ones do. */
const NOT_SIMULATED: ReadonlySet<CauseId> = new Set([
  'sharedPort',
  'sharedDataDir',
  'sharedLogDir',
  'membersDiffer',
  'missingMembers',
  'separateNetworks',
  'wrongId',
  'imageExits',
  'readOnlyRoot',
]);

/** With these causes, servers do not start, or can lose acknowledged writes. */
const FAILING: ReadonlySet<CauseId> = new Set([
  ...NOT_SIMULATED,
  'localAddress',
  'orderedStart',
  'unpublished',
  'refusedProbe',
  'failingCheck',
  'twoQuorums',
  'soleQuorum',
  'noFsync',
  'temporaryData',
  'dataOnNode',
]);

export const failing = (name: string, warning: Problem): Problem => ({
  ...warning,
  objection: { outcome: 'failed', name },
});

/** Undefined for advice. */
export function objectionOf(warning: Problem): Objection | undefined {
  const { objection, cause, unread } = warning;
  if (unread !== undefined) return { outcome: 'notTested', name: unread };
  return objection ?? (cause && FAILING.has(cause) ? { outcome: 'failed', name: cause } : undefined);
}

/** With these causes, the servers start and serve, although they may go down later. */
const STILL_SERVING: ReadonlySet<CauseId> = new Set(['heapAboveLimit', 'membersDiffer']);

/**
 * Whether `check` fails with this warning because servers don't start or can't serve. Its other failures are about
 * servers that do run, but may lose writes or go down later.
 */
export function preventsService(warning: Problem): boolean {
  const { cause } = warning;
  const stillRuns = cause !== undefined && (CAUSES[cause].harm === 'dataLost' || STILL_SERVING.has(cause));
  return objectionOf(warning)?.outcome === 'failed' && !stillRuns;
}

/**
 * What a run of these files would leave out, each with the reason. A run itself shows known defects and weights
 * without a quorum, and reports the probes and the `otherLines` that it lacks. No run has a `healthcheck`.
 */
export function leftOutBy(warnings: readonly Problem[]): Pick<RunPlan, 'leftOut'> {
  const leftOut = new Map<string, string>();
  for (const warning of warnings) {
    const { cause, message, isOfOtherLines } = warning;
    const name = objectionOf(warning)?.name;
    if (name === undefined || isOfOtherLines || /^(weight|healthcheck)$|Probe$/.test(name)) continue;
    if (cause === undefined || NOT_SIMULATED.has(cause) || (cause === 'localAddress' && name === cause))
      leftOut.set(name, warning.unread === undefined ? message : 'Zabsim has not read it');
  }
  return leftOut.size === 0 ? {} : { leftOut: [...leftOut] };
}

/** The keys of a statement with which a team takes warnings upon itself. */
export interface Exceptions {
  /** Parts that were not read. */
  readonly harmless?: readonly string[] | undefined;
  /** The names of objections, and the causes of advice. */
  readonly accepts?: readonly string[] | undefined;
}

export function isAccepted(warning: Problem, { harmless = [], accepts = [] }: Exceptions = {}): boolean {
  const name = objectionOf(warning)?.name ?? warning.cause;
  return name !== undefined && (warning.unread === undefined ? accepts : harmless).includes(name);
}

/** The lines of a statement that has these exceptions. */
export function exceptionLines({ accepts = [], harmless = [] }: Exceptions): readonly string[] {
  const list = (key: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${key}:`, ...[...new Set(names)].map((name) => `  - ${name}`)];
  const quoted = harmless.map((part) => JSON.stringify(part));
  return [...list('accepts', accepts), ...list('harmless', quoted)];
}

/** What the warnings about a configuration show. */
export interface Review {
  readonly outcome: 'held' | Objection['outcome'];
  /** There is advice that the team has not accepted. */
  readonly hasDoubts: boolean;
  /** The lines of a statement with which the configuration would pass. */
  readonly toState: readonly string[];
  /** The warnings that are the reasons for these lines. */
  readonly reasons?: readonly Problem[];
  /** The versions that were asked about, and that Zabsim doesn't know. */
  readonly unknownReleases?: readonly UnknownVersion[];
}

/** With an unknown release, a configuration is "not tested" whatever was found, and no statement can accept that. */
export const withUnknownReleases = <Found extends Review>(
  review: Found,
  unknownReleases: readonly UnknownVersion[],
): Found =>
  unknownReleases.length === 0 ? review : { ...review, outcome: 'notTested', toState: [], unknownReleases };

/**
 * Decides whether a configuration passes. Its warnings count, and so does `found`, which is the harm that runs have
 * shown, such as lost writes.
 */
export function reviewOf(
  warnings: readonly Problem[],
  exceptions: Exceptions = {},
  found: readonly Objection[] = [],
): Review {
  const open = warnings.filter((one) => !isAccepted(one, exceptions));
  const harmless = open.flatMap((one) => one.unread ?? []);
  const objections = [
    ...open.flatMap((one) => (one.unread === undefined ? (objectionOf(one) ?? []) : [])),
    ...found.filter(({ name }) => !exceptions.accepts?.includes(name)),
  ];
  const toState = exceptionLines({ harmless, accepts: objections.map(({ name }) => name) });
  const hasFailed = objections.some(({ outcome }) => outcome === 'failed');
  return {
    outcome: hasFailed ? 'failed' : toState.length > 0 ? 'notTested' : 'held',
    hasDoubts: open.some((one) => objectionOf(one) === undefined && !one.isAssumption),
    toState,
    reasons: open.filter(objectionOf),
  };
}
