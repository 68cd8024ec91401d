/**
 * In a clone whose `protocol/` differs from that of its origin, `npm run build` fills this module in, and puts a probe
 * before each changed statement. In all other builds it is empty.
 */

/**
 * The files that differ, such as `protocol/quorum.ts`, and their changed statements, such as `protocol/quorum.ts:35`.
 */
export const CHANGED: string[] = [];

/** The probes add their statements here. */
export const executed = new Set<string>();
