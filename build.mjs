/**
 * Builds `dist/`. Each step runs only if its inputs have changed.
 *
 *     sources ─▶ modules ─┬─▶ bundle      the command line, its workers and the API
 *                         ├─▶ page        with `--all`; `--page` builds only the page, from the last modules
 *                         └─▶ JSON Schema with `--all`
 *
 * `--types` is `--all` with the declarations, and `--source-maps` lets a debugger show the sources of the modules.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { deflateRawSync } from 'node:zlib';
import { build } from 'rolldown';
import { transformSync } from 'rolldown/utils';

const PRODUCT = ['protocol', 'sim', 'scenarios', 'reports'];
const SETTINGS = ['build.mjs', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
const JSON_SCHEMA = 'scenarios/scenario.schema.json';
const NO_INPUT = /^test\/(testdata|golden)$|^reports\/site\/(node_modules|dist)$|\.(test\.ts|md|png)$|\/\./;
const COMPILED = /(?<!\.d)\.tsx?$/;
/** Java is compiled on the machine that runs it, so that the build needs no JDK. */
const COPIED = /^sim\/.*(\.java|(jdk|junit)-\w+\.txt)$|^reports\/page\/.*\.(css|html)$/;
const ONLY_IN_PAGE = /^reports\/page\/(app|editor|engine|overview|timeline)\/|\.(css|html)$/;
/** Each finished step leaves a file here, with the hashes of its inputs. */
const STAMPS = 'dist/.stamps';
const BUNDLE = 'dist/bundle';
const PAGE = 'dist/reports/page';
const BUILT_PAGE = 'dist/page.html';
const LIBRARY_MODULE = 'virtual:library';
const LATE = 'virtual:late-';
const OUR_WIDTH = 'virtual:width';
const PACKAGE_FOLDER = /^.*node_modules.(@[\w.-]+.)?[\w.-]+/;
const RELATIVE_IMPORT = /(?<=(?:from |import |import\()['"])\.[^'"]+(?=\.[jt]s['"])/g;

/** Each program becomes `dist/bin/NAME.cjs`. That of an add-on is left out if the add-on has been deleted. */
const PROGRAMS = {
  zabsim: 'dist/reports/cli/main.js',
  'drawn-runs-worker': 'dist/scenarios/fuzz/campaign/worker-process.js',
  'scenario-worker': 'dist/reports/cli/fuzz/campaign-process.js',
  'print-events': 'dist/reports/cli/print-events.js',
  junit: 'dist/reports/addons/java/junit/main.js',
};

/** The other entries of the bundle: the exports of the package, and the module that loads a program. */
const LIBRARIES = {
  api: 'dist/reports/api/index.js',
  'api-fast-check': 'dist/reports/api/fast-check.js',
  launcher: 'dist/reports/cli/start/launcher.js',
};

/** @param {string} path A compiled module, from `dist/`. */
const compiled = (path) => import(pathToFileURL(resolve('dist', path)).href);

/** @param {string} path */
const read = (path) => probed.get(path) ?? readFileSync(path, 'utf8');

/**
 * @param {string} path
 * @param {string} text
 * @param {number} [mode]
 */
function write(path, text, mode) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode });
}

/** @param {string | Buffer} data */
const hashOf = (data) => createHash('sha1').update(data).digest('hex');

/**
 * @param {string} folder
 * @returns {string[]}
 */
const inputsIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (NO_INPUT.test(path) || path === JSON_SCHEMA) return [];
    return entry.isDirectory() ? inputsIn(path) : [path];
  });

/** @typedef {Readonly<Record<string, string>>} Hashes The hash of each file, by its path. */

/**
 * @param {readonly string[]} paths
 * @returns {Hashes}
 */
const hashesOf = (paths) =>
  Object.fromEntries(paths.map((path) => [path, hashOf(probed.get(path) ?? readFileSync(path))]));

/** @param {string} step */
const stampOf = (step) => (existsSync(join(STAMPS, step)) ? read(join(STAMPS, step)) : undefined);

