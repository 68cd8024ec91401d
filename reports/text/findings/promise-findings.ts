/** The findings on promises of ZooKeeper and on checks of the user's code that have not held. */
import { upperFirst } from 'es-toolkit/string';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import { worstOf } from '../../../sim/model/catalogues/harm.ts';
import {
  isBuiltIn,
  isPromise,
  promiseWords,
  RETURNED_FALSE,
} from '../../../sim/judge/checkers/promise-names.ts';
import { withWaitsInHistory } from '../../../sim/explain/code/check-history.ts';
import { consequenceOf } from '../../../sim/judge/harm/consequences.ts';
import { typedLinesOf } from '../../../sim/judge/harm/evidence-lines.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { listed } from '../../../sim/kernel/numbers.ts';
import {
  failsItsRun,
  type FaultResult,
  type PromiseResult,
  stateOfPromise,
  type RunResult,
} from '../../../sim/model/trace/result.ts';
import { isSameFailure, isStory } from '../../../sim/model/trace/chain.ts';
import { meaningText } from '../explanations/harm-text.ts';
import { causeText } from '../history/broken-by-text.ts';
import { briefLogLines, briefThreadLines, placeInJava } from '../explanations/java-clients-text.ts';
import { javaLines } from '../explanations/java-evidence-text.ts';
import { splitBrainText, stepText } from '../metrics/split-brain-text.ts';
import { UNWRAPPED } from '../explanations/znode-history-text.ts';
import { chainReasons, outageReasons } from './chain-reasons.ts';
import { blameOf, releaseTrials } from './defect-advice.ts';
import { type Evidence, type Finding, firstLines, lastLines, withFullStop } from './finding.ts';
import { faultsText, reproducedIn, type Run } from './reasons.ts';
import { refusalTexts } from './setting-findings.ts';
import { isClient } from '../../../sim/model/trace/party.ts';

/** Promises that fail for the same reason are one finding. */
export function promiseFindings(run: Run): Finding[] {
  const missed = run.result.promises
    .filter(({ kept }) => !kept)
    .toSorted((a, b) => (a.atMs ?? run.result.virtualMs) - (b.atMs ?? run.result.virtualMs));
  const reproduced = reproducedIn(run);
  const headOf = (group: readonly [PromiseResult, ...PromiseResult[]]): PromiseResult =>
    group.find(({ name }) => name === reproduced) ?? mainOf(group, run.plan?.recorded?.promise);
  const kinds = groupBy(missed, (promise) =>
    [stateOfPromise(promise), promise.isExpected, isPromise(promise.name), promise.libraryDefect?.id].join(),
  );
  // A group's head stays first when its defects split it, so the report begins alike with and without the search.
  return [...kinds.values()].flatMap((kind) => {
    const head = headOf(kind);
    const byDefect = groupBy(kind, (promise) => missed.findIndex((other) => sharesDefect(promise, other)));
    return [...byDefect.values()]
      .toSorted((a, b) => Number(b.includes(head)) - Number(a.includes(head)))
      .map((group) => {
        const main = headOf(group);
        return promiseFinding(main, run, group.toSpliced(group.indexOf(main), 1));
      });
  });
}

const sharesDefect = (a: PromiseResult, b: PromiseResult): boolean =>
  a.brokenBy?.defects.some((issue) => b.brokenBy?.defects.includes(issue)) === true;

