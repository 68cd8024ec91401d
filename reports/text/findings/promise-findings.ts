/** The findings on promises of ZooKeeper and on checks of the user's code that have not held. */
import { factsOf as factsOfDefect } from '../../../protocol/release/release.ts';
import { compareVersions } from '../../../protocol/release/versions.ts';
import { fixedText, repairsOf, successorsIn } from '../../../scenarios/history/defect-releases.ts';
import { definitionOf } from '../../../sim/catalogues/fault-kinds.ts';
import { worstOf } from '../../../sim/catalogues/harm.ts';
import { isBuiltIn, isPromise, promiseWords, RETURNED_FALSE } from '../../../sim/checkers/promise-names.ts';
import { withCluesFirst } from '../../../sim/evidence/check-history.ts';
import { consequenceOf } from '../../../sim/evidence/consequences.ts';
import { typedLinesOf } from '../../../sim/evidence/evidence-lines.ts';
import { groupBy } from '../../../sim/kernel/get-or-add.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import { partyNames } from '../../../sim/plan/party-names.ts';
import { type PromiseResult, stateOfPromise } from '../../../sim/trace/result.ts';
import type { CheckStory } from '../../../sim/trace/chain.ts';
import { plainEvidence } from '../evidence-text.ts';
import { harmSentence } from '../harm-text.ts';
import { causeText } from '../history/broken-by-text.ts';
import { briefLogLines, briefThreadLines, placeInJava } from '../java-reports/clients-text.ts';
import { javaLines } from '../java-reports/java-text.ts';
import { splitBrainText, stepText } from '../split-brain-text.ts';
import { checkHistoryLines, UNWRAPPED } from '../znode-history-text.ts';
import { chainReasons } from './chain-reasons.ts';
import { type Evidence, type Finding, firstLines, lastLines, type Reasons, withFullStop } from './finding.ts';
import { faultsText, reproducedIn, type Run } from './reasons.ts';
import { refusalReasons } from './setting-findings.ts';

/** Promises that fail for the same reason are one finding. */
export function promiseFindings(run: Run): Finding[] {
  const missed = run.result.promises
    .filter(({ kept }) => !kept)
    .toSorted((a, b) => (a.atMs ?? run.result.virtualMs) - (b.atMs ?? run.result.virtualMs));
  const groups = groupBy(missed, (promise) =>
    [
      stateOfPromise(promise),
      isPromise(promise.name),
      missed.findIndex((other) => sharesDefect(promise, other)),
      promise.libraryDefect?.id,
    ].join(),
  );
  const reproduced = reproducedIn(run);
  return [...groups.values()].map((group) => {
    const main = group.find(({ name }) => name === reproduced) ?? mainOf(group, run.plan?.recorded?.promise);
    return promiseFinding(main, run, group.toSpliced(group.indexOf(main), 1));
  });
}

const sharesDefect = (a: PromiseResult, b: PromiseResult): boolean =>
  a.brokenBy?.defects.some((issue) => b.brokenBy?.defects.includes(issue)) === true;

/** The first failure of the user's code tells most. Of ZooKeeper's, the one that counts the lost writes does. */
function mainOf(
  group: readonly [PromiseResult, ...PromiseResult[]],
  recorded: string | undefined,
): PromiseResult {
  if (!isPromise(group[0].name)) return group[0];
  const harmful = group.filter(({ harm }) => harm !== undefined);
  const named = harmful.filter(({ name }) => name === recorded);
  return (
    worstOf([...harmful.filter(({ rule }) => rule === 'leader-lacks-txn'), ...named, ...harmful]) ?? group[0]
  );
}