/**
 * Runs a step, unless it has finished with these inputs and its output is still there.
 * @param {string} name
 * @param {{ stamp: string, output: string }} finished
 * @param {() => unknown} step
 */
async function once(name, { stamp, output }, step) {
  if (stampOf(name) === stamp && existsSync(output)) return;
  rmSync(join(STAMPS, name), { force: true });
  await step();
  write(join(STAMPS, name), stamp);
}

/**
 * Removes the types of a module without checking them, which `npm test` does.
 * @param {string} path
 * @param {boolean} sourcemap
 */
function compile(path, sourcemap) {
  const typescript = { onlyRemoveTypeImports: true, rewriteImportExtensions: true };
  const options = { tsconfig: false, typescript, jsx: { importSource: 'preact' }, sourcemap };
  const { code, map, errors } = transformSync(path, read(path), options);
  if (errors.length > 0) {
    console.error(errors.map(({ message }) => message).join('\n'));
    process.exit(1);
  }
  if (!sourcemap) return code;
  const json = JSON.stringify({ ...map, sources: [pathToFileURL(path).href] });
  return `${code}//# sourceMappingURL=data:application/json;base64,${Buffer.from(json).toString('base64')}\n`;
}

/** @param {string} source */
const outputOf = (source) => join('dist', source.replace(COMPILED, '.js'));

/**
 * Compiles or copies each changed file, and deletes the outputs of deleted files. Other settings empty `dist/`. It
 * writes only when all modules are compiled, so that a syntax error leaves the last build in place.
 * @param {Hashes} inputs
 * @param {string} settings
 * @param {boolean} hasSourceMaps
 */
function writeModules(inputs, settings, hasSourceMaps) {
  const last = stampOf('settings') === settings ? stampOf('modules') : undefined;
  /** @type {Hashes} */
  const before = JSON.parse(last ?? '{}');
  const outputs = Object.keys(inputs)
    .filter((path) => inputs[path] !== before[path] && (COMPILED.test(path) || COPIED.test(path)))
    .map((path) => ({ path, text: COMPILED.test(path) ? compile(path, hasSourceMaps) : read(path) }));
  // A build that is interrupted from here on leaves no stamp, so the next one starts anew.
  rmSync(last === undefined ? 'dist' : join(STAMPS, 'modules'), { recursive: true, force: true });
  for (const path of Object.keys(before)) if (!(path in inputs)) rmSync(outputOf(path), { force: true });
  for (const { path, text } of outputs) write(outputOf(path), text);
  write(join(STAMPS, 'settings'), settings);
  write(join(STAMPS, 'modules'), JSON.stringify(inputs));
}

/** Replaces the module that computes the id of the build by its value, because the package has no sources. */
async function writeBuildId() {
  const { hashOfSources } = await compiled('scenarios/io/hash-of-sources.js');
  write('dist/scenarios/io/build-id.js', `export const BUILD_ID = '${hashOfSources('.')}';\n`);
}

/**
 * In the bundle, each module keeps its address in `dist/`, from which it finds the Java sources and the library.
 * @type {import('rolldown').Plugin}
 */
const withModuleUrls = {
  name: 'with-module-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      const path = JSON.stringify(relative(BUNDLE, id).replaceAll(sep, '/'));
      return code.replaceAll('import.meta.url', `new URL(${path}, import.meta.url).href`);
    },
  },
};

/**
 * The packages for text take 50 ms to load, mostly for a pattern of every emoji, and few reports need them all. So the
 * bundle loads each one at its first call, and they measure through `displayWidth`, which knows the usual characters.
 * @type {import('rolldown').Plugin}
 */
const withLateTextPackages = {
  name: 'with-late-text-packages',
  resolveId: {
    filter: { id: /^(string-width|wrap-ansi)$/ },
    handler(name, importer = '', { kind }) {
      if (kind !== 'import-statement') return null;
      return PACKAGE_FOLDER.test(relative('.', importer)) ? OUR_WIDTH : `${LATE}${name}`;
    },
  },
  load: {
    filter: { id: new RegExp(`^(${LATE}|${OUR_WIDTH})`) },
    handler: (id) =>
      id === OUR_WIDTH
        ? `export { displayWidth as default } from ${JSON.stringify(resolve('dist/reports/text/layout/display-width.js'))};`
        : `export default (...given) => require('${id.slice(LATE.length)}').default(...given);`,
  },
};

