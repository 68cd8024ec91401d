/**
 * What a run has shown of the user's client code. It is plain data, because campaigns store it and send it to workers.
 */
import type { FaultOf, When } from '../../../sim/model/plan/fault-plan.ts';
import type { TraceEventType } from '../../../sim/model/trace/trace-events.ts';

/** A `call` goes to a shared fake or to another process. */
export const STEP_KINDS = ['write', 'read', 'watch', 'section', 'call', 'wait'] as const;
export type StepKind = (typeof STEP_KINDS)[number];

/** Selects the events of a step in any client. It contains nothing that depends on the seed. */
export type Selector = Pick<When, 'event' | 'fields'>;

/** Something that the user's code does, once or many times. A wait has the selector of the step before it. */
export interface CodeStep extends Selector {
  readonly kind: StepKind;
  /** Whether the step creates a permanent znode, such as the parent of a lock. Faults seldom matter there. */
  readonly isSetup: boolean;
  /** Some of its occurrences, the earliest first. */
  readonly occurrences: readonly Occurrence[];
}

export interface Occurrence {
  /** The position of this event among all that match the selector, counted from the start of the run. */
  readonly count: number;
  readonly atMs: number;
  readonly client: string;
  /** The time until the client's next step. */
  readonly idleMs: number;
  /** Whether the client next acts on what it believes now: it writes, calls, enters a section, or uses a token. */
  readonly leadsToEffect: boolean;
  readonly isInSection: boolean;
}

/** The longest stay of a client in a section, or in a group of sections. */
export interface Stay {
  readonly section: string;
  readonly ms: number;
  readonly overlapMs: number;
  /** The last thing that the work does. Missing in campaigns that Zabsim 0.8.0 has stored, like the next field. */
  readonly endsWith?: FaultOf<'stretch'>['endsWith'];
  /** The times of the first entries. */
  readonly entriesMs?: readonly number[];
}

export interface ObservedSteps {
  /** For a run with added faults, this has only the steps with which the user's code recovers. */
  readonly steps: readonly CodeStep[];
  /** The longest session timeout that the servers have granted to the code, or 0. */
  readonly sessionMs: number;
  /** The longest overlap that a section allows, or 0. */
  readonly overlapMs: number;
  /** The time from the first entry to a new leader that the scenario brings before the holder could expire. */
  readonly newLeaderMs?: number;
  /** User code has seen an order that ZooKeeper leaves open, and the servers of the runs can change it. */
  readonly meetsOrders?: boolean;
  /** A section has no stay here if one client has held it from the first entry to the end of the run. */
  readonly stays: readonly Stay[];
}

/** A fault that comes this long after an event, or later, aims at the wait that follows the event. */
export const WAIT_DELAY_MS = 25;

const NAMES: Partial<Record<TraceEventType, (values: string) => string>> = {
  watchEvent: (type) => `the watch event ${type}`,
  entered: (section) => `entering ${section === '' ? 'a section' : `\`${section}\``}`,
  left: (section) => `leaving ${section === '' ? 'a section' : `\`${section}\``}`,
  stretched: () => 'stretched work',
  keeperState: () => 'connecting',
  fakeCalling: (method) => `the call of ${method}`,
  fakeCalled: (method) => `the return of ${method}`,
  bytesSent: () => 'a message to another process',
};

/** Such as `create /lock/*`, or `the wait after get /config`. */
export function stepName({ event, fields, kind }: Selector & { readonly kind?: StepKind }): string {
  const values = Object.values(fields).join(' ');
  return `${kind === 'wait' ? 'the wait after ' : ''}${NAMES[event]?.(values) ?? values}`;
}
