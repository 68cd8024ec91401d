/** Decides what a command that makes one plan, such as `fuzz` or `view`, does with a scenario that has variants. */
import { counted, cutList } from '../../sim/kernel/numbers.ts';
import { type VariantName, variantNameText } from '../format/variant-name.ts';
import { AS_WRITTEN, variantsOf } from '../format/variants.ts';
import type { FileReader } from '../io/files.ts';
import { type Problem, toProblem } from '../io/problem.ts';

/** The only variant that `name` leaves open. If there are several, `untested` says so, and how to choose one. */
export function onlyVariant(
  name: VariantName,
  files: FileReader,
): { readonly variant: VariantName; readonly untested?: Problem } {
  const all = variantsOf(name, [], files);
  const [variant = name] = all;
  if (all.length === 1) return { variant };
  const asWritten = variantNameText({ scenario: name.scenario, choices: [AS_WRITTEN] });
  const untested = toProblem(
    { file: variantNameText(name), line: 0, column: 0 },
    `this scenario has ${counted(all.length, 'variant')} in \`vary\`, and only \`zabsim run\` tests them all`,
    `the name of one (${cutList(all.map(variantNameText), 4)}), or ${asWritten} for the file as it's written`,
  );
  return { variant: name, untested };
}
