/** The pairs that no sample tests yet, each with the reason. The gate refuses an entry that's no longer needed. */
import { KEYS } from './uncovered.ts';

interface Unpaired {
  readonly commands: readonly string[];
  readonly options: readonly string[];
  /** The partners that are missing. By default, any may be. */
  readonly with?: readonly string[];
  readonly because: string;
}

export const isExcused = (
  [a, b]: readonly [string, string],
  { options, with: partners }: Unpaired,
): boolean =>
  (options.includes(a) && partners?.includes(b) !== false) ||
  (options.includes(b) && partners?.includes(a) !== false);

const COSTS_A_JVM = 'there is no sample yet, and each of its commands would start a JVM';

export const UNPAIRED: readonly Unpaired[] = [
  {
    commands: ['why', 'merge', 'worker'],
    options: ['--class-path', '--maven'],
    because: COSTS_A_JVM,
  },
  {
    commands: ['run', 'replay', 'view', 'doctor', 'fuzz'],
    options: ['--class-path', '--maven', '--no-controls'],
    with: [
      ...[
        KEYS,
        '--causes',
        '--no-causes',
        '--bail',
        '--strict',
        '--swarm',
        '--watch',
        '--profile',
        '--strategy',
      ],
      ...[
        '--only',
        '--resume',
        '--queue',
        '--queue-timeout',
        '--real',
        '--zookeeper',
        '--property',
        '--rounds',
        '--baseline',
      ],
    ],
    because: COSTS_A_JVM,
  },
  {
    commands: ['fuzz'],
    options: ['--real', '--zookeeper', '--property'],
    with: [KEYS, '--profile', '--strategy', '--only', '--resume', '--queue', '--queue-timeout'],
    because: COSTS_A_JVM,
  },
  {
    commands: ['fuzz'],
    options: ['--rounds', '--baseline'],
    because: 'they need generated scenarios on real servers, and --baseline a patched build too',
  },
  {
    commands: ['why', 'merge', 'worker', 'downtime', 'history', 'notes'],
    options: ['--real', '--zookeeper', '--property', '--rounds', '--baseline', '--credentials'],
    because: COSTS_A_JVM,
  },
  {
    commands: ['run', 'replay', 'fuzz', 'downtime', 'history'],
    options: ['--real-time'],
    because:
      'each round starts a JVM per server, and no two rounds are the same, so they differ without an option too',
  },
  {
    commands: ['run', 'replay', 'view', 'doctor'],
    options: ['--real', '--zookeeper', '--property', '--rounds', '--causes', '--no-causes'],
    with: [KEYS, '--real', '--zookeeper', '--property', '--rounds'],
    because:
      'the bundles of keys and the causes of an outage need three real servers, which take minutes for all sets',
  },
  {
    commands: ['downtime'],
    options: ['--site'],
    because:
      'it needs several servers, whose failures take seconds to simulate in each of dozens of commands',
  },
  {
    commands: ['hunt'],
    options: ['--repeat'],
    because: 'it brings the scenario keys, and with all of them a single command takes minutes',
  },
  {
    commands: ['why'],
    options: [KEYS],
    because:
      'it only answers for a broken promise, and the bundles of keys keep that of the sample from breaking',
  },
  {
    commands: ['fuzz'],
    options: ['--shrink-time'],
    because: "the sample's failure shrinks in one run, so it depends on the clock whether a limit shows",
  },
  {
    commands: ['run'],
    options: ['--swarm', '--save'],
    with: ['--bail', '--strict', '--causes', '--no-causes'],
    because: 'they need a seed that generates a failing run, and such seeds change with the generator',
  },
];