export function promiseFinding(
  promise: PromiseResult,
  run: Run,
  others: readonly PromiseResult[] = [],
): Finding {
  const { name, voidedBy } = promise;
  const base = { subject: name, covers: others.map((other) => other.name) };
  if (stateOfPromise(promise) === 'unknown') return { ...base, ...notJudged([promise, ...others]) };
  const split = isPromise(name) ? splitBrainText(run.result) : undefined;
  const refused = promise.givenUpBy === 'refused handshakes' ? refusalReasons(run.result) : undefined;
  const { why = [], ...steps } =
    refused ?? blameOf(promise, run.result.release, run.result.splitBrains?.map(stepText)[0]);
  // Two waits may be a deadlock, so no report shows only the first of them.
  const waits = waitsOf(promise).join('. ').replace(CURATOR_ID, '…');
  const chained = promise.chain ? chainReasons(promise.chain) : { why: promise.story?.clues };
  const clues = [
    ...(chained.why ?? []),
    ...(waits !== '' ? [waits] : hasLinks(promise) ? [] : checkerCluesOf(promise)),
  ];
  const further = others.flatMap(({ name: other, brokenBy }) =>
    brokenBy?.defects.some((issue) => !promise.brokenBy?.defects.includes(issue))
      ? causeText([other], brokenBy, run.result.release)
      : [],
  );

  return {
    ...base,
    ...(refused && { covers: [...base.covers, 'refused handshakes'] }),
    kind:
      voidedBy === undefined ? 'failed' : (split ?? promise.harm ?? 'none') === 'none' ? 'caution' : 'harm',
    what: split?.sentence ?? whatBroke(promise),
    // The known defect of a library matters less than any other failure.
    harm: promise.libraryDefect ? undefined : (promise.harm ?? 'unknown'),
    place: isPromise(name) ? undefined : placeOf(promise, run),
    ...chained,
    why: [why, clues, split?.details ?? [], further].flat().map(withFullStop),
    ...steps,
    ...(voidedBy !== undefined && { next: againstVoiding(voidedBy, run) }),
    ...(further.length > 0 && { next: againstDefects(defectsOf([promise, ...others]), run.result.release) }),
    evidence: evidenceOf(promise, others, run),
  };
}

const defectsOf = (promises: readonly PromiseResult[]): string[] =>
  promises.flatMap(({ brokenBy }) => brokenBy?.defects ?? []);

/** A promise is void after a voter has lost data, or after a change of the members. */
function againstVoiding(voidedBy: string, { result: { faults, servers } }: Run): string[] {
  if (servers.length === 1) return ['Run three voters, so that two still have the data when one loses them.'];
  const isChange = faults.some(
    ({ text, kind }) => voidedBy.startsWith(text) && definitionOf(kind).harm !== 'damagesData',
  );
  return [
    isChange
      ? 'Add or remove one voter at a time, while all others serve.'
      : 'Start a voter that has lost data only while all others serve.',
  ];
}

/** No run has tested which of these faults matter, so they are evidence, and no cause. */
function faultLines({ name, atMs, voidedBy }: PromiseResult, run: Run): string[] {
  const told = voidedBy === undefined ? 0 : 1;
  return isPromise(name) && run.result.faults.length > told ? [faultsText(run, atMs)] : [];
}

/** What the checker has found out about a hang or an error. */
export const checkerCluesOf = (promise: PromiseResult): readonly string[] =>
  typedLinesOf(promise).flatMap(({ kind, text, brief = text }) => (kind === 'clue' ? brief : []));

/** Beside a chain, the clues of the checker are only evidence. */
const hasLinks = ({ chain }: PromiseResult): boolean => chain !== undefined && chain.links.length > 0;

const MAX_WAITS = 2;
/** Curator puts this before the name of a protected znode. The number at the end tells the znode as well. */
const CURATOR_ID = /_c_[\da-f-]{36}/g;

/** Without a clue, the best explanation of a hang is what the code waits for. */
const waitsOf = (promise: PromiseResult): readonly string[] =>
  ['code-progresses', 'deadlines-met'].includes(promise.name) &&
  checkerCluesOf(promise).length + (promise.story?.clues.length ?? 0) === 0
    ? (withCluesFirst(promise).story?.awaits ?? []).slice(0, MAX_WAITS)
    : [];

/** The reason of `liveness` covers that of `servers-equal`, which comes before it. */
const notJudged = (promises: readonly PromiseResult[]): Omit<Finding, 'subject'> => ({
  kind: 'notJudged',
  what: `${listed(promises.map(({ name }) => promiseWords(name)))}.`,
  why: [`Zabsim could not decide: ${promises.at(-1)?.unknown}.`],
  next: ['Try the run with less load, or with fewer faults.'],
});

