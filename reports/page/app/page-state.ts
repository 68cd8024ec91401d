import { type Micros, micros } from '../../../sim/kernel/time.ts';
import type { Party } from '../../../sim/model/trace/party.ts';
import type { Library } from '../engine/library.ts';
import type { FoundEvents } from '../engine/find-events.ts';
import type { EnsembleState } from '../engine/moment.ts';
import type { Lesson } from '../model/tour.ts';
import type { MessageKind } from '../model/message-kinds.ts';
import { type Axis, DrawnRun } from '../timeline/drawn-run.ts';
import type { Explanation } from '../../../scenarios/explain/why/explain.ts';
import { loggedSentences } from '../model/logged-run.ts';
import { labelOf } from '../model/compared-runs.ts';
import { type FailureEvidence, evidenceOf, type EvidenceStep } from '../model/evidence.ts';
import { type Sentence, sentencesOf } from '../model/sentences.ts';
import type { RunRequest } from '../run-request.ts';
import type { Chance, RecordedRun } from '../model/recorded-run.ts';

export type Tab = 'moment' | 'narration' | 'promises' | 'outages' | 'load' | 'difference' | 'scenario';

export interface PageState {
  readonly runs: readonly OpenRun[];
  readonly current: number;
  /** The moment that the reader looks at, in µs. */
  readonly moment: Micros;
  /** The part of the run that the timeline shows. Undefined for the whole run. */
  readonly visible: readonly [from: number, to: number] | undefined;
  /** The server whose details are shown. */
  readonly server: Party | undefined;
  /** The state of the servers at `moment`, as soon as the engine has computed it. */
  readonly servers: EnsembleState | undefined;
  readonly tab: Tab;
  /** The failure whose events are numbered on the timeline: its index in `evidence`. */
  readonly promise: number;
  /** The index of the step that the reader has last chosen in the story of the failure `promise`. */
  readonly step: number | undefined;
  readonly axis: Axis;
  readonly hidden: ReadonlySet<MessageKind>;
  readonly isDark: boolean;
  /** The txn whose messages are emphasized; 0 for none. */
  readonly followed: number;
  readonly isPlaying: boolean;
  readonly speed: number;
  /** The menu with faults, at a position on the timeline. `target`: a server or client, or a role. */
  readonly menu: { readonly x: number; readonly y: number; readonly target: string } | undefined;
  readonly search: SearchState;
  /** The tour, or the captions of the scenario. */
  readonly lesson: Lesson | undefined;
  readonly isHelpOpen: boolean;
  /** The reader has left the playground for the full view of its run. */
  readonly showsDetails: boolean;
  /** The work that the page is busy with, and its progress. */
  readonly task: Task | undefined;
  readonly error: string | undefined;
  readonly library: Library | undefined;
}

export interface SearchState {
  readonly text: string;
  /** Undefined while the engine searches, and for plain words, which only filter the narration. */
  readonly found?: FoundEvents;
}

interface Task {
  readonly text: string;
  readonly share?: number;
  readonly canCancel?: boolean;
}

export const INITIAL: PageState = {
  runs: [],
  current: 0,
  moment: micros(0),
  visible: undefined,
  server: undefined,
  servers: undefined,
  tab: 'moment',
  promise: 0,
  step: undefined,
  axis: 'compact',
  hidden: new Set(['pings']),
  isDark: false,
  followed: 0,
  isPlaying: false,
  speed: 1,
  menu: undefined,
  search: { text: '' },
  lesson: undefined,
  isHelpOpen: false,
  showsDetails: false,
  task: undefined,
  error: undefined,
  library: undefined,
};

/** A run that the reader can switch to. */
export interface OpenRun {
  readonly request: RunRequest;
  /** The text of its tab. */
  readonly label: string;
  readonly drawn: DrawnRun;
  readonly sentences: readonly Sentence[];
  readonly evidence: readonly FailureEvidence[];
  /** How likely the failure was at each moment, if the reader has asked for it. */
  readonly chances: readonly Chance[];
  readonly explanation?: Explanation;
  readonly difference?: FirstDifference;
}

/** The first difference between this run and another one. */
interface FirstDifference {
  readonly other: RunRequest;
  readonly at: Micros;
  /** The next events that only this run has, and those that only the other one has. */
  readonly own: readonly EvidenceStep[];
  readonly others: readonly EvidenceStep[];
}

/** Derives what the page shows of a run, or of the part that has been simulated so far. */
export const opened = (request: RunRequest, run: RecordedRun): OpenRun => ({
  request,
  label: labelOf(run),
  drawn: new DrawnRun(run),
  sentences: run.logs === undefined ? sentencesOf(run) : loggedSentences(run.logs),
  evidence: evidenceOf(run),
  chances: [],
});

/** How likely the failure was at each moment that was examined. */
export const chancesOf = ({ estimates, times, brokenAt }: Explanation): readonly Chance[] =>
  estimates.map(({ moment, failed, futures }) => ({
    at: times[moment] ?? brokenAt,
    share: failed / futures,
  }));
