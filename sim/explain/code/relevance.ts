/**
 * Ranks the steps of a history by their distance from a failed check. It knows no kinds of bugs. Some steps are
 * starting points: the judged calls, the faults, whatever went wrong for a client, and whatever the check's message
 * names. From there the distance grows along each client's own steps, and along the writes to the znodes that they use.
 */
import { ErrorCode } from '../../../protocol/errors.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { groupBy } from '../../kernel/groups.ts';
import { errorOfAnswer, hasReply } from '../../model/trace/answers.ts';
import { isClient, type Party, processOf } from '../../model/trace/party.ts';
import type { TraceEvent } from '../../model/trace/trace-events.ts';
import { isOfMkdirp } from '../../model/trace/call-words.ts';
import { concerns, isSlow, placeOf, SHOWN_STEPS } from './history-steps.ts';
import type { HistoryFact } from './znode-history.ts';

/** What a failed check is about. */
export interface Focus {
  readonly judged: readonly HistoryFact[];
  /** The clients that the check or its message names. If there are none, all clients count. */
  readonly clients: readonly Party[];
  readonly paths: readonly string[];
  /** The words of the check's message, which may be the names of znodes, or values. */
  readonly words: ReadonlySet<string>;
}

/** The distances of the starting points. One step of a client, or one write, is at most 1 further away. */
const START = { judged: 0, fault: 0, named: 0.5, trouble: 1, lastStep: 1, error: 1.5 };
/** This many steps of a client after a lost answer show how it coped, so they're as near as the loss itself. */
const REACTIONS = 3;
/** Added to a starting point if its client isn't one that the check names. A fault gets half of it. */
const OF_OTHER_CLIENT = 2;
/** Added for each nearer step of the same kind, so that a loop can't fill the history. */
const REPETITION = 1;
/** Added to steps that seldom tell anything, such as `mkdirp` or a restart. */
const ROUTINE = 2;
/** The steps of a loop are closer to each other than others, so that what came before a heartbeat stays in reach. */
const SHORTEST_STEP = 0.3;

/** Returns the positions of `steps`, the most relevant first. */
export function byRelevance(steps: readonly HistoryFact[], focus: Focus): readonly number[] {
  const lastSteps = new Set(new Map(steps.map((step) => [step.party, step])).values());
  const reactions = reactionsIn(steps);
  const nodes = steps.map((step, position): Node => {
    const distance = startOf(step, focus, { isLast: lastSteps.has(step), isReaction: reactions.has(step) });
    return { step, position, distance, length: 1, earlier: [], later: [] };
  });
  const keyOf = ({ step }: Node): string => [kindOf(step), reactions.has(step), isNamed(step, focus)].join();
  const kinds = [...groupBy(nodes, keyOf).values()];
  for (const same of kinds)
    for (const node of same) node.length = Math.max(SHORTEST_STEP, 1 / Math.sqrt(same.length));
  link(nodes);
  spread(nodes.toReversed(), 'earlier');
  spread(nodes, 'later');
  spread(nodes.toReversed(), 'earlier');
  for (const same of kinds)
    for (const [nearer, node] of same.toSorted(nearestFirst).entries())
      node.distance += nearer * REPETITION + (isRoutine(node.step) ? ROUTINE : 0);
  for (const node of nodes) if (focus.judged.includes(node.step)) node.distance = -1;
  return nodes.toSorted(nearestFirst).map(({ position }) => position);
}

interface Node {
  readonly step: HistoryFact;
  readonly position: number;
  distance: number;
  /** How much further away the step is than a neighbour. */
  length: number;
  readonly earlier: Node[];
  readonly later: Node[];
}

const nearestFirst = (a: Node, b: Node): number => a.distance - b.distance || b.position - a.position;

function startOf(
  step: HistoryFact,
  focus: Focus,
  { isLast, isReaction }: { readonly isLast: boolean; readonly isReaction: boolean },
): number {
  const { judged, clients } = focus;
  if (judged.includes(step)) return START.judged;
  const own = clientsOf(step);
  const isOfOthers = clients.length > 0 && own.length > 0 && !own.some((one) => clients.includes(one));
  const extra = isOfOthers ? OF_OTHER_CLIENT : 0;
  if (step.kind === 'rollback' || eventOf(step)?.type === 'fault') return START.fault + extra / 2;
  return Math.min(
    isNamed(step, focus) ? START.named + (step.kind === 'change' ? 0 : extra) : Infinity,
    isTrouble(step) || isReaction ? START.trouble + extra : Infinity,
    errorOf(step) === ErrorCode.OK ? Infinity : START.error + extra,
    isLast ? START.lastStep + (clients.includes(step.party) ? 0 : OF_OTHER_CLIENT) : Infinity,
  );
}

const isNamed = (step: HistoryFact, { paths, words }: Focus): boolean =>
  paths.some((path) => concerns(step, path)) || wordsOf(step).some((word) => words.has(word));

/**
 * The busy clients that would fill a history although nothing ties them to the check. It doesn't name them, they report
 * nothing, nothing goes wrong for them, and they share no top-level znode with another client.
 */
export function bystandersIn(steps: readonly HistoryFact[], focus: Focus): ReadonlySet<Party> {
  const ofClients = steps.filter(({ party }) => isClient(party));
  const shared = [...groupBy(ofClients, topFolderOf)].flatMap(([folder, same]) =>
    folder !== undefined && same.some(({ party }) => party !== same[0].party) ? same : [],
  );
  const telling = ofClients.filter(
    (step) =>
      isNamed(step, focus) || isTrouble(step) || (step.kind === 'event' && placeOf(step) !== undefined),
  );
  const involved = new Set([...focus.clients, ...[...shared, ...telling].map(({ party }) => party)]);
  const busy = [...groupBy(ofClients, ({ party }) => party)].filter(([, own]) => own.length > SHOWN_STEPS);
  return involved.size === 0 ? involved : new Set(busy.map(([party]) => party)).difference(involved);
}

