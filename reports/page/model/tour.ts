import type { TraceRecord } from '../../../sim/model/trace/trace.ts';
import type { TraceEventType } from '../../../sim/model/trace/trace-events.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { namesOf, type RecordedRun } from './recorded-run.ts';
import { type Sentence, sentencesOf } from './sentences.ts';

/**
 * Explains the picture and the protocol with a run in which the leader crashes and comes back, as in the
 * scenario `first`. Stops whose event does not happen are left out.
 */
export function tourOf(run: RecordedRun): readonly Stop[] {
  const { events, end } = run;
  const nameOf = namesOf(run);
  const find = (type: TraceEventType, from = 0): TraceRecord | undefined =>
    events.find((each) => each.event.type === type && each.at >= from);
  const victories = sentencesOf(run).filter(({ reason }) => reason !== undefined);
  const won = (from: number): Sentence | undefined => victories.find(({ at }) => at >= from);

  const started = find('started');
  const vote = find('voteChanged');
  const elected = won(0);
  // The stops about a leader and its followers do not fit a standalone server.
  const established = elected && find('established', elected.at);
  const crash = find('crashed');
  const write = elected && writeBefore(run, crash?.at ?? end);
  const next = won(crash?.at ?? end);
  const back = find('recovered', crash?.at ?? end);
  const synchronized = find('syncDecision', back?.at ?? end);
  const outage = elected && run.result?.outages.find(({ ensemble }) => ensemble);

  const stop = (at: number | undefined, title: string, text: string, more: Partial<Stop> = {}): Stop[] =>
    at === undefined ? [] : [{ at, title, text, ...more }];
  const around = (from: number | undefined, to: number | undefined): Partial<Stop> =>
    from === undefined || to === undefined
      ? {}
      : { visible: [from - (to - from) * 0.15, to + (to - from) * 0.15] };

  return [
    ...stop(
      started?.at,
      'How to read the picture',
      'Each lane is a server or a client, and time runs from left to right. Quiet stretches are drawn short, because an election takes milliseconds and normal work takes minutes. The dark vertical line is the moment that you look at.',
    ),
    ...stop(
      vote?.at,
      'The servers look for a leader',
      'Every server first votes for itself and sends its vote to the others: these are the plum-coloured arrows. A server that hears of a better candidate changes its vote.',
      around(started?.at, established?.at),
    ),
    ...stop(
      elected?.at,
      `Why did ${nameOf(elected?.party ?? 0)} win?`,
      elected === undefined
        ? ''
        : `A quorum votes for it, because ${elected.reason}. The newest log always wins, so that no committed write is lost. Numbers only decide between equal logs.`,
      around(vote?.at, established?.at),
    ),
    ...stop(
      established?.at,
      'The leader brings its followers up to date',
      'The orange lines carry the history of the leader. When a quorum has it on disk, the new epoch begins: the bar of the leader turns dark, and clients can write.',
      around(elected?.at, established?.at),
    ),
    ...stop(
      write?.at,
      'One write',
      'A client sends a request. The leader proposes it (blue), the followers write it to their logs and acknowledge it (dashed), and when a quorum has it, the leader commits it (green). You can click on any message to follow its write.',
      write === undefined ? {} : { followed: write.zxid, ...around(write.at, write.endedAt) },
    ),
    ...stop(
      crash?.at,
      `${nameOf(crash?.party ?? 0)} crashes`,
      'Violet is a fault or its effect. Only a check that fails is red. This fault is in the scenario file. The shaded area shows which server it hits, and for how long.',
      around(crash?.at, next?.at),
    ),
    ...stop(
      outage === undefined ? undefined : Math.max(crash?.at ?? 0, outage.fromMs * 1000),
      'No client can write',
      `Without a leader no write is committed. This takes ${duration(outage?.ms ?? 0)}: the followers have to notice the crash, elect a leader and synchronize. Clients whose write was on its way do not know whether it happened: these are the violet dots.`,
      around(crash?.at, outage?.toMs === undefined ? undefined : outage.toMs * 1000),
    ),
    ...stop(
      next?.at,
      `Why does ${nameOf(next?.party ?? 0)} win now?`,
      next === undefined
        ? ''
        : `Because ${next.reason}. Its epoch is higher than the last one, so that messages of the old leader can be told apart.`,
      around(crash?.at, next?.at),
    ),
    ...stop(
      synchronized?.at,
      `${nameOf(back?.party ?? 0)} comes back as a follower`,
      'It finds its old log on its disk. The leader compares the ends of both logs, and sends only what is missing. Below the picture of the moment you see the logs side by side.',
      around(back?.at, synchronized?.at),
    ),
    ...stop(
      end,
      'What to try next',
      'Right-click on a server to crash it at another moment: the new run opens beside this one. Or choose a known defect in the gallery at the top, such as ZOOKEEPER-2845, and look at how a real release of ZooKeeper broke a promise.',
    ),
  ];
}

interface Write {
  readonly at: number;
  readonly endedAt: number;
  readonly zxid: number;
}

/** The first write of a client that was committed, with the first and the last message about it. */
function writeBefore({ messages }: RecordedRun, time: number): Write | undefined {
  const { types, type, zxid, sentAt, endedAt } = messages;
  const proposal = types.indexOf('PROPOSAL');
  const request = types.indexOf('request');
  const first = type.findIndex(
    (each, index) => each === request && (zxid[index] ?? 0) > 0 && (sentAt[index] ?? 0) < time,
  );
  const txn = zxid[first] ?? 0;
  if (first < 0 || !type.some((each, index) => each === proposal && zxid[index] === txn)) return undefined;
  return { at: sentAt[first] ?? 0, endedAt: endedAt[zxid.lastIndexOf(txn)] ?? time, zxid: txn };
}

/** A moment of a run that is worth a few sentences: a stop of the tour, or a caption of the scenario. */
export interface Stop {
  readonly at: number;
  readonly title?: string;
  readonly text: string;
  /** The part of the run that the timeline shows. */
  readonly visible?: readonly [from: number, to: number];
  /** The txn whose messages are emphasized. */
  readonly followed?: number;
}

export interface Lesson {
  readonly stops: readonly Stop[];
  /** The stop that is shown. */
  readonly index: number;
}

/** The lesson, showing its last stop up to `moment`. Undefined before the first stop. */
export function lessonAt(stops: readonly Stop[], moment: number): Lesson | undefined {
  const index = stops.findLastIndex(({ at }) => at <= moment);
  return index < 0 ? undefined : { stops, index };
}
