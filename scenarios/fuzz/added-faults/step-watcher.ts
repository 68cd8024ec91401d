import type { OpName } from '../../../protocol/client-packets.ts';
import { isEphemeral } from '../../../protocol/create-mode.ts';
import type { SessionId } from '../../../protocol/ids.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { type Micros, toMs } from '../../../sim/kernel/time.ts';
import { isOfTracker } from '../../../sim/model/plan/java-clients.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { matchesFields } from '../../../sim/model/trace/event-fields.ts';
import { clientIndex, isClient, type Party } from '../../../sim/model/trace/party.ts';
import type { TraceEvent, TraceEventType, TraceSink } from '../../../sim/model/trace/trace-events.ts';
import { type Selected, Selectors } from './selectors.ts';
import { hasCode, lastMsOf, type Setting } from './setting.ts';
import { Stays } from './stays.ts';
import { type ObservedSteps, type CodeStep, type StepKind, stepName, WAIT_DELAY_MS } from './steps.ts';

const EVENTS: ReadonlySet<TraceEventType> = new Set([
  ...(['invoked', 'watchEvent', 'keeperState', 'sessionAttached', 'crashed', 'established'] as const),
  ...(['entered', 'left', 'tokenUsed', 'reported', 'fakeCalling', 'fakeCalled', 'bytesSent'] as const),
  'stated',
]);

/** These limits keep the cost of a busy run small. Steps beyond them get only the faults at random times. */
const MAX = { events: 50_000, steps: 60, occurrences: 12 };
/** So many steps after a new connection count as recovery, even if the code also makes them without faults. */
const STEPS_OF_RECOVERY = 3;

/** An event of a client under test that is a step, or that a wait may follow. */
interface Seen {
  readonly selected: Selected;
  readonly event: TraceEvent;
  readonly client: string;
  readonly atMs: number;
  readonly isRecovery: boolean;
  readonly isInSection: boolean;
  idleMs: number;
  leadsToEffect: boolean;
}

class ClientState {
  last: Seen | undefined;
  connections = 0;
  /** A process may have several sessions at once. */
  readonly connected = new Set<SessionId>();
  stepsSinceConnection = 0;
}

/** Learns from a run which steps the user's code makes in the clients under test. */
export class StepWatcher implements TraceSink {
  readonly #plan: RunPlan;
  readonly #targets: ReadonlySet<string>;
  readonly #selectors: Selectors;
  readonly #stays = new Stays();
  /** A trigger counts the events of all clients, so these include the clients that are not under test. */
  readonly #events: TraceEvent[] = [];
  readonly #seen: Seen[] = [];
  readonly #states = new Map<string, ClientState>();
  readonly #granted = new Map<unknown, number>();
  readonly #leadersMs: number[] = [];
  #sessionMs = 0;

  constructor(plan: RunPlan, targets: readonly string[]) {
    this.#plan = plan;
    this.#targets = new Set(targets);
    this.#selectors = new Selectors(targets);
  }

  reads(type: TraceEventType): boolean {
    return EVENTS.has(type);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'sessionAttached') this.#granted.set(event.sessionId, event.timeOut);
    if (event.type === 'established') this.#leadersMs.push(toMs(at));
    const client = isClient(party) ? this.#plan.clients[clientIndex(party)]?.name : undefined;
    const atMs = toMs(at);
    if (client === undefined || atMs >= this.#plan.durationMs) return;
    this.#stays.onEvent(atMs, client, event);
    if (event.type === 'stated' || this.#events.length >= MAX.events) return;
    this.#events.push(event);
    const path = event.type === 'invoked' && 'path' in event.body ? event.body.path : undefined;
    if (this.#targets.has(client) && !isOfTracker(this.#plan, party, path)) this.#note(atMs, client, event);
  }

  #note(atMs: number, client: string, event: TraceEvent): void {
    const state = this.#states.getOrInsertComputed(client, () => new ClientState());
    this.#follow(state, event);
    const selected = this.#selectors.of(event);
    if (state.last !== undefined) state.last.leadsToEffect ||= isEffect(event, selected);
    if (selected === undefined && event.type !== 'crashed' && event.type !== 'keeperState') return;
    if (state.last !== undefined) state.last.idleMs = atMs - state.last.atMs;
    state.last = undefined;
    // A request without a connection is not sent, so no fault can lose it.
    if (selected === undefined || (event.type === 'invoked' && state.connected.size === 0)) return;
    const isRecovery = state.connections > 1 && state.stepsSinceConnection++ <= STEPS_OF_RECOVERY;
    const idleMs = this.#plan.durationMs - atMs;
    const isInSection = this.#stays.isInSection(client);
    state.last = { selected, event, client, atMs, isRecovery, isInSection, idleMs, leadsToEffect: false };
    this.#seen.push(state.last);
  }

  #follow(state: ClientState, event: TraceEvent): void {
    if (event.type === 'crashed') state.connected.clear();
    if (event.type !== 'keeperState') return;
    state.connected.delete(event.sessionId);
    if (event.state !== 'SyncConnected' && event.state !== 'ConnectedReadOnly') return;
    state.connected.add(event.sessionId);
    state.connections++;
    state.stepsSinceConnection = 0;
    this.#sessionMs = Math.max(this.#sessionMs, this.#granted.get(event.sessionId) ?? 0);
  }

