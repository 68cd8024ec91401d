/**
 * A part of the build: finds the changed lines of `protocol/`, and lets each note that it has run (changed-lines.ts).
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parseSync } from 'rolldown/utils';

const REGISTRY = 'scenarios/io/changed-lines.ts';
const SOURCES = 'protocol/*.ts';
/** The code of a line begins after this. */
const LEAD = /^[\s}]*(else\s+)?/;
/** A line with only a comment or brackets does not run. */
const NO_CODE = /^(\/[/*]|\*|[\s{}()[\],;]*$)/;

/** The lines that git prints. There are none if it fails, as outside of a clone. */
const git = (...words: readonly string[]): readonly string[] => {
  const { status, stdout } = spawnSync('git', ['--git-dir=.git', ...words], { encoding: 'utf8' });
  return status === 0 ? (stdout.match(/.+/g) ?? []) : [];
};

/** By path: the new texts of the changed files, and of the module that lists them. Commits count as changes too. */
export function changedSources(): ReadonlyMap<string, string> {
  const [base = 'HEAD'] = git('merge-base', 'HEAD', 'origin/HEAD');
  const changes = [
    ...git('diff', '--name-only', '--diff-filter=d', base, '--', SOURCES).map((path) =>
      withProbes(path, changedLinesOf(path, base)),
    ),
    ...git('ls-files', '--others', '--exclude-standard', SOURCES).map((path) => withProbes(path, () => true)),
  ];
  if (changes.length === 0) return new Map();
  const names = JSON.stringify(changes.flatMap(({ path, places }) => [path, ...places]));
  const texts = new Map(changes.map(({ path, text }) => [path, text]));
  return texts.set(REGISTRY, `${readFileSync(REGISTRY, 'utf8')}CHANGED.push(...${names});\n`);
}

function changedLinesOf(path: string, base: string): (line: number) => boolean {
  const hunks = git('diff', '--unified=0', '--no-color', '--no-ext-diff', base, '--', path).flatMap(
    (line) => {
      const [, from, count = 1] = /^@@ \S+ \+(\d+)(?:,(\d+))?/.exec(line) ?? [];
      return from === undefined ? [] : { from: Number(from), count: Number(count) };
    },
  );
  return (line) => hunks.some(({ from, count }) => from <= line && line < from + count);
}

/** Each changed line gets a probe before the innermost part in which it begins. All lines keep their numbers. */
export function withProbes(
  path: string,
  isChanged: (line: number) => boolean,
  source = readFileSync(path, 'utf8'),
): { readonly path: string; readonly text: string; readonly places: readonly string[] } {
  const parts = partsIn(parseSync(path, source).program);
  const probes = [...source.matchAll(/.*\r?\n/g)].flatMap(({ 0: line, index }, at) => {
    const code = line.replace(LEAD, '');
    const first = index + line.length - code.length;
    const part = parts.findLast(({ start, end }) => start <= first && first < end);
    return part && isChanged(at + 1) && !NO_CODE.test(code) ? { ...part, place: `${path}:${at + 1}` } : [];
  });
  const inserts = probes.flatMap(({ start, end, around: [open, separator, close], place }) => [
    { at: start, text: `${open}executed.add('${place}')${separator}` },
    { at: end, text: close },
  ]);
  let text = source;
  for (const insert of inserts.toSorted((a, b) => b.at - a.at))
    text = text.slice(0, insert.at) + insert.text + text.slice(insert.at);
  text += `import { executed } from '${posix.relative(posix.dirname(path), REGISTRY)}';\n`;
  return { path, text, places: probes.map(({ place }) => place) };
}

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
}

/** What a probe needs before it, between it and its part, and after the part. */
type Around = readonly [open: string, separator: string, close: string];

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && 'type' in value;

/** The statements in functions and the expressions of arrow functions, outermost first. */
const partsIn = (node: Node): readonly (Node & { readonly around: Around })[] =>
  Object.entries(node).flatMap(([key, value]: [string, unknown]) =>
    [value]
      .flat()
      .filter(isNode)
      .flatMap((child) => {
        const around = aroundOf(node.type, key, child.type);
        return [...(around ? [{ ...child, around }] : []), ...partsIn(child)];
      }),
  );

function aroundOf(parent: string, key: string, type: string): Around | undefined {
  if (parent === 'BlockStatement' || (parent === 'SwitchCase' && key === 'consequent')) return ['', ';', ''];
  if (type === 'BlockStatement' || parent === 'Program') return undefined;
  if (parent === 'ArrowFunctionExpression' && key === 'body') return ['(', ',', ')'];
  return type.endsWith('Statement') ? ['{', ';', '}'] : undefined;
}
