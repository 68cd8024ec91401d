/**
 * Lists each difference between the two files, and lets judges remove what the runs have or what is harmless. So
 * whatever nobody has thought of remains, and is named. Only keys are named, because a value may be a secret.
 */
import type { Change } from '../change.ts';
import { accountOfContainers } from './containers.ts';
import { accountOfFields } from './fields.ts';
import type { Account } from './judgement.ts';
import { accountOfLines } from './lines.ts';

/** `hasOtherImage` says that one of the `open` differences is the image of a server. */
export function accountOf(change: Change): Required<Account> & { readonly hasOtherImage: boolean } {
  const containers = accountOfContainers(change);
  const [lines, ...around] = [accountOfLines(change), containers, accountOfFields(change)];
  return {
    open: [...lines.open, ...around.flatMap(({ open }) => open).map((part) => `the change of ${part}`)],
    questions: lines.questions,
    hasOtherImage: containers.hasOtherImage,
    conditions: [lines, ...around].flatMap(({ conditions }) => conditions),
  };
}
