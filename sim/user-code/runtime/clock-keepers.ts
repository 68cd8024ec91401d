/**
 * Finds out whether any module of a test may have kept a real clock, as with `const { now } = Date`, or a real random
 * function. The answer only decides whether `real-clocks.ts` watches these, which is slow. So a wrong yes costs time,
 * but causes no warning.
 */
import { readFileSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { orElse } from '../../kernel/errors.ts';
import { isOwnFile } from './source-locations.ts';

/** Test runners and fast-check keep the real clocks on purpose. */
const TOOLS =
  /[/\\]node_modules[/\\](?:@?vitest|vite|@?jest[\w-]*|expect|mocha|chai|@sinonjs|tinypool|fast-check)[/\\]/;

export const isInTool = (path: string): boolean => TOOLS.test(path);

const OWNER = String.raw`(?:\w+\.)?`;
/** Matches a clock function that is named but not called, `Date` as a value, or the destructuring of a clock. */
const KEPT_CLOCK = new RegExp(
  [
    String.raw`\b(?:Date\.now|performance\.now|process\.hrtime(?:\.bigint)?)\b(?!\s*\(|\.bigint)`,
    String.raw`\b(?:Now\.(?:instant|\w+ISO)|(?:os|process)\.uptime)\b(?!\s*\()|\}\s*=\s*(?:\w+\.)*Now\b(?!\.)`,
    String.raw`\buptime\b[^{}]{0,200}\}\s*(?:=\s*(?:os|process|require)|from)\b`,
    String.raw`(?:[^=!]=|\bextends)\s*${OWNER}Date\b(?!\s*[.(])`,
    String.raw`\b(?:now|hrtime|Date)\b[^{}]{0,200}\}\s*=\s*(?:${OWNER}(?:performance|process|global)|require\(.(?:node:)?process)`,
  ].join('|'),
);
const IMPORTED = /\b(?:from|import|require)\s*\(?\s*['"]([^'"\n]+)['"]/g;
const SCRIPT = /\.[cm]?[jt]sx?$/;

/** The search reads at most this many files, the nearest first, so that a large project does not wait for it. */
const MAX_FILES = 400;

/** The files that have been read. */
const seen = new Set<string>();

/** Searches these files and all that they import for a kept clock. Files that an earlier call has read are skipped. */
export function mayKeepClock(entries: readonly string[]): boolean {
  const queue = [...entries];
  const limit = seen.size + MAX_FILES;
  for (const path of queue) {
    if (seen.has(path) || seen.size >= limit || isInTool(path) || isOwnFile(path) || !isScript(path))
      continue;
    seen.add(path);
    const source = readFileSync(path, 'utf8');
    if (KEPT_CLOCK.test(source)) return true;
    for (const [, name = ''] of source.matchAll(IMPORTED)) queue.push(...filesOf(name, path));
  }
  return false;
}

const KEPT_RANDOM =
  /\bMath\.random\b(?!\s*\()|=\s*Math\b(?!\.)|\brandom(?:UUID|Int|Bytes|Fill)|getRandomValues/;
const ZABSIM_IMPORT = /(?<!\bimport\s+type\b[^'"]*)(?:\bfrom\s*|\bimport\s*|\brequire\()['"]zabsim\b/;

/**
 * Whether code that ran before Zabsim was loaded may have kept a random function. `loaded` are the files that were
 * loaded by then. What a caller imports earlier is suspect without a search, which aliases and limits could mislead.
 */
export function mayKeepRandom(callers: readonly string[], loaded: readonly string[]): boolean {
  return [...new Set([...callers, ...loaded])].some((path) => {
    if (isInTool(path) || isOwnFile(path) || !isScript(path)) return false;
    const [early = ''] = readFileSync(path, 'utf8').split(ZABSIM_IMPORT, 1);
    const imports = callers.includes(path) ? [...early.matchAll(IMPORTED)] : [];
    const isSuspect = (name: string): boolean =>
      !isBuiltin(name) && name !== 'zabsim' && !isInTool(`/node_modules/${name}/`);
    return KEPT_RANDOM.test(early) || imports.some(([, name = '']) => isSuspect(name));
  });
}

const isScript = (path: string): boolean =>
  isAbsolute(path) && SCRIPT.test(path) && orElse(false, () => statSync(path).isFile());

/** The files that an import may mean. In TypeScript, `./a` and `./a.js` may mean `./a.ts`. */
function filesOf(name: string, from: string): readonly string[] {
  try {
    return [createRequire(from).resolve(name)];
  } catch {
    if (!name.startsWith('.')) return [];
    const path = resolve(dirname(from), name);
    return [path.replace(/js(x?)$/, 'ts$1'), `${path}.ts`, `${path}/index.ts`];
  }
}
