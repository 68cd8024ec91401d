/**
 * A fact is one event of the trace. Code that explains a failure only selects facts, and `fact-text.ts` words them from
 * their own fields. So a bad selection makes a report incomplete, but never false.
 */
import { processOf } from '../../model/trace/party.ts';
import type { PastFault } from '../chains/faults.ts';
import type { ClientCall, HistoryFact } from '../code/znode-history.ts';
import type { Recorded } from '../recording.ts';

/** The start of a fault, with the processes that it hit. */
interface FaultFact {
  readonly kind: 'fault';
  readonly index: number;
  readonly fault: PastFault;
}

export type Fact = HistoryFact | FaultFact;

/** The results of lookups, the most important first. A lookup that found nothing stays in the list as undefined. */
export type Facts = readonly (Fact | undefined)[];

export function eventFact(recorded: Recorded): Fact;
export function eventFact(recorded: Recorded | undefined): Fact | undefined;
export function eventFact(recorded: Recorded | undefined): Fact | undefined {
  if (recorded === undefined) return undefined;
  const { at, index, party, event } = recorded;
  const paths = event.type === 'watchEvent' ? [event.path] : [];
  return { kind: 'event', at, index, party, event, paths, session: undefined };
}

export const faultFact = (fault: PastFault | undefined): Fact | undefined =>
  fault && { kind: 'fault', index: fault.index, fault };

const aboutCall = (
  call: ClientCall,
): Pick<HistoryFact, 'party' | 'paths' | 'session'> & { call: ClientCall } => ({
  party: processOf(call.party),
  paths: 'path' in call.body ? [call.body.path] : [],
  session: call.session,
  call,
});

/** The moment at which the client made the call. */
export const requestFact = (call: ClientCall): HistoryFact => ({
  kind: 'request',
  at: call.invokedAt,
  index: call.index,
  ...aboutCall(call),
});

/** The end of the call if that came by `until`, or else its start. */
export function callFact(call: ClientCall, until = Infinity): HistoryFact {
  const { endedAt: at, endIndex: index } = call;
  if (at === undefined || index === undefined || at > until) return requestFact(call);
  return { kind: 'outcome', at, index, ...aboutCall(call) };
}
