import { checkRealPlan, withRealRounds } from '../../../../scenarios/addons/java/downtime/real-rows.ts';
import { type LoadedSetup, loadSetup } from '../../../../scenarios/downtime/setup.ts';
import type { Row } from '../../../../scenarios/downtime/table.ts';
import { toProblem } from '../../../../scenarios/io/problem.ts';
import { USUAL_CPU } from '../../../../sim/model/plan/plan-defaults.ts';
import { duration } from '../../../../sim/kernel/numbers.ts';
import type { CommandLineDeps } from '../../../cli/deps.ts';
import {
  checkPage,
  type DowntimeFlags,
  loadStarted,
  positionText,
  refuseCredentials,
  openPrinter,
  reportTable,
  simulateRows,
  unlessStopped,
} from '../../../cli/downtime.ts';
import type { ExitStatus } from '../../../cli/exit-status.ts';
import { showProgress } from '../../../cli/progress.ts';
import { type RealOptions, withServers } from './servers.ts';

/** Real servers have no CPU limit, so the simulated ones that they're compared with get none either. */
function withoutCpuLimit(loaded: LoadedSetup, file: string): LoadedSetup {
  const { setup, warnings } = loaded;
  if (setup.plan.cpu?.cores === USUAL_CPU.cores) return loaded;
  const warning = toProblem(
    { file, line: 0, column: 0 },
    "with --real, the runs don't have the containers' CPU limit",
    '',
  );
  return {
    ...loaded,
    setup: { ...setup, plan: { ...setup.plan, cpu: USUAL_CPU } },
    warnings: [...warnings, warning],
  };
}

/** `zabsim downtime --real`: the table of `downtime`, with the times of real servers below each row. */
export async function showRealDowntime(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags & RealOptions,
): Promise<ExitStatus> {
  checkPage(options);
  refuseCredentials(options);
  // A mistake in the input is reported before Java is looked for.
  loadSetup(file, options, await deps.inputFiles());
  const { seeds, rounds = 1 } = options;
  const signal = deps.interruptSignal();
  return withServers(deps, options, async (servers) => {
    const started = await loadStarted(deps, file, { ...options, release: servers.simulatedRelease });
    const loaded = withoutCpuLimit(started, file);
    const { setup } = loaded;
    checkRealPlan(setup.plan, servers);
    const progress = showProgress(deps);
    const rows: Row[] = [];
    const table = { file, ...loaded, seeds, rows, realRelease: servers.release };
    const printer = openPrinter(deps, options);
    try {
      for (const row of await simulateRows(deps, loaded, options)) {
        const onProgress = (round: number, atMs: number): void =>
          progress.update(
            () =>
              `${positionText(loaded, row.failure)}  round ${round} of ${rounds} on ZooKeeper ${servers.release}  ${duration(Math.min(atMs, row.plan.durationMs))} of ${duration(row.plan.durationMs)}`,
          );
        const measure = () => withRealRounds(setup, row, { seeds, rounds }, { servers, signal, onProgress });
        const measured = await unlessStopped(deps, measure);
        if (measured === undefined) break;
        rows.push(measured);
        progress.clear();
        printer?.figures(table);
      }
    } finally {
      progress.clear();
    }
    return reportTable(deps, table, options, printer);
  });
}
