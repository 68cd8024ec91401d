/**
 * Checks the trials of a report as a user would: it pastes each printed edit into the printed command, runs that, and
 * compares the runs with the printed sentence. It shares no code with `scenarios/explain/experiments`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defined } from '../../../protocol/assert.ts';
import { duration, latencyText } from '../../../sim/kernel/numbers.ts';
import type { Outage, RunResult } from '../../../sim/model/trace/result.ts';
import type { EditTrial } from '../../../sim/model/trace/trial.ts';
import { commandInFolder, newFolder } from './real-command-line.ts';

interface PrintedTrial {
  /** The sentence above the edit. */
  readonly claim: string;
  /** The flags, or the whole command. */
  readonly code: string;
  /** The command of the row's last line, if it has one. */
  readonly base: string | undefined;
}

export interface Report {
  readonly folder: string;
  readonly text: string;
  /** The JSON of the runs. It only says which failure a trial is about. */
  readonly runs: readonly RunResult[];
}

const runsIn = (json: string): RunResult[] =>
  json
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as RunResult);

export async function reportOf(words: readonly string[], folder = newFolder()): Promise<Report> {
  const { stdout, stderr, status } = await commandInFolder([...words, '--report', 'json=runs.json'], {
    folder,
  });
  if (status > 1) throw new Error(`${words.join(' ')}: ${stderr}`);
  return { folder, text: stdout, runs: runsIn(readFileSync(join(folder, 'runs.json'), 'utf8')) };
}

/** The trials in all rows `Tried` of a report. */
export function trialsIn(text: string): readonly PrintedTrial[] {
  return [...text.matchAll(/^( *Tried +)(.*\n(?: {9,}.*\n)*)/gm)].flatMap(([, label = '', rest = '']) => {
    const row = (' '.repeat(label.length) + rest).split('\n').map((line) => line.slice(label.length));
    const paragraphs = row.join('\n').split(/^(?=With |\d+ (?:other )?edits? |To run an edit)/m);
    return paragraphs.flatMap((paragraph, index) => {
      const claim = paragraph.replaceAll(/^ .*/gm, '').replaceAll(/\s+/g, ' ').trim();
      const last = paragraphs.slice(index).find((one) => /To\srun\san\sedit/.test(one));
      const base = last && codeIn(last)[0];
      return claim.startsWith('With ') ? codeIn(paragraph).map((code) => ({ claim, code, base })) : [];
    });
  });
}

/** Two spaces separate the flags from the note on what they replace. */
const codeIn = (paragraph: string): string[] =>
  [...paragraph.matchAll(/^ {2}((?:--|npx ).*?)(?: {2}.*)?$/gm)].map(([, code = '']) => code);

/** Splits a command as a shell does. `shell-words.test.ts` holds Zabsim's quotes against real shells. */
const wordsOf = (command: string): string[] =>
  [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '').slice(2);

/** One failure of the report: whether another run has it, and how long its outage is there. */
interface Subject {
  readonly trials: readonly EditTrial[];
  readonly isIn: (run: RunResult) => boolean | 'not tested';
  readonly outageMs: (run: RunResult) => number;
}

function outageLength(of: 'outages' | 'readOutages', own: Outage | undefined): Subject['outageMs'] {
  const isSame = (one: Outage): boolean =>
    own !== undefined &&
    (own.ensemble ? one.ensemble : one.clients.map(lineOf).includes(lineOf(own.clients[0] ?? ''))) &&
    Math.max(one.fromMs, own.fromMs) < Math.min(one.fromMs + one.ms, own.fromMs + own.ms);
  return (run) => Math.max(0, ...run[of].filter(isSame).map(({ ms }) => ms));
}

/** The members of a group count as one client, and share the line of their expectation. */
const lineOf = (text: string): string => text.replaceAll(/(?<=[a-z])-\d+\b/g, '');

function subjectsOf(own: RunResult): readonly Subject[] {
  const expectations = own.expectations.map(({ text, chain }): Subject => {
    const { of = 'outages', index = -1 } = chain?.outage ?? {};
    const isIn: Subject['isIn'] = (run) => {
      const line = run.expectations.filter((one) => lineOf(one.text) === lineOf(text));
      if (line.some(({ met }) => !met)) return true;
      return line.length === 0 || line.some(({ notTested }) => notTested) ? 'not tested' : false;
    };
    return { trials: chain?.remedies ?? [], isIn, outageMs: outageLength(of, own[of][index]) };
  });
  const outages = (['outages', 'readOutages'] as const).flatMap((of) =>
    own[of].map((outage): Subject => {
      const outageMs = outageLength(of, outage);
      const trials = outage.chain?.remedies.filter(({ tried }) => tried.of === 'outage') ?? [];
      return { trials, isIn: (run) => outageMs(run) > 0, outageMs };
    }),
  );
  const sessions = own.expiredSessions.map(({ client, chain }): Subject => ({
    trials: chain?.remedies ?? [],
    isIn: (run) => run.expiredSessions.some((one) => lineOf(one.client) === lineOf(client)),
    outageMs: () => 0,
  }));
  const writes = { trials: own.latency.writes?.remedies ?? [], isIn: () => true, outageMs: () => 0 };
  return [...expectations, ...outages, ...sessions, writes].filter(({ trials }) => trials.length > 0);
}

