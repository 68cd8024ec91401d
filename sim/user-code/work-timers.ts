import { captureCall, isInLibrary, locationsIn } from './runtime/source-locations.ts';

/** The frame of Node's `setTimeout`, from the globals, `node:timers` or `node:timers/promises`, and its caller's. */
const SET_TIMEOUT = /^\s*at (?:\S+\.)?setTimeout .*node:timers.*\n(?:\s*at .*\(?node:.*\n)*(.*)/m;

/**
 * Whether the timer that is being set right now may stand for the work in a critical section. That's a `setTimeout` in
 * the user's own code. Intervals, timeouts of sockets and the timers of libraries keep their time in a stretch.
 */
export function isTimerOfUser(): boolean {
  const call = captureCall();
  const [, caller = ''] = SET_TIMEOUT.exec(call.stack ?? '') ?? [];
  const [location] = locationsIn({ name: '', message: '', stack: caller });
  return location !== undefined && !isInLibrary(location);
}
