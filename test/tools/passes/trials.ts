/** Compares what Zabsim says about the runs of one seed with the truth. */
import { toKeepEveryPromise, toKeepPromise } from '../../../reports/api/matchers/matchers.ts';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { defined } from '../../../protocol/assert.ts';
import { randomFor } from '../../../scenarios/fuzz/generator/random-source.ts';
import { definitionOf, SIMULATED_KINDS, type FaultKind } from '../../../sim/model/catalogues/fault-kinds.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import type { ExpectationResult, RunResult } from '../../../sim/model/trace/result.ts';
import { simulateOnce } from '../../support/reports/simulate-once.ts';
import { CLAIMS, type Truth } from './claims.ts';
import { drawScenario, drawScenarioForCode, load, type Mapping, ms } from './draw.ts';
import { Facts } from './facts.ts';
import { MISTAKES } from './wrong-code.ts';

export interface Trial {
  /** A kind of expectation, or the name of a mistake in code. */
  readonly kind: string;
  readonly truth: Exclude<Truth, 'absent'> | 'excused';
  /** Whether Zabsim contradicts the truth. */
  readonly isWrong: boolean;
  readonly text: string;
  readonly scenario: Mapping;
  /** The fault under which the code has run. */
  readonly fault?: FaultKind;
}

/** Most outages end within this time after the scenario. One that does not has no upper bound. */
const LONGER_BY_MS = 4000;

function contradicts(result: ExpectationResult, truth: Truth): boolean {
  const hasHeld = result.met && !('notTested' in result);
  return { true: !hasHeld, absent: !result.met, false: result.met, nothing: hasHeld }[truth];
}

export function tryExpectations(
  seed: number,
  scenario = drawScenario(randomFor('passes', seed)),
): readonly Trial[] {
  const random = randomFor('passes/claims', seed);
  const plan = load(scenario);
  const facts = new Facts(plan, String(seed));
  const longerMs = plan.durationMs + LONGER_BY_MS;
  const longer = new Facts(load({ ...scenario, duration: ms(longerMs) }), String(seed), longerMs);
  const context = { random, facts, longer, ...random.oneOf(facts.clients) };
  const claims = Object.entries(CLAIMS).flatMap(([kind, write]) =>
    write(context).map(([truth, written]) => ({ kind, truth, written })),
  );
  return tryClaims(scenario, seed, claims);
}

/** A client that writes can't read stale data, so the claims about staleness get a run with one that only reads. */
export function tryStaleness(
  seed: number,
  drawn = drawScenario(randomFor('passes', seed)),
): readonly Trial[] {
  const random = randomFor('passes/staleness', seed);
  const reader = { servers: [`zk${1 + (seed % 3)}`], does: [{ every: '30ms', from: '1500ms', get: '/a' }] };
  const scenario = { ...drawn, clients: { ...(drawn.clients as Mapping), reader } };
  const facts = new Facts(load(scenario), String(seed));
  const context = { random, facts, longer: facts, ...defined(facts.clients.at(-1), 'the reader') };
  const claims = defined(CLAIMS.staleness, 'the claims about staleness')(context);
  return tryClaims(
    scenario,
    seed,
    claims.map(([truth, written]) => ({ kind: 'staleness', truth, written })),
  );
}

interface WrittenClaim {
  readonly kind: string;
  readonly truth: Truth;
  readonly written: Mapping;
}

function tryClaims(scenario: Mapping, seed: number, claims: readonly WrittenClaim[]): readonly Trial[] {
  const file = { ...scenario, expect: claims.map(({ written }) => written) };
  const { expectations } = runSimulation(load(file), String(seed));
  return claims.map(({ kind, truth, written }, index) => {
    const result = defined(expectations[index], 'the result of an expectation');
    return {
      kind,
      truth: truth === 'absent' ? 'true' : truth,
      isWrong: contradicts(result, truth),
      text: `${JSON.stringify(written)} gives ${JSON.stringify({ ...result, text: undefined })}`,
      scenario: file,
    };
  });
}

/** Whether a promise of ZooKeeper was contradicted after damage to data, and not later than the check. */
function isExcused({ promises, faults }: RunResult, check: string): boolean {
  const damagedMs = faults.find(({ kind }) => definitionOf(kind).harm === 'damagesData')?.atMs ?? Infinity;
  const failedMs = promises.find(({ name }) => name === check)?.atMs ?? -Infinity;
  return promises.some(
    ({ name, kept, atMs = Infinity }) => isPromise(name) && !kept && damagedMs <= atMs && atMs <= failedMs,
  );
}

/** Consecutive seeds go through all pairs of a fault and a mistake. */
export function tryCode(seed: number): Promise<readonly Trial[]> {
  const fault = defined(SIMULATED_KINDS[seed % SIMULATED_KINDS.length], 'a fault');
  const mistake = defined(MISTAKES[Math.floor(seed / SIMULATED_KINDS.length) % MISTAKES.length], 'a mistake');
  const scenario = drawScenarioForCode(randomFor('passes/code', seed), fault);
  return tryMistake(mistake, { scenario, fault, seed });
}

export async function tryMistake(
  { name, check, code }: (typeof MISTAKES)[number],
  { scenario, fault, seed }: { scenario: Mapping; fault: FaultKind; seed: number },
): Promise<readonly Trial[]> {
  let mistakes = 0;
  const result = await simulateOnce(load(scenario), { seed, ...code(() => `mistake ${++mistakes}`) });
  if (mistakes === 0 || !result.faults.some(({ kind }) => kind === fault)) return [];
  const passes =
    result.verdict === 'kept' ||
    toKeepEveryPromise.call({}, result).pass ||
    toKeepPromise.call({}, result, check).pass;
  const truth = isExcused(result, check) ? 'excused' : 'false';
  return [
    { kind: name, truth, isWrong: passes && truth === 'false', text: `under ${fault}`, scenario, fault },
  ];
}
