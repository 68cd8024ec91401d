import { describe, expect, it } from 'vitest';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';

describe('the nearest word', () => {
  it.each([
    ['tickTme', ['tickTime', 'initLimit'], 'tickTime'],
    ['CRASH', ['heal', 'crash'], 'crash'],
    ['crahs', ['heal', 'crash'], 'crash'],
    ['zk', ['any', 'all'], undefined],
    ['crsh', ['heal', 'crash'], 'crash'],
    ['banana', ['heal', 'crash'], undefined],
    ['zk2', ['zk1', 'zk3'], 'zk1'],
  ])('to %s among %j is %s', (word, candidates, nearest) => {
    expect(nearestWord(word, candidates)).toBe(nearest);
  });
});
