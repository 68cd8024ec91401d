/** Counts what servers and clients do in a run, so that the runs of two builds can be compared. */
import { errorName } from '../../../../protocol/errors.ts';
import type { Micros } from '../../../../sim/kernel/time.ts';
import { errorOfAnswer } from '../../../../sim/model/trace/answers.ts';
import { isServer, type Party } from '../../../../sim/model/trace/party.ts';
import { isBroken, type RunResult } from '../../../../sim/model/trace/result.ts';
import type { TraceEvent, TraceSink } from '../../../../sim/model/trace/trace-events.ts';
import type { SituationTally } from '../servers/stored-summary.ts';
import { situationsOf } from './named-situations.ts';

type Counts = ReadonlyMap<string, number>;

/**
 * Adds answers, packets and files to the named situations. No name has a text or a place of ZooKeeper's code,
 * because a harmless patch may reword or move those.
 */
export class Situations implements TraceSink {
  readonly #counts = new Map<string, number>();
  /** The operation of each request, by its client and number. */
  readonly #operations = new Map<string, string>();

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'invoked') this.#operations.set(`${party} ${event.op}`, event.body.op);
    for (const name of [...situationsOf(event), this.#nameOf(party, event)])
      if (name !== undefined) this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
  }

  countsWith({ promises, java = [] }: Pick<RunResult, 'promises' | 'java'>): Counts {
    return new Map([
      ...this.#counts,
      ...promises.filter(isBroken).map(({ name }) => [`${name} broken`, 1] as const),
      ['thread ended by an exception', java.filter(({ kind }) => kind === 'uncaught').length],
    ]);
  }

  #nameOf(party: Party, event: TraceEvent): string | undefined {
    if (event.type === 'answered')
      return `${this.#operations.get(`${party} ${event.op}`)} answered with ${errorName(errorOfAnswer(event))}`;
    if (event.type === 'proposed') return `${event.txn.body.type} proposed`;
    if (event.type === 'watchEvent') return `watch event ${event.eventType}`;
    if (event.type === 'keeperState') return `client in the state ${event.state}`;
    if (event.type === 'delivered' && isServer(party) && isServer(event.from))
      return `packet ${event.packet.type}`;
    if (event.type === 'epochWritten') return `${event.file} written`;
    if (event.type === 'configurationWritten') return 'configuration written';
    return event.type === 'snapshotWritten' ? 'snapshot written' : undefined;
  }
}

/** Has a tally for each situation that the two builds have had a different number of times in the run `index`. */
export function talliesOf(patch: Counts, baseline: Counts, index: number): readonly SituationTally[] {
  return [...new Set([...patch.keys(), ...baseline.keys()])].flatMap((situation) => {
    const surplus = (patch.get(situation) ?? 0) - (baseline.get(situation) ?? 0);
    if (surplus === 0) return [];
    return [{ situation, more: surplus > 0 ? [index] : [], fewer: surplus < 0 ? [index] : [] }];
  });
}
