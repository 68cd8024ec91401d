/** Shows progress. The package log-update would hide the cursor, which stays hidden after a `kill -9`. */
import { printable } from '../text/layout/display-width.ts';
import type { Terminal } from './deps.ts';
import { withShortTokens } from '../../scenarios/explain/replay/token.ts';

export const CLEAR_LINE = '\r\u001b[2K';
/** Progress is shown only after this time, so short work prints none. */
const QUIET_MS = 2_000;
const INTERVAL_MS = 100;
/** In a log, the pause between progress lines doubles up to this limit, so that they do not flood the log. */
const LONGEST_PAUSE_MS = 30_000;

export interface Progress {
  update(text: () => string): void;
  /** Like `update`, but an interactive terminal shows the text without the usual delay. */
  announce(text: () => string): void;
  /** Must be called before anything else is written to the terminal. */
  clear(): void;
}

/**
 * Shows on standard error how far long work is. On a terminal one line is rewritten, unless CI is set. Elsewhere
 * each state is a line of its own.
 */
export function showProgress(terminal: Terminal): Progress {
  const { stderr, env } = terminal;
  const isWatched = stderr.isTty && (env.CI ?? '') === '';
  const startedMs = terminal.nowMs();
  let dueMs = env.ZABSIM_PROGRESS === '0' ? Infinity : QUIET_MS;
  let isShown = false;
  const update = (text: () => string): void => {
    const ms = terminal.nowMs() - startedMs;
    if (ms < dueMs) return;
    dueMs = ms + (isWatched ? INTERVAL_MS : Math.min(ms, LONGEST_PAUSE_MS));
    isShown = isWatched;
    const line = printable(withShortTokens(text()));
    stderr.write(isWatched ? CLEAR_LINE + line : `${line}\n`);
  };
  return {
    update,
    announce(text) {
      if (isWatched && dueMs < Infinity) dueMs = 0;
      update(text);
    },
    clear() {
      if (isShown) stderr.write(CLEAR_LINE);
      isShown = false;
    },
  };
}

/**
 * Shows progress while `work` is being done, and clears it afterwards, also after an error. `title` is shown until the
 * first update, and the latest text is repeated during a long step. `work` may `end` the display earlier.
 */
export async function withProgress<Result>(
  terminal: Terminal,
  title: string,
  work: (progress: Pick<Progress, 'update' | 'clear'> & { readonly end: () => void }) => Promise<Result>,
): Promise<Result> {
  const progress = showProgress(terminal);
  let last = (): string => title;
  const timer = setInterval(() => progress.update(last), INTERVAL_MS);
  const end = (): void => {
    clearInterval(timer);
    progress.clear();
  };
  try {
    return await work({
      update: (text) => progress.update((last = text)),
      clear: () => progress.clear(),
      end,
    });
  } finally {
    end();
  }
}
