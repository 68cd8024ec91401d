import type { SessionId } from '../../../../protocol/ids.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { DetailEvent, DetailOf, DetailSink } from '../../../model/trace/detail-events.ts';
import { clientIndex, isClient, isServer, type Party, serverParty } from '../../../model/trace/party.ts';
import { ContextReader } from '../checker.ts';
import type { CheckerContext } from '../state/context.ts';
import { membersChanged } from './one-leader-per-epoch.rules.ts';
import type { ProcessClocks } from '../limits/process-clocks.ts';
import { allOf, type EventHandlers } from '../trace-reader.ts';
import { ClientProcess, isJavaClient } from './client.ts';
import type { LeaderRole } from './leader-role.ts';
import { KnownMembers } from './members.ts';
import type { End, Judges, ProcessInit } from './process.ts';
import { ServerProcess } from './server.ts';
import { checkSynchronization } from './synchronization.ts';

/**
 * The step rules: each decision of a server or a Java client must follow from what that process has read, and from its
 * own clock. This class passes each event to the process, role or connection that it concerns. The README of this
 * folder lists the rules.
 */
export class Steps extends ContextReader implements DetailSink {
  readonly handlers: EventHandlers;
  readonly #judges: Judges;
  readonly #clocks: ProcessClocks;
  readonly #members: KnownMembers;
  readonly #servers = new Map<Party, ServerProcess>();
  readonly #clients = new Map<Party, ClientProcess>();

  constructor(context: CheckerContext, judges: Judges, clocks: ProcessClocks) {
    super(context);
    this.#judges = judges;
    this.#clocks = clocks;
    this.#members = new KnownMembers(context);
    this.handlers = allOf(
      this.#ofProcesses(),
      this.#ofElections(),
      this.#ofRoles(),
      this.#ofSessions(),
      this.#members.handlers,
    );
  }

  finish(): void {
    for (const server of this.#servers.values()) server.finish();
  }

  onDetail(at: Micros, party: Party, detail: DetailEvent): void {
    this.context.now = at;
    switch (detail.type) {
      case 'sent':
        return this.#endOf(party, detail.connection)?.onSent(detail.packet);
      case 'voteQueued':
        return this.#servers.get(party)?.election.onQueued(serverParty(detail.to), detail.notification);
      case 'opened':
        return this.#onOpened(party, detail);
      case 'partRead':
        return this.#endOf(party, detail.connection)?.onPartRead?.();
      case 'closed':
      case 'lost':
        this.#endOf(party, detail.connection)?.onClosed(detail.type === 'closed');
        return void this.#processOf(party)?.ends.delete(detail.connection);
      case 'dialled':
        return this.#clientOf(party)?.choice?.onDialled(detail.address);
      case 'dialFailed':
        this.#clients.get(party)?.choice?.onDialFailed();
        return detail.channel === 'quorum' ? this.#servers.get(party)?.learning?.onDialFailed() : undefined;
      case 'roleEnded':
        return this.#servers.get(party)?.onRoleEnded(detail.reason);
      case 'treeLoaded':
        return undefined;
    }
  }

  // ---------------------------------------------------------------------------------------- processes

  #ofProcesses(): EventHandlers {
    return {
      delivered: (party, { connection, packet }) => this.#endOf(party, connection)?.onRead(packet),
      started: (party) => {
        if (isServer(party)) this.#servers.set(party, new ServerProcess(this.#init(party), this.#members));
      },
      recovered: (party, { acceptedEpoch, currentEpoch }) =>
        void Object.assign(this.#servers.get(party)?.epochs ?? {}, { acceptedEpoch, currentEpoch }),
      paused: (party) => this.#servers.get(party)?.role?.checkDeadlines(),
      crashed: (party) => this.#onGone(party),
      exited: (party) => this.#onGone(party),
      clockChanged: (party) => this.#servers.get(party)?.learning?.onClockChanged(),
      keeperState: (party, event) => this.#clients.get(party)?.onState(event),
      answered: (party) => {
        const body = this.context.clients.answered?.body;
        if (body !== undefined) this.#clients.get(party)?.watches.onAnswered(body);
      },
      watchEvent: (party, event) => this.#clients.get(party)?.watches.onEvent(event),
    };
  }

  #onGone(party: Party): void {
    this.#servers.get(party)?.finish();
    this.#servers.delete(party);
    this.#clients.delete(party);
  }

