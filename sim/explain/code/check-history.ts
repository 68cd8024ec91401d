import { ErrorCode } from '../../../protocol/errors.ts';
import type { Contradiction } from '../../judge/checkers/checker.ts';
import { parentOf } from '../../judge/checkers/state/model/argument-rules.ts';
import { userMessage } from '../../judge/checkers/user-code/messages.ts';
import { pathsNamedIn } from '../../judge/checkers/user-code/named-paths.ts';
import { wordsFor } from '../../judge/checkers/words.ts';
import { typedLinesOf, withEvidence, wordedEvidence } from '../../judge/harm/evidence-lines.ts';
import { fromMs, type Micros } from '../../kernel/time.ts';
import type { Cause } from '../../model/catalogues/causes.ts';
import { definitionOf } from '../../model/catalogues/fault-kinds.ts';
import { hasJava, isOfTracker } from '../../model/plan/java-clients.ts';
import { WRITER_NAME } from '../../model/plan/test-data.ts';
import type { CheckStory } from '../../model/trace/chain.ts';
import { clientIndex, ENVIRONMENT, type Party } from '../../model/trace/party.ts';
import type { PromiseResult } from '../../model/trace/result.ts';
import { faultsIn } from '../chains/faults.ts';
import { callFact } from '../facts/fact.ts';
import type { RunHistory } from '../history.ts';
import type { Broken } from '../stories/breach.ts';
import { awaitedBy, missingRestart } from './awaited.ts';
import { isOfFake, tellingCalls } from './fake-calls.ts';
import { bestSteps, placeOf, repetitionsIn, sessionNumbersIn, SHOWN_STEPS, stepOf } from './history-steps.ts';
import { judgedCalls } from './judged-calls.ts';
import { byRelevance, bystandersIn, type Focus, wordsIn } from './relevance.ts';
import type { HistoryFact } from './znode-history.ts';

/** A result keeps at most this many steps for `--verbose`, because campaigns store it for each failure. */
const KEPT_STEPS = 300;
/** The viewer offers the whole history of at most this many znodes. */
const MAX_PATHS = 5;
/** The history says what at most this many clients were waiting for, because it's read once for each of them. */
const MAX_WAITING = 8;

/** The checks that fail if a client waits too long. For these, it also matters what the other clients wait for. */
const CHECKS_OF_PROGRESS = ['code-progresses', 'deadlines-met'];

