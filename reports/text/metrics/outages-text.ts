import { causeClause } from '../../../sim/model/catalogues/cause-clause.ts';
import { groupBy } from '../../../sim/kernel/groups.ts';
import { counted, cutList, duration, grouped, listed, sum } from '../../../sim/kernel/numbers.ts';
import type { ClientPlan } from '../../../sim/model/plan/client-plan.ts';
import { definitionOf } from '../../../sim/model/catalogues/operations.ts';
import type { Expectation, RunPlan } from '../../../sim/model/plan/plan.ts';
import { returnsIn } from '../../../sim/judge/metrics/returns.ts';
import {
  type Obstacle,
  type Outage,
  type RunResult,
  endOf,
  timeIn,
} from '../../../sim/model/trace/result.ts';
import { printable } from '../layout/display-width.ts';

/** How many statements about the ensemble, and how many about single clients, a report has. */
const MAX_STATEMENTS = 5;
/** How many clients, times and errors a sentence names. */
const MAX_NAMES = 3;

/** An outage of the ensemble. `returns` are the outages of clients that needed more time to reconnect after it. */
export interface OutageWithReturns {
  readonly outage: Outage;
  readonly returns: readonly Outage[];
}

export function withReturns(outages: readonly Outage[]): readonly OutageWithReturns[] {
  const returns = returnsIn(outages);
  const following = new Map<Outage, Outage[]>();
  for (const [one, outage] of returns) following.getOrInsertComputed(outage, () => []).push(one);
  return outages
    .filter((one) => !returns.has(one))
    .map((outage) => ({ outage, returns: following.get(outage) ?? [] }));
}

/** Describes the outages of the whole ensemble, and then those of single clients. Outages of one cause share a text. */
export function outagesText(plan: RunPlan, result: RunResult): string[] {
  const { outages, readOutages, operations } = result;
  const readers = new Set(plan.clients.filter(onlyReads).map(({ name }) => name));
  const isOfReader = ({ ensemble, clients: [name = ''] }: Outage): boolean => !ensemble && readers.has(name);
  const all = withReturns(outages);
  const ofEnsemble = all.filter(({ outage }) => outage.ensemble);
  // The result counts every client that cannot write at the end, so report even a reader, unless a read outage does.
  const cannotRead = new Set(clientsOf(readOutages.filter(({ toMs }) => toMs === undefined)));
  const isOnlyOpen = ({ toMs, clients: [name = ''] }: Outage): boolean =>
    toMs === undefined && !cannotRead.has(name);
  const ofWriters = all
    .map(({ outage }) => outage)
    .filter((one) => !one.ensemble && (!isOfReader(one) || isOnlyOpen(one)));
  const ofReaders = withReturns(readOutages)
    .map(({ outage }) => outage)
    .filter(isOfReader);
  const ofClients = [...clientStatements(ofWriters, 'write'), ...clientStatements(ofReaders, 'read')];
  return [
    ...(gotNothingDone(result) ? ['No client got anything done.'] : []),
    ...(ofEnsemble.length + ofClients.length === 0 &&
    operations.ok + operations.failed > 0 &&
    !gotNothingDone(result)
      ? ['The clients saw no outage.']
      : []),
    ...shortened(alike(ofEnsemble, ({ outage }) => outage).map(ensembleStatement)),
    ...shortened(ofClients),
    ...(readers.size > 0 || plan.expectations.some(isAboutReads) ? noReadTexts(readOutages) : []),
    ...(ofEnsemble.length === 0 && ofClients.length > 0 ? [alwaysText(result)] : []),
  ];
}

const isAboutReads = (expectation: Expectation): boolean =>
  'requests' in expectation && expectation.requests === 'reads';

const onlyReads = ({ activities }: ClientPlan): boolean =>
  activities.length > 0 && activities.every(({ operation }) => definitionOf(operation.op).does === 'read');

interface Statement {
  readonly fromMs: number;
  /** The length of its longest outage. */
  readonly ms: number;
  readonly text: string;
}

