import { Reason } from '../../../protocol/reasons.ts';

/** Clearer words for reasons in events. The reasons themselves feed fingerprints, so they never change. */
const CLEARER: ReadonlyMap<string, string> = new Map([
  [Reason.ZXID_ROLLOVER, 'it had used up the 32-bit zxid counter of its epoch (zxid rollover)'],
  [Reason.TOO_FEW_FOLLOWERS, 'too few followers were in sync for a quorum'],
  [Reason.LEADER_SILENT, 'nothing arrived from the leader within the read timeout'],
  [
    Reason.PING_STUCK,
    'nothing arrived from the leader within the read timeout, and its ping reply was stuck',
  ],
  [Reason.ACK_TIMEOUT, "a proposal wasn't acknowledged within syncLimit"],
  [Reason.BEHIND_THE_CLIENT, 'the client had seen a newer zxid than this server had'],
  [Reason.SERVER_SILENT, "it hadn't heard from the server in time"],
]);

/** The reason of an event after a colon, or nothing if the event has none. */
export const withReason = (reason: string): string => reason && `: ${CLEARER.get(reason) ?? reason}`;
