/** The evidence about Java clients: their threads, and their log in virtual time. */
import { counted, listed } from '../../../sim/kernel/numbers.ts';
import { clockTime, fromMs } from '../../../sim/kernel/time.ts';
import { type ClientThreads, type JavaLogEntry, LIBRARY_CLASS } from '../../../sim/trace/java-evidence.ts';
import { isBroken, type RunResult } from '../../../sim/trace/result.ts';
import type { TextStyle } from '../colours.ts';
import { printable } from '../display-width.ts';
import { unreachableLines } from './unreachable-text.ts';

/** `--verbose` and `--json` have everything. */
const MOST = { dumps: 3, entries: 16, linesOfEntry: 3, innerFrames: 3 };

const CAUSE = 'Caused by: ';
export const UNREPEATABLE =
  'The run took another course in a new JVM, so its seed may not repeat it. The Java code depends on something that the seed does not control.';

const asPart = (lines: readonly string[]): string[] => (lines.length === 0 ? [] : [...lines, '']);

/** A run in which everything has held shows threads and log only with `--verbose`. */
export function clientLines(result: RunResult, style: TextStyle, forMore = '--verbose'): string[] {
  const { javaClients, outcome } = result;
  const { palette, verbose = false } = style;
  const unreachable = unreachableLines(result, style);
  const swallowed = swallowedLines(result, style);
  if (javaClients === undefined || (outcome === 'held' && !verbose))
    return [unreachable, swallowed].flatMap(asPart);
  const dumps = verbose ? javaClients.threads : javaClients.threads.slice(0, MOST.dumps);
  return [
    ...dumps.map((dump) => dumpLines(dump, style)),
    unreachable,
    swallowed,
    logLines(result, style, forMore),
    javaClients.repeatable === false ? [palette.warning(UNREPEATABLE)] : [],
  ].flatMap(asPart);
}

/** A run in which everything has held shows these too, because the code may have stopped working without a sign. */
export function swallowedLines(
  { swallowed = [] }: Pick<RunResult, 'swallowed'>,
  { palette }: TextStyle,
): string[] {
  if (swallowed.length === 0) return [];
  return [
    palette.warning(`The Java code left ${counted(swallowed.length, 'error')} unhandled`),
    ...swallowed.flatMap(({ error, place }) => [`  ${error}`, frameLine(place)]).map(printable),
    '  That fails no run. If it should, throw an AssertionError there, and do not catch it.',
  ];
}

export const unsharedTexts = ({ unshared }: Pick<RunResult, 'unshared'>): readonly string[] =>
  unshared === undefined
    ? []
    : [
        printable(
          `The processes share nothing: each has its own copy of ${listed(unshared)}. If all should see one, make it a fake with sim.shared or Sim.shared.`,
        ),
      ];

const CANNOT_FAIL =
  'No check could fail: the test also passed in control runs in which no lock or election could work. Assert in a shared fake or in atEnd what must not happen, or use Sim.enter. For a test of progress alone, this is no mistake.';

export const cannotFailTexts = (found?: { readonly cannotFail?: boolean }): readonly string[] =>
  found?.cannotFail === true ? [CANNOT_FAIL] : [];

export function secondRunText({ javaClients, uncontrolled = [] }: RunResult): string | undefined {
  if (javaClients?.repeatable !== false) return undefined;
  const calls = uncontrolled.map(({ call, place }) => printable(`${call} at ${place}`));
  return calls.length === 0 ? UNREPEATABLE : `${UNREPEATABLE} It uses ${calls.join('; ')}.`;
}

export const swallowedText = ({ swallowed }: RunResult): string | undefined =>
  swallowed?.map(({ error, place }) => printable(`${error} at ${place}`)).join('; ');

const isOfUser = (frame: string): boolean => !LIBRARY_CLASS.test(frame);
const isAtWork = (frame: string): boolean => isOfUser(frame) || frame.includes('.framework.recipes.');

/** The idle threads of ZooKeeper, of Curator and of pools are left out. */
function dumpLines(dump: ClientThreads, style: TextStyle): string[] {
  const { kind, threads } = dump;
  const { palette, verbose = false } = style;
  const shown = threads.filter(({ stack }) => verbose || kind !== 'stuck' || stack.some(isAtWork));
  const lines = shown.flatMap(({ name, state, holds, stack }) => [
    `  "${name}" ${state}${holds.length > 0 ? `, and holds ${holds.join(', ')}` : ''}`,
    ...(verbose || kind === 'uncaught' ? stack.map(frameLine) : briefStack(stack)),
  ]);
  return [
    palette.strong(titleOf(dump)),
    ...(lines.length === 0 ? ['  No thread is in the program or in a recipe.'] : lines.map(printable)),
  ];
}

function titleOf({ kind, client, atMs, isAssertion }: ClientThreads): string {
  const title = {
    stuck: `Where the threads of ${client} wait`,
    deadlock: `A deadlock in ${client}`,
    uncaught: `${isAssertion === true ? 'A failed assertion' : 'An uncaught exception'} in ${client}`,
  }[kind];
  return `${title} at ${clockTime(fromMs(atMs))}`;
}

