/** Finds the file and the call that started a check, from the stack. */
import { createRequire } from 'node:module';
import { isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { canonicalPath } from '../../../scenarios/io/whole-file.ts';
import { orElse } from '../../../sim/kernel/errors.ts';
import type { RunningTest } from '../runners/running-test.ts';
import type { Call, Outline } from './outline.ts';

export interface Frame {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

const MAX_FRAMES = 60;

/**
 * Captures the stack now, and returns a function that gives its frames, innermost first. It reads an error's stack
 * instead of calling `getCallSites`, because Vitest and Jest apply their source maps only to errors.
 */
export function captureFrames(): () => readonly Frame[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = MAX_FRAMES;
  const error = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return () => String(error.stack).split('\n').flatMap(frameIn);
}

function frameIn(text: string): readonly Frame[] {
  const [, place = '', line, column] =
    /^\s*at (?:async )?(?:[^/\\]*? \()?(.*):(\d+):(\d+)\)?$/.exec(text) ?? [];
  const file = place.startsWith('file:') ? orElse('', () => fileURLToPath(place)) : place;
  return isAbsolute(file) ? [{ file: resolve(file), line: Number(line), column: Number(column) }] : [];
}

const isInstalled = (file: string): boolean => /[/\\]node_modules[/\\]/.test(file);

/** The test file or the script. Under a runner that Zabsim doesn't know, the script is the runner, so ask the stack. */
export function testFileOf({ testPath }: RunningTest, frames: readonly Frame[]): string {
  if (testPath !== undefined) return canonicalPath(resolve(testPath));
  // Node finds `lock.js` for `node lock`.
  const given = resolve(process.argv[1] ?? '[eval]');
  const script = orElse(given, () => createRequire(given).resolve(given));
  if (!isInstalled(script)) return canonicalPath(script);
  return frames.findLast(({ file }) => !isInstalled(file))?.file ?? resolve('[eval]');
}

/**
 * The call in the test file that tells this check from the others. If the check is in a helper function, that's the
 * call to the helper. A call without arguments, such as `main()`, or one that wraps the check, tells nothing.
 */
export function callOfCheck(frames: readonly Frame[], file: string, outline: Outline): Call | undefined {
  const calls = frames
    .filter((frame) => frame.file === file)
    .flatMap(({ line, column }) => outline.callAt(line, column) ?? []);
  const wraps = (outer: Call) => calls.some(({ open }) => outer.open < open && open < outer.close);
  const isInTest = calls.some(({ titles }) => titles.length > 0);
  const telling = (call: Call) => (isInTest ? call.titles.length > 0 : call.from < call.to);
  return calls.findLast((call) => telling(call) && !wraps(call)) ?? calls[0];
}
