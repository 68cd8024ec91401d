import type { RequestBody } from '../../../../protocol/client-packets.ts';
import { parentPath } from '../../../../protocol/database/path.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { clockTime, fromMs, type Micros, toMs, micros } from '../../../kernel/time.ts';
import type { CommittedState } from '../../../model/plan/client-code.ts';
import { hasJava } from '../../../model/plan/java-clients.ts';
import { idsOf } from '../../../model/trace/java-evidence.ts';
import type { WaitingClient } from '../../../model/trace/result.ts';
import { requestText } from '../../../model/trace/packet-kinds.ts';
import { PromiseChecker, type Scope } from '../checker.ts';
import { JUDGED_BY } from '../promise-names.ts';
import type { CheckerContext } from '../state/context.ts';
import { note, type Note, type Violation, violationLines } from '../rule.ts';
import { isSession } from '../state/model/argument-rules.ts';
import { type Application, lockPathOf, type WatchRequest } from '../state/application.ts';
import { type Hang, Suspicions } from './suspicions.ts';

interface Wait extends Pick<WaitingClient, 'for' | 'polls'> {
  readonly since: Micros;
  /** The request whose source location is the location of the wait. */
  readonly body?: RequestBody;
}

/** This many requests for one path in a row count as polling. Two may be a check and a single retry. */
const MIN_POLLS = 3;

/** Evidence lists at most this many waiting clients, so that it stays readable. */
const MAX_LISTED_CLIENTS = 8;

/** The base class of the checkers of user code. Their evidence ends with what each client waits for at that moment. */
export abstract class CodeChecker extends PromiseChecker {
  protected override fail(scope: Scope, violation: Violation, ...notes: readonly Note[]): void {
    if (this.contradictions.length === 0 || this.libraryDefect !== undefined) this.#attribute(violation);
    // Later contradictions get no notes, because results show only the first one.
    if (this.contradictions.length > 0) return super.fail(scope, violation, ...notes);
    const accused = new Set(scope.parties?.map((party) => this.context.plainNameOf(party)));
    this.context.codeView?.onBroken?.(this.name, [...accused]);
    const hints = this.context.codeView?.hints().slice(0, 1) ?? [];
    const accusedFirst = this.#relevantWaits(scope)
      .filter(({ client }) => !this.#isRunning(client))
      .toSorted((a, b) => Number(accused.has(b.client)) - Number(accused.has(a.client)));
    super.fail(scope, violation, hintNote(hints), ...notes, waitNote(accusedFirst));
  }

  /**
   * Whether the client's code has just reported something, or entered or left a section. It is then still executing, so
   * its recorded wait is out of date. `code-progresses` is the exception: it looks at a client only when it is idle.
   */
  #isRunning(client: string): boolean {
    const { context } = this;
    return (
      this.name !== 'code-progresses' &&
      context.applications.running.some(
        ({ party, statedAt }) => statedAt === this.now && context.plainNameOf(party) === client,
      )
    );
  }

  /**
   * The waits worth listing in the evidence. A Java program has many threads, and one of them always waits. So its
   * waits are listed only for a missed deadline, and not for another client that has met a deadline meanwhile.
   */
  #relevantWaits({ from = micros(0), parties = [] }: Scope): readonly WaitingClient[] {
    const { context } = this;
    if (!hasJava(context.plan)) return waitingClients(context);
    if (this.name !== JUDGED_BY.within) return [];
    const healthy = context.applications.running
      .filter(({ party, progressedAt }) => progressedAt > from && !parties.includes(party))
      .map(({ party }) => context.plainNameOf(party));
    return waitingClients(context).filter(
      ({ client, suspicion }) => suspicion !== undefined || !healthy.includes(client),
    );
  }

  /**
   * Records which known defect of the client library explains a violation. A violation that none explains replaces the
   * earlier, explained ones, because the user has to see it.
   */
  #attribute(violation: Violation): void {
    const defect = this.context.codeView?.defectBehind?.(violation, committedState(this.context));
    if (defect === undefined) this.contradictions.length = 0;
    const first = this.libraryDefect;
    if (this.contradictions.length === 0) this.libraryDefect = defect;
    else if (first && defect && !idsOf(first).includes(defect.id))
      this.libraryDefect = { ...first, later: [...(first.later ?? []), defect.id] };
  }
}

