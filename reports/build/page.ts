/** Builds the viewer, `dist/page.html`. */
import { readdirSync } from 'node:fs';
import { join, posix, resolve, sep } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { build, type OutputChunk, type Plugin } from 'rolldown';
import { BUILD_ID } from '../../scenarios/io/build-id.ts';
import { VERSION } from '../../sim/run/version.ts';
import { BUILT_PAGE, read, write } from './files.ts';
import { licencesOf } from './licences.ts';
import { fromSources } from './sources.ts';

const PAGE = 'reports/page';
const LIBRARY_MODULE = 'virtual:library';

/** The scenario files of the library, with their `zoo.cfg` and `myid` files. */
function libraryTexts(): Readonly<Record<string, string>> {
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

const withoutFiles: Plugin = {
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

/** Bundles a script for the browser. `name` is the global variable that gets its exports. */
async function pageScript(entry: string, name?: string): Promise<OutputChunk> {
  const { output } = await build({
    ...fromSources([withoutFiles]),
    input: join(PAGE, entry),
    platform: 'browser',
    output: { format: 'iife', minify: true, comments: false, ...(name !== undefined && { name }) },
    write: false,
  });
  return output[0];
}

/** Packs a script as reports/page/model/packed.ts does, which makes it less than half as long. */
const packed = ({ code }: OutputChunk): string => deflateRawSync(code).toString('base64url');

/** A component may have a style sheet beside it, which comes after the common one. */
const stylesOfParts = (): readonly string[] =>
  readdirSync(PAGE, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.css') && path !== 'style.css')
    .sort((a, b) => (a < b ? -1 : 1));

/** Writes the page: one file that contains the simulator and the library, and makes no network request. */
export async function writePage(): Promise<void> {
  const engine = await pageScript('engine/worker.ts');
  const editor = await pageScript('editor/editor.ts', 'zabsimEditor');
  const main = await pageScript('app/main.tsx');
  // Inside an inline script, `</script` or `<!--` would make the browser end the element in the wrong place.
  if (/<\/script|<!--/i.test(main.code))
    throw new Error('the script of the page contains "</script" or "<!--"');
  write('dist/page.licences.txt', licencesOf([engine, editor, main]));
  const parts: Readonly<Record<string, string>> = {
    version: `${VERSION}, build ${BUILD_ID}`,
    style: ['style.css', ...stylesOfParts()].map((path) => read(join(PAGE, path))).join('\n'),
    engine: packed(engine),
    editor: packed(editor),
    main: main.code,
  };
  const placeholder = /\/\* (version|style|engine|editor|main) \*\//g;
  write(
    BUILT_PAGE,
    read(join(PAGE, 'page.html')).replace(placeholder, (_, name: string) => parts[name] ?? ''),
  );
}
