import * as fc from 'fast-check';
import { inject } from 'vitest';

declare module 'vitest' {
  export interface ProvidedContext {
    /** True in `npm run tool -- properties`. */
    isFresh: boolean;
    /** True if Vitest writes its snapshots anew. */
    isRenewing: boolean;
  }
}

/**
 * `npm test` always tries properties with the same values. `npm run tool -- properties` tries new ones each time, and
 * fast-check prints the seed and path that reproduce a failure.
 */
const SEED = 1;

if (!inject('isFresh')) fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: SEED });
