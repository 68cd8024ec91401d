import { mkdtempSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { catalogueNamed, type Mutant, readCatalogue } from './catalogue.ts';
import { writeMutatedCopy } from './mutated-copy.ts';
import type * as Switch from './switch.ts';

interface MutatedCopy {
  readonly folder: string;
  readonly mutants: readonly Mutant[];
  readonly load: (module: string) => unknown;
  /** Without a name, no mutant is switched on. */
  readonly withMutant: <Result>(name: string | undefined, run: () => Result) => Result;
}

/** A copy of the sources with the mutants of a catalogue, for tests. */
export function mutatedCopyOf(catalogue: string): MutatedCopy {
  const { folder } = catalogueNamed(catalogue);
  const mutants = readCatalogue(folder);
  const copy = mkdtempSync(join(tmpdir(), 'mutants-'));
  writeMutatedCopy(resolve(), copy, mutants);
  const load = (path: string): unknown => createRequire(join(copy, 'package.json'))(`./${path}.ts`);
  const { mutation } = load('test/tools/mutants/switch') as typeof Switch;
  const withMutant = <Result>(name: string | undefined, run: () => Result): Result => {
    mutation.active = mutants.findIndex((mutant) => mutant.name === name);
    return run();
  };
  return { folder, mutants, load, withMutant };
}
