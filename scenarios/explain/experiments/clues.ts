/** What the explained run and the user's document offer for choosing edits. A wrong guess only costs a rerun. */
import { maxBy } from 'es-toolkit/array';
import type { CauseId } from '../../../sim/model/catalogues/causes.ts';
import { definitionOf } from '../../../sim/model/catalogues/fault-kinds.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { ChainLink } from '../../../sim/model/trace/chain.ts';
import { type Obstacle, type RunResult, timeIn } from '../../../sim/model/trace/result.ts';
import type { WaitPart, WaitReason, WaitSetting } from '../../../sim/model/trace/wait.ts';
import type { YamlSource } from '../../format/yaml/yaml-source.ts';
import { type Failure, groupOf } from './failures.ts';
import type { Subject } from './reruns.ts';

/** An edit to try, as values of `--vary`. Once an edit helps, the others with its topic are skipped. */
export interface Candidate {
  readonly vary: readonly string[];
  readonly topic: string;
}

/** An edit that sets these keys, in this order. Its first key is its topic. */
export function setting(values: Readonly<Record<string, string | number | boolean | null>>): Candidate {
  const vary = Object.entries(values).map(([key, value]) => `${key}=${value}`);
  return { vary, topic: Object.keys(values)[0] ?? '' };
}

/** A mapping or a list of the document, with the key that names it in an edit. */
export interface Written {
  readonly key: string;
  readonly value: Readonly<Record<string, unknown>>;
}

/** A client or a group of clients in the document, with the plan of one of its members. */
export interface WrittenClient extends Written {
  readonly name: string;
  readonly plan: ClientPlan;
}

/** The states in which running servers work to get a leader, instead of waiting for a fault or a timeout. */
export const WORK = [
  'election',
  'loading',
  'synchronization',
  'oldAddress',
  'serverLooking',
  'disk',
] as const;

/** A part of a wait points to an edit only if it has this share of the time. */
const TELLING_SHARE = 0.15;
/** The same for the state of the servers during an outage, which must also last this long. */
const LONG_PHASE = { share: 0.25, ms: 1000 };

export class Clues {
  readonly plan: RunPlan;
  readonly result: RunResult;
  readonly failure: Failure;
  readonly document: YamlSource;
  readonly links: readonly ChainLink[];
  /** The parts of the wait that matter, the longest first. */
  readonly parts: readonly WaitPart[];

  constructor({ plan, result, input }: Subject, failure: Failure) {
    this.plan = plan;
    this.result = result;
    this.failure = failure;
    this.document = input.document;
    this.links = failure.chain?.links ?? [];
    const { parts = [], ms: total = 0 } = failure.chain?.wait ?? {};
    this.parts = parts.filter(({ ms }) => ms >= TELLING_SHARE * total).toSorted((a, b) => b.ms - a.ms);
  }

  /** Whether time went into one of these reasons, or into a timer that one of these settings decides. */
  waited(...reasons: readonly (WaitReason | WaitSetting)[]): boolean {
    return this.parts.some((part) => reasons.some((one) => one === part.why || one === part.setting?.name));
  }

  /** Whether the servers spent much of the outage in these states. A chain without one takes the run's longest. */
  stoodIn(...obstacles: readonly Obstacle[]): boolean {
    const { outage = maxBy([...this.result.outages], ({ ms }) => ms) } = this.failure;
    return (
      outage !== undefined &&
      timeIn(outage, ...obstacles) >= Math.max(LONG_PHASE.ms, LONG_PHASE.share * outage.ms)
    );
  }

  /** Whether one of the chain's faults killed or restarted a process. */
  get hasEndedProcess(): boolean {
    const kinds = this.links.flatMap(({ fault = -1 }) => this.result.faults[fault]?.kind ?? []);
    return kinds.map(definitionOf).some(({ actsOn, lasts }) => actsOn === 'process' && lasts === 'never');
  }

  hasCause(...ids: readonly CauseId[]): boolean {
    const { chain, outage } = this.failure;
    const causes = [...(chain?.suspects ?? []), outage?.limit].map((cause) => cause?.id);
    return [...this.links.map(({ cause }) => cause), ...causes].some(
      (id) => id !== undefined && ids.includes(id),
    );
  }

  /** The document's value at a key such as `disks.throughput`. */
  at(key: string): unknown {
    return this.document.at(key.split('.'));
  }

  /** The entries of the mapping or list at `key`. An entry that's a single value, or empty, has no fields. */
  entries(key: string): readonly (Written & { readonly name: string })[] {
    return Object.entries(fieldsOf(this.at(key))).map(([name, value]) => ({
      name,
      key: `${key}.${name}`,
      value: fieldsOf(value),
    }));
  }

  /** The document's entries for these clients, each once. `crowd-2` belongs to the entry `crowd`. */
  clients(names: readonly (string | undefined)[]): readonly WrittenClient[] {
    const written = new Map(this.entries('clients').map((entry) => [entry.name, entry]));
    const plans = new Map(this.plan.clients.map((client) => [client.name, client]));
    const found = new Map<string, WrittenClient>();
    for (const name of names.filter((one) => one !== undefined)) {
      const entry = written.get(name) ?? written.get(groupOf(name));
      const plan = plans.get(name);
      if (entry && plan && !found.has(entry.key)) found.set(entry.key, { ...entry, plan });
    }
    return [...found.values()];
  }

  /** The clients that suffered, and then those that appear in the chain. */
  get involved(): readonly WrittenClient[] {
    const { victims, wanted } = this.failure;
    const expired = this.result.expiredSessions.filter(({ ephemerals }) =>
      ephemerals.some((path) => this.paths.includes(path)),
    );
    const names = [
      ...victims,
      wanted?.kind === 'znode' ? wanted.owner : undefined,
      ...expired.map(({ client }) => client),
      ...this.links.toReversed().map(({ proof }) => proof.who),
    ];
    const onPaths = this.plan.clients.filter(({ activities }) =>
      activities.some((one) => this.#isOnPath(one)),
    );
    return this.clients([...names, ...onPaths.map(({ name }) => name)]).slice(0, 2);
  }

  /** The znodes of the expectation and of the chain. */
  get paths(): readonly string[] {
    const { wanted } = this.failure;
    const own = wanted !== undefined && 'path' in wanted ? wanted.path : undefined;
    return [own, ...this.links.map(({ path }) => path)].filter((path) => path !== undefined);
  }

  #isOnPath({ operation }: ClientPlan['activities'][number]): boolean {
    return 'path' in operation && this.paths.includes(operation.path);
  }

  /** The steps of the involved clients. */
  get steps(): readonly Written[] {
    return this.involved.flatMap(({ key }) => this.entries(`${key}.does`));
  }
}

const fieldsOf = (value: unknown): Written['value'] =>
  typeof value === 'object' && value !== null ? (value as Written['value']) : {};
