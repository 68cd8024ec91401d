/**
 * Builds `dist/`, and the few generated files that the package has beside it.
 *
 * `node build.mjs [TSCONFIG]`: the tests name a configuration that also compiles their tools.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync, chmodSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'rolldown';

const BUILD_ID_MODULE = 'dist/scenarios/io/build-id.js';
const PAGE = 'reports/page';
const LIBRARY_MODULE = 'virtual:library';
const PACKAGE_FOLDER = /^.*node_modules.(@[\w.-]+.)?[\w.-]+/;
const RELATIVE_IMPORT = /(?<=(?:from |import |import\()['"])\.[^'"]+(?=\.[jt]s['"])/g;
/** The files in `dist/` that have no source of their own. */
const GENERATED = [
  '.tsbuildinfo',
  'page.html',
  'command-line.cjs',
  'command-line.cjs.map',
  'command-line.licences.txt',
  'reports/cli/start/bundle-alone.js',
  'scenarios/fuzz/campaign/worker-bundle.js',
];

/** @param {string} path A compiled module, from `dist/`. */
const compiled = (path) => import(pathToFileURL(resolve('dist', path)).href);

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

/**
 * Compiles without checking types, which `npm test` does. TypeScript 7 is called by its path, because `tsc` may name
 * TypeScript 6 (see CONTRIBUTING.md).
 * @param {string} configuration
 */
function compile(configuration) {
  const words = ['node_modules/typescript7/bin/tsc', '--project', configuration, '--noCheck'];
  execFileSync(process.execPath, words, { stdio: 'inherit' });
  chmodSync('dist/reports/cli/main.js', 0o755);
}

/**
 * Replaces the module that computes the id of the build by its value, because the package has no sources.
 * @returns {Promise<string>}
 */
async function writeBuildId() {
  const { hashOfSources } = await compiled('scenarios/io/hash-of-sources.js');
  const id = hashOfSources('.');
  writeFileSync(BUILD_ID_MODULE, `export const BUILD_ID = '${id}';\n`);
  return id;
}

/** The scenario files of the library, with their `zoo.cfg` and `myid` files. */
function libraryTexts() {
  const paths = ['scenarios', 'scenarios/history', 'scenarios/first']
    .flatMap((folder) =>
      readdirSync(folder, { recursive: folder === 'scenarios/first', encoding: 'utf8' }).map((name) =>
        posix.join(folder, name.replaceAll(sep, '/')),
      ),
    )
    .filter((path) => /(\.yaml|\.cfg|\/myid)$/.test(path))
    // The order in which a file system lists files differs between machines.
    .sort((a, b) => (a < b ? -1 : 1));
  return Object.fromEntries(paths.map((path) => [posix.relative('scenarios', path), read(path)]));
}

/**
 * The page reads no files, so the modules that do are replaced.
 * @type {import('rolldown').Plugin}
 */
const withoutFiles = {
  name: 'without-files',
  resolveId(id) {
    if (id === LIBRARY_MODULE) return id;
    if (id.endsWith('/io/build-id.ts')) return resolve(BUILD_ID_MODULE);
    if (id.endsWith('/deployment-files.ts')) return resolve(PAGE, 'engine/no-deployments.ts');
    return id.endsWith('/io/files.ts') ? resolve(PAGE, 'engine/library-files.ts') : null;
  },
  load: (id) => (id === LIBRARY_MODULE ? `export default ${JSON.stringify(libraryTexts())}` : null),
};

/** @param {string} entry */
async function pageScript(entry) {
  const { output } = await build({
    input: join(PAGE, entry),
    platform: 'browser',
    plugins: [withoutFiles],
    output: { format: 'iife', minify: true },
    write: false,
    logLevel: 'warn',
  });
  const { code } = output[0];
  // These two texts change where a browser ends a script element.
  if (/<\/script|<!--/i.test(code)) throw new Error(`the bundle of ${entry} contains "</script" or "<!--"`);
  return code;
}

/**
 * Writes `dist/page.html`: one file that contains the simulator and the library, and makes no network request.
 * @param {string} buildId
 */
async function writePage(buildId) {
  const { VERSION } = await compiled('sim/run/version.js');
  /** @type {Readonly<Record<string, string>>} */
  const parts = {
    version: `${VERSION}, build ${buildId}`,
    style: read(join(PAGE, 'style.css')),
    engine: await pageScript('engine/worker.ts'),
    main: await pageScript('app/main.tsx'),
  };
  const placeholder = /\/\* (version|style|engine|main) \*\//g;
  writeFileSync(
    'dist/page.html',
    read(join(PAGE, 'page.html')).replace(placeholder, (_, name) => parts[name] ?? ''),
  );
}

