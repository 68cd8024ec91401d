/** What a failure file or a token records of a failed run, and whether another run has the same failure and faults. */
import { textKey } from '../../../sim/kernel/keyed-draws.ts';
import type { RecordedPlan, RunPlan } from '../../../sim/model/plan/plan.ts';
import { harmIn } from '../../../sim/model/trace/outcome.ts';
import {
  type FaultResult,
  failsItsRun,
  type PromiseResult,
  type RunResult,
  stateOfPromise,
} from '../../../sim/model/trace/result.ts';
import { EXPECTATION, expectationIn } from './failures.ts';

/** The stored name of a failure without a promise or an expectation: unexpected harm, or something not shown. */
export const STRICT = 'strict';
/** The rule that is recorded with that name if the run has failed only for a doubt, under `--strict`. */
export const DOUBT = 'doubt';
/** The rule that is recorded for a promise that could not be judged, which also fails a run. */
export const NOT_JUDGED = 'not-judged';

export type RecordedFailure = Pick<RecordedPlan, 'promise' | 'rule'>;

/** `subject` is the name of the promise, or the text of the expectation. */
export type RunFailure = RecordedFailure & { readonly promise: string; readonly subject: string };

/** A hash of four hex digits, which keeps a token short. It only has to tell the few texts of one run apart. */
function digestOf(text: string): string {
  const key = textKey(text);
  return ((key ^ (key >>> 16)) & 0xffff).toString(16).padStart(4, '0');
}

/** The rule that is recorded for a failure of a campaign. */
export function ruleOf({ rule, shape = '' }: Pick<PromiseResult, 'rule' | 'shape'>): string | undefined {
  const expectation = expectationIn({ shape });
  return expectation === undefined ? rule : digestOf(expectation);
}

/** Every reason for which the run has failed. */
export function failuresOfRun(result: RunResult): readonly RunFailure[] {
  const { promises, expectations, outcomes, notShown, failsStrict } = result;
  return [
    ...promises.filter(failsItsRun).map(({ name, rule }) => ({ promise: name, rule, subject: name })),
    ...expectations
      .filter(({ met }) => !met)
      .map(({ text }) => ({ promise: EXPECTATION, rule: digestOf(text), subject: text })),
    ...promises
      .filter((promise) => stateOfPromise(promise) === 'unknown')
      .map(({ name }) => ({ promise: name, rule: NOT_JUDGED, subject: name })),
    ...(notShown === true || harmIn(outcomes).length > 0 ? [{ promise: STRICT, subject: STRICT }] : []),
    ...(failsStrict === true ? [{ promise: STRICT, rule: DOUBT, subject: STRICT }] : []),
  ];
}

/** The recorded failure in this run, if any. If no rule is recorded, any rule of the promise matches. */
export function sameFailureIn(result: RunResult, { promise, rule }: RecordedFailure): RunFailure | undefined {
  // Among many seeds, a run can fail for a warning. Replayed alone, it fails first for what it didn't test.
  const isAnyRule = rule === undefined || (rule === DOUBT && result.notShown === true);
  return failuresOfRun(result).find(
    (failure) =>
      failure.promise === promise && (isAnyRule ? failure.rule !== NOT_JUDGED : failure.rule === rule),
  );
}

/** Whether the run could have had the recorded failure, and has kept its promise or met its expectation. */
export function hasHeld(
  { outcomes, outcome: ofRun }: RunResult,
  { promise, rule }: RecordedFailure,
): boolean {
  if (promise === STRICT) return ofRun === 'held';
  const parts = outcomes.filter(({ kind, name }) =>
    promise === EXPECTATION
      ? kind === 'expectation' && (rule === undefined || digestOf(name) === rule)
      : name === promise,
  );
  // A section that only one client entered counts too: the client that wrongly entered in the failure is now kept out.
  return parts.some(({ outcome, lacks }) => outcome === 'held' || lacks === 'rival');
}

/** Identifies a fault by its text and its trigger. All repetitions of a repeated fault have the same digest. */
const digestOfFault = ({ text, cause }: FaultResult): string =>
  digestOf(`${text} ${cause.replace(/^every, .*/, 'every')}`);

/** The entries of the timeline that have found a target. `heal` needs none. */
function struckFaults({ timeline }: RunPlan, { faults }: Pick<RunResult, 'faults'>): readonly FaultResult[] {
  const texts = new Set(timeline.map(({ text }) => text));
  return faults.filter(({ text, kind, struck }) => texts.has(text) && (struck.length > 0 || kind === 'heal'));
}

/** The fingerprint and the faults of a run. It is plain data, so that a worker can send it. */
export interface Course {
  readonly fingerprint: string;
  /** The digests of the faults that have hit a process. */
  readonly struck: readonly string[];
  /** The texts of the other faults of the timeline. */
  readonly idle: readonly string[];
}

export function courseOf(plan: RunPlan, result: Pick<RunResult, 'faults' | 'fingerprint'>): Course {
  const struck = struckFaults(plan, result);
  const texts = new Set(struck.map(({ text }) => text));
  return {
    fingerprint: result.fingerprint,
    struck: [...new Set(struck.map(digestOfFault))],
    idle: [...new Set(plan.timeline.map(({ text }) => text))].filter((text) => !texts.has(text)),
  };
}

/** Whether all recorded faults have hit a process. If none are recorded, every fault of the timeline must have. */
export const hasStruck = ({ struck, idle }: Course, recorded: Pick<RecordedPlan, 'struck'>): boolean =>
  recorded.struck?.every((digest) => struck.includes(digest)) ?? idle.length === 0;

/** The texts of the faults that have hit no process in any of these runs. */
export const idleInAll = ([first, ...others]: readonly Course[]): readonly string[] =>
  (first?.idle ?? []).filter((text) => others.every(({ idle }) => idle.includes(text)));

/** What a file or a token records of a run. `failure` is missing if a test's own assertion has failed. */
export function recordingOf(plan: RunPlan, result: RunResult, failure?: RecordedFailure): RecordedPlan {
  const { seed, version, build, fingerprint } = result;
  const { struck } = courseOf(plan, result);
  return { seed, promise: failure?.promise, rule: failure?.rule, struck, version, build, fingerprint };
}
