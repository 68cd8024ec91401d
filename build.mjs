/**
 * Builds `dist/`, and the few generated files that the package has beside it.
 *
 * It does nothing if no input has changed. `--types` also writes the declarations, and `--source-maps` lets a debugger
 * show the sources.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { deflateRawSync } from 'node:zlib';
import { build } from 'rolldown';
import { transformSync } from 'rolldown/utils';

/** The folder `test` has the tools that measure Zabsim. */
const FOLDERS = ['protocol', 'sim', 'scenarios', 'reports', 'test'];
const SETTINGS = ['build.mjs', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
const NO_INPUT = /^test\/(testdata|golden)$|^reports\/site\/(node_modules|dist)$|\.(test\.ts|md|png)$|\/\./;
/** Java is compiled on the machine that runs it, so that the build needs no JDK. */
const COPIED = /^sim\/.*(\.java|(jdk|junit)-\w+\.txt)$/;
/** Only the bundles of the page use these folders. */
const NOT_COMPILED = /^reports\/page\/(app|editor|engine|overview|timeline)\/|\.d\.ts$/;
/** Each finished step leaves a file here, with the hash of the inputs. */
const STAMPS = 'dist/.stamps';
const COMMAND_LINE = 'dist/command-line.cjs';
const JSON_SCHEMA = 'scenarios/scenario.schema.json';
const BUILD_ID_MODULE = 'dist/scenarios/io/build-id.js';
const PAGE = 'reports/page';
const LIBRARY_MODULE = 'virtual:library';
const LATE_STRING_WIDTH = 'virtual:string-width';
const PACKAGE_FOLDER = /^.*node_modules.(@[\w.-]+.)?[\w.-]+/;
/** These packages have no CommonJS form. The bundle of the command line has them too, and lists their licences. */
const ONLY_ES_MODULES = /^(?:chalk|#.*|unbash|string-width|strip-ansi|ansi-regex|get-east-asian-width)$/;
const RELATIVE_IMPORT = /(?<=(?:from |import |import\()['"])\.[^'"]+(?=\.[jt]s['"])/g;

/** @param {string} path A compiled module, from `dist/`. */
const compiled = (path) => import(pathToFileURL(resolve('dist', path)).href);

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

/**
 * Scripts of users know paths of earlier releases, so a file that programs read is copied to its old path.
 * @type {Record<string, string>}
 */
const OLD_PATHS = JSON.parse(read('reports/manual/old-paths.json'));
/** These outputs may be beside the sources. */
const GENERATED = [JSON_SCHEMA, ...Object.keys(OLD_PATHS)];

/**
 * @param {string} folder
 * @returns {string[]}
 */
const inputsIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (NO_INPUT.test(path) || GENERATED.includes(path)) return [];
    return entry.isDirectory() ? inputsIn(path) : [path];
  });

/** @param {readonly string[]} paths */
function hashOf(paths) {
  const hash = createHash('sha1');
  for (const path of paths) hash.update(`\0${path}\0`).update(readFileSync(path));
  return hash.digest('hex');
}

/**
 * Runs a step unless it has finished with these inputs.
 * @param {string} name
 * @param {string} stamp
 * @param {() => unknown} step
 */
async function once(name, stamp, step) {
  const path = join(STAMPS, name);
  if (existsSync(path) && read(path) === stamp) return;
  await step();
  write(path, stamp);
}

/**
 * @param {string} path
 * @param {string} text
 */
function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/**
 * Removes the types of a module without checking them, which `npm test` does.
 * @param {string} path
 * @param {boolean} sourcemap
 */
function compile(path, sourcemap) {
  const typescript = { onlyRemoveTypeImports: true, rewriteImportExtensions: true };
  const { code, map, errors } = transformSync(path, read(path), { tsconfig: false, typescript, sourcemap });
  if (errors.length > 0) {
    console.error(errors.map(({ message }) => message).join('\n'));
    process.exit(1);
  }
  if (!sourcemap) return code;
  const json = JSON.stringify({ ...map, sources: [pathToFileURL(path).href] });
  return `${code}//# sourceMappingURL=data:application/json;base64,${Buffer.from(json).toString('base64')}\n`;
}

/**
 * Empties `dist/` only when all modules are compiled, so that a syntax error leaves the last build in place.
 * @param {readonly string[]} inputs
 * @param {boolean} hasSourceMaps
 */
function writeModules(inputs, hasSourceMaps) {
  const modules = inputs
    .filter((path) => path.endsWith('.ts') && !NOT_COMPILED.test(path))
    .map((path) => ({ path, code: compile(path, hasSourceMaps) }));
  for (const folder of [STAMPS, 'dist']) rmSync(folder, { recursive: true, force: true });
  for (const { path, code } of modules) write(join('dist', path.replace(/ts$/, 'js')), code);
  for (const path of inputs) if (COPIED.test(path)) cpSync(path, join('dist', path));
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

/** The page reads no files, so the imports with these endings are replaced. */
const IN_PAGE = {
  [LIBRARY_MODULE]: LIBRARY_MODULE,
  '/io/build-id.ts': resolve(BUILD_ID_MODULE),
  '/io/files.ts': resolve(PAGE, 'engine/library-files.ts'),
  '/io/run-to-end.ts': resolve(PAGE, 'engine/run-in-worker.ts'),
};

/** @type {import('rolldown').Plugin} */
const withoutFiles = {
  name: 'without-files',
  // Without filters, the bundler would call JavaScript for each import.
  resolveId: {
    filter: { id: new RegExp(`(${Object.keys(IN_PAGE).join('|')})$`) },
    handler: (id) => Object.entries(IN_PAGE).find(([ending]) => id.endsWith(ending))?.[1],
  },
  load: {
    filter: { id: new RegExp(`^${LIBRARY_MODULE}$`) },
    handler: () => `export default ${JSON.stringify(libraryTexts())}`,
  },
};

/**
 * @param {string} entry
 * @param {string} [name] The global variable that gets the exports of the entry.
 */
async function pageScript(entry, name) {
  const { output } = await build({
    input: join(PAGE, entry),
    platform: 'browser',
    plugins: [withoutFiles],
    output: { format: 'iife', minify: true, ...(name !== undefined && { name }) },
    write: false,
    logLevel: 'warn',
  });
  return output[0];
}

/**
 * Packs a script as reports/page/model/packed.ts does, which makes it less than half as long.
 * @param {{ code: string }} script
 */
const packed = ({ code }) => deflateRawSync(code).toString('base64url');

/**
 * The licences of the packages in a bundle.
 * @param {readonly string[]} moduleIds
 */
function licencesOf(moduleIds) {
  // The id of a module that the bundler has made up begins with a null byte.
  const folders = moduleIds
    .filter((id) => !id.startsWith('\0'))
    .flatMap((id) => PACKAGE_FOLDER.exec(relative('.', id))?.[0] ?? []);
  const licences = [...new Set(folders)].map((folder) => {
    // seedrandom has its licence in its README.
    const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name)) ?? 'README.md';
    return `===== ${basename(folder)} =====\n\n${read(join(folder, file))}\n`;
  });
  return licences.join('');
}

