/** The jar `zabsim-junit` starts this process for each check. */
import { endWith, ExitStatus } from '../../../cli/exit-status.ts';
import { commandLineDeps } from '../../../cli/input-files.ts';
import { connectToMainThread } from '../../../cli/thread/command-thread.ts';
import { runInThread } from '../../../cli/thread/main-thread.ts';
import { THREAD, type ThreadData } from '../../../cli/thread/messages.ts';

async function inMainThread(): Promise<number> {
  // The test's JVM holds standard input open for as long as it lives and waits. Windows has no real SIGTERM.
  process.stdin.on('end', () => process.emit('SIGTERM', 'SIGTERM')).resume();
  const status = await runInThread('junit');
  process.stdin.destroy();
  return status;
}

async function inCommandThread(thread: ThreadData): Promise<number> {
  const [folder = '', ...words] = process.argv.slice(2);
  const deps = commandLineDeps(connectToMainThread(thread));
  await (await import('./engine.ts')).serveJar(deps, folder, words);
  return ExitStatus.PASSED;
}

endWith(THREAD === undefined ? inMainThread() : inCommandThread(THREAD));
