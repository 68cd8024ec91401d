/** What the clients of a run were told, in terms that mean the same in another run. */
import type { ReplyBody, RequestBody } from '../../../../protocol/client-packets.ts';
import { CONFIG_NODE } from '../../../../protocol/database/path.ts';
import type { Stat } from '../../../../protocol/database/stat.ts';
import type { Data, Txn } from '../../../../protocol/database/txn.ts';
import { errorName } from '../../../../protocol/errors.ts';
import { NO_SESSION, type SessionId } from '../../../../protocol/ids.ts';
import { NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import { callText } from '../../../../sim/model/trace/call-words.ts';
import { shortened } from '../../../../sim/kernel/numbers.ts';
import type { Micros } from '../../../../sim/kernel/time.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { aclText } from '../../../../sim/model/plan/text/acls.ts';
import { errorOfAnswer, hasReply } from '../../../../sim/model/trace/answers.ts';
import { clientIndex, type Party } from '../../../../sim/model/trace/party.ts';
import type { EventOf, TraceEvent, TraceSink } from '../../../../sim/model/trace/trace-events.ts';

export interface AnswerFields {
  readonly [name: string]: string | number | AnswerFields | undefined;
}

export interface RecordedAnswer {
  /** As `requestId` makes it. */
  readonly id: string;
  readonly request: string;
  readonly fields: AnswerFields;
  readonly hasReply: boolean;
  /** How many of the transcript's `txns` the server had applied. */
  readonly seen: number;
  /** The watch events that the request has fired, for each client. */
  readonly events: AnswerFields;
}

/** `op` counts the operations of the client from 1. */
export const requestId = (client: string, op: number): string => `request ${op} of ${client}`;

interface NamedTxn {
  readonly name: string;
  readonly time: number;
  readonly position: number;
  readonly events: Record<string, string>;
}

const DECODER = new TextDecoder();
/** Of longer data, only the beginning is kept. The Stat has the length. */
const MAX_BYTES = 256;

/** Zxids, times and session ids depend on chance. So each is replaced by the request or the client that it is from. */
export class Transcript implements TraceSink {
  /** In the order of their arrival. */
  readonly answers: RecordedAnswer[] = [];
  /** The names of the txns in their order, without those that only open a session. */
  readonly txns: string[] = [];
  /** For each client, the watch events that no request has fired. */
  readonly otherEvents: Record<string, string> = {};
  readonly #clients: RunPlan['clients'];
  readonly #requests = new Map<string, RequestBody>();
  readonly #owners = new Map<SessionId, string>();
  readonly #txns = new Map<Zxid, NamedTxn>();

  constructor({ clients }: RunPlan) {
    this.#clients = clients;
  }

  onEvent(_at: Micros, party: Party, event: TraceEvent): void {
    if (event.type === 'proposed') return this.#onProposed(event.txn);
    const client = this.#clients[clientIndex(party)]?.name;
    if (client === undefined) return;
    if (event.type === 'invoked') this.#requests.set(requestId(client, event.op), event.body);
    else if (event.type === 'answered') this.#onAnswered(client, event);
    else if (event.type === 'keeperState') this.#owners.set(event.sessionId, client);
    else if (event.type === 'watchEvent') {
      const events = this.#txns.get(event.zxid)?.events ?? this.otherEvents;
      events[`for ${client}`] = [events[`for ${client}`] ?? [], `${event.eventType} ${event.path}`]
        .flat()
        .join(', ');
    }
  }

  ownerOf(session: SessionId): string {
    return session === NO_SESSION ? 'nobody' : (this.#owners.get(session) ?? session);
  }

  /** The version of a configuration is a zxid. */
  dataOf(path: string, data: Data): string {
    if (data === null) return 'null';
    const text = JSON.stringify(DECODER.decode(data.subarray(0, MAX_BYTES)));
    if (path !== CONFIG_NODE) return text;
    return text.replace(/(?<=version=)\w+/, (hex) => this.#nameOf(Number.parseInt(hex, 16) as Zxid));
  }

  #onProposed({ zxid, time, sessionId, cxid, body }: Txn): void {
    const name =
      body.type === 'deleteContainer'
        ? `the end of ${body.path}`
        : `xid ${cxid} of ${this.ownerOf(sessionId)}`;
    if (body.type !== 'createSession') this.txns.push(name);
    const events = cxid === 0 ? this.otherEvents : {};
    this.#txns.set(zxid, { name, time, position: this.txns.length, events });
  }

  #onAnswered(client: string, answer: EventOf<'answered'>): void {
    const id = requestId(client, answer.op);
    const [request, txn] = [this.#requests.get(id), this.#txns.get(answer.zxid)];
    if (request === undefined) return;
    this.#requests.delete(id);
    this.answers.push({
      id,
      request: callText(request),
      fields: { error: errorName(errorOfAnswer(answer)), ...this.#fieldsOf(request, answer.body ?? {}) },
      hasReply: hasReply(answer),
      seen: txn?.position ?? 0,
      events: txn?.name === `xid ${answer.xid} of ${client}` ? txn.events : {},
    });
  }

  /** The order of a list means nothing, because it comes from a set. An ACL may come from the set of identities. */
  #fieldsOf(request: RequestBody, body: ReplyBody): AnswerFields {
    const { data, stat, acl, children, ephemerals, clientInfo, err, results = [], ...plain } = body;
    const path = 'path' in request ? request.path : CONFIG_NODE;
    const parts = results.map((result, at) => {
      const part = 'ops' in request ? request.ops[at] : undefined;
      return [`result ${at + 1}`, this.#fieldsOf(part ?? request, result as ReplyBody)] as const;
    });
    return {
      ...plain,
      ...(err !== undefined && { error: errorName(err) }),
      ...(data !== undefined && { data: this.dataOf(path, data) }),
      ...(stat && { stat: this.#statOf(stat) }),
      ...(acl && { acl: listText(acl.map(aclText).sort()) }),
      ...(children && { children: listText(children.toSorted()) }),
      ...(ephemerals && { ephemerals: listText(ephemerals.toSorted()) }),
      ...(clientInfo && {
        identities: listText(clientInfo.map(({ scheme, id }) => `${scheme}:${id}`).sort()),
      }),
      ...Object.fromEntries(parts),
    };
  }

  #statOf(stat: Stat): AnswerFields {
    const timeOf = (zxid: Zxid, time: number): string =>
      time === (this.#txns.get(zxid)?.time ?? time) ? 'that of its txn' : 'not that of its txn';
    return {
      ...stat,
      czxid: this.#nameOf(stat.czxid),
      mzxid: this.#nameOf(stat.mzxid),
      pzxid: this.#nameOf(stat.pzxid),
      ctime: timeOf(stat.czxid, stat.ctime),
      mtime: timeOf(stat.mzxid, stat.mtime),
      ephemeralOwner: this.ownerOf(stat.ephemeralOwner),
    };
  }

  #nameOf(zxid: Zxid): string {
    return zxid === NO_TXNS ? '0' : (this.#txns.get(zxid)?.name ?? 'of no txn');
  }
}

const listText = (items: readonly string[]): string => `[${items.join(', ')}]`;

export interface FieldDifference {
  /** With the fields around it: `result 1 stat version`. */
  readonly field: string;
  readonly own: string;
  readonly other: string;
}

/** The error is the first field of an answer, so it stands for all that follows from it. */
export function firstDifference(own: AnswerFields, other: AnswerFields): FieldDifference | undefined {
  for (const field of Object.keys({ ...own, ...other })) {
    const [ours, theirs] = [own[field], other[field]];
    if (typeof ours === 'object' && typeof theirs === 'object') {
      const inner = firstDifference(ours, theirs);
      if (inner !== undefined) return { ...inner, field: `${field} ${inner.field}` };
    } else if (ours !== theirs) return { field, ...excerpts(valueText(ours), valueText(theirs)) };
  }
  return undefined;
}

const valueText = (value: AnswerFields[string] = 'none'): string =>
  typeof value === 'object' ? 'present' : String(value);

const LONGEST_VALUE = 160;

/** Of long values, such as the children of the root, only the part from the first word that differs is shown. */
function excerpts(own: string, other: string): Pick<FieldDifference, 'own' | 'other'> {
  if (Math.max(own.length, other.length) <= LONGEST_VALUE) return { own, other };
  let same = 0;
  while (same < own.length && own[same] === other[same]) same++;
  const start = Math.max(own.slice(0, same).lastIndexOf(' ') + 1, same - LONGEST_VALUE / 2);
  const excerpt = (text: string): string =>
    (start > 0 ? '…' : '') + shortened(text.slice(start), LONGEST_VALUE);
  return { own: excerpt(own), other: excerpt(other) };
}
