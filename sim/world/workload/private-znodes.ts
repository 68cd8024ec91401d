import type { ReplyBody, ServerPacket } from '../../../protocol/client-packets.ts';
import { isSequential } from '../../../protocol/create-mode.ts';
import { makeZxid } from '../../../protocol/zxid.ts';
import type { News } from '../../model/plan/client-code.ts';
import type { CodeAction } from '../../model/plan/client-plan.ts';
import { type Isolation, PRIVATE_MARK } from '../../model/plan/plan.ts';
import { FrameEditor, type Tampering } from './tampering.ts';

const SYSTEM_PATH = /^\/zookeeper(?:\/|$)/;
const SEQUENCE_NUMBER = /\d{10}$/;
const EPHEMERAL_FLAGS: readonly unknown[] = [1, 3];

const FIRST_ZXID = makeZxid(1, 1);
/**
 * With `unfenced`, all znodes show these zxids, so that no fencing token can work. Sequence numbers and versions need
 * no such change, because each client's tree counts them from the start.
 */
export const SAME_ZXIDS = { czxid: FIRST_ZXID, mzxid: FIRST_ZXID, pzxid: FIRST_ZXID };

/**
 * Hides the znodes of one client from the others. That disables locks, so that Zabsim can verify that the user's test
 * fails without them. Like a chroot, it changes the paths between the user's code and its connection: a private znode
 * has the client's mark before its name. So the servers need no change, and the code sees its usual paths.
 */
export class PrivateZnodes implements Tampering {
  readonly #control: Isolation;
  readonly #mark: string;
  /** The paths that the code has passed to a create of an ephemeral. */
  readonly #ephemerals = new Set<string>();
  /** The paths that the code has passed to a sequential create of a child of the root. */
  readonly #topSequences = new Set<string>();
  /** All trees share the root and its counter, so its sequential children get new numbers: shown name by real name. */
  readonly #renumbered = new Map<string, string>();
  readonly #frames = new FrameEditor();

  constructor(control: Isolation, client: number) {
    this.#control = control;
    this.#mark = `${PRIVATE_MARK}${client}~`;
  }

  outgoing(action: CodeAction): CodeAction {
    if (action.do === 'connect') this.#frames.onConnect(action.connection);
    if (action.do === 'submit') return { ...action, body: this.#request(action.body) };
    if (action.do !== 'send') return action;
    return { ...action, frame: this.#frames.edited(action, (body) => this.#request(body)) };
  }

  incoming(news: News): News {
    if (news.type === 'answered') return { ...news, body: news.body && this.#reply(news.body) };
    if (news.type === 'watchEvent') return { ...news, path: this.#plain(news.path) };
    return news.type === 'received' ? { ...news, packet: this.#packet(news.packet) } : news;
  }

  #request<Body extends object>(body: Body): Body {
    const { path, flags } = body as { readonly path?: string; readonly flags?: number };
    if (path !== undefined && EPHEMERAL_FLAGS.includes(flags)) this.#ephemerals.add(path);
    if (path?.lastIndexOf('/') === 0 && isSequential(flags ?? 0)) this.#topSequences.add(path.slice(1));
    const fields = Object.entries(body).map(([name, value]) => [name, this.#field(name, value)]);
    return Object.fromEntries(fields) as Body;
  }

  #field(name: string, value: unknown): unknown {
    if (name === 'path' || name === 'prefixPath') return this.pathOf(value as string);
    if (name === 'ops') return (value as object[]).map((op) => this.#request(op));
    return name.endsWith('Watches') ? (value as string[]).map((path) => this.pathOf(path)) : value;
  }

  /** The path that the servers see when the code uses this one. */
  pathOf(path: string): string {
    if (path === '/' || SYSTEM_PATH.test(path)) return path;
    if (this.#control !== 'ephemerals')
      return path.replace(/[^/]+/, (top) => this.#mark + this.#realName(top));
    const isOwn = this.#ephemerals.has(path) || this.#ephemerals.has(path.replace(SEQUENCE_NUMBER, ''));
    return isOwn ? path.replace(/\/(?=[^/]*$)/, `/${this.#mark}`) : path;
  }

  #packet(packet: ServerPacket): ServerPacket {
    if (packet.type === 'watcherEvent') return { ...packet, path: this.#plain(packet.path) };
    return packet.type === 'reply' && packet.body ? { ...packet, body: this.#reply(packet.body) } : packet;
  }

  #reply<Body extends object>(body: Body): Body {
    const { path, children, ephemerals, results, stat }: ReplyBody = body;
    return {
      ...body,
      ...(path !== undefined && { path: this.#plain(path) }),
      ...(children && { children: this.#visible(children) }),
      ...(ephemerals && { ephemerals: this.#visible(ephemerals) }),
      ...(stat && this.#control === 'unfenced' && { stat: { ...stat, ...SAME_ZXIDS } }),
      ...(results && { results: results.map((result) => this.#reply(result)) }),
    };
  }

  #visible(names: readonly string[]): readonly string[] {
    return names.map((name) => this.#plain(name)).filter((name) => !name.includes(PRIVATE_MARK));
  }

  #plain(path: string): string {
    return path.replace(new RegExp(`${this.#mark}([^/]*)`), (_, name: string) => this.#shownName(name));
  }

  #shownName(real: string): string {
    const prefix = real.replace(SEQUENCE_NUMBER, '');
    if (this.#control === 'ephemerals' || prefix === real || !this.#topSequences.has(prefix)) return real;
    return this.#renumbered.getOrInsert(real, prefix + String(this.#renumbered.size).padStart(10, '0'));
  }

  #realName(shown: string): string {
    return this.#renumbered.entries().find(([, name]) => name === shown)?.[0] ?? shown;
  }
}