/** What runs and campaigns both know of a promise that has not held. */
type Broken = Omit<PromiseResult, 'kept' | 'checked'>;

/** The harm of a check of user code is only a guess, so it is not told. */
export function whatBroke({ name, rule = '', harm, meaning, message, unknown }: Broken): string {
  if (message === RETURNED_FALSE) return `The check ${promiseWords(name)} has returned false.`;
  if (message !== undefined)
    return withFullStop(isBuiltIn(name) ? message : `${message} (check ${promiseWords(name)})`);
  if (harm === undefined || meaning === undefined)
    return `${promiseWords(name)} ${unknown === undefined ? 'is broken' : 'could not be judged'}.`;
  if (!isPromise(name)) return consequenceOf(name, rule)?.text ?? meaning;
  return harm === 'none' || harm === 'unknown' ? meaning : `${harmSentence(harm)} ${meaning}`;
}

/** Says whose mistake it is, as far as that is known, and what to do about it. */
export function blameOf(promise: Broken, release: string | undefined, namedStep?: string): Reasons {
  const { name, brokenBy, libraryDefect, voidedBy, givenUpBy, stepRule } = promise;
  if (voidedBy !== undefined)
    return {
      why: [
        `ZooKeeper does not promise to survive ${voidedBy === namedStep ? 'that step' : `this fault: ${voidedBy}`}.`,
      ],
    };
  if (libraryDefect !== undefined)
    return {
      why: [`This is the known defect ${libraryDefect.id}. ${libraryDefect.title}`],
      next: [libraryDefect.workaround],
    };
  if (givenUpBy === 'refused handshakes')
    return {
      why: [
        `${isPromise(name) ? 'The servers' : 'A client and a server'} refused each other in TLS or SASL.`,
      ],
      next: ['Repair their credentials. A replay names the reason.'],
    };
  if (givenUpBy === 'settings that need a follower')
    return {
      why: [
        'The leader has no follower. With leaderServes=no it takes no clients, and with an observerMasterPort observers connect only to followers.',
      ],
      next: ['Remove these settings, or add voters.'],
    };
  if (givenUpBy !== undefined)
    return {
      why: [`With ${givenUpBy}, the ensemble gives ${name} up.`],
      next: ['Repair the zoo.cfg files.'],
    };
  if (!isPromise(name)) return {};
  const why = brokenBy === undefined ? [] : [`${causeText([name], brokenBy, release)}.`];
  if (brokenBy !== undefined && brokenBy.defects.length > 0)
    return { ...defectReasons(brokenBy.defects, release), why };
  const suspect = stepRule ? "Zabsim's model" : 'ZooKeeper or of Zabsim';
  return {
    why: stepRule ? [`${suspect} broke a step rule of ${name}.`, ...why] : why,
    next: [`Check your changes to the servers. Without any, report this as a defect of ${suspect}.`],
  };
}

export const defectReasons = (
  issues: readonly string[],
  release: string | undefined,
): Record<'why' | 'next' | 'commands', readonly string[]> => ({
  why: issues.map(
    (issue) => `The trace shows a known defect of this release: ${issue} (${fixedText(issue, release)}).`,
  ),
  next: againstDefects(issues, release),
  commands: issues.map((issue) => `npx zabsim history ${issue}`),
});

/** The next release that repairs a defect. If other defects replace it there, also the releases that repair those. */
function upgradesAgainst(issue: string, release: string | undefined): { version: string; why: string }[] {
  const [nearest] = repairsOf(issue, release);
  if (nearest === undefined) return [];
  const successors = successorsIn(nearest, issue);
  const why = ` In ${nearest}, the same harm comes from ${listed(successors)}.`;
  const later = successors.flatMap((one) => repairsOf(one, nearest).slice(0, 1));
  return [{ version: nearest, why: '' }, ...later.map((version) => ({ version, why }))];
}