/**
 * The bundler would look at each property of an imported `process`. On Windows, a look at `title` aborts a process that
 * has no console, such as the engine of a Java test. So packages use the global `process`.
 * @type {import('rolldown').Plugin}
 */
const withGlobalProcess = {
  name: 'with-global-process',
  transform: {
    filter: { code: 'node:process' },
    handler: (code) => code.replace("import process from 'node:process';", ''),
  },
};

const EXPORT_GETTER =
  /^Object\.defineProperty\(exports, "([\w$]+)", \{\s+enumerable: true,\s+get: function \(\) \{\s+return ([\w$]+);\s+\}\s+\}\);/gm;
const CONSTANT = /(?<=^(?:const|class|(?:async )?function\*?) )[\w$]+|(?<=^var )[\w$]+(?= = class\b)/gm;

/**
 * The bundler exports each name of a chunk through a getter, in case it's assigned later. Constants, functions and
 * classes never are, so they become plain properties, which are faster to read and take a third of the bytes.
 * @type {import('rolldown').Plugin}
 */
const withPlainExports = {
  name: 'with-plain-exports',
  renderChunk(code) {
    const constants = new Set(code.match(CONSTANT));
    return code.replace(EXPORT_GETTER, (getter, name, local) =>
      constants.has(local) ? `exports.${name} = ${local};` : getter,
    );
  },
};

/**
 * Bundles all that runs in Node, with its packages. The bundle is CommonJS, because Jest can `require` nothing else,
 * and `import` takes it too. It is split into chunks, so that each command loads only what it uses. It is not
 * minified, so that stack traces lead to code that people can read.
 *
 * fast-check stays outside, because Zabsim's plugin must be in the copy that a test imports. So `#fast-check` in
 * package.json leads to its ES module wherever `require` can load one.
 */
