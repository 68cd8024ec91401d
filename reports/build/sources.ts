/** How the bundle and the page read our sources. */
import type { InputOptions, Plugin } from 'rolldown';
import { BUILD_ID } from '../../scenarios/io/build-id.ts';
import { changedSources } from '../../scenarios/io/probes.ts';
import { pathOf } from './files.ts';

/** Whether npm is installing us from a git URL. It then packs without `prepack` (`GitFetcher` in pacote). */
export const IS_GIT_DEPENDENCY = '_PACOTE_NO_PREPARE_' in process.env;

/**
 * The texts that the build uses instead of some sources, by path. The build's id becomes a constant, because the
 * package has no sources to hash. Changed lines of `protocol/` get probes, so that a campaign can say which never ran.
 */
export const REPLACED: ReadonlyMap<string, string> = new Map([
  ['scenarios/io/build-id.ts', `export const BUILD_ID = '${BUILD_ID}';`],
  ...(IS_GIT_DEPENDENCY ? [] : changedSources()),
]);

const withReplacedSources: Plugin = {
  name: 'with-replaced-sources',
  load: { filter: { id: /\.ts$/ }, handler: (id) => REPLACED.get(pathOf(id)) },
};

/** Options with which rolldown removes the types of our sources. It doesn't check them; `npm test` does. */
export const fromSources = (plugins: readonly Plugin[]): InputOptions => ({
  tsconfig: false,
  transform: { typescript: { onlyRemoveTypeImports: true }, jsx: { importSource: 'preact' } },
  plugins: [withReplacedSources, ...plugins],
  logLevel: 'warn',
});
