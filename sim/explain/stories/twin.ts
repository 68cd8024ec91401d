/**
 * Compares a story with its twin: the run with the same seed, but without the known defects that are to blame.
 *
 * A release may have several defects, so a step may violate a rule in the passing run too. Such a step didn't break the
 * promise, and loses its mark.
 */
import { formatZxid, type Zxid } from '../../../protocol/zxid.ts';
import { fromMs, micros, toMs } from '../../kernel/time.ts';
import type { TwinSteps } from '../../model/trace/broken-by.ts';
import type { Chain, ChainLink } from '../../model/trace/chain.ts';
import type { Divergence } from '../../model/trace/divergence.ts';
import { definitionOf, isMessageEvent } from '../../model/trace/event-kinds.ts';
import { ENVIRONMENT, type Party } from '../../model/trace/party.ts';
import type { Moment, Recording } from '../recording.ts';
import type { DiskReader } from './copies.ts';
import { stepLink } from './rows.ts';
import { RULES } from './rules.ts';
import { judgedSteps } from './violations.ts';

export interface Twins {
  readonly own: Recording;
  readonly twin: Recording;
  /** The twin's disks, and the promises that it breaks. */
  readonly disks: DiskReader;
  readonly broken: readonly string[];
  readonly divergence: Divergence;
}

/** The story with its mark on the first violation that the twin doesn't share, or without a mark if it shares all. */
export function withOwnMark(story: Chain, twins: Twins): Chain {
  const isOwn = (link: ChainLink): boolean =>
    (link.isViolation ?? link.violates ?? link.promise) !== undefined && !isShared(link, story, twins);
  const marked = story.links.find(isOwn);
  return {
    ...story,
    links: story.links.map((link) => {
      const { isViolation: _, ...plain } = link;
      return link === marked ? { ...plain, isViolation: true } : plain;
    }),
    rules: Object.entries(RULES).flatMap(([id, text]) => (id === marked?.violates ? { id, text } : [])),
  };
}

/**
 * Whether the twin has the same event at the same time, or violates the same rule with the same type of event. The
 * defect shifts the timing, so such a violation counts at any time and at any server.
 */
function isShared(link: ChainLink, story: Chain, twins: Twins): boolean {
  const { own, twin, disks, broken } = twins;
  if (link.promise !== undefined) return broken.includes(link.promise);
  const step = momentOf(own, link);
  if (step === undefined) return true;
  const same = sameSteps(twin, step, own);
  if (link.violates === undefined) return same.length > 0;
  // A server that does something twice shares only the first time with a twin that does it once.
  const ownTurn = sameSteps(own, step, own).filter(({ at, index }) => at === step.at && index <= step.index);
  if (same.filter(({ at }) => at === step.at).length >= ownTurn.length) return true;
  const alike = twin.moments.filter(({ event }) => event.type === step.event.type);
  const nearest = nearestTo(step, same.length > 0 ? same : alike);
  if (nearest === undefined) return false;
  const proposals = story.txn === undefined ? [] : twin.proposalsUpTo(nearest);
  const ofTxn = proposals.findLast(({ event }) => formatZxid(event.txn.zxid) === story.txn?.zxid);
  return judgedSteps(twin, disks, [...new Set([ofTxn ?? [], proposals.slice(-1)].flat())]).some(
    ({ moment, violates }) => violates === link.violates && moment.event.type === step.event.type,
  );
}

const momentOf = (run: Recording, { proof }: ChainLink): Moment | undefined =>
  run.moments.find(({ index }) => index === proof.index);

const textOf = (run: Recording, moment: Moment | undefined): string | undefined =>
  moment && stepLink(run, { moment }).text;

/** The moments of `run` that read like this step of `own`. */
function sameSteps(run: Recording, step: Moment, own: Recording): readonly Moment[] {
  const text = textOf(own, step);
  const isSame = (one: Moment): boolean => one.event.type === step.event.type && textOf(run, one) === text;
  return run.after(step.party, { index: -1 }).filter(isSame).toArray();
}

const nearestTo = ({ at }: Moment, moments: readonly Moment[]): Moment | undefined =>
  moments.toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at))[0];

/** How many steps of each run are shown and compared, and how many the twin may insert before a common one. */
const STEPS = { shown: 2, compared: 30, inserted: 4 };

/** Steps of one server or client in each run. From the time `at` on, it acts differently in the two. */
interface Fork {
  readonly at: number;
  readonly own: readonly Moment[];
  readonly twin: readonly Moment[];
}

