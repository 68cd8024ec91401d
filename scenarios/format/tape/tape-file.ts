import type { Sid } from '../../../protocol/ids.ts';
import type { ExternalInput, TapeEntry } from '../../../sim/model/plan/tape.ts';
import { toMs, micros } from '../../../sim/kernel/time.ts';
import type { TimelineEntry } from '../../../sim/model/plan/fault-plan.ts';
import { type TapeHead, type TapeLine, tapeHeadIn, tapeLineIn } from '../../stored/tape.ts';
import { drive } from '../../io/drive-search.ts';
import type { LoadResult } from '../loader.ts';
import { toProblem } from '../../io/problem.ts';
import { compileRequestedFaults } from '../requested-faults.ts';
import { withTapedCode } from './code-tape.ts';

/** The loader yields after this many lines, so that a served ensemble keeps answering while its tape is read. */
const LINES_PER_STEP = 1000;

/** `load` loads the text of a scenario. */
export const loadTape = (path: string, text: string, load: (scenario: string) => LoadResult): LoadResult =>
  drive(loadTapeInSteps(path, text, load), () => undefined);

/** Does the same as `loadTape`, in steps that take some milliseconds each. */
export function* loadTapeInSteps(
  path: string,
  text: string,
  load: (scenario: string) => LoadResult,
): Generator<undefined, LoadResult> {
  const end = text.trimEnd().length;
  const firstEnd = endOfLine(text, text.search(/\S/), end);
  const head = tapeHeadIn(text.slice(0, firstEnd));
  if (head === undefined) return damaged(path, lineAt(text, firstEnd));
  if (head.code !== undefined) {
    const loaded = load(head.scenario);
    if (!loaded.ok) return loaded;
    const plan = withTapedCode(loaded.plan, head.code, text.slice(firstEnd + 1, end));
    return typeof plan === 'number' ? damaged(path, plan) : { ...loaded, plan };
  }
  const lines: TapeLine[] = [];
  for (let start = firstEnd + 1; start < end;) {
    const lineEnd = endOfLine(text, start, end);
    const written = text.slice(start, lineEnd).trim();
    const line = written === '' ? undefined : tapeLineIn(written);
    if (line !== undefined && line[0] >= (lines.at(-1)?.[0] ?? 0)) lines.push(line);
    // A process that is killed may leave an incomplete last line.
    else if (lineEnd < end && written !== '') return damaged(path, lineAt(text, start));
    start = lineEnd + 1;
    if (lines.length % LINES_PER_STEP === 0) yield;
  }
  return yield* withTape(path, head, lines, load);
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

function endOfLine(text: string, start: number, end: number): number {
  const found = text.indexOf('\n', start);
  return found === -1 ? end : Math.min(found, end);
}

function* withTape(
  path: string,
  head: TapeHead,
  lines: readonly TapeLine[],
  load: (scenario: string) => LoadResult,
): Generator<undefined, LoadResult> {
  const loaded = load(head.scenario);
  if (!loaded.ok) return loaded;
  const written = lines.flatMap((line) => (line[1] === 'fault' ? [line[2]] : []));
  const compiled = compileRequestedFaults(path, loaded.plan, written);
  if (!compiled.ok) return compiled;
  const faults = [...compiled.faults];
  const tape: TapeEntry[] = [];
  for (const line of lines) {
    const input = inputOf(line, faults);
    if (input !== undefined) tape.push({ at: micros(line[0]), input });
    if (tape.length % LINES_PER_STEP === 0) yield;
  }
  const last = lines.at(-1);
  const fingerprint = last?.[1] === 'end' ? last[2] : undefined;
  // If the tape has no end, the fault phase ends after the last input.
  const end = micros(fingerprint === undefined ? (last?.[0] ?? 0) + 1 : (last?.[0] ?? 0));
  const plan = {
    ...loaded.plan,
    tape,
    durationMs: toMs(end),
    recorded: { seed: head.seed, version: head.version, build: head.build, fingerprint },
  };
  if (fingerprint !== undefined) return { ...loaded, plan };
  const warning = toProblem(
    { file: path, line: lines.length + 1, column: 1 },
    'the tape has no end, because the recording was killed or its disk was full; the run ends after the last whole line',
    '',
  );
  return { ...loaded, plan, warnings: [...loaded.warnings, warning] };
}

const damaged = (file: string, line: number): LoadResult => ({
  ok: false,
  problems: [
    toProblem({ file, line, column: 1 }, 'this line of the tape is damaged', 'the tape as it was recorded'),
  ],
});

/** `faults` holds the compiled faults that are still to come. A line with a fault removes the first of them. */
function inputOf(line: TapeLine, faults: TimelineEntry[]): ExternalInput | undefined {
  switch (line[1]) {
    case 'connect':
      return {
        kind: line[1],
        connection: line[2],
        sid: line[3] as Sid,
        frame: Uint8Array.fromBase64(line[4]),
      };
    case 'send':
      return { kind: line[1], connection: line[2], frame: Uint8Array.fromBase64(line[3]) };
    case 'close':
      return { kind: line[1], connection: line[2] };
    case 'fault': {
      const fault = faults.shift();
      return fault && { kind: line[1], fault };
    }
    case 'say':
      return { kind: line[1], client: line[2], event: line[3] };
    case 'heal':
    case 'advanced':
      return { kind: line[1] };
    case 'end':
      return undefined;
  }
}
