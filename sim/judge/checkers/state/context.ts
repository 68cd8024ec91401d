import { needsTxn } from '../../../../protocol/client-packets.ts';
import type { Acl } from '../../../../protocol/database/txn.ts';
import type { Sid } from '../../../../protocol/ids.ts';
import type { Zxid } from '../../../../protocol/zxid.ts';
import { micros } from '../../../kernel/time.ts';
import type { ClientPlan } from '../../../model/plan/client-plan.ts';
import { type RunPlan, allFaults } from '../../../model/plan/plan.ts';
import { probeParty, withProbe } from '../../../model/plan/probe-plan.ts';
import {
  clientIndex,
  clientParty,
  isClient,
  serverParty,
  type Party,
  processOf,
  type PartyNames,
} from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { partyNames } from '../../../model/plan/party-names.ts';
import type { CodeView } from '../../../model/plan/client-code.ts';
import { type ServerTraits, traitsOf } from '../../../model/plan/server-traits.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { ClientRecord, type Operation } from './client-record.ts';
import { CommittedLog } from './committed-log.ts';
import { Configurations } from './configurations.ts';
import { DurablePositions } from './durable-positions.ts';
import { ExpectedStates } from './expected-states.ts';
import { Horizon } from './horizon.ts';
import { LostWrites } from './lost-writes.ts';
import { permits } from './model/acl-rules.ts';
import { ReferenceModel } from './model/reference-tree.ts';
import { Applications } from './applications.ts';
import { Quorums } from './quorums.ts';
import { ServerStates } from './server-states.ts';
import { QuotaDecisions } from './model/quota-rules.ts';
import type { TraceReader } from '../trace-reader.ts';
import { type Naming, type Words, wordsFor } from '../words.ts';
import { ZooCfgs } from './zoo-cfgs.ts';
import type { Fault } from '../../../model/plan/fault-plan.ts';

/**
 * All checkers share this context: the plan, the names for evidence, and everything that is worked out from the trace
 * once for all of them.
 */
export class CheckerContext {
  readonly plan: RunPlan;
  readonly traits: ServerTraits;
  /** The time of the current event. */
  now = micros(0);
  /** The client that Zabsim adds at the end of the run, to test with a write that the ensemble has recovered. */
  readonly probe: Party;
  readonly zooCfgs: ZooCfgs;
  readonly quorums: Quorums;
  readonly log: Readonly<CommittedLog>;
  readonly disks: Readonly<DurablePositions> = new DurablePositions();
  /** The length of the trace so far. It only helps to explain a contradiction, and no verdict depends on it. */
  eventCount: () => number = () => 0;
  readonly servers = new ServerStates();
  readonly clients: Readonly<ClientRecord>;
  readonly lostWrites: Readonly<LostWrites>;
  readonly configurations: Configurations;
  readonly model: Readonly<ReferenceModel>;
  readonly quotas: QuotaDecisions;
  readonly states: ExpectedStates;
  readonly applications: Applications;
  /**
   * Long runs forget old txns and old states of the tree. A checker that looks further back than servers and open
   * operations do, or that keeps something for each txn, calls `horizon.add({ oldestNeeded, forgetBefore })` once.
   */
  readonly horizon: Horizon;
  /** Source locations, timers and hints from the user's code. Absent in a run that is repeated without that code. */
  readonly codeView: CodeView | undefined;
  /**
   * These readers see each event before the checkers do, in this order: the horizon first, the model after the log.
   * `servers` sees each event after the checkers.
   */
  readonly readers: readonly TraceReader[];
  /** The name of a party without its role: `alice`, and not `client alice`. */
  readonly plainNameOf: PartyNames;
  /** The faults of the plan, by the text that their events have. */
  readonly faults: ReadonlyMap<string, Fault>;

