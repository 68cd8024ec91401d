import { CONFIG_NODE } from '../../../../protocol/database/path.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { Party } from '../../../model/trace/party.ts';
import { ContextReader } from '../checker.ts';
import { lockPathOf } from '../state/application.ts';
import { isEphemeral, isSequential, parentOf } from '../state/model/argument-rules.ts';
import type { EventHandlers } from '../trace-reader.ts';
import { changesOf, type PathRequest, pathRequestsIn } from './znode-changes.ts';

/** Only this many recent paths of a client are searched for its lock, so entering a section has a constant cost. */
const RECENT_PATHS = 100;

interface PathUse {
  readonly at: Micros;
  /** The request created a persistent znode, so it may only have prepared the parent of a lock. */
  readonly mayPrepare: boolean;
}

/** The stay of a client in a section, with the lock paths that it had used when it entered. */
export interface Stay {
  readonly party: Party;
  readonly section: string;
  readonly since: Micros;
  readonly paths: readonly string[];
}

/**
 * A client waits for the holder of a section: it has asked for `paths`, which the holder had used for its lock. Only an
 * answer or event at `freeAt` or later ends the wait.
 */
interface Wait {
  readonly paths: readonly string[];
  readonly heldSince: Micros;
  readonly freeAt: Micros;
}

class Client {
  /** The client's last use of each lock path, oldest first. */
  readonly uses = new Map<string, PathUse>();
  /** The client's wait for each section, by the section's name. */
  readonly waits = new Map<string, Wait>();
  readonly leftAt = new Map<string, Micros>();

  use(path: string, use: PathUse): void {
    this.uses.delete(path);
    this.uses.set(path, use);
    const [oldest = path] = this.uses.keys();
    if (this.uses.size > RECENT_PATHS) this.uses.delete(oldest);
  }

  wants(path: string, { section, since }: Stay): boolean {
    const use = this.uses.get(path);
    if (use === undefined) return false;
    return use.at > (use.mayPrepare ? since : (this.leftAt.get(section) ?? -1));
  }
}

/**
 * Finds the evidence that ZooKeeper has kept two clients apart: one asked for a znode of the holder, and entered only
 * after that znode had changed. Clients that merely come at different times would pass without any lock.
 */
export class Rivals extends ContextReader {
  readonly handlers: EventHandlers = {
    answered: (party, _event, at) => {
      for (const request of pathRequestsIn(this.context.clients.answered?.body))
        this.#onAnswered(party, request, at);
    },
    watchEvent: (party, { path }, at) => this.#of(party).use(lockPathOf(path), { at, mayPrepare: false }),
    committed: () => this.#onCommitted(),
    established: () => this.#onCommitted(),
  };
  /** Whether any client has asked for a path that another client, which was in a section, had used for its lock. */
  hasAnyWaited = false;
  readonly #clients = new Map<Party, Client>();
  /** When each lock path, or the list of its children, last changed. */
  readonly #changedAt = new Map<string, Micros>();

  pathsOf(party: Party): readonly string[] {
    return [...this.#of(party).uses.keys()];
  }

  onLeft(stay: Stay): void {
    this.#of(stay.party).leftAt.set(stay.section, this.context.now);
    for (const party of this.#clients.keys()) this.#noteWait(party, stay, this.context.now);
  }

  /** Returns whether the client that enters now had to wait for another one. `holders` are still in the section. */
  onEntered({ party, section }: Stay, holders: readonly Stay[]): boolean {
    for (const holder of holders) this.#noteWait(party, holder, holder.since);
    const { waits, uses } = this.#of(party);
    const wait = waits.get(section);
    if (wait === undefined) return false;
    waits.delete(section);
    return wait.paths
      .filter((path) => (this.#changedAt.get(path) ?? -1) > wait.heldSince)
      .some((path) => (uses.get(path)?.at ?? -1) >= wait.freeAt);
  }

  #noteWait(party: Party, stay: Stay, freeAt: Micros): void {
    if (party === stay.party || !this.context.hasCode(party)) return;
    // With `trees`, each client has a private tree to disable locks, so it waits for nobody even if paths are equal.
    if (this.context.plan.control === 'trees') return;
    if (stay.since === this.context.now) return;
    const client = this.#of(party);
    const paths = stay.paths.filter((path) => client.wants(path, stay));
    if (paths.length === 0) return;
    this.hasAnyWaited = true;
    client.waits.set(stay.section, { paths, heldSince: stay.since, freeAt });
  }

  #onAnswered(party: Party, request: PathRequest, at: Micros): void {
    if (request.op === 'delete' || request.path === CONFIG_NODE) return;
    const client = this.#of(party);
    if (!('flags' in request)) client.use(lockPathOf(request.path), { at, mayPrepare: false });
    else if (isSequential(request)) client.use(parentOf(request.path), { at, mayPrepare: false });
    else client.use(lockPathOf(request.path), { at, mayPrepare: !isEphemeral(request) });
  }

  #onCommitted(): void {
    const { log, now } = this.context;
    for (const { path } of log.added.flatMap(({ body }) => changesOf(body)))
      this.#changedAt.set(lockPathOf(path), now).set(parentOf(path), now);
  }

  #of(party: Party): Client {
    return this.#clients.getOrInsertComputed(party, () => new Client());
  }
}
