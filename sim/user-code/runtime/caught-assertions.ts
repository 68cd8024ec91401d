/** Decides what a failed assertion means if something has caught it. api.md has the rule under "Code that dies". */
import { AssertionError } from 'node:assert';
import { basename } from 'node:path';
import { isInLibrary, locationsIn } from './source-locations.ts';

/** The failed assertions of one client. */
export class CaughtAssertions {
  /** The assertions that failed in this turn. They are examined at its end, as a new error has no fields yet. */
  readonly #ofTurn: Error[] = [];
  /** The locations of failed assertions that may validate input, although no `mayCatch` says so. */
  readonly #unstated = new Set<string>();

  add(error: Error): void {
    this.#ofTurn.push(error);
  }

  /** Returns the first assertion of this turn that fails the run. `validations` are the arguments of `mayCatch`. */
  takeFailure(validations: ReadonlySet<string>): Error | undefined {
    for (const error of this.#ofTurn.splice(0)) {
      const [location = 'an unknown place'] = locationsIn(error);
      if ([...validations].some((text) => error.message.includes(text) || isInFile(location, text))) continue;
      if (!(error instanceof AssertionError)) return error;
      // A library may check its arguments with `node:assert`, and its caller may handle that like any other error.
      if (isInLibrary(location)) continue;
      this.#unstated.add(location);
      return error;
    }
    return undefined;
  }

  /** Advice on each such assertion. It leaves out the message, which may differ in each run of a property. */
  get intentAdvice(): readonly string[] {
    return [...this.#unstated].map(
      (location) =>
        `the assertion at ${location} has failed. If it validates input, and your code may catch it, say mayCatch('${basename(fileOf(location))}')`,
    );
  }
}

const isInFile = (location: string, file: string): boolean =>
  `/${fileOf(location).replaceAll('\\', '/')}`.endsWith(`/${file.replace(/^\.?\//, '')}`);

/** A location ends with the numbers of its line and column. */
const fileOf = (location: string): string => location.split(':').slice(0, -2).join(':');
