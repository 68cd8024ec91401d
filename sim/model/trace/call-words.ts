/** The words for requests, replies, data and ACLs in the sentences of events and facts. */
import { Perms } from '../../../protocol/auth/acl.ts';
import type { ReplyBody, RequestBody } from '../../../protocol/client-packets.ts';
import { type Acl, type Data, OPEN_ACL_UNSAFE } from '../../../protocol/database/txn.ts';
import { ErrorCode, errorName } from '../../../protocol/errors.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { counted } from '../../kernel/numbers.ts';
import { timeText } from '../../kernel/quantities.ts';
import { errorOfAnswer } from './answers.ts';
import type { EventOf } from './trace-events.ts';

/** A list names this many items and counts the others, so that a step fits on one line. */
const MAX_LISTED = 3;
/** Longer data is shown only by its size, so that a step fits on one line. */
const MAX_DATA_BYTES = 64;
const HEAD_BYTES = 20;

/**
 * Describes a request: `create /lock`. The 2 of `create2` is left out, because it only means that the reply has a stat.
 */
export function callText(body: RequestBody): string {
  if ('ops' in body) return `${body.op} (${few(body.ops.map(callText))})`;
  if (!('path' in body)) return body.op;
  const op = 'flags' in body && isOfMkdirp(body.data) ? 'mkdirp' : body.op.replace(/2$/, '');
  return `${op} ${body.path}`;
}

/** The npm package `zookeeper` gives this data to the znodes that its `mkdirp` creates. */
const MKDIRP_DATA = 'created by zk-mkdir-p';

export const isOfMkdirp = (data: Data): boolean =>
  data?.length === MKDIRP_DATA.length && String.fromCharCode(...data) === MKDIRP_DATA;

/** Puts details in parentheses after a space, or is empty if there are none. */
export const inParentheses = (details: readonly string[]): string =>
  details.length === 0 ? '' : ` (${details.join(', ')})`;

/** The request with the arguments that decide its outcome: `setData /a (if version 3)`. */
export const requestName = (body: RequestBody): string =>
  callText(body) + inParentheses([...argumentsOf(body), ...aclOf(body)]);

/** The words for the values of CreateMode, by their flag. The name of the request already says "container" or "TTL". */
const CREATE_MODES = [[], ['ephemeral'], ['sequential'], ['ephemeral', 'sequential'], [], [], ['sequential']];

export const createModeOf = (body: RequestBody | undefined): readonly string[] =>
  body !== undefined && 'flags' in body ? (CREATE_MODES[body.flags] ?? []) : [];

function argumentsOf(body: RequestBody): readonly string[] {
  if ('relativeZxid' in body) {
    const lists = Object.entries(body).filter((entry): entry is [string, string[]] =>
      Array.isArray(entry[1]),
    );
    const watches = lists.flatMap(([kind, paths]) => (paths.length === 0 ? [] : `${kind} ${few(paths)}`));
    return [...watches, `has seen ${formatZxid(body.relativeZxid)}`];
  }
  if (body.op === 'auth') return [body.scheme === 'digest' ? `digest:${userOf(body.auth)}` : body.scheme];
  if (body.op === 'addWatch') return [body.mode === 0 ? 'persistent' : 'persistent, recursive'];
  if ('watch' in body) return body.watch ? ['with a watch'] : [];
  if ('version' in body) return body.version === -1 ? [] : [`if version ${body.version}`];
  return [...createModeOf(body), ...('ttl' in body ? [`TTL ${timeText(body.ttl)}`] : [])];
}

/** The user of a digest login, without the password that follows it. */
const userOf = (auth: Data): string =>
  /^[^:]*(?=:)/.exec(new TextDecoder().decode(auth ?? new Uint8Array()))?.[0] ?? '';

type Answer = Pick<EventOf<'answered'>, 'err' | 'body'>;

/** What the application got: a value such as `'x' (version 1)`, or the name of an error. */
export function resultText(answer: Answer): string {
  const error = errorOfAnswer(answer);
  return error === ErrorCode.OK ? replyText(answer.body ?? {}) : errorName(error);
}

function replyText({ children, data, stat, acl }: ReplyBody): string {
  if (children !== undefined) return `[${few(children)}]`;
  if (acl !== undefined) return `the ACL ${aclText(acl)}`;
  if (stat === undefined) return 'OK';
  return `${data === undefined ? 'OK' : dataText(data)} (version ${stat.version})`;
}

/** Names the request that got this answer. For a failed multi, it names the part that failed. */
export function answeredRequest(request: RequestBody, answer: Answer): string {
  if (!('ops' in request)) return requestName(request);
  const error = errorOfAnswer(answer);
  const failed = answer.body?.results?.findIndex((one) => one.type === 'error' && one.err === error) ?? -1;
  const part = error === ErrorCode.OK ? undefined : request.ops[failed];
  if (part === undefined) return requestName(request);
  return `${requestName(part)}, part ${failed + 1} of ${request.ops.length} in a ${request.op}`;
}

export const few = (texts: readonly string[]): string =>
  texts.slice(0, MAX_LISTED).join(', ') +
  (texts.length > MAX_LISTED ? ` and ${texts.length - MAX_LISTED} more` : '');

/** Quotes data that is text. Long text keeps its start and more of its end, which is where a list or a log grows. */
export function dataText(data: Data): string {
  if (data === null) return 'null';
  const isLong = data.length > MAX_DATA_BYTES;
  const parts = isLong ? [data.subarray(0, HEAD_BYTES), data.subarray(HEAD_BYTES - MAX_DATA_BYTES)] : [data];
  const size = counted(data.length, 'byte');
  if (parts.some((part) => part.some((byte) => byte < 0x20 || byte >= 0x7f))) return size;
  const text = `'${parts.map((part) => String.fromCharCode(...part)).join('…')}'`;
  return isLong ? `${size} ${text}` : text;
}

const PERMISSIONS = Object.entries(Perms);

/** Words an ACL, as in `READ+WRITE to digest:alice`. It leaves out the hash that follows the user of a digest. */
export function aclText(acl: readonly Acl[]): string {
  const rights = (perms: number): string =>
    PERMISSIONS.flatMap(([name, bit]) => ((perms & bit) === 0 ? [] : name)).join('+') || 'nothing';
  if (acl.length === 0) return 'nothing to anyone';
  return few(
    acl.map(
      ({ scheme, id, perms }) =>
        `${rights(perms)} to ${scheme}:${scheme === 'digest' ? id.replace(/:.*/s, '') : id}`,
    ),
  );
}

/** Words the ACL of a txn, request or reply. Empty if there is none, or if it is the usual one that admits anyone. */
export function aclOf(holder: object): readonly string[] {
  const { acl } = holder as { readonly acl?: readonly Acl[] };
  return acl === undefined || aclText(acl) === aclText(OPEN_ACL_UNSAFE) ? [] : [`ACL: ${aclText(acl)}`];
}
