import { generateDigest } from '../../../protocol/auth/digest-authentication-provider.ts';
import type { ReplyBody, ServerPacket } from '../../../protocol/client-packets.ts';
import type { Acl, Data, Id } from '../../../protocol/database/txn.ts';
import type { News } from '../../model/plan/client-code.ts';
import type { CodeAction } from '../../model/plan/client-plan.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import {
  derivedLogin,
  EXAMPLES,
  isDigest,
  lacksUser,
  passwordOf,
  PlanLogins,
  STAND_IN,
  UNREAD,
  userOf,
  withTexts,
} from '../../model/plan/public-logins.ts';
import { editedFrame } from './tampering.ts';

/** A shorter password isn't replaced in messages unless it follows its user, because it may be part of any word. */
const MIN_DISTINCT_LENGTH = 6;

/** The fields of events that have free text. Names of sections and checks stay, because verdicts depend on them. */
const TEXT_FIELDS = ['error', 'because', 'args', 'result'];
const JSON_STRING = /"(?:[^"\\]|\\.)*"/g;

const AS_SENT = new WeakMap<object, object>();

/** The request, frame or event as the code sent it. Source locations are looked up by that object. */
export const asSent = <Sent extends object>(hidden: Sent): Sent => (AS_SENT.get(hidden) ?? hidden) as Sent;

function noted<Sent extends object>(hidden: Sent, sent: Sent): Sent {
  if (hidden !== sent) AS_SENT.set(hidden, sent);
  return hidden;
}

/**
 * Keeps the passwords of running client code out of a simulation. It replaces logins and their digests by stand-ins on
 * the way in, and restores the digests in replies. So no trace, recording or fingerprint depends on a password, and a
 * replay needs none. All clients of a run share one instance.
 *
 * Stand-ins are numbered, as in `app:stand-in-0-1`, so they reveal nothing. Only a login that the plan has too gets the
 * plan's stand-in, which it has to match.
 */
export class HiddenLogins {
  readonly #plan: RunPlan;
  #ofPlan: PlanLogins | undefined;
  /** The stand-in login for each digest that the code has used. */
  readonly #standIns = new Map<string, string>();
  /** Maps each stand-in ACL id to the real one, so that a reply such as that of `getACL` shows the client its own. */
  readonly #originals = new Map<string, string>();
  /** The replacement for each secret that a message may quote. */
  readonly #inTexts = new Map<string, string>();

  constructor(plan: RunPlan) {
    this.#plan = plan;
  }

