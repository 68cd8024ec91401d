/** Why a fault had no effect. `reports/text/idle-faults-text.ts` has the meaning of each. */
export type IdleReason =
  | 'neverDue'
  | 'noTarget'
  | 'down'
  | 'running'
  | 'notPaused'
  | 'noLink'
  | 'notHeld'
  | 'noConnection'
  | 'noMember'
  | 'overruled';

/** An entry of the timeline that had no effect in the whole run. */
export interface IdleFault {
  readonly text: string;
  readonly why: IdleReason;
}
