/**
 * `npm run tool -- renew [STEP…]` writes recordings anew. The JSON Schema of scenarios needs no step, because
 * `npm run tool` builds first, and each build writes it.
 */
import { spawnSync } from 'node:child_process';
import { ExitStatus } from '../../../reports/cli/exit-status.ts';
import { print, rowPrinter } from '../print.ts';
import { chosenSteps, STEPS } from './steps.ts';

function printHelp(): void {
  print(
    'Usage: npm run tool -- renew [STEP…]\n\nThe build before the steps writes the schema of scenarios.\n',
  );
  for (const [name, { writes, needs }] of Object.entries(STEPS))
    rowPrinter(-11)([name, needs === undefined ? writes : `${writes} (only if named; needs ${needs})`]);
}

/** A step that fails does not stop the later ones, so that one run shows everything that is left to repair. */
function renew(names: readonly string[]): void {
  const summary: string[] = [];
  for (const [name, { command }] of chosenSteps(names)) {
    const startMs = performance.now();
    const { status } = spawnSync(process.execPath, command(), { stdio: 'inherit' });
    if (status !== 0) process.exitCode = ExitStatus.FAILED;
    summary.push(
      `${status === 0 ? '✔' : '✘'} ${name}: ${Math.round((performance.now() - startMs) / 1000)} s`,
    );
  }
  for (const [name, { needs }] of Object.entries(STEPS))
    if (names.length === 0 && needs !== undefined)
      summary.push(`? ${name}: runs only if named, and needs ${needs}`);
  print(`\n${summary.join('\n')}\nRead \`git diff\` before you commit: a wrong result is recorded too.`);
}

const words = process.argv.slice(2);
const unknown = words.find((word) => !Object.hasOwn(STEPS, word));
if (words.includes('--help')) printHelp();
else if (unknown === undefined) renew(words);
else {
  process.stderr.write(`error: there is no step ${unknown}; expected ${Object.keys(STEPS).join(', ')}\n`);
  process.exitCode = ExitStatus.USAGE;
}
