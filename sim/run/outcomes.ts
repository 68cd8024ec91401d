/** Decides for each promise, expectation, fault and client of a run whether it held, failed or was not tested. */
import { isBuiltIn, isPromise } from '../judge/checkers/promise-names.ts';
import { unknownVersionsOf } from '../model/plan/plan-release.ts';
import { groupBy } from '../kernel/groups.ts';
import { counted, cutList, duration } from '../kernel/numbers.ts';
import { clockTime, fromMs } from '../kernel/time.ts';
import { leastTested } from '../model/trace/subjects.ts';
import type { ClientPlan } from '../model/plan/client-plan.ts';
import { hasJava } from '../model/plan/java-clients.ts';
import { REQUESTS_OF } from '../model/catalogues/operations.ts';
import { allProbes, type Expectation, type RunPlan } from '../model/plan/plan.ts';
import { ALL_WRITES } from '../model/plan/steps.ts';
import { traitsOf } from '../model/plan/server-traits.ts';
import { IDLE_REASONS, type IdleReason, IN_PLACE } from '../model/trace/idle-fault.ts';
import type { Liveness } from '../model/trace/liveness.ts';
import {
  type Decision,
  failed,
  held,
  notTested,
  type PartOutcome,
  releasePart,
  worstOutcome,
} from '../model/trace/outcome.ts';
import type { FaultResult, PromiseResult, RunResult } from '../model/trace/result.ts';
import { leftOut } from './left-out.ts';
import { unexpectedHarm } from './unexpected-harm.ts';
import { type FaultEffects, weaknessOf } from './weak-faults.ts';

/** The facts about a run that the decisions need, and that are not in its result. */
export interface RunFacts {
  /** In the order of the plan. */
  readonly expectations?: readonly PartOutcome[];
  /** The steps of clients that a person has written. */
  readonly steps?: readonly PartOutcome[];
  /** How many writes were refused as the scenario intends. See `JudgedSteps`. */
  readonly needlessWrites?: number;
  /** The texts of the faults that a person has written. */
  readonly faults?: readonly string[];
  /** When the clients' first write succeeded in the fault phase, and how many writes they had invoked until then. */
  readonly writes?: { readonly invoked: number; readonly succeededMs: number | undefined };
  /** The clients whose code has run. */
  readonly withCode?: readonly string[];
  /** The Java clients whose code has tested nothing, each with the reason. */
  readonly idleClients?: ReadonlyMap<string, string> | undefined;
  /** The clients whose name lookups could have changed the run, but were not simulated. */
  readonly unmodelledNames?: readonly PartOutcome[];
  /** The defects and limits by which real servers may fail in this run, and that are not simulated. */
  readonly risks?: readonly PartOutcome[] | undefined;
  /** How often each assertion that Java code waits for has held, by the place of the wait. */
  readonly awaitedAssertions?: ReadonlyMap<string, number> | undefined;
  /** The checks whose API functions the user's code refers to, whether or not the run has reached those calls. */
  readonly usedPromises?: readonly string[];
}

type Judged = FaultEffects &
  Pick<RunResult, 'promises' | 'liveness' | 'splitBrains' | 'idleFaults' | 'rollouts' | 'blockedStart'>;

/** All outcomes of a run, and the worst of them. Promises come first, then expectations, in the result's order. */
export function outcomesOf(
  plan: RunPlan,
  result: Judged,
  facts: RunFacts,
): Pick<RunResult, 'outcome' | 'outcomes'> {
  const code = codeParts(plan, facts);
  const programs = code.filter(({ outcome }) => outcome === 'held').length;
  const outcomes = [
    ...result.promises.map((promise) =>
      isBlindToJava(plan, promise)
        ? NO_PROOF_OF_HANGS
        : promisePart(
            plan.control === undefined ? promise : withMessageFirst(promise),
            result.liveness,
            facts,
            programs,
          ),
    ),
    ...(facts.expectations ?? []),
    ...unwatchedFaultParts(plan, result, facts),
    ...faultParts(result, facts).map((part) => withWeakness(part, plan, result)),
    ...code,
    ...(facts.unmodelledNames ?? []),
    ...[...(facts.awaitedAssertions ?? [])].map(waitPart),
    ...(facts.steps ?? []),
    ...writeParts(plan, facts),
    ...emptyScenarioParts(plan, result, facts),
    ...unexpectedHarm(plan, result),
    ...unreadProbeParts(plan),
    ...settingParts(plan),
    ...(facts.risks ?? []),
    ...unknownVersionsOf(plan).map(releasePart),
  ].map((part) => (isOnlyMeans(plan, part) ? ({ ...part, remark: true } as const) : part));
  return { outcome: worstOutcome(outcomes), outcomes };
}