/** The failure that heads a group: the first for user code, or else the worst, preferably one with lost writes. */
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
  if (stateOfPromise(promise) === 'unknown')
    return { ...base, ...notJudged([promise, ...others], run.result) };
  const split = isPromise(name) ? splitBrainText(run.result) : undefined;
  const refused = promise.givenUpBy === 'refused handshakes' ? { why: refusalTexts(run.result) } : undefined;
  const { why = [], ...steps } =
    refused ?? blameOf(promise, run.result, run.result.splitBrains?.map(stepText)[0]);
  const chained = promise.chain ? chainReasons(promise.chain) : {};
  const clues = [...(chained.why ?? []), ...(hasLinks(promise) ? [] : checkerCluesOf(promise))];
  const further = others.flatMap(({ name: other, brokenBy }) =>
    brokenBy?.defects.some((issue) => !promise.brokenBy?.defects.includes(issue))
      ? causeText([other], brokenBy, run.result.release)
      : [],
  );

  return {
    ...base,
    ...(refused && { covers: [...base.covers, 'refused handshakes'] }),
    kind: failsItsRun(promise) ? 'failed' : (split ?? promise.harm ?? 'none') === 'none' ? 'caution' : 'harm',
    what: split?.sentence ?? withoutOthersHarm(promise, others, run) ?? whatBroke(promise),
    // The known defect of a library matters less than any other failure.
    harm: promise.libraryDefect ? undefined : (promise.harm ?? 'unknown'),
    place: isPromise(name) ? undefined : placeOf(promise, run),
    ...(isStory(promise.chain) && { note: brokenText(promise, others) }),
    ...chained,
    why: [why, clues, split?.details ?? [], further].flat().map(withFullStop),
    ...steps,
    ...(voidedBy !== undefined && { next: [] }),
    ...(further.length > 0 &&
      !promise.givenUpBy && {
        trials: releaseTrials([promise, ...others], run.result.seed),
        defects: [promise, ...others].flatMap(({ brokenBy }) => brokenBy?.defects ?? []),
      }),
    history: withWaitsInHistory(promise).story,
    evidence: evidenceOf(promise, others, run),
  };
}

/** The headline of a violation between servers, if the harm that followed belongs to a finding with other defects. */
function withoutOthersHarm(
  promise: PromiseResult,
  others: readonly PromiseResult[],
  { result }: Run,
): string | undefined {
  const harmsClients = ({ name, rule }: PromiseResult): boolean =>
    rule !== undefined && isPromise(name) && consequenceOf(name, rule)?.harm !== undefined;
  const isOfOthers = result.promises.some(harmsClients) && ![promise, ...others].some(harmsClients);
  return isOfOthers && promise.brokenBy?.defects.length
    ? consequenceOf(promise.name, promise.rule ?? '')?.text
    : undefined;
}

/** Lists the faults as evidence, since no rerun has confirmed them as causes. Empty if the story names them all. */
function faultLines({ name, atMs = Infinity, voidedBy, chain }: PromiseResult, run: Run): string[] {
  const { faults } = run.result;
  const isTold = ({ atMs: struckMs, kind }: FaultResult, index: number): boolean =>
    struckMs > atMs ||
    definitionOf(kind).effect === 'repairs' ||
    chain?.links.some(({ fault }) => fault === index) === true;
  if (isStory(chain) && faults.every(isTold)) return [];
  return isPromise(name) && faults.length > (voidedBy === undefined ? 0 : 1)
    ? [faultsText(run, atMs, chain?.links)].filter(Boolean)
    : [];
}

/** The checker's verdict on a check of user code, and what it has found out about a hang or an error. */
export function checkerCluesOf(promise: PromiseResult): readonly string[] {
  const clues = typedLinesOf(promise).flatMap(({ kind, text, brief = text }) =>
    kind === 'clue' ? brief : [],
  );
  if (promise.story === undefined) return clues;
  // An end check's verdict is only the user's message and the time of the check, which is no cause.
  if (promise.rule === 'end-check-failed') return asSentences(clues);
  // The headline or the evidence has the user's own message.
  const verdict = factsOf(withWaitsInHistory(promise)).filter((line) => !hasMessage(line, promise));
  return asSentences([...verdict, ...clues]);
}

/** Joins each line of a checker that begins with "but" to the line before it. */
const asSentences = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line, index) => {
    if (index > 0 && line.startsWith('but ')) return [];
    const next = lines[index + 1];
    const sentence = next?.startsWith('but ') ? `${line}, ${next}` : line;
    return withFullStop(sentence.replace(/^(?:the|client|a|if) /, (word) => upperFirst(word)));
  });

const hasMessage = (line: string, { message }: PromiseResult): boolean =>
  message !== undefined && line.includes(message.replace(/…$/, '')) && !line.includes(' is broken: ');

/** Whether the failure has a chain of causes. The checker's clues then go into the evidence, not into `why`. */
const hasLinks = ({ chain }: PromiseResult): boolean => chain !== undefined && chain.links.length > 0;

