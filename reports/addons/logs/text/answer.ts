/** The sentences that answer what happened. The terminal and the page show the same ones. */
import { groupBy } from '../../../../sim/kernel/groups.ts';
import { counted, grouped, listed, sum } from '../../../../sim/kernel/numbers.ts';
import { INSTANT_MS, lengthText, servers } from '../../../../scenarios/addons/logs/diagnose/words.ts';
import { type Logs, type Span, spanMs } from '../../../../scenarios/addons/logs/facts.ts';
import type {
  Analysis,
  Incident,
  LogFinding,
  LoggedOutage,
} from '../../../../scenarios/addons/logs/incident.ts';
import { sessionItems } from './sessions-text.ts';
import { isExcerpt, symptomSections } from './symptoms-text.ts';
import { dateText, timeOfDay } from '../../../text/layout/dates.ts';
import { timeIn, timeText, zoneText } from './times.ts';
import { verdictWords, type Headline } from './verdict-text.ts';
import type { Section } from '../../../page/logs-page.ts';

/** Returns the longest outages, in the order in which they happened. */
export const longest = (outages: readonly LoggedOutage[], count: number): readonly LoggedOutage[] =>
  outages
    .toSorted((a, b) => spanMs(b) - spanMs(a))
    .slice(0, count)
    .sort((a, b) => a.from - b.from);

/** A fault that begins or ends further from an outage than this is not shown with the outage. */
const SURROUNDINGS_MS = 60_000;
/** The view extends so far beyond the first and the last event, so that they do not lie on its edge. */
const MARGIN_MS = 5000;

/** The time to show for an outage: from the beginning of its faults until their servers are back. */
export function surroundingsOf({ from, to, faults }: Pick<LoggedOutage, 'from' | 'to' | 'faults'>): Span {
  const ends = faults.map((fault) => fault.to ?? to).filter((end) => end < to + SURROUNDINGS_MS);
  const begins = faults.map((fault) => fault.from).filter((begin) => begin > from - SURROUNDINGS_MS);
  return {
    from: begins.reduce((a, b) => Math.min(a, b), from) - MARGIN_MS,
    to: ends.reduce((a, b) => Math.max(a, b), to) + MARGIN_MS,
  };
}

export const outageLengthText = (outage: LoggedOutage): string =>
  `${outage.isCutOff ? 'at least ' : ''}${lengthText(spanMs(outage))}`;

/** `title` says when and for how long, and `rest` continues its sentence. */
export function outageWords(analysis: Analysis, outage: LoggedOutage): Headline {
  const { from, hadLeader, leaderAt, firstWriteAt, because, advice, isCutOff } = outage;
  const to = hadLeader ? outage.to : (leaderAt ?? outage.to);
  const later = (at: number): string => timeText(analysis.logs, at, [from]);
  const times =
    isCutOff && to - from < INSTANT_MS
      ? 'on, for an unknown time'
      : `to ${later(to)} (${isCutOff ? 'at least ' : ''}${lengthText(to - from)})`;
  const rest = [
    because === undefined ? '. Zabsim cannot tell why.' : `, because ${because}.`,
    ...(advice === undefined ? [] : [advice]),
    ...(isCutOff ? ['The logs have only a part of this outage.'] : []),
    ...(firstWriteAt === undefined || hadLeader ? [] : [`The first write came at ${later(firstWriteAt)}.`]),
  ];
  return {
    title: `${hadLeader || analysis.incident.isStandalone ? 'No writes' : 'No leader'} from ${timeIn(analysis, from)} ${times}`,
    rest: rest.join(' '),
  };
}

/** How many outages had each cause, the most frequent one first. */
export function causesText({ outages }: Incident): string {
  const all = outages.flatMap(({ causes }) => [...new Set(causes.length === 0 ? ['unknown'] : causes)]);
  const sorted = [...groupBy(all, (cause) => cause)].sort(([, a], [, b]) => b.length - a.length);
  return `Causes: ${listed(sorted.map(([cause, { length }]) => `${cause} (${grouped(length)})`))}.`;
}

