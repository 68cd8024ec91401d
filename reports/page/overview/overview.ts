/**
 * What the page shows of many runs: of a campaign, of seeds and scenarios, or of the table of `downtime`. The command
 * has worded everything, so the page draws it without a simulation. Its size does not depend on the number of runs.
 *
 * `Run` is whatever names a run. In the page, that is its index among the attached runs.
 */
export interface Overview<Run = number> {
  /** `zabsim fuzz` */
  readonly command: string;
  /** The first line of the report in the terminal. */
  readonly headline: string;
  readonly tone: Tone;
  /** The sentences that complete the headline. */
  readonly answer: readonly string[];
  readonly counts: readonly Count[];
  /** The most important group comes first. */
  readonly groups: readonly Group<Run>[];
  /** What was tested, and on which release. */
  readonly facts: readonly Fact[];
  readonly plots: readonly Plot[];
  readonly lists: readonly List<Run>[];
  /** The ids of known defects that have no row, such as those that `--allow-known` excused. */
  readonly defects?: readonly string[] | undefined;
}

export type Tone = 'bad' | 'warning' | 'good' | 'plain';

export interface Count {
  readonly label: string;
  readonly count: number;
  readonly tone: Tone;
}

export interface Fact {
  readonly label: string;
  readonly texts: readonly string[];
}

export interface Group<Run = number> {
  readonly title: string;
  /** What the rows have in common. */
  readonly note?: string | undefined;
  /** The column titles: first that of the rows' names, then one for each cell. */
  readonly columns: readonly string[];
  readonly rows: readonly Row<Run>[];
  readonly strips?: readonly Strips<Run>[] | undefined;
  /** A line about the rows that were left out. */
  readonly more?: string | undefined;
}

export interface Row<Run = number> {
  readonly tone: Tone;
  /** Replaces the usual mark of the tone, as `?` does for a row that fails because it wasn't tested. */
  readonly mark?: string | undefined;
  readonly name: string;
  readonly text?: string | undefined;
  readonly cells: readonly string[];
  /** The colours of the first cells. */
  readonly cellTones?: readonly Tone[] | undefined;
  readonly spread?: Spread | undefined;
  /** Advice on what to do about this result. */
  readonly next: readonly string[];
  /** The ids of the known defects that are to blame. The list "Known defects" gives their titles. */
  readonly defects?: readonly string[] | undefined;
  /** Missing if the row is about no single run, or if the page cannot make that run. */
  readonly run?: Run | undefined;
  readonly repeat?: { readonly command: string; readonly fingerprint?: string | undefined } | undefined;
}

/** How long an outage was over the seeds, in ms. An outage that did not end is null, because JSON has no Infinity. */
export interface Spread {
  readonly least: number | null;
  readonly median: number | null;
  readonly worst: number | null;
  /** The three figures in words. */
  readonly text: string;
}

/** Bars side by side. */
export interface Plot {
  readonly title: string;
  /** What the bars show, in words. It is the caption, and also serves readers who cannot see the bars. */
  readonly text: string;
  readonly tone: Tone;
  /** What the height of a bar counts: `run`. */
  readonly unit: string;
  /** The labels of the axis, at equal distances from end to end. */
  readonly axis: readonly string[];
  readonly limit?: Limit | undefined;
  readonly bars: readonly { readonly label: string; readonly value: number }[];
}

/** What the scenario expects. A `place` is a share of the axis. */
interface Limit {
  readonly place: number;
  readonly text: string;
}

/** One measure of several variants. A wait without an end has the place null. */
export interface Strips<Run = number> {
  readonly title: string;
  readonly axis: readonly string[];
  readonly strips: readonly {
    readonly name: string;
    readonly median: number | null;
    readonly limit?: Limit | undefined;
    readonly points: readonly {
      readonly place: number | null;
      readonly text: string;
      readonly hasFailed: boolean;
      readonly run?: Run | undefined;
    }[];
  }[];
}

/** Names, which may open a run, or lead to another address. */
export interface List<Run = number> {
  readonly title: string;
  readonly note: string;
  readonly items: readonly {
    readonly name: string;
    readonly run?: Run | undefined;
    readonly address?: string | undefined;
  }[];
}
