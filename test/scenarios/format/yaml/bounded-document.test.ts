import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { YamlSource } from '../../../../scenarios/format/yaml/yaml-source.ts';
import { HEAD, planOf, problemsOf } from '../../../support/scenarios/scenario-text.ts';

const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');

function dataOf(text: string): unknown {
  const source = YamlSource.parse('file', text);
  return source instanceof YamlSource ? source.data : source;
}

describe('aliases', () => {
  it('may repeat a name hundreds of times', () => {
    const faults = lines(300, (index) => `  - { at: ${50 * index + 200}ms, pause: *v, for: 10ms }`);
    const text = `${HEAD}timeline:\n  - { at: 100ms, pause: &v zk1, for: 10ms }\n${faults}`;
    expect(planOf(text).timeline).toHaveLength(301);
  });

  it('stand for the latest value of their name, and can be merged', () => {
    expect(dataOf('a: &x { b: 1 }\nc: { <<: *x, d: &x 2 }\ne: *x')).toEqual({
      a: { b: 1 },
      c: { b: 1, d: 2 },
      e: 2,
    });
  });

  it('give the data that the yaml package gives', async () => {
    const shared = fc.dictionary(fc.stringMatching(/^[a-c]{1,3}$/), fc.array(fc.integer()));
    await fc.assert(
      fc.property(fc.array(shared), fc.array(fc.nat(5)), (values, uses) => {
        const text = stringify({ values, again: uses.map((use) => [values[use] ?? null]) });
        expect(dataOf(text)).toEqual(parse(text));
      }),
    );
  });
});

describe('a file is refused at its limit if it has', () => {
  const doubling = (open: string, close: string): string =>
    `a0: &a0 { x: 1 }\n${lines(60, (i) => `a${i + 1}: &a${i + 1} ${open}*a${i}, *a${i}${close}`)}`;

  it.each([
    ['aliases that double', doubling('[', ']'), '1,000,000 values'],
    ['merges that double', doubling('{ <<: [', '] }'), '1,000,000 values'],
    ['many aliases of a long text', `a: &a ${'x'.repeat(200_000)}\nb: [${'*a,'.repeat(501)}]`, 'characters'],
    ['nested block lists', '- '.repeat(100_000), '100 levels'],
    ['aliases that nest', `a0: &a0 []\n${lines(200, (i) => `a${i + 1}: &a${i + 1} [*a${i}]`)}`, '100 levels'],
    ['60,000 keys', lines(60_000, (index) => `k${index}:`), '20,000'],
    ['a list of 300,000 items', '-\n'.repeat(300_000), '100,000'],
    ['millions of clients', `${HEAD}clients:\n${lines(500, (i) => `  c${i}: { count: 10000 }`)}`, '100000'],
  ])('%s', (_, text, limit) => {
    expect(problemsOf(text)).toMatchObject([{ expected: expect.stringContaining(limit) as unknown }]);
  });
});

describe('a file with mistakes', () => {
  it('is examined only up to the first 200', () => {
    const problems = problemsOf(`${HEAD}timeline: [${'1,'.repeat(5000)}]`);
    expect(problems[0]?.message).toBe('the file has 200 mistakes or more, and was not examined to its end');
    expect(problems).toHaveLength(201);
  });

  it.each([
    ['a: { <<: 1 }', '`<<` can only insert mappings'],
    ['!!pairs <<: ', 'Merge sources must be maps or map aliases'],
    ['[a, b]: c', 'a list or mapping stands for a key'],
  ])('such as `%s` gets a message with the cause', (text, message) => {
    expect(problemsOf(text)).toMatchObject([{ message }]);
  });

  it('never makes the parser throw', async () => {
    const parts = [
      'a',
      ': ',
      '- ',
      '? ',
      '\n',
      '  ',
      '[',
      ']',
      '{',
      '}',
      ',',
      '&a ',
      '*a ',
      '<<',
      '"',
      '|',
      '---',
    ];
    const tags = ['!!set ', '!!omap ', '!!pairs ', '!!binary ', '!!str '];
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...parts, ...tags), maxLength: 20 }), (text) => {
        expect(problemsOf(text)).not.toEqual([]);
      }),
      { numRuns: 500 },
    );
  });
});
