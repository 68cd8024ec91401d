/**
 * Turns a broken check of user code into the first question of its chain. Zabsim does not know what the code was meant
 * to do. So it asks only about the clients and znodes of the check, and only about what has gone wrong for them.
 */
import { isRead, needsTxn } from '../../protocol/client-packets.ts';
import { ErrorCode, errorName } from '../../protocol/errors.ts';
import type { TraceScope } from '../checkers/checker.ts';
import { setsWatch } from '../evidence/history-steps.ts';
import type { ClientCall } from '../evidence/znode-history.ts';
import type { Micros } from '../kernel/time.ts';
import { hasJava } from '../plan/java-clients.ts';
import type { Chain } from '../trace/chain.ts';
import { hangOf } from '../trace/hangs.ts';
import { type Party, processOf } from '../trace/party.ts';
import { follow } from './follow.ts';
import type { RunHistory, Recorded } from './history.ts';
import { lateCall } from './late-calls.ts';
import { eventLink } from './links.ts';
import { type Answer, firstAnswer, joined, UNKNOWN } from './question.ts';
import { errorOf } from './request.ts';
import { rule } from './rules.ts';
import { falseWakeUp, jumpedQueue, lostLock, workedOn } from './sections.ts';
import { stateOf } from './tree.ts';
import { type Suspect, isNear, pathOf, zxidOf, suspectOf, hasFailed } from './suspect.ts';
import {
  inherited,
  leftAfterError,
  leftover,
  overwritten,
  repeatedWrite,
  notRenewed,
  recreated,
  awaited,
  cutShort,
  queuesInLoop,
  waitsInCircle,
} from './wrong-writes.ts';
import { calledTwice, cameAndWent, earlyRead, onlyWatched, outdated, readsInLoop } from './wrong-views.ts';

/** Each suspect costs several passes over the history. */
const MAX_SUSPECTS = 8;

type Reason = (suspect: Suspect) => Answer | undefined;

/** These show how the client itself came to the failure. */
const OF_NAMED: readonly Reason[] = [
  neverWoken,
  thrownAfterAnswer,
  thrownAfterState,
  lostLock,
  jumpedQueue,
  falseWakeUp,
  earlyRead,
  lastFailed,
];
/** These have left a wrong state behind, which another client may have noticed. */
const OF_ALL: readonly Reason[] = [
  lostLock,
  jumpedQueue,
  earlyRead,
  inherited,
  leftover,
  overwritten,
  repeatedWrite,
  queuesInLoop,
  calledTwice,
  outdated,
  onlyWatched,
  notRenewed,
  recreated,
  awaited,
  cutShort,
];
/** A client that hangs is asked first what it waits for. */
const OF_HANGS: readonly string[] = ['deadlines-met', 'code-progresses'];

export function chainOfCheck(
  history: RunHistory,
  check: string,
  { from = 0, until: at, parties = [], paths = [] }: TraceScope,
): Chain {
  const active = [
    ...new Set(
      history.calls.flatMap((call) => (call.invokedAt <= at ? processOf(call.party) : [])).reverse(),
    ),
  ];
  // A Java process without a request has failed for what other processes told it, which no znode shows.
  if (hasJava(history.plan) && parties.length > 0 && !parties.some((party) => active.includes(party)))
    return follow(history, at, UNKNOWN);
  const named = (parties.length > 0 ? parties : [])
    .slice(0, MAX_SUSPECTS)
    .map((party) => suspectOf(history, party, at));
  const late = check === 'deadlines-met' && named[0] !== undefined ? lateCall(named[0], from) : undefined;
  if (late !== undefined) return follow(history, at, late);
  const isOfPaths = ({ calls }: Suspect): boolean =>
    calls.some(({ body }) => 'path' in body && paths.some((path) => isNear(body.path, path)));
  const others = active
    .filter((party) => !parties.includes(party))
    .slice(0, MAX_SUSPECTS)
    .map((party) => suspectOf(history, party, at));
  const all = [...named, ...others.filter(isOfPaths), ...others.filter((one) => !isOfPaths(one))];
  const first = (reasons: readonly Reason[], suspects: readonly Suspect[]): Answer | undefined =>
    firstAnswer(reasons, (reason) => firstAnswer(suspects, reason));
  // An uncaught error is the client's own, so others explain it only through a fake that they share.
  const answer =
    first(OF_NAMED, named) ??
    first([workedOn], all) ??
    (OF_HANGS.includes(check)
      ? (first([waitsInCircle], named) ?? first([leftover], all) ?? first([awaited], named))
      : undefined) ??
    (check === 'code-survives'
      ? first(OF_ALL, named)
      : (first([...OF_ALL, (suspect) => leftAfterError(suspect, paths)], all) ??
        (OF_HANGS.includes(check) ? first([cameAndWent], named) : undefined) ??
        first([lastFailed], others)));
  // A loop alone may only be an impatient wait, so it is told beside a reason, and never as one.
  const loop = answer && OF_HANGS.includes(check) ? first([readsInLoop], named) : undefined;
  return follow(history, at, joined(answer, loop));
}

/** An error can end the code a microsecond after the turn that it began. */
const END_DELAY: Micros = 1;

