/** The words that an anonymized copy may have. All other words are replaced, whatever they look like. */
import { ErrorCode } from '../../../../protocol/errors.ts';
import { SETTING_NAMES } from '../../../../protocol/settings.ts';
import { ZOO_CFG_KEYS } from '../../../../protocol/zoo-cfg-keys.ts';
import { DEFECT_MESSAGES } from '../../../history/defect-messages.ts';
import { FAILURES } from '../clients/failures.ts';
import { CLIENT_MESSAGES } from '../clients/messages.ts';
import { DISK_FULL, RESET } from '../messages/exceptions.ts';
import { MESSAGES } from '../messages/messages.ts';
import { phrasesOf } from '../symptoms/row.ts';
import { ROWS } from '../symptoms/table.ts';
import { SID_PATTERNS } from './writers.ts';

/** The words by which Zabsim knows a message of a server. */
export const PHRASES: readonly string[] = [
  ...MESSAGES.map(({ words }) => words),
  ...DISK_FULL,
  ...RESET,
  ...ROWS.flatMap(({ signs }) => signs.flatMap((sign) => phrasesOf(sign).flat())).map((phrase) =>
    phrase.replace(/^~/, ''),
  ),
];

/** The words of layouts, threads and collectors, and those that follow the phrases in their messages. */
const OTHER_WORDS = `
  trace debug warning severe fatal myid main sender receiver connector acceptor selector messenger collector cport
  cxn plain secure disabled pod container stdout stderr f p o z s q n c com org net io kafka curator framework imps
  launching ts timestamp msg level logger round sid sids reason collection broadcast broadcasts discovery
  synchronization synchronizing internal accept unified asynchronous startdata rolled over acked changes proposed
  remaining depth suppressed traceback device snapdir logdir tmp gz snappy true false hidden participant localhost base built gmt
  status loss cxid txntype reqpath nil gc eg reconnected expiration srvr ruok mntr conf cons crst dump envi gtmk
  isro srst stat stmk wchc wchp wchs nodes has children directory empty already exists conflict ephemerals may
  cannot acl arguments invalid moved such watcher quota throttled marshalling runtime inconsistency back api
  callback require insufficient permission continuation authenticated unimplemented nonode nodeexists badversion
  notempty nochildrenforephemerals invalidacl badarguments sessionmoved notreadonly nowatcher noauth authfailed
  operationtimeout connectionloss sessionexpired 拒绝连接`;

/** `[Ss]ession\b` has the word `Session`. */
const fixedTextOf = ({ source }: RegExp): string =>
  source.replace(/\\\w|\?<\w+>/g, ' ').replace(/\[([A-Z])[a-z]\]/g, '$1');

/** `NIOServerCnxn` has the parts `nio`, `server` and `cnxn`. */
const partsOf = (text: string): readonly string[] =>
  (text.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?[\p{Ll}\p{Lo}]+|\p{L}/gu) ?? []).map((part) => part.toLowerCase());

const TEXT = [
  ...[...PHRASES, ...ZOO_CFG_KEYS.keys(), ...SETTING_NAMES, ...Object.keys(ErrorCode), OTHER_WORDS],
  ...MESSAGES.map(({ javaClass }) => javaClass),
  ...DEFECT_MESSAGES.flatMap(({ text, from }) => [text, from]),
  ...[...CLIENT_MESSAGES.map(({ pattern }) => pattern), ...ROWS.map(({ only }) => only), ...SID_PATTERNS]
    .concat(Object.values(FAILURES).map(({ error }) => error))
    .flatMap((pattern) => (pattern === undefined ? [] : [fixedTextOf(pattern)])),
].join(' ');
const WORDS = new Set([...partsOf(TEXT), ...TEXT.toLowerCase().split(/\P{L}+/u)]);

/** Digits may stand before or after the letters, as in `500ms` and `zk1`. Between them, they are a sign of data. */
export function isKnownWord(word: string): boolean {
  const letters = word.replace(/^\d{1,10}|(?<=\D)\d{1,3}$/g, '');
  if (WORDS.has(letters.toLowerCase())) return true;
  return !/\d/.test(letters) && partsOf(letters).every((part) => part.length > 1 && WORDS.has(part));
}
