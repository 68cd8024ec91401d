import { existingRelease } from '../../scenarios/format/existing-release.ts';
import { checkFile, type CheckOptions } from '../../scenarios/load/check-file.ts';
import { checkedFileJson } from '../formats/command-json.ts';
import { checkedFilesText, checkedFileText, derivedFilesText } from '../text/check-text.ts';
import { problemsText } from '../text/problem-text.ts';
import type { Terminal } from './deps.ts';
import { ExitStatus } from './exit-status.ts';
import { scenariosIn } from './load.ts';

/** `zabsim check`: reads scenarios and zoo.cfg files and reports their mistakes, but runs nothing. */
export function checkFiles(
  terminal: Terminal,
  given: readonly string[],
  {
    json = false,
    print = false,
    ...options
  }: CheckOptions & { readonly json?: boolean; readonly print?: boolean },
): ExitStatus {
  if (options.release !== undefined) existingRelease(options.release);
  const { stdout, stderr } = terminal;
  const names = scenariosIn(terminal, given);
  let wrong = 0;
  let zooCfgs = 0;
  for (const name of names) {
    const checked = checkFile(name, options);
    if (checked.kind === 'zooCfg' && !checked.loaded.deployment) zooCfgs++;
    if (json) stdout.write(checkedFileJson(name, checked));
    else {
      stderr.write(problemsText(checked.problems) + problemsText(checked.warnings, 'warning'));
      const deployment = print && checked.kind === 'zooCfg' ? checked.loaded.deployment : undefined;
      stdout.write(deployment ? derivedFilesText(deployment) : checkedFileText(name, checked));
    }
    if (checked.problems.length > 0) wrong++;
  }
  if (zooCfgs > 1 && !json)
    stderr.write(
      'note: each file was checked alone. To compare the files of one ensemble, join their names with commas.\n',
    );
  if (names.length > 1 && !json) stdout.write(checkedFilesText(names.length, wrong));
  return wrong === 0 ? ExitStatus.PASSED : ExitStatus.USAGE;
}
