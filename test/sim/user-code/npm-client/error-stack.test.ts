import { describe, expect, it } from 'vitest';
import { ZooKeeperError } from '../../../../sim/user-code/npm-client/constants.ts';

describe('the stack of a ZooKeeperError', () => {
  it('points to the user call, and is only formatted when it is read', () => {
    let reads = 0;
    const get = (): string => `Error\n    at read ${++reads}`;
    const error = new ZooKeeperError(-101, Object.defineProperty(new Error(), 'stack', { get }));
    expect(reads).toBe(0);
    expect(error.stack).toBe('ZooKeeperError: -101 no node\n    at read 1');
  });

  it('can be replaced, as test runners do', () => {
    const error = new ZooKeeperError(-101, new Error());
    error.stack = 'shortened';
    expect(error.stack).toBe('shortened');
  });
});
