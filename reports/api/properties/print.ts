import { printable } from '../../text/layout/display-width.ts';
import type { RunningTest } from '../runners/running-test.ts';

export const named = (text: string, { currentTestName }: RunningTest = {}): string =>
  currentTestName ? `${printable(currentTestName)}: ${text}` : text;

/** Uses stderr: some projects fail a test that calls `console`, and some programs write their data to stdout. */
export const print = (line: string, test?: RunningTest): void =>
  void process.stderr.write(`Zabsim: ${named(printable(line), test)}\n`);
