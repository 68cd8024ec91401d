import { existsSync } from 'node:fs';
import { namedPath, realDefectNames } from '../../scenarios/format/library.ts';
import { findDefect, loadCatalogue } from '../../scenarios/history/runs/load-defects.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { onlyRealText } from '../text/history/only-real-text.ts';

/**
 * Turns a name of a defect that `zabsim history` accepts, such as `2845`, into the name of its scenario. Other words
 * stay as they are. Throws UsageError for a defect that the simulator cannot show, unless a release is given.
 */
export function viewedName(word: string, release: string | undefined): string {
  const isIssue = /^((ZOOKEEPER|ZABSIM)-)?\d+$/i.test(word) && !existsSync(word);
  if (!isIssue) return word;
  const issue = namedPath(word) === undefined ? findDefect(loadCatalogue(), word).id : word;
  if (release === undefined && realDefectNames().includes(issue)) throw new UsageError(onlyRealText(issue));
  return issue;
}
