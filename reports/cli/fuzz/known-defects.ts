/** Checks the ids of `--allow-known` and of `allowKnown`, so that a misspelt one does not go unnoticed. */
import { ISSUES } from '../../../protocol/release/release.ts';
import { libraryNames } from '../../../scenarios/format/library.ts';
import type { KnownAllowed } from '../../../scenarios/fuzz/campaign/stored-fields.ts';
import { findRecord, loadCatalogue } from '../../../scenarios/history/runs/load-defects.ts';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { CURATOR_DEFECTS } from '../../../sim/model/catalogues/curator-defects.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';

export interface AllowOptions {
  readonly allowKnown?: KnownAllowed;
  readonly real?: boolean;
}

/** Returns the options with each id as reports write it. Throws UsageError for an id that could excuse nothing. */
export function withKnownIds<Given extends AllowOptions>(options: Given): Given {
  const { allowKnown: words, real = false } = options;
  if (typeof words !== 'object') return options;
  // The option takes the next word for its ids, even if the user has meant the option without any.
  const scenario = words.find(
    (word) => /\.(ya?ml|json)$/.test(word) || (!isId(word) && libraryNames().includes(word)),
  );
  if (scenario !== undefined)
    throw new UsageError(
      `--allow-known has taken ${scenario} for the id of a defect; put the scenario before it`,
    );
  const ids = words.map((word) => (real ? findRecord(loadCatalogue(), word).id : simulatedId(word)));
  return { ...options, allowKnown: [...new Set(ids)].sort() };
}

const SIMULATED = [...Object.keys(CURATOR_DEFECTS), ...ISSUES];
const isId = (word: string): boolean => /^(curator\/|[A-Z]+-\d)/.test(word);

/** The jar for JUnit lacks the scenarios from which the whole catalogue is loaded. */
function simulatedId(word: string): string {
  if (SIMULATED.includes(word)) return word;
  const nearest = nearestWord(word, SIMULATED) ?? nearestWord(`curator/${word}`, SIMULATED);
  const hint = nearest === undefined ? '`zabsim history` lists them' : `did you mean ${nearest}?`;
  throw new UsageError(
    `"${word}" is not one of the defects that Zabsim simulates or knows of Curator; ${hint}`,
  );
}