const topFolderOf = ({ paths }: HistoryFact): string | undefined => paths[0]?.split('/', 2)[1];

/** The client whose step this is, or the clients that a fault hit. */
function clientsOf(step: HistoryFact): readonly Party[] {
  const event = eventOf(step);
  return event?.type === 'fault' ? event.struck.filter(isClient).map(processOf) : [step.party];
}

/** The first few requests and statements of each client after an answer that it didn't get. */
function reactionsIn(steps: readonly HistoryFact[]): ReadonlySet<HistoryFact> {
  const left = new Map<Party, number>();
  return new Set(
    steps.filter((step) => {
      const count = left.get(step.party) ?? 0;
      if (step.call === undefined && placeOf(step) === undefined) return false;
      left.set(step.party, isUnanswered(step) ? REACTIONS : count - 1);
      return count > 0 && !isUnanswered(step);
    }),
  );
}

const isUnanswered = ({ call }: HistoryFact): boolean =>
  call?.endedAt !== undefined && !(call.answer && hasReply(call.answer));

const errorOf = ({ call }: HistoryFact): number => (call?.answer ? errorOfAnswer(call.answer) : ErrorCode.OK);

const eventOf = (step: HistoryFact): TraceEvent | undefined =>
  step.kind === 'event' ? step.event : undefined;

/** Whether the step is one that no client sees on a good day: a lost or late answer, a lost connection, a crash. */
function isTrouble(step: HistoryFact): boolean {
  if (step.call !== undefined) return isSlow(step.call) || isUnanswered(step);
  if (step.kind === 'change') return step.isExpiry;
  const event = eventOf(step);
  if (event?.type === 'keeperState') return event.state !== 'SyncConnected' && event.state !== 'Closed';
  if (event?.type === 'stretched') return event.stage === 'begins';
  return event?.type === 'crashed' || event?.type === 'resumed';
}

function isRoutine(step: HistoryFact): boolean {
  const body = step.call?.body;
  if (body !== undefined) return 'flags' in body && isOfMkdirp(body.data);
  const event = eventOf(step);
  if (event?.type === 'keeperState') return event.state === 'SyncConnected';
  if (event?.type === 'stretched') return event.stage !== 'begins';
  return event?.type === 'started' || (event?.type === 'codeEnded' && event.error === undefined);
}

export const wordsIn = (text: string): readonly string[] => text.match(/\w+(?:[-.]\w+)*/g) ?? [];

/** The names and values in a step that a check's message may quote. */
function wordsOf(step: HistoryFact): readonly string[] {
  const event = eventOf(step);
  if (event?.type === 'reported') return event.value === 'null' ? [] : wordsIn(event.value);
  return step.paths.map((path) => path.slice(path.lastIndexOf('/') + 1));
}

/** Steps are of one kind if the same line of one client has done the same, whatever the values are. */
function kindOf(step: HistoryFact): string {
  const { party, call, kind } = step;
  const folder = topFolderOf(step);
  if (kind !== 'event') return [party, kind, call?.location, call?.body.op, errorOf(step), folder].join();
  const { event, location } = step;
  if (event.type === 'fault') return event.kind;
  const detail = 'state' in event ? event.state : 'name' in event ? event.name : folder;
  return [party, event.type, location, detail].join();
}

/** Links each step to the neighbouring steps of its client, and to the last write to each znode that it uses. */
function link(nodes: readonly Node[]): void {
  const lastOfClient = new Map<Party, Node>();
  const lastWrite = new Map<string, Node>();
  const lastOfChild = new Map<string, Node>();
  for (const node of nodes) {
    const { step } = node;
    for (const client of clientsOf(step)) {
      const previous = lastOfClient.get(client);
      previous?.later.push(node);
      if (previous !== undefined) node.earlier.push(previous);
      lastOfClient.set(client, node);
    }
    for (const path of step.paths) {
      node.earlier.push(...writesBehind(step, path, { lastWrite, lastOfChild }));
      if (step.kind !== 'change') continue;
      lastWrite.get(path)?.later.push(node);
      lastWrite.set(path, node);
      if (step.verb !== 'changed') lastOfChild.set(parentOf(path), node);
    }
  }
}

/** A list of children is linked to the creates of at most this many, because a queue may have thousands. */
const MAX_LINKED_CHILDREN = 5;

/** The writes that decide what a step finds at `path`. An error may also be due to its parent or a child. */
function writesBehind(
  step: HistoryFact,
  path: string,
  { lastWrite, lastOfChild }: Record<'lastWrite' | 'lastOfChild', ReadonlyMap<string, Node>>,
): readonly Node[] {
  const children = step.call?.answer?.body?.children;
  const event = eventOf(step);
  const isAboutChildren =
    children !== undefined || (event?.type === 'watchEvent' && event.eventType === 'NodeChildrenChanged');
  const listed = (children ?? []).slice(0, MAX_LINKED_CHILDREN);
  return [
    (isAboutChildren ? lastOfChild : lastWrite).get(path),
    ...listed.map((name) => lastWrite.get(`${path.replace(/\/$/, '')}/${name}`)),
    errorOf(step) === ErrorCode.NONODE ? lastWrite.get(parentOf(path)) : undefined,
    errorOf(step) === ErrorCode.NOTEMPTY ? lastOfChild.get(path) : undefined,
  ].filter((write) => write !== undefined);
}

function spread(nodes: readonly Node[], direction: 'earlier' | 'later'): void {
  for (const node of nodes)
    for (const next of node[direction]) next.distance = Math.min(next.distance, node.distance + next.length);
}
