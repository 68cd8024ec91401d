/** Tells how and when a request has ended. */
import { fromMs, toMs } from '../kernel/time.ts';
import { hasReply, isResult } from '../trace/answers.ts';
import type { EndedRequest, RunObserver } from './run-observer.ts';
import { isInWindow, type Window } from './window.ts';

const isReplied = ({ answer }: EndedRequest): boolean => answer !== undefined && hasReply(answer);
export const isHealed = (request: EndedRequest): boolean => request.atEnd === 'stuck' && isReplied(request);

/** A request without any answer has an unknown outcome, unless the run has only ended too early for it. */
export function hasResult(result: string, { answer, atEnd }: EndedRequest): boolean {
  if (answer !== undefined) return isResult(result, answer);
  return result === 'unknown' && atEnd !== 'onItsWay';
}

/** What waits at the end of the scenario belongs to its last moment, so a window that ends with it has that too. */
export const momentOf = ({ atMs, answer, atEnd }: EndedRequest): number =>
  answer === undefined && atEnd !== undefined ? toMs(fromMs(atMs) - 1) : atMs;

/** Whether a fault has come in the window, but only after the last request, so that no request has met any. */
export function missedFaults(window: Window, lastMs: number, { firstFaultMs }: RunObserver): boolean {
  if (lastMs >= firstFaultMs) return false;
  return isInWindow(window, firstFaultMs);
}
