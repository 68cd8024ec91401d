import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { clientParty, type Party, ENVIRONMENT } from '../../../sim/model/trace/party.ts';
import { fromMs, type Micros, micros } from '../../../sim/kernel/time.ts';
import { partyNamesWithSids } from '../../../sim/model/plan/party-names.ts';
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import { sidesOf } from '../../../sim/model/plan/fault-plan.ts';
import type { EventOf, TraceEvent, TraceSink } from '../../../sim/model/trace/trace-events.ts';
import { type Column, columnsOf } from './timeline-columns.ts';
import { cutList } from '../../../sim/kernel/numbers.ts';
import { changesLane, ServerLanes, LastingFaults } from './server-lanes.ts';
import {
  FoldedRounds,
  addNote,
  BoundedRows,
  type BandRow,
  type CellsRow,
  type LogNote,
  type NoteSeries,
  type TimelineTable,
} from './timeline-rows.ts';
import type { Note } from '../../../sim/model/trace/event-definition.ts';
import { definitionOf } from '../../../sim/model/trace/event-kinds.ts';

/** Events share a row if they happen within this time after its first event. */
const ROW_LENGTH: Micros = fromMs(200);
/** More notes would make a cell too tall to read beside its neighbours. */
const NOTES_PER_CELL = 8;
/**
 * Counts get a row before a server's note only this long after the last row, so that a few answers do not split an
 * election into many rows.
 */
const MIN_BULK_TIME: Micros = fromMs(1000);
/** How many of the servers and clients that a fault affects are named. */
const MAX_NAMES = 5;
/** A run has about this many rows of counts, so that the timeline of a run without faults fits on a screen. */
const BUCKETS_PER_RUN = 16;
const BUCKET_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 86_400];

/** The most settling time that the bucket length allows for. Most runs settle long before their deadline. */
const USUAL_SETTLING_MS = 120_000;

const SETTLING = {
  settlingBegan: 'the scenario ends; Zabsim heals all faults',
  settlingReached: 'all running servers are serving, and equal to each other',
};

/** A timeline shows a run, or the logs of real servers. */
interface TimelineSubject {
  readonly columns: readonly Column[];
  readonly lanes: ServerLanes;
  readonly lengthMs: number;
  /** The text of a fault's row. By default it is the text of the event. */
  readonly faultText?: (event: EventOf<'fault'>) => string;
}

const subjectOf = (plan: RunPlan): TimelineSubject => ({
  columns: columnsOf(plan),
  lanes: new ServerLanes(plan.ensemble),
  faultText: faultTexts(plan),
  lengthMs: plan.durationMs + Math.min(plan.settlingMs, USUAL_SETTLING_MS),
});

/**
 * Condenses the trace of a run into the rows of the timeline. Decisions of servers that are close in time
 * share a row. Commits and the outcomes of operations are only counted. The counts are shown at the end of
 * each bucket of time, before a fault, and before the next decision.
 */
export class TimelineRecorder implements TraceSink {
  readonly #rows: BoundedRows;
  readonly #rounds: FoldedRounds;
  readonly #indexOf: ReadonlyMap<Party, number>;
  readonly #faultText: (event: EventOf<'fault'>) => string;
  readonly #lanes: ServerLanes;
  readonly #faults = new LastingFaults();
  readonly #columns: readonly Column[];
  readonly #bucket: Micros;
  /** The servers that have just stopped serving, by column. Most look for a leader at once, and need no note for it. */
  readonly #stopped = new Map<number, { readonly at: Micros; readonly event: TraceEvent }>();
  #bucketEnd: Micros;
  /** The row that still takes notes. */
  #openRow: CellsRow | undefined;
  #lastRowAt = micros(0);
  #endedAt = micros(0);

