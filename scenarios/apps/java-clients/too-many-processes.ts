import { existsSync, statSync } from 'node:fs';
import { loadScenario } from '../../format/loader.ts';
import { BadInput } from '../../io/errors.ts';

/**
 * Throws BadInput if an argument of a command is a scenario with too many Java processes. The command would refuse it
 * too, but only after Java has been prepared, which can take a minute.
 */
export function refuseTooManyProcesses(words: readonly unknown[]): void {
  for (const word of words) {
    // A pipe can be read only once.
    if (typeof word !== 'string' || !existsSync(word) || !statSync(word).isFile()) continue;
    const loaded = loadScenario(word);
    if (!loaded.ok && loaded.problems.some(({ exceedsJvm }) => exceedsJvm === true))
      throw new BadInput(loaded.problems);
  }
}
