/** Paths in a form that is the same in every checkout, so that neither the system nor a folder's name decides a run. */
import { isAbsolute, relative, sep } from 'node:path';

/** The text of an uncaught error, with the path of a file error made relative, because the text goes into the trace. */
export function portableErrorText(error: unknown): string {
  const { syscall, path } = (error ?? {}) as NodeJS.ErrnoException;
  if (syscall === undefined || typeof path !== 'string') return String(error);
  const inside = relative('', path).replaceAll(sep, '/');
  return String(error).replace(path, () => (inside.startsWith('..') || isAbsolute(inside) ? path : inside));
}