/** A component may have a style sheet beside it, which comes after the common one. */
const stylesOfParts = () =>
  readdirSync(PAGE, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.css') && path !== 'style.css')
    .sort((a, b) => (a < b ? -1 : 1));

/**
 * Writes `dist/page.html`: one file that contains the simulator and the library, and makes no network request.
 * @param {string} buildId
 */
async function writePage(buildId) {
  const { VERSION } = await compiled('sim/run/version.js');
  const engine = await pageScript('engine/worker.ts');
  const editor = await pageScript('editor/editor.ts', 'zabsimEditor');
  const main = await pageScript('app/main.tsx');
  // These two texts change where a browser ends a script element.
  if (/<\/script|<!--/i.test(main.code))
    throw new Error('the script of the page contains "</script" or "<!--"');
  writeFileSync('dist/page.licences.txt', licencesOf([engine, editor, main].flatMap((one) => one.moduleIds)));
  /** @type {Readonly<Record<string, string>>} */
  const parts = {
    version: `${VERSION}, build ${buildId}`,
    style: ['style.css', ...stylesOfParts()].map((path) => read(join(PAGE, path))).join('\n'),
    engine: packed(engine),
    editor: packed(editor),
    main: main.code,
  };
  const placeholder = /\/\* (version|style|engine|editor|main) \*\//g;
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
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      const url = `new URL(${JSON.stringify(relative('dist', id).replaceAll(sep, '/'))}, distUrl).href`;
      return { code: `const moduleUrl = ${url}; ${code}`, map: null };
    },
  },
};

/**
 * string-width takes 40 ms to load, because it parses a pattern of every emoji, and few reports need it. So the bundle
 * of the command line loads it at its first call.
 * @type {import('rolldown').Plugin}
 */
const withLateStringWidth = {
  name: 'with-late-string-width',
  resolveId: {
    filter: { id: /^string-width$/ },
    handler: (_id, _importer, { kind }) => (kind === 'import-statement' ? LATE_STRING_WIDTH : null),
  },
  load: {
    filter: { id: new RegExp(`^${LATE_STRING_WIDTH}$`) },
    handler: () => `export default (...given) => require('string-width').default(...given);`,
  },
};

