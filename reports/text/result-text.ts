/** The answer to "how did it go?" for one run: the worst thing that happened to its clients comes first. */
import { isPromise } from '../../sim/checkers/promise-names.ts';
import { counted, duration, grouped, listed } from '../../sim/kernel/numbers.ts';
import { HARMS, type Meaning, worstOf } from '../../sim/catalogues/harm.ts';
import {
  isBroken,
  stateOfPromise,
  type Outage,
  type PromiseResult,
  type RunResult,
} from '../../sim/trace/result.ts';
import { neverBack, serverNames } from './absent-servers-text.ts';
import { cannotFailTexts, unsharedTexts } from './java-reports/clients-text.ts';
import { printable } from './display-width.ts';
import { harmSentence } from './harm-text.ts';
import { untestedIn } from '../../sim/trace/outcome.ts';
import { untestedList } from './outcome-text.ts';
import { endedWithoutService, noWriteText } from './outages-text.ts';
import { splitBrainText, stepText } from './split-brain-text.ts';
import { supervisionTroubles } from './supervision-text.ts';
import { BROKEN, KEPT, UNKNOWN, WARNING } from './verdict-text.ts';

/** What can give a promise up, as the subject of a sentence. */
const GIVERS: Readonly<Record<NonNullable<PromiseResult['givenUpBy']>, string>> = {
  'forceSync=no': 'The setting forceSync=no',
  'a disagreement about the voters': 'Different voters in the zoo.cfg files',
};

/** Many clients give up after so long. A shorter outage that has ended is no reason for a warning. */
const LONG_OUTAGE_MS = 10_000;

export interface ResultText {
  readonly colour: 'good' | 'warning' | 'bad';
  /** A mark, and one or two short sentences. */
  readonly headline: string;
  /** The first of these sentences, for where there is little room. */
  readonly worst: string;
  readonly details: readonly string[];
}

/** Of a round on real servers: how it differs from the simulator. */
interface Compared {
  readonly differences: readonly { readonly kind: string }[];
}

export const hasOtherAnswer = (round?: Compared): boolean =>
  round?.differences.some(({ kind }) => kind === 'answer') === true;

/** A run has a tick only if it has held, and no client or server is worse off at its end. */
export function resultText(
  result: RunResult,
  clients: number,
  round?: Compared,
  caveats: readonly string[] = [],
): ResultText {
  const { verdict } = result;
  const worst = worstPromise(result);
  const harm = harmTexts(worst);
  const troubles = troubleTexts(result, clients);
  const failures = failureTexts(result, troubles.length > 0);
  // A promise that has broken without harm matters less than what has happened to clients.
  const rest = result.harm === 'none' ? [...troubles, ...failures] : [...harm, ...failures, ...troubles];
  // A split brain explains all that follows it.
  const split = splitBrainText(result);
  // Code that has failed does not get to its other checks, which is no news.
  const untested = worst?.message === undefined ? untestedTexts(result) : [];
  const answers = hasOtherAnswer(round)
    ? ['A client got another answer than Zabsim expects of this release.']
    : [];
  const sentences = [
    ...(split === undefined ? [] : [split.sentence]),
    ...rest,
    ...answers,
    ...untested,
    ...caveats,
  ];
  const meaning =
    split?.details ?? (worst?.message === undefined ? worst?.meaning : undefined) ?? notJudgedText(result);
  const details = meaning === undefined ? intactTexts(result, round) : [meaning];
  if (sentences.length === 0)
    return { colour: 'good', headline: [KEPT, ...details].join(' '), worst: details[0] ?? '', details: [] };
  const isUndecided =
    verdict === 'failed' && !result.failsStrict && result.expectations.every(({ met }) => met);
  const mark = verdict === 'kept' ? WARNING : isUndecided ? UNKNOWN : BROKEN;
  return {
    colour: verdict === 'kept' ? 'warning' : 'bad',
    headline: [mark, ...sentences].join(' '),
    worst: sentences[0] ?? '',
    details,
  };
}

