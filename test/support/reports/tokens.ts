/** Finds the commands that repeat failures in the text of a report, as a reader of a log does. */
import { defined } from '../../../protocol/assert.ts';
import { isToken } from '../../../scenarios/explain/replay/token.ts';
import { type Token, readToken } from '../../../scenarios/stored/token.ts';

export interface PrintedRepeat {
  readonly fingerprint: string | undefined;
  readonly command: string;
  readonly words: readonly string[];
}

const REPEAT_LINES = /^To repeat this run(?: \(fingerprint (\w{16})\))?:\n *(.+)$/gm;

/** The words after `npx zabsim`, without their quotes. */
export function wordsOf(command: string): readonly string[] {
  const words = command.match(/"[^"]*"|'[^']*'|\S+/g) ?? [];
  return words.slice(2).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
}

export const repeatsIn = (log: string): readonly PrintedRepeat[] =>
  [...log.matchAll(REPEAT_LINES)].map(([, fingerprint, command = '']) => ({
    fingerprint,
    command,
    words: wordsOf(command),
  }));

export const repeatIn = (log: string): PrintedRepeat => defined(repeatsIn(log)[0], `a repeat in:\n${log}`);

export const tokenIn = (log: string): Token =>
  readToken(defined(repeatIn(log).words.find(isToken), `a token in:\n${log}`));