/** The longest statements, in order of time. */
function shortened(statements: readonly Statement[]): readonly string[] {
  const kept = statements.toSorted((a, b) => b.ms - a.ms).slice(0, MAX_STATEMENTS);
  const more = statements.length - kept.length;
  const texts = kept.toSorted((a, b) => a.fromMs - b.fromMs).map(({ text }) => text);
  return more === 0
    ? texts
    : [...texts, `\`--json\` has shorter outages with ${counted(more, 'other cause')}.`];
}

type Group<Item> = readonly [Item, ...Item[]];

/** Groups the outages that one statement covers. In a group, the longest is first. */
function alike<Item>(items: readonly Item[], outageOf: (item: Item) => Outage): readonly Group<Item>[] {
  const keyOf = ({ chain, limit, toMs, ensemble }: Outage): string =>
    limit?.id ?? [toMs === undefined, ensemble && chain?.links.find(({ cause }) => cause)?.cause].join();
  const longestFirst = items.toSorted((a, b) => outageOf(b).ms - outageOf(a).ms);
  return [...groupBy(longestFirst, (item) => keyOf(outageOf(item))).values()];
}

/**
 * Ends a sentence about an outage, and lists the faults and similar events in its chain. The list only says when they
 * happened, because no rerun need have shown that they caused the outage.
 */
export function faultsBeforeText({ chain, limit, fromMs }: Outage): string {
  const links = (chain?.links ?? []).filter(({ cause }) => cause !== undefined);
  // One of each kind comes first, so that three restarts do not hide a firewall.
  const firsts = links.filter((link) => link === links.find(({ cause }) => cause === link.cause));
  const named = [...new Set([...firsts, ...links])].slice(0, MAX_NAMES);
  const end = limit === undefined ? '.' : `: ${printable(causeClause(limit))}.`;
  if (named.length === 0) return end;
  const clauses = links
    .filter((link) => named.includes(link))
    .map(({ atMs, text }) => {
      const clause = text.slice(0, -1).replace(/^(?:The|Another) /, (word) => word.toLowerCase());
      return `at ${duration(atMs)}, ${clause}`;
    });
  const what = named.every(({ proof }) => proof.event === 'fault') ? 'Faults' : 'Events';
  const when = named.every(({ atMs }) => atMs <= fromMs) ? 'before' : 'before or during';
  return `${end} ${what} ${when} it: ${printable(clauses.join('; '))}.`;
}

/** `No write was committed`, `alice could not read`. */
export function lackText(outage: Outage, { readOutages }: RunResult): string {
  const isOfReads = readOutages.includes(outage);
  if (outage.neverWrites) return `${outage.clients.join()} had no service`;
  if (!outage.ensemble) return `${outage.clients.join()} could not ${isOfReads ? 'read' : 'write'}`;
  return isOfReads ? 'No client could read' : noWriteText(outage);
}

// ------------------------------------------------------------------------------------------------ the ensemble

/** Servers that are too slow for their clients, or out of their reach, may still commit writes. */
const MAY_COMMIT: readonly Obstacle[] = ['unanswered', 'network', 'refused'];

const noWriteText = (outage: Outage): string =>
  `No write was ${timeIn(outage, ...MAY_COMMIT) > 0 ? 'answered' : 'committed'}`;

/** Says when no client could read. It names no causes, because the text on the outages of writes has done so. */
function noReadTexts(readOutages: readonly Outage[]): readonly string[] {
  const all = readOutages.filter(({ ensemble }) => ensemble);
  const [longest] = all.toSorted((a, b) => b.ms - a.ms);
  if (longest === undefined) return [];
  const times = all.length === 1 ? '' : `${repeatedText(all)}. The longest was `;
  const who =
    longest.clients.length === 1 && all.length === 1
      ? `${namesText(longest.clients)} could not`
      : 'No client could';
  return [`${who} read ${times}${periodText(longest)}.`];
}

