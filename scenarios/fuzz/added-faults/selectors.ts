import type { RequestBody } from '../../../protocol/client-packets.ts';
import { createModeOf } from '../../../protocol/create-mode.ts';
import { REQUESTS_OF } from '../../../sim/model/catalogues/operations.ts';
import type { TraceEvent } from '../../../sim/model/trace/trace-events.ts';
import type { Selector, StepKind } from './steps.ts';

/** The selector of an event. If `kind` is missing, the event is not a step itself, but a wait may follow it. */
export type Selected = Selector & { readonly kind?: StepKind };

/** A znode with more children than this is assumed to have computed names for them, such as the names of jobs. */
const MAX_SIBLINGS = 5;

/** Finds selectors that also fit a run with another seed, which has other ids, numbers and winners. */
export class Selectors {
  readonly #clients: readonly string[];
  /** Maps each path pattern to the names of its children that are not computed. */
  readonly #children = new Map<string, Set<string>>();

  constructor(clients: readonly string[]) {
    this.#clients = clients;
  }

  of(event: TraceEvent): Selected | undefined {
    const { type } = event;
    if (type === 'invoked') return this.#ofRequest(event.body);
    if (type === 'watchEvent') return { event: type, fields: { eventType: event.eventType }, kind: 'watch' };
    if (type === 'bytesSent') return { event: type, fields: {}, kind: 'call' };
    if (type === 'fakeCalling' || type === 'fakeCalled')
      return { event: type, fields: { method: event.method }, kind: 'call' };
    if (type === 'keeperState' && event.state === 'SyncConnected')
      return { event: type, fields: { state: event.state } };
    if (type !== 'entered' && type !== 'left') return undefined;
    const fields = this.#isComputed(event.section) ? {} : { section: event.section };
    return { event: type, fields, ...(type === 'entered' && { kind: 'section' }) };
  }

  #ofRequest(body: RequestBody): Selected | undefined {
    const [operation] = [...REQUESTS_OF].find(([, ops]) => ops.includes(body.op)) ?? [];
    if (operation === undefined || body.op === 'closeSession' || body.op === 'auth') return undefined;
    const kind = REQUESTS_OF.get('writes')?.includes(body.op) === true ? 'write' : 'read';
    if (!('path' in body)) return { event: 'invoked', fields: { operation }, kind };
    const isSequential = 'flags' in body && createModeOf(body.flags)?.isSequential === true;
    const path = this.#patternOf(isSequential ? `${body.path}0` : body.path);
    return { event: 'invoked', fields: { operation, path }, kind };
  }

  #patternOf(path: string): string {
    if (!path.startsWith('/')) return '*';
    let pattern = '';
    for (const name of path.split('/').slice(1)) {
      const siblings = this.#children.getOrInsertComputed(pattern, () => new Set());
      if (!this.#isComputed(name) && siblings.size < MAX_SIBLINGS) siblings.add(name);
      pattern += siblings.has(name) ? `/${name}` : '/*';
    }
    return pattern;
  }

  #isComputed(name: string): boolean {
    return /\d/.test(name) || name.split(/[^a-z]/i).some((word) => this.#clients.includes(word));
  }
}
