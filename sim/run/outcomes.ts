/** Decides whether each part of a run has held, has failed or was not tested. No output decides that again. */
import { getOrAdd } from '../kernel/get-or-add.ts';
import { isBuiltIn, isPromise } from '../checkers/promise-names.ts';
import { counted } from '../kernel/numbers.ts';
import type { ClientPlan } from '../plan/client-plan.ts';
import { hasJava } from '../plan/java-clients.ts';
import type { Expectation, RunPlan } from '../plan/plan.ts';
import { HARMS, worstOf } from '../trace/harm.ts';
import { IDLE_REASONS } from '../trace/idle-fault.ts';
import type { Liveness } from '../trace/liveness.ts';
import { type PartOutcome, untestedIn, worstOutcome } from '../trace/outcome.ts';
import type { ExpectationResult, PromiseResult, RunResult } from '../trace/result.ts';

/** What a run knows besides its result. */
export interface RunFacts {
  /** The texts of the faults that a person has written. */
  readonly faults?: readonly string[];
  /** Whether any write of a client has succeeded, and how many they had asked for until then. */
  readonly writes?: { readonly invoked: number; readonly haveSucceeded: boolean };
  /** The clients whose code has run. */
  readonly withCode?: readonly string[];
  /** The Java clients that have had no session. */
  readonly neverConnected?: ReadonlySet<string> | undefined;
  /** The promises whose functions that code uses, whether or not it came to call them. */
  readonly usedPromises?: readonly string[];
}

type Judged = Pick<RunResult, 'promises' | 'expectations' | 'liveness' | 'splitBrains' | 'idleFaults'>;
type Decision = Omit<PartOutcome, 'kind' | 'name'>;

const heldUnless = (why: string | undefined): Decision =>
  why === undefined ? { outcome: 'held' } : { outcome: 'notTested', why };

/** The promises come first and then the expectations, both in the order of the result. */
export function outcomesOf(
  plan: RunPlan,
  result: Judged,
  facts: RunFacts = {},
): Pick<RunResult, 'outcome' | 'outcomes'> {
  const outcomes = [
    ...result.promises.map((promise) =>
      isBlindToJava(plan, promise) ? NO_PROOF_OF_HANGS : promisePart(promise, result.liveness, facts),
    ),
    ...result.expectations.map(expectationPart),
    ...faultParts(result, facts),
    ...codeParts(plan, facts),
    ...writeParts(plan, facts),
    ...harmParts(plan, result),
  ];
  return { outcome: worstOutcome(outcomes), outcomes };
}

/**
 * The result under `--strict`. One run of many fails only for harm, because another run may test what this one has not.
 */
export function strictly(result: RunResult, { isOneOfMany }: { readonly isOneOfMany: boolean }): RunResult {
  const fails = untestedIn(result.outcomes).some(({ kind }) => kind === 'harm' || !isOneOfMany);
  return fails
    ? { ...result, verdict: result.verdict === 'kept' ? 'failed' : result.verdict, failsStrict: true }
    : result;
}

const NOTHING_CHECKED: Readonly<Record<string, string>> = {
  'mutual-exclusion': 'no client entered a section',
  'rising-tokens': 'no client used a token',
  'deadlines-met': 'no client set a deadline',
};

/** Code keeps these promises by running, so they need no comparison. */
const KEPT_BY_RUNNING: readonly string[] = ['code-progresses', 'code-survives'];

/** Why a promise that nothing has contradicted was not tested. Undefined if it was. */
export function whyUntested({ name, checked, notTested }: PromiseResult, end: Liveness): string | undefined {
  if (notTested !== undefined) return notTested;
  if (name === 'liveness' && end.excuse !== undefined) return end.excuse;
  if (name === 'liveness' ? end.live : checked > 0 || KEPT_BY_RUNNING.includes(name)) return undefined;
  if (!isBuiltIn(name)) return 'no client reported anything';
  return NOTHING_CHECKED[name] ?? 'nothing in this run could have broken it';
}

/** Any thread or timer of a Java process might end a wait, so nothing but a deadline proves a hang. */
const isBlindToJava = (plan: RunPlan, { name, kept }: PromiseResult): boolean =>
  name === NO_PROOF_OF_HANGS.name && kept && hasJava(plan);

