import { adviceOn, FAILURES } from '../../../scenarios/addons/logs/clients/failures.ts';
import { type Logs, type Span, spanMs } from '../../../scenarios/addons/logs/facts.ts';
import type { Analysis } from '../../../scenarios/addons/logs/incident.ts';
import type { Repetition } from '../../../scenarios/addons/logs/repeat/repetition.ts';
import type { Sighting } from '../../../scenarios/addons/logs/symptoms/symptom.ts';
import { repetitionCommand } from './text/repetition-text.ts';
import { adviceOf } from './text/sessions-text.ts';
import { symptomSentence } from './text/symptoms-text.ts';
import { isoTime } from '../../text/layout/dates.ts';

const secondsIn = (ms: number): number => Math.round(ms) / 1000;
const secondsOrNull = (ms: number | undefined): number | null => (ms === undefined ? null : secondsIn(ms));
const timeOrNull = (at: number | undefined): string | null => (at === undefined ? null : isoTime(at));
const spanJson = ({ from, to }: Span): object => ({ from: isoTime(from), to: isoTime(to) });

/** What `--json` prints. What the logs do not tell is null. */
export function incidentJson({ logs, incident }: Analysis): object {
  const { outages, sessionsExpired, release, missing, span, servers, leaders, faults, findings } = incident;
  return {
    outages: outages.map((outage) => ({
      ...spanJson(outage),
      seconds: secondsIn(spanMs(outage)),
      causes: outage.causes,
      servers: outage.servers,
      because: outage.because ?? null,
      isCutOff: outage.isCutOff,
      leaderAt: timeOrNull(outage.leaderAt),
      firstWriteAt: timeOrNull(outage.firstWriteAt),
      phases: outage.phases.map(({ name, ms }) => ({ name, seconds: secondsIn(ms) })),
    })),
    verdict: incident.verdict,
    splitBrains: incident.splitBrains.map((split) => ({
      ...spanJson(split),
      sides: split.sides.map(({ leader = null, followers }) => ({ leader, followers })),
    })),
    leaderless: incident.leaderless.map(({ sid = null, isCutOff, because = null, ...stretch }) => ({
      sid,
      ...spanJson(stretch),
      isCutOff,
      because,
    })),
    sessionsExpired,
    ...clientsJson({ logs, incident }),
    release: release ?? null,
    missing: missing.map(({ text, advice }) => (advice === undefined ? text : `${text} ${advice}`)),
    ...spanJson(span),
    zoneSeconds: secondsOrNull(logs.zoneMs),
    settings: incident.settings,
    servers: servers.map(({ sid, isObserver, hasLog }) => ({
      sid,
      isObserver,
      hasLog,
      clockCorrectionSeconds: secondsIn(-(logs.clockOffsets.get(sid) ?? 0)),
    })),
    leaders: leaders.map(({ sid = null, epoch = null, ...term }) => ({ sid, epoch, ...spanJson(term) })),
    faults: faults.map(({ kind, sid, peers = [], from, to, isGuess = false }) => ({
      kind,
      sid,
      peers,
      from: isoTime(from),
      to: timeOrNull(to),
      isGuess,
    })),
    findings: findings.map(({ subject, at, sid = null, text, description, advice = null, issue = null }) => ({
      subject,
      at: isoTime(at),
      sid,
      text: description === undefined ? text : `${text} ${description}`,
      advice,
      issue,
    })),
    symptoms: incident.symptoms.map((symptom) => {
      const { id, cause, severity, peers, advice } = symptom;
      const text = symptomSentence(symptom);
      return {
        id,
        cause,
        severity,
        isHarmless: severity === 'harmless',
        text,
        advice,
        peers,
        ...sightingJson(symptom),
      };
    }),
    unknownErrors: logs.unknownErrors.map((error) => ({
      level: error.level ?? null,
      isMixed: error.isMixed,
      ...sightingJson(error),
    })),
    files: filesOf(logs),
  };
}

function sightingJson({ sid, count, firstAt, lastAt, file, line, quote, error }: Sighting): object {
  const times = { from: timeOrNull(firstAt), to: timeOrNull(lastAt) };
  return { sid: sid ?? null, count, ...times, file, line, quote, error: error === '' ? null : error };
}

/** The fields about clients. Their times are in the zone of the servers' lines unless they have their own. */
function clientsJson({ logs: { clients, zoneMs }, incident }: Analysis): object {
  return {
    sessions: incident.sessions.map((session) => {
      const { id = null, server = null, cause = null, loss } = session;
      const time = (at: number | undefined): string | null =>
        timeOrNull(at && at - (session.zoneMs ?? zoneMs ?? 0));
      return {
        id,
        library: session.library,
        server,
        fate: session.fate,
        cause,
        isGuess: session.evidence?.isGuess ?? session.conclusion !== undefined,
        advice: adviceOf(session) ?? null,
        askedSeconds: secondsOrNull(session.askedMs),
        grantedSeconds: secondsOrNull(session.grantedMs),
        losses: session.losses,
        from: time(loss?.at),
        to: time(loss?.until),
        silentSeconds: secondsOrNull(loss?.silentMs),
        expiredAt: timeOrNull(session.expiredBy?.at),
        isInOutage: session.isInOutage,
        file: session.file,
        line: loss?.line ?? session.line,
      };
    }),
    sessionsDropped: clients.dropped,
    clientSymptoms: clients.symptoms.map(({ release, ...symptom }) => {
      const { cause, severity, clause } = FAILURES[symptom.id];
      return {
        ...symptom,
        cause,
        severity,
        text: clause,
        advice: adviceOn(symptom.id, { ...symptom, release }),
      };
    }),
  };
}

/** The field `repetition`. `saved` is the path of the scenario, if it was saved. */
export function repetitionJson(repetition: Repetition, saved: string | undefined): object {
  if (!repetition.repeated) return { ...repetition, saved };
  const { from, example } = repetition;
  return {
    ...repetition,
    from: isoTime(from),
    example: example && { ...example, command: repetitionCommand(saved, example.seed) },
    saved,
  };
}

/** Takes the place of `incidentJson` if there are only data folders. */
export const jsonWithoutLogs = (logs: Logs): object => ({
  outages: [],
  verdict: 'unknown',
  sessionsExpired: 0,
  sessions: [],
  release: null,
  symptoms: [],
  unknownErrors: [],
  missing: ['There is no log of any server, so outages and expired sessions are unknown.'],
  files: filesOf(logs),
});

const filesOf = ({ files }: Logs): readonly object[] =>
  files.map(({ path, sids, lines, problem = null }) => ({ path, sids, lines, problem }));

/** Also escapes the control characters from DEL on, because JSON.stringify does not, and some terminals obey them. */
export const jsonLine = (value: object): string =>
  `${JSON.stringify(value).replace(/[\x7f-\x9f]/g, (control) => `\\u00${control.charCodeAt(0).toString(16)}`)}\n`;
