/** Judges a table of `downtime`. It measures, so an outage is no objection, but lost writes and gaps are. */
import { type Exceptions, type Review, reviewOf } from '../format/zoo-cfg/objections.ts';
import type { Objection, Problem } from '../io/problem.ts';
import type { Setup } from './plans.ts';
import { neverEnds } from './start.ts';
import type { Row } from './table.ts';

/** All servers get the settings of the first file. A warning about one of these begins with its key. */
const DECIDING_SETTING = /^(tickTime|initLimit|syncLimit|\w+Timeout|fastleader\.\w+|localSessions\w+)\b/;

export function reviewOfTable(
  {
    setup: { failedStart },
    rows,
    warnings,
  }: { readonly setup: Setup; readonly rows: readonly Row[]; readonly warnings: readonly Problem[] },
  exceptions?: Exceptions,
): Review {
  const losses = rows
    .filter(({ figures, real }) => figures.runsWithLostWrites + (real?.runsWithLostWrites ?? 0) > 0)
    .map(({ failure }): Objection => ({ outcome: 'failed', name: failure.id }));
  const start: Objection = { outcome: neverEnds(failedStart) ? 'failed' : 'notTested', name: 'first-start' };
  const unequal = warnings
    .flatMap(
      ({ isOfUnequalServers, message }) => (isOfUnequalServers && DECIDING_SETTING.exec(message)?.[0]) ?? [],
    )
    .map((name): Objection => ({ outcome: 'notTested', name }));
  return reviewOf(warnings, exceptions, [...losses, ...(failedStart ? [start] : []), ...unequal]);
}
