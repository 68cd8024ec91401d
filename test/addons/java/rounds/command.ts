import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';

export const MAIN = resolve('dist/bin/zabsim.cjs');

interface Options {
  readonly folder: string;
  /** The command gets no other JDK, whichever this machine has. */
  readonly javaHome?: string;
  /** It can interrupt the command. */
  readonly onStderr?: (child: ChildProcess, text: string) => void;
}

/** Also checks that the command leaves no temporary file. */
export async function zabsimIn({ folder, javaHome, onStderr }: Options, words: string): Promise<Ended> {
  const temporary = newFolder();
  const { PATH, MAVEN_OPTS, XDG_CACHE_HOME } = process.env;
  const env = {
    PATH,
    MAVEN_OPTS,
    XDG_CACHE_HOME,
    TMPDIR: temporary,
    JAVA_HOME: javaHome,
    JAVA_25_HOME: javaHome,
  };
  const child = spawn(process.execPath, [MAIN, ...words.split(' ')], { cwd: folder, env });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text;
    if (!child.killed) onStderr?.(child, text);
  });
  const [status] = (await once(child, 'close')) as [number];
  expect(readdirSync(temporary)).toEqual([]);
  return { status, stdout, stderr };
}

/** The text without the line breaks and the margins of a report. */
export const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** The states of the processes that run in this folder or below it: `T` is stopped. */
export function statesIn(folder: string): readonly string[] {
  return readdirSync('/proc').flatMap((pid) => {
    try {
      const isBelow = readlinkSync(join('/proc', pid, 'cwd')).startsWith(folder);
      return isBelow ? [/\) (\w)/.exec(readFileSync(join('/proc', pid, 'stat'), 'utf8'))?.[1] ?? ''] : [];
    } catch {
      return [];
    }
  });
}
