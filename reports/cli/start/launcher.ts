/** Starts a program of the bundle. It loads the chunks as Node's `require` does, but from their cached bytecode. */
import { createRequire } from 'node:module';
import { builtFile } from '../../../scenarios/io/built-files.ts';
import { cachedScript } from './code-cache.ts';

const PARAMETERS = ['exports', 'require', 'module', '__filename'];
const requireOfNode = createRequire(import.meta.url);
const chunks = new Map<string, { readonly exports: object }>();

/** Runs a chunk such as `./zabsim.cjs`, unless it has run, and returns its exports. */
export function launch(name: string): unknown {
  if (!name.startsWith('./')) return requireOfNode(name);
  const loaded = chunks.get(name);
  if (loaded !== undefined) return loaded.exports;
  const chunk = { exports: {} };
  chunks.set(name, chunk);
  const path = builtFile(`bundle/${name}`);
  const run = cachedScript(path, PARAMETERS).runInThisContext() as (...given: unknown[]) => void;
  run(chunk.exports, launch, chunk, path);
  return chunk.exports;
}