/** The code has thrown nothing. Its session or its last connection has ended, and it waits on. */
function neverWoken({ history, party, name, calls, at }: Suspect): Answer | undefined {
  const ended = errorAt(history, party, at);
  if (ended === undefined || hangOf(ended.event.error) === undefined) return undefined;
  const told = history.last('keeperState', { of: party, until: at });
  const text = `${name} waited for a promise that no request, timer or watch could settle any more.`;
  const links = [eventLink(history, ended, text)];
  const session = calls.findLast((call) => call.session !== undefined)?.session;
  if (told?.event.state === 'Expired' && session) return { links, asks: [{ about: 'expiry', session, at }] };
  return { links, asks: [told && { about: 'connection', client: party, at: told.at }] };
}

/** The code has thrown in the turn that an error began. */
function thrownAfterAnswer({ history, party, name, calls, at }: Suspect): Answer | undefined {
  const thrown = errorAt(history, party, at);
  const call = calls.findLast((one) => hasFailed(one, at) && (one.endedAt ?? 0) >= at - END_DELAY);
  if (thrown === undefined || call === undefined) return undefined;
  const error = errorName(errorOf(call) ?? ErrorCode.OK);
  const isRace = ['NONODE', 'NODEEXISTS', 'BADVERSION', 'NOTEMPTY'].includes(error);
  const isOwn = stateOf(history, pathOf(call), { at }).created?.party === party && error === 'NODEEXISTS';
  const passing =
    error === 'CONNECTIONLOSS'
      ? rule('connectionsBreak', `Handle CONNECTIONLOSS of that ${call.body.op.replace(/2$/, '')}.`)
      : undefined;
  return {
    links: [eventLink(history, thrown, `${name} did not catch that error.`)],
    rules: [
      isRace && !isOwn && isChangedByOther(history, party, call)
        ? rule('anyZnodeChanges', `Handle ${error} there.`)
        : passing,
    ],
    asks: [{ about: 'request', call, at }],
  };
}

/**
 * The code has thrown in the turn that a change of its connection began. A lock that it had lost before does not
 * explain that error.
 */
function thrownAfterState({ history, party, name, at }: Suspect): Answer | undefined {
  const thrown = errorAt(history, party, at);
  const told = history.last('keeperState', { of: party, from: at - END_DELAY, until: at });
  if (thrown === undefined || told === undefined) return undefined;
  const { state } = told.event;
  const connected = history.connectionOf(party, told.at - 1);
  const lost =
    connected && history.first('keeperState', { of: party, from: connected.at + 1, until: told.at });
  const text = `${name} threw that error at once, while it handled this change of its connection.`;
  return {
    links: [eventLink(history, told, `${name} got the state ${state}.`), eventLink(history, thrown, text)],
    // At the moment of the error, the answer would be that the process is down.
    asks: [lost && { about: 'connection', client: party, at: Math.min(lost.at, told.at - 1) }],
  };
}

const errorAt = (history: RunHistory, of: Party, at: Micros): Recorded<'codeEnded'> | undefined =>
  history.last('codeEnded', { of, from: at, until: at, where: ({ error }) => error !== undefined });

const isChangedByOther = (history: RunHistory, party: Party, call: ClientCall): boolean =>
  history.changes.some(
    (one) =>
      one.at <= (call.endedAt ?? 0) &&
      (one.party !== party || one.isExpiry) &&
      isNear(one.path, pathOf(call)),
  );

/** The last thing that the client has heard from ZooKeeper was an error. */
function lastFailed(suspect: Suspect): Answer | undefined {
  const { history, calls, party, name, at } = suspect;
  const call = calls.at(-1);
  if (call === undefined || !hasFailed(call, at) || history.isDown(party, at - 1)) return undefined;
  if (call.body.op === 'exists' && errorOf(call) === ErrorCode.NONODE) {
    const { deleted, exists } = stateOf(history, pathOf(call), { at });
    if (deleted === undefined || exists) return undefined;
    const rules = [
      setsWatch(call) && deleted.zxid <= zxidOf(call)
        ? rule('watchSeesLater', 'If `exists` finds no znode, do not wait for its deletion.')
        : undefined,
    ];
    return { rules, asks: [{ about: 'request', call, at }] };
  }
  if (isRead(call.body) && 'watch' in call.body && call.body.watch)
    return outdated(suspect, call) ?? { asks: [{ about: 'request', call, at }] };
  const entry = history.last('entered', { of: party, from: call.endedAt, until: at });
  const next = entry && eventLink(history, entry, `${name} entered \`${entry.event.section}\` all the same.`);
  const isLost = errorOf(call) === ErrorCode.CONNECTIONLOSS && needsTxn(call.body);
  const remedy =
    'After a lost connection, find out whether the write took effect, before you repeat it or go on.';
  return joined(next ? undefined : refusedByLeftover(suspect, call), {
    links: [next],
    rules: [isLost ? rule('lostAnswer', remedy) : undefined],
    asks: [{ about: 'request', call, at }],
  });
}

/** A create has met a znode that its creator has left behind, so the mistake is that of the creator. */
function refusedByLeftover({ history, at }: Suspect, call: ClientCall): Answer | undefined {
  const { created } = stateOf(history, pathOf(call), { at });
  if (errorOf(call) !== ErrorCode.NODEEXISTS || created === undefined) return undefined;
  return leftover({ ...suspectOf(history, created.party, at), changes: [created] });
}
