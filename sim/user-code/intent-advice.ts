import { typedLinesOf, withEvidence } from '../evidence/evidence-lines.ts';
import type { RunResult } from '../trace/result.ts';
import type { FunctionCode } from './function-code.ts';

/** Adds advice to each broken check on what the test could have stated, since its code may be right. */
export function withIntentAdvice(result: RunResult, advice: FunctionCode['adviceByCheck']): RunResult {
  if (advice.length === 0) return result;
  const promises = result.promises.map((promise) => {
    const text = advice.find(([check]) => check === promise.name)?.[1];
    if (promise.kept || text === undefined) return promise;
    return withEvidence(promise, [...typedLinesOf(promise), { kind: 'fact', text }]);
  });
  return { ...result, promises };
}