  /** `capacity` is how many rows are kept from the beginning, and how many from the end. */
  constructor(subject: RunPlan | TimelineSubject, capacity = 150) {
    const { columns, lanes, lengthMs, faultText } = 'columns' in subject ? subject : subjectOf(subject);
    const servers = columns.flatMap(({ server }) => server ?? []);
    this.#rows = new BoundedRows(capacity);
    this.#rounds = new FoldedRounds((row) => this.#rows.add(row));
    this.#indexOf = new Map<Party, number>(servers.map(({ sid }, index) => [sid, index]));
    this.#faultText = faultText ?? (({ text }) => text);
    this.#lanes = lanes;
    this.#columns = columns;
    this.#bucket = bucketLength(lengthMs);
    this.#bucketEnd = this.#bucket;
  }

  onEvent(at: Micros, party: Party, event: TraceEvent): void {
    if (this.#stopped.size > 0) this.#noteLongStops(at);
    if (at >= this.#bucketEnd) this.#endBucket(at);
    this.#endedAt = at;
    for (const column of this.#columns) column.count(party, event);
    switch (event.type) {
      case 'proposed':
        return this.#lanes.onProposed(event.txn);
      case 'fault':
      case 'faultEnded':
        this.#flushBulk(at);
        this.#faults.onFault(event);
        if (event.type === 'faultEnded') return this.#band(at, 'faultEnded', event.text);
        return this.#band(at, event.kind === 'heal' ? 'other' : 'fault', this.#faultText(event));
      case 'settlingBegan':
      case 'settlingReached':
        this.#flushBulk(at);
        this.#faults.clear();
        return this.#band(at, 'other', SETTLING[event.type]);
      case 'rolloutEnded':
        this.#flushBulk(at);
        return this.#band(at, 'other', 'the rollout has ended');
      case 'elected':
        return this.#lanes.onEvent(this.#indexOf.get(party) ?? -1, event);
      case 'serving':
        // A leader gets no note for this, because it serves as soon as it is established.
        if (this.#lanes.isLeading(this.#indexOf.get(party) ?? -1)) return;
        break;
      case 'stoppedServing':
        return void this.#stopped.set(this.#indexOf.get(party) ?? -1, { at, event });
      case 'clockChanged':
        this.#faults.onClock(party, event);
        break;
      case 'crashed':
      case 'exited':
        // The counts until now belong above this row.
        this.#flushBulk(at);
        break;
      default:
    }
    this.#write(at, this.#indexOf.get(event.type === 'syncDecision' ? event.learner : party), event);
  }

  onLogNote(at: Micros, party: Party, logNote: LogNote): void {
    const { note } = logNote;
    const index = this.#indexOf.get(party) ?? -1;
    if (note === undefined) this.#lanes.onEvent(index, logNote);
    else if (party === ENVIRONMENT) this.#band(at, 'other', note.text);
    else this.#addNote(at, index, logNote, note);
  }

  /** The virtual time of the last event. */
  get endedAt(): Micros {
    return this.#endedAt;
  }

  /** The rows so far, including counts that have not been shown yet. */
  timeline(): TimelineTable {
    this.#flushBulk(this.#endedAt);
    this.#closeRow();
    this.#rounds.end();
    return {
      columns: this.#columns,
      rows: this.#rows.all(),
      lanes: this.#lanes.now(),
      endedAt: this.#endedAt,
    };
  }

  /** Shows the servers that stopped serving but are still in their role, for example because their disk is stalled. */
  #noteLongStops(now: Micros): void {
    for (const [index, { at, event }] of this.#stopped) {
      if (now - at <= ROW_LENGTH) continue;
      this.#stopped.delete(index);
      this.#addNote(micros(Math.max(at, this.#lastRowAt)), index, event, { text: 'not serving' });
    }
  }

  #band(at: Micros, mark: BandRow['mark'], text: string): void {
    this.#closeRow();
    this.#rounds.add({ kind: 'band', at, mark, text, lanes: this.#lanes.now(), faulty: this.#faults.any });
    this.#lastRowAt = at;
  }

  #write(at: Micros, index: number | undefined, event: TraceEvent): void {
    const { note: noteOf } = definitionOf(event.type);
    if (index === undefined || noteOf === undefined) return;
    const note = noteOf(event, this.#lanes.leaderOf(index));
    if (note !== undefined) this.#addNote(at, index, event, typeof note === 'string' ? { text: note } : note);
  }

  /** The row must be opened before the lane changes, because the counts above it are from before the event. */
  #addNote(at: Micros, index: number, event: TraceEvent | LogNote, note: Note): void {
    const { cells, lanes } = this.#rowFor(at, index, event);
    this.#lanes.onEvent(index, event);
    if (event.type === 'state' || event.type === 'crashed' || event.type === 'exited')
      this.#stopped.delete(index);
    addNote(cells[index] ?? [], { ...note, series: seriesOf(event) });
    lanes.splice(0, lanes.length, ...this.#lanes.now());
  }

  #rowFor(at: Micros, index: number, event: TraceEvent | LogNote): CellsRow {
    if (this.#openRow !== undefined && canTake(this.#openRow, at, index, event)) return this.#openRow;
    if (at - this.#lastRowAt >= MIN_BULK_TIME) this.#flushBulk(at);
    this.#closeRow();
    this.#openRow = this.#cellsRow(
      'moment',
      at,
      this.#columns.map(() => []),
    );
    this.#lastRowAt = at;
    return this.#openRow;
  }

  #closeRow(): void {
    if (this.#openRow !== undefined) this.#rounds.add(this.#openRow);
    this.#openRow = undefined;
  }

  #endBucket(at: Micros): void {
    this.#flushBulk(this.#bucketEnd);
    this.#bucketEnd = micros(
      this.#bucketEnd + this.#bucket * (Math.floor((at - this.#bucketEnd) / this.#bucket) + 1),
    );
  }

