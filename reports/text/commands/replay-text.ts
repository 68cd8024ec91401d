/** The answer of `zabsim replay`: the same failure, a failure that is fixed, or another run, and why. */
import { EXPECTATION } from '../../../scenarios/explain/replay/failures.ts';
import { untestedText } from '../../../protocol/release/unknown-releases.ts';
import type {
  RepairedDefects,
  Replay,
  ReplayOutcome,
} from '../../../scenarios/explain/replay/judge-replay.ts';
import { OTHER_SEEDS, repeatsCode } from '../../../scenarios/explain/replay/other-seeds.ts';
import { NOT_JUDGED, STRICT } from '../../../scenarios/explain/replay/recording.ts';
import { promiseWords } from '../../../sim/judge/checkers/promise-names.ts';
import { cutList, listed } from '../../../sim/kernel/numbers.ts';
import type { RecordedClasses, RecordedPlan } from '../../../sim/model/plan/plan.ts';
import { joinLines, printable } from '../layout/display-width.ts';
import type { Finding } from '../findings/finding.ts';
import { causeLines } from '../history/broken-by-text.ts';
import { unrepeatableText } from '../explanations/java-evidence-text.ts';
import { buildText, codeOf, repeatCommand, serversText } from '../run/reproduce.ts';

type OutcomeOf<Kind> = Extract<ReplayOutcome, { readonly kind: Kind }>;

/** `zabsim replay` prints this text below the report of the run. */
export function replayText(replay: Replay, outcome: ReplayOutcome): string {
  const { test } = replay.recorded;
  const code =
    test === undefined
      ? []
      : [`the clients did what the code of a test did. To run the code itself: ${test}`];
  return joinLines(['', ...outcomeLines(replay, outcome), ...code].map(printable));
}

/** For the forms that name a run without its fingerprint, such as `75/3` or `SCENARIO --seed 7`. */
export const cannotTellText = (form: string): string =>
  `cannot tell whether this is the run of the log, because ${printable(form)} has no fingerprint to compare with`;

/** The finding that says whether the failure is fixed, if the run with the recorded seed cannot tell by itself. */
export function otherSeedsFinding(replay: Replay, outcome: ReplayOutcome): Finding | undefined {
  if (!('promise' in outcome)) return undefined;
  const subject = outcome.promise;
  const words = failureWords(replay.recorded);
  const changes = changesOf(replay);
  const why = changes.length === 0 ? [] : [`This replay ran with ${listed(changes)}.`];
  switch (outcome.kind) {
    case 'fixed':
      return {
        kind: 'held',
        subject,
        what: `Fixed: ${words} is no longer broken, with the recorded seed or ${OTHER_SEEDS.length} others.`,
        why,
        next: ['This tested only the recorded faults, so run the whole job again.'],
      };
    case 'brokenWithOtherSeed':
      return {
        kind: 'failed',
        subject,
        what: `Not fixed: ${words} is still broken, now with the seed ${outcome.seed}.`,
        why: [...why, 'The run below has the recorded seed, and passes.'],
        next: ['Look at the run that fails.'],
        commands: [repeatCommand('run', { ...fileOf(replay), seed: outcome.seed })],
      };
    case 'repairedByDefault':
      return {
        kind: 'failed',
        subject,
        what: `Not fixed in ZooKeeper. ${stillOnNewestText(outcome)}.`,
        commands: [repeatCommand('run', { ...fileOf(replay), release: outcome.release, seed: outcome.seed })],
        isOfOtherRun: true,
      };
    case 'otherRule':
    case 'notStruck':
    case 'notTested':
    case 'unequalServers':
      return {
        kind: 'notJudged',
        subject,
        what: `whether ${words} is fixed.`,
        why: [...why, `${doubtOf(replay, outcome)}.`],
      };
    default:
      return undefined;
  }
}

function failureWords({ promise = '', rule }: RecordedPlan): string {
  if (promise === EXPECTATION) return 'an expectation';
  if (promise === STRICT) return 'the rule for a pass';
  return rule === NOT_JUDGED
    ? `the rule that ${promiseWords(promise)} must be judged`
    : promiseWords(promise);
}

