/** The first sentences of the answer: a split brain, the verdict, or else what was seen. */
import { maxBy } from 'es-toolkit/array';
import { upperFirst } from 'es-toolkit/string';
import { counted, sum } from '../../../../sim/kernel/numbers.ts';
import { REJOIN_MS, SAME_EVENT_MS } from '../../../../scenarios/addons/logs/diagnose/thresholds.ts';
import {
  leaderlessPhrase,
  lengthText,
  sentence,
  server,
  servers,
} from '../../../../scenarios/addons/logs/diagnose/words.ts';
import { type Span, spanMs } from '../../../../scenarios/addons/logs/facts.ts';
import type { Analysis, Leaderless, SplitBrain } from '../../../../scenarios/addons/logs/incident.ts';
import { sessionWords } from './sessions-text.ts';
import { timeIn, timeText } from './times.ts';

/** `title` has no full stop, and `rest` continues its sentence. */
export interface Headline {
  readonly title: string;
  readonly rest: string;
  /** The id of the symptom that `title` describes, if any. */
  readonly symptom?: string | undefined;
}

const NOT_TOLD = 'These lines do not tell whether the ensemble had an outage.';

const spanText = (analysis: Analysis, { from, to }: Span): string =>
  `from ${timeIn(analysis, from)} to ${timeText(analysis.logs, to, [from])}`;

function splitBrainWords(analysis: Analysis, split: SplitBrain): Headline {
  const { span, splitBrains } = analysis.incident;
  const sides = split.sides.map(
    ({ leader, followers }) =>
      `${server(leader)} ${followers.length === 0 ? 'alone' : `with ${servers(followers)}`}`,
  );
  const length = `${split.to === span.to ? 'at least ' : ''}${lengthText(spanMs(split))}`;
  const more =
    splitBrains.length > 1 ? ` The logs have ${counted(splitBrains.length - 1, 'more such overlap')}.` : '';
  return {
    title: `Split brain: two leaders at the same time, ${spanText(analysis, split)} (${length})`,
    rest: `. Each had a quorum of its own members: ${sides.join(', and ')}.${more} What one side wrote, the other lacks. Keep copies of all data folders, and compare the lines server.N of all servers.`,
  };
}

function leaderlessWords({ incident }: Analysis, stretch: Leaderless): Headline {
  const others = incident.leaderless.filter(
    ({ sid, from, to }) => sid !== stretch.sid && from <= stretch.to && stretch.from <= to,
  );
  const also = sentence(`${servers(others.map(({ sid }) => sid))} had none either for a part of that time`);
  const isOnlyLog = incident.servers.filter(({ hasLog }) => hasLog).length <= 1;
  const open =
    isOnlyLog && !stretch.hasOnlyRefused ? 'These lines do not show whether the others had one.' : NOT_TOLD;
  return {
    title: upperFirst(`${server(stretch.sid)} ${leaderlessPhrase(stretch)}`),
    symptom: stretch.symptom,
    rest: ['.', stretch.advice, others.length > 0 && also, open].filter(Boolean).join(' '),
  };
}

/** The longest time in which TLS or SASL kept a server out, unless an outage at that time tells of it. */
const keptOutOf = ({ incident: { leaderless, outages } }: Analysis): Leaderless | undefined =>
  leaderless
    .filter((stretch) => stretch.advice !== undefined && (stretch.isOpen || spanMs(stretch) >= REJOIN_MS))
    .filter(
      ({ from, to }) =>
        !outages.some((outage) => outage.advice !== undefined && outage.from <= to && from <= outage.to),
    )
    .sort((a, b) => spanMs(b) - spanMs(a))[0];

/** The longest outage in which TLS or SASL kept servers apart, with the remedy. */
function handshakesText(analysis: Analysis): string | undefined {
  const withHandshakes = analysis.incident.outages.filter(({ handshakes }) => handshakes);
  const outage = maxBy(withHandshakes, spanMs);
  if (outage?.handshakes === undefined) return undefined;
  return `In the outage from ${timeIn(analysis, outage.from)}, ${outage.handshakes}. ${outage.advice ?? ''}`.trim();
}

