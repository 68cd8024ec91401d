import type { Random, RandomStream } from '../../kernel/random.ts';

/** Virtual pids lie above the largest one of Linux, so that no signal for one of them can reach a real process. */
const FIRST_PID = 2 ** 22 + 1;
const PIDS = 2 ** 22;
/** A label of a host name has at most 63 characters, and the suffix takes five. */
const MAX_NAME_LENGTH = 58;

/** The machine of one client. It keeps its name and address when the process restarts. */
export class Host {
  readonly name: string;
  readonly address: string;
  readonly #random: RandomStream;
  readonly #taken: Set<string | number>;

  /** All hosts of a run share `taken`, so that no two of them get the same name, address or pid. */
  constructor(client: string, random: Random, taken: Set<string | number>) {
    const stream = (this.#random = random.stream(`host/${client}`));
    this.#taken = taken;
    const label = client.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
    this.name = this.#unused(
      () => `${label.slice(0, MAX_NAME_LENGTH)}-${stream.int(0x10000).toString(16).padStart(4, '0')}`,
    );
    this.address = this.#unused(() => `10.${stream.int(256)}.${stream.int(256)}.${1 + stream.int(254)}`);
  }

  newPid(): number {
    return this.#unused(() => FIRST_PID + this.#random.int(PIDS));
  }

  #unused<T extends string | number>(draw: () => T): T {
    let value = draw();
    while (this.#taken.has(value)) value = draw();
    this.#taken.add(value);
    return value;
  }
}

/** The objects on which libraries store what must exist only once in a process. */
const HOLDERS: readonly object[] = [globalThis, process];

/** What one process of `asProcess` has for itself, beside its modules: its pid, and the globals that it has added. */
export class OwnProcess {
  readonly host: Host;
  readonly pid: number;
  readonly #globals = HOLDERS.map((holder) => ({
    holder,
    foreign: new Set<string | symbol>(),
    own: {} as PropertyDescriptorMap,
  }));

  constructor(host: Host) {
    this.host = host;
    this.pid = host.newPid();
  }

  /** Puts the globals that this process has added back on `globalThis` and `process`. */
  enter(): void {
    for (const globals of this.#globals) {
      globals.foreign = new Set(Reflect.ownKeys(globals.holder));
      Object.defineProperties(globals.holder, globals.own);
    }
  }

  /** Hides the globals that were added since `enter`. One that cannot be deleted stays for all processes. */
  leave(): void {
    for (const globals of this.#globals) {
      const { holder, foreign } = globals;
      globals.own = {};
      for (const key of Reflect.ownKeys(holder)) {
        const descriptor = foreign.has(key) ? undefined : Object.getOwnPropertyDescriptor(holder, key);
        if (descriptor !== undefined && Reflect.deleteProperty(holder, key)) globals.own[key] = descriptor;
      }
    }
  }
}
