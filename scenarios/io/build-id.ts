import { fileURLToPath } from 'node:url';
import { hashOfSources } from './hash-of-sources.ts';

/**
 * Identifies what determines runs: with the same id, the same plan and seed give the same run and verdict. Stored runs
 * name it, because the version of the package may stay the same while runs change.
 *
 * It is a hash of the sources, so nobody has to raise it. This module computes it if Zabsim runs from its sources.
 * In the bundle and the page, which have no sources, the build replaces this module with the value.
 */
export const BUILD_ID: string = hashOfSources(fileURLToPath(new URL('../..', import.meta.url)));