  #onOpened(party: Party, opened: DetailOf<'opened'>): void {
    const process = this.#servers.get(party) ?? this.#clientOf(party);
    const end = process?.open(opened);
    if (end !== undefined) process?.ends.set(opened.connection, end);
  }

  /** The checker of a Java client's steps, which is created at the client's first attempt to connect. */
  #clientOf(party: Party): ClientProcess | undefined {
    const plan = isClient(party) ? this.context.plan.clients[clientIndex(party)] : undefined;
    if (plan === undefined || !isJavaClient(plan)) return undefined;
    return this.#clients.getOrInsertComputed(party, () => new ClientProcess(this.#init(party), plan));
  }

  #init(party: Party): ProcessInit {
    return { party, context: this.context, judges: this.#judges, clock: this.#clocks.of(party) };
  }

  #processOf(party: Party): ServerProcess | ClientProcess | undefined {
    return isServer(party) ? this.#servers.get(party) : this.#clients.get(party);
  }

  #endOf(party: Party, connection: number): End | undefined {
    return this.#processOf(party)?.ends.get(connection);
  }

  // ---------------------------------------------------------------------------------------- elections and roles

  #ofElections(): EventHandlers {
    return {
      snapshotInstalled: (party) => {
        const election = this.#servers.get(party)?.election;
        if (election !== undefined) election.hasInstalledSnapshot = true;
      },
      roundStarted: (party) => this.#servers.get(party)?.onRoundStarted(),
      voteChanged: (party, vote) => this.#servers.get(party)?.election.onVoteChanged(vote),
      elected: (party, event) => this.#servers.get(party)?.onElected(event),
      state: (party, { to }) => this.#servers.get(party)?.onState(to),
      serving: (party, { epoch }) => {
        this.#servers.get(party)?.election.onServing(epoch);
        this.#servers.get(party)?.clientPort.onServing();
      },
      reconfigured: (party, { version }) => {
        const server = this.#servers.get(party);
        server?.election.onReconfigured();
        server?.learning?.onReconfigured();
        if (version > 0 && !this.context.zooCfgs.of(party).reconfigEnabled)
          server?.fail('one-leader-per-epoch', membersChanged.with({ server: party, version }));
      },
    };
  }

  #ofRoles(): EventHandlers {
    return {
      epochWritten: (party, { file, epoch }) => {
        const epochs = this.#servers.get(party)?.epochs;
        if (epochs !== undefined) epochs[file] = epoch;
        this.#leader(party)?.onWritten();
      },
      snapshotWritten: (party) => this.#leader(party)?.onWritten(),
      epochFixed: (party, { epoch }) => this.#leader(party)?.onEpochFixed(epoch),
      epochAcked: (party) => this.#leader(party)?.onEpochAcked(),
      established: (party) => this.#leader(party)?.onEstablished(),
      syncDecision: (party, event) => {
        const leader = this.#leader(party);
        if (leader !== undefined) checkSynchronization(leader.server, event, leader.discovery.epoch);
      },
      learnerDropped: (party, { reason }) => {
        const leader = this.#leader(party);
        if (leader !== undefined) leader.dropReason = reason;
      },
      proposed: (party, { txn }) => {
        const leader = this.#leader(party);
        if (leader !== undefined) leader.lastProposed = txn.zxid;
        leader?.reconfigs.onProposed(txn);
      },
      zabState: (party, { to }) => {
        if (to === 'SYNCHRONIZATION') this.#servers.get(party)?.learning?.onEpochAccepted();
      },
      newLeaderAcked: (party) => this.#servers.get(party)?.learning?.onNewLeaderAcked(),
      socketFull: (party) => this.#servers.get(party)?.learning?.onSocketFull(),
      writeFailed: (party, { write }) => this.#servers.get(party)?.role?.onWriteFailed(write),
      protocolError: (party) => this.#servers.get(party)?.role?.onProtocolError(),
    };
  }

  #leader(party: Party): LeaderRole | undefined {
    return this.#servers.get(party)?.leading;
  }

  // ---------------------------------------------------------------------------------------- sessions

  #ofSessions(): EventHandlers {
    const onLeft = (party: Party, { sessionId }: { readonly sessionId: SessionId }): void =>
      this.#servers.get(party)?.clientPort.onSessionLeft(sessionId);
    return {
      servingReadOnly: (party) => this.#servers.get(party)?.onReadOnly(),
      stoppedServing: (party) => this.#servers.get(party)?.clientPort.onStopped(),
      sessionRefused: onLeft,
      sessionMovedRefused: onLeft,
      applied: (party, { txn }) => {
        if (txn.body.type === 'closeSession') onLeft(party, txn);
      },
      sessionStep: (party, { sessionId, step }) => {
        const port = this.#servers.get(party)?.clientPort;
        if (step === 'created' || step === 'createdLocally')
          port?.onCreated(sessionId, step === 'createdLocally');
        else if (step === 'requestDropped') port?.onRequestDropped(sessionId);
        else if (step === 'closed') port?.onSessionLeft(sessionId);
        if (step === 'upgraded' || step === 'expiring' || step === 'closed')
          port?.localSessions.delete(sessionId);
      },
      throttled: (party, { sessionId, isThrottled }) =>
        this.#servers.get(party)?.clientPort.onThrottled(sessionId, isThrottled),
    };
  }
}
