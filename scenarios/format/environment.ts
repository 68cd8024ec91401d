import { z } from 'zod';
import type { EnsembleConfig } from '../../protocol/config.ts';
import type { Sid } from '../../protocol/ids.ts';
import { type Distribution, sample } from '../../sim/kernel/distributions.ts';
import { toMs } from '../../sim/kernel/time.ts';
import type { RunPlan } from '../../sim/model/plan/plan.ts';
import {
  QUIET_DISKS,
  QUIET_NETWORK,
  QUIET_PROCESSES,
  USUAL_CPU,
  JVM_DNS_CACHE_MS,
} from '../../sim/model/plan/plan-defaults.ts';
import { PROBE_TIMEOUT_MS } from '../../sim/model/plan/probe-plan.ts';
import { optional, required, withDefault } from '../../sim/model/catalogues/parameters.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { driftText, timeText } from '../../sim/kernel/quantities.ts';
import type {
  ClockPlan,
  CpuPlan,
  DiskPlan,
  DnsPlan,
  NetworkPlan,
  ProcessPlan,
  SupervisorPlan,
} from '../../sim/model/plan/environment-plan.ts';
import { probeWords } from '../../sim/model/plan/text/health-probes.ts';
import { healthProbes } from './health-probes.ts';
import { UNLIMITED } from '../stored/names.ts';
import { type Fields, keysOf, readFields, writeFields } from './fields.ts';
import { block, type Lines, pair, pairs } from './lines.ts';
import { insteadOf, type Names } from './names.ts';
import type { SourceLocation } from './source-location.ts';
import { method, serverList } from './parameters.ts';
import { readSites, siteLines, sites } from './sites.ts';
import { readStatedData, statedData, statedDataLines } from './stated-data.ts';
import { drift, signedTime } from './yaml/quantities.ts';

/** The environment of a scenario: its network, disks, clocks and processes. */

const NETWORK: Fields<NetworkPlan> = {
  latency: withDefault(
    'distribution',
    QUIET_NETWORK.latency,
    'The time of a packet, one way. Default: 0.5 ms in the median.',
  ),
  jitter: withDefault('distribution', QUIET_NETWORK.jitter, 'A random time that is added to each packet.'),
  loss: withDefault(
    'share',
    QUIET_NETWORK.loss,
    'The share of transmissions that are lost and sent again. Default: `0%`.',
  ),
  bursts: optional('bursts', 'Periods of loss, as `{ every, for, loss }`. Their `loss` is 100% by default.'),
  bandwidth: optional('rate', 'The rate at which data is sent. Connections take turns. Default: unlimited.'),
  pairOffset: {
    key: 'offset',
    type: 'distribution',
    default: QUIET_NETWORK.pairOffset,
    description: 'An extra latency that is chosen once for each pair of hosts.',
  },
};
const DISKS: Fields<DiskPlan> = {
  fsync: withDefault('distribution', QUIET_DISKS.fsync, 'The time of an fsync. Default: 2 ms in the median.'),
  throughput: optional('rate', 'The rate of writes, and of loading the data. Default: unlimited.'),
  halfWrittenFiles: optional(
    'flag',
    '`true`: a crash or a failed write may leave an incomplete snapshot, epoch file or new configuration.',
  ),
  holesInLogs: optional(
    'flag',
    "`true`: after a power failure, a real server's txn log may have a gap, as a simulated server's may.",
  ),
};
const PROCESSES: Fields<ProcessPlan> = {
  boot: withDefault('distribution', QUIET_PROCESSES.boot, 'The time until a server begins to run.'),
  stage: withDefault(
    'distribution',
    QUIET_PROCESSES.stage,
    'The scheduling delay: the time from waking a thread until it runs.',
  ),
  shutdown: withDefault(
    'distribution',
    QUIET_PROCESSES.shutdown,
    'The time that a server needs to stop leading or following before its next election.',
  ),
};

const CPU: Fields<CpuPlan> = {
  cores: withDefault(
    'factor',
    USUAL_CPU.cores,
    'The cores of each server. `0.5` is the limit `500m` of Kubernetes.',
  ),
  speed: withDefault(
    'factor',
    USUAL_CPU.speed,
    'With `2`, all work takes half as long as on the measured machine.',
  ),
};

