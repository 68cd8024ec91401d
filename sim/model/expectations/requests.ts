/** Tells how and when a request has ended. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { NO_SESSION } from '../../../protocol/ids.ts';
import { fromMs, toMs, micros } from '../../kernel/time.ts';
import { errorOfAnswer, hasReply, isResult } from '../trace/answers.ts';
import type { EndedRequest, RunObserver } from './run-observer.ts';
import { isInWindow, type Window } from './window.ts';

const isReplied = ({ answer }: EndedRequest): boolean => answer !== undefined && hasReply(answer);
export const isHealed = (request: EndedRequest): boolean => request.atEnd === 'stuck' && isReplied(request);

/** Whether the request has this result. One without an answer is `unknown`, unless it was just still in flight. */
export function hasResult(result: string, { answer, atEnd }: EndedRequest): boolean {
  if (answer !== undefined) return isResult(result, answer);
  return result === 'unknown' && atEnd !== 'onItsWay';
}

/** Whether the client's library dropped the request because it couldn't get a session in time. */
export const lackedSession = ({ answer }: EndedRequest): boolean =>
  answer?.sent === false && answer.sessionId === NO_SESSION;

/** The operations of a multi, or else the request itself. */
export const partsOf = (body: RequestBody): readonly RequestBody[] =>
  body.op === 'multi' ? body.ops : [body];

/** The operation that caused this error, if the request ended with it. A multi fails at its first bad operation. */
export function refusedPart({ body, answer }: EndedRequest, err: number): RequestBody | undefined {
  if (answer === undefined || errorOfAnswer(answer) !== err) return undefined;
  if (body.op !== 'multi') return body;
  return body.ops[answer.body?.results?.findIndex((one) => one.type === 'error' && one.err === err) ?? -1];
}

/**
 * The time at which a request counts as ended. A request that still waits at the end of the scenario gets the time 1 µs
 * before that end, so that a window which ends with the scenario includes it.
 */
export const momentOf = ({ atMs, answer, atEnd }: EndedRequest): number =>
  answer === undefined && atEnd !== undefined ? toMs(micros(fromMs(atMs) - 1)) : atMs;

/** Whether the first fault of the run is in the window, but after `lastMs`, so that no request has met a fault. */
export function missedFaults(window: Window, lastMs: number, { firstFaultMs }: RunObserver): boolean {
  if (lastMs >= firstFaultMs) return false;
  return isInWindow(window, firstFaultMs);
}
