import type { Problem } from '../io/problem.ts';
import type { Path, YamlSource } from './yaml/yaml-source.ts';

/** What is wrong with a scenario beyond its shape: names, times and combinations. */
interface Findings {
  /** A person wrote the file. It only counts as generated because its wrong parts were removed. */
  readonly isPartial?: boolean;
  readonly problems: Problem[];
  readonly warnings: Problem[];
}

/**
 * A location in a scenario file, from the file as a whole down to a single value. The code that reads a value reports
 * its problems to the value's location.
 */
export class SourceLocation implements Findings {
  readonly problems: Problem[];
  readonly warnings: Problem[];
  readonly #file: YamlSource;
  readonly isGenerated: boolean;
  readonly isPartial: boolean;
  readonly #path: Path;

  /** `isGenerated`: no person wrote the file. `findings`: where problems and warnings are collected. */
  constructor(
    file: YamlSource,
    isGenerated: boolean,
    path: Path = [],
    findings: Findings = { problems: [], warnings: [] },
  ) {
    this.#file = file;
    this.isGenerated = isGenerated;
    this.#path = path;
    this.problems = findings.problems;
    this.warnings = findings.warnings;
    this.isPartial = findings.isPartial === true;
  }

  at(...steps: Path): SourceLocation {
    return new SourceLocation(this.#file, this.isGenerated, [...this.#path, ...steps], this);
  }

  /** Returns the same location, but drops all that is reported to it. This is for values that are read again later. */
  muted(): SourceLocation {
    return new SourceLocation(this.#file, this.isGenerated, this.#path);
  }

  /** `file:line:column`. */
  get source(): string {
    return this.#file.source(this.#path);
  }

  /** The value is wrong. */
  problem(message: string, expected: string, suggestion?: string): void {
    this.problems.push(this.#file.problem(this.#path, message, expected, suggestion));
  }

  /** The key is wrong. */
  keyProblem(message: string, expected: string, suggestion?: string): void {
    this.problems.push(this.#file.keyProblem(this.#path, message, expected, suggestion));
  }

  /** Like `keyProblem`, with fields by which a caller recognizes the problem. */
  markedKeyProblem(message: string, expected: string, marks: Partial<Problem>): void {
    this.problems.push(Object.assign(this.#file.keyProblem(this.#path, message, expected), marks));
  }

  /** The value has no effect. That is a mistake if a person wrote it; generated files may have such values. */
  pointless(message: string, expected: string): void {
    if (!this.isGenerated) this.problem(message, expected);
  }

  /** Like `pointless`, for a value that has no effect even with the parts that were removed from the file. */
  pointlessAnyway(message: string, expected: string): void {
    if (!this.isGenerated || this.isPartial) this.problem(message, expected);
  }

  /** Like `pointless`, but for the key. */
  pointlessKey(message: string, expected: string): void {
    if (!this.isGenerated) this.keyProblem(message, expected);
  }

  /** Warns that the value has no effect. It is not refused, because an earlier Zabsim accepted such files. */
  needless(message: string, expected: string): void {
    if (!this.isGenerated) this.warning(message, expected);
  }

  /** Like `needless`, but for the key. */
  needlessKey(message: string, expected: string): void {
    if (!this.isGenerated) this.warnings.push(this.#file.keyProblem(this.#path, message, expected));
  }

  /** Warns that only `--real` applies this key. */
  onlyForRealServers(message: string): void {
    if (this.isGenerated) return;
    const warning = this.#file.keyProblem(this.#path, message, '--real');
    this.warnings.push({ ...warning, isOfOtherLines: true });
  }

  warning(message: string, expected: string, suggestion?: string): void {
    this.warnings.push(this.#file.problem(this.#path, message, expected, suggestion));
  }
}
