/** What the reader of shell scripts asks of its surroundings, and how it gives up. Nothing is ever executed. */

/** A script has syntax, a program or a value that is on no list of the reader. */
export class NotUnderstood extends Error {}

export function notUnderstood(): never {
  throw new NotUnderstood();
}

/** Returns undefined if `read` gives up. */
export function ifUnderstood<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof NotUnderstood) return undefined;
    throw error;
  }
}

/** A text that the files do not tell has the form `${NAME}`. A script may pass it on, but decide nothing by it. */
export const UNKNOWN = '${…}';
/** The value that a variable has from the image, if any. Unlike `${NAME}`, it is no variable for a further shell. */
export const inherited = (name: string): string => `\${${name}…}`;
export const known = (text: string): string => (text.includes('${') ? notUnderstood() : text);

export type Variables = ReadonlyMap<string, string>;

export interface Ended {
  readonly status: number;
  readonly output: string;
  /** What it has written to the standard error. */
  readonly errors?: string;
}

export const ended = (succeeds: boolean, output = ''): Ended => ({ status: succeeds ? 0 : 1, output });

/** Whether `sh` is dash or bash depends on the image, so it has only what both do alike. */
export type Dialect = 'sh' | 'bash';

export interface Call {
  readonly args: readonly string[];
  readonly input: string;
  readonly variables: Variables;
  /** The shell that makes the call, if any. */
  readonly dialect?: Dialect;
}

/** A container, as a probe or a start script sees it. Each function may throw NotUnderstood. */
export interface System {
  readonly hostname: string | undefined;
  readonly files: ReadonlyMap<string, { readonly text: string }>;
  /** Answers for the programs that the reader does not have itself. With `run`, a program calls another one. */
  readonly program: (name: string, call: Call, run: (call: Call) => Ended) => Ended;
  readonly hasFile: (path: string) => boolean;
  readonly write: (path: string, text: string) => void;
  /** Whether a search with this pattern ends as in the real container, whose programs may print more. */
  readonly canSearch: (pattern: RegExp) => boolean;
}
