/** `zabsim downtime --vary`: each usual failure is a scenario, which all variants meet. */
import { loadSetup } from '../../scenarios/downtime/setup.ts';
import { withStart } from '../../scenarios/downtime/start.ts';
import type { Subject } from '../../scenarios/compare/compare.ts';
import { isAtElection } from '../../scenarios/downtime/failures.ts';
import { planOf } from '../../scenarios/downtime/plans.ts';
import { generatedInputs } from '../../scenarios/explain/replay/token-plan.ts';
import { combinations } from '../../scenarios/format/variants.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { eachOnce } from '../../scenarios/load/sources.ts';
import { isGreen } from '../../scenarios/series/green.ts';
import { reviewOfTable } from '../../scenarios/downtime/review.ts';
import { reviewText } from '../text/commands/check-text.ts';
import { failureName } from '../text/commands/downtime-text.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import { compareVariants, variantTitle } from './compare.ts';
import { createFile } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import type { DowntimeFlags } from './downtime.ts';
import { ExitStatus } from './exit-status.ts';

const ZOO_CFG = 'ensemble.config=';
/** These keys are decided by `downtime` itself. */
const OWN_KEYS = /^(clients|timeline|duration|settling|expect|firstLeader)\b/;
/** The runs last twice as long as the service usually needs, so that a slow return is not taken for none. */
const PATIENCE = 2;

export async function compareDowntime(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags,
): Promise<ExitStatus> {
  const { vary = [], report: path, exceptions, strict } = options;
  const own = vary.find((text) => OWN_KEYS.test(text));
  if (own !== undefined)
    throw new UsageError(
      `--vary ${own}: \`downtime\` makes its own clients and faults; vary those with \`run\``,
    );
  const variants = [];
  for (const all of combinations(vary)) {
    const other = all.find((choice) => choice.startsWith(ZOO_CFG));
    const choices = all.filter((choice) => choice !== other);
    const loaded = loadSetup(
      other?.slice(ZOO_CFG.length) ?? file,
      { ...options, choices },
      await deps.inputFiles(),
    );
    variants.push({
      ...loaded,
      all,
      setup: await withStart(loaded.setup, '1', { signal: deps.interruptSignal() }),
    });
  }
  if (variants.length < 2)
    throw new UsageError('--vary needs two values or more, such as ensemble.syncLimit=2,5');
  const warnings = eachOnce(variants.flatMap((variant) => variant.warnings));
  const reviews = variants.map(({ setup }) => reviewOfTable({ setup, rows: [], warnings }, exceptions));
  const red = reviews.find((review) => !isGreen(review, strict));
  deps.stderr.write(problemsText(warnings, 'warning', red?.reasons));
  // A failed disk at an election may stop the service for minutes, in which servers vote without a pause.
  const subjects = variants.flatMap(({ all, setup, failures }) =>
    failures
      .filter((failure) => !isAtElection(failure))
      .map((failure): Subject => {
        const plan = planOf(setup, failure, PATIENCE);
        const scenario = failure.id.endsWith('ority-lost')
          ? `${failure.struck.length} voters lost`
          : failureName(failure, setup);
        return {
          scenario,
          variant: variantTitle(all),
          choices: all,
          name: failure.id,
          plan,
          inputs: () => generatedInputs(plan),
        };
      }),
  );
  const reports =
    path === undefined ? [] : [{ format: 'html', file: createFile({ kind: 'html', path }) } as const];
  const status = await compareVariants(deps, subjects, reports, {
    ...options,
    command: 'zabsim downtime',
    fails: ({ harm }) => harm === 'dataLost',
  });
  if (red === undefined || status === ExitStatus.INTERRUPTED) return status;
  deps.stderr.write(reviewText(file, red, options));
  return ExitStatus.FAILED;
}
