/** Gives the records of a trace of logs their words: a note for the timeline, and a sentence for the page. */
import { counted } from '../../../../sim/kernel/numbers.ts';
import type { Note } from '../../../../sim/model/trace/event-definition.ts';
import { eventText } from '../../../../sim/model/trace/event-kinds.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';
import { lengthText, sentence, servers } from '../../../../scenarios/addons/logs/diagnose/words.ts';
import type { Incident, LoggedOutage } from '../../../../scenarios/addons/logs/incident.ts';
import {
  type Inference,
  INFERRED_STATES,
  type LogRecord,
  type LogObservation,
} from '../../../../scenarios/addons/logs/trace/log-events.ts';
import { serverName } from '../../../../scenarios/addons/logs/trace/trace.ts';
import { outageLengthText } from './answer.ts';
import type { LoggedRecord } from '../../../page/logs-page.ts';

type Narration = Pick<LoggedRecord, 'event' | 'text'>;

export const narrated = ({ event, ...record }: LogRecord, { isStandalone }: Incident): LoggedRecord => ({
  ...record,
  ...(event.type === 'observation' ? ofObservation(event, isStandalone) : ofEvent(event, record.party)),
});

function ofEvent(event: TraceEvent, party: LogRecord['party']): Narration {
  if (event.type === 'zabState' || event.type === 'paused' || event.type === 'resumed') return { event };
  if (event.type === 'fault') return { event, text: `Fault: ${event.text}` };
  if (event.type === 'faultEnded') return { event, text: `Fault ended: ${event.text}` };
  // Some releases do not log who supports the leader.
  if (event.type === 'established' && event.acks.length === 0)
    return { event, text: `became the leader of epoch ${event.epoch}` };
  // The logs may not tell which role the server had before, so the sentence doesn't name it.
  if (event.type === 'state')
    return { event, text: eventText({ ...event, from: 'LOOKING' }, party, serverName) };
  return { event, text: eventText(event, party, serverName) };
}

const logNote = (note: Note | string, text: string): Narration => ({
  event: { type: 'logNote', note: typeof note === 'string' ? { text: note } : note },
  text,
});

/** A band crosses all columns of the timeline. */
const band = (text: string): Narration => logNote(text, sentence(text));

const INFERENCES: Readonly<Record<Inference, readonly [note: string, text: string]>> = {
  follows: ['follows', 'was a follower'],
  leads: ['leads', 'was the leader'],
  standalone: ['standalone', 'ran standalone'],
  down: ['down', 'was down'],
  silent: ['silent', 'was silent'],
  runsAgain: ['runs again', 'ran again'],
  unknown: ['unknown', 'was in a state that the logs do not tell'],
};

const SYNCS = {
  DIFF: 'got the txns that it lacked from the leader (DIFF)',
  TRUNC: 'removed txns that the leader did not have from its log (TRUNC)',
  SNAP: "got the leader's whole tree (SNAP)",
};

function ofObservation(seen: LogObservation, isStandalone: boolean): Narration {
  const error = 'error' in seen && seen.error !== '' ? `: ${seen.error}` : '';
  switch (seen.kind) {
    case 'state': {
      const [note, text] = INFERENCES[seen.inference];
      return {
        event: { type: 'logNote', state: INFERRED_STATES[seen.inference], note: { text: note } },
        text,
      };
    }
    case 'serves':
      return logNote({ text: 'serving', isPhase: true }, 'began to serve clients');
    case 'leadsUnknownEpoch':
      return logNote({ text: 'leads', isPhase: true }, 'became the leader');
    case 'sync':
      return logNote(seen.mode, SYNCS[seen.mode]);
    case 'sessionsOverdue': {
      const sessions = counted(seen.count, 'session');
      return logNote(`${sessions} overdue`, `found ${sessions} overdue, and tried to commit the expiry`);
    }
    case 'slowFsync':
      return logNote(`fsync took ${lengthText(seen.ms)}`, `waited ${lengthText(seen.ms)} for its disk`);
    case 'dropsFollower':
      return logNote(
        'drops a follower',
        'dropped a follower that had not acknowledged a proposal within syncLimit',
      );
    case 'noData':
      return logNote('cannot load its data', `couldn't load its data${error}`);
    case 'exited':
      return logNote('EXITS', `exited${error}`);
    case 'readOnly':
      return logNote('read-only', 'began to serve read-only clients');
    case 'splitBrain':
      return band(
        `split brain: ${servers(seen.split.sides.flatMap(({ leader }) => leader ?? []))} both lead`,
      );
    case 'outageBegins':
      return band(seen.outage.hadLeader || isStandalone ? 'nobody can write' : 'no leader: nobody can write');
    case 'outageEnds':
      return band(endText(seen.outage));
  }
}

function endText(outage: LoggedOutage): string {
  const { to, leaderAt, firstWriteAt, isCutOff } = outage;
  if (isCutOff && leaderAt === undefined) return 'the logs do not tell how the outage went on';
  return `${firstWriteAt === to ? 'the first write' : 'writes are possible again'}, after ${outageLengthText(outage)}`;
}
