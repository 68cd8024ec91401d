/**
 * A sabotage breaks one feature of ZooKeeper on purpose, to verify that the user's test can fail. This file says which
 * request each sabotage sends instead of the real one, and which answer the user's code gets.
 */
import type {
  AnyCreateRequest,
  MultiOp,
  MultiRequest,
  MultiResult,
  ReplyBody,
  RequestBody,
} from '../../../protocol/client-packets.ts';
import { isEphemeral, isSequential } from '../../../protocol/create-mode.ts';
import { createStat, type Stat } from '../../../protocol/database/stat.ts';
import { ErrorCode } from '../../../protocol/errors.ts';
import { NO_TXNS } from '../../../protocol/zxid.ts';
import { LOST_MARK, type Sabotage } from '../../model/plan/plan.ts';
import { SAME_ZXIDS } from './private-znodes.ts';

export interface Answer {
  readonly err: number;
  readonly body?: ReplyBody | undefined;
}

export interface Forgery {
  readonly request: RequestBody;
  /** Turns the real answer into the one that the code gets. */
  readonly answer?: (real: Answer) => Answer;
}

const LOST_PREFIX = new RegExp(`${LOST_MARK}[\\d.]+~`);
const NO_STAT: Stat = { ...createStat(NO_TXNS, 0), dataLength: 0, numChildren: 0 };
const PHANTOM = 'phantom-2000000000';
const NO_CHANGE: RequestBody = { op: 'exists', path: '/', watch: false };

const isCreate = (body: RequestBody): body is AnyCreateRequest => 'flags' in body;
const isUpdate = (body: RequestBody): body is Extract<MultiOp, { op: 'setData' | 'delete' }> =>
  body.op === 'setData' || body.op === 'delete';

/** Decides for each request of one client what is sent instead, and how the answer is changed. */
export class Forgeries {
  readonly #sabotage: Sabotage;
  readonly #client: number;
  #lostZnodes = 0;
  /** The first persistent znode that the code has created below each parent. */
  readonly #firstChildren = new Map<string, string>();
  /** The first answer and the number of reads, by operation and path. */
  readonly #reads = new Map<string, { readonly first: Answer; count: number }>();

  constructor(sabotage: Sabotage, client: number) {
    this.#sabotage = sabotage;
    this.#client = client;
  }

  /** Returns the forged request and answer, or undefined if neither is forged for this request. */
  of(body: RequestBody): Forgery | undefined {
    switch (this.#sabotage) {
      case 'lostUpdates':
      case 'lostCreates':
      case 'lostParents':
      case 'lostEphemerals':
        return this.#lost(body);
      case 'lastingEphemerals':
        return { request: body.op === 'multi' ? { ...body, ops: body.ops.map(lasting) } : lasting(body) };
      case 'doubledWrites':
        return doubled(body);
      case 'refusedWrites':
        return isCreate(body) || isUpdate(body) || body.op === 'multi'
          ? { request: NO_CHANGE, answer: () => ({ err: ErrorCode.NOAUTH }) }
          : undefined;
      case 'repeatedNumbers':
        return { request: body, answer: ({ err, body: real }) => ({ err, body: real && renumbered(real) }) };
      case 'staleReads':
        return this.#stale(body);
      case 'emptyReads':
        return { request: body, answer: emptied };
      case 'phantomZnodes':
        return withPhantoms(body);
      case 'droppedEvents':
      case 'droppedLaterEvents':
      case 'doubledEvents':
      case 'droppedAnswers':
        return undefined;
    }
  }

  /** Loses a write. `exists` replaces an update, as it gives a `stat` too, and the same error for a missing znode. */
  #lost(body: RequestBody): Forgery | undefined {
    if (body.op === 'multi') return this.#lostMulti(body);
    if (isCreate(body)) return { request: this.#created(body) };
    if (!isUpdate(body) || this.#sabotage !== 'lostUpdates') return undefined;
    const request = { op: 'exists', path: body.path, watch: false } as const;
    return body.op === 'setData' ? { request } : { request, answer: ({ err }) => ({ err, body: {} }) };
  }

  /** In a multi, `check` takes the place of an update. It has no `stat`, so the code gets one of zeros. */
  #lostMulti({ ops }: MultiRequest): Forgery {
    const sent = ops.map((op): MultiOp => {
      if (isCreate(op)) return this.#created(op);
      return this.#sabotage === 'lostUpdates' ? { op: 'check', path: op.path, version: op.version } : op;
    });
    const told = (result: MultiResult, index: number): MultiResult => {
      const op = ops[index]?.op;
      if (result.type !== 'check' || op === 'check') return result;
      return op === 'setData' ? { type: op, stat: NO_STAT } : { type: 'delete' };
    };
    return {
      request: { op: 'multi', ops: sent },
      answer: ({ err, body }) => ({ err, body: body?.results ? { results: body.results.map(told) } : body }),
    };
  }

  /** A znode that is to be lost is created under a hidden name, so the answer has a real sequence number and `stat`. */
  #created(create: AnyCreateRequest): AnyCreateRequest {
    if (!this.#loses(create)) return create;
    const mark = `${LOST_MARK}${this.#client}.${++this.#lostZnodes}~`;
    return { ...create, path: create.path.replace(/\/(?=[^/]*$)/, `/${mark}`) };
  }

