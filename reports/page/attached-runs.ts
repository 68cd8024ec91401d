/** The runs that a command writes into the page. Many seeds of one scenario file share its text. */
import type { RunRequest } from './run-request.ts';

/** `textOf` is the index of an earlier run with the same text. */
export type AttachedRun = RunRequest & { readonly textOf?: number };

export function withSharedTexts(runs: readonly RunRequest[]): readonly AttachedRun[] {
  const firsts = new Map<string, number>();
  return runs.map(({ text, ...run }, index) => {
    if (text === undefined) return run;
    const textOf = firsts.getOrInsertComputed(text, () => index);
    return textOf < index ? { ...run, textOf } : { ...run, text };
  });
}

export const withOwnTexts = (runs: readonly AttachedRun[]): readonly RunRequest[] =>
  runs.map(({ textOf, ...run }) => {
    const text = textOf === undefined ? undefined : runs[textOf]?.text;
    return text === undefined ? run : { ...run, text };
  });
