/**
 * Builds `dist/` from the sources. Each step runs only if its inputs have changed.
 *
 *     sources ─┬─▶ bundle        the command line, its workers and the API
 *              ├─▶ page          with `--all`; `--page` builds nothing else
 *              ├─▶ JSON Schema   with `--all`
 *              └─▶ declarations  with `--types`, which includes `--all`
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { deflateRawSync } from 'node:zlib';
import { build } from 'rolldown';
import { minifySync, transformSync } from 'rolldown/utils';
import { BUILD_ID } from './scenarios/io/build-id.ts';
import { changedSources } from './scenarios/io/probes.ts';
import { OLDEST_NODE, VERSION } from './sim/run/version.ts';

const PRODUCT = ['protocol', 'sim', 'scenarios', 'reports'];
const SETTINGS = ['build.mjs', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'];
const JSON_SCHEMA = 'scenarios/scenario.schema.json';
const NO_INPUT = /^reports\/site$|\.(md|png)$|\/\./;
/** Java is compiled on the machine that runs it, so that the build needs no JDK. */
const JAVA_SOURCES = 'sim/**/{*.java,{jdk,junit}-*.txt}';
const ONLY_IN_PAGE = /^reports\/page\/(app|editor|engine|overview|timeline)\/|\.(css|html)$/;
/** Each finished step leaves a file here, with the hashes of its inputs. */
const STAMPS = 'dist/.stamps';
const BUNDLE = 'dist/bundle';
const PAGE = 'reports/page';
const BUILT_PAGE = 'dist/page.html';
const LIBRARY_MODULE = 'virtual:library';
const LATE = 'virtual:late-';
const OUR_WIDTH = 'virtual:width';
const PACKAGE_FOLDER = /^.*node_modules.(@[\w.-]+.)?[\w.-]+/;
const RELATIVE_IMPORT = /(?<=(?:from |import |import\()['"])\.[^'"]+(?=\.[jt]s['"])/g;

/** Each program becomes `dist/bin/NAME.cjs`. That of an add-on is left out if the add-on has been deleted. */
const PROGRAMS = {
  zabsim: 'reports/cli/main.ts',
  'drawn-runs-worker': 'scenarios/fuzz/campaign/worker-process.ts',
  'scenario-worker': 'reports/cli/fuzz/campaign-process.ts',
  'print-events': 'reports/cli/print-events.ts',
  junit: 'reports/addons/java/junit/main.ts',
};

/** The other entries of the bundle: the exports of the package, and the module that loads a program. */
const LIBRARIES = {
  api: 'reports/api/index.ts',
  'api-fast-check': 'reports/api/fast-check.ts',
  launcher: 'reports/cli/start/launcher.ts',
};

/** How rolldown reads our sources. It removes their types without checking them, which `npm test` does. */
const FROM_SOURCES = /** @type {const} */ ({
  tsconfig: false,
  transform: { typescript: { onlyRemoveTypeImports: true }, jsx: { importSource: 'preact' } },
  logLevel: 'warn',
});

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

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

/** @param {readonly string[]} paths */
const hashOfFiles = (paths) =>
  hashOf(paths.map((path) => path + hashOf(replaced.get(path) ?? readFileSync(path))).join());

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
 * Loads the texts of `replaced` instead of their files.
 * @type {import('rolldown').Plugin}
 */
const withReplacedSources = {
  name: 'with-replaced-sources',
  load: {
    filter: { id: /\.ts$/ },
    handler: (id) => replaced.get(relative('.', id).replaceAll(sep, '/')),
  },
};

/**
 * Gives each bundled module the URL that it would have as a file in `dist/`. So `new URL('Sim.java', import.meta.url)`
 * finds the copy of that file, wherever the package is installed.
 * @type {import('rolldown').Plugin}
 */
const withModuleUrls = {
  name: 'with-module-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      const path = JSON.stringify(`../${relative('.', id).replaceAll(sep, '/').replace(/\.ts$/, '.js')}`);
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
        ? `export { displayWidth as default } from ${JSON.stringify(resolve('reports/text/layout/display-width.ts'))};`
        : `export default (...given) => require('${id.slice(LATE.length)}').default(...given);`,
  },
  // Creating a segmenter loads its Unicode data, and wrap-ansi only uses it for text that isn't ASCII.
  transform: {
    filter: { id: /wrap-ansi.index\.js$/ },
    handler: (code) =>
      code.replace(
        'new Intl.Segmenter();',
        '{ segment(text) { return (this.own ??= new Intl.Segmenter()).segment(text); } };',
      ),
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

/** Large packages that the bundle needs whole. Minifying drops the annotations by which others are tree-shaken. */
const WHOLE_PACKAGES = /node_modules.(commander|csv-parse|fast-check|picomatch|unbash|yaml)\b.*\.js$/;
const CHUNK_VARIABLE = /(?<=^const )require_[\w$]+(?= = require\("\.\/)/gm;

/**
 * Keeps the package under its size limit without making our own code harder to read. It shortens the local names in
 * large packages, and the variables that hold chunks: `require_plan.load` becomes `$$plan.load`. Functions and classes
 * keep their names for stack traces.
 * @type {import('rolldown').Plugin}
 */
const withShorterNames = {
  name: 'with-shorter-names',
  transform: {
    filter: { id: WHOLE_PACKAGES },
    handler(code, id) {
      const keepNames = { function: true, class: true };
      const options = { compress: { keepNames }, mangle: { toplevel: false, keepNames } };
      return minifySync(id, code, { ...options, codegen: { removeWhitespace: false } }).code;
    },
  },
  renderChunk(code) {
    const chunks = new Set(code.match(CHUNK_VARIABLE));
    return code.replace(/(?<![\w$"]|[^.]\.)require_([\w$]+)/g, (variable, name) =>
      chunks.has(variable) ? `$$${name}` : variable,
    );
  },
};

/** fast-check is only an ES module, which plain Jest can't `require`. There, `#fast-check` leads to this copy. */
async function writeFastCheckCopy() {
  const file = `${BUNDLE}/fast-check-copy.cjs`;
  const { output } = await build({
    ...FROM_SOURCES,
    input: 'fast-check',
    plugins: [withShorterNames],
    platform: 'node',
    output: { file, format: 'cjs', strict: true, comments: false, minify: false },
  });
  return output;
}

/**
 * Code that stops on a Node that's too old. npm only warns about `engines`, and without this check the user would see
 * an error such as "getOrInsert is not a function". It has to run before any chunk of the bundle.
 * @param {string} stop What to do with the `message`.
 */
const nodeCheck = (stop) => `if (parseInt(process.versions.node) < ${OLDEST_NODE}) {
  const message = 'Zabsim needs Node ${OLDEST_NODE} or later, but ' + process.execPath + ' is Node ' + process.versions.node;
  ${stop};
}
`;

/**
 * Bundles all that runs in Node, with its packages. The bundle is CommonJS, because Jest can `require` nothing else,
 * and `import` takes it too. It is split into chunks, so that each command loads only what it uses. It is not
 * minified, so that stack traces lead to code that people can read.
 *
 * fast-check stays outside, so that a test's own `import` of it gets the same copy, with the same global settings.
 * `#fast-check` in package.json leads to the package wherever `require` can load an ES module.
 */
async function writeBundle() {
  const programs = Object.entries(PROGRAMS).filter(([, path]) => existsSync(path));
  const { output } = await build({
    ...FROM_SOURCES,
    input: { ...Object.fromEntries(programs), ...LIBRARIES },
    platform: 'node',
    external: 'fast-check',
    plugins: [
      withReplacedSources,
      withModuleUrls,
      withLateTextPackages,
      withGlobalProcess,
      withPlainExports,
      withShorterNames,
    ],
    // The command line loads some modules late, which the API needs at once.
    checks: { ineffectiveDynamicImport: false },
    output: {
      dir: BUNDLE,
      cleanDir: true,
      format: 'cjs',
      strict: true,
      intro: ({ name, isEntry }) =>
        isEntry && name.startsWith('api') ? nodeCheck('throw new Error(message)') : '',
      comments: false,
      minify: false,
      dynamicImportInCjs: false,
      entryFileNames: '[name].cjs',
      chunkFileNames: '[name].cjs',
      paths: { 'fast-check': '#fast-check' },
      // Node decodes ASCII several times as fast as other UTF-8, and V8 keeps it in half the memory.
      charset: 'ascii',
    },
  });
  const chunks = [...output, ...(await writeFastCheckCopy())];
  write(
    `${BUNDLE}/licences.txt`,
    licencesOf(chunks.flatMap((one) => ('moduleIds' in one ? one.moduleIds : []))),
  );
  // Vitest cannot be required, so its entry stays an ES module.
  const { code } = transformSync('vitest.ts', read('reports/api/vitest.ts'));
  write(`${BUNDLE}/api-vitest.mjs`, code.replace('./index.ts', './api.cjs'));
  // If a test imports fast-check too, Jest takes a direct `require` of it for a cycle, and refuses it.
  write(`${BUNDLE}/fast-check-module.mjs`, "export * from 'fast-check';\n");
  for (const [name] of programs) {
    const check = nodeCheck("console.error('error: ' + message); process.exit(2)");
    const script = `#!/usr/bin/env node\n${check}require('../bundle/launcher.cjs').launch('./${name}.cjs');\n`;
    write(`dist/bin/${name}.cjs`, script, 0o755);
  }
}

function copyJavaSources() {
  for (const path of globSync(`dist/${JAVA_SOURCES}`)) rmSync(path);
  for (const path of globSync(JAVA_SOURCES)) write(join('dist', path), read(path));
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
    ...FROM_SOURCES,
    input: join(PAGE, entry),
    platform: 'browser',
    plugins: [withReplacedSources, withoutFiles],
    output: { format: 'iife', minify: true, comments: false, ...(name !== undefined && { name }) },
    write: false,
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
  const engine = await pageScript('engine/worker.ts');
  const editor = await pageScript('editor/editor.ts', 'zabsimEditor');
  const main = await pageScript('app/main.tsx');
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
  const { editorJsonSchema } = await import('./scenarios/format/editor-schema.ts');
  writeFileSync(JSON_SCHEMA, editorJsonSchema());
}

/**
 * Writes the declarations that the exports of the package reach. TypeScript 7 is called by its path, because `tsc` may
 * name TypeScript 6 (see CONTRIBUTING.md). They're indented with tabs to keep the package small.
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
    write(join('dist', path), text.replace(/(?<=^(?: {4})*) {4}/gm, '\t'));
    for (const [name] of text.matchAll(RELATIVE_IMPORT)) reached.add(posix.join(path, '..', `${name}.d.ts`));
  }
  rmSync(all, { recursive: true });
}

/** Builds the bundle, and returns the stamp of the product's inputs. */
async function writeCode() {
  const startedAt = new Date();
  const inputs = PRODUCT.flatMap(inputsIn);
  const settings = hashOfFiles(SETTINGS.filter(existsSync));
  await once('settings', { stamp: settings, output: 'dist' }, () =>
    rmSync('dist', { recursive: true, force: true }),
  );
  const bundled = hashOfFiles(inputs.filter((path) => !ONLY_IN_PAGE.test(path)));
  await once('bundle', { stamp: bundled, output: BUNDLE }, async () => {
    await writeBundle();
    copyJavaSources();
  });
  const stamp = bundled + hashOfFiles(inputs.filter((path) => ONLY_IN_PAGE.test(path)));
  // Nobody may see an old page. `zabsim view` builds a missing one.
  await once('product', { stamp, output: 'dist' }, () => rmSync(BUILT_PAGE, { force: true }));
  // A clone warns if a source is newer than the bundle.
  utimesSync(BUNDLE, startedAt, startedAt);
  return stamp;
}

const FLAG = /** @type {const} */ ({ type: 'boolean', default: false });
const { values } = parseArgs({ options: { all: FLAG, page: FLAG, types: FLAG } });
// npm packs a git dependency without `prepack`, after an install with this variable (`GitFetcher` in pacote).
const isGitDependency = '_PACOTE_NO_PREPARE_' in process.env;
const hasTypes = values.types || isGitDependency;
/**
 * The texts that the build uses instead of some sources, by path. The build's id becomes a constant, because the package
 * has no sources to hash. Changed lines of `protocol/` get probes, so that a campaign can say which ones never ran.
 * @type {ReadonlyMap<string, string>}
 */
const replaced = new Map([
  ['scenarios/io/build-id.ts', `export const BUILD_ID = '${BUILD_ID}';`],
  ...(isGitDependency ? [] : changedSources()),
]);

if (values.page) await writePage();
else {
  const stamp = await writeCode();
  if (values.all || hasTypes) {
    if (!existsSync(BUILT_PAGE)) await writePage();
    await once('schema', { stamp, output: JSON_SCHEMA }, writeJsonSchema);
  }
  if (hasTypes) await once('types', { stamp, output: 'dist/reports/api/index.d.ts' }, writeDeclarations);
}
