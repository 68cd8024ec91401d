/** Gives each cut of each recorded incident to the engine of `zabsim logs`, and counts the results. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { analyzeLogs } from '../../../scenarios/addons/logs/analysis.ts';
import { type Span, spanMs } from '../../../scenarios/addons/logs/facts.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { textsIn } from '../../scenarios/addons/logs/diagnose/truth.ts';
import { type Cut, cutsOf, KINDS } from './cuts.ts';
import { type Answer, type Score, scoreOf } from './score.ts';
import type { DrawnTruth } from './witness.ts';

export interface Case extends Score {
  readonly name: string;
  readonly kind: Cut['kind'];
  readonly truth: DrawnTruth;
  readonly answer: Answer | undefined;
  /** The folder with the files of the cut. */
  readonly path: string;
}

/** The cuts are written into `scratch`, so that they are read as the files of users are. */
export async function scoreAll(folder: string, scratch: string): Promise<Case[]> {
  const cases: Case[] = [];
  for (const name of readdirSync(folder).sort()) {
    const read = (file: string): string | undefined => {
      const path = join(folder, name, file);
      return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
    };
    const json = read('truth.json');
    if (json === undefined) continue;
    const truth = JSON.parse(json) as DrawnTruth;
    for (const [index, cut] of cutsOf(
      name,
      textsIn(join(folder, name)),
      read('client.txt'),
      truth,
    ).entries()) {
      const path = join(scratch, `${name}-${index}`);
      mkdirSync(path);
      for (const [file, text] of Object.entries(cut.texts)) writeFileSync(join(path, file), text);
      const answer = (await analyzeLogs({ paths: [path] })).analysis?.incident;
      cases.push({ ...scoreOf(answer, cut, truth), name, kind: cut.kind, truth, answer, path });
    }
  }
  return cases;
}

const COLUMNS: Readonly<Record<string, (one: Case) => boolean | undefined>> = {
  cases: () => true,
  outage: ({ verdict }) => verdict === 'outage',
  none: ({ verdict }) => verdict === 'none',
  unknown: ({ verdict }) => verdict === 'unknown',
  refused: ({ verdict }) => verdict === 'refused',
  denied: ({ denies }) => denies,
  invented: ({ invents }) => invents,
  length: ({ hasLength }) => hasLength,
  cause: ({ hasCause }) => hasCause,
  both: ({ hasLength, hasCause }) => hasLength && hasCause,
  session: ({ hasSessions }) => hasSessions,
};

function rowOf(title: string, release: string, cases: readonly Case[]): string[] {
  const cells = Object.entries(COLUMNS).map(([column, holds]) => {
    const count = cases.filter(holds).length;
    if (cases.every((one) => holds(one) === undefined)) return '';
    return column === 'both' ? `${count} (${Math.floor((100 * count) / cases.length)} %)` : String(count);
  });
  return [title, release, ...cells];
}

/** The head, and a row for each kind of cut. The kinds in `byRelease` also get one for each release. */
export function rowsOf(cases: readonly Case[], byRelease: readonly Cut['kind'][]): string[][] {
  const rows = KINDS.flatMap((kind) => {
    const all = cases.filter((one) => one.kind === kind);
    const parts = byRelease.includes(kind) ? [...new Set(all.map(({ truth }) => truth.release))].sort() : [];
    return [
      rowOf(kind, 'all', all),
      ...parts.map((release) =>
        rowOf(
          '',
          release,
          all.filter(({ truth }) => truth.release === release),
        ),
      ),
    ];
  });
  return [['cut', 'release', ...Object.keys(COLUMNS)], ...rows];
}

export function summaryOf(cases: readonly Case[]): string {
  const truths = cases.filter(({ kind }) => kind === 'complete').map(({ truth }) => truth);
  const count = (holds: (truth: DrawnTruth) => boolean): number => truths.filter(holds).length;
  const outages = count(({ noWriteOfAnyClient }) => noWriteOfAnyClient.length > 0);
  const clients = count(({ client }) => client !== undefined);
  const doubts = count((truth) => truth.doubts.length > 0);
  return `${truths.length} incidents: ${outages} with an outage, ${clients} with a Java client, and ${doubts} in doubt.`;
}

/** What is wrong with an answer. Only complete logs are expected to tell length and cause. */
export function mistakesOf({
  kind,
  verdict,
  denies,
  invents,
  hasLength,
  hasCause,
  hasSessions,
}: Case): string[] {
  const isComplete = kind === 'complete' || kind === 'servers and client';
  const mistakes = {
    refused: verdict === 'refused',
    denied: denies,
    invented: invents,
    length: isComplete && !hasLength,
    cause: isComplete && !hasCause,
    session: hasSessions === false,
  };
  return Object.entries(mistakes).flatMap(([name, holds]) => (holds ? [name] : []));
}

export function missLines(one: Case): string[] {
  const { name, kind, truth, answer, verdict, real, found, path } = one;
  const spans = (all: readonly Span[]): string =>
    all
      .map((span) => `${new Date(span.from).toISOString().slice(14, 21)} for ${duration(spanMs(span))}`)
      .join(', ') || 'no outage';
  const done = truth.actions.map(({ what, servers }) => `${what} ${servers.join()}`);
  const named = (answer?.faults ?? []).map(
    (fault) => `${fault.kind} ${fault.sid}${fault.isGuess === true ? '?' : ''}`,
  );
  return [
    `${name} (${[truth.release, truth.incident, ...truth.doubts].join(', ')}), ${kind}: ${mistakesOf(one).join(', ')}`,
    `    real: ${[spans(real), ...done].join('; ')}`,
    `    said: ${[verdict, spans(found), ...named].join('; ')}`,
    ...(one.hasSessions === false ? sessionLines(one) : []),
    `    node dist/bin/zabsim.cjs logs ${path}`,
  ];
}

function sessionLines({ truth, answer }: Case): string[] {
  const said = answer?.sessions.map(({ id, askedMs, grantedMs, fate, cause }) => ({
    id,
    askedMs,
    grantedMs,
    fate,
    cause,
  }));
  return [`    real: ${JSON.stringify(truth.client)}`, `    said: ${JSON.stringify(said ?? [])}`];
}