/** Bundles the worker of a campaign, so that each of its processes loads one file instead of some hundred modules. */
async function writeWorker() {
  const folder = 'dist/scenarios/fuzz/campaign';
  await build({
    input: `./${folder}/worker-process.js`,
    platform: 'node',
    // Dependencies stay in their own packages, with their licences.
    external: (id) => !id.startsWith('.') && !isAbsolute(id),
    output: { file: `${folder}/worker-bundle.js`, format: 'esm', comments: false },
    logLevel: 'warn',
  });
}

/** The jar for Java tests has none of the modules, so it needs the loader of the command line's bundle as one file. */
async function writeLoader() {
  const folder = 'dist/reports/cli/start';
  await build({
    input: `./${folder}/bundle.js`,
    platform: 'node',
    output: { file: `${folder}/bundle-alone.js`, format: 'esm', codeSplitting: false, comments: false },
    logLevel: 'warn',
  });
}

/**
 * In the bundle of the command line, each module keeps its address in `dist/`, from which it finds workers, the page
 * and the library. reports/cli/start/bundle.ts gives the bundle `distUrl`.
 * @type {import('rolldown').Plugin}
 */
const withModuleUrls = {
  name: 'with-module-urls',
  transform(code, id) {
    const url = `new URL(${JSON.stringify(relative('dist', id).replaceAll(sep, '/'))}, distUrl).href`;
    return code.includes('import.meta.url') ? { code: `const moduleUrl = ${url}; ${code}`, map: null } : null;
  },
};

/** Bundles the command line, and writes the licences of the packages in the bundle beside it. */
async function writeCommandLine() {
  const script = /** @type {const} */ ({
    format: 'cjs',
    strict: true,
    codeSplitting: false,
    comments: false,
  });
  const { output } = await build({
    input: './dist/reports/cli/start/entry.js',
    platform: 'node',
    plugins: [withModuleUrls],
    transform: { define: { 'import.meta.url': 'moduleUrl' } },
    output: { ...script, file: 'dist/command-line.cjs', sourcemap: 'hidden', sourcemapExcludeSources: true },
    logLevel: 'warn',
  });
  const folders = output[0].moduleIds.flatMap((id) => PACKAGE_FOLDER.exec(relative('.', id))?.[0] ?? []);
  const licences = [...new Set(folders)].map((folder) => {
    // seedrandom has its licence in its README.
    const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name)) ?? 'README.md';
    return `===== ${basename(folder)} =====\n\n${read(join(folder, file))}\n`;
  });
  writeFileSync('dist/command-line.licences.txt', licences.join(''));
}

/** Editors complete and check scenario files with this schema. */
async function writeJsonSchema() {
  const { scenarioJsonSchema } = await compiled('scenarios/format/scenario.js');
  writeFileSync('scenarios/scenario.schema.json', scenarioJsonSchema());
}

/** Scripts of users know paths of earlier releases, so a file that programs read is copied to its old path. */
function writeOldPaths() {
  /** @type {Record<string, string>} */
  const copies = JSON.parse(read('reports/manual/old-paths.json'));
  for (const [old, path] of Object.entries(copies)) cpSync(path, old, { recursive: true });
}

/**
 * Keeps the source maps of the modules, and the declarations that no export reaches, out of the package. They stay in
 * `dist/`, because the compiler does not write a deleted file again.
 */
function writeIgnored() {
  /** @type {{ exports: Record<string, { types?: string }> }} */
  const { exports } = JSON.parse(read('package.json'));
  const entries = Object.values(exports).flatMap(({ types }) => types ?? []);
  const reached = new Set(entries.map((path) => posix.normalize(path)));
  for (const path of reached)
    for (const [name] of read(path).matchAll(RELATIVE_IMPORT))
      reached.add(posix.join(path, '..', `${name}.d.ts`));
  writeFileSync('dist/.npmignore', '*.map\n!/command-line.cjs.map\n*.d.ts\n');
  // One long list would cost npm seconds. `mirrorSources` has removed the lists of the last build.
  for (const path of reached) appendFileSync(join(path, '../.npmignore'), `!/${basename(path)}\n`);
}

compile(process.argv[2] ?? 'tsconfig.build.json');
(await compiled('scenarios/io/mirror-sources.js')).mirrorSources('.', GENERATED);
const buildId = await writeBuildId();
await Promise.all([writePage(buildId), writeWorker(), writeLoader(), writeJsonSchema()]);
writeOldPaths();
writeIgnored();
// This comes last, because a clone compares the time of this bundle with the times of its sources.
await writeCommandLine();
