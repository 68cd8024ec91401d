/**
 * The branches of a compiled file, and how often each was taken. V8 counts blocks of code, so it knows nothing of an
 * `if` without an `else`, or of the blocks in a function that was never called. The syntax tree names all decisions,
 * and an outcome without code of its own is counted as a difference.
 */
import type { Profiler } from 'node:inspector';
import ts from 'typescript';
import { BEHAVIOUR_NAMES } from '../../../protocol/release/behaviours.ts';

/** One outcome of a decision. */
export interface Branch {
  /** The condition, or the label of a `case`, in one line. */
  readonly code: string;
  readonly outcome: 'true' | 'false' | 'absent' | 'present' | 'taken';
  /** The functions and methods around it, outermost first. */
  readonly functions: readonly string[];
  /** Of the decision in the compiled file, from 0. */
  readonly line: number;
  readonly column: number;
  readonly times: number;
  /** Only an older release can have this outcome, as the condition itself shows. */
  readonly needsOldRelease: boolean;
  /** The innermost branch that has to be taken before this decision is made. */
  readonly inside: Branch | undefined;
}

/** How often the code at an offset of the file has run. */
export type Counter = (offset: number) => number;

/** Ranges are nested, and the innermost one has the count. */
export function counterOf(functions: readonly Profiler.FunctionCoverage[], length: number): Counter {
  const counts = new Float64Array(length);
  const ranges = functions.flatMap((one) => one.ranges);
  const size = ({ startOffset, endOffset }: Profiler.CoverageRange): number => endOffset - startOffset;
  for (const { count, startOffset, endOffset } of ranges.toSorted((a, b) => size(b) - size(a)))
    counts.fill(count, startOffset, endOffset);
  return (offset) => counts[offset] ?? 0;
}

interface Arm {
  readonly condition: ts.Node;
  readonly outcome: Branch['outcome'];
  readonly times: number;
  /** The code that runs only after this outcome. */
  readonly body: ts.Node | undefined;
}

/** The outcome of the left side after which the right side is evaluated, and the other one. */
const SHORT_CIRCUITS = new Map<ts.SyntaxKind, readonly [Branch['outcome'], Branch['outcome']]>([
  [ts.SyntaxKind.AmpersandAmpersandToken, ['true', 'false']],
  [ts.SyntaxKind.BarBarToken, ['false', 'true']],
  [ts.SyntaxKind.QuestionQuestionToken, ['absent', 'present']],
]);

export function branchesOf(source: string, count: Counter): readonly Branch[] {
  const tree = ts.createSourceFile('file.js', source, ts.ScriptTarget.Latest, true);
  const branches: Branch[] = [];
  const visit = (node: ts.Node, functions: readonly string[], inside: Branch | undefined): void => {
    const bodies = new Map<ts.Node | undefined, Branch>();
    for (const { condition, outcome, times, body } of armsOf(node, count)) {
      const { line, character: column } = tree.getLineAndCharacterOfPosition(condition.getStart());
      const code = condition.getText().replaceAll(/\s+/g, ' ');
      const needsOldRelease = isExcluded(outcome, byDefault(condition));
      const branch = { code, outcome, functions, line, column, times, needsOldRelease, inside };
      branches.push(branch);
      bodies.set(body, branch);
    }
    const around = [...functions, ...nameOf(node)];
    node.forEachChild((child) => visit(child, around, bodies.get(child) ?? bodies.get(node) ?? inside));
  };
  visit(tree, [], undefined);
  return branches;
}

function armsOf(node: ts.Node, count: Counter): readonly Arm[] {
  const at = (part: ts.Node): number => count(part.getStart());
  const both = (
    condition: ts.Node,
    [first, second]: readonly [Branch['outcome'], Branch['outcome']],
    body: ts.Node,
    other?: ts.Node,
  ): readonly Arm[] => [
    { condition, outcome: first, times: at(body), body },
    { condition, outcome: second, times: other ? at(other) : at(node) - at(body), body: other },
  ];
  if (ts.isIfStatement(node))
    return both(node.expression, ['true', 'false'], node.thenStatement, node.elseStatement);
  if (ts.isConditionalExpression(node))
    return both(node.condition, ['true', 'false'], node.whenTrue, node.whenFalse);
  if (ts.isBinaryExpression(node)) {
    const outcomes = SHORT_CIRCUITS.get(node.operatorToken.kind);
    return outcomes === undefined ? [] : both(node.left, outcomes, node.right);
  }
  if (ts.isCaseOrDefaultClause(node) || ts.isCatchClause(node)) {
    const condition = ts.isCaseClause(node) ? node.expression : (node.getFirstToken() ?? node);
    return [
      { condition, outcome: 'taken', times: at(ts.isCatchClause(node) ? node.block : node), body: node },
    ];
  }
  return [];
}

const isExcluded = (outcome: Branch['outcome'], value: boolean | undefined): boolean =>
  value !== undefined && outcome === String(!value);

/** The value of a condition if no behaviour of an older release is on. Undefined if it depends on more. */
function byDefault(node: ts.Node): boolean | undefined {
  if (ts.isParenthesizedExpression(node)) return byDefault(node.expression);
  if (ts.isPropertyAccessExpression(node)) return byDefault(node.name);
  if (ts.isIdentifier(node)) return BEHAVIOUR_NAMES.some((name) => name === node.text) ? false : undefined;
  if (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken) {
    const value = byDefault(node.operand);
    return value === undefined ? undefined : !value;
  }
  if (!ts.isBinaryExpression(node)) return undefined;
  const operator = node.operatorToken.getText();
  if (operator !== '&&' && operator !== '||') return undefined;
  const [left, right, decisive] = [byDefault(node.left), byDefault(node.right), operator === '||'];
  if (left === decisive || right === decisive) return decisive;
  return left === right ? left : undefined;
}

function nameOf(node: ts.Node): readonly string[] {
  if (ts.isConstructorDeclaration(node)) return ['constructor'];
  if (!ts.isFunctionLike(node)) return [];
  const name = node.name ?? (ts.isVariableDeclaration(node.parent) ? node.parent.name : undefined);
  return name === undefined ? [] : [name.getText()];
}
