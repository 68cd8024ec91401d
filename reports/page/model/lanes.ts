import { omit } from 'es-toolkit/object';
import { isPromise } from '../../../sim/judge/checkers/promise-names.ts';
import { isBroken } from '../../../sim/model/trace/result.ts';
import type { LoggedRecord } from '../logs-page.ts';
import { firstStatus, type ServerStatus, statusAfter } from '../../text/timeline/server-status.ts';
import type { RecordedParty, RecordedRun } from './recorded-run.ts';

/** A stretch of time in which a server had one role, phase and epoch. */
export interface Segment extends Omit<ServerStatus, 'leader'> {
  readonly from: number;
  readonly to: number;
}

export interface Lane extends RecordedParty {
  /** Empty for clients. */
  readonly segments: readonly Segment[];
}

/** A lane for each party. If a check of user code has failed, clients come first, led by those in its history. */
export function lanesOf({ parties, events, end, logs, result }: RecordedRun): readonly Lane[] {
  const failed = result?.promises.find((promise) => isBroken(promise) && !isPromise(promise.name));
  const named = new Set(failed?.story?.steps.map(({ who }) => who));
  const rank = ({ kind, name }: RecordedParty): number => (kind === 'server' ? 2 : named.has(name) ? 0 : 1);
  const ordered = failed === undefined ? parties : parties.toSorted((a, b) => rank(a) - rank(b));
  const all: readonly LoggedRecord[] = logs?.records ?? events;
  const first = firstStatus(logs !== undefined);
  return ordered.map((lane) => {
    const own = all.filter(({ party }) => party === lane.party);
    return { ...lane, segments: lane.kind === 'server' ? segmentsOf(own, first, end) : [] };
  });
}

function segmentsOf(events: readonly LoggedRecord[], first: ServerStatus, end: number): readonly Segment[] {
  const segments: Segment[] = [];
  let status = first;
  let from = 0;
  for (const { at, event } of events) {
    const next = statusAfter(status, event);
    if (!looksSame(next, status)) {
      if (at > from) segments.push(segment(status, from, at));
      from = at;
    }
    status = next;
  }
  return [...segments, segment(status, from, end)];
}

const segment = (status: ServerStatus, from: number, to: number): Segment => ({
  ...omit(status, ['leader']),
  from,
  to,
});

const looksSame = (one: ServerStatus, other: ServerStatus): boolean =>
  one.role === other.role &&
  one.phase === other.phase &&
  one.epoch === other.epoch &&
  one.isPaused === other.isPaused;

export const segmentAt = ({ segments }: Lane, time: number): Segment | undefined =>
  segments.find(({ to }) => time < to) ?? segments.at(-1);
