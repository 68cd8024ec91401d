/** Puts the report on two releases together, and decides whether the newer one still needs work. */
import { VERSIONS } from '../../../protocol/release/versions.ts';
import { classChanges } from './classes.ts';
import { contradictions, decisionOn, type Decisions, DECISIONS_FILE, whyToDecide } from './decisions.ts';
import { classesOf, type Defect } from './defects.ts';
import { JavaNames, type OwnFile } from './mentions.ts';
import type { ReleaseSource } from './release.ts';
import { changeSections, type Comparison, section } from './report.ts';

/** What the repository says today. */
export interface Knowledge {
  readonly own: readonly OwnFile[];
  readonly defects: readonly Defect[];
  readonly decisions: Decisions;
}

interface Review {
  readonly lines: readonly string[];
  /** 1 while a decision is missing or contradicts the recorded ranges. */
  readonly status: 0 | 1;
}

/** The defects of the older release, each with its classes, and with the reason if it needs a decision. */
function openDefects({ older, newer, classes, own, names }: Comparison, defects: readonly Defect[]) {
  const changed = new Set(classes.map(({ name }) => name));
  return defects
    .filter(({ versions }) => versions.includes(older.version))
    .map((defect) => {
      const tied = classesOf(defect, own, names);
      const isEnded = VERSIONS.includes(newer.version) && !defect.versions.includes(newer.version);
      return { ...defect, classes: tied, why: whyToDecide(tied, changed, isEnded) };
    });
}

function defectReview(comparison: Comparison, { defects, decisions }: Knowledge): Review {
  const versions = { older: comparison.older.version, newer: comparison.newer.version };
  const open = openDefects(comparison, defects);
  const listed = open.filter(
    ({ issue, why }) => why !== undefined || decisionOn(issue, decisions) !== undefined,
  );
  const rows = listed.flatMap(({ issue, does, why = '' }) => {
    const decision = decisionOn(issue, decisions);
    const text = decision === undefined ? does : (decisions[decision][issue] ?? '');
    return [[decision ?? 'UNDECIDED', issue, text], ...(why === '' ? [] : [['', '', `(${why})`]])];
  });
  const carried = open
    .filter((defect) => !listed.includes(defect))
    .map(({ issue, classes }) => [issue, classes.join(', ')]);
  const missing = listed.filter(({ issue }) => decisionOn(issue, decisions) === undefined).length;
  const problems = [
    ...(missing === 0
      ? []
      : [
          `Undecided defects: ${missing}. Read their diffs, and list each under "${versions.older} to ${versions.newer}" in ${DECISIONS_FILE}.`,
        ]),
    ...(VERSIONS.includes(versions.newer)
      ? contradictions(decisions, defects, versions)
      : [
          `${versions.newer} isn't in protocol/release/versions.ts yet, so no decision was checked against the ranges.`,
        ]),
  ];
  const verdict =
    problems.length === 0
      ? ['✔ Every defect that needs a decision has one, and the recorded ranges agree.']
      : problems.map((problem) => `✘ ${problem}`);
  return {
    lines: [
      ...section(`Defects of ${versions.older} whose classes didn't change`, carried),
      ...section(`Defects of ${versions.older} that need a decision`, rows, listed.length),
      ...verdict,
    ],
    status: problems.length === 0 ? 0 : 1,
  };
}

export function review(older: ReleaseSource, newer: ReleaseSource, knowledge: Knowledge): Review {
  const comparison = {
    older,
    newer,
    classes: classChanges(older.files, newer.files),
    own: knowledge.own,
    names: new JavaNames([...older.files, ...newer.files]),
  };
  const { lines, status } = defectReview(comparison, knowledge);
  const title = `ZooKeeper ${older.version} to ${newer.version}`;
  return {
    lines: [
      title,
      'Comments and formatting are ignored. In zookeeper-jute, only declarations are compared.',
      '',
      ...changeSections(comparison),
      ...lines,
    ],
    status,
  };
}
