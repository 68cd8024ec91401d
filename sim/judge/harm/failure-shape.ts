import type { Violation } from '../checkers/rule.ts';

/**
 * The shape of a failure: the broken promise, the violated rule, and its traits, which are the facts that tell defects
 * apart. For example: `atomicity/wrong-reply(difference=stat-field(field=version))`.
 *
 * Failures of the same shape count as the same defect. Two defects may share a shape, and then the second one is found
 * once the first one is repaired. Journals contain shapes, so their form must not change.
 */
export const failureShape = (promise: string, violation: Violation): string =>
  `${promise}/${violationShape(violation)}`;

/** Formats a rule as `id(a, b=value)`. The traits are sorted by name, and a true one appears as its name alone. */
function violationShape({ rule, facts }: Violation): string {
  const texts = Object.entries(rule.traits(facts))
    .filter(([, value]) => value !== undefined && value !== false)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) =>
      value === true ? name : `${name}=${typeof value === 'object' ? violationShape(value) : String(value)}`,
    );
  return texts.length === 0 ? rule.id : `${rule.id}(${texts.join(', ')})`;
}