/** What was seen, the gravest first. A short election that ends well comes after all trouble. */
function seenWords(analysis: Analysis): Headline {
  const { logs, incident } = analysis;
  const rest = incident.isStandalone ? '.' : `. ${NOT_TOLD}`;
  const told = (clause: string, symptom?: string): Headline => ({ title: upperFirst(clause), rest, symptom });
  const stretches = incident.leaderless.toSorted((a, b) => spanMs(b) - spanMs(a));
  const grave = keptOutOf(analysis) ?? stretches.find((one) => one.isExplained || spanMs(one) >= REJOIN_MS);
  if (grave !== undefined) return leaderlessWords(analysis, grave);
  // A finding says more than a symptom of the same entries, but only timed entries have one.
  const cause = logs.symptoms.find(
    ({ severity, subject, firstAt }) =>
      (severity === 'fatal' || severity === 'trouble') && (subject !== undefined || firstAt === undefined),
  );
  if (cause !== undefined) return told(`${server(cause.sid)} ${cause.predicate}`, cause.id);
  const [[stretch], [symptom], [unknown]] = [stretches, logs.symptoms, logs.unknownErrors];
  const finding = incident.findings.find(({ subject }) => subject === 'servers' || subject === 'disks');
  if (finding !== undefined && finding.at !== stretch?.from)
    return told(finding.text.slice(0, -1), finding.symptom);
  if (stretch !== undefined) return leaderlessWords(analysis, stretch);
  // The votes of others show their state, although their logs are missing.
  const looking = logs.facts.flatMap((fact) =>
    fact.type === 'vote' && fact.state === 'LOOKING' ? [fact.from] : [],
  );
  if (looking.length > 0) return told(`${servers(looking)} had no leader, and voted in an election`);
  const what = unknown?.level === 'WARN' && unknown.error === '' ? 'a warning' : 'an error';
  if (unknown !== undefined)
    return told(
      `${server(unknown.sid)} logged ${what} that Zabsim does not know, so it cannot tell what happened`,
    );
  if (incident.sessionsExpired > 0) return told(`${counted(incident.sessionsExpired, 'session')} expired`);
  if (symptom === undefined)
    return {
      title: 'Zabsim cannot tell what happened',
      rest: ': it knows no sign of a problem in these lines.',
    };
  return told(
    `${server(symptom.sid)} ${symptom.predicate}${symptom.severity === 'harmless' ? ', which is harmless' : ''}`,
    symptom.id,
  );
}

/**
 * The title of the page, and the first paragraph of the text. It includes servers that TLS or SASL keeps apart,
 * warnings of data loss, and known defects. One that lasts until somebody acts comes with its way out.
 */
export function verdictWords(analysis: Analysis): Headline {
  const { verdict, symptoms, findings, outages, splitBrains } = analysis.incident;
  const { title, rest, symptom } = plainWords(analysis);
  const issues =
    verdict === 'unknown'
      ? findings.flatMap(({ issue, workaround }) => (workaround === undefined ? (issue ?? []) : []))
      : [];
  const keptOut = verdict === 'unknown' ? undefined : keptOutOf(analysis);
  const cautions = new Set([
    keptOut && sentence(`${server(keptOut.sid)} ${leaderlessPhrase(keptOut)}`),
    keptOut?.advice,
    ...symptoms.map(({ warning }) => warning),
    ...findings.map(
      ({ sid, issue = '', workaround }) =>
        workaround && `${sentence(`${server(sid)} shows the known defect ${issue}`)} ${workaround}`,
    ),
    ...issues.map((issue) => `This may be the known defect ${issue}.`),
  ]);
  // Without anything else to say, the text begins with the only outage and its causes.
  const isOnlyOutage = outages.length === 1 && splitBrains.length === 0 && ![...cautions].some(Boolean);
  const handshakes = isOnlyOutage ? undefined : handshakesText(analysis);
  return { title, symptom, rest: [rest, handshakes, ...cautions].filter(Boolean).join(' ') };
}

function plainWords(analysis: Analysis): Headline {
  const { verdict, outages, splitBrains, findings, leaders, span, isStandalone } = analysis.incident;
  const [split] = splitBrains;
  if (split !== undefined) return splitBrainWords(analysis, split);
  if (verdict === 'unknown') return sessionWords(analysis) ?? seenWords(analysis);
  if (verdict === 'none') {
    const served = spanText(analysis, { from: leaders[0]?.from ?? span.from, to: span.to });
    // What happens as all logs end is no trouble: somebody has stopped the ensemble.
    const hadTrouble = findings.some(
      ({ subject, at }) => (subject === 'servers' || subject === 'disks') && at < span.to - SAME_EVENT_MS,
    );
    return {
      title: 'The logs show no outage',
      rest: `: ${isStandalone ? 'the server' : 'a quorum'} served ${served}.${hadTrouble ? ` ${isStandalone ? 'But it' : 'Single servers'} had problems.` : ''}`,
    };
  }
  const atLeast = outages.some(({ isCutOff }) => isCutOff) ? 'at least ' : '';
  return {
    title: `${counted(outages.length, 'outage')}: no writes for ${atLeast}${lengthText(sum(outages, spanMs))}${outages.length > 1 ? ' in all' : ''}`,
    rest: '.',
  };
}
