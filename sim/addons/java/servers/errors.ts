import { WireError } from '../../../../protocol/wire/wire-error.ts';
import { JavaFailed } from '../jvm/jdk.ts';
import { JdkMisfit } from '../jvm/prepare.ts';
import { JvmStopped } from '../../../io/stopping.ts';

/** Real servers cannot be run here. The message says why, and what to install or to change. */
export class RealServersError extends Error {
  override readonly name = 'RealServersError';
}

/** The same for Java clients. */
export class JavaClientsError extends RealServersError {}

/** The frames of a thread that never yields, each after a line break. */
export function stackText(frames: readonly string[]): string {
  const end = frames.findIndex((frame) => frame.includes('zabsim.scheduler.Task.run'));
  const own = frames.slice(0, end).filter((frame) => !/zabsim\.|reflect\.|Unknown Source/.test(frame));
  return own.map((frame) => `\n    at ${frame.replace('$zabsim', '')}`).join('');
}

/** A thread of a server in lockstep runs on and on, and comes to no point at which another one could run. */
export class ThreadNeverYields extends RealServersError {
  constructor(server: string, thread: string, frames: readonly string[]) {
    super(`The thread ${thread} of the real server ${server} never yields.${stackText(frames)}`);
  }
}

/** A run reports whatever is thrown in it as a failed assertion. These errors are limits of `--real` instead. */
export function explained(error: unknown): unknown {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    if (cause instanceof RealServersError) return cause;
    if (cause instanceof JvmStopped || cause instanceof JdkMisfit)
      return new RealServersError(cause.message, { cause });
    if (cause instanceof JavaFailed && cause.isBadInput) return new RealServersError(cause.message);
    if (cause instanceof JavaFailed)
      return new RealServersError(`Java could not prepare the hooks: ${cause.message}`);
    if (cause instanceof WireError)
      return new RealServersError(`Zabsim cannot read what a real server has sent: ${cause.message}.`);
  }
  return error;
}
