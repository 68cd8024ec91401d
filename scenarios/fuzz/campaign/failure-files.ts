import type { RecordedScenario } from './stored-fields.ts';
import { createHash } from 'node:crypto';
import { assert, defined } from '../../../protocol/assert.ts';
import type { RecordedPlan, RunPlan } from '../../../sim/model/plan/plan.ts';
import { isBroken } from '../../../sim/model/trace/result.ts';
import type { Files } from '../../io/node-files.ts';
import { runToEnd } from '../../io/run-to-end.ts';
import type { DefectExplanation } from '../../stored/failures.ts';
import type { CampaignSettings } from '../../stored/journal.ts';
import type { RunError } from './campaign-totals.ts';
import { needsJava, recordedCodeOf, type CampaignSubject, subjectOf } from './stored-fields.ts';
import type { ExplainedFailure, RecordedResult } from './worker-jobs.ts';
import { failuresIn } from '../../explain/replay/failures.ts';
import { joinPath } from '../../io/files.ts';
import { courseOf, ruleOf } from '../../explain/replay/recording.ts';
import { writeToken } from '../../explain/replay/token.ts';
import type { CampaignOptions } from './options.ts';

/** A run that breaks a promise, after its plan was shrunk. Without `result`, the plan is run once more. */
export interface FailureToSave extends Omit<ExplainedFailure, 'evidence' | 'rule'> {
  readonly seed: string;
  readonly promise: string;
  /** What the campaign tested. `foundBy` has the build that fails, which may be the baseline of a patch. */
  readonly foundOn?: CampaignSubject;
  /** The campaign, and the number of the run in it. */
  readonly foundBy: Pick<
    CampaignSettings,
    'seed' | 'profile' | 'strategy' | 'release' | keyof CampaignSubject
  > & {
    readonly index: number;
  };
}

/** The run that a file holds. `evidence` is that of the shrunk plan. */
type SavedRun =
  | { readonly failure: FailureToSave; readonly evidence: readonly string[] }
  | ({ readonly error: RunError; readonly description: string } & CampaignSubject);

/** Returns the lines of the comment at the top of the file at `path`. */
export type FileHeader = (run: SavedRun, path: string) => readonly string[];

export interface RunFolder {
  readonly files: Files;
  readonly path: string;
  readonly header: FileHeader | undefined;
}

/** A failure as its file and its repeat token record it. `evidence` is that of the shrunk plan. */
interface RecordedFailure {
  readonly plan: RunPlan & { readonly recorded: RecordedPlan };
  readonly evidence: readonly string[];
}

export async function recordFailure(
  failure: FailureToSave,
  scenario?: RecordedScenario,
): Promise<RecordedFailure> {
  const { seed, promise } = failure;
  const result = failure.result ?? (await runAgain(failure));
  const { promises, version, build } = result;
  const broken = promises.find((each) => each.name === promise && isBroken(each));
  assert(broken !== undefined, `the failure that is saved does not break ${promise} with seed ${seed}`);
  const { evidence = [] } = broken;
  const { fingerprint, struck } = courseOf(failure.plan, result);
  const code = recordedCodeOf(failure.foundBy);
  const plan = {
    ...failure.plan,
    // The name of a check, such as `atEnd`, may be invalid as the name of a scenario.
    name:
      promise
        .toLowerCase()
        .match(/[a-z\d]+/g)
        ?.join('-') ?? 'failure',
    // Faults without effect are not reported: the fuzzer may add such faults, and the file does not mark them.
    idleFaults: undefined,
    description: `Breaks ${promise}: ${evidence[0] ?? 'without evidence'}.`,
    recorded: {
      seed,
      promise,
      rule: ruleOf(broken),
      struck,
      version,
      build,
      fingerprint,
      ...scenario,
      ...code,
    },
  };
  return { plan, evidence };
}

/** The token that repeats a recorded run without its file. */
export async function tokenOf(
  plan: RecordedFailure['plan'],
  { inputsOf }: Pick<CampaignOptions, 'inputsOf'>,
): Promise<Pick<DefectExplanation, 'token' | 'fingerprint'>> {
  const { generatedInputs } = await import('../../explain/replay/token-plan.ts');
  const { recorded } = plan;
  const token = writeToken({ ...(inputsOf ?? generatedInputs)(plan), recorded });
  return { token, fingerprint: recorded.fingerprint };
}

/**
 * Writes a failure as a scenario file that records its run: `FOLDER/<hash>-<promise>.yaml`. The same failure
 * always gets the same name, and another failure is never overwritten.
 */
export async function saveFailure(
  folder: RunFolder,
  failure: FailureToSave,
  recorded?: RecordedFailure,
): Promise<string> {
  const { plan, evidence } = recorded ?? (await recordFailure(failure));
  return writePlan(folder, plan, { failure, evidence });
}

async function runAgain({ plan, seed }: FailureToSave): Promise<RecordedResult> {
  // Failures are also saved after the campaign was aborted, so this run has a signal that never aborts.
  const { signal } = new AbortController();
  const result = await runToEnd({ scenario: plan.name, plan, seed, options: { slices: false } }, signal);
  assert(result !== undefined, 'the run has no result');
  return { ...result, promises: failuresIn(result) };
}

const ERROR_PLANS = {
  threw: { name: 'threw', description: 'A generated run that failed an assertion of Zabsim.' },
  hung: { name: 'hung', description: 'A generated run that did not end.' },
  outOfMemory: { name: 'out-of-memory', description: 'A generated run that used too much memory.' },
} as const;

/** Writes the plan of a run without a verdict as a scenario file: `FOLDER/<hash>-<kind>.yaml`. */
export function saveRunError(
  folder: RunFolder,
  error: RunError,
  drawn: RunPlan,
  subject: CampaignSubject = {},
): Promise<string> {
  const { name, description: simulated } = ERROR_PLANS[error.kind];
  const description = needsJava(subject) ? 'A generated run that ended with an error.' : simulated;
  return writePlan(folder, { ...drawn, name, description }, { error, description, ...subjectOf(subject) });
}

/** The name of a file has eight digits of its hash, and more only if another file has that name. */
const HASH_LENGTHS = [8, 16, 64];

async function writePlan(
  { files, path: folder, header }: RunFolder,
  plan: RunPlan,
  run: SavedRun,
): Promise<string> {
  const { writeScenario } = await import('../../format/scenario.ts');
  const body = writeScenario(plan, '', 'brief');
  const hash = createHash('sha256').update(body).digest('hex');
  const paths = HASH_LENGTHS.map((length) => joinPath(folder, `${hash.slice(0, length)}-${plan.name}.yaml`));
  // A path can be used if it has no file yet, or if its file holds this plan: the file has the plan's whole hash, or is
  // a truncated copy.
  const isFree = (path: string): boolean => {
    const text = files.read(path);
    return text === undefined || text.includes(hash) || isBeginningOf(body, text);
  };
  const path = defined(paths.find(isFree) ?? paths.at(-1), 'a path');
  const old = files.read(path);
  // The file of the same failure is kept, because the user may have edited it, unless it is only cut off.
  if (old !== undefined && !isBeginningOf(body, old)) return path;
  const comment = [...(header?.(run, path) ?? []), `Hash of the scenario: ${hash}`].join('\n');
  files.write(path, writeScenario(plan, comment, 'brief'));
  return path;
}

/** Whether a file has nothing after its header but a part of this body. */
function isBeginningOf(body: string, text: string): boolean {
  const rest = text.replaceAll('\r\n', '\n').replace(/^(?:#.*(?:\n|$))*/, '');
  return rest.length < body.length && body.startsWith(rest);
}
