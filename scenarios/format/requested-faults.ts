import type { YAMLMap } from 'yaml';
import { z } from 'zod';
import type { TimelineEntry } from '../../sim/model/plan/fault-plan.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import { BadInput } from '../io/errors.ts';
import { type Edit, flagOrigin } from './edits.ts';
import { allMistakes } from './hints/all-mistakes.ts';
import { Names } from './names.ts';
import { SourceLocation } from './source-location.ts';
import { readTimeline, timelineEntry } from './timeline.ts';
import type { Problem } from '../io/problem.ts';
import { validate } from './yaml/validate.ts';
import { YamlSource } from './yaml/yaml-source.ts';

type Compiled =
  | { readonly ok: true; readonly faults: readonly TimelineEntry[] }
  | { readonly ok: false; readonly problems: readonly Problem[] };

const requests = z.strictObject({ timeline: z.array(timelineEntry) });

/**
 * Compiles faults that somebody asks for while a run goes on. They are written as in a timeline, but without a time:
 * `crash: leader, restartAfter: 3s`. `file` is the name that error messages give as the source of the text.
 */
export function compileRequestedFaults(file: string, plan: RunPlan, faults: readonly string[]): Compiled {
  const compiled = compileEntries(
    file,
    plan,
    faults.map((fault) => `{ ${NOW}${fault} }`),
  );
  return compiled.ok ? compiled : { ok: false, problems: compiled.problems.map(withoutTime) };
}

const NOW = 'at: 0s, ';

const withoutTime = (problem: Problem): Problem =>
  problem.suggestion === undefined
    ? problem
    : { ...problem, suggestion: problem.suggestion.replace(NOW, '') };

/** The edits for faults that the user typed, as in the viewer's "What if". Throws BadInput for bad YAML. */
export function typedFaultEdits(entries: readonly string[]): readonly Edit[] {
  if (entries.length === 0) return [];
  const source = timelineSource('What if', entries);
  if (Array.isArray(source)) throw new BadInput(source);
  return [{ kind: 'merge', keys: source.portable(source.root as YAMLMap), origin: flagOrigin(source.file) }];
}

function timelineSource(file: string, entries: readonly string[]): YamlSource | Problem[] {
  const timeline = entries.length === 0 ? '[]' : entries.map((text) => `\n  - ${text}`).join('');
  return YamlSource.parse(file, `timeline: ${timeline}\n`);
}

/** Compiles entries such as `{ at: 8s, crash: leader }` for the timeline of a plan. */
export function compileEntries(file: string, plan: RunPlan, texts: readonly string[]): Compiled {
  const source = timelineSource(file, texts);
  if (!(source instanceof YamlSource)) return { ok: false, problems: source };
  const written = validate(source, requests);
  if (Array.isArray(written)) return { ok: false, problems: allMistakes(source, written, requests) };
  const location = new SourceLocation(source, true);
  const names = new Names(
    plan.ensemble.servers,
    new Map(plan.clients.map(({ name }) => [name, [name]])),
    plan.sites?.map(({ name }) => name),
    plan.clients.flatMap(({ name, java }) => (java ? name : [])),
  );
  const compiled = readTimeline(written.timeline, names, plan, location.at('timeline'));
  return location.problems.length > 0
    ? { ok: false, problems: location.problems }
    : { ok: true, faults: compiled };
}