  /** With `isEncrypted`, servers get the code's own TLS records, so ACLs have to stay as they are. */
  inAction(action: CodeAction, isEncrypted: boolean): CodeAction {
    if (action.do === 'submit')
      return withField(action, 'body', noted(this.#inRequest(action.body), action.body));
    if (action.do === 'send') return withField(action, 'frame', this.inFrame(action.frame, isEncrypted));
    if (action.do !== 'emit') return action;
    return withField(action, 'event', noted(this.inEvent(action.event), action.event));
  }

  inFrame(frame: Uint8Array, isEncrypted = false): Uint8Array {
    const edited = editedFrame(frame, (body) =>
      isEncrypted && body.op !== 'auth' ? body : this.#inRequest(body),
    );
    return noted(edited, frame);
  }

  inEvent<Event extends object>(event: Event): Event {
    if (this.#inTexts.size === 0) return event;
    const fields = Object.entries(event).map(([name, value]: [string, unknown]) => {
      if (name === 'value' && typeof value === 'string') return [name, this.#inJson(value)];
      return [name, TEXT_FIELDS.includes(name) ? this.inTexts(value) : value];
    });
    return Object.fromEntries(fields) as Event;
  }

  /** Replaces the secrets that the code has used so far in all strings of a value, such as its log. */
  inTexts<Value>(value: Value): Value {
    if (this.#inTexts.size === 0) return value;
    const secrets = [...this.#inTexts.keys()].sort((a, b) => b.length - a.length);
    const pattern = new RegExp(secrets.map((secret) => RegExp.escape(secret)).join('|'), 'g');
    return withTexts(value, (text) => text.replace(pattern, (secret) => this.#inTexts.get(secret) ?? secret));
  }

  restoredNews(news: News): News {
    if (news.type === 'answered') return withField(news, 'body', this.#restored(news.body));
    return news.type === 'received' ? withField(news, 'packet', this.restoredPacket(news.packet)) : news;
  }

  restoredPacket(packet: ServerPacket): ServerPacket {
    return packet.type === 'reply' ? withField(packet, 'body', this.#restored(packet.body)) : packet;
  }

  #restored(body: ReplyBody | undefined): ReplyBody | undefined {
    if (body === undefined || this.#originals.size === 0) return body;
    const restored = <Entry extends Id>(entries: readonly Entry[] | undefined) =>
      entries &&
      mapped(entries, (entry) => withField(entry, 'id', this.#originals.get(entry.id) ?? entry.id));
    return withField(withField(body, 'acl', restored(body.acl)), 'clientInfo', restored(body.clientInfo));
  }

  #inJson(json: string): string {
    return json.replace(JSON_STRING, (literal) => {
      const text = JSON.parse(literal) as string;
      const hidden = this.inTexts(text);
      return hidden === text ? literal : JSON.stringify(hidden);
    });
  }

  #inRequest<Body extends object>(body: Body): Body {
    const { op, scheme, auth, acl, ops } = body as RequestParts;
    if (op === 'auth') return withField(body as RequestParts, 'auth', this.#inAuth(scheme, auth)) as Body;
    if (ops)
      return withField(
        body as RequestParts,
        'ops',
        mapped(ops, (one) => this.#inRequest(one)),
      ) as Body;
    if (!acl) return body;
    const hidden = mapped(acl, (entry) => withField(entry, 'id', this.#inAclId(entry)));
    return withField(body as RequestParts, 'acl', hidden) as Body;
  }

  #inAuth(scheme: string | undefined, auth: Data | undefined): Data | undefined {
    if (!auth?.length) return auth;
    const login = new TextDecoder().decode(auth);
    const standIn = scheme === 'digest' ? this.inLogin(login) : this.#noteSecret(login, UNREAD);
    return standIn === login ? auth : new TextEncoder().encode(standIn);
  }

  /** The stand-in for a login of the scheme `digest`, such as `user:password`. */
  inLogin(login: string): string {
    if (EXAMPLES.has(login)) return login;
    return this.#noteSecret(login, this.#standInOf(generateDigest(login)));
  }

  /** People often write `user:password` instead of the digest, or as the id of the scheme `auth`, which ignores it. */
  #inAclId({ scheme, id }: Id): string {
    if ((scheme !== 'digest' && scheme !== 'auth') || !/^[^:]*:(?!x$)./s.test(id)) return id;
    if (isDigest(id) && this.#known.hasDigest(id)) return id;
    if (isDigest(id)) return generateDigest(this.#standInOf(id));
    // An id with a second colon is invalid, and has to stay so.
    const hidden = this.inLogin(id) + (/:.*:[^:]/s.test(id) ? ':invalid' : '');
    this.#originals.set(hidden, id);
    return hidden;
  }

  #noteSecret(login: string, standIn: string): string {
    if (login === standIn || STAND_IN.test(login)) return standIn;
    if (login.includes(':')) this.#inTexts.set(login, standIn);
    const password = passwordOf(login);
    if (password.length >= MIN_DISTINCT_LENGTH) this.#inTexts.getOrInsert(password, passwordOf(standIn));
    return standIn;
  }

  get #known(): PlanLogins {
    return (this.#ofPlan ??= new PlanLogins(this.#plan));
  }

  #standInOf(digest: string): string {
    return this.#standIns.getOrInsertComputed(digest, () => {
      const standIn = this.#known.publicLoginOf(digest) ?? this.#newStandIn(digest);
      const hidden = generateDigest(standIn);
      if (hidden === digest) return standIn;
      const user = userOf(digest);
      const hiddenUser = userOf(hidden);
      this.#originals.set(hidden, digest).set(hiddenUser, user).set(`${hiddenUser}:x`, `${user}:x`);
      this.#inTexts.set(passwordOf(digest), passwordOf(hidden));
      return standIn;
    });
  }

  /** Servers match a derived stand-in with the real password too, which is what they get from a client with TLS. */
  #newStandIn(digest: string): string {
    const derived = derivedLogin(digest);
    const hasTls = this.#plan.clients.some(({ java }) => java?.tls === true);
    if (hasTls || this.#known.hasLogin(derived) || this.#known.hasDigest(digest)) return derived;
    return `${lacksUser(digest) ? '' : `${userOf(digest)}:`}${UNREAD}-${this.#standIns.size + 1}`;
  }
}

/** The fields of requests that can have a secret. */
interface RequestParts {
  readonly op?: string;
  readonly scheme?: string;
  readonly auth?: Data | undefined;
  readonly acl?: readonly Acl[];
  readonly ops?: readonly object[];
}

/** Like a spread, but returns the same object if the field doesn't change. */
const withField = <Whole extends object, Key extends keyof Whole>(
  whole: Whole,
  key: Key,
  value: Whole[Key],
): Whole => (whole[key] === value ? whole : { ...whole, [key]: value });

/** Like `map`, but returns the same list if no item changes. */
function mapped<Item>(items: readonly Item[], change: (item: Item) => Item): readonly Item[] {
  const changed = items.map(change);
  return changed.every((item, index) => item === items[index]) ? items : changed;
}
