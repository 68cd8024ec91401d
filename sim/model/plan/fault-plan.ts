import { callOf, NEEDS_REAL_SERVERS } from '../catalogues/call-faults.ts';
import type { Target } from '../catalogues/targets.ts';
import type { Channel } from '../../../protocol/host.ts';
import type { TraceEventType } from '../trace/trace-events.ts';
import { type FaultCatalogue, type FaultKind, hasParameter } from '../catalogues/fault-kinds.ts';
import type { FaultDefinition } from '../catalogues/fault-definition.ts';
import type { Distribution } from '../../kernel/distributions.ts';
import { changesZooCfg } from '../catalogues/zoo-cfg-change.ts';
import { counted } from '../../kernel/numbers.ts';

export interface TimelineEntry {
  readonly trigger: Trigger;
  readonly fault: Fault;
  /** If this is undefined, another fault or the end of the fault phase ends the fault. */
  readonly ending: Ending | undefined;
  /** The fault as scenario files write it, such as `crash: leader`. Also the key of the fault's random numbers. */
  readonly text: string;
  /** `file:line:column`, or what generated it. */
  readonly source: string;
}

/** The `count`-th event of this kind since `afterMs`. */
export interface When {
  readonly event: TraceEventType;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
  /**
   * Whose events count. `anyFollower`, `anyObserver`, `anyServer` and `anyClient` mean the first such process here; see
   * `RunPlan.roleInOn`.
   */
  readonly on: Target | undefined;
  readonly count: number;
  readonly afterMs: number;
  /** Events at this time or later do not count. */
  readonly beforeMs?: number | undefined;
}

export type Trigger =
  | { readonly kind: 'at'; readonly atMs: number }
  /** Again and again; for the first time one interval after `fromMs`. */
  | {
      readonly kind: 'every';
      readonly interval: Distribution;
      readonly fromMs: number;
      readonly untilMs: number;
      readonly times: number;
    }
  /** `delayMs` after the entry above has been injected for the first time. */
  | { readonly kind: 'then'; readonly delayMs: number }
  /**
   * `delayMs` after the event. With `afterPrevious`, only events after the first injection of the entry above count.
   */
  | ({ readonly kind: 'when'; readonly delayMs: number; readonly afterPrevious: boolean } & When);

export type Ending =
  | { readonly kind: 'for'; readonly ms: number }
  | { readonly kind: 'until'; readonly atMs: number }
  /** The fault ends when the entry below is injected for the first time. */
  | { readonly kind: 'untilNext' }
  /** The fault ends at an event. Events before its injection do not count. */
  | ({ readonly kind: 'untilEvent' } & When);

/** Connections to these ports, or to all of them. */
export type Port = Channel | 'all';
/** Which of the writes that no fsync covered are lost in a crash. */
export type Loss = FaultOf<'crash'>['lose'];

/** A fault of this kind. Its fields are derived from its definition in `FaultCatalogue`. */
export type FaultOf<Kind extends FaultKind> = {
  readonly [One in Kind]: { readonly kind: One } & FieldsOf<FaultCatalogue[One]>;
}[Kind];
export type Fault = FaultOf<FaultKind>;

type FieldsOf<Definition> = Definition extends FaultDefinition<infer Fields> ? Fields : never;

/** The faults that have this parameter. */
export type FaultWith<Name extends string> = {
  [Kind in FaultKind]: Name extends keyof FaultOf<Kind> ? FaultOf<Kind> : never;
}[FaultKind];

/** The targets of a fault, in the sides that it separates. A fault that separates nothing has one side at most. */
export function sidesOf(fault: Fault): readonly (readonly Target[])[] {
  if ('groups' in fault) return fault.groups;
  if ('between' in fault) return fault.between;
  return 'target' in fault ? [fault.target] : [];
}

/** Whether the fault can give servers another release or another zoo.cfg. */
export const isRestart = (fault: Fault | undefined): fault is FaultWith<'release'> =>
  fault !== undefined && hasParameter(fault.kind, 'release');

/** Whether the fault makes one call to the operating system fail or hang. It waits for a real server to make it. */
export const isOfCall = (fault: Fault): fault is FaultWith<'call'> => 'call' in fault;

export const strikesCalls = ({ timeline }: { readonly timeline: readonly TimelineEntry[] }): boolean =>
  timeline.some(({ fault }) => isOfCall(fault));

/** Returns an error message if the plan has `failCall` or `hangCall`, which simulated servers cannot run. */
export function refusalOfCalls({
  timeline,
}: {
  readonly timeline: readonly TimelineEntry[];
}): string | undefined {
  const entry = timeline.find(({ fault }) => isOfCall(fault));
  return entry && `${entry.source}: ${entry.fault.kind} needs --real, because ${NEEDS_REAL_SERVERS}`;
}

/** Describes the call that a fault affects, such as `list a folder in FileTxnLog.getLastLoggedZxid`. */
export const callWords = (fault: FaultWith<'call'>): string => `${callOf(fault.call).does} in ${fault.in}`;

/** What a restart changes, as the end of a clause: ` with the release 3.9.5`. Empty for any other fault. */
export function restartDetail(fault: Fault): string {
  if (isRestart(fault) && fault.members) return ` with ${counted(fault.members.length, 'member')}`;
  if (changesZooCfg(fault)) return ' with another zoo.cfg';
  return isRestart(fault) && fault.release ? ` with the release ${fault.release}` : '';
}

/** Whether the timeline stretches the work of the user's code, which then has to mark the timers of that work. */
export const stretchesWork = (timeline: readonly TimelineEntry[]): boolean =>
  timeline.some(({ fault }) => fault.kind === 'stretch');
