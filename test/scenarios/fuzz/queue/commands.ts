import { spawn } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { childrenOf } from '../../../support/scenarios/queue-servers.ts';

/** Waits for a state of other processes. */
export const until = (isReached: () => boolean | Promise<boolean>): Promise<void> =>
  expect.poll(isReached, { interval: 50 }).toBe(true);

export interface Started {
  readonly folder: string;
  readonly stdout: string;
  readonly stderr: string;
  /** Null if a signal has ended it. */
  readonly status: Promise<number | null>;
  /** Sends a signal to the command and its processes, as a terminal sends Ctrl-C. */
  signal(signal: NodeJS.Signals): void;
  /** Sends a signal to the processes that make its runs. */
  signalChildren(signal: NodeJS.Signals): void;
  says(text: string): Promise<void>;
}

export interface StartOptions {
  readonly folder?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The built program. */
  readonly main?: string;
}

/** Starts a command that finds `zabsim` in its PATH, and kills it at the end of the test. */
export function start(words: readonly string[], options: StartOptions = {}): Started {
  const { folder = newFolder(), env, main = 'dist/bin/zabsim.cjs' } = options;
  const bin = newFolder();
  symlinkSync(resolve(main), join(bin, 'zabsim'));
  const child = spawn(defined(words[0], 'a command'), words.slice(1), {
    cwd: folder,
    env: {
      PATH: `${bin}${delimiter}${process.env.PATH}`,
      XDG_CACHE_HOME: process.env.XDG_CACHE_HOME,
      ...env,
    },
    detached: true,
  });
  const pid = defined(child.pid, 'a process');
  const started = {
    folder,
    stdout: '',
    stderr: '',
    status: new Promise<number | null>((ended) => child.on('close', ended)),
    signal: (signal: NodeJS.Signals) => void process.kill(-pid, signal),
    signalChildren(signal: NodeJS.Signals) {
      for (const one of childrenOf(pid)) process.kill(one, signal);
    },
    says: (text: string) => expect.poll(() => started.stderr).toContain(text),
  };
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].setEncoding('utf8').on('data', (text: string) => (started[stream] += text));
  onTestFinished(async () => {
    if (child.exitCode === null && child.signalCode === null) started.signal('SIGKILL');
    await started.status;
  });
  return started;
}
