/**
 * Sends a scenario through the loader again after `--config` has moved it, because much of what the loader checks
 * depends on the ensemble. For example, the new servers may grant another session timeout, or refuse nodes with a TTL.
 */
import { differenceBy, uniqBy } from 'es-toolkit/array';
import { isHandWritten, type RunPlan } from '../../../sim/model/plan/plan.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { type LoadedScenario, type LoadResult, refuse } from '../load-result.ts';
import { writeScenario } from '../scenario.ts';

type Load = (text: string) => LoadResult;

/** The scenario and the zoo.cfg, as the user named them. */
type Paths = Readonly<Record<'name' | 'config', string>>;

/** An error or warning from reloading a plan as YAML. `text` is the YAML line that caused it. */
type Finding = Problem & { readonly text: string };

/** Adds the errors and warnings that only the new ensemble causes, and drops the warnings about the old one. */
export function rechecked(
  own: RunPlan,
  moved: LoadedScenario,
  { name, config }: Paths,
  load: Load,
): LoadResult {
  const after = findingsIn(moved.plan, load);
  // With nothing to add or drop, loading the scenario on its own servers would be wasted.
  if (after.errors.length + after.warnings.length + moved.warnings.length === 0) return moved;
  const before = findingsIn(own, load);
  const blamed = ({ text, message, expected }: Finding): Problem =>
    toProblem({ file: config, line: 0, column: 0 }, `${name} has \`${text}\`: ${message}`, expected);
  const errors = onlyIn(after.errors, before.errors).map(blamed);
  if (errors.length > 0) return refuse(errors, moved.warnings);
  const kept = differenceBy(moved.warnings, onlyIn(before.warnings, after.warnings), messageOf);
  const added = onlyIn(after.warnings, [...before.warnings, ...kept]).map(blamed);
  return { ...moved, warnings: [...kept, ...added] };
}

const messageOf = ({ message }: Problem): string => message;

const onlyIn = (some: readonly Finding[], others: readonly Problem[]): readonly Finding[] =>
  uniqBy(differenceBy(some, others, messageOf), messageOf);

/** What the loader finds in a plan. It leaves out warnings about `ensemble`, because the zoo.cfg has its own review. */
function findingsIn(plan: RunPlan, load: Load): Record<'errors' | 'warnings', readonly Finding[]> {
  const text = writeScenario({ ...plan, tape: undefined }, '', isHandWritten(plan) ? 'byHand' : 'full');
  const lines = text.split('\n');
  const quoted = (problem: Problem): Finding => ({
    ...problem,
    text: (lines[problem.line - 1] ?? '').trim().replace(/^- /, ''),
  });
  const sectionOf = ({ line }: Problem) => lines.slice(0, line).findLast((one) => /^\w/.test(one));
  const loaded = load(text);
  return {
    errors: loaded.ok ? [] : loaded.problems.map(quoted),
    warnings: (loaded.warnings ?? []).filter((one) => sectionOf(one) !== 'ensemble:').map(quoted),
  };
}
