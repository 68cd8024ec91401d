/** Applies edits to a plan that has no document, such as a generated one, or whose document is already compiled. */
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import type { Problem } from '../io/problem.ts';
import { type Edit, releaseOfEdits } from './edits.ts';
import { compileEntries } from './requested-faults.ts';

export type EditedPlan =
  | { readonly ok: true; readonly plan: RunPlan }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** Applies the `release` and `faults` edits. The other kinds need the loader. */
export function editPlan(plan: RunPlan, edits: readonly Edit[]): EditedPlan {
  const release = releaseOfEdits(edits);
  let edited = release === undefined ? plan : { ...plan, release };
  for (const edit of edits) {
    if (edit.kind !== 'faults') continue;
    const read = compileEntries(edit.origin.file, edited, edit.entries);
    if (!read.ok) return read;
    edited = { ...edited, timeline: [...edited.timeline, ...read.faults] };
  }
  return { ok: true, plan: edited };
}