function committedState({ model: { tree }, log }: CheckerContext): CommittedState {
  const czxidOf = (path: string): number => tree.at(path, log.last)?.czxid ?? -1;
  return {
    childrenOf: (parent) =>
      [...tree.paths]
        .filter((path) => parentPath(path) === parent && czxidOf(path) >= 0)
        .sort((a, b) => czxidOf(a) - czxidOf(b)),
    isCommitted: (zxid) => log.isPrefix(zxid, log.last),
  };
}

const hintNote = note<readonly string[]>('clue', (hints) => hints);

const waitNote = note<readonly WaitingClient[]>('wait', (clients) => {
  const unlisted = clients.length - MAX_LISTED_CLIENTS;
  const listed = clients.slice(0, MAX_LISTED_CLIENTS).map(waitLine);
  return unlisted > 0 ? [...listed, `… and ${unlisted} more`] : listed;
});

export const mayWaitAdvice = (path: string): string =>
  `if that is intended, say so in its code: mayWait('${lockPathOf(path)}')`;

/** Describes what a client waits for. If the client seems to hang, indented lines below say why. */
export const waitingText = (client: WaitingClient): string =>
  [waitLine(client), ...(client.suspicion?.lines ?? [])].join('\n  ');

function waitLine({ client, for: what, sinceMs, place, polls }: WaitingClient): string {
  const since = `since ${clockTime(fromMs(sinceMs))}`;
  const did =
    polls === undefined ? `waited ${since} for ${what}` : `polled ${what} ${since}, with ${polls} requests`;
  return `${client} has ${did}${place === undefined ? '' : `, at ${place}`}`;
}

/**
 * Describes what each client with code waits for now. The first of these that applies is named:
 *
 * 1. a znode that the client polls;
 * 2. the answer to an open request;
 * 3. a timer, or a watch that was set after that timer;
 * 4. a watch, events, or a `Promise` of its own.
 */
export function waitingClients(context: CheckerContext): readonly WaitingClient[] {
  const { applications, codeView } = context;
  const requests = new Map(
    context.clients.unanswered().map(({ operation }) => [applications.of(operation.client), operation]),
  );
  const suspicions = new Suspicions(context);
  return applications.running.flatMap((client) => {
    const name = context.plainNameOf(client.party);
    const awaited = codeView?.awaitedBy(name);
    const request = requests.get(client);
    const hang = suspicions.of(client);
    const wait =
      pollingWait(client, context) ??
      (request !== undefined && request.invokedAt >= client.startedAt && !isHeartbeat(client, request.body)
        ? answerWait(request.body, request.invokedAt)
        : undefined) ??
      (client.waitState === 'works' && awaited?.until !== undefined
        ? timerWait(client, { since: awaited.since, until: awaited.until }, context)
        : idleWait(client, context, hang !== undefined));
    if (wait === undefined) return [];
    const { since, body, ...words } = wait;
    const place = (body && codeView?.placeOf(body)) ?? awaited?.place;
    const details = {
      ...(place !== undefined && { place }),
      ...(hang && { suspicion: worded(hang, context) }),
    };
    return [{ client: name, ...words, sinceMs: toMs(since), ...details }];
  });
}

const worded = (
  { path, violation }: Hang,
  context: CheckerContext,
): Required<WaitingClient>['suspicion'] => ({
  rule: violation.rule.id,
  lines: [
    ...violationLines(violation, context.words()),
    "that is no proof of a hang; if the client has to get on, set a deadline in its code: within('10s', 'done')",
    mayWaitAdvice(path),
  ],
});

