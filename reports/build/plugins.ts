/** The rolldown plugins of the bundle for Node. */
import { resolve } from 'node:path';
import type { Plugin } from 'rolldown';
import { minifySync } from 'rolldown/utils';
import { packageFolderOf, pathOf } from './files.ts';

const LATE = 'virtual:late-';
const OUR_WIDTH = 'virtual:width';

/**
 * Gives each bundled module the URL that it would have as a file in `dist/`. So `new URL('Sim.java', import.meta.url)`
 * finds the copy of that file, wherever the package is installed.
 */
const withModuleUrls: Plugin = {
  name: 'with-module-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      const path = JSON.stringify(`../${pathOf(id).replace(/\.ts$/, '.js')}`);
      return code.replaceAll('import.meta.url', `new URL(${path}, import.meta.url).href`);
    },
  },
};

/**
 * The packages for text take 50 ms to load, mostly for a pattern of every emoji, and few reports need them all. So the
 * bundle loads each one at its first call, and they measure through `displayWidth`, which knows the usual characters.
 */
const withLateTextPackages: Plugin = {
  name: 'with-late-text-packages',
  resolveId: {
    filter: { id: /^(string-width|wrap-ansi)$/ },
    handler(name, importer = '', { kind }) {
      if (kind !== 'import-statement') return null;
      return packageFolderOf(importer) === undefined ? `${LATE}${name}` : OUR_WIDTH;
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
 */
const withGlobalProcess: Plugin = {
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
 */
const withPlainExports: Plugin = {
  name: 'with-plain-exports',
  renderChunk(code) {
    const constants = new Set(code.match(CONSTANT));
    return code.replace(EXPORT_GETTER, (getter, name: string, local: string) =>
      constants.has(local) ? `exports.${name} = ${local};` : getter,
    );
  },
};

/** The bundler marks calls without side effects for a later bundler, but there's none after it. */
const withoutPureMarks: Plugin = {
  name: 'without-pure-marks',
  renderChunk: (code) => code.replaceAll('/* @__PURE__ */ ', ''),
};

/** Each of these packages, or scopes of packages, gets a chunk of its own. */
export const LARGE_PACKAGES = [
  '@exodus',
  '@rgrove',
  'commander',
  'csv-parse',
  'csv-stringify',
  'fast-xml-builder',
  'fdir',
  'picomatch',
  'unbash',
  'yaml',
  'zod',
];

/** Minifies the chunks of large packages. Our own code stays readable, so that stack traces lead somewhere useful. */
const withMinifiedPackages: Plugin = {
  name: 'with-minified-packages',
  renderChunk(code, { name, fileName }) {
    const packageName = LARGE_PACKAGES.find((one) => name === `package-${one}`);
    if (packageName === undefined) return null;
    const keepNames = { function: true, class: true };
    const options = {
      compress: { keepNames },
      mangle: { keepNames, toplevel: true },
      codegen: { asciiOnly: true },
    };
    return `// node_modules/${packageName}\n${minifySync(fileName, code, options).code}`;
  },
};

export const PLUGINS = [
  withModuleUrls,
  withLateTextPackages,
  withGlobalProcess,
  withPlainExports,
  withMinifiedPackages,
  withoutPureMarks,
];
