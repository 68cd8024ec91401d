import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { completionsAt, linkedSchema } from '../../../../scenarios/format/editing/completion.ts';
import { detailsOf } from '../../../support/property-details.ts';

const SCHEMA = linkedSchema();

/** `|` stands for the cursor. */
const at = (marked: string) =>
  completionsAt(SCHEMA, marked.replace('|', ''), marked.indexOf('|'), ['zk1', 'alice']);
const labelsAt = (marked: string): readonly string[] => at(marked).proposals.map(({ label }) => label);

describe('the proposals for a scenario file', () => {
  it.each([
    ['a new line', 'name: a\n|\nduration: 3s\n', ['ensemble', 'timeline'], ['name', 'duration', 'tickTime']],
    [
      'a word without its colon',
      'ensemble:\n  servers: 3\n  tick|\nname: a',
      ['tickTime'],
      ['servers', 'name'],
    ],
    ['a client of any name', 'clients:\n  bob:\n    |', ['session', 'does'], ['tickTime']],
    ['a fault of no kind yet', 'timeline:\n  - { at: 3s, | }', ['crash', 'pause'], ['at', 'restartAfter']],
    ['a crash', 'timeline:\n  - { at: 3s, crash: zk1, | }', ['restartAfter'], ['pause', 'crash', 'latency']],
    ['braces that are still open', 'timeline:\n  - { at: 3s, cr|', ['crash'], ['name']],
    ['an entry without braces', 'timeline:\n  - at: 3s\n    cr|\n', ['crash'], ['at']],
    ['the first key of an entry', 'timeline:\n  - |\n', ['at', 'crash'], ['name']],
    ['a target', 'timeline:\n  - { at: 3s, crash: | }', ['zk1', 'alice', 'leader'], ['crash']],
    ['a list of targets', 'timeline:\n  - { at: 3s, crash: [zk2, |] }', ['zk1'], ['crash']],
    ['a library', 'clients:\n  bob: { library: | }', ['kazoo', 'curator'], ['zk1']],
    ['a release', 'release: 3.4.|', ['3.4.13', 'ZOOKEEPER-2845'], ['leader']],
    ['an event', 'expect:\n  - { event: | }', ['paused'], ['leader']],
    ['lines that end as on Windows', 'name: a\r\ndur|\r\nclients: {}\r\n', ['duration'], ['name', 'clients']],
  ])('fit %s', (_, text, some, none) => {
    const labels = labelsAt(text);
    expect(labels).toEqual(expect.arrayContaining(some));
    expect(labels.filter((label) => none.includes(label))).toEqual([]);
  });

  it.each(['# a comm|', 'description: some wor|', "name: 'a |'", 'nonsense:\n  |', 'constructor:\n  |'])(
    'are none for %j',
    (text) => expect(labelsAt(text)).toEqual([]),
  );

  it('replace the word at the cursor, and add a colon unless there is one', () => {
    const textOf = (marked: string) => at(marked).proposals.find(({ label }) => label === 'duration')?.text;
    expect(at('name: a\ndur|').from).toBe('name: a\n'.length);
    expect([textOf('dur|'), textOf('dur|: 3s')]).toEqual(['duration: ', 'duration']);
  });

  it('describe a kind of fault with the sentence of the schema', () => {
    const { proposals } = at('timeline:\n  - { at: 3s, | }');
    expect(proposals.find(({ label }) => label === 'pause')?.description).toMatch(/\w+ \w+/);
  });

  it('begin at or before the cursor, whatever the text is', async () => {
    const pieces = [
      'timeline',
      'crash',
      ': ',
      '\n',
      '  ',
      '- ',
      '{ ',
      '}',
      '[',
      ', ',
      '"',
      '&a',
      '*a',
      '? ',
      '#',
    ];
    const text = fc.array(fc.constantFrom(...pieces)).map((some) => some.join(''));
    const property = fc.property(
      text,
      text,
      (before, after) => at(`${before}|${after}`).from <= before.length,
    );
    expect((await detailsOf(property, { seed: 1, numRuns: 300 })).counterexample).toBeNull();
  });
});