function ensembleStatement(group: Group<OutageWithReturns>): Statement {
  const [longest] = group;
  const { outage } = longest;
  const all = group.map((one) => one.outage);
  const head =
    group.length === 1
      ? `${noWriteText(outage)} ${periodText(outage)}`
      : `${noWriteText(outage)} ${repeatedText(all)}. The longest was ${periodText(outage)}`;
  const sentences = [head + faultsBeforeText(outage), ...returnsText(longest)];
  return { fromMs: firstOf(all), ms: outage.ms, text: sentences.join(' ') };
}

/** When each client had a server again. Many different times are given as their range. */
export function returnsText({ returns }: Pick<OutageWithReturns, 'returns'>): readonly string[] {
  const back = returns.filter(isBack);
  const away = returns.flatMap((one) => (one.toMs === undefined ? one.clients : []));
  return [
    ...(back.length === 0 ? [] : [`${backText(back)}.`]),
    ...(away.length === 0 ? [] : [`The scenario ended before ${namesText(away)} had a server again.`]),
  ];
}

function backText(outages: readonly Outage[]): string {
  const byTime = new Map<string, string[]>();
  for (const one of outages.toSorted((a, b) => endOf(a) - endOf(b)))
    byTime.getOrInsertComputed(duration(endOf(one)), () => []).push(...one.clients);
  const times = [...byTime.keys()];
  const names = [...byTime.values()].flat();
  if (times.length > MAX_NAMES)
    return `${namesText(names)} were back between ${times[0] ?? ''} and ${times.at(-1) ?? ''}`;
  const parts = [...byTime].map(([time, clients], index) => {
    const verb = index > 0 ? '' : ` ${clients.length === 1 ? 'was' : 'were'} back`;
    return `${namesText(clients)}${verb} at ${time}`;
  });
  return parts.join(', ');
}

// ------------------------------------------------------------------------------------------------ single clients

const clientStatements = (outages: readonly Outage[], verb: string): readonly Statement[] =>
  alike(outages, (outage) => outage).map((group) => ({
    fromMs: firstOf(group),
    ms: group[0].ms,
    text: clientsHead(group, verb) + faultsBeforeText(group[0]),
  }));

const clientsOf = (group: readonly Outage[]): readonly string[] => [
  ...new Set(group.flatMap(({ clients }) => clients)),
];

/** Says who had no service, and when. If the group has several outages, the last words are about the longest. */
function clientsHead(group: Group<Outage>, verb: string): string {
  const [longest] = group;
  const clients = clientsOf(group.toSorted((a, b) => a.fromMs - b.fromMs));
  const who = `${namesText(clients)} could not ${verb}`;
  const ofLongest = group.filter((one) => one.clients[0] === longest.clients[0]);
  if (clients.length === 1 && group.length > 1) {
    const isLoop = longest.limit?.bytes !== undefined;
    const again = isLoop ? ', and connected again each time' : `. The longest was ${periodText(longest)}`;
    return `${who} ${repeatedText(group)}${again}`;
  }
  if (group.every((one) => periodText(one) === periodText(longest))) return `${who} ${periodText(longest)}`;
  const span =
    longest.toMs === undefined
      ? `, from ${duration(firstOf(group))} on`
      : ` for a while ${betweenText(group)}`;
  const times = ofLongest.length > 1 ? ` ${grouped(ofLongest.length)} times, at worst` : '';
  return `${who}${span}; ${namesText(longest.clients)}${times} ${periodText(longest)}`;
}

/** `alice and bob`, `worker-1 and 9 other clients`. */
function namesText(clients: readonly string[]): string {
  const [first = '', ...others] = clients.map(printable);
  return clients.length <= MAX_NAMES
    ? listed([first, ...others])
    : `${first} and ${grouped(others.length)} other clients`;
}

const isBack = ({ toMs, notBack }: Outage): boolean => toMs !== undefined && notBack === undefined;
const firstOf = (group: readonly Outage[]): number =>
  group.reduce((ms, one) => Math.min(ms, one.fromMs), Infinity);

const betweenText = (group: readonly Outage[]): string =>
  `between ${duration(firstOf(group))} and ${duration(group.reduce((ms, one) => Math.max(ms, endOf(one)), 0))}`;

