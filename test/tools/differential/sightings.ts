/** What the clients of a program see, move by move, and the first place in which two sides differ. */
import { mapValues } from 'es-toolkit/object';
import {
  type AnswerFields,
  type FieldDifference,
  firstDifference,
  Transcript,
} from '../../../scenarios/addons/java/servers/transcript.ts';
import { fromMs, type Micros } from '../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { clientIndex, type Party } from '../../../sim/model/trace/party.ts';
import type { TraceEvent, TraceSink } from '../../../sim/model/trace/trace-events.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { normalized } from './normalizing.ts';
import { CLIENTS, type Program, type Schedule } from './program.ts';

export interface Sighting {
  /** A request, `event` or `state`. */
  readonly of: string;
  readonly fields: AnswerFields;
}

/** For each move, what each client has seen in its slot, in order. */
type Slots = readonly Record<string, readonly Sighting[]>[];

class Sightings implements TraceSink {
  readonly slots: Map<string, Sighting[]>[];
  readonly #startsMs: readonly number[];
  readonly #transcript: Transcript;

  constructor({ plan, startsMs }: Schedule) {
    this.slots = startsMs.map(() => new Map<string, Sighting[]>());
    this.#startsMs = startsMs;
    this.#transcript = new Transcript(plan);
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    this.#transcript.onEvent(at, party, event);
    const client = CLIENTS[clientIndex(party)];
    const sighting = client && this.#sightingOf(event);
    const slot = sighting && this.slots[this.#startsMs.findLastIndex((ms) => fromMs(ms) <= at)];
    if (client && sighting && slot) slot.getOrInsertComputed(client, () => []).push(sighting);
  }

  #sightingOf(event: TraceEvent): Sighting | undefined {
    if (event.type === 'keeperState') return { of: 'state', fields: { state: event.state } };
    if (event.type === 'watchEvent')
      return { of: 'event', fields: { event: `${event.eventType} ${event.path}` } };
    const answer = this.#transcript.answers.at(-1);
    if (event.type !== 'answered' || answer === undefined) return undefined;
    const { children, ephemerals, results = [] } = event.body ?? {};
    const lists = [
      children,
      ...results.map((result) => ('children' in result ? result.children : undefined)),
    ];
    const orders = {
      'order of children': lists.flatMap((list) => list ?? []).join(', '),
      'order of ephemerals': ephemerals?.join(', '),
    };
    return { of: answer.request, fields: { ...answer.fields, ...orders } };
  }
}

export function sightingsOf(program: Program, schedule: Schedule, plan: RunPlan, seed: string): Slots {
  const sightings = new Sightings(schedule);
  const run = new JudgedRun(plan, seed, { checkers: false, sinks: [sightings] });
  run.runWhile(() => run.cluster.queue.now < fromMs(plan.durationMs));
  return sightings.slots.map((slot, at) =>
    mapValues(Object.fromEntries(slot), (seen) => normalized(seen, program.moves.slice(0, at + 1))),
  );
}

export interface Difference extends FieldDifference {
  readonly move: number;
  readonly client: string;
  readonly of: string;
}

export function differenceOf(own: Slots, other: Slots): Difference | undefined {
  const fieldsOf = (seen?: Sighting): AnswerFields => ({ next: seen?.of ?? 'nothing', ...seen?.fields });
  for (const [move, slot] of own.entries())
    for (const client of CLIENTS) {
      const ours = slot[client] ?? [];
      const theirs = other[move]?.[client] ?? [];
      for (const [at, { of }] of (ours.length < theirs.length ? theirs : ours).entries()) {
        const difference = firstDifference(fieldsOf(ours[at]), fieldsOf(theirs[at]));
        if (difference) return { ...difference, move, client, of };
      }
    }
  return undefined;
}