/** Everything that is known to differ from the recorded run. */
function changesOf({ plan, result, recorded, release, config, edited, real }: Replay): readonly string[] {
  return [
    ...(release === undefined ? [] : [`ZooKeeper ${release}`]),
    ...(config === undefined ? [] : [`the ensemble of ${config}`]),
    ...(edited === undefined ? [] : [`a changed ${edited}`]),
    ...(classesText(plan.java?.recorded) === classesText(recorded.java) ? [] : ['changed classes']),
    ...(serversText(real?.servers) === serversText(recorded.real) ? [] : ['other real servers']),
    ...(result.build === recorded.build ? [] : ['another build of Zabsim']),
  ];
}

/** The scenario with the options of this replay. */
function fileOf({ result, release, real }: Replay) {
  const { scenario, config, classPath, maven } = result;
  return { ...codeOf({ real }), scenario, config, classPath, maven, release: release ?? result.release };
}

function outcomeLines(replay: Replay, outcome: ReplayOutcome): readonly string[] {
  const { seed, fingerprint } = replay.result;
  const promise = failureWords(replay.recorded);
  switch (outcome.kind) {
    case 'reproduced':
      return changesOf(replay).length === 0
        ? [`the same failure, reproduced bit for bit: ${promise} is broken, fingerprint ${fingerprint}`]
        : [`the same failure, ${stillBrokenText(replay)}`, ...differenceLines(replay)];
    case 'notReproduced':
      return notReproducedLines(
        replay,
        `${promise} is ${outcome.isBrokenAgain ? 'broken again' : 'not broken'}`,
      );
    case 'stillBroken':
      return [stillBrokenText(replay), ...differenceLines(replay)];
    case 'brokenWithOtherSeed':
      return [
        `not fixed: ${promise} is kept with the recorded seed ${seed}, but still broken with the seed ${outcome.seed} (tried: 1 to ${outcome.seed})`,
        ...unrepeatableText('that run', outcome),
        ...otherSeedCauseLines(replay, outcome),
        ...differenceLines(replay),
        repeatCommand('run', { ...fileOf(replay), seed: outcome.seed }),
      ];
    case 'needsCode':
      return [
        `${promise} is not broken, but only the code of the test can tell whether it is fixed`,
        ...differenceLines(replay),
      ];
    case 'otherRule':
    case 'notStruck':
    case 'notTested':
    case 'unequalServers':
    case 'repairedByDefault':
      return doubtLines(replay, outcome);
    case 'fixed':
      return fixedLines(replay, outcome);
    case 'unknownRelease':
      return [`not tested: ${untestedText(outcome.unknown)}`];
    case 'interrupted':
      return [`interrupted: ${promise} is not broken with the recorded seed, but may be with others`];
    case 'inRealTime':
      return realTimeLines(promise, outcome.isBrokenAgain);
    case 'tapeWithoutFingerprint':
      return ['the recording was interrupted, so there is no fingerprint to compare with'];
    case 'tapeReproduced':
      return [fingerprintLine(replay)];
    case 'tapeNotReproduced':
      return notReproducedLines(replay);
    case 'tapeOfOtherBuild':
      return differenceLines(replay);
  }
}

const stillBrokenText = ({ plan, recorded }: Replay): string =>
  repeatsCode(plan)
    ? `${failureWords(recorded)} is still broken in the recording, but only the code of the test can tell whether it is fixed`
    : `not fixed: ${failureWords(recorded)} is still broken`;

function fixedLines(replay: Replay, { struck, tested }: OutcomeOf<'fixed'>): readonly string[] {
  const { result, recorded, real } = replay;
  const count = OTHER_SEEDS.length;
  const moreSeeds = repeatCommand('run', fileOf(replay), ['--seeds', `${count + 1}..${10 * count}`]);
  const faults = recorded.struck?.length === 0 ? '' : ', with the recorded faults';
  return [
    `fixed: ${failureWords(recorded)} is no longer broken, neither with the recorded seed ${result.seed} nor with the seeds 1 to ${count}`,
    tested === 0
      ? `in ${struck} of these ${count + 1} runs${faults}, nothing was left that could break it`
      : `${tested} of these ${count + 1} runs have tested it${faults}`,
    ...differenceLines(replay),
    ...(real === undefined ? [`to try more seeds: ${moreSeeds}`] : []),
  ];
}

type Doubt = OutcomeOf<'otherRule' | 'notStruck' | 'notTested' | 'unequalServers' | 'repairedByDefault'>;

const MAX_FAULTS = 3;

