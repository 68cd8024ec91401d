/** Follows the state of one server through a trace, for the timeline of the terminal and for the lanes of the page. */
import type { Sid } from '../../../protocol/ids.ts';
import type { ZabState } from '../../../protocol/packets.ts';
import type { ShownState } from '../../../protocol/quorum-peer-view.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import type { LogNote } from './timeline-rows.ts';

/**
 * The role of a server is DOWN until its process starts, LOOKING from then on as in QuorumPeer, and then whatever its
 * `state` events say, until it crashes or exits. In the logs of real servers, the role is UNKNOWN until a line tells
 * it. A standalone server is STANDALONE from when it has read its data. A pause changes no role.
 */
export interface ServerStatus {
  readonly role: ShownState | 'DOWN' | 'UNKNOWN';
  /** A server with a role serves clients only in the phase BROADCAST. */
  readonly phase: ZabState | undefined;
  /** 0 until the server knows the epoch. */
  readonly epoch: number;
  readonly isPaused: boolean;
  /** The server that this one has elected. Undefined while it is looking. */
  readonly leader: Sid | undefined;
}

const DOWN: ServerStatus = { role: 'DOWN', phase: undefined, epoch: 0, isPaused: false, leader: undefined };

export const firstStatus = (isFromLogs: boolean): ServerStatus =>
  isFromLogs ? { ...DOWN, role: 'UNKNOWN' } : DOWN;

/** Returns `status` itself if the event does not concern it. */
export function statusAfter(status: ServerStatus, event: TraceEvent | LogNote): ServerStatus {
  switch (event.type) {
    case 'started':
      return { ...DOWN, role: 'LOOKING', phase: 'ELECTION' };
    case 'crashed':
    case 'exited':
      return DOWN;
    case 'recovered':
      return event.standalone ? { ...status, role: 'STANDALONE' } : status;
    case 'elected':
      return { ...status, leader: event.leader };
    case 'state':
      return {
        ...status,
        role: event.to,
        ...(event.to === 'LOOKING' && { phase: 'ELECTION', epoch: 0, leader: undefined }),
      };
    case 'stoppedServing':
      return { ...status, phase: 'ELECTION' };
    case 'logNote':
      if (event.state === undefined) return status;
      return { ...status, role: event.state, phase: 'BROADCAST', epoch: 0, leader: undefined };
    case 'zabState':
      return { ...status, phase: event.to };
    case 'paused':
    case 'resumed':
      return { ...status, isPaused: event.type === 'paused' };
    case 'epochFixed':
    case 'newLeaderAcked':
      return { ...status, epoch: event.epoch };
    case 'established':
    case 'serving':
      return { ...status, phase: 'BROADCAST', ...(status.role !== 'STANDALONE' && { epoch: event.epoch }) };
    default:
      return status;
  }
}
