/** Builds all that runs in Node: `dist/bundle`, the programs in `dist/bin`, and the copies of the Java sources. */
import { existsSync, globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, type RolldownOutput } from 'rolldown';
import { transformSync } from 'rolldown/utils';
import { OLDEST_NODE } from '../../sim/run/version.ts';
import { BUNDLE, read, write } from './files.ts';
import { licencesOf } from './licences.ts';
import { LARGE_PACKAGES, PLUGINS } from './plugins.ts';
import { fromSources } from './sources.ts';

/** The source of each program, by its name. */
type Programs = Readonly<Record<string, string>>;

/** Each program becomes `dist/bin/NAME.cjs`. That of an add-on is left out if the add-on has been deleted. */
const PROGRAMS: Programs = {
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

/** Java is compiled on the machine that runs it, so that the build needs no JDK. */
const JAVA_SOURCES = 'sim/**/{*.java,{jdk,junit}-*.txt}';

export async function writeBundle(): Promise<void> {
  const programs = Object.fromEntries(Object.entries(PROGRAMS).filter(([, path]) => existsSync(path)));
  const output = [...(await writeChunks(programs)), ...(await writeFastCheckCopy())];
  write(`${BUNDLE}/licences.txt`, licencesOf(output));
  writeEntries(programs);
  copyJavaSources();
}

/** fast-check is only an ES module, which plain Jest can't `require`. There, `#fast-check` leads to this copy. */
async function writeFastCheckCopy(): Promise<RolldownOutput['output']> {
  const file = `${BUNDLE}/fast-check-copy.cjs`;
  const { output } = await build({
    tsconfig: false,
    input: 'fast-check',
    platform: 'node',
    output: { file, format: 'cjs', strict: true, comments: false, minify: true },
  });
  return output;
}

/**
 * Code that stops on a Node that's too old. npm only warns about `engines`, and without this check the user would see
 * an error such as "getOrInsert is not a function". It has to run before any chunk of the bundle. `stop` is the
 * statement that reports the `message`.
 */
const nodeCheck = (stop: string): string => `if (parseInt(process.versions.node) < ${OLDEST_NODE}) {
  const message = 'Zabsim needs Node ${OLDEST_NODE} or later, but ' + process.execPath + ' is Node ' + process.versions.node;
  ${stop};
}
`;

/**
 * Bundles all that runs in Node, with its packages. The bundle is CommonJS, because Jest can `require` nothing else,
 * and `import` takes it too. It is split into chunks, so that each command loads only what it uses.
 *
 * fast-check stays outside, so that a test's own `import` of it gets the same copy, with the same global settings.
 * `#fast-check` in package.json leads to the package wherever `require` can load an ES module.
 */
async function writeChunks(programs: Programs): Promise<RolldownOutput['output']> {
  const { output } = await build({
    ...fromSources(PLUGINS),
    input: { ...programs, ...LIBRARIES },
    platform: 'node',
    external: 'fast-check',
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
      // The default would rewrite our code to drop dead branches.
      minify: false,
      dynamicImportInCjs: false,
      entryFileNames: '[name].cjs',
      chunkFileNames: '[name].cjs',
      codeSplitting: {
        groups: LARGE_PACKAGES.map((name) => ({
          name: `package-${name}`,
          test: new RegExp(`node_modules.${name}\\b`),
        })),
      },
      paths: { 'fast-check': '#fast-check' },
      // Node decodes ASCII several times as fast as other UTF-8, and V8 keeps it in half the memory.
      charset: 'ascii',
    },
  });
  return output;
}

/** Writes the entries that the bundler can't: the ES modules, and the scripts that start the programs. */
function writeEntries(programs: Programs): void {
  // Vitest cannot be required, so its entry stays an ES module.
  const { code } = transformSync('vitest.ts', read('reports/api/vitest.ts'));
  write(`${BUNDLE}/api-vitest.mjs`, code.replace('./index.ts', './api.cjs'));
  // If a test imports fast-check too, Jest takes a direct `require` of it for a cycle, and refuses it.
  write(`${BUNDLE}/fast-check-module.mjs`, "export * from 'fast-check';\n");
  for (const name of Object.keys(programs)) {
    const check = nodeCheck("console.error('error: ' + message); process.exit(2)");
    const script = `#!/usr/bin/env node\n${check}require('../bundle/launcher.cjs').launch('./${name}.cjs');\n`;
    write(`dist/bin/${name}.cjs`, script, 0o755);
  }
}

function copyJavaSources(): void {
  for (const path of globSync(`dist/${JAVA_SOURCES}`)) rmSync(path);
  for (const path of globSync(JAVA_SOURCES)) write(join('dist', path), read(path));
}
