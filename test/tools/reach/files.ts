import { readdirSync, readFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Branch, branchesOf, counterOf } from './branches.ts';

export interface LocatedBranch extends Branch {
  /** From protocol/, such as `leader/leader.ts`. */
  readonly file: string;
  /** In that file, from 1. */
  readonly sourceLine: number;
}

const protocolFiles = (root: string): readonly string[] =>
  readdirSync(join(root, 'protocol'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => name.replaceAll(sep, '/'))
    .sort((a, b) => (a < b ? -1 : 1));

/** The branches of files of protocol/ in the repository `root`, which must be built. */
export function protocolBranches(
  root: string,
  coverage: readonly Profiler.ScriptCoverage[],
  files = protocolFiles(root),
): readonly LocatedBranch[] {
  return files.flatMap((file) => {
    const compiled = join(root, 'dist/protocol', file.replace(/ts$/, 'js'));
    const source = readFileSync(compiled, 'utf8');
    const map = new SourceMap(JSON.parse(readFileSync(`${compiled}.map`, 'utf8')) as SourceMapPayload);
    // A file that no run has loaded has no coverage.
    const functions = coverage.find(({ url }) => url === pathToFileURL(compiled).href)?.functions ?? [];
    return branchesOf(source, counterOf(functions, source.length)).map((branch) => {
      const entry = map.findEntry(branch.line, branch.column);
      return Object.assign(branch, {
        file,
        sourceLine: 'originalLine' in entry ? entry.originalLine + 1 : 0,
      });
    });
  });
}
