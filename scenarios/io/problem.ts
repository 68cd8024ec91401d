import type { CauseId } from '../../sim/model/catalogues/causes.ts';
import type { ProbeKind } from '../../sim/model/catalogues/health-probes.ts';

/**
 * A mistake in a scenario, a zoo.cfg or a myid file. The loader returns these and never throws because of the content
 * of a file.
 */
export interface Problem {
  /** The file that has the mistake. */
  readonly file: string;
  /** The line of the mistake, counted from 1. */
  readonly line: number;
  /** The column of the mistake, counted from 1. */
  readonly column: number;
  /** What is wrong. */
  readonly message: string;
  /** What would be valid there. */
  readonly expected: string;
  /** A likely correction, if there is one. */
  readonly suggestion?: string;
  /** For a risky setting in a `zoo.cfg`: its id in the table of causes, which says what it does and what helps. */
  readonly cause?: CauseId;
  /** Marks a warning that is more than advice, unless its `cause` says so already. A statement accepts its `name`. */
  readonly objection?: Objection;
  /** For a warning `not read`: the part, in the words with which a statement calls it harmless. */
  readonly unread?: string;
  /** Set if the `unread` part is a health probe, the list of `members`, or the `servers` of a further file. */
  readonly unreadKind?: ProbeKind | 'members' | 'servers';
  /** Marks a warning that the simulation assumes something that your files do not say. */
  readonly isAssumption?: true;
  /** Marks a warning that a key, or a line of the `zoo.cfg`, isn't simulated and only affects real servers. */
  readonly isOfOtherLines?: true;
  /**
   * Marks a warning that the servers have different values for a setting that Zabsim simulates. `downtime --to` handles
   * such differences itself.
   */
  readonly isOfUnequalServers?: true;
  /** With `isOfUnequalServers`: the key of that setting in the `zoo.cfg`. */
  readonly setting?: string;
  /** Marks the error that a scenario has more Java processes than one JVM can hold. */
  readonly exceedsJvm?: true;
  /**
   * `clientPort` if no server has a client port, `release` if an image tells no release, or `zooCfg` if a deployment
   * doesn't tell the `zoo.cfg` of its servers.
   */
  readonly lacks?: 'clientPort' | 'release' | 'zooCfg';
}

/** A reason why a configuration fails, or is not shown to work. */
export interface Objection {
  readonly outcome: 'failed' | 'notTested';
  /** The one thing that it is about: a cause, a setting or a defect. */
  readonly name: string;
}

/** With more mistakes than this, a file is not examined to its end. */
export const MAX_MISTAKES = 200;

export function toProblem(
  at: { readonly file: string; readonly line: number; readonly column: number },
  message: string,
  expected: string,
  suggestion?: string,
): Problem {
  const problem = { file: at.file, line: at.line, column: at.column, message, expected };
  return suggestion === undefined ? problem : { ...problem, suggestion };
}

/** Sorts by file, in the order of first appearance, and then by position. */
export function sortProblems(problems: readonly Problem[]): Problem[] {
  const files = [...new Set(problems.map((problem) => problem.file))];
  return problems.toSorted(
    (a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line || a.column - b.column,
  );
}