  /**
   * Whether this create is to be lost on purpose. `lostCreates` spares znodes that are probably parents, so that the
   * user's code still gets to its work. Those are the persistent children of the root, and the first persistent child
   * of each other znode.
   */
  #loses({ path, flags }: AnyCreateRequest): boolean {
    if (this.#sabotage === 'lostEphemerals') return isEphemeral(flags);
    if (this.#sabotage === 'lostUpdates' || isEphemeral(flags)) return false;
    if (this.#sabotage === 'lostParents' || isSequential(flags)) return true;
    const parent = path.slice(0, path.lastIndexOf('/'));
    return parent !== '' && this.#firstChildren.getOrInsertComputed(parent, () => path) !== path;
  }

  /** Every third read gets the first answer again, so the code sees a znode go back to an older state. */
  #stale(request: RequestBody): Forgery | undefined {
    if (request.op !== 'getData' && request.op !== 'getChildren' && request.op !== 'getChildren2')
      return undefined;
    const answer = ({ err, body }: Answer): Answer => {
      if (err !== ErrorCode.OK) return { err, body };
      const reads = this.#reads.getOrInsertComputed(`${request.op} ${request.path}`, () => ({
        first: { err, body },
        count: 0,
      }));
      return ++reads.count % 3 === 0 ? reads.first : { err, body };
    };
    return { request, answer };
  }
}

/** The flags of an ephemeral create are those of the persistent one, plus this bit (CreateMode). */
const EPHEMERAL_FLAG = 1;

const lasting = <Body extends RequestBody>(body: Body): Body =>
  isCreate(body) && isEphemeral(body.flags) ? { ...body, flags: body.flags - EPHEMERAL_FLAG } : body;

/** The counters of ZooKeeper seem to stand still: each new znode has the sequence number 0, and no `stat` changes. */
function renumbered<Body extends object>(body: Body): Body {
  const { path, stat, results }: ReplyBody = body;
  return {
    ...body,
    ...(path !== undefined && { path: path.replace(/\d{10}$/, '0000000000') }),
    ...(stat && { stat: { ...stat, ...SAME_ZXIDS, version: 0, cversion: 0, ctime: 0, mtime: 0 } }),
    ...(results && { results: results.map(renumbered) }),
  };
}

/** Every znode seems to have no data and no children. */
const emptied = ({ err, body }: Answer): Answer => ({
  err,
  body: body && {
    ...body,
    ...(body.data && { data: body.data.slice(0, 0) }),
    ...(body.children && { children: [] }),
  },
});

/** Every znode seems to exist, and every list of children has one more name, which sorts last in a queue. */
function withPhantoms(request: RequestBody): Forgery {
  const answer = ({ err, body }: Answer): Answer => {
    if (request.op === 'exists' && err === ErrorCode.NONODE)
      return { err: ErrorCode.OK, body: { stat: NO_STAT } };
    return { err, body: body?.children ? { ...body, children: [...body.children, PHANTOM] } : body };
  };
  return { request, answer };
}

/** Sends a write twice, in one multi. Only for a sequential create and `setData` does the copy have an effect. */
function doubled(body: RequestBody): Forgery | undefined {
  if (body.op === 'multi') {
    const copies = body.ops.flatMap((op) => copyOf(op) ?? []);
    return {
      request: { op: 'multi', ops: [...body.ops, ...copies] },
      answer: ({ err, body: real }) => ({
        err,
        body: real?.results ? { results: real.results.slice(0, body.ops.length) } : real,
      }),
    };
  }
  if (!isCreate(body) && !isUpdate(body)) return undefined;
  const copy = copyOf(body);
  return copy && { request: { op: 'multi', ops: [body, copy] }, answer: answerOfFirst };
}

function copyOf(op: MultiOp): MultiOp | undefined {
  if (op.op === 'setData') return { ...op, version: -1 };
  return isCreate(op) && isSequential(op.flags) ? op : undefined;
}

function answerOfFirst({ err, body }: Answer): Answer {
  const [first] = body?.results ?? [];
  if (first === undefined) return { err };
  if (first.type === 'error') return { err: first.err || ErrorCode.RUNTIMEINCONSISTENCY };
  return {
    err,
    body: { ...('path' in first && { path: first.path }), ...('stat' in first && { stat: first.stat }) },
  };
}

/** Hides lost znodes in a reply: a created one shows the path that was asked for, and lists omit them. */
export function withoutLostZnodes<Body extends object>(body: Body): Body {
  const { path, children, ephemerals, results }: ReplyBody = body;
  const isKept = (name: string): boolean => !name.includes(LOST_MARK);
  return {
    ...body,
    ...(path !== undefined && { path: path.replace(LOST_PREFIX, '') }),
    ...(children && { children: children.filter(isKept) }),
    ...(ephemerals && { ephemerals: ephemerals.filter(isKept) }),
    ...(results && { results: results.map(withoutLostZnodes) }),
  };
}