function harmTexts({ harm, message }: Partial<Meaning> = {}): string[] {
  if (message !== undefined) return [printable(message).replace(/(?<![.!?…])$/, '.')];
  return harm === undefined || harm === 'none' ? [] : [harmSentence(harm)];
}

/**
 * Of the promises with the worst harm, the one that counts the lost writes says most. If only the user's code has
 * failed, its first failure does, because the later ones are often its consequences.
 */
export function worstPromise({ promises }: RunResult): PromiseResult | undefined {
  const harmful = promises.filter(({ harm }) => harm !== undefined);
  if (!harmful.some(({ name }) => isPromise(name)))
    return harmful.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))[0];
  return worstOf([...harmful.filter(({ rule }) => rule === 'leader-lacks-txn'), ...harmful]);
}

const untestedTexts = ({ outcomes, outcome, failsStrict }: RunResult): string[] => [
  ...untestedList(untestedIn(outcomes)).map((list) => `Not tested: ${list}.`),
  ...(failsStrict && outcome !== 'failed' ? ['With --strict, that fails.'] : []),
];

/** The reason of `liveness` covers that of `servers-equal`, which comes before it. */
function notJudgedText({ promises }: RunResult): string | undefined {
  const why = promises.findLast(({ unknown }) => unknown !== undefined)?.unknown;
  return why && `${printable(why.charAt(0).toUpperCase() + why.slice(1))}.`;
}

/** The longest outage that has ended, if it is worth a warning. One of the ensemble goes before those of clients. */
export function longOutageOf({ outages }: RunResult): Outage | undefined {
  const long = outages.filter(({ ms, toMs }) => toMs !== undefined && ms >= LONG_OUTAGE_MS);
  return long.sort((a, b) => Number(b.ensemble) - Number(a.ensemble) || b.ms - a.ms)[0];
}

function longOutageTexts(result: RunResult): string[] {
  const outage = longOutageOf(result);
  if (outage === undefined) return [];
  const what = outage.ensemble ? noWriteText(outage) : `${printable(outage.clients.join())} could not write`;
  return [`${what} for ${duration(outage.ms)}.`];
}

/** Why the run does not pass, or why it passes although a promise did not hold. */
function failureTexts(result: RunResult, hadTrouble: boolean): string[] {
  const { promises, expectations, harm } = result;
  const harmless = hadTrouble ? ', with no further harm' : `, with ${HARMS.none}`;
  const namesOf = (has: (promise: PromiseResult) => boolean): string[] =>
    promises.filter(has).map(({ name }) => name);
  const broken = namesOf(
    (promise) => isBroken(promise) && promise.stepRule === undefined && !promise.givenUpBy,
  );
  const ofModel = namesOf((promise) => isBroken(promise) && promise.stepRule === true);
  const unknown = namesOf((promise) => stateOfPromise(promise) === 'unknown').map(printable);
  const missed = expectations.filter(({ met }) => !met).length;
  const fault = promises.find(({ voidedBy }) => voidedBy !== undefined)?.voidedBy;
  return [
    ...(ofModel.length === 0 ? [] : [`Zabsim's model broke a step rule of ${listed(ofModel)}.`]),
    ...brokeTexts('ZooKeeper', broken.filter(isPromise), harm === 'none' ? harmless : ''),
    ...Object.entries(GIVERS).flatMap(([giver, subject]) =>
      brokeTexts(
        subject,
        namesOf(({ givenUpBy }) => givenUpBy === giver),
      ),
    ),
    ...brokeTexts(
      "The clients' code",
      broken.filter((name) => !isPromise(name)),
    ),
    ...(fault === undefined ? [] : [notPromisedText(fault, result)]),
    ...(unknown.length === 0 ? [] : [`Not judged: ${listed(unknown)}.`]),
    ...(missed === 0 ? [] : [`The run missed ${counted(missed, 'expectation')} of the scenario.`]),
  ];
}

function notPromisedText(fault: string, { splitBrains: [split] = [] }: RunResult): string {
  const isNamed = split !== undefined && stepText(split) === fault;
  return `ZooKeeper does not promise to survive ${isNamed ? 'that step' : `this fault: ${printable(fault)}`}.`;
}