const repeatedText = (group: readonly Outage[]): string =>
  `${grouped(group.length)} times ${betweenText(group)}, for ${duration(sum(group, ({ ms }) => ms))} in all`;

export const periodText = ({ fromMs, toMs, ms }: Outage): string =>
  toMs === undefined
    ? `from ${duration(fromMs)} on`
    : `from ${duration(fromMs)} to ${duration(toMs)} (${duration(ms)})`;

// ------------------------------------------------------------------------------------------------ operations

/** The errors that mean that no server has served the request. */
const NO_SERVICE: ReadonlySet<string> = new Set([
  'CONNECTIONLOSS',
  'SESSIONEXPIRED',
  'NOTREADONLY',
  'AUTHFAILED',
]);

/** Whether no server served any request. An error such as NONODE is an answer, so it counts as service. */
const gotNothingDone = ({ operations: { ok, failed, unknown }, errors }: RunResult): boolean =>
  ok === 0 && failed + unknown > 0 && Object.keys(errors).every((name) => NO_SERVICE.has(name));

/** Whether nobody could write at the end of the run. Kept promises say little about such a run. */
export const endedWithoutService = (result: RunResult): boolean =>
  gotNothingDone(result) || result.outages.some(({ ensemble, toMs }) => ensemble && toMs === undefined);

/** Counts the outcomes of the operations, and their errors. Only a file that a person wrote gets advice. */
export function operationsText(result: RunResult, isHandWritten = true): readonly string[] {
  const {
    operations: { ok, failed, unknown },
    sessionsExpired,
    errors,
    failedBeforeService,
  } = result;
  const areAnswers =
    failed === sum(Object.entries(errors), ([name, count]) => (NO_SERVICE.has(name) ? 0 : count));
  const outcomes = [
    ...(failed === 0 ? [] : [`${grouped(failed)} ${areAnswers ? 'returned an error' : 'failed'}`]),
    ...(unknown === 0 ? [] : [`${grouped(unknown)} had an unknown outcome`]),
  ];
  const unanswered = failed + unknown - sum(Object.values(errors));
  const codes = Object.entries({ ...errors, ...(unanswered > 0 && { unanswered }) }).toSorted(
    ([, a], [, b]) => b - a,
  );
  const codesText = cutList(
    codes.map(([name, count]) => `${grouped(count)} ${name}`),
    MAX_NAMES,
  );
  const hadFlood = result.faults.some(({ kind }) => kind === 'flood');
  const all = counted(ok + failed + unknown, 'operation');
  const sentences = [
    ...(sessionsExpired === 0 ? [`No session ${hadFlood ? 'of a client ' : ''}expired.`] : []),
    ...(outcomes.length === 0 && ok > 0 ? [`${all} succeeded.`] : []),
    ...(outcomes.length === 0
      ? []
      : [`Of ${all}, ${listed(outcomes)}${codes.length === 0 ? '' : `: ${codesText}`}.`]),
    ...(failedBeforeService === 0 || !isHandWritten ? [] : [tooEarlyText(result)]),
  ];
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

function tooEarlyText({ failedBeforeService: count, leaders: [first], outages }: RunResult): string {
  const what = `${grouped(count)} of them came before the servers had started`;
  // If the ensemble's start was itself an outage, do not advise starting clients later: that would only hide it.
  const wasLate = outages.some(({ ensemble, fromMs }) => ensemble && fromMs < (first?.atMs ?? 0));
  if (first === undefined || wasLate) return `${grouped(count)} of them came before any server served.`;
  return `${what} and elected their first leader, at ${duration(first.atMs)}. Let ${count === 1 ? 'it' : 'them'} begin later, with \`at\` or \`from\`.`;
}

/** Says that there was no outage. If the ensemble settled late or never, the claim covers only the fault phase. */
const alwaysText = ({ liveness: { live, late } }: RunResult): string =>
  `${live && late === undefined ? 'The' : 'During the scenario, the'} ensemble could always commit writes.`;
