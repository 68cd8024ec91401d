import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TOOLS } from './catalogue.ts';

const tool = (...words: readonly string[]) =>
  spawnSync(process.execPath, ['test/tools/main.ts', ...words], { encoding: 'utf8' });

describe('npm run tool', () => {
  it.each(Object.entries(TOOLS))('finds the program of %s', (_, { command }) => {
    expect(existsSync(command([]).find((word) => !word.startsWith('-')) ?? '')).toBe(true);
  });

  it('passes the other words to the tool', () => {
    const { status, stdout } = tool('library', '1..2', 'first');
    expect([status, stdout]).toEqual([0, expect.stringContaining('first: 2 seeds')]);
  });

  it('ends with the status of the tool', () => {
    expect(tool('library', '1..2', 'no-such-scenario').status).toBe(2);
  });

  it('suggests the nearest name', () => {
    expect(tool('mutant')).toMatchObject({
      status: 2,
      stderr: 'error: there is no tool mutant; did you mean mutants?\n',
    });
  });
});
