/** `zabsim downtime --vary`: each usual failure is a scenario, which all variants meet. */
import type { Subject } from '../../scenarios/compare/cell.ts';
import { isOfVoters } from '../../scenarios/downtime/failures.ts';
import { refusalIn, reviewOfTable } from '../../scenarios/downtime/review.ts';
import { type LoadedSetup, loadSetup } from '../../scenarios/downtime/setup.ts';
import { sharedFailures, type VariantFailure } from '../../scenarios/downtime/shared-failures.ts';
import { generatedInputs } from '../../scenarios/explain/replay/token-plan.ts';
import { combinations } from '../../scenarios/format/variants.ts';
import { UsageError } from '../../scenarios/io/errors.ts';
import { eachOnce } from '../../scenarios/load/sources.ts';
import { listed } from '../../sim/kernel/numbers.ts';
import { reviewText } from '../text/commands/check-text.ts';
import { failureTitle, seconds } from '../text/downtime/failure-titles.ts';
import { warningText } from '../text/downtime/downtime-verdict.ts';
import { problemsText } from '../text/commands/problem-text.ts';
import { compareVariants, variantTitle } from './compare.ts';
import { createFile } from './created-files.ts';
import type { CommandLineDeps } from './deps.ts';
import type { DowntimeFlags } from './downtime.ts';
import type { ExitStatus } from './exit-status.ts';

const ZOO_CFG = 'ensemble.config=';
/** These keys are decided by `downtime` itself. */
const OWN_KEYS = /^(clients|timeline|duration|settling|expect|firstLeader)\b/;

type Variant = LoadedSetup & { readonly choices: readonly string[] };

/** `withStart` adds to a variant how the first start of its pods goes. */
export async function compareDowntime(
  deps: CommandLineDeps,
  file: string,
  options: DowntimeFlags,
  withStart: (loaded: LoadedSetup) => Promise<LoadedSetup>,
): Promise<ExitStatus> {
  const { vary = [], report: path, exceptions } = options;
  checkVaried(vary);
  const variants: Variant[] = [];
  for (const all of combinations(vary)) {
    const other = all.find((choice) => choice.startsWith(ZOO_CFG));
    const choices = all.filter((choice) => choice !== other);
    const loaded = loadSetup(
      other?.slice(ZOO_CFG.length) ?? file,
      { ...options, choices },
      await deps.inputFiles(),
    );
    variants.push({ ...(await withStart(withOwnWarnings(loaded))), choices: all });
  }
  if (variants.length < 2)
    throw new UsageError('--vary needs two values or more, such as ensemble.syncLimit=2,5');
  const warnings = eachOnce(variants.flatMap((variant) => variant.warnings));
  const setup = variants.find((variant) => variant.setup.failedStart)?.setup ?? {};
  const review = reviewOfTable({ setup, rows: [], warnings }, exceptions);
  deps.stderr.write(problemsText(warnings, 'warning', review.reasons));
  const failures = sharedFailures(variants);
  const subjects = failures.flatMap((shared) =>
    shared.map((one) => subjectOf(one, titleOf(shared), options)),
  );
  const partial = failures.filter(({ length }) => length < variants.length).map(titleOf);
  const reports =
    path === undefined ? [] : [{ format: 'html', file: createFile({ kind: 'html', path }) } as const];
  const status = await compareVariants(deps, subjects, reports, {
    ...options,
    command: 'zabsim downtime',
    causes: false,
    warnings: warnings.map(warningText),
    notes: [
      'All variants get the same clients and faults. The waits include the fault itself.',
      ...(partial.length === 0 ? [] : [`Not every variant can have these failures: ${listed(partial)}.`]),
    ],
  });
  deps.stderr.write(reviewText(file, review, options));
  return status;
}

function checkVaried(vary: readonly string[]): void {
  const own = vary.find((text) => OWN_KEYS.test(text));
  if (own !== undefined)
    throw new UsageError(
      `--vary ${own}: \`downtime\` makes its own clients and faults; vary those with \`run\``,
    );
}

/** A variant that turns forceSync back on doesn't inherit the file's warning about forceSync=no. */
const withOwnWarnings = (loaded: LoadedSetup): LoadedSetup => ({
  ...loaded,
  warnings: loaded.warnings.filter(
    ({ cause }) => cause !== 'noFsync' || !loaded.setup.plan.ensemble.forceSync,
  ),
});

/** The title has to fit all variants, so it doesn't say how many voters there are. */
function titleOf([first]: readonly VariantFailure<Variant>[]): string {
  if (first === undefined) return '';
  const { failure, variant } = first;
  if (!isOfVoters(failure)) return failureTitle(failure, variant.setup);
  return `${failure.struck.length} voters lost${failure.forMs === undefined ? '' : ` for ${seconds(failure.forMs)}`}`;
}

function subjectOf(
  { variant, failure, plan }: VariantFailure<Variant>,
  scenario: string,
  { exceptions, strict }: DowntimeFlags,
): Subject {
  const isAccepted = exceptions?.accepts?.includes(failure.id) === true;
  return {
    scenario,
    variant: variantTitle(variant.choices),
    choices: variant.choices,
    name: failure.id,
    plan,
    inputs: () => generatedInputs(plan),
    losesWrites: ({ harm }) => harm === 'dataLost' && !isAccepted,
    objection: refusalIn(reviewOfTable({ ...variant, rows: [] }, exceptions), strict),
  };
}
