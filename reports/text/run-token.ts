/** The line that repeats a failed run of `zabsim run` or of `simulate`. */
import { failuresOfRun, recordingOf } from '../../scenarios/explain/replay/recording.ts';
import { writeToken } from '../../scenarios/explain/replay/token.ts';
import { type Finding, subjectsOf } from './findings/finding.ts';
import { type Repeat, repeatOfToken } from './reproduce.ts';
import type { RunRecord } from './run-record.ts';
import { option } from './shell-words.ts';

type Run = Pick<RunRecord, 'plan' | 'result' | 'real' | 'inputs'>;

/** A run may have several failures. The token records the one that `finding` tells, or else the first. */
export function repeatOfRun({ plan, result, real, inputs }: Run, finding?: Finding): Repeat {
  const failures = failuresOfRun(result);
  const subjects = finding === undefined ? [] : subjectsOf(finding);
  const [failure = failures[0]] = subjects.flatMap((wanted) =>
    failures.filter(({ subject }) => subject === wanted),
  );
  const isExact = real === undefined || real.lockstep !== undefined;
  const fingerprint = isExact ? result.fingerprint : undefined;
  const code = real?.code ?? { java: plan.java?.recorded };
  const token = writeToken({
    ...(inputs?.() ?? { scenario: result.scenario, config: result.config, release: result.release }),
    recorded: { ...recordingOf(plan, result, failure), ...code, fingerprint },
  });
  // A round in lockstep has other timing than the rounds before it, so the replay has to get as far.
  const rounds = option(
    '--rounds',
    real === undefined || real.number === 1 ? undefined : String(real.number),
  );
  const { classPath, maven } = result;
  return repeatOfToken({ token, fingerprint }, real?.options ?? { classPath, maven }, rounds);
}
