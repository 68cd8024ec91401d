/** Reads the exception and the stack trace of an entry. */
import { DEFECT_MESSAGES, longestPartOf } from '../../../history/defect-messages.ts';
import type { LoggedError, LearnerStage, LogEntry } from '../facts.ts';
import { withoutDumps } from '../read/secrets.ts';

/** Only so many characters of a line are read. A line may have any length, and what matters is at its start. */
export const MAX_TEXT = 400;

/** The message of a full disk comes in many languages, because Java passes on the system's translation of ENOSPC. */
export const DISK_FULL = [
  'No space left',
  'Disk quota exceeded',
  'Disc quota exceeded',
  'not enough space on the disk',
  '设备上没有空间',
  '裝置上已無多餘空間',
  'デバイスに空き領域がありません',
  '장치에 남은 공간이 없음',
  'Auf dem Gerät ist kein Speicherplatz mehr verfügbar',
  'Aucun espace disponible sur le périphérique',
  'No queda espacio en el dispositivo',
  'Não há espaço disponível no dispositivo',
  'На устройстве не осталось свободного места',
];

/** The other side has closed the connection, in the words of Linux and Windows, in English and Chinese. */
export const RESET = [
  'Connection reset',
  'Broken pipe',
  'connection was forcibly closed',
  'connection was aborted',
  '连接被对方重设',
  '断开的管道',
  '远程主机强迫关闭',
  '软件中止了一个已建立的连接',
];

/** The first pattern that matches an exception decides. */
const HOW: readonly (readonly [RegExp, LoggedError['how']])[] = [
  [new RegExp(DISK_FULL.join('|')), 'diskFull'],
  [/Read timed out|SocketException: Connection timed out/, 'silent'],
  [/[Cc]onnect(?:ion)? timed out|NoRouteToHost|is unreachable|Host is down/, 'unreachable'],
  [/UnknownHost|UnresolvedAddress|Unresolved address/, 'unresolved'],
  [/Connection refused|拒绝连接/, 'refused'],
  [new RegExp(['EOFException', 'Channel eof', ...RESET].join('|')), 'closed'],
  [/Socket (?:is )?closed|AsynchronousClose|ClosedChannel/, 'closedHere'],
];

/** The messages that name a defect, each with the words that an entry must have. */
const RECOGNIZED = DEFECT_MESSAGES.flatMap((message) => {
  const { recognizedBy } = message;
  const frames = typeof recognizedBy === 'object' ? recognizedBy : [];
  return recognizedBy === undefined ? [] : [{ ...message, words: [longestPartOf(message), ...frames] }];
});

/** The words with which QuorumPeerMain, ZooKeeperServerMain and, in old releases, SyncRequestProcessor exit. */
export const EXITING = /exiting abnormally|unrecoverable error, exiting/;

/** ServerCnxn.EndOfStreamException.toString leaves out the package. */
const EXCEPTION =
  /(?:[.$]|^(?=EndOfStreamException: .{0,40} from client))((?:[A-Z]\w*)?(?:Exception|Error)\b(?:: .*)?)/;
export const isFrame = (line: string): boolean => line.trimStart().startsWith('at ');

export const mentions = ({ text, more }: LogEntry, words: string): boolean =>
  text.includes(words) || more.some((line) => line.includes(words));

/** Returns the innermost exception without its package, or an empty string if there is none. */
export function errorOf({ text, more }: LogEntry): string {
  // PERF: most entries have no exception, and a search for two words tells that sooner than the pattern.
  const errorIn = (line: string): string | undefined =>
    !isFrame(line) && (line.includes('Exception') || line.includes('Error'))
      ? EXCEPTION.exec(line.slice(0, MAX_TEXT))?.[1]
      : undefined;
  const line = more.findLast((one) => errorIn(one) !== undefined) ?? text;
  const error = errorIn(line);
  return error === undefined ? '' : withoutDumps(error.trim().replace(/: null$/, ''));
}

export const howOf = (error: string): LoggedError['how'] =>
  HOW.find(([words]) => words.test(error))?.[1] ?? 'other';

/** Whether the release has the defect is checked later. */
function defectOf(entry: LogEntry, error: string): string | undefined {
  const isInEntry = ({ text, from, recognizedBy, words }: (typeof RECOGNIZED)[number]): boolean =>
    recognizedBy === 'topFrame'
      ? error.startsWith(text) && (entry.more.find(isFrame) ?? '').includes(from)
      : words.every((word) => mentions(entry, word));
  return RECOGNIZED.find(isInEntry)?.issues[0];
}

export function loggedErrorOf(entry: LogEntry): LoggedError {
  const error = errorOf(entry);
  return { how: howOf(error), error, defect: defectOf(entry, error) };
}

/** Finds what a learner was doing. Returns undefined if the stack trace is missing, or was cut before it tells. */
export function stageOf(entry: LogEntry): LearnerStage | undefined {
  if (mentions(entry, '.connectToLeader') || mentions(entry, 'Failed connect to')) return 'connect';
  if (mentions(entry, '.registerWithLeader')) return 'register';
  if (mentions(entry, '.syncWithLeader')) return 'sync';
  const isInLoop = ['.readPacket', '.processPacket'].some((method) => mentions(entry, method));
  return isInLoop && (mentions(entry, '.followLeader') || mentions(entry, '.observeLeader'))
    ? 'broadcast'
    : undefined;
}
