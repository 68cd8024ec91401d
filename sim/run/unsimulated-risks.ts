/**
 * Recognizes a run in which real servers of its release may fail by a defect that no simulated server has. Such a run
 * has not shown what it was asked to. Each condition is so narrow that an ordinary scenario does not meet it. Races
 * that any fault may set off, such as ZABSIM-31, have no such condition.
 */
import { fixupAcl } from '../../protocol/auth/acl.ts';
import type { MultiOp, ReconfigRequest, RequestBody } from '../../protocol/client-packets.ts';
import { isEphemeral } from '../../protocol/create-mode.ts';
import { isInvalidQuota, ROOT_LIMITS } from '../../protocol/database/quotas.ts';
import { OPEN_ACL_UNSAFE, type TxnBody } from '../../protocol/database/txn.ts';
import { READ_ONLY_GRACE_MS } from '../../protocol/quorum-peer.ts';
import { Reason } from '../../protocol/reasons.ts';
import { versionIn, versionsWith } from '../../protocol/release/release.ts';
import { compareVersions, OLDEST_REAL } from '../../protocol/release/versions.ts';
import type { Zxid } from '../../protocol/zxid.ts';
import { allOf, type EventHandlers, SelectiveReader } from '../judge/checkers/trace-reader.ts';
import { fromMs, type Micros } from '../kernel/time.ts';
import { changesMembers, zooCfgChangeOf } from '../model/catalogues/zoo-cfg-change.ts';
import { hasBehaviour, releasesIn } from '../model/plan/plan-release.ts';
import type { RunPlan } from '../model/plan/plan.ts';
import type { PartOutcome } from '../model/trace/outcome.ts';
import type { Party } from '../model/trace/party.ts';
import type { EventOf } from '../model/trace/trace-events.ts';
import { ConnectionScans } from './connection-scans.ts';
import { leftOut } from './left-out.ts';

/** A leader that could not write acceptedEpoch writes currentEpoch within this time. */
const NEXT_EPOCH_WRITE = fromMs(10);
/** A tree of this size takes about as long to send as a tick lasts. */
const MUCH_DATA = 100 * 2 ** 20;
/** A thread's stack has room for a few thousand calls. */
const DEEP_TREE = 2000;
/** BinaryInputArchive adds jute.maxbuffer to itself, in an int. */
const OVERFLOWING_BUFFER = 2 ** 30;
/** A session id begins with the id of its server, so it is negative above this one. */
const MAX_SIGNED_SID = 127;