/** What the clients did before a check failed, with each step ranked by its relevance to that check. */
export function historyOfCheck(history: RunHistory, { promise, contradiction }: Broken): CheckStory {
  const { scope, violation } = contradiction;
  const { until, parties = [] } = scope;
  const { nameOf, plan, znodes } = history;
  const all = withLateWrites(znodes.facts, until).filter(
    (fact) => fact.at <= until && !isOfTracker(plan, fact.party, fact.paths[0]) && !isOfZabsim(fact, history),
  );
  const judged = judgedCalls(violation, all);
  const failing = judged.at(-1);
  const past = failing?.at === until ? all.slice(0, all.indexOf(failing) + 1) : all;
  const run = wholeRunOf(history);
  const facts = tellingFacts(past, parties, run);

  const { words, paths } = namesIn(promise, contradiction);
  const active = [...new Set(facts.map(({ party }) => party))].filter((party) => party !== ENVIRONMENT);
  // The programs that report to `zabsim serve` aren't linked to their sessions, so any client may be theirs.
  const isUnlinked = parties.some((party) => plan.clients[clientIndex(party)] === undefined);
  const clients = active.filter((one) => isUnlinked || parties.includes(one) || words.has(nameOf(one)));
  const groups = repetitionsIn(facts, nameOf);
  const firsts = groups.map(([first]) => first);
  const focus = {
    judged: groups.flatMap((same) =>
      same.some((one) => judged.includes(one) || isOfFake(one)) ? same[0] : [],
    ),
    clients,
    paths,
    words: words.difference(new Set(active.map(nameOf))),
  };
  const bystanders = bystandersIn(firsts, focus);
  const isOfBystander = (position: number): boolean => bystanders.has(firsts[position]?.party ?? ENVIRONMENT);
  const ranked = byRelevance(firsts, focus);
  const order = ranked.filter((position) => !isOfBystander(position));

  // Only a verbose history shows the steps of bystanders, even if a short one has room left.
  const ranks = new Map([
    ...order.map((position, rank) => [position, rank] as const),
    ...ranked
      .filter(isOfBystander)
      .map((position, rank) => [position, Math.max(order.length, SHOWN_STEPS) + rank] as const),
  ]);
  const context = { nameOf, faults: run.faults, until, sessionNumbers: sessionNumbersIn(past) };
  const steps = groups.map((same, position) => ({
    ...stepOf(same, context),
    rank: ranks.get(position) ?? 0,
  }));
  const place = failing && placeOf(failing);
  const waiting = [...new Set([...clients, ...active])].slice(0, MAX_WAITING);
  return {
    ...(place !== undefined && { place: znodes.folder + place }),
    clients: clients.map(nameOf),
    paths: foldersOf(order.slice(0, SHOWN_STEPS).flatMap((position) => groups[position]?.[0].paths ?? [])),
    steps: bestSteps(steps, KEPT_STEPS),
    total: steps.length,
    awaits: waiting.flatMap((party) => {
      const { code } = plan.clients[clientIndex(party)] ?? {};
      const ofParty = { facts: past, until, nameOf };
      return code === undefined
        ? awaitedBy(party, znodes.calls, ofParty)
        : missingRestart(party, plan, ofParty);
    }),
  };
}

/**
 * A write that took effect appears only as its change. If that came after `until`, but the client had already got an
 * error, this adds the error, because the code may have failed on it.
 */
function withLateWrites(facts: readonly HistoryFact[], until: Micros): readonly HistoryFact[] {
  const late = new Set(
    facts.flatMap(({ kind, at, call }) => (kind === 'change' && at > until && call ? call : [])),
  );
  const errors = [...late].flatMap((call) => ((call.endedAt ?? Infinity) <= until ? callFact(call) : []));
  return [...facts, ...errors].toSorted((a, b) => a.index - b.index);
}

/** The facts that become steps. `parties` are the clients that the check names. */
function tellingFacts(
  past: readonly HistoryFact[],
  parties: readonly Party[],
  run: WholeRun,
): readonly HistoryFact[] {
  const fakeCalls = tellingCalls(past, parties);
  // A Java process that sent no request has failed over the messages of other processes, which no znode shows.
  const hasSent = past.some(({ party, call }) => call !== undefined && parties.includes(party));
  const isBeyondZnodes = hasJava(run.plan) && parties.length > 0 && !hasSent;
  return past.filter((fact, index) =>
    isOfFake(fact)
      ? fakeCalls.includes(fact)
      : isStep(past, index, run) && !(isBeyondZnodes && fact.paths.length > 0),
  );
}

/** The words and paths in the user's message, and in what the checker says about clients that hang or wait. */
function namesIn(promise: string, contradiction: Contradiction): Pick<Focus, 'words' | 'paths'> {
  const { scope, violation, naming } = contradiction;
  const { lines } = wordedEvidence(contradiction);
  const textOf = (wanted: string): string =>
    lines.flatMap(({ kind, text }) => (kind === wanted ? text : [])).join(' ');
  const clues = textOf('clue');
  const waits = CHECKS_OF_PROGRESS.includes(promise) ? textOf('wait') : '';
  const named = wordsIn(clues).filter((word) => !/^\d/.test(word));
  return {
    words: new Set([...wordsIn(userMessage(violation, wordsFor(naming)) ?? ''), ...named]),
    paths: [...(scope.paths ?? []), ...pathsNamedIn(`${clues} ${waits}`)],
  };
}

