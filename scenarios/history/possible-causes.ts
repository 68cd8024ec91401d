/**
 * Which defects can cause which failure. Repairing any defect may shift the timing of a seed, so that a fault misses
 * its moment and the run keeps its promises. Such a run alone does not show that the defect was a cause.
 */

/**
 * `delay`: something takes longer. `standstill`: servers may never find each other. `refusal`: a server does not start.
 * `answers`: clients get wrong answers or events, or none, while the servers agree on their data. `any`: all that, and
 * damage to the data.
 */
type Harm = 'delay' | 'standstill' | 'refusal' | 'answers' | 'any';

const zookeeper = (...numbers: readonly number[]): string[] => numbers.map((number) => `ZOOKEEPER-${number}`);

/** A defect that is not listed may do any harm. */
const ISSUES: Readonly<Record<Exclude<Harm, 'any'>, readonly string[]>> = {
  delay: ['ZABSIM-38', ...zookeeper(1413, 2678, 3188, 3756)],
  standstill: [
    'ZABSIM-2',
    'ZABSIM-22',
    'ZABSIM-26',
    'ZABSIM-28',
    'ZABSIM-32',
    ...zookeeper(1506, 2164, 3320, 3991, 4728),
  ],
  refusal: ['ZABSIM-24', ...zookeeper(1653, 2332)],
  answers: [
    'ZABSIM-5',
    'ZABSIM-8',
    'ZABSIM-11',
    'ZABSIM-29',
    'ZABSIM-34',
    'ZABSIM-35',
    ...zookeeper(710, 1366, 1392, 1412, 1667, 1675, 2590, 2886, 3253, 3593),
    ...zookeeper(4466, 4471, 4472, 4508, 4799, 4921),
  ],
};

const harmOf = (issue: string): Harm =>
  (['delay', 'standstill', 'refusal', 'answers'] as const).find((harm) => ISSUES[harm].includes(issue)) ??
  'any';

/** The kinds of harm that can break a promise, apart from `any`. */
function harmsThatBreak(promise: string): readonly Harm[] {
  switch (promise) {
    case 'one-leader-per-epoch':
    case 'quorum-commits':
    case 'committed-logs-agree':
    case 'nothing-committed-lost':
      return [];
    case 'crash-recovery':
      return ['refusal'];
    case 'atomicity':
    case 'linearizable-writes':
    case 'session-reads':
    case 'synced-reads':
    case 'legal-packets':
    case 'sessions-and-ephemerals':
    case 'watches':
      return ['answers'];
    case 'servers-equal':
    case 'liveness':
      return ['standstill', 'refusal', 'delay'];
    default:
      return ['answers', 'standstill', 'refusal', 'delay'];
  }
}

export const canBreak = (issue: string, promise: string): boolean =>
  harmOf(issue) === 'any' || harmsThatBreak(promise).includes(harmOf(issue));

export const onlyDelays = (issue: string): boolean => harmOf(issue) === 'delay';
