import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { copySources } from '../../support/copy-sources.ts';
import { changesOf, type Mutant } from './catalogue.ts';
import { instrument, lastMutantIn } from './instrument.ts';

const TSCONFIG = {
  extends: './base.json',
  // A forgotten statement may have been the only use of a name.
  compilerOptions: { noUnusedLocals: false, noUnusedParameters: false },
  include: ['protocol'],
};

/**
 * Copies the sources of the repository `root` into the empty folder `copy`, with all mutants in its protocol/.
 * The compiler checks their types, so no mutant is found because it is invalid code.
 */
export function writeMutatedCopy(root: string, copy: string, catalogue: readonly Mutant[]): void {
  copySources(root, copy);
  cpSync(join(root, 'tsconfig.json'), join(copy, 'base.json'));
  writeFileSync(join(copy, 'tsconfig.json'), JSON.stringify(TSCONFIG));
  for (const file of new Set(catalogue.flatMap(changesOf).map((change) => change.file)))
    writeFileSync(join(copy, file), instrument(file, sourceOf(root, file), catalogue));
  checkTypes(copy);
}

function sourceOf(root: string, file: string): string {
  try {
    return readFileSync(join(root, file), 'utf8');
  } catch {
    throw new UsageError(`the catalogue names the file ${file}, which cannot be read`);
  }
}

function checkTypes(copy: string): void {
  const tsc = ['node_modules/typescript7/bin/tsc', '--pretty', 'false'];
  const { status, stdout, stderr } = spawnSync(process.execPath, tsc, { cwd: copy, encoding: 'utf8' });
  if (status === 0) return;
  const errors = `${stdout}${stderr}`.replaceAll(
    /^(protocol\/[^(]+)\((\d+),\d+\)/gm,
    (_, file: string, line: string) => {
      const upToError = sourceOf(copy, file).split('\n').slice(0, Number(line));
      return `${lastMutantIn(upToError.join('\n')) ?? 'no mutant'} in ${file}`;
    },
  );
  throw new UsageError(`the mutants do not compile:\n${errors.trimEnd()}`);
}
