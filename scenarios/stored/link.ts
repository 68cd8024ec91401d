/** The fields of a link to the page. zod/mini keeps the script small for which the first frame waits. */
import * as z from 'zod/mini';
import { currentRelease } from './names.ts';

const field = z.optional(z.string());

const link = z.object({
  scenario: z.string(),
  seed: z._default(z.string(), '1'),
  release: z.optional(z.string().check(z.overwrite(currentRelease))),
  /** The release of a scenario that names none. */
  default: field,
  strict: field,
  edited: field,
  t: field,
  axis: field,
  visible: field,
  file: field,
});

/** Undefined if the link names no run. */
export function linkFieldsIn(stored: URLSearchParams): z.output<typeof link> | undefined {
  // The pages of Zabsim 0.7.0 wrote no `default`, but always a seed, which a link that is written by hand may lack.
  const implied = stored.has('seed') && { default: currentRelease() };
  return link.safeParse({ ...implied, ...Object.fromEntries(stored) }).data;
}
