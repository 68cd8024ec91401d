import { randomInt } from 'node:crypto';
import { fstatSync } from 'node:fs';
import { builtPage } from '../../scenarios/io/built-files.ts';
import { Interrupt } from '../../scenarios/io/signals.ts';
import { CannotWrite, writeAll } from '../../scenarios/io/whole-file.ts';
import { openInBrowser, writePage } from './browser.ts';
import type { ProcessDeps, Output } from './deps.ts';
import { ExitStatus } from './exit-status.ts';

/** Random seeds stay below this number, because `--seeds` accepts at most 15 digits. */
const DRAWN_SEEDS = 2 ** 47;

/** The dependencies of the command line in a real process. `signals` are those that interrupt a command. */
export function nodeDeps(signals: readonly NodeJS.Signals[] = []): ProcessDeps {
  const interrupt = new Interrupt(signals);
  return depsWith({
    stdout: output(process.stdout, (error) => {
      interrupt.happened();
      if (hasNoReader(process.stdout, error)) return;
      process.stderr.write(`error: ${new CannotWrite('to standard output', error).message}\n`);
      endAsUnwritten();
    }),
    // With --json, traces go to stderr. If writing them fails, only the exit status can tell the user.
    stderr: output(process.stderr, (error) => {
      if (!hasNoReader(process.stderr, error)) endAsUnwritten();
    }),
    interruptSignal: () => interrupt.listen(),
  });
}

/** Adds the dependencies that are the same in each thread. */
export function depsWith(given: Pick<ProcessDeps, 'stdout' | 'stderr' | 'interruptSignal'>): ProcessDeps {
  return {
    ...given,
    env: process.env,
    nowMs: () => performance.now(),
    pages: {
      built: builtPage,
      writeTemporary(name, text) {
        // Start to catch interrupts, because a signal that ended the process now would leave a temporary file.
        given.interruptSignal();
        return writePage(name, text);
      },
      open: openInBrowser,
    },
    drawSeed: () => String(randomInt(1, DRAWN_SEEDS)),
  };
}

type StandardStream = NodeJS.WriteStream & { readonly fd: number };

/** Whether a write failed only because its reader is gone: the terminal was closed, or the pipe, as by `| head -1`. */
const hasNoReader = (stream: StandardStream, error: unknown): boolean =>
  stream.isTTY || (error instanceof Error && 'code' in error && error.code === 'EPIPE');

function endAsUnwritten(): void {
  process.once('exit', () => {
    process.exitCode = ExitStatus.USAGE;
  });
}

/** `onError` gets the first error. Later writes are dropped. */
function output(stream: StandardStream, onError: (error: unknown) => void): Output {
  let hasFailed = false;
  const fail = (error: unknown): void => {
    if (!hasFailed) onError(error);
    hasFailed = true;
  };
  stream.on('error', fail);
  // For a file, Node's stream does not notice if only a part of a text was written.
  const isFile = fstatSync(stream.fd).isFile();
  return {
    isTty: stream.isTTY,
    columns: stream.isTTY ? stream.columns : undefined,
    isClosed: () => hasFailed,
    write(text) {
      if (hasFailed) return;
      try {
        if (isFile) writeAll(stream.fd, text);
        else stream.write(text);
      } catch (error) {
        fail(error);
      }
    },
  };
}
