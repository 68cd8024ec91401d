/**
 * What the hooks must report. A hook fails its duty if a server's packets or files show that something has happened,
 * and the hook has not reported it. A build that leaves the thing out, such as a sync, is a case for the checkers.
 */
import type { Report } from '../../../../sim/addons/java/proxy/jvm.ts';
import { Proposals } from '../../../../sim/addons/java/proxy/proposals.ts';
import { LOG_HEADER } from '../../../../sim/addons/java/proxy/real-disk.ts';
import type { TraceEvent, TraceSink } from '../../../../sim/model/trace/trace-events.ts';

/** A server with all facts of `shown` must have the fact `reported`. The first of `shown` is for the message. */
type Duty = readonly [method: string, reported: string, ...shown: readonly string[]];

/** One silent hook can silence later ones, so the duties are in the order of a server's life. */
export const DUTIES: readonly Duty[] = [
  ['FileSnap.serialize', 'writeSnapshot', 'written a snapshot'],
  ['QuorumPeer.loadDataBase', 'recover', 'sent notification'],
  ['ZKDatabase.loadDataBase', 'loaded', 'sent notification'],
  ['FastLeaderElection.updateProposal', 'voteChanged', 'sent notification'],
  ['FastLeaderElection.lookForLeader or leaveInstance', 'elected by votes', 'sent FOLLOWERINFO'],
  ['FastLeaderElection.lookForLeader or leaveInstance', 'elected by votes', 'sent LEADERINFO'],
  ['QuorumPeer.writeLongToFile', 'new acceptedEpoch', 'rewritten acceptedEpoch', 'serve'],
  ['QuorumPeer.writeLongToFile', 'new currentEpoch', 'rewritten currentEpoch', 'serve'],
  ['QuorumPeer.setAcceptedEpoch', 'epochFixed', 'rewritten acceptedEpoch', 'sent LEADERINFO'],
  ['QuorumPeer.setCurrentEpoch', 'epochAcked', 'rewritten currentEpoch', 'sent LEADERINFO'],
  ['Leader.startForwarding', 'startForwarding', 'sent PROPOSAL'],
  ['Leader.startZkServer', 'establish', 'sent PROPOSAL'],
  ['ZooKeeperServer.setState', 'serve', 'sent reply'],
  ['Leader.sendPacket', 'propose', 'sent PROPOSAL'],
  ['FileTxnLog.append or Util.writeTxnBytes', 'whole record', 'written a txn to its log'],
  ['SyncRequestProcessor.processRequest', 'propose', 'written a txn to its log', 'standalone'],
  ['Leader.commit', 'commit', 'sent COMMIT'],
  ['FinalRequestProcessor.processRequest', 'commit', 'sent reply', 'standalone'],
  ['DataTree.processTxn', 'apply', 'sent NodeCreated'],
  ['DataTree.createNode', 'znodes of create', 'sent NodeCreated'],
  ['DataTree.setData', 'znodes of setData', 'sent NodeDataChanged'],
  ['DataTree.deleteNode', 'znodes of delete', 'sent NodeDeleted'],
  ['NIOServerCnxn.sendResponse', 'watchFired', 'sent NodeCreated'],
];

/** Collects the facts of each server in one run. */
export class HookDuties implements TraceSink {
  readonly #facts = new Map<number, Set<string>>();

  onEvent(_at: number, _party: number, event: TraceEvent): void {
    if (event.type !== 'delivered') return;
    const { from, packet } = event;
    this.#factsOf(from).add(`sent ${packet.type === 'watcherEvent' ? packet.eventType : packet.type}`);
  }

  onReport(sid: number, line: string): void {
    const report = JSON.parse(line) as Report;
    const facts = this.#factsOf(sid);
    for (const fact of [report.type, ...detailsOf(report, facts)]) facts.add(fact);
  }

  /** Says which hook has failed its duty, if any. */
  get misfit(): string | undefined {
    for (const [method, reported, ...shown] of DUTIES)
      for (const facts of this.#facts.values())
        if (shown.every((fact) => facts.has(fact)) && !facts.has(reported))
          return `a server has ${shown[0]}, but the hook of ${method} has not reported its part`;
    return undefined;
  }

  #factsOf(party: number): Set<string> {
    return this.#facts.getOrInsertComputed(party, () => new Set());
  }
}

function detailsOf(report: Report, earlier: ReadonlySet<string>): readonly string[] {
  const written = earlier.has('elected') ? 'rewritten' : 'written';
  switch (report.type) {
    case 'createFile':
      return [report.file.startsWith('snapshot.') ? 'written a snapshot' : `${written} ${report.file}`];
    case 'rename':
      return [`${written} ${report.to}`];
    case 'epochWritten':
      return earlier.has('elected') ? [`new ${report.file}`] : [];
    case 'elected':
      return ['looking', 'recvset', 'outofelection'].includes(report.path) ? ['elected by votes'] : [];
    case 'apply': {
      const { type } = new Proposals().read(report.txn).body;
      return report.znodes === '' ? [] : [`znodes of ${type === 'create2' ? 'create' : type}`];
    }
    // Some write must end where a record does. Without a buffer, the write is reported first.
    case 'appended':
      return [earlier.has(`write to ${report.end}`) ? 'whole record' : `record to ${report.end}`];
    case 'written':
      if (earlier.has(`record to ${report.end}`)) return ['written a txn to its log', 'whole record'];
      return report.end > LOG_HEADER ? ['written a txn to its log', `write to ${report.end}`] : [];
    default:
      return [];
  }
}
