import { mkdtempSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { catalogueNamed, type Mutant, readCatalogue } from './catalogue.ts';
import { writeMutatedBuild } from './mutated-build.ts';
import type * as Switch from './switch.ts';

interface MutatedBuild {
  readonly folder: string;
  readonly mutants: readonly Mutant[];
  readonly load: (module: string) => unknown;
  /** Without a name, no mutant is switched on. */
  readonly withMutant: <Result>(name: string | undefined, run: () => Result) => Result;
}

/** A build with the mutants of a catalogue, for tests. Node loads its modules: Vitest would make a second switch. */
export function mutatedBuildOf(catalogue: string): MutatedBuild {
  const { folder } = catalogueNamed(catalogue);
  const mutants = readCatalogue(folder);
  const copy = mkdtempSync(join(tmpdir(), 'mutants-'));
  writeMutatedBuild(resolve(), copy, mutants);
  const load = (path: string): unknown => createRequire(join(copy, 'package.json'))(`./dist/${path}.js`);
  const { mutation } = load('test/tools/mutants/switch') as typeof Switch;
  const withMutant = <Result>(name: string | undefined, run: () => Result): Result => {
    mutation.active = mutants.findIndex((mutant) => mutant.name === name);
    return run();
  };
  return { folder, mutants, load, withMutant };
}
