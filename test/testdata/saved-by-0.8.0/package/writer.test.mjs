import { describe, it } from 'vitest';
import { check } from 'zabsim';
import { options, writer } from './writer.mjs';

describe('writer', { timeout: 600_000 }, () => {
  it.each(['first', 'second'])('writes %s', () => check({ ann: writer }, options));
});
