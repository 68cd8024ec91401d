import type { Problem } from './problem.ts';

/** The caller has asked for something that cannot be done. The message says what, and what to do instead. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** A scenario file or a profile cannot be read. */
export class BadInput extends Error {
  override readonly name = 'BadInput';
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];

  constructor(problems: readonly Problem[], warnings: readonly Problem[] = []) {
    super('an input file cannot be read');
    this.problems = problems;
    this.warnings = warnings;
  }
}

/** The scenario or the plan can't be read, or the release does not exist. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  readonly problems: readonly Problem[];

  constructor(message: string, problems: readonly Problem[] = []) {
    super(message);
    this.problems = problems;
  }
}
