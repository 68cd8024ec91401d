/** Measures how often a comparison names a winner among equal variants, and whether it finds known differences. */
import { compare, type Comparison } from '../../scenarios/compare/compare.ts';
import { loadText } from '../../scenarios/format/loader.ts';
import { variantEdits } from '../../scenarios/format/variants.ts';
import { BadInput } from '../../scenarios/io/errors.ts';
import { NO_FILES } from '../../scenarios/io/files.ts';
import { print, rowPrinter } from './print.ts';

const scenarioWith = (
  fault: string,
  duration: string,
): string => `ensemble: { servers: 3, tickTime: 500ms, syncLimit: 10 }
clients: { app: { count: 2, session: 10s, does: [{ every: 700ms, from: 2s, set: / }] } }
timeline: [${fault}]
duration: ${duration}
`;

/** With each second value, the cause of a wait or of a latency is a fifth smaller. */
const KNOWN: readonly (readonly [fault: string, key: string, usual: string, smaller: string])[] = [
  ['{ at: 4s, pause: leader }', 'ensemble.syncLimit', '10', '8'],
  ['{ at: 4s, isolate: leader }', 'ensemble.tickTime', '1s', '800ms'],
  ['{ at: 4s, pause: follower }', 'clients.app.session', '10s', '8s'],
  ['{ at: 4s, crash: all, restartAfter: 1s }', 'timeline.0.restartAfter', '8s', '6400ms'],
  ['{ at: 4s, stallDisk: all, for: 1s }', 'timeline.0.for', '4s', '3200ms'],
  ['{ at: 4s, partition: [zk1, zk2, zk3], for: 1s }', 'timeline.0.for', '10s', '8s'],
  ['{ at: 14s, crash: all, restartAfter: 0s }', 'processes.boot', '5s', '4s'],
  ['{ at: 4s, crash: leader }', 'processes.shutdown', '5s', '4s'],
  ['', 'disks.fsync', '20ms', '16ms'],
  ['', 'network.latency', '20ms', '16ms'],
];

function compared(text: string, choices: readonly string[]): Promise<Comparison> {
  const subjects = choices.map((variant) => {
    const loaded = loadText('', text, NO_FILES, variantEdits({ scenario: '', choices: [variant] }, NO_FILES));
    if (!loaded.ok) throw new BadInput(loaded.problems);
    return {
      scenario: '',
      variant,
      choices: [variant],
      name: variant,
      plan: loaded.plan,
      inputs: () => ({}),
      losesWrites: () => false,
    };
  });
  const { signal } = new AbortController();
  return compare(subjects, { isStrict: false, signal, onRun: () => undefined });
}

const printRow = rowPrinter(-44, -8, 9);
for (const [fault, key, ...values] of KNOWN) {
  const choices = values.map((value) => `${key}=${value}`);
  const { shown, seeds } = await compared(scenarioWith(fault, '25s'), choices);
  const isFound = shown.some(({ better }) => better.variant === choices[1]);
  printRow([`${key}=${values.join()}`, isFound ? 'found' : 'missed', `${seeds.count} seeds`]);
}

// The two clients are equal but for their names, from which their random numbers follow.
const COMPARISONS = 100;
let [winners, differing] = [0, 0];
for (let index = 0; index < COMPARISONS; index++) {
  const fault = `{ at: ${2500 + 7 * index}ms, ${index % 2 === 0 ? 'crash' : 'restart'}: leader }`;
  const choices = ['a', 'b'].map(
    (name) => `clients={ ${name}${index}: { count: 2, does: [{ every: 300ms, from: 2s, set: / }] } }`,
  );
  const { contenders, cells } = await compared(scenarioWith(fault, '7s'), choices);
  if (contenders.length === 1) winners++;
  if (cells[0]?.worst?.fingerprint !== cells[1]?.worst?.fingerprint) differing++;
}
print(
  `${winners} of ${COMPARISONS} comparisons of equal variants have named a winner; ${differing} had other runs.`,
);
