import { WriteStream } from 'node:tty';
import type { ColorSupportLevel } from 'chalk';
import { FILES } from '../../scenarios/io/node-files.ts';
import { annotations, jobSummary, type JobReport } from '../formats/github.ts';
import { createPalette, type TextStyle } from '../text/layout/colours.ts';
import type { TableStyle } from '../text/layout/table.ts';
import { pathInCheckout, realFolder, topOfCheckout } from '../../scenarios/io/checkout.ts';
import { CannotWrite } from '../../scenarios/io/whole-file.ts';
import type { CommandLineDeps, Terminal } from './deps.ts';

/** The width of text for a terminal that does not tell its own. */
const DEFAULT_COLUMNS = 100;

/** The levels of chalk, by the bits of a colour. */
const LEVELS: Readonly<Record<number, ColorSupportLevel>> = { 4: 1, 8: 2, 24: 3 };

/** Node reads FORCE_COLOR, NO_COLOR and the variables of terminals. A pipe gets colours only by force. */
export function colourLevel(env: Terminal['env'], isTty: boolean): ColorSupportLevel {
  const { FORCE_COLOR } = env;
  if (FORCE_COLOR === undefined && !isTty) return 0;
  return LEVELS[WriteStream.prototype.getColorDepth(FORCE_COLOR === undefined ? env : { FORCE_COLOR })] ?? 0;
}

/** The style of text on standard output. */
export const textStyle = ({ stdout, env }: Terminal): TextStyle => ({
  columns: stdout.columns ?? DEFAULT_COLUMNS,
  palette: createPalette(colourLevel(env, stdout.isTty)),
});

/**
 * The style of text on standard error. With `--json` only the results go to standard output, so the text that
 * `--verbose` or `--timeline` asks for goes there instead.
 */
export const stderrStyle = (terminal: Terminal): TextStyle =>
  textStyle({ ...terminal, stdout: terminal.stderr });

/** The style of tables on standard output. If it is piped, no row is wrapped. */
export const tableStyle = (terminal: Terminal): TableStyle => ({
  ...textStyle(terminal),
  columns: terminal.stdout.columns,
});

/**
 * In a GitHub workflow, writes annotations and adds to the summary of the job. Annotations go to standard
 * error, which GitHub reads as well, so that standard output has only the report.
 */
export function writeForGithub(
  deps: Pick<CommandLineDeps, 'env' | 'stderr' | 'interruptSignal'>,
  report: JobReport,
): void {
  const { env, stderr } = deps;
  if (env.GITHUB_ACTIONS === undefined) return;
  const pathOf = (file: string): string =>
    pathInCheckout(file, env.GITHUB_WORKSPACE ?? topOfCheckout(realFolder('.')));
  for (const line of annotations(report, pathOf)) stderr.write(`${line}\n`);
  const path = env.GITHUB_STEP_SUMMARY ?? '';
  if (path === '') return;
  try {
    // Other commands of the same step write to this file too.
    const file = FILES.open(path, 'append');
    file.write(jobSummary(report));
    file.close();
  } catch (error) {
    // A container may have the variables of the job without its files, and the user has not asked for a summary.
    if (!(error instanceof CannotWrite && error.isForbidden)) throw error;
    stderr.write(`warning: the job gets no summary: ${error.message}\n`);
  }
}