/** Why runs without the recorded failure do not show a repair. */
function doubtOf({ recorded }: Replay, outcome: Doubt): string {
  const words = failureWords(recorded);
  switch (outcome.kind) {
    case 'otherRule':
      return `The seed ${outcome.seed} breaks another rule of ${words} than the recorded one`;
    case 'notStruck':
      return notStruckText(outcome.idle);
    case 'notTested':
      return `None of the ${OTHER_SEEDS.length + 1} runs has tested ${recorded.promise === EXPECTATION ? 'the recorded expectation' : words}`;
    case 'unequalServers':
      return 'Your servers have different settings, and the runs had only those of the first one';
    case 'repairedByDefault':
      return stillOnNewestText(outcome);
  }
}

/** Says that not all recorded faults took effect. `idle` are the faults of the timeline that never did. */
export const notStruckText = (idle: readonly string[]): string =>
  idle.length === 0
    ? 'The recorded faults did not all take effect in one run, or the scenario now has other ones'
    : `The recorded faults did not all take effect: ${cutList(
        idle.map((text) => `\`${text}\``),
        MAX_FAULTS,
      )} never did`;

export const stillOnNewestText = ({ release, defects }: RepairedDefects): string =>
  `The newest release, ${release}, still has this failure. Only the repaired model lacks ${defects.length === 0 ? 'its cause' : `the cause, ${listed(defects)}`}`;

function doubtLines(replay: Replay, outcome: Doubt): readonly string[] {
  const release = outcome.kind === 'repairedByDefault' ? { release: outcome.release } : {};
  return [
    `not shown to be fixed. ${doubtOf(replay, outcome)}`,
    ...differenceLines(replay),
    ...('seed' in outcome
      ? [repeatCommand('run', { ...fileOf(replay), ...release, seed: outcome.seed })]
      : []),
  ];
}

export const IN_REAL_TIME = 'another run than recorded, because no run in real time repeats exactly';

export const realTimeLines = (promise: string, isBrokenAgain: boolean): readonly string[] => [
  isBrokenAgain
    ? `not fixed: ${promise} is broken again`
    : `not shown to be fixed. ${promise} was not broken, but that may be chance`,
  IN_REAL_TIME,
];

/** Names the defect behind another seed's failure. The file has no field for its own defect, so the user compares. */
function otherSeedCauseLines(
  { plan }: Replay,
  { promise, seed, brokenBy }: OutcomeOf<'brokenWithOtherSeed'>,
): readonly string[] {
  const lines = causeLines([promise], brokenBy, plan.release);
  if (brokenBy === undefined || brokenBy.defects.length === 0) return lines;
  return [
    ...lines,
    `if the first report named another defect, the seed ${seed} shows a different failure, and the recorded one may be fixed`,
  ];
}

const notReproducedLines = (replay: Replay, ...details: readonly string[]): readonly string[] => [
  `NOT reproduced, although this build recorded it (${buildText(replay.recorded)})`,
  ...details,
  fingerprintLine(replay),
  'either the file has been changed, or this is a defect of Zabsim; this looks for its cause:',
  repeatCommand('doctor', { ...fileOf(replay), seed: replay.result.seed }),
];

function differenceLines(replay: Replay): readonly string[] {
  const { result, recorded, release, config, edited } = replay;
  const runBy = [
    buildText(result) + serversText(replay.real?.servers) + classesText(replay.plan.java?.recorded),
    ...(release === undefined ? [] : [`with ZooKeeper ${release}`]),
    ...(config === undefined ? [] : [`with the ensemble of ${config}`]),
    ...(edited === undefined ? [] : [`with a changed ${edited}`]),
  ].join(' ');
  return [
    fingerprintLine(replay),
    `recorded by ${buildText(recorded)}${serversText(recorded.real)}${classesText(recorded.java)}; run by ${runBy}`,
  ];
}

const classesText = (java: RecordedClasses | undefined): string =>
  java === undefined ? '' : ` with the classes ${java.classes} on Java ${java.jdk}`;

const fingerprintLine = ({ result, recorded }: Replay): string => comparedText(result.fingerprint, recorded);

export const comparedText = (fingerprint: string, recorded: Pick<RecordedPlan, 'fingerprint'>): string =>
  fingerprint === recorded.fingerprint
    ? `the same run as recorded: fingerprint ${fingerprint}`
    : `another run than recorded: fingerprint ${fingerprint}, recorded was ${recorded.fingerprint ?? 'missing'}`;
