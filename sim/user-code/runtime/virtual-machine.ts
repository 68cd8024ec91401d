import os, { type NetworkInterfaceInfo } from 'node:os';
import { realOf } from './forwarders.ts';
import type { Host } from './own-process.ts';
import type { RealSource } from './real-sources.ts';
import type { Method, Replacements } from './replacements.ts';
import { captureCall, isCalledByNode, userOrLibraryLocation } from './source-locations.ts';
import type { RunningCode } from './virtual-process.ts';

/** Notes where a client has read a real clock, a `RealSource`, or a value that only `asProcess` replaces. */
export class MachineReads {
  readonly #calls = new Map<string, Error>();
  /** The first location at which the code has read each real clock. */
  readonly #clocks = new Map<string, string>();
  readonly #sources = new Map<string, readonly [source: RealSource, call: Error]>();
  #isNewPid = false;

  add(name: string): void {
    this.#isNewPid = false;
    if (this.#calls.has(name)) return;
    const call = captureCall();
    if (isCalledByNode(call)) return;
    this.#calls.set(name, call);
    this.#isNewPid = name === 'process.pid';
  }

  addClock(name: string, location: string): void {
    if (!this.#clocks.has(name)) this.#clocks.set(name, location);
  }

  addSource(name: string, source: RealSource): void {
    this.#sources.getOrInsertComputed(name, () => [source, captureCall()]);
  }

  /** Forgets the read in `process.kill(process.pid)`, because that call has the same effect whatever the pid is. */
  onOwnSignal(): void {
    if (this.#isNewPid) this.#calls.delete('process.pid');
    this.#isNewPid = false;
  }

  endTurn(): void {
    this.#isNewPid = false;
  }

  warningsFor(client: string): readonly string[] {
    const clocks = [...this.#clocks].map(
      ([name, place]) =>
        `the code of ${client} has read the real clock with a copy of \`${name}\`, at ${place}, so its time stands still and this run may not repeat. A module has made the copy when it was loaded: load that module with \`asProcess\`${name === 'new Date()' ? '' : ', or import `zabsim` before it'}`,
    );
    const values = [...this.#calls].map(
      ([name, call]) =>
        `the code of ${client} has read the real \`${name}\`${placeText(call)}, so this run may not repeat. Wrap the code in \`asProcess\`, which gives it a pid, a host name and an address from the seed`,
    );
    const sources = [...this.#sources].map(
      ([name, [{ does, advice }, call]]) =>
        `the code of ${client} has called \`${name}\`${placeText(call)}, which ${does}, so this run may not repeat. ${advice}`,
    );
    return [...clocks, ...values, ...sources];
  }
}

function placeText(call: Error): string {
  const place = userOrLibraryLocation(call);
  return place === undefined ? '' : `, at ${place}`;
}

/** Returns the virtual value of a figure that changes with time or load. `real` is Node's function. */
type Gauge = (real: Method, code: RunningCode) => unknown;

const MIB = 2 ** 20;
const MEMORY = { rss: 64 * MIB, heapTotal: 32 * MIB, heapUsed: 16 * MIB, external: MIB, arrayBuffers: 0 };
const CPU_MHZ = 2000;
const zeroed = (figures: unknown): object =>
  Object.fromEntries(Object.keys(figures as object).map((key) => [key, 0]));
const freeMemory = (): number => Math.floor(os.totalmem() / 2);

/** Computing takes no virtual time, so a process uses no CPU. Its memory use is constant. */
export const PROCESS_GAUGES: Readonly<Record<string, Gauge>> = {
  uptime: (_real, code) => (performance.now() - (code.process.startedMs ?? 0)) / 1000,
  cpuUsage: () => ({ user: 0, system: 0 }),
  threadCpuUsage: () => ({ user: 0, system: 0 }),
  resourceUsage: (real) => ({ ...zeroed(real()), maxRSS: MEMORY.rss / 1024 }),
  memoryUsage: () => ({ ...MEMORY }),
  availableMemory: freeMemory,
};

/** The machine boots when the run begins, and stays idle. */
export const OS_GAUGES: Readonly<Record<string, Gauge>> = {
  uptime: () => performance.now() / 1000,
  loadavg: () => [0, 0, 0],
  freemem: freeMemory,
  cpus: (real) =>
    (real() as os.CpuInfo[]).map(({ model, times }) => ({
      model,
      speed: CPU_MHZ,
      times: { ...zeroed(times), idle: Math.floor(performance.now()) },
    })),
};

export const OS_IDENTITY = ['hostname', 'networkInterfaces'] as const;

/**
 * Wraps a function in a proxy, which keeps its properties, such as `memoryUsage.rss`. Node's functions of `os` also
 * turn into their value in a template, as in `${os.hostname}`.
 */
const reading = (real: Method, read: (args: unknown[]) => unknown): Method =>
  new Proxy(real, {
    apply: (_real, _self, args: unknown[]) => read(args),
    get: (_real, key): unknown =>
      key === Symbol.toPrimitive && key in real ? () => read([]) : Reflect.get(real, key),
  });

/** Replaces the gauges of all clients. Between turns they're real, because Zabsim itself may need them. */
export function gaugeMethods(currentCode: () => RunningCode | undefined): readonly Replacements[] {
  const replaced = (of: object, gauges: Readonly<Record<string, Gauge>>): Replacements => {
    const entries = Object.entries(gauges).map(([name, gauge]) => {
      const real = realOf(Reflect.get(of, name) as Method);
      const read = (args: unknown[]): unknown => {
        const code = currentCode();
        return code === undefined ? real(...args) : gauge(real, code);
      };
      return [name, reading(real, read)] as const;
    });
    return [of, Object.fromEntries(entries)];
  };
  return [
    replaced(process.memoryUsage, { rss: () => MEMORY.rss }),
    replaced(process, PROCESS_GAUGES),
    replaced(os, OS_GAUGES),
  ];
}

/** Returns the replacements that give a process of `asProcess` its identity. Other clients get the real values. */
export function machineMethods(currentCode: () => RunningCode | undefined): readonly Replacements[] {
  const { pid } = process;
  const hostname = realOf(os.hostname);
  const networkInterfaces = realOf(os.networkInterfaces);
  const ownProcess = (name: string): RunningCode['own'] => {
    const code = currentCode();
    if (code?.own === undefined) code?.machineReads.add(name);
    return code?.own;
  };
  const ofProcess = {
    get pid(): number {
      return ownProcess('process.pid')?.pid ?? pid;
    },
  };
  const ofOs: Record<(typeof OS_IDENTITY)[number], Method> = {
    hostname: reading(hostname, () => ownProcess('os.hostname()')?.host.name ?? hostname()),
    networkInterfaces: () => {
      const host = ownProcess('os.networkInterfaces()')?.host;
      return host === undefined ? networkInterfaces() : interfacesOf(host);
    },
  };
  return [
    [process, ofProcess],
    [os, ofOs],
  ];
}

function interfacesOf({ address }: Host): Record<string, NetworkInterfaceInfo[]> {
  const bytes = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  const one = (ip: string, mac: string, internal: boolean): NetworkInterfaceInfo[] => [
    { address: ip, netmask: '255.0.0.0', family: 'IPv4', mac, internal, cidr: `${ip}/8` },
  ];
  return {
    lo: one('127.0.0.1', '00:00:00:00:00:00', true),
    eth0: one(address, ['02', '42', ...bytes].join(':'), false),
  };
}
