/** Prints the verdict of a run before its trials begin, so that nobody waits for them to learn that it failed. */
import { headLines } from '../text/findings/findings-text.ts';
import type { TextStyle } from '../text/layout/colours.ts';
import { joinLines, printable } from '../text/layout/display-width.ts';
import { usable } from '../text/layout/layout.ts';
import { BROKEN } from '../text/run/outcome-text.ts';
import type { Write } from '../text/run/reporter.ts';
import { findingsOfRecord, type RunRecord } from '../text/run/run-record.ts';
import { withShortTokens } from '../../scenarios/explain/replay/token.ts';
import { knownDefectsOf } from '../../scenarios/history/plan-defects.ts';
import type { Terminal } from './deps.ts';

interface EarlyVerdict {
  readonly announce: (record: RunRecord) => void;
  /** Writes the report, without the lines that `announce` has printed already. */
  readonly write: Write;
}

/**
 * Whether no later step can change the headline. An untested part may yet fail the run, and the search for known
 * defects regroups the promises if several have failed.
 */
function isHeadlineFinal({ plan, real, result }: RunRecord): boolean {
  const mayRegroup =
    result.promises.filter(({ kept }) => !kept).length > 1 && knownDefectsOf(plan).length > 0;
  return real === undefined && result.outcome !== 'notTested' && !mayRegroup;
}

/**
 * `style` is given if standard output gets the report of a single run. Its headline is then printed early, and the rest
 * follows after the trials. JSON, summaries and a headline that may still change get a line on standard error instead.
 */
export function earlyVerdict({ stderr }: Terminal, write: Write, style: TextStyle | undefined): EarlyVerdict {
  let printed = '';
  let announced: string | undefined;
  return {
    announce(record) {
      const { scenario, seed, verdict } = record.result;
      if (announced === scenario) return;
      announced = scenario;
      const [first] = style && isHeadlineFinal(record) ? findingsOfRecord(record) : [];
      if (style && first && first.kind !== 'held') printed = joinLines(headLines(first, usable(style)));
      // Even an empty text clears the progress line.
      write(printed);
      if (printed === '' && verdict !== 'kept')
        stderr.write(
          `${BROKEN} ${printable(`${withShortTokens(scenario)} failed with seed ${seed}`)}; looking for the cause\n`,
        );
    },
    write(text) {
      write(text.startsWith(printed) ? text.slice(printed.length) : text);
      printed = '';
    },
  };
}
