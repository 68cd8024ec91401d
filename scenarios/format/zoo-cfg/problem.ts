import type { CauseId } from '../../../sim/model/catalogues/causes.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { asJavaReads, hasPlaceholder } from './java-text.ts';
import { failing } from './objections.ts';

/** Line and column count from 1. */
export type Position = Pick<Problem, 'line' | 'column'>;

export const FILE_START: Position = { line: 1, column: 1 };

/** The steps of QuorumPeerConfig.parse, in their order. */
const STEPS = [
  'load',
  'entries',
  'sasl',
  'dataDir',
  'clientPort',
  'secureClientPort',
  'tickTime',
  'sessionTimeouts',
  'dynamicFile',
  'dynamicKeys',
  'members',
  'memberSets',
  'clientAddress',
  'limits',
] as const;

/** A check of QuorumPeerConfig that fails. */
export interface ConfigRefusal {
  readonly step: (typeof STEPS)[number];
  /** For a step that iterates over the entries of a file: the index of the failing entry in Java's order. */
  readonly nth?: number;
  /** What ZooKeeper says, without the outer exceptions. */
  readonly error: string;
}

/**
 * Collects the messages about one file. A problem makes Zabsim refuse the file. A warning marks what ZooKeeper accepts
 * but was probably not intended. A note says where the simulation differs from real servers.
 */
export class ProblemList {
  readonly problems: Problem[] = [];
  readonly warnings: Problem[] = [];
  readonly notes: Problem[] = [];
  readonly refusals: ConfigRefusal[] = [];
  /** The `problems` that a placeholder of a template has caused. */
  readonly ofPlaceholders: Problem[] = [];
  /** The file has one byte for each character, as Java assumes. */
  readonly isLatin: boolean;
  readonly file: string;

  constructor(file: string, isLatin = false) {
    this.isLatin = isLatin;
    this.file = file;
  }

  /** Adds a problem with which ZooKeeper does not start. ZooKeeper's error quotes the file as Java has decoded it. */
  refuse(
    refusal: ConfigRefusal,
    position: Position,
    message: string,
    expected: string,
    suggestion?: string,
  ): Problem {
    this.refusals.push(this.isLatin ? refusal : { ...refusal, error: asJavaReads(refusal.error) });
    return this.problem(position, message, expected, suggestion);
  }

  problem(position: Position, message: string, expected: string, suggestion?: string): Problem {
    const problem = this.#at(position, message, expected, suggestion);
    this.problems.push(problem);
    return problem;
  }

  /** Records that `value` has caused the problem. */
  blame(value: string, problem: Problem): void {
    if (hasPlaceholder(value)) this.ofPlaceholders.push(problem);
  }

  warning(position: Position, message: string, expected: string, suggestion?: string): void {
    this.warnings.push(this.#at(position, message, expected, suggestion));
  }

  /** Adds a warning with a `cause`, under which the catalogue of causes has the harm and the remedy. */
  risk(cause: CauseId, position: Position, message: string, expected: string): void {
    this.warnings.push({ ...this.#at(position, message, expected), cause });
  }

  /** Adds a warning that the line with this `key` keeps a server from running. */
  obstacle(key: string, position: Position, message: string, expected: string, suggestion?: string): void {
    this.warnings.push(failing(key, this.#at(position, message, expected, suggestion)));
  }

  /** `deciding` names the setting if it can change how long clients wait. */
  note(position: Position, message: string, isOfOtherLines = false, deciding?: string): void {
    this.notes.push({
      ...this.#at(position, message, ''),
      ...(isOfOtherLines && { isOfOtherLines }),
      ...(deciding !== undefined && { objection: { outcome: 'notTested', name: deciding } }),
    });
  }

  #at(position: Position, message: string, expected: string, suggestion?: string): Problem {
    return toProblem({ ...position, file: this.file }, message, expected, suggestion);
  }
}

/** The error that ZooKeeper would print: it stops at the first check that fails. */
export function firstError(refusals: readonly ConfigRefusal[]): string | undefined {
  const ranked = refusals.toSorted(
    (a, b) => STEPS.indexOf(a.step) - STEPS.indexOf(b.step) || (a.nth ?? 0) - (b.nth ?? 0),
  );
  return ranked[0]?.error;
}
