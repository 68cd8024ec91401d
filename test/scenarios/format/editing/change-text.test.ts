import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { addFaults, releaseIn, setRelease } from '../../../../scenarios/format/editing/change-text.ts';
import { defectNames, libraryNames, namedPath } from '../../../../scenarios/format/library.ts';

const FAULT = '{ at: 8s, crash: leader }';

describe('an added fault', () => {
  it.each([
    [
      'the last entry, and leaves comments and spaces alone',
      'timeline:   # faults\n  - {at: 1s,  heal: all}  # why\n\n# the end\nduration: 9s\n',
      `timeline:   # faults\n  - {at: 1s,  heal: all}  # why\n  - ${FAULT}\n\n# the end\nduration: 9s\n`,
    ],
    [
      'an entry of several lines without indentation',
      'timeline:\n- at: 1s\n  heal: all\nduration: 9s\n',
      `timeline:\n- at: 1s\n  heal: all\n- ${FAULT}\nduration: 9s\n`,
    ],
    ['a last line without a line break', 'timeline:\n  - a: 1', `timeline:\n  - a: 1\n  - ${FAULT}\n`],
    [
      'lines that end as on Windows',
      'timeline:\r\n  - a: 1\r\n',
      `timeline:\r\n  - a: 1\r\n  - ${FAULT}\r\n`,
    ],
    ['a new key', 'name: a\nduration: 9s\n', `name: a\ntimeline:\n  - ${FAULT}\nduration: 9s\n`],
    ['the entries in brackets', 'timeline: [a]\n', `timeline: [ a, ${FAULT} ]\n`],
  ])('follows %s', (_, before, after) => expect(addFaults(before, [FAULT])).toBe(after));

  it.each(['{ name: a }', '  name: a\n', 'name: a\ntimeline:\n'])('is the whole timeline of %j', (text) => {
    expect(parse(addFaults(text, [FAULT]))).toEqual({ name: 'a', timeline: [parse(FAULT)] });
  });

  it('cannot bring other keys with it', () => {
    const added = addFaults('timeline:\n  - a: 1\n', [`${FAULT}\nrelease: 3.4.13`]);
    expect(Object.keys(parse(added) as object)).toEqual(['timeline']);
  });
});

describe('a chosen release', () => {
  it.each([
    ['release: 3.4.13 # ours\n', '3.9.7', 'release: 3.9.7 # ours\n'],
    ['ensemble: { release: 3.4.13 }\n', 'A,B', 'ensemble: { release: "A,B" }\n'],
    [
      'name: a\nensemble: { servers: 3 }\n',
      'repaired',
      'name: a\nrelease: repaired\nensemble: { servers: 3 }\n',
    ],
    ['release:\nname: a\n', '3.9.7', 'release: 3.9.7\nname: a\n'],
  ])('goes into %j', (before, release, after) => {
    expect(setRelease(before, release)).toBe(after);
    expect(releaseIn(after)).toBe(release);
  });
});

it('changes nothing else in any scenario of the library', () => {
  for (const name of [...libraryNames(), ...defectNames()]) {
    const text = readFileSync(namedPath(name) ?? '', 'utf8');
    const { timeline = [], ...rest } = parse(text) as { timeline?: readonly unknown[] };
    expect(parse(addFaults(text, [FAULT])), name).toEqual({ ...rest, timeline: [...timeline, parse(FAULT)] });
    expect(releaseIn(setRelease(text, '3.5.10')), name).toBe('3.5.10');
  }
});
