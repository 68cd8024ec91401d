/** The engine's functions for the page's tab "Scenario", in which the user edits the scenario's text. */
import { addFaults, releaseIn, setRelease } from '../../../scenarios/format/editing/change-text.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { mayHaveSecrets } from '../../../scenarios/format/stand-ins.ts';
import { isTape } from '../../../scenarios/format/tape/tape-lines.ts';
import type { FileReader } from '../../../scenarios/io/files.ts';
import { type Problem, toProblem } from '../../../scenarios/io/problem.ts';
import { tapeHeadIn } from '../../../scenarios/stored/tape.ts';
import type { RunRequest } from '../run-request.ts';
import { ownText, pathOf, requestedRelease } from './plan.ts';

export interface ShownText {
  readonly text: string;
  /** Whether the run replays real clients or servers. Such a recording does not fit an edited scenario. */
  readonly isRecording: boolean;
}

export interface CheckedText {
  readonly errors: readonly Problem[];
  readonly warnings: readonly Problem[];
  readonly release: string | undefined;
  /** The text for links, if the typed one may contain a secret. It gives the same run. */
  readonly shared?: string;
}

/** The text for the editor. It includes the request's release and added faults, so only the seed is missing. */
export function shownText(request: RunRequest): ShownText {
  const written = addFaults(ownText(request), request.faults);
  const release = requestedRelease(request);
  const text = release === undefined ? written : setRelease(written, release);
  if (!isTape(text)) return { text, isRecording: request.real !== undefined };
  return { text: tapeHeadIn(text.slice(0, text.indexOf('\n')))?.scenario ?? '', isRecording: true };
}

export function checkText(scenario: string, text: string): CheckedText {
  const path = pathOf(scenario);
  const loaded = loadText(path, text);
  const hasVariants = loaded.ok && loaded.keys?.includes('vary') === true;
  // The editor shows only the scenario, so a problem in another file, such as a zoo.cfg, is put on line 1.
  const placed = (problem: Problem): Problem =>
    problem.file === path
      ? problem
      : { ...problem, line: 1, column: 1, message: `${problem.file}: ${problem.message}` };
  return {
    errors: loaded.ok ? [] : loaded.problems.map(placed),
    warnings: [...(loaded.warnings ?? []).map(placed), ...(hasVariants ? [variantsWarning(path)] : [])],
    release: loaded.ok ? loaded.plan.release : releaseIn(text),
    ...(loaded.ok && mayHaveSecrets(text, loaded.plan) && { shared: writeScenario(loaded.plan) }),
  };
}

const variantsWarning = (file: string): Problem =>
  toProblem(
    { file, line: 1, column: 1 },
    "the viewer runs the file as it's written, without `vary`",
    '`zabsim run`',
  );

const NO_FILES: FileReader = { read: () => ({ ok: false, reason: 'no such file' }), list: () => [] };

/** The text to save. If it names a zoo.cfg of the library, which the user lacks, the whole plan is written out. */
export function savedText(scenario: string, text: string): string {
  const loaded = loadText(pathOf(scenario), text);
  return loaded.ok && !loadText(scenario, text, NO_FILES).ok ? writeScenario(loaded.plan) : text;
}
