/**
 * Builds `dist/` from the sources. Each step runs only if its inputs have changed. The steps are in reports/build.
 *
 *     sources ─┬─▶ bundle        the command line, its workers and the API
 *              ├─▶ page          with `--all`; `--page` builds nothing else
 *              ├─▶ JSON Schema   with `--all`
 *              └─▶ declarations  with `--types`, which includes `--all`
 */
import { existsSync, rmSync, utimesSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { writeBundle } from './reports/build/bundle.ts';
import { writeDeclarations } from './reports/build/declarations.ts';
import { BUILT_PAGE, BUNDLE, JSON_SCHEMA, write } from './reports/build/files.ts';
import { writePage } from './reports/build/page.ts';
import { IS_GIT_DEPENDENCY } from './reports/build/sources.ts';
import { inputsIn, once, stampOf } from './reports/build/stamps.ts';

const PRODUCT = ['protocol', 'sim', 'scenarios', 'reports'];
const SETTINGS = ['build.mjs', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
const ONLY_IN_PAGE = /^reports\/page\/(app|editor|engine|overview|timeline)\/|\.(css|html)$/;

/** Editors complete and check scenario files with this schema. */
async function writeJsonSchema() {
  const { editorJsonSchema } = await import('./scenarios/format/editor-schema.ts');
  write(JSON_SCHEMA, editorJsonSchema());
}

/** Builds the bundle, and returns the stamp of the product's inputs. */
async function writeCode() {
  const startedAt = new Date();
  const inputs = PRODUCT.flatMap(inputsIn);
  const settings = stampOf(SETTINGS.filter(existsSync));
  await once('settings', { stamp: settings, output: 'dist' }, () =>
    rmSync('dist', { recursive: true, force: true }),
  );
  const bundled = stampOf(inputs.filter((path) => !ONLY_IN_PAGE.test(path)));
  await once('bundle', { stamp: bundled, output: BUNDLE }, writeBundle);
  const stamp = bundled + stampOf(inputs.filter((path) => ONLY_IN_PAGE.test(path)));
  // Nobody may see an old page. `zabsim view` builds a missing one.
  await once('product', { stamp, output: 'dist' }, () => rmSync(BUILT_PAGE, { force: true }));
  // A clone warns if a source is newer than the bundle.
  utimesSync(BUNDLE, startedAt, startedAt);
  return stamp;
}

const FLAG = /** @type {const} */ ({ type: 'boolean', default: false });
const { values } = parseArgs({ options: { all: FLAG, page: FLAG, types: FLAG } });
const hasTypes = values.types || IS_GIT_DEPENDENCY;

if (values.page) await writePage();
else {
  const stamp = await writeCode();
  if (values.all || hasTypes) {
    if (!existsSync(BUILT_PAGE)) await writePage();
    await once('schema', { stamp, output: JSON_SCHEMA }, writeJsonSchema);
  }
  if (hasTypes) await once('types', { stamp, output: 'dist/reports/api/index.d.ts' }, writeDeclarations);
}