const NO_PROOF_OF_HANGS: PartOutcome = {
  kind: 'check',
  name: 'code-progresses',
  outcome: 'notTested',
  why: 'only Sim.within finds a hang of Java code',
  remark: true,
};

function promisePart(promise: PromiseResult, end: Liveness, { usedPromises = [] }: RunFacts): PartOutcome {
  const { name, kept, unknown, voidedBy, notTested, evidence: [fact = 'it is broken'] = [] } = promise;
  const part = { kind: isPromise(name) ? 'promise' : 'check', name } as const;
  if (!kept && voidedBy === undefined)
    return { ...part, outcome: 'failed', why: unknown === undefined ? fact : `not judged: ${unknown}` };
  const why = voidedBy === undefined ? whyUntested(promise, end) : `not promised after ${voidedBy}`;
  const isAsked =
    notTested !== undefined ||
    (!isPromise(name) && (!kept || !isBuiltIn(name) || usedPromises.includes(name)));
  return { ...part, ...heldUnless(why), ...(why !== undefined && !isAsked && { remark: true }) };
}

const expectationPart = ({ text, met, seen = 'nothing', notTested }: ExpectationResult): PartOutcome => ({
  kind: 'expectation',
  name: text,
  ...(met ? heldUnless(notTested) : { outcome: 'failed', why: `seen instead: ${seen}` }),
});

/** Entries with the same text cannot be told apart, so the last of them count as the idle ones. */
function faultParts({ idleFaults = [] }: Judged, { faults = [] }: RunFacts): readonly PartOutcome[] {
  const reasons = new Map<string, string[]>();
  for (const { text, why } of idleFaults) getOrAdd(reasons, text, () => []).push(IDLE_REASONS[why]);
  return faults
    .toReversed()
    .map((name): PartOutcome => ({ kind: 'fault', name, ...heldUnless(reasons.get(name)?.pop()) }))
    .reverse();
}

const codeParts = ({ clients }: RunPlan, facts: RunFacts): readonly PartOutcome[] =>
  clients
    .filter(({ code }) => code !== undefined)
    .map((client) => ({
      kind: 'clients',
      name: `the code of ${client.name}`,
      ...heldUnless(whyIdle(client, facts)),
    }));

/** A plan for code has no actions for its clients yet. A recorded plan has them, and needs no code. */
function whyIdle({ name, code = [], java }: ClientPlan, facts: RunFacts): string | undefined {
  if (facts.neverConnected?.has(name) === true) return 'it never had a session';
  if (code.length > 0 || facts.withCode?.includes(name) === true) return undefined;
  return java === undefined
    ? 'the plan is for code, but `clients` has none for it'
    : 'Java code runs only with --class-path';
}

function writeParts({ expectations }: RunPlan, { writes }: RunFacts): readonly PartOutcome[] {
  if (writes === undefined || writes.invoked === 0) return [];
  const isVain = !writes.haveSucceeded && !expectations.some(expectsFailedWrites);
  const why = isVain ? `they tried ${counted(writes.invoked, 'write')} without success` : undefined;
  return [{ kind: 'clients', name: 'the writes of the clients', ...heldUnless(why) }];
}

const expectsFailedWrites = (one: Expectation): boolean =>
  one.kind === 'answers' && (one.result === 'ok' ? one.max === 0 : one.min > 0);

/** A scenario expects such harm by expecting a void promise. */
function harmParts({ expectations }: RunPlan, { promises, splitBrains }: Judged): readonly PartOutcome[] {
  if (expectations.some((one) => one.kind === 'promise' && one.is === 'void')) return [];
  const { harm = 'none', voidedBy = '' } =
    worstOf(promises.filter((one) => isPromise(one.name) && one.voidedBy && one.harm)) ?? {};
  const part = (name: string, why: string): PartOutcome => ({ kind: 'harm', name, ...heldUnless(why) });
  const name = harm === 'unknown' ? 'possible harm' : HARMS[harm];
  return [
    ...(splitBrains === undefined ? [] : [part('a split brain', 'several leaders could commit writes')]),
    ...(harm === 'none' ? [] : [part(name, `ZooKeeper does not promise to survive ${voidedBy}`)]),
  ];
}
