/** Decides what a report leaves out of its first finding when there isn't room for all of it. */
import type { Finding } from './finding.ts';

/** A finding as it's shown. With `maxSpans`, only that many parts of its wait are listed, the longest ones. */
export type Shown = Finding & { readonly maxSpans?: number };

type Cut = (finding: Shown) => Shown;

const first =
  (key: 'why' | 'also' | 'evidence', count: number): Cut =>
  (finding) => ({ ...finding, [key]: finding[key]?.slice(0, count) });

const spans =
  (maxSpans: number): Cut =>
  (finding) => ({ ...finding, maxSpans });

/** Keeps the faults and then the earliest links, because they show how the outage began. */
const facts =
  (count: number): Cut =>
  ({ links = [], ...finding }) => {
    const byWorth = links.toSorted((a, b) => Number(b.fault !== undefined) - Number(a.fault !== undefined));
    return { ...finding, links: links.filter((link) => byWorth.indexOf(link) < count) };
  };

/** Leaves out the steps of a story from this rank on, but never the marked one. */
const steps =
  (limit: number): Cut =>
  ({ links = [], ...finding }) => ({
    ...finding,
    links: links.filter(({ rank = -1, isViolation }) => isViolation ?? rank < limit),
  });

/** A failure loses side notes, shorter spans and a story's lesser steps, but never a fault, defect or trial. */
const OF_FAILURE: readonly Cut[] = [
  first('also', 1),
  (finding) => (finding.links?.length ? { ...finding, evidence: [] } : finding),
  spans(3),
  first('also', 0),
  spans(1),
  ...[10, 9, 8, 7, 6, 5, 4, 3, 2, 1].map(steps),
];

/** How many facts a pass shows at most. */
export const FACTS_OF_PASS = 3;

/** A pass needs no remedy and no full chain. It shows no part of a story, whose steps make sense only together. */
const briefPass: Cut = (finding) =>
  facts(finding.links?.some(({ copies, isViolation }) => copies ?? isViolation) ? 0 : FACTS_OF_PASS)({
    ...finding,
    maxSpans: 1,
    trials: [],
    next: [],
    commands: [],
  });

const OF_PASS: readonly Cut[] = [
  first('evidence', 0),
  first('also', 2),
  first('why', 3),
  first('also', 1),
  first('why', 2),
  (finding) => ({ ...finding, waitTitle: undefined }),
  first('also', 0),
  facts(2),
  first('why', 1),
  facts(1),
  spans(0),
];

/** Applies the cuts in order, and stops as soon as the finding `fits`. */
export function cutToFit(finding: Finding, fits: (shown: Shown) => boolean): Shown {
  const [whole, cuts] = finding.kind === 'held' ? [briefPass(finding), OF_PASS] : [finding, OF_FAILURE];
  return cuts.reduce((shown, cut) => (fits(shown) ? shown : cut(shown)), whole);
}