const SUBJECTS: Readonly<Record<LogFinding['subject'], string>> = {
  sessions: 'Sessions',
  servers: 'Servers',
  disks: 'Disks',
  connections: 'Connections',
  defects: 'Defects',
};

/**
 * The sections that follow the outages. A section has at most `most` findings or files, and one note on what is
 * missing.
 */
export function sectionsOf(analysis: Analysis, most: number): readonly Section[] {
  const { logs, incident } = analysis;
  const { findings, missing } = incident;
  const cut = (items: Section['items']): Section['items'] => {
    const more = { text: `… and ${grouped(items.length - most)} more, which --verbose lists.` };
    return withAdviceOnce(items.length <= most + 1 ? items : [...items.slice(0, most), more]);
  };
  const { title: headline, symptom } = verdictWords(analysis);
  const about = (subject: string): Section['items'] =>
    findings
      .filter((finding) => finding.subject === subject && finding.symptom === undefined)
      .filter(({ text, advice }) => advice !== undefined || text !== `${headline}.` || !isExcerpt(logs))
      .map(({ at, text, advice }) => ({ text: `${timeIn(analysis, at)} ${text}`, advice }));
  const unread = problemsOf(logs).map((problem) => ({ text: `${problem}.` }));
  const symptoms = symptomSections(analysis, most === Infinity, symptom);
  return [
    { title: 'Clients', items: cut(sessionItems(analysis, most === Infinity)) },
    ...symptoms.map(({ title, items }) => ({ title, items: cut(items) })),
    ...Object.entries(SUBJECTS).map(([subject, title]) => ({ title, items: cut(about(subject)) })),
    { title: 'Missing', items: most < Infinity ? missing.slice(0, 1) : missing },
    { title: 'Logs', items: [{ text: inputText(analysis) }, ...cut(unread)] },
  ].filter(({ items }) => items.length > 0);
}

function withAdviceOnce(items: Section['items']): Section['items'] {
  const firsts = new Map(items.toReversed().map((item) => [item.advice, item]));
  return items.map((item) => (firsts.get(item.advice) === item ? item : { text: item.text }));
}

/** One clause for each file that has a problem, such as `zk1.log is empty`. */
export const problemsOf = ({ files }: Logs): readonly string[] =>
  files.flatMap(({ path, problem }) => (problem === undefined ? [] : [`${path} ${problem}`]));

/** Smaller differences between clocks are corrected too, but are not worth a sentence. */
const NOTABLE_OFFSET_MS = 100;

function inputText({ logs, incident }: Analysis): string {
  const { span, release } = incident;
  const { files, zoneMs, clockOffsets } = logs;
  const lines = sum(files, (file) => file.lines);
  const sids = incident.servers.filter(({ hasLog }) => hasLog).map(({ sid }) => sid);
  const whose = incident.isStandalone
    ? ' of a standalone server'
    : sids.length === 0
      ? ''
      : ` of ${servers(sids)}`;
  const from = span.from + (zoneMs ?? 0);
  const offsets = [...clockOffsets]
    .filter(([, ms]) => Math.abs(ms) >= NOTABLE_OFFSET_MS)
    .map(([sid, ms]) => `server ${sid} was ${lengthText(Math.abs(ms))} ${ms > 0 ? 'ahead' : 'behind'}`);
  return [
    `${counted(lines, 'line')}${whose}${whose !== '' && logs.clients.files.size > 0 ? ' and of clients' : ''}`,
    span.to === 0
      ? ''
      : `, from ${dateText(from)} ${timeOfDay(from)} to ${timeText(logs, span.to, [span.from])}`,
    zoneMs === undefined ? '.' : ` ${zoneText(zoneMs)}.`,
    release === undefined ? '' : ` ZooKeeper ${release}.`,
    offsets.length === 0 ? '' : ` Clocks are corrected: ${listed(offsets)}.`,
  ].join('');
}
