import { describe, expect, it } from 'vitest';
import { counted, duration, grouped, latencyText, listed, shortened } from '../../../sim/kernel/numbers.ts';
import { clockTime, micros } from '../../../sim/kernel/time.ts';

describe('texts of numbers', () => {
  it.each([
    [0, '0'],
    [999, '999'],
    [1000, '1,000'],
    [12_345_678, '12,345,678'],
    [0.0625, '0.0625'],
    [-1234.5678, '-1,234.5678'],
  ])('%d is grouped by thousands', (value, text) => {
    expect(grouped(value)).toBe(text);
  });

  it('use the plural except for one', () => {
    expect(counted(1, 'txn')).toBe('1 txn');
    expect(counted(0, 'txn')).toBe('0 txns');
  });

  it.each([
    [0.84, '0.8 ms'],
    [9.96, '10 ms'],
    [170.6, '171 ms'],
    [1840, '1.8 s'],
  ])('%f ms is the latency of an operation', (ms, text) => {
    expect(latencyText(ms)).toBe(text);
  });

  it.each([
    [4, '0.00 s'],
    [42, '0.04 s'],
    [850, '0.8 s'],
    [2412, '2.4 s'],
    [95_000, '95.0 s'],
    [3_600_000, '3,600 s'],
  ])('%f ms is a length of time in seconds', (ms, text) => {
    expect(duration(ms)).toBe(text);
  });

  it('show the time of an event in seconds, cut to milliseconds', () => {
    expect(clockTime(micros(12_345_999))).toBe('12.345 s');
  });

  it('join words as in a sentence', () => {
    expect(listed([])).toBe('none');
    expect(listed(['a'])).toBe('a');
    expect(listed(['a', 'b', 'c'])).toBe('a, b and c');
  });
});

it.each([
  ['abc', 'abc'],
  ['abcd', 'abc…'],
  ['a😀b', 'a😀…'],
  ['ab😀', 'ab…'],
])('a text is shortened only between whole characters: %s', (text, expected) => {
  expect(shortened(text, 3)).toBe(expected);
});