  /** The observed steps. If `setting` already has the run without faults, only the steps of recovery are returned. */
  observation(setting: Setting): ObservedSteps {
    const [plain] = setting.observations;
    const known = new Set(plain?.steps.map(stepName));
    const named = this.#seen
      .filter(({ atMs }) => atMs < lastMsOf(setting))
      .flatMap((seen) =>
        kindsOf(seen).map((kind) => ({ seen, kind, name: stepName({ ...seen.selected, kind }) })),
      )
      .filter(({ seen, name }) => seen.isRecovery || !known.has(name));
    const steps = [...groupBy(named, ({ name }) => name).values()].slice(0, MAX.steps).map((group) =>
      this.#stepOf(
        { ...group[0].seen.selected, kind: group[0].kind },
        group.map(({ seen }) => seen),
      ),
    );
    return {
      steps,
      sessionMs: this.#sessionMs,
      ...(this.#meetsOrders() && { meetsOrders: true }),
      ...this.#newLeader(steps),
      ...this.#stays.until(this.#plan.durationMs),
    };
  }

  /** Whether user code lists znodes, or has ephemerals that one txn deletes. */
  #meetsOrders(): boolean {
    const requests = this.#seen.flatMap(({ event, client }) =>
      event.type === 'invoked' ? { ...event.body, client } : [],
    );
    const owners = requests.flatMap((body) =>
      'flags' in body && isEphemeral(body.flags) ? body.client : [],
    );
    const isSeen = requests.some(({ op }) => LISTINGS.has(op)) || new Set(owners).size < owners.length;
    return isSeen && hasCode(this.#plan);
  }

  /** How long a new leader delays an expiry, by restarting all timeouts (the constructor of SessionTrackerImpl). */
  #newLeader(steps: readonly CodeStep[]): Pick<ObservedSteps, 'newLeaderMs'> {
    const enteredMs = steps.find(({ kind }) => kind === 'section')?.occurrences[0]?.atMs ?? Infinity;
    const { tickTime, syncLimit } = this.#plan.ensemble;
    // No session expires while the followers wait for a silent leader.
    const reachMs = this.#sessionMs + (syncLimit + 1) * tickTime;
    const lastMs = this.#leadersMs.reduce(
      (since, ms) => (ms > since && ms < since + reachMs ? ms : since),
      enteredMs,
    );
    return lastMs > enteredMs ? { newLeaderMs: Math.ceil(lastMs - enteredMs) } : {};
  }

  #stepOf(selected: Required<Selected>, all: readonly Seen[]): CodeStep {
    const counted = this.#events.filter(
      (event) => event.type === selected.event && matchesFields(event, selected.fields),
    );
    const occurrences = spreadOver(selected.kind === 'section' ? withRivals(all) : all).map((seen) => ({
      count: counted.indexOf(seen.event) + 1,
      atMs: Math.ceil(seen.atMs),
      client: seen.client,
      idleMs: Math.floor(seen.idleMs),
      leadsToEffect: seen.leadsToEffect,
      isInSection: seen.isInSection,
    }));
    return { ...selected, isSetup: selected.kind === 'write' && all.every(createsForGood), occurrences };
  }
}

const LISTINGS: ReadonlySet<OpName> = new Set(['getChildren', 'getChildren2', 'getEphemerals', 'multiRead']);

const kindsOf = ({ selected: { kind }, idleMs }: Seen): readonly StepKind[] => [
  ...(kind === undefined ? [] : [kind]),
  ...(idleMs >= 2 * WAIT_DELAY_MS ? ['wait' as const] : []),
];

function isEffect(event: TraceEvent, selected: Selected | undefined): boolean {
  if (event.type === 'reported') return event.isOnce === true;
  if (event.type === 'tokenUsed') return true;
  return selected?.kind === 'write' || selected?.kind === 'call' || selected?.kind === 'section';
}

function createsForGood({ event, selected }: Seen): boolean {
  if (event.type !== 'invoked' || !('flags' in event.body)) return false;
  return !isEphemeral(event.body.flags) && !String(selected.fields.path).endsWith('*');
}

/** The entries into a section after which another client still enters, or else only the first entry. */
function withRivals(entries: readonly Seen[]): readonly Seen[] {
  const lastRival = entries.findLastIndex(({ client }) => client !== entries.at(-1)?.client);
  return entries.slice(0, Math.max(1, lastRival + 1));
}

/** Picks the first few occurrences, as some code does all its work at once, and others evenly up to the last. */
function spreadOver(all: readonly Seen[]): readonly Seen[] {
  if (all.length <= MAX.occurrences) return all;
  const half = MAX.occurrences / 2;
  const later = all.slice(half);
  const picks = Array.from(
    { length: half },
    (_, index) => Math.ceil(((index + 1) * later.length) / half) - 1,
  );
  return [...all.slice(0, half), ...picks.flatMap((index) => later[index] ?? [])];
}