/**
 * In the scenario of a known defect, steps and faults only provoke the defect. Without the defect they may come to
 * nothing, as when the write that it loses is never acknowledged. On real servers, a fault may also miss because their
 * timing differs, and the run then has not tried the defect.
 */
const isOnlyMeans = ({ history, real }: RunPlan, { kind, outcome }: PartOutcome): boolean =>
  history !== undefined &&
  outcome === 'notTested' &&
  (kind === 'clients' || (kind === 'fault' && real === undefined));

// ------------------------------------------------------------------------------------------------ promises

const NOTHING_CHECKED: Readonly<Record<string, string>> = {
  'mutual-exclusion': 'no client entered a section',
  'rising-tokens': 'no client used a token',
  'deadlines-met': 'no client set a deadline',
  'only-once': 'no client called `once`',
};

const COULD_NOT_BREAK = 'nothing in this run could have broken it';

/** User code passes these checks just by running, so they count as tested even if `checked` is 0. */
const KEPT_BY_RUNNING: readonly string[] = ['code-progresses', 'code-survives'];

/** Decides a promise that nothing has contradicted. `programs` is the number of clients whose user code has run. */
export function decideKept(promise: PromiseResult, liveness: Liveness, programs = 0): Decision {
  const { name, checked, witness = `checked ${counted(checked, 'time')}` } = promise;
  if (promise.notTested !== undefined) return notTested(promise.notTested);
  if (name === 'liveness') return recovered(liveness);
  if (checked > 0) return held(witness, { count: checked });
  if (!isBuiltIn(name)) return notTested('no client reported anything');
  if (!KEPT_BY_RUNNING.includes(name)) return notTested(NOTHING_CHECKED[name] ?? COULD_NOT_BREAK);
  if (programs === 0) return notTested('no code has run');
  return held(`the code of ${counted(programs, 'client')} has run`, { count: programs });
}

/** Decides `liveness`. It has held if the settling probe's write was answered. */
export function recovered({ atMs, excuse = COULD_NOT_BREAK }: Liveness): Decision {
  if (atMs === undefined) return notTested(excuse);
  return held(`a write was answered at ${clockTime(fromMs(atMs))}, after all faults had ended`, {
    count: 1,
    atMs,
  });
}

/**
 * Whether this is a passed `code-progresses` in a run with Java code. That proves nothing: any thread or timer of a JVM
 * might end a wait, so only a deadline shows a hang.
 */
function isBlindToJava(plan: RunPlan, { name, kept }: PromiseResult): boolean {
  if (name !== NO_PROOF_OF_HANGS.name) return false;
  return kept && hasJava(plan);
}

const NO_PROOF_OF_HANGS: PartOutcome = {
  kind: 'check',
  name: 'code-progresses',
  ...notTested('only Sim.within finds a hang of Java code'),
  remark: true,
};

/**
 * Makes the message the evidence. Of a run that breaks something on purpose, only the outcomes are read, and they must
 * show whether the user's code crashed.
 */
const withMessageFirst = (promise: PromiseResult): PromiseResult =>
  promise.message === undefined ? promise : { ...promise, evidence: [promise.message] };

function promisePart(
  promise: PromiseResult,
  liveness: Liveness,
  facts: RunFacts,
  programs: number,
): PartOutcome {
  const { name, subjects } = promise;
  // A Java program that has ended without doing anything has not tested `code-survives`.
  const isIdle = name === 'code-survives' && Boolean(facts.idleClients?.size);
  const shown = isIdle ? { ...promise, checked: 0 } : promise;
  const decision = promise.kept ? decideKept(shown, liveness, programs) : decideNotKept(promise);
  const part = {
    kind: isPromise(name) ? 'promise' : 'check',
    name,
    ...decision,
    ...(subjects && { subjects }),
  } as const;
  if (decision.outcome !== 'notTested') return part;
  if (promise.lacks !== undefined) return { ...part, lacks: promise.lacks };
  return isAskedFor(promise, facts) ? part : { ...part, remark: true };
}