/** Of the first dump: the innermost frames of the user in each thread, and the last cause of an exception. */
export function briefThreadLines({ javaClients }: RunResult): readonly string[] {
  const [dump] = javaClients?.threads ?? [];
  const isCause = (frame: string): boolean => frame.startsWith(CAUSE);
  const frames = (dump?.threads ?? []).flatMap(({ stack }) => [
    ...stack.filter((frame) => isOfUser(frame) && !isCause(frame)).slice(0, MOST.innerFrames),
    ...stack.filter(isCause).slice(-1),
  ]);
  // The evidence has only the first line of an exception that is no assertion.
  const thrown = dump?.isAssertion === true ? [] : dump?.threads;
  const messages = (thrown ?? []).flatMap(({ state }) => (state.includes('\n') ? `  ${state}` : []));
  const lines = [...messages, ...frames.map(frameLine)];
  return dump === undefined || lines.length === 0 ? [] : [titleOf(dump), ...lines];
}

const frameLine = (frame: string): string => (frame.startsWith(CAUSE) ? `  ${frame}` : `      at ${frame}`);

/** The call of the JDK that waits, the next few frames, and those of the user with what they call. */
function briefStack(stack: readonly string[]): readonly string[] {
  const first = Math.max(0, stack.findIndex((frame) => !frame.startsWith('java.base/')) - 1);
  const isShown = (at: number): boolean =>
    at >= first && (at < first + MOST.innerFrames || stack.slice(at, at + 2).some(isOfUser));
  return stack.flatMap((frame, at) => {
    if (!isShown(at)) return [];
    return at === first || isShown(at - 1) ? [frameLine(frame)] : ['      …', frameLine(frame)];
  });
}

/** Of the libraries, a program's author needs the errors and the states of Curator's connection. */
const isNotable = ({ logger, level }: JavaLogEntry): boolean =>
  logger === undefined || isOfUser(logger) || level === 'ERROR' || logger.endsWith('.ConnectionStateManager');

/** Large programs log much at INFO, so warnings, errors and printed lines get at least half of the room. */
function lastEntries(entries: readonly JavaLogEntry[]): readonly JavaLogEntry[] {
  const shown = new Set(entries.filter(({ level }) => level !== 'INFO').slice(-MOST.entries / 2));
  for (const entry of entries.slice(-MOST.entries).reverse()) if (shown.size < MOST.entries) shown.add(entry);
  return entries.filter((entry) => shown.has(entry));
}

const firstFailureMs = ({ promises }: RunResult): number =>
  Math.min(...promises.filter(isBroken).map(({ atMs = Infinity }) => atMs));

/** The first line of each of the last entries before the failure. */
export function briefLogLines(result: RunResult, entries: number): readonly string[] {
  const [log, failedAtMs] = [result.javaClients?.log ?? [], firstFailureMs(result)];
  const shown = log.filter((entry) => entry.atMs <= failedAtMs && isNotable(entry)).slice(-entries);
  const lines = shown.flatMap((entry) => entryLines(entry, 0).slice(0, 1));
  return lines.length === 0 ? [] : ['The log of the Java clients, up to the failure', ...lines];
}

function logLines(result: RunResult, { palette, verbose = false }: TextStyle, forMore: string): string[] {
  const { log = [], droppedEntries = 0 } = result.javaClients ?? {};
  const failedAtMs = firstFailureMs(result);
  const before = log.filter((entry) => entry.atMs <= failedAtMs && isNotable(entry));
  const shown = verbose ? log : lastEntries(before);
  if (shown.length === 0) return [];
  const width = shown.reduce((most, { client }) => Math.max(most, client.length), 0);
  const more = log.length - shown.length;
  return [
    palette.strong(
      `The log of the Java clients${verbose || failedAtMs === Infinity ? '' : ', up to the failure'}`,
    ),
    ...shown.flatMap((entry) => entryLines(entry, width).slice(0, verbose ? Infinity : MOST.linesOfEntry)),
    ...(more > 0 ? [palette.faint(`  ${forMore} shows ${counted(more, 'more line')}.`)] : []),
    ...(verbose && droppedEntries > 0
      ? [`  The log was too long for ${counted(droppedEntries, 'line')}.`]
      : []),
  ];
}

function entryLines({ atMs, client, level, logger, text }: JavaLogEntry, width: number): readonly string[] {
  const head = `  ${clockTime(fromMs(atMs)).padStart(9)}  ${client.padEnd(width)}  `;
  const source = logger === undefined ? '' : `${level} ${logger.replace(/.*\./, '')}: `;
  return `${source}${text.replaceAll('\t', '    ')}`
    .split(/\r?\n/)
    .map((line, index) => (index === 0 ? head : ' '.repeat(head.length)) + printable(line));
}
