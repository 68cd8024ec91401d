import { libraryNames } from '../../scenarios/format/library.ts';
import { supportedFlags } from '../../scenarios/fuzz/campaign/process-worker.ts';

interface Tool {
  readonly does: string;
  readonly usage?: string;
  /** The arguments for Node, given the words behind the tool's name. */
  readonly command: (words: readonly string[]) => readonly string[];
}

const node =
  (...first: readonly string[]): Tool['command'] =>
  (words) => [...first, ...words];

/** A script of `test/`. The comment at its top lists its options. */
const script = (path: string, ...first: readonly string[]): Tool['command'] =>
  node(`test/${path}.ts`, ...first);

const vitest = (...first: readonly string[]): Tool['command'] =>
  node(
    'node_modules/vitest/vitest.mjs',
    'run',
    '--project',
    'node',
    '--project',
    'system',
    '--project',
    'addons',
    ...first,
  );

const ZABSIM_RUN = ['dist/bin/zabsim.cjs', 'run'];

export const TOOLS: Readonly<Record<string, Tool>> = {
  renew: {
    does: 'writes all recordings anew: schema, tuned seeds, traces, tables, snapshots and examples',
    usage: '[STEP…] [--help]',
    command: script('tools/renew/main'),
  },
  library: {
    does: 'runs the library with many seeds, by default 1..500',
    usage: '[A..B [SCENARIO…]]',
    command: ([seeds = '1..500', ...names]) => [
      ...ZABSIM_RUN,
      ...(names.length > 0 ? names : libraryNames()),
      '--seeds',
      seeds,
    ],
  },
  random: {
    does: 'looks for false alarms in random runs of all profiles, by default with the seeds 1..1000',
    usage: '[A..B [JOBS]]',
    command: script('tools/alarms/main', 'random'),
  },
  files: {
    does: "looks for false alarms in scenario files far outside the fuzzer's ranges",
    usage: '[A..B [JOBS]]',
    command: script('tools/alarms/main', 'files'),
  },
  seeds: {
    does: 'renews the tuned seeds of tests and documents after a change of the generator',
    usage: '[NAME…] [--real]',
    command: (words) => [...supportedFlags(), ...script('tools/seeds/main')(words)],
  },
  passes: {
    does: 'looks for false passes of expectations and of wrong code, by default with the seeds 1..1000',
    usage: '[A..B]',
    command: (words) => [...supportedFlags(), ...script('tools/passes/main')(words)],
  },
  comparisons: {
    does: 'compares ten pairs of variants that differ by a fifth, and 100 pairs that only differ by chance',
    usage: '',
    command: script('tools/comparisons'),
  },
  answers: {
    does: 'alters one answer or watch event of a good run, and demands that a checker objects; by default 1..100',
    usage: '[A..B] [--tries N] [--no-tour]',
    command: script('tools/answers/main'),
  },
  'wrong-programs': {
    does: 'counts the runs until added faults find each of 70 wrong programs, or runs their right twins',
    usage: '[PATTERN] [--seeds A..B] [--runs N] [--right]',
    command: script('tools/wrong-programs'),
  },
  'verdict-mutants': {
    does: "plants Stryker's mutants in changed lines that decide verdicts, and lists those that no test notices",
    usage: '[--since COMMIT] [--time 5m] [PATH[:LINES]…]',
    command: script('tools/verdict-mutants/main'),
  },
  properties: {
    does: 'runs the tests with new random values for the properties',
    usage: '[FILE…]',
    command: vitest('--mode', 'fresh'),
  },
  fingerprints: {
    does: 'prints the fingerprints of the library, of random runs and of runs with user code',
    command: script('tools/fingerprints', 'print'),
  },
  twice: {
    does: 'compares the fingerprints of random runs in two processes and in two orders',
    usage: '[A..B]',
    command: script('tools/fingerprints', 'twice'),
  },
  bench: {
    does: 'measures CPU time beside the last release',
    usage: '[--help]',
    command: script('tools/bench/main'),
  },
  detection: {
    does: 'counts the runs until the fuzzer finds each known defect',
    usage: '[ISSUE…]',
    command: script('tools/detection/main'),
  },
  mutants: {
    does: 'counts the planted mistakes that the fuzzer finds',
    usage: '[--help]',
    command: script('tools/mutants/main'),
  },
  recipes: {
    does: 'runs wrong and right locks, elections and watchers',
    usage: '[RUNS [NAME]]',
    command: script('tools/recipes'),
  },
  conformance: {
    does: 'lets real clients use simulated servers',
    usage: '[PART]',
    command: script('addons/serve/main'),
  },
  real: { does: 'runs experiments on real servers', usage: '[NAME…]', command: script('addons/java/main') },
  'cpu-costs': {
    does: "takes the costs of work from the CPU time of real servers' threads, or checks them",
    usage: 'fit|check|storm|renewals [RELEASE]',
    command: script('tools/cpu-costs/main'),
  },
  'real-data': {
    does: 'compares the times for much data with those of real servers',
    usage: 'SIZE ZNODES [PATH]',
    command: script('tools/real-data'),
  },
  'real-defects': {
    does: 'measures on released jars which releases have each known defect',
    usage: '[ISSUE…]',
    command: script('tools/real-defects/main'),
  },
  lockstep: {
    does: 'measures whether real servers in lockstep repeat, and agree with the simulator',
    usage: 'twice|agreement|settings',
    command: script('tools/lockstep'),
  },
  operators: {
    does: 'compares the simulator with real servers on drawn files of operators, half with bad disks',
    usage: 'FIRST..LAST|FILE… [--zookeeper RELEASE] [--again]',
    command: script('tools/operators/main'),
  },
  'api-comparison': {
    does: 'compares every answer of the model with those of real servers, by default of each line',
    usage: '[RELEASE…]',
    command: script('tools/api-comparison'),
  },
  differential: {
    does: 'runs drawn programs on the model and on real servers, and shrinks what clients see differently',
    usage: 'FIRST..LAST [RELEASE…] [--no-shrink]',
    command: script('tools/differential/main'),
  },
  patches: {
    does: 'counts the undone fixes of ZooKeeper that `fuzz --real --baseline` finds',
    usage: 'CLONE [ISSUE…]',
    command: script('tools/patches/main'),
  },
  platforms: {
    does: 'compares the servers that Compose and Kubernetes replace with the answer of `downtime --to`',
    usage: '[compose|kubernetes] [--seed N] [--changes N] [--record]',
    command: script('tools/platforms/main'),
  },
  'java-clients': {
    does: 'measures whether Java clients repeat, what they cost, and whether the recipes of Curator pass',
    usage:
      '[--runs N] [--seed N] [--once] [--processes N] [--libraries] [SCENARIO --class-path PATH | --textbook [CLASS…]]',
    command: script('tools/java-clients'),
  },
  incidents: {
    does: 'records drawn incidents on real servers, and scores `zabsim logs` on cuts of their logs',
    usage: 'record|score FOLDER …',
    command: script('tools/incidents/main'),
  },
  'new-release': {
    does: 'lists what changed between two ZooKeeper releases, and demands a decision on each defect that may be fixed',
    usage: 'OLD NEW',
    // Node's reader of ZIP files is still experimental.
    command: node('--disable-warning=ExperimentalWarning', 'test/tools/new-release/main.ts'),
  },
  settings: {
    does: "prints the settings in ZooKeeper's source",
    usage: 'CHECKOUT',
    command: script('tools/zookeeper-settings'),
  },
  messages: {
    does: "checks the log messages that Zabsim knows against ZooKeeper's releases",
    usage: 'CLONE',
    command: script('tools/zookeeper-messages'),
  },
  screenshots: { does: 'updates the pictures of the page', command: script('tools/screenshots') },
};