export class UnsimulatedRisks extends SelectiveReader {
  readonly handlers: EventHandlers;
  readonly #conditions: EventHandlers = {
    invoked: (_client, { body }) => {
      for (const op of body.op === 'multi' ? body.ops : [body]) this.#onOperation(op, body.op === 'multi');
    },
    state: (server, { from, to }) => {
      if (to === 'LOOKING' && from !== 'LOOKING') this.#lookingAgain.add(server);
      else this.#lookingAgain.delete(server);
      if (to === 'LEADING') this.#leaders.add(server);
      else this.#leaders.delete(server);
    },
    proposed: (leader, { txn }) => void this.#proposed.set(leader, txn.zxid),
    writeFailed: (server, event, at) => this.#onWriteFailed(server, event, at),
    faultEnded: (_party, { struck }, at) => {
      const isJustAfter = (server: Party): boolean =>
        at - (this.#failedEpochs.get(server) ?? -Infinity) <= NEXT_EPOCH_WRITE;
      this.#noteIf(struck.some(isJustAfter), 'ZABSIM-37');
    },
    established: (_leader, { lastZxid }) => {
      for (const [server, zxid] of this.#unwritten) if (zxid > lastZxid) this.#withStrayTxn.add(server);
      this.#unwritten.clear();
    },
    started: (server) => {
      this.#lookingAgain.delete(server);
      this.#inSnapshot.delete(server);
      this.#noteIf(this.#withStaleAcls.has(server), 'ZOOKEEPER-4689');
    },
    recovered: (server) => this.#noteIf(this.#withStrayTxn.has(server), 'ZABSIM-42'),
    loadingData: (server, _event, at) => void this.#loadsSince.set(server, at),
    dataLoaded: (server, _event, at) => this.#onLoaded(server, at),
    snapshotStarted: (server) => {
      this.#inSnapshot.add(server);
      this.#withStaleAcls.delete(server);
    },
    snapshotTaken: (server) => void this.#inSnapshot.delete(server),
    applied: (server, { txn }) => {
      if (this.#inSnapshot.has(server) && setsOwnAcl(txn.body)) this.#withStaleAcls.add(server);
    },
    dataDamaged: (server) => {
      if (this.#leaders.has(server)) this.#damaged.add(server);
    },
    syncDecision: (leader, { mode, peerLastZxid, minCommittedLog }) => {
      this.#noteIf(
        this.#damaged.has(leader) && peerLastZxid > 0 && peerLastZxid < minCommittedLog,
        'ZABSIM-43',
      );
      const hasMuchData = (this.#plan.data?.bytes ?? 0) >= MUCH_DATA;
      this.#noteIf(hasMuchData, mode === 'SNAP' ? 'ZOOKEEPER-1697' : 'ZOOKEEPER-1465');
    },
    learnerDropped: (_leader, { reason }) => this.#noteIf(reason === Reason.ACK_TIMEOUT, 'ZOOKEEPER-87'),
    stoppedServing: (_learner, { reason }) => this.#noteIf(reason === Reason.PING_STUCK, 'ZOOKEEPER-4074'),
    throttled: () => this.#noteIf(true, 'ZOOKEEPER-3793'),
  };
  readonly #plan: RunPlan;
  /** The defects whose conditions the run has met, whether or not its releases have them. */
  readonly #met: Set<string>;
  readonly #leaders = new Set<Party>();
  readonly #proposed = new Map<Party, Zxid>();
  /** When each leader last failed to write an epoch. */
  readonly #failedEpochs = new Map<Party, Micros>();
  /** The last proposal of each leader that could not write its log, until the next leader is established. */
  readonly #unwritten = new Map<Party, Zxid>();
  /** That proposal was not committed, and a real server would still have it in the buffer of its log. */
  readonly #withStrayTxn = new Set<Party>();
  /** The servers whose data were damaged while they led. */
  readonly #damaged = new Set<Party>();
  /** The servers that have ended a role, and look for a leader. */
  readonly #lookingAgain = new Set<Party>();
  readonly #loadsSince = new Map<Party, Micros>();
  readonly #inSnapshot = new Set<Party>();
  /** The servers that set an ACL during their last snapshot, which begins with the table of all ACLs. */
  readonly #withStaleAcls = new Set<Party>();

  constructor(plan: RunPlan) {
    super();
    this.#plan = plan;
    this.#met = new Set(risksOfPlan(plan));
    const scans = new ConnectionScans(plan.cpu, () => this.#met.add('ZOOKEEPER-1669'));
    this.handlers = allOf(this.#conditions, scans.handlers);
  }

  get outcomes(): readonly PartOutcome[] {
    const versions = releasesIn({ ...this.#plan, clients: [] }).flatMap((name) => versionIn(name) ?? []);
    const releases = versions.map((one) => `--zookeeper ${one}`).join(' ');
    const change = this.#plan.ensemble.constants === undefined ? '' : ', and without `constants`,';
    const canRunReal = versions.every((one) => compareVersions(one, OLDEST_REAL) >= 0);
    const advice = canRunReal
      ? `the same command with \`--real ${releases}\`${change} decides that`
      : `\`--real\` can't check that, because it needs ${OLDEST_REAL} or later`;
    return [...this.#met].flatMap((name) => {
      const version = versions.find((one) => versionsWith(name).includes(one));
      const why = `real servers of ${version} may fail here by it, and ${advice}`;
      return version === undefined ? [] : leftOut(this.#plan, { kind: 'defect', name }, why);
    });
  }

  #noteIf(isMet: boolean, issue: string): void {
    if (isMet) this.#met.add(issue);
  }

  /** QuorumPeer.run starts the timer of the read-only mode before it loads the data again. */
  #onLoaded(server: Party, at: Micros): void {
    const { readOnlyModeEnabled, tickTime } = this.#plan.ensemble;
    const isLong = at - (this.#loadsSince.get(server) ?? at) > fromMs(Math.max(READ_ONLY_GRACE_MS, tickTime));
    this.#noteIf(readOnlyModeEnabled && isLong && this.#lookingAgain.has(server), 'ZOOKEEPER-3713');
  }

  #onWriteFailed(server: Party, { write }: EventOf<'writeFailed'>, at: Micros): void {
    this.#noteIf(write === 'epoch', 'ZOOKEEPER-2307');
    this.#noteIf(write === 'epoch', 'ZOOKEEPER-4311');
    this.#noteIf(write === 'truncation', 'ZOOKEEPER-3701');
    if (!this.#leaders.has(server)) return;
    this.#noteIf(write === 'log', 'ZOOKEEPER-2247');
    const last = this.#proposed.get(server);
    if (write === 'epoch') this.#failedEpochs.set(server, at);
    else if (write === 'log' && last !== undefined) this.#unwritten.set(server, last);
  }

  #onOperation(op: RequestBody | MultiOp, isInMulti: boolean): void {
    if (op.op === 'reconfig') this.#noteIf(namesStaticPort(op, this.#plan), 'ZOOKEEPER-2847');
    if (!('path' in op)) return;
    const { servers, skipACL, localSessionsEnabled, constants } = this.#plan.ensemble;
    this.#noteIf(isInMulti && constants?.snapshotInsideTxn !== undefined, 'ZOOKEEPER-3127');
    this.#noteIf(op.path.length > DEEP_TREE && op.path.split('/').length > DEEP_TREE, 'CVE-2026-115448');
    if ('acl' in op) this.#noteIf(skipACL && fixupAcl(op.acl, []) === undefined, 'ZOOKEEPER-1877');
    if ('data' in op && isUnreadableQuota(op))
      this.#noteIf(hasBehaviour(this.#plan, 'rootQuotaIsFatal'), 'ZABSIM-12');
    if (!('flags' in op) || !isEphemeral(op.flags)) return;
    this.#noteIf(isInMulti && localSessionsEnabled, 'ZOOKEEPER-2725');
    this.#noteIf(
      servers.some(({ sid }) => sid > MAX_SIGNED_SID),
      'ZOOKEEPER-2901',
    );
  }
}

/** Whether a new line has the client port that its server has so far had as the setting clientPort. */
function namesStaticPort({ joiningServers, newMembers }: ReconfigRequest, { ensemble }: RunPlan): boolean {
  const lines = (joiningServers ?? newMembers ?? '').matchAll(/server\.(\d+)=[^,;]*;(?:[^,]*:)?(\d+)/g);
  return [...lines].some(([, id, port]) => {
    const server = ensemble.servers.find(({ sid }) => sid === Number(id));
    return server?.clientPort === Number(port) && server.clientAddress === undefined;
  });
}

/** Whether a txn gives a znode another ACL than the open one, which every tree has. */
const setsOwnAcl = (body: TxnBody): boolean =>
  body.type === 'multi'
    ? body.txns.some(setsOwnAcl)
    : 'acl' in body && JSON.stringify(body.acl) !== JSON.stringify(OPEN_ACL_UNSAFE);

/** A quota for the root is simulated, and a server replaces the first data of a stats node. */
const isUnreadableQuota = ({ op, path, data }: Extract<RequestBody | MultiOp, { data: unknown }>): boolean =>
  isInvalidQuota(path, data) && path !== ROOT_LIMITS && (op === 'setData' || path.endsWith('_limits'));

function* risksOfPlan({ ensemble, release, timeline }: RunPlan): Generator<string> {
  const faults = timeline.map(({ fault }) => fault);
  if (ensemble.juteMaxBuffer >= OVERFLOWING_BUFFER) yield 'ZOOKEEPER-4843';
  if (!ensemble.reconfigEnabled && faults.some(changesMembers)) yield 'ZOOKEEPER-2819';
  // An upgrade from 3.4, whose servers may have no snapshot.
  const trusts = faults.map((fault) => zooCfgChangeOf(fault).settings?.trustEmptySnapshot);
  const isUpgrade = versionsWith('ZOOKEEPER-3056').includes(versionIn(release) ?? '');
  if (!isUpgrade || !(ensemble.trustEmptySnapshot || trusts.includes(true))) return;
  yield 'ZOOKEEPER-3644';
  if (trusts.includes(false) && ensemble.servers.length > 1) yield 'ZOOKEEPER-3781';
}
