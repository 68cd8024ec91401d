/**
 * Lists each difference between the two files, and lets judges remove what the runs have or what is harmless. So
 * whatever nobody has thought of remains, and is named. Only keys are named, because a value may be a secret.
 */
import type { Change } from '../change.ts';
import { openOfContainers } from './containers.ts';
import { openFields } from './fields.ts';
import { openLines } from './lines.ts';

export const openDifferences = (change: Change): readonly string[] => [
  ...openLines(change),
  ...[...openOfContainers(change), ...openFields(change)].map((part) => `the change of ${part}`),
];
