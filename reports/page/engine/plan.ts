import { overrideEdits } from '../../../scenarios/format/edits.ts';
import { orRefusal } from '../../../scenarios/format/load-result.ts';
import { typedFaultEdits } from '../../../scenarios/format/requested-faults.ts';
import { DISK } from '../../../scenarios/io/files.ts';
import { namedPath } from '../../../scenarios/format/library.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import type { Problem } from '../../../scenarios/io/problem.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RealRecording } from '../../../sim/model/plan/real-recording.ts';
import { problemsText } from '../../text/commands/problem-text.ts';
import type { RunRequest } from '../run-request.ts';
import { SERVER_KINDS } from '../addons.ts';

/** A cache of the last plan. `key` is its request as JSON. */
let last: { readonly key: string; readonly plan: RunPlan } | undefined;

/** Throws an error with all mistakes if the scenario or an added fault is wrong. */
export function requestedPlan(request: RunRequest): RunPlan {
  const key = JSON.stringify(request);
  if (last?.key !== key) last = { key, plan: readPlan(request) };
  return last.plan;
}

/** A scenario of the library keeps its path when a reader edits it, so that it still finds its zoo.cfg. */
export const pathOf = (scenario: string): string => namedPath(scenario) ?? scenario;

/** The scenario's text, without the faults that the user has added in the page. */
export const ownText = ({ scenario, text }: RunRequest): string => text ?? read(pathOf(scenario));

function readPlan(request: RunRequest): RunPlan {
  const { scenario, faults, real } = request;
  const release = real === undefined ? requestedRelease(request) : undefined;
  const loaded = orRefusal(() =>
    loadText(pathOf(scenario), ownText(request), DISK, [
      ...typedFaultEdits(faults),
      ...overrideEdits({ release }),
    ]),
  );
  if (!loaded.ok)
    throw new Error(
      faults.length > 0 ? faultProblem(loaded.problems) : problemsText(loaded.problems).trimEnd(),
    );
  if (real === undefined) return loaded.plan;
  const recording = JSON.parse(real.recording) as RealRecording;
  return { ...loaded.plan, real: { ...recording, kind: SERVER_KINDS[0] } };
}

/** The release that replaces that of the scenario. */
export function requestedRelease(request: RunRequest): string | undefined {
  const { release, defaultRelease, scenario } = request;
  if (release !== undefined || defaultRelease === undefined) return release;
  const loaded = loadText(pathOf(scenario), ownText(request));
  return loaded.ok && loaded.namedRelease === undefined ? defaultRelease : undefined;
}

/** The message for a wrong fault. It names no file or line, because the user has typed only the fault. */
const faultProblem = (problems: readonly Problem[]): string =>
  problems.map(({ message, expected }) => `${message}. Expected: ${expected}`).join('\n');

function read(path: string): string {
  const file = DISK.read(path);
  if (!file.ok) throw new Error(`there is no scenario ${path}: ${file.reason}`);
  return file.text;
}
