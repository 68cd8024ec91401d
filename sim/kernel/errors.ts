/** JavaScript can throw any value, not only an `Error`. */
export const asError = (thrown: unknown): Error =>
  thrown instanceof Error ? thrown : new Error(String(thrown));

export const messageOf = (thrown: unknown): string => asError(thrown).message;

/** Returns `fallback` if `read` throws. This is for an error whose cause does not matter, as in a search. */
export function orElse<Value>(fallback: Value, read: () => Value): Value {
  try {
    return read();
  } catch {
    return fallback;
  }
}

/** Runs a step and ignores its error, which would not matter to the user or would hide an earlier error. */
export const ifPossible = (step: () => unknown): void => void orElse(undefined, step);

/** Undefined if the text is not JSON. */
export const jsonIn = (text: string, reviver?: (key: string, value: unknown) => unknown): unknown =>
  orElse<unknown>(undefined, () => JSON.parse(text, reviver));
