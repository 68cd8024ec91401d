import { readdirSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { parseSync } from 'rolldown/utils';
import { describe, expect, it } from 'vitest';
import { withProbes } from '../../../scenarios/io/probes.ts';

const SOURCE = `const limit = 3;
function kind(n) {
  // A comment does not run.
  if (n < 0)
    return 'negative';
  else if (n > limit) {
    throw new Error('large');
  }
  switch (n) {
    case 0:
      return 'zero';
  }
  return [].map(
    (x) =>
      x + 1,
  );
}
`;

describe('Probes', () => {
  it.each([
    [-1, [4, 5]],
    [0, [4, 6, 9, 10, 11]],
    [1, [4, 6, 9, 10, 13, 14]],
  ])('note the lines that kind(%i) executes', (n, lines) => {
    const { text, places } = withProbes('protocol/a.ts', () => true, SOURCE);
    const executed = new Set<string>();
    runInNewContext(text.replace(/^import .*/m, `kind(${n})`), { executed });
    const numbers = (names: Iterable<string>) => [...names].map((name) => Number(name.split(':')[1]));
    expect(numbers(executed).toSorted((a, b) => a - b)).toEqual(lines);
    expect(numbers(places)).toEqual([4, 5, 6, 7, 9, 10, 11, 13, 14, 15]);
  });

  it('leave each file of the protocol valid, even in all of its lines', () => {
    const paths = readdirSync('protocol', { recursive: true, encoding: 'utf8' }).filter((one) =>
      one.endsWith('.ts'),
    );
    const invalid = paths.filter(
      (path) => parseSync(path, withProbes(`protocol/${path}`, () => true).text).errors.length > 0,
    );
    expect([paths.length > 100, invalid]).toEqual([true, []]);
  });
});
