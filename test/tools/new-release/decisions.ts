/** Reads the decisions on known defects, and checks them against the changed classes and the recorded ranges. */
import { parse } from 'yaml';
import { z } from 'zod';
import type { Defect } from './defects.ts';

export const DECISIONS_FILE = 'test/tools/new-release/decisions.yaml';

const REASONS = z.record(z.string(), z.string().trim().min(1, 'a decision needs a reason'));
const DECISIONS = z.strictObject({ fixed: REASONS.default({}), open: REASONS.default({}) });
const FILE = z.record(z.string().regex(/^\d+\.\d+\.\d+ to \d+\.\d+\.\d+$/), DECISIONS).nullable();

/** The defects that the newer of two releases has fixed, and those that it still has, each with the reason. */
export type Decisions = z.infer<typeof DECISIONS>;

export const NO_DECISIONS: Decisions = { fixed: {}, open: {} };

/** The decisions by their heading, `OLD to NEW`. Throws an error that names the place if the text is malformed. */
export function parseDecisions(text: string): Readonly<Record<string, Decisions>> {
  const { data, error } = FILE.safeParse(parse(text));
  if (error !== undefined) throw new SyntaxError(z.prettifyError(error));
  return data ?? {};
}

interface Versions {
  readonly older: string;
  readonly newer: string;
}

export function decisionOn(issue: string, decisions: Decisions): keyof Decisions | undefined {
  return (['fixed', 'open'] as const).find((kind) => Object.hasOwn(decisions[kind], issue));
}

/** What's wrong with these decisions, as one sentence each. */
export function contradictions(
  decisions: Decisions,
  defects: readonly Defect[],
  { older, newer }: Versions,
): string[] {
  return [...new Set([...Object.keys(decisions.fixed), ...Object.keys(decisions.open)])].flatMap((issue) => {
    const versions = defects.find((defect) => defect.issue === issue)?.versions;
    const isFixed = Object.hasOwn(decisions.fixed, issue);
    if (versions === undefined) return [`${issue} has a decision, but isn't a known defect.`];
    if (!versions.includes(older)) return [`${issue} has a decision, but its ranges don't include ${older}.`];
    if (isFixed && Object.hasOwn(decisions.open, issue))
      return [`${issue} is listed as both fixed and open.`];
    if (isFixed && versions.includes(newer))
      return [`${issue} is decided as fixed, but its ranges include ${newer}.`];
    if (!isFixed && !versions.includes(newer))
      return [`${issue} is decided as open, but its ranges don't include ${newer}.`];
    return [];
  });
}

/**
 * Why a defect of the older release needs a decision, or undefined if it can be carried over unread. `changed` are the
 * classes that differ, and `isEnded` says whether its ranges claim that the newer release has fixed it.
 */
export function whyToDecide(
  classes: readonly string[],
  changed: ReadonlySet<string>,
  isEnded: boolean,
): string | undefined {
  if (classes.length === 0) return 'no known class';
  const touched = classes.filter((name) => changed.has(name));
  if (touched.length > 0) return `changed: ${touched.join(', ')}`;
  return isEnded ? `its range ends, but nothing changed in ${classes.join(', ')}` : undefined;
}