function decideNotKept({ unknown, voidedBy, evidence, isExpected }: PromiseResult): Decision {
  if (isExpected) return notTested('it is broken, as the scenario expects');
  if (voidedBy !== undefined) return notTested(`not promised after ${voidedBy}`);
  if (unknown !== undefined) return failed(`not judged: ${unknown}`);
  return failed(evidence?.[0] ?? 'it is broken');
}

/** Whether the user wants this promise tested. Every run has all promises, and most runs are about a few of them. */
function isAskedFor(promise: PromiseResult, { usedPromises }: RunFacts): boolean {
  if (promise.notTested !== undefined) return leastTested(promise.subjects ?? [])?.remark === undefined;
  if (isPromise(promise.name)) return false;
  if (!promise.kept) return true;
  if (!isBuiltIn(promise.name)) return true;
  return usedPromises?.includes(promise.name) === true;
}

// ------------------------------------------------------------------------------------------------ faults

const MAX_TARGETS = 3;

/** The outcome of each written fault. Of entries with the same text, the last are taken as those without effect. */
function faultParts(
  { faults, idleFaults = [] }: Judged,
  { faults: written = [] }: RunFacts,
): readonly PartOutcome[] {
  const reasons = new Map<string, IdleReason[]>();
  for (const { text, why } of idleFaults) reasons.getOrInsertComputed(text, () => []).push(why);
  const injections = groupBy(faults, ({ text }) => text);
  return written
    .toReversed()
    .map((name) => faultPart(name, reasons.get(name)?.pop(), injections.get(name)))
    .reverse();
}

const withWeakness = (part: PartOutcome, plan: RunPlan, result: Judged): PartOutcome =>
  part.outcome === 'held' ? { ...part, ...weaknessOf(part.name, plan, result) } : part;

/** The time from which an expectation sees nothing more. */
function endOf(expectation: Expectation): number {
  if ('untilMs' in expectation) return expectation.untilMs;
  return ('atMs' in expectation ? expectation.atMs : undefined) ?? Infinity;
}

/** One expectation may be about the time before the faults. If all are, the scenario expects nothing of its faults. */
function unwatchedFaultParts(
  { expectations, timeline }: RunPlan,
  { faults }: Judged,
  { faults: written = [] }: RunFacts,
): readonly PartOutcome[] {
  const first = faults.find(({ text }) => written.includes(text));
  if (first === undefined || expectations.length === 0) return [];
  // If a fault waits for an event, an early expectation may say that it does not come too soon.
  if (timeline.some(({ trigger }) => trigger.kind === 'when')) return [];
  if (expectations.some((one) => endOf(one) >= first.atMs)) return [];
  const why = `every expectation ends before the first fault, at ${duration(first.atMs)}`;
  return [{ kind: 'clients', name: 'what the faults do', isUnwatched: true, ...notTested(why) }];
}

function faultPart(
  name: string,
  whyIdle: IdleReason | undefined,
  injections: readonly FaultResult[] = [],
): PartOutcome {
  const part = { kind: 'fault', name } as const;
  if (whyIdle !== undefined && !IN_PLACE.includes(whyIdle))
    return { ...part, ...notTested(IDLE_REASONS[whyIdle]) };
  const [first] = injections;
  // Only a `heal` gets here: it need not have an effect, so it is not in `idleFaults` if it was never injected.
  if (first === undefined) return { ...part, ...notTested(IDLE_REASONS.neverDue), remark: true };
  const { atMs, struck } = first;
  const count = injections.length;
  const what = struck.length === 0 ? 'it came' : `it hit ${cutList(struck, MAX_TARGETS)}`;
  const again = count === 1 ? '' : `, the first of ${counted(count, 'time')}`;
  const injected = held(`${what} at ${duration(atMs)}${again}`, { count, atMs });
  return { ...part, ...injected, ...(whyIdle && { doubt: IDLE_REASONS[whyIdle] }) };
}

