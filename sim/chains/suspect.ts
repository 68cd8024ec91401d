/** A client of a broken check, with the helpers that its reasons share. */
import { isRead } from '../../protocol/client-packets.ts';
import { ErrorCode } from '../../protocol/errors.ts';
import type { ClientCall, ZnodeChange } from '../evidence/znode-history.ts';
import { type Party } from '../trace/party.ts';
import type { RunHistory } from './history.ts';
import { errorOf } from './request.ts';
import { isChildOf } from './tree.ts';
import type { Micros } from '../kernel/time.ts';

/** A client at the moment when a check was broken. */
export interface Suspect {
  readonly history: RunHistory;
  readonly party: Party;
  readonly name: string;
  readonly at: Micros;
  /** Its calls that had begun, and its changes that were committed. */
  readonly calls: readonly ClientCall[];
  readonly changes: readonly ZnodeChange[];
}

export const isNear = (one: string, other: string): boolean =>
  one === other || isChildOf(one, other) || isChildOf(other, one);

export const pathOf = ({ body }: ClientCall): string => ('path' in body ? body.path : '');

export const zxidOf = ({ answer }: ClientCall): number => answer?.zxid ?? 0;

export const suspectOf = (history: RunHistory, party: Party, at: number): Suspect => ({
  history,
  party,
  at,
  name: history.nameOf(party),
  calls: history
    .callsOf(party)
    .filter(({ invokedAt, body }) => invokedAt <= at && body.op !== 'closeSession'),
  changes: history.changes.filter((change) => change.party === party && change.at <= at),
});

export const readsOf = ({ calls, at }: Suspect): readonly ClientCall[] =>
  calls.filter((call) => isRead(call.body) && zxidOf(call) > 0 && (call.endedAt ?? Infinity) <= at);

export const hasFailed = (call: ClientCall, at: number): boolean =>
  (call.endedAt ?? Infinity) <= at && (errorOf(call) ?? ErrorCode.OK) !== ErrorCode.OK;

/** Each examined write reads the history of its znode. */
export const MAX_WRITES = 200;
