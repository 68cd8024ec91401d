/** The lines that `zabsim run --watch` prints before and after each round of runs. */
import { counted, cutList, grouped } from '../../../sim/kernel/numbers.ts';
import type { Palette } from '../layout/colours.ts';
import { printable } from '../layout/display-width.ts';

/** A scenario is `due` until it has run with its current files, and `broken` if they don't load. */
export type ScenarioState = 'due' | 'broken' | 'failed' | 'passed';

export interface Changes {
  /** The inputs of scenarios. */
  readonly changed: readonly string[];
  /** These two list files in the watched folders and wildcards. */
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

const MAX_NAMES = 3;

const named = (names: readonly string[]): string => printable(cutList(names, MAX_NAMES));

/** `── changed zoo.cfg; added b.yaml` */
export function changesText(changes: Changes, hasCancelled: boolean, { strong }: Palette): string {
  const parts = (['changed', 'added', 'removed'] as const).flatMap((kind) =>
    changes[kind].length === 0 ? [] : `${kind} ${named(changes[kind])}`,
  );
  const cancelled = hasCancelled ? ' (the unfinished runs are cancelled)' : '';
  return `\n${strong(`── ${parts.join('; ') || 'changed the folder'}${cancelled}`)}\n`;
}

const LABELS = { broken: 'with errors', failed: 'failed', due: 'not run', passed: 'passed' } as const;

/** `Watching 3 scenarios: 1 failed (a.yaml), 2 passed` */
export function statesText(
  scenarios: readonly { readonly name: string; readonly state: ScenarioState }[],
): string {
  const parts = Object.entries(LABELS).flatMap(([state, label]) => {
    const names = scenarios.filter((one) => one.state === state).map(({ name }) => name);
    if (names.length === 0) return [];
    return `${grouped(names.length)} ${label}${state === 'passed' ? '' : ` (${named(names)})`}`;
  });
  return parts.length === 0
    ? 'No scenarios'
    : `Watching ${counted(scenarios.length, 'scenario')}: ${parts.join(', ')}`;
}

export const comparisonStateText = (hasPassed: boolean): string =>
  `The comparison ${hasPassed ? 'passed' : 'failed'}`;

export function waitingText(states: string, hasPassed: boolean, { good, bad, faint }: Palette): string {
  const state = hasPassed ? good(`✔ ${states}.`) : bad(`✘ ${states}.`);
  return `\n${state} ${faint('Waiting for changes; Ctrl-C quits.')}\n`;
}
