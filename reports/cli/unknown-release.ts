import { ReleaseNotTested } from '../../scenarios/io/release-not-tested.ts';
import { errorsText } from '../text/commands/check-text.ts';
import { reviewJson } from '../formats/command-json.ts';
import { UNKNOWN } from '../text/run/outcome-text.ts';
import type { ProcessDeps } from './deps.ts';
import { ExitStatus } from './exit-status.ts';

/** Prints the answer of a command that has refused to guess about an unknown release. Throws any other error again. */
export function reportUnknownRelease(
  { stdout, stderr }: ProcessDeps,
  options: object,
  error: unknown,
): ExitStatus {
  if (!(error instanceof ReleaseNotTested)) throw error;
  const json = reviewJson({
    outcome: 'notTested',
    hasDoubts: false,
    toState: [],
    unknownReleases: error.unknown,
  });
  stdout.write(`${'json' in options ? JSON.stringify(json) : `${UNKNOWN} ${error.message}`}\n`);
  stderr.write(errorsText(error.problems, error.unknown));
  return ExitStatus.FAILED;
}