/**
 * Shows where one of the story's servers or clients first acts differently in the two runs. A difference before the
 * story is often a harmless effect of the defect, so the steps that lead up to the marked one are then shown instead.
 */
export function differingSteps(story: Chain, twins: Twins): TwinSteps | undefined {
  const { own, twin, divergence } = twins;
  const mark = story.links.find(({ isViolation, promise }) => isViolation && promise === undefined);
  const marked = mark && momentOf(own, mark);
  const parties = new Set(story.links.flatMap((link) => momentOf(own, link)?.party ?? []));
  parties.delete(ENVIRONMENT);
  const common = { index: divergence.events - 1 };
  const [earliest] = [...parties]
    .flatMap((party) => forkOf(party, common, common, twins) ?? [])
    .toSorted((a, b) => a.at - b.at);
  const isInStory = earliest !== undefined && earliest.at >= fromMs(story.links[0]?.atMs ?? 0);
  const fork = isInStory ? earliest : ((marked && forkBefore(marked, twins)) ?? earliest);
  if (fork === undefined) return undefined;
  const [first] = fork.own;
  // If the twin acts first, the mistake is that this run did nothing, and its next step may be innocent.
  const isOwn = isInStory && first?.at === fork.at && sameSteps(twin, first, own).length === 0;
  const violation = isOwn || first === marked ? first : undefined;
  const followed = story.txn && { followed: Number(story.txn.zxid) as Zxid };
  const starts = [divergence.first, divergence.second].flatMap(([record]) => record?.at ?? []);
  return {
    firstDifferenceMs: toMs(micros(Math.min(...starts))),
    own: (first !== marked && lacksStep(own, first, twin, fork.twin[0]) ? [] : fork.own).map((moment) => ({
      ...stepLink(own, { moment, ...followed }),
      ...(moment === violation && { isViolation: true }),
    })),
    twin: (lacksStep(twin, fork.twin[0], own, first) ? [] : fork.twin).map((moment) =>
      stepLink(twin, { moment, ...followed }),
    ),
  };
}

/** A step that comes this much later than the other run's step isn't its counterpart, but just the next one. */
const UNRELATED_AFTER = fromMs(500);

/** Whether `run` never takes this `step` of the `other` run, and does nothing in its place until long afterwards. */
function lacksStep(
  run: Recording,
  next: Moment | undefined,
  other: Recording,
  step: Moment | undefined,
): boolean {
  if (next === undefined || step === undefined) return false;
  return next.at - step.at > UNRELATED_AFTER && sameSteps(run, step, other).length === 0;
}

/** Packets, connections and phases differ with any shift of the timing, so they aren't compared. */
const isDecision = ({ event: { type } }: Moment): boolean =>
  !isMessageEvent(type) &&
  type !== 'zabState' &&
  (definitionOf(type).kind !== 'connections' || type === 'protocolError');

/** The fork behind the last step before the marked one that its server takes in both runs. */
function forkBefore(marked: Moment, twins: Twins): Fork | undefined {
  const earlier = twins.own.between(marked.party, undefined, marked).slice(0, -1).filter(isDecision);
  for (const step of earlier.slice(-STEPS.compared).toReversed()) {
    const same = nearestTo(step, sameSteps(twins.twin, step, twins.own));
    if (same !== undefined) return forkOf(marked.party, step, same, twins);
  }
  return undefined;
}

type Position = Pick<Moment, 'index'>;

/** Compares the steps of the party behind a position in each run. Undefined if they read the same. */
function forkOf(party: Party, inOwn: Position, inTwin: Position, { own, twin }: Twins): Fork | undefined {
  const next = (run: Recording, from: Position): readonly Moment[] =>
    run.after(party, from).filter(isDecision).take(STEPS.compared).toArray();
  const ours = next(own, inOwn);
  const theirs = next(twin, inTwin);
  const longer = ours.length > theirs.length ? ours : theirs;
  const start = longer.findIndex((_, place) => textOf(own, ours[place]) !== textOf(twin, theirs[place]));
  if (start < 0) return undefined;
  // If the twin takes a few more steps and then the same one, the last of these is what this run didn't wait for.
  const text = textOf(own, ours[start]);
  const further = theirs
    .slice(start, start + STEPS.inserted + 1)
    .findIndex((one) => textOf(twin, one) === text);
  const from = start + Math.max(0, further - 1);
  return {
    at: Math.min(ours[start]?.at ?? Infinity, theirs[start]?.at ?? Infinity),
    own: ours.slice(start, start + STEPS.shown),
    twin: theirs.slice(from, from + STEPS.shown),
  };
}