function brokeTexts(who: string, names: readonly string[], harm = ''): string[] {
  if (names.length === 0) return [];
  return [
    `${who} broke the ${names.length === 1 ? 'promise' : 'promises'} ${listed(names.map(printable))}${harm}.`,
  ];
}

/** The number of clients that lost at least one session. */
export const clientsWithLostSession = ({ expiredSessions }: RunResult): number =>
  new Set(expiredSessions.filter(({ abandoned }) => !abandoned).map(({ client }) => client)).size;

/** The number of clients that could not write, or not read, when the faults of the scenario ended. */
export const clientsWithoutService = ({ outages, readOutages }: RunResult): number =>
  new Set([...outages, ...readOutages].flatMap(({ toMs, clients }) => (toMs === undefined ? clients : [])))
    .size;

/** The number of clients that were refused or dropped because of a limit, which no retry overcomes. */
export const clientsAtALimit = ({ outages }: RunResult): number =>
  new Set(
    outages.flatMap(({ ensemble, cause, clients }) =>
      !ensemble && cause?.limit !== undefined ? clients : [],
    ),
  ).size;

/** What has happened to clients and servers, although ZooKeeper may have kept every promise. */
function troubleTexts(result: RunResult, clients: number): string[] {
  const share = (count: number): string =>
    clients === 1 ? 'The client' : `${grouped(count)} of ${counted(Math.max(count, clients), 'client')}`;
  const [expired, unserved] = [clientsWithLostSession(result), clientsWithoutService(result)];
  const limited = clientsAtALimit(result);
  const away = neverBack(result);
  const ending = (): string[] => {
    if (result.liveness.excuse !== undefined)
      return [
        `The ${result.servers.length === 1 ? 'server' : 'ensemble'} cannot recover without an operator.`,
      ];
    if (endedWithoutService(result)) return ['The clients had no service at the end of the scenario.'];
    return unserved === 0 ? [] : [`${share(unserved)} had no service at the end of the scenario.`];
  };
  return [
    ...supervisionTroubles(result),
    ...(expired === 0 ? [] : [`${share(expired)} lost ${expired === 1 ? 'its' : 'their'} session.`]),
    ...longOutageTexts(result),
    ...(limited === 0 || unserved > 0 ? [] : [`${share(limited)} ran into a limit of ZooKeeper.`]),
    ...ending(),
    ...(result.unreachable ?? [])
      .slice(0, 1)
      .map(({ client, address }) => printable(`${client} could not reach ${address}.`)),
    ...(result.swallowed ?? [])
      .slice(0, 1)
      .map(
        ({ error }) => `The Java code left an error unhandled: ${printable(error.split(': ', 1).join())}.`,
      ),
    ...unsharedTexts(result),
    ...cannotFailTexts(result.javaClients),
    ...(result.javaClients?.repeatable === false ? ['The seed does not repeat this run.'] : []),
    ...(away.length === 0 ? [] : [`${serverNames(away)} did not come back before the scenario ended.`]),
    ...(result.promises.some(({ knownGap }) => knownGap !== undefined)
      ? ['A client saw something that ZooKeeper allows, but that many do not expect.']
      : []),
  ];
}

export const NOTHING_WRITTEN = 'No write was acknowledged, so the loss of writes was not tested.';

/** Says that the data are intact only if the checkers have shown it. */
function intactTexts(result: RunResult, round?: Compared): string[] {
  const { lostWrites, promises, nothingWritten, operations } = result;
  if (!promises.every(({ kept }) => kept)) return [];
  if (lostWrites !== 0) return ['No promise was broken.'];
  const hasGap = promises.some(({ knownGap }) => knownGap !== undefined);
  const hasRightAnswers = operations.ok > 0 && !hasGap && !hasOtherAnswer(round);
  if (nothingWritten)
    return [hasRightAnswers ? 'No client got a wrong answer.' : 'No promise was broken.', NOTHING_WRITTEN];
  return [`No acknowledged write was lost${hasRightAnswers ? ', and no client got a wrong answer' : ''}.`];
}
