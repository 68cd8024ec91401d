/** Why a campaign does not take a branch, or why a pair does not meet: `reasons.yaml`. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import type { Branch } from './branches.ts';
import type { LocatedBranch } from './files.ts';
import { pairOf } from './pairs.ts';

/** README.md explains them. */
export const KINDS = ['old release', 'guard', 'not drawn', 'rare'] as const;

const reason = z.strictObject({
  kind: z.enum(KINDS),
  why: z.string(),
  /** By file: `*`, a function, or `function: beginning of the condition → outcome`. */
  branches: z.record(z.string(), z.array(z.string())).default({}),
  pairs: z.strictObject({ visitors: z.array(z.string()), phases: z.array(z.string()) }).optional(),
});
export type Reason = z.output<typeof reason>;

export const readReasons = (path: string): readonly Reason[] =>
  z.array(reason).parse(parse(readFileSync(path, 'utf8')));

const OLD_RELEASE: Reason = {
  kind: 'old release',
  why: 'The condition asks for a behaviour of an older release.',
  branches: {},
};

/** A branch as the list names it. */
export const textOf = ({ functions, code, outcome }: Branch): string =>
  `${functions.at(-1) ?? ''}: ${code} → ${outcome}`;

function names(entry: string, { functions, code, outcome }: Branch): boolean {
  const [, name = entry, beginning, wanted] = /^(\S+): (.*) → (\w+)$/.exec(entry) ?? [];
  if (beginning === undefined) return name === '*' || functions.includes(name);
  return functions.includes(name) && code.startsWith(beginning) && outcome === wanted;
}

/** Of a branch that was not taken. If its decision was never made, it has the reason of the branch around it. */
export function reasonOf(reasons: readonly Reason[], file: string, branch: Branch): Reason | undefined {
  const inherited = branch.inside?.times === 0 ? reasonOf(reasons, file, branch.inside) : undefined;
  if (branch.needsOldRelease) return OLD_RELEASE;
  return inherited ?? reasons.find(({ branches }) => branches[file]?.some((entry) => names(entry, branch)));
}

export const pairsOf = ({ pairs }: Reason): readonly string[] =>
  pairs?.visitors.flatMap((visitor) => pairs.phases.map((phase) => pairOf(visitor, phase))) ?? [];

/** The entries that name none of these branches, as `file: entry`. */
export const entriesWithout = (
  reasons: readonly Reason[],
  branches: readonly LocatedBranch[],
): readonly string[] =>
  reasons.flatMap((one) =>
    Object.entries(one.branches).flatMap(([file, entries]) =>
      entries
        .filter((entry) => !branches.some((branch) => branch.file === file && names(entry, branch)))
        .map((entry) => `${file}: ${entry}`),
    ),
  );
