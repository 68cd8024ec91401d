/** Finds the versions of Node on this machine, and makes a run in a process of one of them. */
import { spawn, spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { OLDEST_NODE } from '../../../sim/run/version.ts';
import { builtProgram } from '../../io/built-files.ts';
import { DISK } from '../../io/files.ts';
import type { RunRequest } from '../../io/run-to-end.ts';

/** `node26` or `node-28`, as package managers name several versions side by side. */
const NODE = /^node-?(\d+)$/;

/** The commands in the folders of a PATH that name a version of Node on which Zabsim runs. */
export const nodesInPath = (path = ''): readonly string[] =>
  path.split(delimiter).flatMap((folder) =>
    DISK.list(folder)
      .filter((name) => Number(NODE.exec(name)?.[1]) >= OLDEST_NODE)
      .map((name) => join(folder, name)),
  );

/** Returns undefined if the command is not Node. */
export function nodeVersion(command: string): string | undefined {
  const { status, stdout } = spawnSync(command, ['--version'], { encoding: 'utf8' });
  return status === 0 && /^v\d+\./.test(stdout) ? stdout.trim().slice(1) : undefined;
}

/** Makes the run in a process of `command`, and yields its events as lines. Closing the generator kills it. */
export async function* eventsOnNode(
  command: string,
  { scenario, seed, plan }: RunRequest,
  signal: AbortSignal,
): AsyncGenerator<string, undefined> {
  const words = [builtProgram('print-events'), scenario, seed, plan.release ?? '', plan.config ?? ''];
  const child = spawn(command, words, { stdio: ['ignore', 'pipe', 'inherit'], signal });
  const ended = new Promise<Error | number | null>((resolve) => {
    child.on('error', resolve);
    child.on('close', resolve);
  });
  try {
    yield* createInterface({ input: child.stdout });
    const end = await ended;
    if (end !== 0) throw end instanceof Error ? end : new Error(`${command} ended with status ${end}`);
  } finally {
    child.kill();
  }
}
