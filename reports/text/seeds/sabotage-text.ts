/** Says which sabotages a test has noticed, and which it has missed. */
import type { Weaknesses } from '../../../scenarios/series/ability-to-fail.ts';
import { type Trial, unmovedChecks } from '../../../scenarios/series/sabotages.ts';
import { counted, cutList, listed } from '../../../sim/kernel/numbers.ts';
import type { Control } from '../../../sim/model/plan/plan.ts';
import type { PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { printable } from '../layout/display-width.ts';

const NAMES: Readonly<Record<Control, string>> = {
  trees: 'znodes hidden from other clients',
  ephemerals: 'ephemerals hidden from other clients',
  unfenced: 'useless locks and fencing tokens',
  droppedEvents: 'dropped watch events',
  droppedLaterEvents: 'only one watch event',
  doubledEvents: 'doubled watch events',
  phantomZnodes: 'phantom znodes',
  droppedAnswers: 'dropped answers',
  lostUpdates: 'lost updates',
  lostCreates: 'lost creates',
  lostParents: 'lost parents',
  lostEphemerals: 'vanished ephemerals',
  lastingEphemerals: 'lasting ephemerals',
  doubledWrites: 'doubled writes',
  refusedWrites: 'refused writes',
  repeatedNumbers: 'repeated numbers',
  staleReads: 'stale reads',
  emptyReads: 'empty reads',
};

const MAX_NAMES = 5;

const quoted = (names: readonly string[]): string =>
  printable(
    cutList(
      names.map((name) => `\`${name}\``),
      MAX_NAMES,
    ),
  );

const missedIn = (trials: readonly Trial[]): readonly string[] =>
  trials.flatMap(({ sabotage, noticedBy }) => (noticedBy?.length === 0 ? NAMES[sabotage] : []));

/** The line on sabotages for a test that has passed. There is none if the test has noticed no sabotage. */
export function noticedTexts(trials: readonly Trial[], parts: readonly PartOutcome[]): readonly string[] {
  const noticed = trials.flatMap(({ sabotage, noticedBy = [] }) =>
    noticedBy.length === 0 ? [] : `${NAMES[sabotage]} (${quoted(noticedBy)})`,
  );
  if (noticed.length === 0) return [];
  const missed = missedIn(trials);
  const unmoved = unmovedChecks(parts, trials);
  const sentences = [
    `Sabotages that the test noticed: ${noticed.join(', ')}.`,
    ...(missed.length === 0 ? [] : [`Not noticed: ${missed.join(', ')}.`]),
    ...(unmoved.length === 0 ? [] : [`No sabotage made ${quoted(unmoved)} fail.`]),
  ];
  return [sentences.join(' ')];
}

/** Why a test that has noticed nothing seems unable to fail, as a clause. */
function unnoticedReason(trials: readonly Trial[]): string {
  const missed = missedIn(trials);
  return missed.length === 0
    ? 'its code makes no request that Zabsim could sabotage'
    : `no check failed with ${listed(missed)}`;
}

const ONLY_PROGRESS =
  'If the test only has to show that the code keeps working, add the option { testsProgress: true }.';

export function noticesNothingText(trials: readonly Trial[], parts: readonly PartOutcome[]): string {
  const checks = unmovedChecks(parts, trials);
  const advice =
    checks.length === 0
      ? 'Say what must hold, with `enter`, `once`, `within`, `checks` or `endChecks`.'
      : `Look at ${quoted(checks)}: is a path or the name of a report wrong, or a \`return\` missing?`;
  return `the test noticed no sabotage, so it may be unable to fail: ${unnoticedReason(trials)}.\n${advice}\n${ONLY_PROGRESS}`;
}

const unmovedText = (checks: readonly string[]): string =>
  `Zabsim has not seen that ${quoted(checks)} can fail. Plant a bug in your code, and see whether the test turns red`;

/** For each sabotage that real faults can cause too: the fault that does, and the check that would notice it. */
const CHECKS_TO_ADD: Partial<Record<Control, string>> = {
  lostEphemerals:
    "An expired session deletes ephemerals too. If your application needs them, add an end check that they exist, such as endChecks: { listed: (reports, znodes) => znodes.has('/members/ann') }",
  doubledWrites:
    "A retry after a lost answer doubles a write too. If that harms your application, add an end check that counts the znodes, such as endChecks: { single: (reports, znodes) => znodes.get('/queue').children.length <= 1 }",
};

const missedText = (trials: readonly Trial[]): string =>
  [
    `no check failed with ${listed(missedIn(trials))}`,
    ...trials.flatMap(({ sabotage }) => CHECKS_TO_ADD[sabotage] ?? []),
  ].join('. ');

/** The warnings for a test that can fail, but may be too weak. */
export const weaknessTexts = ({ unmoved, missed }: Weaknesses): readonly string[] => [
  ...(unmoved.length > 0 ? [unmovedText(unmoved)] : []),
  ...(missed.length > 0 ? [missedText(missed)] : []),
];

export const abandonedWorkText = (steps: readonly string[]): string =>
  `later runs no longer do the work of the first, so their faults test less than it seems. Missing, also when the first run is made again: ${printable(cutList(steps, MAX_NAMES))}. Does a variable outlive its run? Create such state anew for each run`;

export const NOT_REPEATABLE =
  'Sabotages show nothing here, because the clients or checks do not repeat their run when they are called again.';

/** The one line of a `check` that has passed. `lines` are those on its sabotages. */
export function briefPassText(
  runs: number,
  faults: number,
  lines: readonly string[],
  isUnrepeatable: boolean,
): string {
  const passed = `${counted(runs, 'run')} passed, with ${counted(faults, 'fault')}.`;
  if (isUnrepeatable) return `${passed} ${NOT_REPEATABLE}`;
  return lines.length === 0 ? passed : `${passed} The test noticed sabotage, so it can fail.`;
}
