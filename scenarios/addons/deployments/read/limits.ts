/** Reads what Docker or Kubernetes lets a server use: CPU, memory, disk and network bandwidth, files and threads. */
import { sum } from '../../../../sim/kernel/numbers.ts';
import type { Container, CpuLimit } from './container.ts';
import { type Manifest, templateOf } from './objects.ts';
import { amountOf } from './quantity.ts';
import type { Value, Word } from './value.ts';

/** The limits of one container. `unknown` has the CPU limits that aren't a number, such as an unset `${CPUS}`. */
type Limits = Pick<Container, 'cpuLimit' | 'unsimulated' | 'unknown'>;

interface WrittenLimit extends CpuLimit {
  readonly key: string;
}

/** The kernel enforces all limits, so the lowest one counts. Both platforms read 0 as "no limit". */
function lowestOf(limits: readonly WrittenLimit[]): Omit<Limits, 'unsimulated'> {
  const [lowest] = limits.filter(({ cores }) => cores > 0).toSorted((a, b) => a.cores - b.cores);
  return {
    cpuLimit: lowest && { cores: lowest.cores, at: lowest.at },
    unknown: limits.filter(({ cores }) => !(cores >= 0)).map(({ key, at }) => ({ text: `\`${key}\``, at })),
  };
}

const named = (key: string, { at }: Value): Word => ({ text: key, at });

/** Docker's default for `cpu_period`, in µs. */
const CFS_PERIOD = 100_000;

/** Counts the CPUs in a list such as `0-2,5`. NaN for any other text. */
const cpusIn = (list: string): number =>
  sum(list.split(','), (range) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range.trim()) ?? [];
    return Number(last) - Number(first) + 1;
  });

/** `service` must be in its normal spelling, with the variables filled in. */
export function limitsOfService(service: Value): Limits {
  const period = Number(service.get('cpu_period').text) || CFS_PERIOD;
  const coresBy: Readonly<Record<string, (text: string) => number>> = {
    cpus: Number,
    'deploy.resources.limits.cpus': Number,
    // A quota of -1 means no limit.
    cpu_quota: (text) => Math.max(0, Number(text)) / period,
    cpuset: cpusIn,
  };
  const limits = Object.entries(coresBy).flatMap(([key, coresOf]) =>
    service.get(key).items.map(({ text, at }) => ({ key, cores: coresOf(text), at })),
  );
  return {
    ...lowestOf(limits),
    unsimulated: [
      ...[...service.get('blkio_config').entries]
        .filter(([key]) => key.startsWith('device_'))
        .map(([key, value]) => named(`blkio_config.${key}`, value)),
      ...lowLimitsOf(service),
      ...tcpTimeoutsAmong([...service.get('sysctls').entries]),
    ],
  };
}

/**
 * A server needs a file for each client and a few dozen threads. No file says how many clients there are, so only a
 * limit below these usual defaults counts. Any limit on file size or CPU time ends a server sooner or later.
 */
const USUAL_LIMITS = {
  'ulimits.nofile': 1024,
  'ulimits.nproc': 100,
  pids_limit: 100,
  'deploy.resources.limits.pids': 100,
  'ulimits.fsize': Infinity,
  'ulimits.cpu': Infinity,
};

/**
 * The JVM raises its soft limit on files to the hard one (MaxFDLimit). A negative limit is no limit, and nor is 0 for
 * pids.
 */
const lowLimitsOf = (service: Value): readonly Word[] =>
  Object.entries(USUAL_LIMITS).flatMap(([key, usual]) => {
    const limit = service.get(key);
    const amount = Number((limit.entries.get(key === 'ulimits.nofile' ? 'hard' : 'soft') ?? limit).text);
    const isLimit = amount > 0 || (amount === 0 && limit.exists && key.startsWith('ulimits.'));
    return isLimit && amount < usual ? [named(key, limit)] : [];
  });

/** These kernel settings decide how soon a connection to a silent machine breaks. */
const TCP_TIMEOUT = /^net\.ipv4\.tcp_(retries2|syn_retries|keepalive_\w+)$/;

const tcpTimeoutsAmong = (sysctls: readonly (readonly [name: string, value: Value])[]): readonly Word[] =>
  sysctls.filter(([name]) => TCP_TIMEOUT.test(name)).map(([name, value]) => named(name, value));

/**
 * Finds the limit on a resource. A container without one gets the `default` of a LimitRange, or else its `max`
 * (SetDefaults_LimitRangeItem).
 */
function limitOn(resource: 'cpu' | 'memory', container: Value, { all }: Manifest): Value | undefined {
  const defaults = all('LimitRange')
    .flatMap((range) => range.get('spec.limits').items)
    .filter((rule) => rule.get('type').text === 'Container')
    .flatMap((rule) => [rule.get('default'), rule.get('max')]);
  return [container.get('resources.limits'), ...defaults]
    .map((limits) => limits.get(resource))
    .find(({ exists }) => exists);
}

export function limitsOfPod(
  container: Value,
  workload: Value,
  manifest: Manifest,
): Limits & Pick<Container, 'memoryLimit'> {
  const [cpu, memory] = [limitOn('cpu', container, manifest), limitOn('memory', container, manifest)];
  const [template, bytes] = [templateOf(workload), amountOf(memory)];
  const policy = template.get('spec.restartPolicy');
  const sysctls = template.get('spec.securityContext.sysctls').items;
  return {
    ...lowestOf(cpu ? [{ key: 'resources.limits.cpu', cores: amountOf(cpu), at: cpu.at }] : []),
    memoryLimit: memory && bytes > 0 ? { bytes, at: memory.at } : undefined,
    unsimulated: [
      ...[...template.get('metadata.annotations').entries]
        .filter(([name]) => /^kubernetes\.io\/(in|e)gress-bandwidth$/.test(name))
        .map(([name, value]) => named(name, value)),
      // The runs restart a container that has ended, as every other policy does.
      ...(policy.text === 'Never' ? [named('restartPolicy', policy)] : []),
      ...tcpTimeoutsAmong(sysctls.map((one) => [one.get('name').text, one])),
    ],
  };
}
