import { clockTime, fromMs, type Micros, micros } from '../../../../kernel/time.ts';
import { type Party, serverParty } from '../../../../model/trace/party.ts';
import { ContextReader } from '../../checker.ts';
import type { CheckerContext } from '../../state/context.ts';
import type { FinalServer } from '../../state/final-state.ts';
import { allOf, type EventHandlers } from '../../trace-reader.ts';
import { ServerSteps } from './server-steps.ts';
import { ServerWaits, type Wait } from './server-waits.ts';
import { type Note, note } from '../../rule.ts';

/** How often a server has given up its role at the same step, with the facts of the last time. */
interface Setback {
  readonly times: number;
  readonly at: Micros;
  readonly reason: string;
  readonly wait: Wait | undefined;
}

type StalledServer = Pick<FinalServer, 'sid' | 'absence' | 'serving' | 'lastZxid'>;

/** By the step of the protocol at which the server gave up. The key is undefined if it gave up while it served. */
type Setbacks = Map<Wait['step'] | undefined, Setback>;

/** A connect request or write that a server has got from the probe, Zabsim's own client in the settling phase. */
interface ProbeRequest {
  readonly server: Party;
  readonly at: Micros;
  readonly isWrite: boolean;
}

const serverWaits = note<{ server: Party; wait: Wait }>(
  'stall',
  ({ server, wait }, { who }) => `at the end, ${who(server)} waits for ${wait.what}: ${wait.facts}`,
);

const givesUp = note<Setback & { server: Party; since: Micros }>('stall', (facts, { who }) => {
  const { server, times, since, at, reason, wait } = facts;
  const during = wait === undefined ? 'it served' : `it waited for ${wait.what}: ${wait.facts}`;
  return `at the end, ${who(server)} has given up its role ${times} times at the same step since ${clockTime(since)}, last at ${clockTime(at)} (${reason}), while ${during}`;
});

const probeUnconnected = note<{ probe: Party }>(
  'stall',
  ({ probe }, { who }) =>
    `at the end, ${who(probe)} waits for a connection: no server has got a request from it`,
);

const probeWaits = note<ProbeRequest & { probe: Party; leader: Party; isForwarded: boolean }>(
  'stall',
  ({ probe, server, at, isWrite, leader, isForwarded }, { who, name, when }) => {
    const answer = isWrite ? 'the reply to its write' : 'a session';
    const forwarded =
      leader === server ? '' : `, and has ${isForwarded ? '' : 'not '}sent a REQUEST to ${name(leader)}`;
    return `at the end, ${who(probe)} waits for ${answer}: ${name(server)} has got its last request ${when(at)}${forwarded}`;
  },
);

/** Evidence for an ensemble that has not settled: where each server is stuck, or what it fails at again and again. */
export class Stalls extends ContextReader {
  readonly handlers: EventHandlers;
  readonly #steps: ServerSteps;
  readonly #waits: ServerWaits;
  /** How each server has given up roles since `beginAgain`. Undefined before the first call of that method. */
  #setbacks: Map<Party, Setbacks> | undefined;
  /** When the count of `#setbacks` began. */
  #since = micros(0);
  /** The last request of the probe that has reached a server. */
  #request: ProbeRequest | undefined;

  constructor(context: CheckerContext) {
    super(context);
    this.#steps = new ServerSteps(context.plan.ensemble.servers);
    this.#waits = new ServerWaits(context, this.#steps);
    const own: EventHandlers = {
      settlingBegan: () => this.beginAgain(),
      state: (party, { to, reason }, at) => {
        if (to === 'LOOKING') this.#onSetback(party, reason, at);
      },
      packets: ['connectRequest', 'request'],
      delivered: (party, { from, packet }, at) => {
        if (from !== context.probe) return;
        if (packet.type === 'connectRequest') this.#request = { server: party, at, isWrite: false };
        else if (packet.type === 'request' && packet.body.op !== 'ping')
          this.#request = { server: party, at, isWrite: true };
      },
    };
    this.handlers = allOf(own, this.#steps.handlers);
  }

  /** Starts to count anew how often servers give up their roles. */
  beginAgain(): void {
    this.#setbacks = new Map();
    this.#since = this.context.now;
  }

  /** One note for each of these servers that waits for something, unless it is lost or refuses to start. */
  ofServers(servers: readonly StalledServer[]): readonly Note[] {
    return servers.flatMap(({ sid, absence, serving, lastZxid }) => {
      if (absence !== undefined) return [];
      const server = serverParty(sid);
      const setback = this.#usualSetback(server);
      if (setback !== undefined) return [givesUp({ server, since: this.#since, ...setback })];
      const wait = this.#waits.of(server) ?? (serving ? this.#waits.forCommit(server, lastZxid) : undefined);
      return wait === undefined ? [] : [serverWaits({ server, wait })];
    });
  }

  /** A note on what the probe waits for, if it gets no answer although there is a leader. */
  ofProbe(): Note {
    const { probe } = this.context;
    if (this.#request === undefined) return probeUnconnected({ probe });
    const { server, at } = this.#request;
    const leader = this.#steps.of(server).role?.leader ?? server;
    const isForwarded = this.#steps.of(leader).from(server).requestAt >= at;
    return probeWaits({ ...this.#request, probe, leader, isForwarded });
  }

  #onSetback(party: Party, reason: string, at: Micros): void {
    if (this.#setbacks === undefined) return;
    const wait = this.#waits.of(party);
    const step = wait?.step;
    const setbacks = this.#setbacks.getOrInsertComputed(party, (): Setbacks => new Map());
    setbacks.set(step, { times: (setbacks.get(step)?.times ?? 0) + 1, at, reason, wait });
  }

  /** Picks the step at which the server gives up most often, because a run ends at a random point of the cycle. */
  #usualSetback(party: Party): Setback | undefined {
    const { now, zooCfgs } = this.context;
    const { initLimit, tickTime } = zooCfgs.of(party);
    const setbacks = [...(this.#setbacks?.get(party)?.values() ?? [])];
    const [usual] = setbacks.toSorted((a, b) => b.times - a.times);
    // A leader or learner waits for initLimit at most three times before it gives up its role.
    const longestCycle = fromMs(4 * initLimit * tickTime);
    const isOver = setbacks.every(({ at }) => now - at > longestCycle);
    return usual === undefined || usual.times < 2 || isOver ? undefined : usual;
  }
}
