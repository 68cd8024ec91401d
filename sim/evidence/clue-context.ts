/** The input of the search for clues, and the helpers that all clues share. */
import { errorName } from '../../protocol/errors.ts';
import { when } from '../checkers/words.ts';
import type { Micros } from '../kernel/time.ts';
import type { Party, PartyNames } from '../trace/party.ts';
import { errorOfAnswer } from '../trace/answers.ts';
import type { ClientCall, ZnodeChange, HistoryFact, CallOutcome } from './znode-history.ts';
import { callText } from './history-steps.ts';

/** The history of a run up to the moment at which a check was broken. */
export interface ClueContext {
  readonly facts: readonly HistoryFact[];
  readonly until: Micros;
  /** The clients that the check is about. */
  readonly suspects: readonly Party[];
  /** Other clients that use the same znodes. A check may name the client that notices a mistake, and not its author. */
  readonly others: readonly Party[];
  /**
   * Clients that the check names, but that have no operations. External programs report under names that are not linked
   * to a session.
   */
  readonly reporters: readonly Party[];
  readonly nameOf: PartyNames;
}

export interface Clue {
  readonly text: string;
  /** How code usually avoids it, as whole sentences. */
  readonly repair: string;
  /** The facts that the text refers to. */
  readonly facts: readonly HistoryFact[];
}

export const isChange = (fact: HistoryFact): fact is ZnodeChange => fact.kind === 'change';
export const isOutcome = (fact: HistoryFact): fact is CallOutcome => fact.kind === 'outcome';
export const isEphemeral = ({ txn }: ZnodeChange): boolean => 'ephemeral' in txn && txn.ephemeral;

/** The zxid of the state that an operation saw. Facts are ordered by zxid and not by time, because a server may lag. */
export const zxidOf = (fact: HistoryFact): number =>
  fact.kind === 'change' ? fact.zxid : (fact.call?.answer?.zxid ?? 0);

export const errorText = ({ answer }: ClientCall): string =>
  answer === undefined ? 'no answer' : errorName(errorOfAnswer(answer));
export const outcomeName = ({ call }: CallOutcome): string => callText(call.body);
export const locationSuffix = ({ call }: HistoryFact): string =>
  call?.location === undefined ? '' : ` (${call.location})`;
export const whenAndWhere = (fact: HistoryFact): string => when(fact.at) + locationSuffix(fact);

/** Describes a change: `bob deleted /locks/a at 1.250 s (lock.ts:20:14)`. */
export function changeSentence(change: ZnodeChange, nameOf: PartyNames): string {
  const { party, verb, path, txn, isExpiry } = change;
  const end = `the ${isExpiry ? 'expiry' : 'end'} of ${nameOf(party)}'s session`;
  return `${txn.type === 'closeSession' ? end : nameOf(party)} ${verb} ${path} ${whenAndWhere(change)}`;
}
