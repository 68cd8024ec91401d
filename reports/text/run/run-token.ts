/** The line that repeats a failed run of `zabsim run` or of `simulate`. */
import { failuresOfRun, recordingOf } from '../../../scenarios/explain/replay/recording.ts';
import { writeToken } from '../../../scenarios/explain/replay/token.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { type Finding, subjectsOf } from '../findings/finding.ts';
import { type Repeat, repeatOfToken } from './reproduce.ts';
import type { RunRecord } from './run-record.ts';
import { option } from '../layout/shell-words.ts';

type Run = Pick<RunRecord, 'plan' | 'result' | 'real' | 'inputs'>;

/** PERF: a run may miss thousands of expectations, and JUnit has a token for each. */
const FACTS = new WeakMap<RunResult, ReturnType<typeof factsOf>>();

function factsOf({ plan, result }: Run) {
  const failures = failuresOfRun(result);
  const bySubject = new Map(failures.map((failure) => [failure.subject, failure]));
  return { first: failures[0], bySubject, recorded: recordingOf(plan, result) };
}

/** The command that repeats a failed run. Its token records the failure of `finding`, or else the run's first. */
export function repeatOfRun(run: Run, finding?: Finding): Repeat {
  const { plan, result, real, inputs } = run;
  const { first, bySubject, recorded } = FACTS.getOrInsertComputed(result, () => factsOf(run));
  const subject = finding && subjectsOf(finding).find((one) => bySubject.has(one));
  const { promise, rule } = bySubject.get(subject ?? '') ?? first ?? {};
  const isExact = real === undefined || real.isInLockstep;
  const fingerprint = isExact ? result.fingerprint : undefined;
  const code = real?.code ?? { java: plan.java?.recorded };
  const given = inputs?.() ?? { scenario: result.scenario, config: result.config, release: result.release };
  const token = writeToken({
    ...given,
    ownRelease: given.scenario && (given.ownRelease ?? plan.ownRelease ?? plan.release),
    recorded: { ...recorded, ...code, promise, rule, fingerprint },
  });
  // Each round in lockstep has its own timing, so the replay must run all rounds up to the one that failed.
  const rounds = option(
    '--rounds',
    real === undefined || real.number === 1 ? undefined : String(real.number),
  );
  const { classPath, maven } = result;
  return repeatOfToken({ token, fingerprint }, real?.options ?? { classPath, maven }, rounds);
}
