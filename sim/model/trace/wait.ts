/** Where the time of a wait went, as `--json` prints it. `sim/explain/waits` measures it, and `reports/` words it. */
import type { LibraryName } from '../../../protocol/client/libraries/libraries.ts';
import type { Cause } from '../catalogues/causes.ts';
import type { Sender, ServerWork } from './load.ts';

export interface Wait {
  /**
   * What was waited for.
   * - `service`: an ensemble that commits, or a server that serves the client.
   * - `session`: the leader waited to hear from the client, and then expired its session.
   * - `answer`: the answer to one request.
   */
  readonly for: 'service' | 'session' | 'answer';
  /** Missing if the whole ensemble had no service. */
  readonly client?: string;
  readonly fromMs: number;
  readonly ms: number;
  /** The wait hadn't ended when the scenario or the expectation's time window did, so `ms` is only a lower bound. */
  readonly isCutShort?: true;
  /** The parts do not overlap, and add up to `ms`. They are in the order of their first occurrence. */
  readonly parts: readonly WaitPart[];
}

/** The total time that was spent waiting for one reason, which may have occurred several times. */
export interface WaitPart {
  readonly why: WaitReason;
  /** When it first began. */
  readonly fromMs: number;
  readonly ms: number;
  /** This part was still going on when the wait was cut short. */
  readonly isCutShort?: true;
  /** With `noQuorum`: how many voters the ensemble had. */
  readonly voters?: number;
  /** With `noQuorum`: the zoo.cfg has groups and weights, which decide what a quorum is. */
  readonly hasGroups?: true;
  /** With `cores`, `threads` and `disk`: the clients that sent the server the most in that time. */
  readonly senders?: readonly Sender[];
  /** The process that waited, or whose disk or threads worked. */
  readonly who?: string;
  /** The other end of the link, or the server for which `who` waited. */
  readonly peer?: string;
  /** The setting that decides the length of the timer, with its value. */
  readonly setting?: { readonly name: WaitSetting; readonly ms: number } | undefined;
  /** The library of the client, if the timer is one of its own. */
  readonly library?: LibraryName | undefined;
  /** With `noQuorum`, `noServer` and `stopped`: which processes were missing, and why. */
  readonly missing?: readonly Missing[];
  /** The fault, if `why` is `fault` or `untilFault`. */
  readonly cause?: Cause;
  /** If `why` is `timer`: the name of that timer in `protocol/`. */
  readonly timer?: string;
  /** If `why` is `cores`: the work that has cost the server the most meanwhile. */
  readonly work?: (ServerWork & { readonly inMs: number }) | undefined;
}

export type WaitSetting =
  'syncLimit' | 'initLimit' | 'cnxTimeout' | 'maxNotificationInterval' | 'sessionTimeout';

export interface Missing {
  readonly why: 'down' | 'paused' | 'diskStuck' | 'cutOff' | 'portClosed' | 'noQuorum';
  readonly who: readonly string[];
}

export type WaitReason =
  // No attempt could have succeeded, whatever the timers were.
  | 'noQuorum'
  | 'noServer'
  | 'stopped'
  // Faults of the timeline, and health probes.
  | 'fault'
  | 'untilFault'
  | 'probes'
  // Work of processes, disks and the network.
  | 'start'
  | 'loading'
  | 'snapshot'
  | 'disk'
  | 'threads'
  | 'cores'
  | 'link'
  | 'retransmission'
  // The timers of servers.
  | 'leaderSilent'
  | 'learnerSilent'
  | 'followersSilent'
  | 'learnersJoin'
  | 'votes'
  | 'betterVote'
  | 'electionHandshake'
  | 'leaderRetry'
  | 'readOnlyDelay'
  | 'timer'
  // Both servers and clients wait for this.
  | 'connect'
  // The timers of clients.
  | 'sinceLastSign'
  | 'serverSilent'
  | 'nextPing'
  | 'handshake'
  | 'refused'
  | 'reconnectPause'
  | 'givingUp'
  /** The service was back, and Zabsim noticed that at its next sample. */
  | 'sampling'
  /** The event queue does not show what was waited for. */
  | 'other';
