import type { Zxid } from '../../../../protocol/zxid.ts';
import { type Micros, micros } from '../../../kernel/time.ts';
import { isOfTracker } from '../../../model/plan/java-clients.ts';
import { clientIndex, clientParty, type Party } from '../../../model/trace/party.ts';
import { isConnected } from './client-record.ts';
import { isSessionOver } from '../../../../protocol/client-events.ts';
import { type EventHandlers, TraceReader } from '../trace-reader.ts';
import { Application } from './application.ts';
import type { CheckerContext } from './context.ts';

type Sources = Pick<CheckerContext, 'plan' | 'log' | 'clients'>;

/** Keeps an `Application` for each client that has code. A restart of a client's process starts a new one. */
export class Applications extends TraceReader {
  readonly handlers: EventHandlers = {
    started: (party) => void this.#all.delete(party),
    crashed: (party) => {
      const application = this.#all.get(party);
      if (application !== undefined) application.isDown = true;
    },
    invoked: this.#on((application, event) => application.onInvoked(event, this.#committed)),
    answered: this.#on((application, event, at) => {
      const body = this.#sources.clients.answered?.body;
      if (
        body === undefined ||
        ('path' in body && isOfTracker(this.#sources.plan, application.party, body.path))
      )
        return;
      application.onAnswered(body, event, at);
    }),
    watchEvent: this.#on((application, event, at) => application.onWatchEvent(event, at, this.#committed)),
    keeperState: this.#on((application, event, at) => {
      if (isConnected(event.state)) application.connected.add(event.sessionId);
      else application.connected.delete(event.sessionId);
      if (isSessionOver(event.state)) application.onSessionOver(event, at);
    }),
    expected: (_party, { name }) => void this.#deadlines.add(name),
    reported: (party, { name }, at) => this.#onStated(this.of(party), at, name),
    tokenUsed: (party, _event, at) => this.#onStated(this.of(party), at),
    entered: this.#on((application, { section }, at) => {
      application.sections.push(section);
      this.#onStated(application, at, section);
    }),
    left: this.#on((application, { section }, at) => {
      application.sections.splice(application.sections.indexOf(section), 1);
      application.leftAt = at;
      this.#onStated(application, at);
    }),
    waitAllowed: this.#on((application, { path }) => void application.exemptPaths.add(path)),
    rested: this.#on((application, { rest }, at) => {
      application.waitState = rest;
      application.waitStateSince = at;
      application.hasListened ||= rest === 'listens';
    }),
    codeEnded: this.#on((application, { error }, at) => {
      application.returnedAt = at;
      application.isDown ||= error !== undefined;
    }),
    committed: (_party, _event, at) => {
      if (this.#commits.at(-1)?.zxid !== this.#committed) this.#commits.push({ at, zxid: this.#committed });
    },
  };
  readonly #all = new Map<Party, Application>();
  readonly #deadlines = new Set<string>();
  readonly #commits: { readonly at: Micros; readonly zxid: Zxid }[] = [];
  readonly #sources: Sources;

  constructor(sources: Sources) {
    super();
    this.#sources = sources;
  }

  /** All applications, in the order of the plan. */
  get all(): readonly Application[] {
    return [...this.#all.values()].sort((a, b) => clientIndex(a.party) - clientIndex(b.party));
  }

  get running(): readonly Application[] {
    return this.all.filter(({ isDown }) => !isDown);
  }

  of(party: Party): Application | undefined {
    return this.#all.get(clientParty(clientIndex(party)));
  }

  /** The time at which this txn was committed. */
  timeOf(txn: Zxid): Micros {
    return (this.#commits.find(({ zxid }) => zxid >= txn) ?? this.#commits.at(-1))?.at ?? micros(0);
  }

  get #committed(): Zxid {
    return this.#sources.log.last;
  }

  #onStated(application: Application | undefined, at: Micros, name?: string): void {
    if (application === undefined) return;
    application.statedAt = at;
    if (name !== undefined && this.#deadlines.has(name)) application.progressedAt = at;
  }

  /** Makes a handler that passes the events of all sessions of a client process to its one application. */
  #on<Event>(
    handle: (application: Application, event: Event, at: Micros) => void,
  ): (party: Party, event: Event, at: Micros) => void {
    return (party, event, at) => {
      const index = clientIndex(party);
      if (this.#sources.plan.clients[index]?.code === undefined) return;
      const client = clientParty(index);
      const application = this.#all.getOrInsertComputed(client, () => new Application(client, at));
      application.activeAt = at;
      handle(application, event, at);
    };
  }
}