const SUPERVISOR: Fields<SupervisorPlan> = {
  restartAfterMs: optional(
    'time',
    'After this time, a process that has ended or was killed is started again. If absent, after the kubelet’s back-off.',
  ),
  onlyKilled: optional('flag', 'Only a server that a probe has killed is started again.'),
  start: optional(
    ['ordered', 'parallel'],
    '`ordered`: a new pod waits until all servers with lower numbers are ready.',
  ),
  minReadyMs: optional('time', 'In an ordered start, they must have been ready for so long.'),
  startup: { type: healthProbes.shape.startup, write: probeWords },
  liveness: { type: healthProbes.shape.liveness, write: probeWords },
  readiness: { type: healthProbes.shape.readiness, write: probeWords },
  unread: { type: healthProbes.shape.unread },
  whitelist: optional(
    'words',
    'The four-letter words that servers answer. If absent, those of their zoo.cfg, or else all.',
  ),
};

const DNS: Fields<DnsPlan> = {
  publishAfterMs: required('time', 'From the start of a server in a new pod until its name resolves.'),
  cacheMs: withDefault('time', JVM_DNS_CACHE_MS, 'How long a JVM remembers an address; 30s if absent.'),
  negativeCacheMs: withDefault(
    'time',
    10_000,
    'How long a JVM remembers that a name did not resolve; 10s if absent.',
  ),
  ownNameInHostsFile: withDefault(
    'flag',
    true,
    'Whether a server finds its own name without DNS; true if absent.',
  ),
  onlyReady: optional(
    'flag',
    'A name resolves only while its server is ready, as without publishNotReadyAddresses.',
  ),
};

const clock = z.strictObject({
  offset: signedTime.optional().describe('How far the wall clock is ahead.'),
  drift: drift.optional().describe('How much too fast the wall clock and the monotonic clock run.'),
});

const methodList = z.array(method, { error: 'a list of methods' });

export const environmentKeys = {
  network: z
    .strictObject(keysOf(NETWORK))
    .optional()
    .describe('The latency, packet loss and bandwidth that apply without any fault.'),
  sites: sites.optional(),
  disks: z
    .strictObject(keysOf(DISKS))
    .optional()
    .describe('The speed of the disks, and what a crash may leave on them.'),
  data: statedData.optional(),
  clocks: z
    .record(z.string(), clock, { error: 'a mapping from servers to their clocks' })
    .optional()
    .describe('The clock errors that servers have from the start, by the name of the server.'),
  processes: z
    .strictObject(keysOf(PROCESSES))
    .optional()
    .describe('The delays of starting a server, waking a thread and ending a role.'),
  cpu: z
    .union([z.literal(UNLIMITED), z.strictObject(keysOf(CPU))], {
      error: `\`${UNLIMITED}\`, or a mapping such as { cores: 2, speed: 0.5 }`,
    })
    .optional()
    .describe('The cores of each server, and their speed. With `unlimited`, work takes no time.'),
  preempt: methodList
    .optional()
    .describe('For real servers in virtual time: the Java methods in which threads are often delayed.'),
  suspend: methodList
    .optional()
    .describe(
      'For real servers in virtual time: the Java methods in which threads sometimes stop for longer.',
    ),
  mayLeaveOut: z
    .array(z.string(), { error: 'a list of settings' })
    .optional()
    .describe(
      'The settings and unsimulated defects without which the run may pass, although they could change its result.',
    ),
  startLater: serverList
    .optional()
    .describe('The servers that are down until a `restart` starts them, or until they become members.'),
  supervisor: z
    .strictObject(keysOf(SUPERVISOR))
    .optional()
    .describe(
      'Automatic restarts and health probes, as with systemd or Kubernetes. A machine without power is not restarted.',
    ),
  dns: z
    .strictObject(keysOf(DNS))
    .optional()
    .describe(
      'Makes the servers pods, which lose their name and address at a `deletePod` or a power failure.',
    ),
};

const environment = z.strictObject(environmentKeys);
type WrittenEnvironment = z.output<typeof environment>;

export function readEnvironment(
  {
    network,
    sites,
    disks,
    data,
    clocks,
    processes,
    cpu,
    preempt,
    suspend,
    mayLeaveOut,
    startLater,
    supervisor,
    dns,
  }: WrittenEnvironment,
  ensemble: EnsembleConfig,
  names: Names,
  file: SourceLocation,
): Pick<RunPlan, keyof WrittenEnvironment> {
  const plan = {
    network: readFields(NETWORK, network, names, file),
    ...(sites && { sites: readSites(sites, names, slowestLatencyMs(ensemble), file.at('sites')) }),
    disks: readFields(DISKS, disks, names, file),
    ...(data && { data: readStatedData(data) }),
    clocks: readClocks(clocks ?? {}, names, file.at('clocks')),
    processes: readFields(PROCESSES, processes, names, file),
    ...(cpu !== UNLIMITED && { cpu: readFields(CPU, cpu, names, file) }),
    ...(preempt && { preempt }),
    ...(suspend && { suspend }),
    ...(mayLeaveOut && { mayLeaveOut }),
    ...(startLater && { startLater: [...new Set(names.readServers(startLater, file.at('startLater')))] }),
    ...(supervisor && { supervisor: readFields(SUPERVISOR, supervisor, names, file) }),
    ...(dns && { dns: readFields(DNS, dns, names, file) }),
  };
  checkNetwork(plan.network, ensemble, file.at('network'));
  return plan;
}

