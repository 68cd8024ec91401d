/** A variant's name is its scenario plus one choice per axis: `site-loss.yaml@ensemble.syncLimit=2@layout=five`. */
import type { FileReader } from '../io/files.ts';

export interface VariantName {
  /** A path, or the name of a built-in scenario. */
  readonly scenario: string;
  /** Such as `ensemble.syncLimit=2`. A plain scenario has none. */
  readonly choices: readonly string[];
}

/** The syntax of a key that can be varied, such as `timeline.0.for` or `clients.broker-*.session`. */
export const KEY = String.raw`[\w*-]+(?:\.[\w*-]+)*`;

const START_OF_CHOICE = new RegExp(`@(?=${KEY}=)`, 'g');
/** A choice ends before the next `@key=`, unless that's inside quotes. */
const CHOICE = new RegExp(String.raw`@((?:"(?:\\.|[^"\\])*"|'[^']*'|(?!@${KEY}=).)+)`, 'gs');

/** Parses a word from the command line, the API or a token. A path may itself contain `@key=`. */
export function parseVariantName(word: string, files: FileReader): VariantName {
  const starts = [...word.matchAll(START_OF_CHOICE)].map(({ index }) => index);
  if (starts.length === 0) return { scenario: word, choices: [] };
  const end = [...starts, word.length].findLast((index) => files.read(word.slice(0, index)).ok) ?? starts[0];
  const choices = [...word.slice(end).matchAll(CHOICE)].map(([, choice = '']) => choice);
  return { scenario: word.slice(0, end), choices };
}

export const variantNameText = ({ scenario, choices }: VariantName): string =>
  [scenario, ...choices].join('@');
