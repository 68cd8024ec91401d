/** The programs of this folder with small changes: planted mistakes, and ways around defects. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../../../protocol/assert.ts';
import type { JavaMain } from '../../../../sim/plan/client-plan.ts';
import { runJdk } from '../../rounds/java-25.ts';
import { CURATOR, SIM_SOURCE } from '../class-paths.ts';

export const RECIPES = 'test/real/clients/recipes';

export type Edit = readonly [old: string | RegExp, replacement: string];

const textOf = (name: string): string => readFileSync(join(RECIPES, `${name}.java`), 'utf8');
const sources = new Map<string, string>();

/** A copy of the program in a package of its own. It has to be made before `compile`. */
export function variant(command: string, ...edits: readonly Edit[]): JavaMain {
  const [main = '', ...args] = command.split(' ');
  const home = `com.acme.v${sources.size}`;
  const names = [...new Set(['App', 'Holder', 'Mutex', main])];
  let texts = names.map(textOf);
  for (const [old, replacement] of edits) {
    const changed = texts.map((text) => text.replaceAll(old, replacement));
    assert(changed.join() !== texts.join(), `${main} has no ${String(old)}`);
    texts = changed;
  }
  for (const [index, name] of names.entries())
    sources.set(`${home}/${name}.java`, `package ${home}; ${texts[index]}`);
  return { main: `${home}.${main}`, args };
}

/** The confirmations are compiled too, so that they keep compiling. */
export function compile(folder: string): void {
  const files = readdirSync(RECIPES, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.java'))
    .map((name) => join(RECIPES, name));
  for (const [name, text] of sources) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), text);
    files.push(join(folder, name));
  }
  runJdk(
    'javac',
    '-J-XX:TieredStopAtLevel=1',
    '-nowarn',
    '-cp',
    CURATOR['5.9.0'],
    '-d',
    folder,
    SIM_SOURCE,
    ...files,
  );
}