/** From this loss on, the average delay of a message is infinite, because TCP doubles its wait after each loss. */
const MAX_LOSS = 0.5;

/**
 * The network of a scenario does not heal after the fault phase. If clients cannot connect then, liveness would be
 * reported as broken, although ZooKeeper is not to blame.
 */
function checkNetwork(plan: NetworkPlan, ensemble: EnsembleConfig, network: SourceLocation): void {
  const advice = 'For a bad network that recovers, use the fault `link` in the timeline';
  if (plan.loss > MAX_LOSS)
    network
      .at('loss')
      .pointless('with so much loss, hardly any message arrives in time', `at most 50%. ${advice}`);
  const limitMs = slowestLatencyMs(ensemble);
  for (const name of ['latency', 'jitter', 'pairOffset'] as const) {
    if (medianMs(plan[name]) >= limitMs)
      network
        .at(NETWORK[name].key ?? name)
        .pointless('the network is too slow for clients to connect', `less than ${limitMs}ms. ${advice}`);
  }
}

/** The latency limit: a client must make two round trips within its session timeout divided by the server count. */
const slowestLatencyMs = ({ servers }: EnsembleConfig): number =>
  Math.floor(PROBE_TIMEOUT_MS / servers.length / 4);

const medianMs = (distribution: Distribution): number => toMs(sample(distribution, 0.5, 0.25));

function readClocks(
  written: NonNullable<WrittenEnvironment['clocks']>,
  names: Names,
  clocks: SourceLocation,
): ClockPlan[] {
  const seen = new Set<Sid>();
  return Object.entries(written).flatMap(([word, { offset = 0, drift = 0 }]) => {
    const location = clocks.at(word);
    const sid = names.sidOf(word);
    if (sid === undefined) {
      location.keyProblem(`there is no server \`${word}\``, ...insteadOf(word, names.serverNames()));
      return [];
    }
    if (seen.has(sid)) location.keyProblem(`${names.nameOf(sid)} is named already`, 'each server once');
    seen.add(sid);
    return [{ sid, offsetMs: offset, driftPpm: drift }];
  });
}

/** Writes the environment as far as it differs from the default. */
export const environmentLines = (
  { network, sites, disks, data, clocks, processes, startLater, supervisor, dns, ...lists }: RunPlan,
  nameOf: NameOf,
): Lines => [
  ...block('network', pairs(writeFields(NETWORK, network, nameOf))),
  ...siteLines(sites, nameOf),
  ...block('disks', pairs(writeFields(DISKS, disks, nameOf))),
  ...statedDataLines(data),
  ...block(
    'clocks',
    clocks.map(({ sid, offsetMs, driftPpm }) =>
      pair(nameOf(sid), {
        offset: timeText(offsetMs),
        drift: driftPpm === 0 ? undefined : driftText(driftPpm),
      }),
    ),
  ),
  ...block('processes', pairs(writeFields(PROCESSES, processes, nameOf))),
  // Zabsim's own files have unlimited cores unless they say otherwise, so the default is written too.
  ...pairs({ cpu: lists.cpu && { ...lists.cpu } }),
  ...pairs({ preempt: lists.preempt, suspend: lists.suspend, startLater: startLater?.map(nameOf) }),
  ...pairs({ mayLeaveOut: lists.mayLeaveOut }),
  ...(supervisor === undefined ? [] : supervisorLines(supervisor, nameOf)),
  ...(dns === undefined ? [] : block('dns', pairs(writeFields(DNS, dns, nameOf)))),
];

/** Writes `supervisor: {}` if all values are defaults, because without the key nothing would restart servers. */
function supervisorLines(supervisor: SupervisorPlan, nameOf: NameOf): Lines {
  const lines = pairs(writeFields(SUPERVISOR, supervisor, nameOf));
  return lines.length === 0 ? ['supervisor: {}'] : block('supervisor', lines);
}
