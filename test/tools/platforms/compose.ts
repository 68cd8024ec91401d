/** Asks Compose which containers it would replace. That needs no engine. */
import { spawnSync } from 'node:child_process';
import type { DrawnChange } from './changes.ts';
import type { Reaction } from './recording.ts';

const PROGRAM = process.env.DOCKER_COMPOSE ?? 'docker-compose';

/** `docker compose up` replaces a container whose label has another hash. Undefined if the file is refused. */
function hashesOf(input: string, folder: string): readonly string[] | undefined {
  const words = ['-f', '-', '-p', 'drawn', 'config', '--hash', '*'];
  const env = { PATH: process.env.PATH, HOME: folder };
  const { status, stdout, error } = spawnSync(PROGRAM, words, { input, env, cwd: folder, encoding: 'utf8' });
  if (error !== undefined) throw error;
  return status === 0 ? stdout.trim().split('\n') : undefined;
}

export function reactionOfCompose({ old, next }: DrawnChange, folder: string): Reaction {
  const [before, after] = [hashesOf(old, folder), hashesOf(next, folder)];
  if (before === undefined || after === undefined) return 'refused';
  return after.filter((line) => !before.includes(line)).map((line) => line.replace(/ .*/, ''));
}
