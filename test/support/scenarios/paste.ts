import { isMap, isNode, isPair, isScalar, isSeq, type Node, parseDocument, visit } from 'yaml';
import type { Problem } from '../../../scenarios/io/problem.ts';

const LISTS = ['timeline', 'faults', 'does', 'expect'];

/** Changes a file as a reader would, who has only the places and the words of one message. */
export function pasted(text: string, problems: readonly Problem[]): string {
  const document = parseDocument(text);
  const edits = problems.map(({ line, column, expected, suggestion }) => {
    const offset = text.split('\n', line - 1).reduce((sum, above) => sum + above.length + 1, column - 1);
    let around: readonly unknown[] = [];
    visit(document, {
      Node(_, node, path) {
        if (node.range?.[0] === offset) around = [...path, node];
      },
    });
    return { around, expected, meant: parseDocument(suggestion ?? '').contents };
  });
  for (const { around, expected, meant } of edits) {
    const [parent, node] = [around.findLast(isMap), around.at(-1)];
    const [pair] = isMap(meant) ? meant.items : [];
    if (isScalar(meant) && isScalar(node)) node.value = meant.value;
    else if (expected.includes('instead of the entry') && isNode(meant)) replaceEntry(around, meant);
    else if (pair !== undefined || expected.startsWith('no such key')) {
      parent?.delete(node);
      if (pair !== undefined) (expected.includes('at the top level') ? document : parent)?.add(pair);
    }
  }
  return document.toString();
}

function replaceEntry(around: readonly unknown[], meant: Node): void {
  const depth = around.findIndex((step) => isPair(step) && LISTS.includes(String(step.key)));
  const [list, entry] = around.slice(depth + 1);
  if (isSeq(list)) list.items[list.items.indexOf(entry)] = meant;
}