  constructor(plan: RunPlan, codeView?: CodeView) {
    this.plan = withProbe(plan);
    this.traits = traitsOf(plan);
    this.probe = probeParty(plan);
    this.zooCfgs = new ZooCfgs(plan);
    this.quorums = new Quorums(plan.ensemble);
    this.log = new CommittedLog(plan.ensemble.initialCounter);
    this.model = new ReferenceModel(this.log, plan);
    this.clients = new ClientRecord(this.plan);
    this.lostWrites = new LostWrites(this.log, this.clients);
    this.configurations = new Configurations(this.log, this.zooCfgs);
    this.quotas = new QuotaDecisions(plan, this.zooCfgs, this.model.tree, this.log);
    this.codeView = codeView;
    this.applications = new Applications({ plan, log: this.log, clients: this.clients });
    this.horizon = new Horizon(this);
    for (const user of [this.log, this.model.tree, this.quotas]) this.horizon.add(user);
    this.states = new ExpectedStates(this);
    this.readers = [
      this.horizon,
      this.zooCfgs,
      this.quorums,
      this.log,
      this.disks,
      this.clients,
      this.lostWrites,
      this.model,
      this.quotas,
      this.configurations,
      ...(plan.inspections === undefined ? [] : [this.states]),
      ...(plan.clients.some(({ code }) => code !== undefined) ? [this.applications] : []),
    ];
    this.plainNameOf = partyNames(plan);
    this.faults = new Map(allFaults(plan).map(({ text, fault }) => [text, fault]));
  }

  /**
   * Whether an ACL gives the client of this operation one of these permissions. Undefined if its identities are not
   * known. The leader decides for a write, which has a `txn`, and the client's own server for a read.
   */
  permits(
    { authInfo, client }: Operation,
    acl: readonly Acl[],
    perms: number,
    txn?: Zxid,
  ): boolean | undefined {
    const { skipACL } = txn === undefined ? this.zooCfgs.ofServerOf(client) : this.zooCfgs.ofTxn(txn);
    if (skipACL) return true;
    return authInfo === undefined ? undefined : permits(acl, perms, authInfo);
  }

  /**
   * Whether the answer to this operation belongs to a txn. A read-only server refuses writes without one. The end of a
   * local session has none, because only the client's own server knows that session.
   */
  hasTxn({ body }: Operation, answer: EventOf<'answered'>): boolean {
    if (answer.err === ErrorCode.NOTREADONLY) return false;
    if (body.op !== 'closeSession' || !this.zooCfgs.wasOn('localSessionsEnabled')) return needsTxn(body);
    return this.log.hasTxnOf(answer);
  }

  clientsWith(property: (client: ClientPlan) => boolean): Pick<ReadonlySet<Party>, 'has'> {
    const clients = new Set(
      this.plan.clients.flatMap((client, index) => (property(client) ? [clientParty(index)] : [])),
    );
    return { has: (party) => clients.has(processOf(party)) };
  }

  /** Whether the library of a client is not simulated: it is a real program, or code that brings its own library. */
  isExternal(party: Party): boolean {
    return isClient(party) && this.plan.clients[clientIndex(processOf(party))]?.external === true;
  }

  /** Whether a client runs code inside the simulation. A program that reports over HTTP does not. */
  hasCode(party: Party): boolean {
    return this.plan.clients[clientIndex(party)]?.code !== undefined;
  }

  /** Returns a test of whether a server has the whole history up to this zxid on disk. */
  hasOnDisk(zxid: Zxid): (sid: Sid) => boolean {
    return (sid) => this.log.isPrefix(zxid, this.disks.of(serverParty(sid)));
  }

  /** Whether a quorum has the whole history up to this zxid on disk. */
  isDurable(zxid: Zxid): boolean {
    const has = this.hasOnDisk(zxid);
    return this.quorums.isQuorum(has) && this.quorums.isEnoughForNext(zxid, has);
  }

  // ---------------------------------------------------------------------------------------- evidence

  /**
   * The names and the time for evidence about the current event. This method copies a map, so it is not for the hot
   * path.
   */
  naming(): Naming {
    return {
      at: this.now,
      events: this.eventCount(),
      nameOf: this.plainNameOf,
      owners: new Map(this.clients.owners),
    };
  }

  /** The words for a message that is needed at once, such as the reason why a promise is undecided. */
  words(): Words {
    return wordsFor(this.naming());
  }

  /** Where the durable history of each voter ends. */
  durablePositions(): ReadonlyMap<Sid, Zxid> {
    return new Map(this.quorums.voters.map((sid) => [sid, this.disks.of(serverParty(sid))]));
  }
}