async function writeBundle() {
  const programs = Object.entries(PROGRAMS).filter(([, path]) => existsSync(path));
  const { output } = await build({
    input: { ...Object.fromEntries(programs), ...LIBRARIES },
    platform: 'node',
    tsconfig: false,
    external: 'fast-check',
    plugins: [withModuleUrls, withLateTextPackages, withGlobalProcess, withPlainExports],
    // The command line loads some modules late, which the API needs at once.
    checks: { ineffectiveDynamicImport: false },
    output: {
      dir: BUNDLE,
      cleanDir: true,
      format: 'cjs',
      strict: true,
      comments: false,
      minify: false,
      dynamicImportInCjs: false,
      entryFileNames: '[name].cjs',
      chunkFileNames: '[name].cjs',
      paths: { 'fast-check': '#fast-check' },
      // Node decodes ASCII several times as fast as other UTF-8, and V8 keeps it in half the memory.
      charset: 'ascii',
    },
    logLevel: 'warn',
  });
  write(
    `${BUNDLE}/licences.txt`,
    licencesOf(output.flatMap((one) => ('moduleIds' in one ? one.moduleIds : []))),
  );
  // Vitest cannot be required, so its entry stays an ES module.
  write(`${BUNDLE}/api-vitest.mjs`, read('dist/reports/api/vitest.js').replace('./index.js', './api.cjs'));
  write(
    `${BUNDLE}/fast-check-module.mjs`,
    "export * from 'fast-check';\nexport { default } from 'fast-check';\n",
  );
  for (const [name] of programs) {
    const script = `#!/usr/bin/env node\nrequire('../bundle/launcher.cjs').launch('./${name}.cjs');\n`;
    write(`dist/bin/${name}.cjs`, script, 0o755);
  }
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
  '/io/files.js': resolve(PAGE, 'engine/library-files.js'),
  '/io/run-to-end.js': resolve(PAGE, 'engine/run-in-worker.js'),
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
    tsconfig: false,
    plugins: [withoutFiles],
    output: { format: 'iife', minify: true, comments: false, ...(name !== undefined && { name }) },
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

/** Writes the page: one file that contains the simulator and the library, and makes no network request. */
async function writePage() {
  const { BUILD_ID } = await compiled('scenarios/io/build-id.js');
  const { VERSION } = await compiled('sim/run/version.js');
  const engine = await pageScript('engine/worker.js');
  const editor = await pageScript('editor/editor.js', 'zabsimEditor');
  const main = await pageScript('app/main.js');
  // These two texts change where a browser ends a script element.
  if (/<\/script|<!--/i.test(main.code))
    throw new Error('the script of the page contains "</script" or "<!--"');
  writeFileSync('dist/page.licences.txt', licencesOf([engine, editor, main].flatMap((one) => one.moduleIds)));
  /** @type {Readonly<Record<string, string>>} */
  const parts = {
    version: `${VERSION}, build ${BUILD_ID}`,
    style: ['style.css', ...stylesOfParts()].map((path) => read(join(PAGE, path))).join('\n'),
    engine: packed(engine),
    editor: packed(editor),
    main: main.code,
  };
  const placeholder = /\/\* (version|style|engine|editor|main) \*\//g;
  writeFileSync(
    BUILT_PAGE,
    read(join(PAGE, 'page.html')).replace(placeholder, (_, name) => parts[name] ?? ''),
  );
}

/** Editors complete and check scenario files with this schema. */
async function writeJsonSchema() {
  const { editorJsonSchema } = await compiled('scenarios/format/editor-schema.js');
  writeFileSync(JSON_SCHEMA, editorJsonSchema());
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

/**
 * Builds the modules and the bundle, and returns the stamp of the product's inputs.
 * @param {{ hasTools: boolean, hasSourceMaps: boolean }} options The folder `test` has the tools that measure Zabsim.
 */
async function writeCode({ hasTools, hasSourceMaps }) {
  const startedAt = new Date();
  const product = hashesOf(PRODUCT.flatMap(inputsIn));
  const tools = hasTools ? hashesOf(inputsIn('test')) : {};
  const settings = JSON.stringify([hashesOf(SETTINGS.filter(existsSync)), hasSourceMaps]);
  writeModules({ ...product, ...tools }, settings, hasSourceMaps);
  const stamp = hashOf(JSON.stringify(product));
  // Nobody may see an old page. `zabsim view` builds a missing one.
  await once('product', { stamp, output: 'dist' }, () => rmSync(BUILT_PAGE, { force: true }));
  const bundled = Object.entries(product).filter(([path]) => !ONLY_IN_PAGE.test(path));
  await once('bundle', { stamp: hashOf(bundled.join()), output: BUNDLE }, async () => {
    await writeBuildId();
    await writeBundle();
  });
  // A clone warns if a source is newer than the bundle.
  utimesSync(BUNDLE, startedAt, startedAt);
  return stamp;
}

const FLAG = /** @type {const} */ ({ type: 'boolean', default: false });
const { values } = parseArgs({ options: { all: FLAG, page: FLAG, types: FLAG, 'source-maps': FLAG } });
// npm packs a git dependency without `prepack`, after an install with this variable (`GitFetcher` in pacote).
const isGitDependency = '_PACOTE_NO_PREPARE_' in process.env;
const hasTypes = values.types || isGitDependency;
/** @type {ReadonlyMap<string, string>} The texts that take the place of some sources, if `protocol/` is changed. */
const probed = isGitDependency ? new Map() : (await import('./scenarios/io/probes.ts')).changedSources();

if (values.page) await writePage();
else {
  const hasTools = existsSync('test') && !isGitDependency;
  const stamp = await writeCode({ hasTools, hasSourceMaps: values['source-maps'] });
  if (values.all || hasTypes) {
    if (!existsSync(BUILT_PAGE)) await writePage();
    await once('schema', { stamp, output: JSON_SCHEMA }, writeJsonSchema);
  }
  if (hasTypes) await once('types', { stamp, output: 'dist/reports/api/index.d.ts' }, writeDeclarations);
}
