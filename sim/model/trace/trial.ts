/** A trial is an edit of the user's scenario with its measured result. `scenarios/explain/experiments` runs them. */

/** An edit as the command line takes it. The trial's runs were loaded from these very strings. */
export interface TrialEdit {
  /** The values of `--vary`, in order, such as `ensemble.syncLimit=2`. The value `null` deletes a key. */
  readonly vary: readonly string[];
  /** The value of `--release`. */
  readonly release?: string | undefined;
}

/** The scenario and the options of the `zabsim run` command to which an edit is added. */
export interface TrialBase {
  readonly scenario: string;
  readonly config?: string | undefined;
  readonly release?: string | undefined;
  /** The scenario has no file yet, as in the viewer, and must first be saved under this name. */
  readonly isUnsaved?: true;
  /** The number of the round on real servers, if it isn't the first. */
  readonly round?: number | undefined;
  /** The options that choose real servers, if the trial ran on them. */
  readonly real?:
    | {
        readonly zookeeper?: readonly string[] | undefined;
        readonly property?: readonly string[] | undefined;
      }
    | undefined;
}

/** An edit that helped against a failure. */
export interface EditTrial {
  /** The edit as flags, without shell quotes: `--vary ensemble.syncLimit=2`. */
  readonly text: string;
  readonly edit: TrialEdit;
  readonly base: TrialBase;
  /** What the scenario has at the keys that the edit changes or deletes. A key that it adds isn't listed. */
  readonly replaces: readonly ReplacedValue[];
  readonly tried: TrialResult;
}

export interface ReplacedValue {
  readonly key: string;
  /** `file:line:column`, or the flag that set the value. */
  readonly place: string;
  /** The value as YAML on one line, without passwords. */
  readonly text: string;
}

export interface TrialResult {
  /** The failure that `failed` counts: a missed expectation, an outage, a client's lost session, or slow writes. */
  readonly of: 'expectation' | 'outage' | 'session' | 'slowWrites';
  /** The seeds that ran with and without the edit: a value for `--seeds`, or for `--seed` if there's only one. */
  readonly range: string;
  readonly seeds: number;
  /** How many of these seeds have the failure with the edit, and without it. */
  readonly failed: number;
  readonly failedBefore: number;
  /** What the three times below measure. `outage` is the longest one that overlaps the explained outage. */
  readonly figure?: 'outage' | 'slowestRead' | 'slowestWrite' | 'p99' | undefined;
  /** The highest and the lowest figure among the seeds with the edit. */
  readonly ms?: number | undefined;
  readonly leastMs?: number | undefined;
  /** The figure in the explained run. */
  readonly beforeMs?: number | undefined;
  /** Another expectation that one of the seeds meets without the edit, and misses with it. */
  readonly alsoMisses?: string | undefined;
}

/** What the trials of one failure found. */
export interface Trials {
  /** The edits that helped, the most informative first. */
  readonly remedies: readonly EditTrial[];
  /** The edits that ran too, and didn't help enough. */
  readonly otherEdits?: readonly TrialEdit[];
}

/** The edit that shows whether a storm needs the faults. */
export const WITHOUT_FAULTS: TrialEdit = { vary: ['timeline=null'] };

export const editWords = ({ vary, release }: TrialEdit): readonly string[] => [
  ...vary.flatMap((choice) => ['--vary', choice]),
  ...(release === undefined ? [] : ['--release', release]),
];