interface WholeRun extends Pick<RunHistory, 'plan'> {
  /** The faults that the catalogue of causes can word, by their position in the trace. */
  readonly faults: ReadonlyMap<number, Cause>;
  /** The position in the trace at which each client got its first session. */
  readonly firstConnections: ReadonlyMap<Party, number>;
}

function wholeRunOf(history: RunHistory): WholeRun {
  const inSessions = history.znodes.facts.filter(({ session }) => session !== undefined).toReversed();
  return {
    plan: history.plan,
    faults: new Map(faultsIn(history).map(({ index, cause }) => [index, cause])),
    firstConnections: new Map(inSessions.map(({ party, index }) => [party, index])),
  };
}

/** Whether the fact at `index` tells something that its neighbours don't, and isn't just the start of the run. */
function isStep(
  facts: readonly HistoryFact[],
  index: number,
  { faults, firstConnections }: WholeRun,
): boolean {
  const fact = facts[index];
  if (fact?.kind !== 'event') return true;
  const { event, at, party } = fact;
  const typeBeside = (offset: number): string | undefined => {
    const other = facts[index + offset];
    return other?.kind === 'event' && other.at === at ? other.event.type : undefined;
  };
  switch (event.type) {
    case 'fault': {
      // Of the kinds that have a cause, `faults` has those that hit something. A stretch has events of its own.
      const { cause, effect } = definitionOf(event.kind);
      if (cause !== undefined) return faults.has(fact.index);
      return event.struck.length > 0 && event.kind !== 'stretch' && effect !== 'repairs';
    }
    case 'started':
      return event.incarnation > 1;
    case 'keeperState': {
      // A new session shows in the number that its steps have. A connection matters if it continues a session.
      if (event.state === 'SyncConnected')
        return facts.find(({ session }) => session === fact.session) !== fact;
      // Failed attempts before the first session matter only if the client never got one.
      return fact.index > (firstConnections.get(party) ?? -1);
    }
    case 'crashed':
    case 'paused':
      return typeBeside(-1) !== 'fault';
    case 'codeEnded':
      return event.error !== undefined || typeBeside(1) !== 'crashed';
    default:
      return event.type !== 'contradicted';
  }
}

/** Moves the lines on what clients wait for from the evidence to the history, and drops those of bystanders. */
export function withWaitsInHistory(promise: PromiseResult): PromiseResult {
  const { story } = promise;
  const lines = typedLinesOf(promise);
  const waits = lines.filter(({ kind }) => kind === 'wait').map(({ text }) => text);
  if (story === undefined || waits.length === 0) return promise;
  const isRelevant = (wait: string): boolean =>
    CHECKS_OF_PROGRESS.includes(promise.name) || story.clients.some((name) => wait.startsWith(`${name} `));
  const others = lines.filter(({ kind }) => kind !== 'wait');
  const awaits = [...story.awaits, ...waits.filter(isRelevant)];
  return { ...withEvidence(promise, others), story: { ...story, awaits } };
}

/** The first few `folderOf` these paths, without nested ones. A library may send a request with an empty path. */
function foldersOf(paths: readonly string[]): readonly string[] {
  const folders = [...new Set(paths.filter(Boolean).map(folderOf))];
  return folders.filter((path) => !folders.some((other) => path.startsWith(`${other}/`))).slice(0, MAX_PATHS);
}

/** Whether Zabsim itself caused the fact: by creating the test data, or by closing the sockets after `duration`. */
function isOfZabsim(fact: HistoryFact, { plan, nameOf }: RunHistory): boolean {
  if (nameOf(fact.party) === WRITER_NAME) return true;
  if (fact.at !== fromMs(plan.durationMs)) return false;
  if (fact.kind === 'outcome') return fact.call.answer?.err === ErrorCode.CONNECTIONLOSS;
  return fact.kind === 'event' && fact.event.type === 'keeperState' && fact.event.state === 'Disconnected';
}

/** The parent of the znode, because a recipe uses siblings too. For a child of the root, the znode itself. */
const folderOf = (path: string): string => (parentOf(path) === '/' ? path : parentOf(path));
