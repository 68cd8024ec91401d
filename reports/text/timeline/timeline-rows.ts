import type { ShownState } from '../../../protocol/quorum-peer-view.ts';
import type { Micros } from '../../../sim/kernel/time.ts';
import type { Column } from './timeline-columns.ts';
import type { Note } from '../../../sim/model/trace/event-definition.ts';

/**
 * The state of a server that its column shows. `NO_QUORUM`: the server leads, but too few servers follow it.
 * `NOT_SERVING`: it leads, follows or observes, but serves no clients. `UNKNOWN`: the logs of a real server don't tell.
 */
export type LaneState = ShownState | 'NO_QUORUM' | 'NOT_SERVING' | 'DOWN' | 'PAUSED' | 'UNKNOWN';

/** A fact from the logs of real servers for which there is no trace event. */
export interface LogNote {
  readonly type: 'logNote';
  /** Shown in the column of its server. A note about the whole ensemble becomes a line across all columns. */
  readonly note?: Note;
  /** The state of the server from now on. */
  readonly state?: ShownState | 'DOWN' | 'UNKNOWN';
}

interface RowBase {
  readonly at: Micros;
  /** The state of each server at the end of the row, in the order of the configuration. */
  readonly lanes: LaneState[];
  /** The network, a disk or a clock has a fault. */
  readonly faulty: boolean;
}

/** A row has what servers did within a fifth of a second (`moment`), or counts since the previous row (`bulk`). */
export interface CellsRow extends RowBase {
  readonly kind: 'moment' | 'bulk';
  /** In the order of the columns. */
  readonly cells: readonly CellNote[][];
}

/** A line across the whole width. */
export interface BandRow extends RowBase {
  readonly kind: 'band';
  readonly mark: 'fault' | 'faultEnded' | 'other';
  readonly text: string;
}

export type TimelineRow = CellsRow | BandRow;

export interface TimelineTable {
  readonly columns: readonly Column[];
  readonly rows: readonly (TimelineRow | GapRow)[];
  /** The state of each server after the last event. */
  readonly lanes: readonly LaneState[];
  /** The virtual time of the last event. */
  readonly endedAt: Micros;
  /** How times are written, if not as the seconds of a run. */
  readonly clock?: Clock;
}

export interface Clock {
  readonly title: string;
  readonly textOf: (at: Micros) => string;
}

/** The states of all servers from some time on. */
export type LaneStates = Pick<TimelineRow, 'at' | 'lanes'>;

/** Stands for rows that were left out, or for election rounds that repeat the round shown above this row. */
export interface GapRow {
  readonly kind: 'gap';
  readonly what: 'rows' | 'rounds';
  readonly leftOut: number;
  /** The states that the servers went through in the rounds that were left out. The chart still shows them. */
  readonly states?: readonly LaneStates[];
}

/** Neighbouring notes of one series become one note: `votes 1→3`, `drops 1, 2`. */
export interface NoteSeries {
  readonly kind: 'votes' | 'drops';
  /** The server that the note names last. */
  readonly sid: number;
}

const SEPARATORS: Readonly<Record<NoteSeries['kind'], string>> = { votes: '→', drops: ', ' };

interface CellNote extends Note {
  readonly series?: NoteSeries | undefined;
}

/** Adds a note to a cell. A note of a phase replaces the cell's earlier note of a phase. */
export function addNote(cell: CellNote[], note: CellNote): void {
  const last = cell.at(-1);
  const { series } = note;
  if (series !== undefined && series.kind === last?.series?.kind) {
    const text = `${last.text}${SEPARATORS[series.kind]}${series.sid}`;
    if (series.sid !== last.series.sid) cell[cell.length - 1] = { text, shorter: [note.text], series };
    return;
  }
  const phase = note.isPhase === true ? cell.findIndex(({ isPhase }) => isPhase) : -1;
  if (phase >= 0) cell.splice(phase, 1);
  cell.push(note);
}

/**
 * Keeps the first `capacity` rows and the last `capacity` rows, so that the memory does not grow with the
 * length of the run.
 */
export class BoundedRows {
  readonly #capacity: number;
  readonly #first: (TimelineRow | GapRow)[] = [];
  readonly #last: (TimelineRow | GapRow)[] = [];
  #leftOut = 0;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  add(row: TimelineRow | GapRow): void {
    if (this.#first.length < this.#capacity) this.#first.push(row);
    else this.#last.push(row);
    if (this.#last.length <= this.#capacity) return;
    this.#last.shift();
    this.#leftOut++;
  }

  all(): (TimelineRow | GapRow)[] {
    const gap: GapRow[] = this.#leftOut > 0 ? [{ kind: 'gap', what: 'rows', leftOut: this.#leftOut }] : [];
    return [...this.#first, ...gap, ...this.#last];
  }
}

/**
 * Servers can look for a leader, join it and lose it again hundreds of times, for example while a disk fails
 * every write. Of such rounds between two faults, this keeps the first and the last, and counts the others.
 * All other rows are passed on as they are.
 */
export class FoldedRounds {
  readonly #passOn: (row: TimelineRow | GapRow) => void;
  /** The rows before the first round, those of the first round, and those of the last rounds. */
  #parts: TimelineRow[][] = [[]];
  #folded = 0;
  #foldedStates: LaneStates[] = [];
  #lanes: readonly LaneState[] = [];
  /**
   * A server has found a leader since the last round began. The round is complete if one loses its leader
   * after that.
   */
  #hasJoined = true;

  constructor(passOn: (row: TimelineRow | GapRow) => void) {
    this.#passOn = passOn;
  }

  add(row: TimelineRow): void {
    const changes = row.lanes.map((lane, index) => [this.#lanes[index] ?? 'DOWN', lane] as const);
    this.#lanes = [...row.lanes];
    if (row.kind === 'band' || changes.some(([before, now]) => isStopped(before) !== isStopped(now)))
      this.end();
    const losesLeader = changes.some(
      ([before, now]) => before !== 'LOOKING' && !isStopped(before) && now === 'LOOKING',
    );
    if (this.#hasJoined && losesLeader) {
      this.#foldOne();
      this.#parts.push([]);
      this.#hasJoined = false;
    }
    if (changes.some(([before, now]) => before === 'LOOKING' && now !== 'LOOKING')) this.#hasJoined = true;
    this.#parts.at(-1)?.push(row);
  }

  /** Passes on all rows that were kept back. */
  end(): void {
    if (this.#hasJoined) this.#foldOne();
    for (const [index, rows] of this.#parts.entries()) {
      if (index === 2 && this.#folded > 0)
        this.#passOn({ kind: 'gap', leftOut: this.#folded, what: 'rounds', states: this.#foldedStates });
      for (const row of rows) this.#passOn(row);
    }
    this.#parts = [[]];
    this.#folded = 0;
    this.#foldedStates = [];
    this.#hasJoined = true;
  }

  #foldOne(): void {
    if (this.#parts.length < 4) return;
    for (const { at, lanes } of this.#parts.splice(2, 1).flat()) {
      const before = this.#foldedStates.at(-1)?.lanes;
      if (lanes.some((lane, index) => lane !== before?.[index])) this.#foldedStates.push({ at, lanes });
    }
    this.#folded++;
  }
}

const isStopped = (lane: LaneState): boolean => lane === 'DOWN' || lane === 'PAUSED';
