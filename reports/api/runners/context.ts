// This file is apart from owner.ts because the package's declarations reach that one, and must not need Node's types.
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Owner } from './owner.ts';

/** Carries the owner through a test's `await`s and callbacks, under a runner that doesn't do so itself. */
export const OWNERS = new AsyncLocalStorage<Owner>();
