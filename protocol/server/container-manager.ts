/**
 * server/ContainerManager: a leader or a standalone server regularly deletes containers that have become empty, and
 * nodes without children whose TTL has passed. With maxNeverUsedIntervalMs, which is on by default since 3.10.0, it
 * also deletes containers that have never had a child.
 */
import { isUnused } from '../database/ephemeral-type.ts';
import { hashSetOrder } from '../database/hash-set-order.ts';
import type { ServerContext } from '../server-context.ts';
import { settingOn } from '../settings.ts';
import { FixedRate } from '../timers.ts';

type Context = Pick<ServerContext, 'config' | 'database' | 'host' | 'timers' | 'version'>;

const TIMER = 'containers/check';
const MINUTE_MS = 60_000;

export class ContainerManager {
  readonly #context: Context;
  readonly #deleteContainer: (path: string) => void;
  /** The paths that this check still has to delete. */
  #candidates: readonly string[] = [];
  readonly #checks: FixedRate;

  constructor(context: Context, deleteContainer: (path: string) => void) {
    this.#context = context;
    this.#deleteContainer = deleteContainer;
    this.#checks = new FixedRate(context, TIMER, context.config.containerCheckIntervalMs);
    this.#awaitNextCheck();
  }

  stop(): void {
    this.#context.timers.cancel(TIMER);
  }

  #awaitNextCheck(): void {
    this.#checks.next(() => this.#checkContainers());
  }

  #checkContainers(): void {
    const { config, database, host, version } = this.#context;
    const neverUsedMs = settingOn(version, config, 'containerMaxNeverUsedIntervalMs');
    const unused = [...database.tree.containers].filter((path) => {
      const node = database.tree.getNode(path);
      return node?.numChildren === 0 && isUnused(node, host.wallMs, neverUsedMs);
    });
    this.#candidates = hashSetOrder(unused, host.orderSeed);
    this.#deleteNext();
  }

  /** The leader waits between two deletions, so that they do not delay the requests of clients. */
  #deleteNext(): void {
    const [path, ...others] = this.#candidates;
    if (path === undefined) return this.#awaitNextCheck();
    this.#candidates = others;
    this.#deleteContainer(path);
    const waitMs = Math.floor(MINUTE_MS / this.#context.config.containerMaxPerMinute);
    this.#context.timers.set(TIMER, waitMs, () => this.#deleteNext());
  }
}
