import { generatedText } from '../../../sim/model/plan/text/faults.ts';
import type { TapeEntry } from '../../../sim/model/plan/tape.ts';
import { fromMs } from '../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { type TapeHead, tapeHeadIn, type TapeLine } from '../../stored/tape.ts';

const START = '{"zabsimTape":1,';

export const isTape = (text: string): boolean => text.trimStart().startsWith(START);

export const tapeHeadText = (head: Omit<TapeHead, 'zabsimTape'>): string =>
  `${START}${JSON.stringify(head).slice(1)}\n`;

export const tapeEntryText = (entry: TapeEntry): string => lineText(lineOf(entry));

export const tapeEndText = (end: { readonly at: number; readonly fingerprint: string }): string =>
  lineText([end.at, 'end', end.fingerprint]);

const lineText = (line: TapeLine): string => `${JSON.stringify(line)}\n`;

/** Writes a plan that has a tape. `scenario` is the plan without its tape, as the text of a scenario file. */
export function tapeText({ tape = [], recorded, durationMs }: RunPlan, scenario: string): string {
  const { version = '', build, seed = '1', fingerprint } = recorded ?? {};
  const end = fingerprint === undefined ? '' : tapeEndText({ at: fromMs(durationMs), fingerprint });
  return [tapeHeadText({ version, build, seed, scenario }), ...tape.map(tapeEntryText), end].join('');
}

/** Changes the scenario of a tape. */
export function withScenario(tape: string, change: (scenario: string) => string): string {
  const end = tape.indexOf('\n');
  const head = tapeHeadIn(tape.slice(0, end));
  if (head === undefined) return tape;
  return tapeHeadText({ ...head, scenario: change(head.scenario) }) + tape.slice(end + 1);
}

function lineOf({ at, input }: TapeEntry): TapeLine {
  switch (input.kind) {
    case 'connect':
      return [at, input.kind, input.connection, input.sid, input.frame.toBase64()];
    case 'send':
      return [at, input.kind, input.connection, input.frame.toBase64()];
    case 'close':
      return [at, input.kind, input.connection];
    case 'fault':
      return [at, input.kind, generatedText(input.fault.fault, input.fault.text)];
    case 'say':
      return [at, input.kind, input.client, input.event];
    case 'heal':
    case 'advanced':
      return [at, input.kind];
  }
}
