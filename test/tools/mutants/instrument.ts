/**
 * Puts mutants behind a switch. The function that contains a mutant gets its body twice, so the mistake may be any
 * change of its text: `if (mutation.active === 7) { changed body } else { body }`.
 */
import { posix } from 'node:path';
import ts from 'typescript';
import { UsageError } from '../../../scenarios/io/errors.ts';
import { changesOf, locate, type Mutant, type Range } from './catalogue.ts';

const SWITCH_FILE = 'test/tools/mutants/switch.ts';

const REACHED = 'mutation.isReached = true';

interface Edit extends Range {
  readonly text: string;
}

/** The source of a file with all its mutants. Each is switched on by its position in the catalogue. */
export function instrument(file: string, source: string, catalogue: readonly Mutant[]): string {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.Latest, true);
  const edits = catalogue.flatMap((mutant, id) => switchesOf(mutant, id, tree));
  const path = posix.relative(posix.dirname(file), SWITCH_FILE);
  return `import { mutation } from '${path}';\n${edited(source, edits)}`;
}

/** The name of the mutant whose copy of a function is the last to begin in this text. */
export const lastMutantIn = (instrumented: string): string | undefined =>
  [...instrumented.matchAll(/\/\* mutant (\S+) \*\//g)].at(-1)?.[1];

/** Each copy of a function has one change, so a second change in the same function would be lost. */
function switchesOf(mutant: Mutant, id: number, tree: ts.SourceFile): Edit[] {
  const { name } = mutant;
  const bodies: ts.Node[] = [];
  return changesOf(mutant).flatMap((one, at) => {
    if (one.file !== tree.fileName) return [];
    const change = withoutKeptLines({ ...locate(name, one, tree.text), text: one.to }, tree.text);
    const body = nodesAround(tree, change).findLast((node) => isBody(node) && isInside(change, node));
    if (body === undefined) throw new UsageError(`${name}: its text must be inside the body of a function`);
    if (bodies.some((other) => other.pos < body.end && body.pos < other.end))
      throw new UsageError(`${name}: two of its texts are in the same function; make them one`);
    bodies.push(body);
    const edits = at === 0 ? marked(change, body) : [change];
    const changed = edited(tree.text, edits, { start: body.getStart(), end: body.end });
    return switchOf(body, changed, `/* mutant ${name} */ mutation.active === ${id}`);
  });
}

/** Only inserts text, so mutants in the same function, or in nested ones, do not disturb each other. */
function switchOf(body: ts.Node, changed: string, isOn: string): Edit[] {
  return ts.isBlock(body)
    ? [insert(body.getStart() + 1, `if (${isOn}) ${changed} else {`), insert(body.end - 1, '}')]
    : [insert(body.getStart(), `${isOn} ? (${changed}) : `)];
}

const isBody = (node: ts.Node): boolean =>
  ts.isFunctionLike(node.parent) && 'body' in node.parent && node.parent.body === node;

/** The braces of a block are not inside it. */
function isInside({ start, end }: Range, node: ts.Node): boolean {
  const brace = ts.isBlock(node) ? 1 : 0;
  return node.getStart() + brace <= start && end <= node.end - brace;
}

/** The nodes that contain the start of a range, outermost first. The blanks before a node belong to it. */
function nodesAround(node: ts.Node, range: Range): ts.Node[] {
  const inner = node.forEachChild((child) =>
    child.pos <= range.start && range.start < child.end ? child : undefined,
  );
  return inner === undefined ? [] : [inner, ...nodesAround(inner, range)];
}

/** First lines that stay as they are only make the text unique. At least one line is left. */
function withoutKeptLines({ start, end, text }: Edit, source: string): Edit {
  const from = source.slice(start, end).split('\n');
  const to = text.split('\n');
  const kept = from.findIndex((line, at) => at === from.length - 1 || line.trim() !== to[at]?.trim());
  return {
    start: end - from.slice(kept).join('\n').trimStart().length,
    end,
    text: to.slice(kept).join('\n'),
  };
}

/** The change, and the insertions that note when the statement in which it begins is executed. */
function marked(change: Edit, body: ts.Node): Edit[] {
  for (const node of nodesAround(body, change).reverse()) {
    if (!ts.isStatement(node) || ts.isBlock(node)) continue;
    if (ts.isBlock(node.parent) || ts.isCaseOrDefaultClause(node.parent))
      return [insert(node.pos, `${REACHED};`), change];
    // A branch without braces.
    if (isInside(change, node))
      return [insert(node.getStart(), `{ ${REACHED};`), change, insert(node.end, '}')];
  }
  const opening = ts.isBlock(body)
    ? insert(body.getStart() + 1, `${REACHED};`)
    : insert(body.getStart(), `${REACHED},`);
  return [opening, change];
}

const insert = (at: number, text: string): Edit => ({ start: at, end: at, text });

/** A part of the source after edits that do not overlap. Those with the same start keep their order. */
function edited(
  source: string,
  edits: readonly Edit[],
  part: Range = { start: 0, end: source.length },
): string {
  let result = '';
  let at = part.start;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    result += source.slice(at, start) + text;
    at = end;
  }
  return result + source.slice(at, part.end);
}
