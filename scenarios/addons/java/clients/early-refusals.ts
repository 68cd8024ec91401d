import { refusalOf } from '../../../../sim/addons/java/clients/process-start.ts';
import { loadScenario } from '../../../format/loader.ts';
import { BadInput, UsageError } from '../../../io/errors.ts';
import { statOf } from '../../../io/files.ts';
import type { InputFiles } from '../../../format/ensemble-reader.ts';

/**
 * Throws if an argument of a command is a scenario with too many Java processes, or with one that this system cannot
 * run. The command would refuse it too, but only after Java has been prepared, which can take a minute.
 */
export function refuseEarly(words: readonly unknown[], files: InputFiles): void {
  for (const word of words) {
    // A pipe can be read only once.
    if (typeof word !== 'string' || statOf(word)?.isFile() !== true) continue;
    const loaded = loadScenario(word, files);
    if (!loaded.ok && loaded.problems.some(({ exceedsJvm }) => exceedsJvm === true))
      throw new BadInput(loaded.problems);
    for (const { name, java } of loaded.ok ? loaded.plan.clients : []) {
      const refusal = java && refusalOf(name, java);
      if (refusal !== undefined) throw new UsageError(refusal);
    }
  }
}
