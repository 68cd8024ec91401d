import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { describe, expect, it } from 'vitest';

const README = 'protocol/README.md';

const count = (text: string, pattern: RegExp): number => [...text.matchAll(pattern)].length;

describe('the table of differences from ZooKeeper', () => {
  const [, table = ''] = readFileSync(README, 'utf8').split('## Differences from ZooKeeper\n');
  const files = readdirSync('protocol', { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(sep, '/'))
    .filter((name) => name.endsWith('.ts'));

  it('has a row for each comment that begins with "Differs:"', () => {
    const mismatches = files.flatMap((file) => {
      const comments = count(readFileSync(`protocol/${file}`, 'utf8'), /\bDiffers:/g);
      const rows = count(table, new RegExp(`^\\| \\[[^\\]]*\\]\\(${file}\\)`, 'gm'));
      if (comments === rows) return [];
      return [
        `protocol/${file} has ${comments} "Differs:" comments, but ${rows} rows in the table at the end of ${README}. ` +
          'Add or remove a row there.',
      ];
    });
    expect(mismatches).toEqual([]);
  });

  it('names only files that exist', () => {
    const named = [...table.matchAll(/^\| \[[^\]]*\]\(([^)]*)\)/gm)].map(([, file = '']) => file);
    expect(named.filter((file) => !files.includes(file))).toEqual([]);
  });
});
