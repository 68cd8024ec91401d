/** Reads from each kind of output what it tells its reader, without any of the code that has written it. */
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { parse } from 'csv-parse/sync';
import type { Judgement } from '../../../reports/page/judgement.ts';
import { attachedIn, dataIn, overviewIn } from './overviews.ts';

/** What one output says. A field is missing if the format can't say it. */
export interface Claim {
  /** Something has failed, or wasn't tested. */
  readonly isRed?: boolean | undefined;
  readonly isInterrupted?: boolean | undefined;
  /** The number of runs that have ended. */
  readonly runs?: number | undefined;
}

const SAYS_INTERRUPTED = /interrupted|was stopped|then stopped|not run to the end/i;

const runsAfterInterrupt = (text: string): number | undefined => {
  const [, count] = /Interrupted after (\d+) (?:of \d+ )?runs?\./.exec(text) ?? [];
  return text.includes('Interrupted before') ? 0 : count === undefined ? undefined : Number(count);
};

/** A line with `?` fails the command, unless it only says that the rest wasn't run. */
export const claimOfText = (text: string): Claim => ({
  isRed: /^(?:✘|\? (?!.*(?:not run to the end|Nothing is proven)))/m.test(text),
  isInterrupted: SAYS_INTERRUPTED.test(text),
  runs: runsAfterInterrupt(text),
});

export function claimOfJunit(xml: string): Claim {
  const suites = parseXml(xml).root?.children.filter((child) => child instanceof XmlElement) ?? [];
  const have = (name: string): boolean => suites.some(({ attributes }) => attributes[name] !== '0');
  return { isRed: have('failures'), isInterrupted: have('errors'), runs: runsAfterInterrupt(xml) };
}

export function claimOfPage(page: string): Claim {
  if (dataIn(page, 'overview').trim() === 'null') {
    const json = attachedIn(page)[0]?.judged?.json;
    return json === undefined
      ? { isInterrupted: true }
      : { isRed: (JSON.parse(json) as Judgement).result.verdict !== 'kept' };
  }
  const { tone, headline, answer, facts } = overviewIn(page);
  const text = [headline, ...answer, ...facts.flatMap(({ texts }) => texts)].join('\n');
  return {
    isRed: tone === 'bad',
    isInterrupted: tone !== 'good' && SAYS_INTERRUPTED.test(text),
    runs: runsAfterInterrupt(text),
  };
}

/** GitHub shows the annotations, which are in the log, and the summary of the job. */
export const claimOfGithub = (log: string, summary: string): Claim => ({
  isRed: /^::(?:error|warning) /m.test(log),
  isInterrupted: SAYS_INTERRUPTED.test(summary),
  runs: runsAfterInterrupt(summary),
});

type Json = Readonly<Record<string, unknown>>;

const objectsIn = (json: string): readonly Json[] =>
  json
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as Json);

export function claimOfRuns(json: string): Claim {
  const runs = objectsIn(json);
  const isRed = ({ verdict, series }: Json): boolean =>
    verdict !== 'kept' || (series as Json | undefined)?.passed === false;
  return { isRed: runs.some(isRed), runs: runs.length };
}

/** The rows of a comparison, with booleans as in JSON or as in CSV. */
const claimOfRows = (rows: readonly Json[]): Claim => ({
  ...(rows.length > 0 && {
    isRed: rows.some(({ passed }) => String(passed) === 'false'),
    isInterrupted: rows.every(({ interrupted }) => String(interrupted) === 'true'),
  }),
  runs: rows.length,
});

export const claimOfJsonRows = (json: string): Claim => claimOfRows(objectsIn(json));

export const claimOfCsv = (csv: string): Claim => claimOfRows(parse<Json>(csv, { columns: true }));

/** The one object of `downtime` or `fuzz`. After an interrupt, `notTested` may mean only that runs are missing. */
export function claimOfObject(json: string): Claim {
  const [{ outcome, failsStrict, interrupted } = {}] = objectsIn(json);
  const isOpen = interrupted === true && outcome === 'notTested';
  return {
    isRed: isOpen ? undefined : outcome !== 'held' || failsStrict === true,
    isInterrupted: interrupted === true,
  };
}
