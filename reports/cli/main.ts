/** The program `zabsim`. */
import { STOP_SIGNALS } from '../../scenarios/io/signals.ts';
import { endWith } from './exit-status.ts';
import { nodeDeps } from './node-deps.ts';
import { runCommandLine } from './program.ts';
import { staleBuildWarning } from './start/stale-build.ts';
import { connectToMainThread } from './thread/command-thread.ts';
import { runInThread } from './thread/main-thread.ts';
import { THREAD } from './thread/messages.ts';

/** Only a command with one of these options blocks on a JVM, and so needs a worker thread. See main-thread.ts. */
const JAVA_OPTION = /^--(?:class-path|maven|real|zookeeper)(?:=|$)/;

function main(words: readonly string[]): Promise<number> {
  if (THREAD !== undefined) return runCommandLine(connectToMainThread(THREAD), words);
  const warning = staleBuildWarning();
  // Unlike `process.stderr`, the console ignores a closed pipe and a full disk.
  if (warning !== undefined) console.error(warning);
  if (words.some((word) => JAVA_OPTION.test(word))) return runInThread('zabsim');
  return runCommandLine(nodeDeps(STOP_SIGNALS), words);
}

endWith(main(process.argv.slice(2)));
