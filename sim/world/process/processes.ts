import type { Sid } from '../../../protocol/ids.ts';
import { initialConfiguration } from '../../../protocol/membership.ts';
import { createVerifier, type QuorumVerifier } from '../../../protocol/quorum.ts';
import { NO_TXNS } from '../../../protocol/zxid.ts';
import type { ExternalClient } from './external/external-clients.ts';
import type { SessionUser, SimulatedClient } from './simulated-client.ts';
import type { Server } from './server.ts';
import { clientIndex, isClient, partySid, type Party } from '../../model/trace/party.ts';
import type { RunPlan } from '../../model/plan/plan.ts';
import { Sites } from '../../model/plan/sites.ts';
import type { ServerTraits } from '../../model/plan/server-traits.ts';
import { finderBy } from '../../kernel/groups.ts';

export type Client = SimulatedClient | ExternalClient;

/** Returns one entry for each session of the client, because user code may have several sessions at once. */
export const sessionSlotsOf = (client: Client): readonly SessionUser[] =>
  'sessionSlots' in client ? client.sessionSlots : [client];

const clientsByName = finderBy(({ name }: Client) => [name]);

/** The servers and clients of a run, and their roles at this moment. */
export class Processes {
  readonly servers: readonly Server[];
  readonly traits: ServerTraits;
  readonly clients: readonly Client[];
  readonly sites: Sites;
  readonly #plan: RunPlan;
  readonly #firstVerifier: QuorumVerifier;

  constructor(init: {
    plan: RunPlan;
    traits: ServerTraits;
    servers: readonly Server[];
    clients: readonly Client[];
  }) {
    this.#plan = init.plan;
    this.#firstVerifier = createVerifier(initialConfiguration(init.plan.ensemble));
    this.sites = new Sites(init.plan);
    this.servers = init.servers;
    this.traits = init.traits;
    this.clients = init.clients;
  }

  /** The servers that have a vote in their own zoo.cfg. */
  get participants(): readonly Server[] {
    return this.servers.filter(({ spec }) => spec.learnerType === 'PARTICIPANT');
  }

  get parties(): readonly Party[] {
    return [...this.servers, ...this.clients].map((process) => process.party);
  }

  server(sid: Sid): Server | undefined {
    return this.servers.find((server) => server.sid === sid);
  }

  process(party: Party): Server | Client | undefined {
    return isClient(party) ? this.clients[clientIndex(party)] : this.server(partySid(party));
  }

  /** The server of this party; undefined for a client. */
  serverOf(party: Party): Server | undefined {
    return isClient(party) ? undefined : this.server(partySid(party));
  }

  /** The process of a server or a Java client. Other clients do not use their machine's clocks for everything. */
  withClock(party: Party): Server | Client | undefined {
    const isJava = isClient(party) && this.#plan.clients[clientIndex(party)]?.java !== undefined;
    return isJava ? this.process(party) : this.serverOf(party);
  }

  clientNamed(name: string): Client | undefined {
    return clientsByName(this.clients, name)[0];
  }

  /**
   * The server that leads an established ensemble. If two servers believe that they do, the one with the newer zxid.
   */
  leader(): Server | undefined {
    const leading = this.servers.filter((server) => {
      const view = server.peer?.view;
      return view?.serverState === 'LEADING' && view.isServing;
    });
    return leading.sort((a, b) => zxidOf(b) - zxidOf(a) || a.sid - b.sid)[0];
  }

  learners(learnerType: 'PARTICIPANT' | 'OBSERVER'): readonly Server[] {
    const wanted = learnerType === 'PARTICIPANT' ? 'FOLLOWING' : 'OBSERVING';
    return this.servers.filter((server) => server.peer?.view.serverState === wanted);
  }

  get #hasOtherZooCfg(): boolean {
    return this.servers.some(({ hasOtherMembers }) => hasOtherMembers);
  }

  /** Whether a running server can join the leader of `others`. `Quorums.findsLeader` has the reasons. */
  findsLeader(server: Server, others: readonly Sid[], strays: readonly Sid[]): boolean {
    if (!this.#hasOtherZooCfg) return server.peer?.voters.some((voter) => others.includes(voter)) === true;
    return [others, strays].some((sids) =>
      hasOwnQuorum(
        server,
        this.servers.filter(({ sid }) => sids.includes(sid)),
      ),
    );
  }

  isQuorum(servers: readonly Server[]): boolean {
    // After a restart with another zoo.cfg, servers differ in their members. To lead, or to find a leader, a server
    // needs a quorum of the members that it knows itself.
    if (this.#hasOtherZooCfg) {
      const able = servers.filter((one) => one.peer?.isServing === true || hasOwnQuorum(one, servers));
      return able.some((one) => hasOwnQuorum(one, able));
    }
    const sids = new Set(servers.map((server) => server.sid));
    return this.#verifiersFor(servers).every((verifier) => verifier.containsQuorum(sids));
  }

  /**
   * The verifiers of the newest committed configuration that these servers know, and of later ones that were only
   * proposed. A server that knows of a proposed one may be the only one that can lead, and then needs both quorums.
   */
  #verifiersFor(servers: readonly Server[]): readonly QuorumVerifier[] {
    if (!servers.some(({ config }) => config.reconfigEnabled)) return [this.#firstVerifier];
    const committed = servers.flatMap(({ configuration }) => configuration?.current ?? []);
    const newest = committed.sort((a, b) => b.version - a.version)[0];
    const proposed = servers.flatMap(({ configuration }) => configuration?.next ?? []);
    return [
      newest === undefined ? this.#firstVerifier : createVerifier(newest),
      ...proposed.filter(({ version }) => version > (newest?.version ?? NO_TXNS)).map(createVerifier),
    ];
  }
}

const hasOwnQuorum = ({ config, dynamicMembers }: Server, servers: readonly Server[]): boolean =>
  createVerifier(dynamicMembers ?? initialConfiguration(config)).containsQuorum(
    new Set(servers.map(({ sid }) => sid)),
  );

const zxidOf = (server: Server): number => server.peer?.view.lastProcessedZxid ?? 0;
