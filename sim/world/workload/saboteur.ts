import { OPERATIONS, type RequestBody } from '../../../protocol/client-packets.ts';
import { sessionId } from '../../../protocol/ids.ts';
import type { ReceivedRequest } from '../../../protocol/wire/requests.ts';
import type { News } from '../../model/plan/client-code.ts';
import type { CodeAction } from '../../model/plan/client-plan.ts';
import type { Sabotage } from '../../model/plan/plan.ts';
import { type Answer, type Forgery, Forgeries, withoutLostZnodes } from './forgeries.ts';
import { FrameEditor, type Tampering } from './tampering.ts';

const isSimulated = (body: ReceivedRequest): body is RequestBody => body.op in OPERATIONS;

const isEvent = (news: News): boolean =>
  news.type === 'watchEvent' || (news.type === 'received' && news.packet.type === 'watcherEvent');

/** The key of the request that this news answers, if it is an answer. */
function answeredIn(news: News): number | string | undefined {
  if (news.type === 'answered') return news.op;
  return news.type === 'received' && news.packet.type === 'reply'
    ? `${news.connection} ${news.packet.xid}`
    : undefined;
}

const SAME_SESSION = sessionId('0x100000000000001');

/** Every session seems to have the same id, for the simulated library and for one that the code brings. */
function withSameSession(news: News): News {
  if (news.type === 'keeperState') return { ...news, sessionId: SAME_SESSION };
  if (news.type !== 'received' || news.packet.type !== 'connectResponse') return news;
  return { ...news, packet: { ...news.packet, sessionId: SAME_SESSION } };
}

/** Breaks one thing that the code of a client relies on. It replaces requests, and forges or drops what comes back. */
export class Saboteur implements Tampering {
  readonly #sabotage: Sabotage;
  readonly #forgeries: Forgeries;
  readonly #frames = new FrameEditor();
  /** The open requests with a forged answer, by the number of the operation, or by connection and xid. */
  readonly #open = new Map<number | string, Forgery['answer']>();
  /** Numbers the operations as `CodeWorkload` does, so that answers can be matched with their requests. */
  #operations = 0;
  #events = 0;
  /** The watch events that are still to be doubled. */
  readonly #toDouble: News[] = [];
  /** The open requests that set a watch. */
  readonly #watching = new Set<number | string>();

  constructor(sabotage: Sabotage, client: number) {
    this.#sabotage = sabotage;
    this.#forgeries = new Forgeries(sabotage, client);
  }

  outgoing(action: CodeAction): CodeAction {
    if (action.do === 'connect') this.#frames.onConnect(action.connection);
    if (action.do === 'submit') return { ...action, body: this.#request(++this.#operations, action.body) };
    if (action.do !== 'send') return action;
    const frame = this.#frames.edited(action, (body, xid) =>
      isSimulated(body) ? this.#request(`${action.connection} ${xid}`, body) : body,
    );
    return { ...action, frame };
  }

  incoming(news: News): News | undefined {
    if (this.#drops(news)) return undefined;
    if (news.type === 'answered') return { ...news, ...this.#answer(news.op, news) };
    if (news.type !== 'received' || news.packet.type !== 'reply')
      return this.#sabotage === 'repeatedNumbers' ? withSameSession(news) : news;
    const { xid, zxid } = news.packet;
    const { err, body } = this.#answer(`${news.connection} ${xid}`, news.packet);
    return { ...news, packet: { type: 'reply', xid, zxid, err, ...(body && { body }) } };
  }

  /** A watch fires once, so the copy of its event comes when the code has set a watch again. */
  repeatedAfter(news: News): readonly News[] {
    if (this.#sabotage === 'doubledEvents' && isEvent(news)) this.#toDouble.push(news);
    const key = answeredIn(news);
    return key !== undefined && this.#watching.delete(key) ? this.#toDouble.splice(0) : [];
  }

  #drops(news: News): boolean {
    if (this.#sabotage === 'droppedEvents') return isEvent(news);
    if (this.#sabotage === 'droppedLaterEvents') return isEvent(news) && ++this.#events > 1;
    return this.#sabotage === 'droppedAnswers' && answeredIn(news) !== undefined;
  }

  #request(key: number | string, body: RequestBody): RequestBody {
    const forgery = this.#forgeries.of(body);
    if ('watch' in body && body.watch) this.#watching.add(key);
    if (forgery?.answer !== undefined) this.#open.set(key, forgery.answer);
    return forgery?.request ?? body;
  }

  #answer(key: number | string, real: Answer): Answer {
    const { err, body } = this.#open.get(key)?.(real) ?? real;
    this.#open.delete(key);
    return { err, body: body && withoutLostZnodes(body) };
  }
}