/** Gives only the last promise's reason: that of `liveness` covers that of `servers-equal`, which precedes it. */
function notJudged(promises: readonly PromiseResult[], result: RunResult): Omit<Finding, 'subject'> {
  const hasBegun = result.leaders.length + result.faults.length + result.operations.ok > 0;
  const start = hasBegun ? undefined : result.outages.find(({ ensemble }) => ensemble);
  const { why = [], ...ofStart } = start ? outageReasons(start, result) : {};
  return {
    ...ofStart,
    kind: 'notJudged',
    what: `${listed(promises.map(({ name }) => promiseWords(name)))}.`,
    why: [`Zabsim could not decide: ${promises.at(-1)?.unknown}.`, ...why],
    next: [
      ...(start
        ? ['If the servers only need more time to start, give the scenario a longer `duration`.']
        : []),
      ...(ofStart.next ?? []),
    ],
  };
}

/** What runs and campaigns both know of a promise that has not held. */
type Broken = Omit<PromiseResult, 'kept' | 'checked'>;

/** The headline of a broken promise or check. For a check of user code it omits the harm, which is a guess. */
export function whatBroke({ name, rule = '', harm, meaning, message, unknown }: Broken): string {
  if (message === RETURNED_FALSE) return `The check ${promiseWords(name)} has returned false.`;
  if (message !== undefined)
    return withFullStop(isBuiltIn(name) ? message : `${message} (check ${promiseWords(name)})`);
  if (harm === undefined || meaning === undefined)
    return `${promiseWords(name)} ${unknown === undefined ? 'is broken' : 'could not be judged'}.`;
  if (!isPromise(name)) return consequenceOf(name, rule)?.text ?? meaning;
  return meaningText(harm, meaning);
}

/** The call that the check judged, or the line that threw. An end check has none. */
function placeOf(promise: PromiseResult, run: Run): string | undefined {
  if (promise.name !== 'code-survives') return promise.story?.place;
  const thrown = typedLinesOf(promise).find(({ place }) => place !== undefined)?.place;
  return thrown ?? promise.story?.place ?? placeInJava(run.result);
}

/** The user's message, if it's longer than what the headline shows of it. */
const longMessageOf = (promise: PromiseResult): readonly string[] =>
  factsOf(promise).filter((line) => hasMessage(line, promise) && !line.endsWith(promise.message ?? ''));

/** The ranks of the kinds of evidence. Lower ones are kept first, and the checker's own facts begin at 0. */
const RANKS = { faults: 1.75, others: 1.5, threads: 1.25, log: 6.75 };

function evidenceOf(promise: PromiseResult, others: readonly PromiseResult[], run: Run): Evidence[] {
  const { result } = run;
  const ownFacts = promise.story === undefined ? factsOf : longMessageOf;
  const alike = others.filter((other) => isSameFailure(promise.chain, other.chain));
  // If the story involves only servers, add what a client saw, from another promise that the same failure broke.
  const seenByClient = concernsClient(promise) ? undefined : alike.find(concernsClient);
  const threads = isPromise(promise.name)
    ? javaLines(result, UNWRAPPED).filter(Boolean)
    : briefThreadLines(result);
  return [
    ...firstLines(isStory(promise.chain) ? [] : ownFacts(promise)),
    ...firstLines(
      [
        ...others.filter((other) => !alike.includes(other)).flatMap((other) => factsOf(other).slice(0, 1)),
        ...(seenByClient === undefined ? [] : factsOf(seenByClient).slice(0, 2)),
      ],
      RANKS.others,
    ),
    ...firstLines(faultLines(promise, run), RANKS.faults),
    ...firstLines(threads, RANKS.threads, true),
    ...lastLines(briefLogLines(result), RANKS.log),
  ];
}

const concernsClient = ({ concerns }: PromiseResult): boolean => concerns?.parties.some(isClient) === true;

/** Names the promises that one story explains. Its headline says what went wrong, but not which promise that breaks. */
function brokenText(promise: PromiseResult, others: readonly PromiseResult[]): string {
  const names = [promise, ...others.filter(({ chain }) => isSameFailure(promise.chain, chain))].map(
    ({ name }) => name,
  );
  return `${names.length === 1 ? 'promise' : 'promises'} ${listed(names)}`;
}

function factsOf(promise: PromiseResult): readonly string[] {
  const lines = typedLinesOf(promise).filter(
    ({ kind }) => kind !== 'location' && (kind !== 'clue' || hasLinks(promise)),
  );
  const [first, ...more] = lines.map(({ text, brief = text }) => brief);
  const state = promise.voidedBy === undefined ? 'is broken' : 'did not hold';
  return first === undefined ? [] : [`${promiseWords(promise.name)} ${state}: ${first}`, ...more];
}