/** Whether the request is a heartbeat and no wait: the client has met a deadline while it kept repeating it. */
function isHeartbeat(client: Application, body: RequestBody): boolean {
  const attempts = 'path' in body ? client.use(body.path).attempts : undefined;
  return attempts !== undefined && attempts.count >= MIN_POLLS && attempts.since <= client.progressedAt;
}

const answerWait = (body: RequestBody, since: Micros): Wait => ({
  for: `the answer to ${requestText(body)}`,
  since,
  body,
});

function timerWait(
  client: Application,
  { since, until }: { readonly since: Micros; readonly until: Micros },
  context: CheckerContext,
): Wait {
  // A pause or a stretch can hold a client up past the end of its timer.
  const timer = {
    for: `a timer that ${until < context.now ? 'was due' : 'ends'} at ${clockTime(until)}`,
    since,
  };
  const watch = client.currentWatch;
  if (watch === undefined || watch.at <= since) return timer;
  const wait = watchWait(watch, context);
  return { ...wait, for: `${wait.for}, or ${timer.for}` };
}

/**
 * Returns a wait if the client polls: it is in no section, and keeps repeating a request. The polling counts as over
 * once the client has been silent for longer than it had polled.
 */
function pollingWait(client: Application, context: CheckerContext): Wait | undefined {
  if (client.lastAnswer === undefined || client.waitState !== 'works' || client.sections.length > 0)
    return undefined;
  const { path, body, at } = client.lastAnswer;
  const { attempts, refused } = client.use(path);
  if (attempts === undefined || attempts.count < MIN_POLLS || attempts.since < client.leftAt)
    return undefined;
  const { since, count } = attempts;
  if (isHeartbeat(client, body)) return undefined;
  if (context.now - at > at - since) return undefined;
  return { for: nodeText(path, context), polls: count, since, body: refused?.body ?? body };
}

/**
 * Returns the wait of a client with no request or timer. A client whose function has returned counts as waiting only if
 * it has a watch, or seems to hang (`isSuspected`).
 */
function idleWait(client: Application, context: CheckerContext, isSuspected: boolean): Wait | undefined {
  const { waitState, waitStateSince: since } = client;
  // In the state `works`, an older watch is not named. The client has a timer, which a replay without the code cannot
  // see.
  const watch =
    client.currentWatch ?? (waitState === 'works' ? undefined : [...client.watches.values()].at(-1));
  if (watch !== undefined)
    return isPassed(watch, client) && !isSuspected ? undefined : watchWait(watch, context);
  if ((client.returnedAt !== undefined && !isSuspected) || waitState === 'works') return undefined;
  if (waitState === 'listens') return { for: 'events, with no watch set', since };
  return {
    for: `a promise of its own, with no watch ${waitState === 'stuck' ? 'or listener ' : ''}set`,
    since,
  };
}

/** Whether the client no longer waits for this watch: it is busy, and has met a deadline since it set the watch. */
const isPassed = ({ at }: WatchRequest, { waitState, progressedAt }: Application): boolean =>
  waitState === 'works' && at < progressedAt;

function watchWait({ kind, path, err, at: since, body }: WatchRequest, context: CheckerContext): Wait {
  const wait = (what: string): Wait => ({ for: `its watch on ${what}`, since, body });
  if (kind === 'children') return wait(`the children of ${path}`);
  return wait(err === ErrorCode.NONODE ? `the creation of ${path}` : nodeText(path, context));
}

/** The path with the owner of the znode: `/lock (an ephemeral of alice)`. */
function nodeText(path: string, context: CheckerContext): string {
  const session = context.model.tree.at(path, context.log.last)?.ephemeralOwner;
  const owner = session !== undefined && isSession(session) ? context.clients.ownerOf(session) : undefined;
  return owner === undefined ? path : `${path} (an ephemeral of ${context.plainNameOf(owner)})`;
}