/** An upgrade comes first, because no run has tested the ways around. */
function againstDefects(issues: readonly string[], release: string | undefined): string[] {
  const repaired = [...new Set(issues)].filter((issue) => repairsOf(issue, release).length > 0);
  const which = issues.every((issue) => repaired.includes(issue))
    ? ''
    : `, which repairs ${listed(repaired)}`;
  const upgrades = repaired
    .flatMap((issue) => upgradesAgainst(issue, release))
    .toSorted((a, b) => compareVersions(a.version, b.version))
    .slice(-1)
    .map(({ version, why }) => `Upgrade to ${version}${which}.${why}`);
  const ways = issues
    .filter((issue) => repairsOf(issue, release).length === 0)
    .map(
      (issue) =>
        factsOfDefect(issue).workaround ?? `Zabsim knows no way around ${issue}. Read when it strikes.`,
    );
  return [...new Set([...upgrades, ...ways])];
}

/** The line that has thrown, or else the last known line of a client that the failure is about. */
function placeOf(promise: PromiseResult, run: Run): string | undefined {
  const thrown = typedLinesOf(promise).find(({ place }) => place !== undefined)?.place;
  if (promise.name === 'code-survives') return thrown ?? placeInJava(run.result);
  const clients = concernedIn(promise, run);
  return promise.story?.steps.findLast(({ place, who = '' }) => place && clients.includes(who))?.place;
}

const concernedIn = ({ concerns }: PromiseResult, { plan }: Run): readonly string[] =>
  plan === undefined ? [] : (concerns?.parties ?? []).map(partyNames(plan));

/** The contradiction comes first, then the stack, the steps that led to it, and the log. */
const RANKS = { faults: 1.75, others: 1.5, threads: 1.25, steps: 2.5, awaits: 6.5, log: 6.75 };

function evidenceOf(given: PromiseResult, others: readonly PromiseResult[], run: Run): Evidence[] {
  const { result } = run;
  const promise = withCluesFirst(given);
  const { story } = promise;
  const hasClue = typedLinesOf(given).some(({ kind }) => kind === 'clue');
  const { slice = [] } = plainEvidence(promise);
  const threads = isPromise(promise.name)
    ? javaLines(result, UNWRAPPED).filter(Boolean)
    : briefThreadLines(result);
  return [
    ...firstLines(factsOf(promise)),
    ...firstLines(
      others.flatMap((other) => factsOf(other).slice(0, 1)),
      RANKS.others,
    ),
    ...firstLines(faultLines(promise, run), RANKS.faults),
    ...firstLines(threads, RANKS.threads, true),
    // The clue of a checker is about who waits for whom, and the waits have the places in the code.
    ...firstLines(story?.awaits.slice(waitsOf(given).length) ?? [], hasClue ? RANKS.others : RANKS.awaits),
    ...(story === undefined ? [] : stepsOf(story, concernedIn(promise, run))),
    ...lastLines(
      slice.length === 0 ? [] : ['what led to it:', ...slice.map((line) => `  ${line}`)],
      RANKS.steps,
    ),
    ...lastLines(briefLogLines(result), RANKS.log),
  ];
}

function factsOf(promise: PromiseResult): readonly string[] {
  const lines = typedLinesOf(promise).filter(
    ({ kind }) => kind !== 'location' && (kind !== 'clue' || hasLinks(promise)),
  );
  const [first, ...more] = lines.map(({ text, brief = text }) => brief);
  const state = promise.voidedBy === undefined ? 'is broken' : 'did not hold';
  return first === undefined ? [] : [`${promiseWords(promise.name)} ${state}: ${first}`, ...more];
}

/**
 * The calls of fakes were chosen for this failure. Writes, faults and the steps of the clients concerned explain more
 * than what others have read.
 */
function stepsOf(story: CheckStory, concerned: readonly string[]): Evidence[] {
  const lines = checkHistoryLines({ ...story, clues: [], awaits: [] }, 0, UNWRAPPED);
  return lastLines(lines, 0).map(({ text, rank }, index) => {
    const { isOfFake, change, who } = story.steps[index - 1] ?? {};
    const isTelling = change !== undefined || who === undefined || concerned.includes(who);
    const weight = isOfFake ? 0.01 : isTelling ? 0.3 : 1;
    return { text, rank: RANKS.steps + weight * rank };
  });
}