  #flushBulk(at: Micros): void {
    const cells = this.#columns.map((column) => column.take());
    if (cells.every((notes) => notes.length === 0)) return;
    this.#closeRow();
    this.#rounds.add(this.#cellsRow('bulk', at, cells));
    this.#lastRowAt = at;
  }

  #cellsRow(kind: CellsRow['kind'], at: Micros, cells: readonly Note[][]): CellsRow {
    return { kind, at, cells, lanes: this.#lanes.now(), faulty: this.#faults.any };
  }
}

/** Whether the event fits into the row. A row shows one state for each server, so a new state may need a new row. */
function canTake(row: CellsRow, at: Micros, index: number, event: TraceEvent | LogNote): boolean {
  const notes = row.cells[index]?.length ?? 0;
  if (at - row.at > ROW_LENGTH || notes >= NOTES_PER_CELL) return false;
  return notes === 0 || !changesLane(event);
}

/** A round length that divides the run into about sixteen buckets of at least one second. */
function bucketLength(runMs: number): Micros {
  const seconds = BUCKET_SECONDS.find((length) => length * 1000 * BUCKETS_PER_RUN >= runMs);
  return fromMs(1000 * (seconds ?? 86_400));
}

function seriesOf(event: TraceEvent | LogNote): NoteSeries | undefined {
  if (event.type === 'voteChanged') return { kind: 'votes', sid: event.leader };
  return event.type === 'learnerDropped' ? { kind: 'drops', sid: event.learner } : undefined;
}

/** Adds the targets to the text of a fault, unless its entry names them itself: `crash: leader → slave02 (3)`. */
function faultTexts(plan: RunPlan): (event: EventOf<'fault'>) => string {
  const nameOf = partyNamesWithSids(plan);
  const clients = new Map(plan.clients.map(({ name }, index) => [name, clientParty(index)]));
  const partyOf = (target: Target): Party | undefined =>
    target.kind === 'client' ? clients.get(target.name) : target.kind === 'server' ? target.sid : undefined;
  return ({ kind, text, struck }) => {
    if (kind === 'heal') return text;
    if (struck.length === 0) return `${text} → no target`;
    const entry = plan.timeline.find((each) => each.text === text);
    const written = new Set(entry && sidesOf(entry.fault).flat().map(partyOf));
    const areNamed = struck.every((party) => written.has(party));
    return areNamed ? text : `${text} → ${cutList(struck.map(nameOf), MAX_NAMES)}`;
  };
}