const FIGURES: Readonly<Record<string, (run: RunResult, subject: Subject) => number | undefined>> = {
  'the outage lasts': (run, { outageMs }) => outageMs(run),
  'the slowest read takes': ({ latency }) => latency.reads?.worstMs,
  'the slowest write takes': ({ latency }) => latency.writes?.worstMs,
  'the 99th percentile of writes is': ({ latency }) => latency.writes?.p99Ms,
};

const SEEDS = String.raw`seeds? (?<seeds>\S+)(?: \(the only one compared\))?`;
const CLAIMS = [
  String.raw`${SEEDS} (?<none>meets?|avoids?|keeps?) the \w+(?: \((?<before>all|\d+) \w+ it now\))?`,
  String.raw`(?<failed>\d+) of ${SEEDS} \w+ the \w+, instead of (?<before>\d+)`,
  String.raw`(?<figure>${Object.keys(FIGURES).join('|')}) (?<times>.+?) with ${SEEDS} \(.+? in this run\)(?:, and (?:(?<all>the expectation is still missed)|(?<failed>\d+) of them still miss(?:es)? the expectation))?`,
].map(
  (claim) =>
    new RegExp(
      `^With (?:this edit|any one of these edits), ${claim}(?:, but \`(?<other>.+)\` is then missed)?:$`,
    ),
);

/** What's wrong with the claim, given the runs with the edit and without it. */
function mistakesOf(
  claim: string,
  subject: Subject,
  after: readonly RunResult[],
  before: readonly RunResult[],
): string[] {
  const said = CLAIMS.map((pattern) => pattern.exec(claim)?.groups).find(Boolean);
  if (said === undefined) return ['the sentence has an unknown form'];
  const failing = (runs: readonly RunResult[]): number =>
    runs.filter((run) => subject.isIn(run) === true).length;
  const count = (word: string | undefined) => (word === 'all' ? after.length : word && Number(word));
  const times = after.map((run) => FIGURES[said.figure ?? '']?.(run, subject) ?? NaN);
  const time = said.figure === 'the outage lasts' ? duration : latencyText;
  const span = (least: number, most: number): string =>
    least === 0 ? `up to ${time(most)}` : [...new Set([time(least), time(most)])].join(' to ');
  const isMissed = ({ expectations }: RunResult) =>
    expectations.some(({ text, met }) => text === said.other && !met);
  const pairs = {
    seeds: [said.seeds, [...new Set([after[0]?.seed, after.at(-1)?.seed])].join('..')],
    'failing seeds': [said.none ? 0 : count(said.all ? 'all' : said.failed), failing(after)],
    'failing seeds without the edit': [count(said.before), failing(before)],
    'untested seeds': [0, after.filter((run) => subject.isIn(run) === 'not tested').length],
    times: [said.times, said.times && span(Math.min(...times), Math.max(...times))],
    'the other expectation is missed': [said.other && true, after.some(isMissed)],
  };
  return Object.entries(pairs).flatMap(([name, [printed, seen]]) =>
    printed === undefined || printed === seen ? [] : `${name}: ${String(seen)} instead of ${String(printed)}`,
  );
}

/** Runs every trial that the report prints. Returns a line for each one whose sentence doesn't hold. */
export async function wrongTrials({ folder, text, runs }: Report): Promise<readonly string[]> {
  const made = new Map<string, RunResult[]>();
  const run = async (words: readonly string[]): Promise<RunResult[]> => {
    const key = words.join(' ');
    if (!made.has(key))
      made.set(key, runsIn((await commandInFolder([...words, '--json', '--no-causes'], { folder })).stdout));
    return defined(made.get(key), 'the runs');
  };
  const wrong: string[] = [];
  for (const { claim, code, base } of trialsIn(text)) {
    const words = wordsOf(code.startsWith('npx ') ? code : `${base} ${code}`);
    const after = await run(words);
    const unedited = code.startsWith('npx ') ? withoutEdit(words, runs) : wordsOf(base ?? '');
    const before = /it now|instead of/.test(claim) ? await run(unedited) : [];
    // With many seeds, the JSON was written before the trials, so the explained run is made again.
    const seed = /\d+(?=\.\.)/.exec(claim)?.[0] ?? '';
    const own =
      runs.length === 1 ? runs : (await reportOf([...unedited.slice(0, 2), '--seed', seed], folder)).runs;
    const mistakes = own.flatMap(subjectsOf).map((subject) => mistakesOf(claim, subject, after, before));
    if (after.length === 0 || mistakes.every(({ length }) => length > 0))
      wrong.push(`${code}: ${claim} ${after.length === 0 ? 'It was refused.' : mistakes.flat().join('; ')}`);
  }
  return wrong;
}

/** A trial that's printed as a whole command, with the release of the report and without `--vary`. */
function withoutEdit(words: readonly string[], [own]: readonly RunResult[]): string[] {
  const isOfEdit = (word: string | undefined): boolean => word === '--vary' || word === '--release';
  const rest = words.filter((word, index) => !isOfEdit(word) && !isOfEdit(words[index - 1]));
  return [...rest, '--release', own?.release ?? 'repaired'];
}