/** Bundles the command line, and writes the licences of the packages in the bundle beside it. */
async function writeCommandLine() {
  const script = /** @type {const} */ ({
    format: 'cjs',
    strict: true,
    codeSplitting: false,
    comments: false,
    // Node decodes ASCII several times as fast as other UTF-8, and V8 keeps it in half the memory.
    charset: 'ascii',
  });
  const { output } = await build({
    input: './dist/reports/cli/start/entry.js',
    platform: 'node',
    plugins: [withModuleUrls, withLateStringWidth],
    transform: { define: { 'import.meta.url': 'moduleUrl' } },
    output: { ...script, file: COMMAND_LINE, sourcemap: 'hidden', sourcemapExcludeSources: true },
    logLevel: 'warn',
  });
  writeFileSync('dist/command-line.licences.txt', licencesOf(output[0].moduleIds));
}

/**
 * Bundles the API for loaders that cannot `require` an ES module, such as that of Jest. Node itself takes the condition
 * `module-sync` of package.json, so `require` and `import` share one copy there. The entries share their modules too.
 */
async function writeCommonJs() {
  await build({
    input: ['./dist/reports/api/index.js', './dist/reports/api/fast-check.js'],
    platform: 'node',
    external: (id) => !id.startsWith('.') && !isAbsolute(id) && !ONLY_ES_MODULES.test(id),
    plugins: [withModuleUrls],
    transform: { define: { 'import.meta.url': 'moduleUrl' } },
    // The command line loads some modules late, which the API needs at once.
    checks: { ineffectiveDynamicImport: false },
    output: {
      dir: 'dist/commonjs',
      format: 'cjs',
      strict: true,
      comments: false,
      dynamicImportInCjs: false,
      entryFileNames: '[name].cjs',
      chunkFileNames: 'shared-[name].cjs',
      intro: "const distUrl = new URL('..', require('node:url').pathToFileURL(__filename));",
    },
    logLevel: 'warn',
  });
}

/** Editors complete and check scenario files with this schema. */
async function writeJsonSchema() {
  const { scenarioJsonSchema } = await compiled('scenarios/format/scenario.js');
  writeFileSync(JSON_SCHEMA, scenarioJsonSchema());
}

/**
 * Writes the declarations that the exports of the package reach. TypeScript 7 is called by its path, because `tsc` may
 * name TypeScript 6 (see CONTRIBUTING.md).
 */
function writeDeclarations() {
  const all = 'dist/.declarations';
  const words = ['node_modules/typescript7/bin/tsc', '--project', 'tsconfig.build.json', '--outDir', all];
  execFileSync(process.execPath, words, { stdio: 'inherit' });
  /** @type {{ exports: Record<string, { types?: string }> }} */
  const { exports } = JSON.parse(read('package.json'));
  const entries = Object.values(exports).flatMap(({ types }) => types ?? []);
  const reached = new Set(entries.map((path) => posix.relative('dist', path)));
  for (const path of reached) {
    const text = read(join(all, path));
    write(join('dist', path), text);
    for (const [name] of text.matchAll(RELATIVE_IMPORT)) reached.add(posix.join(path, '..', `${name}.d.ts`));
  }
  rmSync(all, { recursive: true });
}

const { values } = parseArgs({ options: { types: { type: 'boolean' }, 'source-maps': { type: 'boolean' } } });
const hasSourceMaps = values['source-maps'] === true;
// npm packs a git dependency without `prepack`, after an install with this variable (`GitFetcher` in pacote).
const isPacking = values.types === true || '_PACOTE_NO_PREPARE_' in process.env;
const startedAt = new Date();
const inputs = [...SETTINGS.filter(existsSync), ...FOLDERS.filter(existsSync).flatMap(inputsIn)];
const stamp = `${hashOf(inputs)} ${hasSourceMaps}`;

if (![COMMAND_LINE, ...GENERATED].every(existsSync)) rmSync(STAMPS, { recursive: true, force: true });
await once('code', stamp, async () => {
  writeModules(inputs, hasSourceMaps);
  const buildId = await writeBuildId();
  await Promise.all([
    writePage(buildId),
    writeWorker(),
    writeLoader(),
    writeJsonSchema(),
    writeCommandLine(),
    writeCommonJs(),
  ]);
  for (const [old, path] of Object.entries(OLD_PATHS)) cpSync(path, old, { recursive: true });
});
if (isPacking) await once('types', stamp, writeDeclarations);
// A clone warns if a source is newer than this bundle.
utimesSync(COMMAND_LINE, startedAt, startedAt);