// ------------------------------------------------------------------------------------------------ clients

const codeParts = ({ clients }: RunPlan, facts: RunFacts): readonly PartOutcome[] =>
  clients
    .filter(({ code }) => code !== undefined)
    .map((client) => ({ kind: 'clients', name: `the code of ${client.name}`, ...decideCode(client, facts) }));

/** Decides whether a client's user code has run, either live or as the actions that the plan has recorded. */
function decideCode({ name, code = [], java }: ClientPlan, facts: RunFacts): Decision {
  const whyIdle = facts.idleClients?.get(name);
  if (whyIdle !== undefined) return notTested(whyIdle);
  if (code.length > 0 || facts.withCode?.includes(name) === true) return held('it has run', { count: 1 });
  if (java !== undefined) return notTested('Java code runs only with --class-path');
  return notTested('the plan is for code, but `clients` has none for it');
}

/** The outcome of a wait for an assertion. Failures during the wait are normal, so only a success tests anything. */
function waitPart([place, count]: readonly [string, number]): PartOutcome {
  const part = { kind: 'clients', name: `the wait at ${place}` } as const;
  if (count === 0) return { ...part, ...notTested('its assertion never held') };
  return { ...part, ...held(`it succeeded ${counted(count, 'time')}`, { count }) };
}

function writeParts({ expectations }: RunPlan, { writes, needlessWrites }: RunFacts): readonly PartOutcome[] {
  if (writes === undefined || writes.invoked === 0) return [];
  const { invoked, succeededMs: atMs } = writes;
  const part = { kind: 'clients', name: ALL_WRITES } as const;
  if (atMs !== undefined)
    return [{ ...part, ...held(`the first succeeded at ${duration(atMs)}`, { count: 1, atMs }) }];
  const tried = `they tried ${counted(invoked, 'write')}, and none was acknowledged`;
  if (invoked !== needlessWrites && !expectations.some(expectsFailedWrites))
    return [{ ...part, ...notTested(tried) }];
  return [{ ...part, ...held(`${tried}, as expected`, { count: invoked }) }];
}

/** Reports a written scenario that only starts servers as not tested, unless a campaign has added faults. */
function emptyScenarioParts(plan: RunPlan, { faults }: Judged, facts: RunFacts): readonly PartOutcome[] {
  if (plan.idleFaults === undefined) return [];
  // Probes, lookups and absent servers can each hinder the start, which is then the test.
  if ((plan.supervisor ?? plan.dns ?? plan.startLater) !== undefined) return [];
  if ([plan.clients, plan.expectations, facts.faults ?? []].some(({ length }) => length > 0)) return [];
  const part = { kind: 'clients', name: 'the scenario' } as const;
  const count = faults.length;
  if (count === 0) return [{ ...part, ...notTested('it has no `clients`, `timeline` or `expect`') }];
  return [{ ...part, ...held(`the campaign has added ${counted(count, 'fault')}`, { count }) }];
}

const WRITES: ReadonlySet<string> = new Set(REQUESTS_OF.get('writes'));

function expectsFailedWrites(expectation: Expectation): boolean {
  if (expectation.kind !== 'answers') return false;
  if (!expectation.ops.some((op) => WRITES.has(op))) return false;
  return expectation.result === 'ok' ? expectation.max === 0 : expectation.min > 0;
}

// -------------------------------------------------------------------------------- what is not simulated

/** Reports each health probe that is not simulated, because it might have killed a server or held one back. */
function unreadProbeParts(plan: RunPlan): readonly PartOutcome[] {
  const names = new Set(allProbes(plan).flatMap(({ unread = [] }) => unread));
  return [...names].flatMap((name) => leftOut(plan, { kind: 'probe', name }, 'Zabsim has not read it'));
}

/** Reports each setting that could change the result, and that the run has left out. */
export const settingParts = (plan: RunPlan): readonly PartOutcome[] =>
  [...traitsOf(plan).unmetSettings, ...(plan.leftOut ?? [])].flatMap(([name, why]) =>
    leftOut(plan, { kind: 'setting', name }, why),
  );
