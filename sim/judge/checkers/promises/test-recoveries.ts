import { defined } from '../../../../protocol/assert.ts';
import { epochOf, NO_TXNS, type Zxid } from '../../../../protocol/zxid.ts';
import type { Party } from '../../../model/trace/party.ts';
import type { EventOf } from '../../../model/trace/trace-events.ts';
import { CheckerPart, type EventHandlers, type Scope } from '../checker.ts';
import type { Violation } from '../rule.ts';
import * as rules from './crash-recovery.rules.ts';
import { defectOfRefusal, defectOfReplay, defectOfTestSnapshot } from './known-recoveries.ts';
import type { KnownHistory } from '../state/expected-states.ts';
import type { DiskInspection, Restored, TestSnapshot } from '../state/inspection.ts';
import { digestReported } from '../state/model/state-differences.ts';

type Recovered = EventOf<'recovered'>;

/** The part of `crash-recovery` that checks what an inspection gets when it loads a running server's data as a test. */
export class TestRecoveries extends CheckerPart {
  readonly handlers: EventHandlers = {
    epochWritten: (party, { file, epoch }) => {
      this.#epochs.getOrInsertComputed(party, () => ({ acceptedEpoch: 0, currentEpoch: 0 }))[file] = epoch;
    },
    dataDamaged: () => {
      this.#hasDamage = true;
    },
  };
  /** The epochs that each disk has reported as written. */
  readonly #epochs = new Map<Party, { acceptedEpoch: number; currentEpoch: number }>();
  /** Whether a fault has changed a server's data. It may have copied a reconfig txn without the file of members. */
  #hasDamage = false;

  /** The known defects of real servers because of which some recoveries were not judged. */
  readonly knownDefects = new Set<string>();

  judgeSnapshot(inspection: TestSnapshot): void {
    const { zxid, first, last, outcome } = inspection;
    const { plan, states } = this.context;
    const test = { zxid, first, last };
    const scope = { zxids: [first.zxid, last.zxid] };
    if ('refusal' in outcome) {
      if (this.#setsAside(defectOfTestSnapshot(plan, inspection, outcome.refusal))) return;
      return this.#judge(scope, rules.snapshotRefused.with({ ...test, ...outcome }));
    }
    const history = states.historyOf(last.zxid);
    if (history === undefined) return;
    const { database, digestMismatch } = outcome;
    const difference =
      states.differs(database, history) ??
      (digestMismatch === undefined ? undefined : digestReported.with({ zxid: digestMismatch }));
    if (this.#setsAside(difference && defectOfTestSnapshot(plan, inspection, difference))) return;
    this.#judge(scope, difference && rules.snapshotRestoresOtherState.with({ ...test, difference }));
  }

  judgeDisk(inspection: DiskInspection): void {
    const { server, outcome } = inspection;
    if ('refusal' in outcome) return this.#judgeRefusal(inspection, outcome.refusal);
    const { recovered } = outcome;
    this.#judge(
      { parties: [server], zxids: [recovered.snapshotZxid, recovered.lastZxid] },
      this.#lostTxns(inspection, recovered) ??
        this.#otherVote(inspection, recovered) ??
        this.#wrongEpochs(inspection, recovered) ??
        this.#wrongContents(inspection, outcome, recovered),
    );
  }

  #judgeRefusal({ server, crash, newestEpochOnDisk }: DiskInspection, refusal: string): void {
    const written = this.#epochs.get(server);
    const defect = written && defectOfRefusal(this.context.plan, refusal, { ...written, newestEpochOnDisk });
    if (!this.#setsAside(defect))
      this.#judge({ parties: [server] }, rules.wouldRefuse.with({ server, crash, refusal }));
  }

  #setsAside(defect: string | undefined): boolean {
    if (defect !== undefined) this.knownDefects.add(defect);
    return defect !== undefined;
  }

  #judge(scope: Scope, violation: Violation | undefined): void {
    this.expect(violation === undefined, () => [scope, defined(violation, 'a violation')]);
  }

  /** A restart finds all committed txns that the disk has reported as durable. */
  #lostTxns(
    { server, crash, isRemovingTxns }: DiskInspection,
    { lastZxid }: Recovered,
  ): Violation | undefined {
    const { log, disks } = this.context;
    const committed = log.lastCommittedIn(disks.of(server));
    if (isRemovingTxns || log.isForked || log.isPrefix(committed, lastZxid)) return undefined;
    return rules.wouldLose.with({ server, crash, lastZxid, committed });
  }

  /** A server votes with the history on its disk. A leader sends it only what comes after the zxid of that vote. */
  #otherVote({ server, crash, votedZxid }: DiskInspection, { lastZxid }: Recovered): Violation | undefined {
    const { log } = this.context;
    if (votedZxid === undefined || log.isForked) return undefined;
    const isSame = log.isPrefix(votedZxid, lastZxid) && log.isPrefix(lastZxid, votedZxid);
    return isSame ? undefined : rules.wouldHaveOtherVote.with({ server, crash, lastZxid, votedZxid });
  }

  /**
   * A server must not go back behind an epoch that it has written. It must not claim a currentEpoch that neither its
   * files nor its txns have, because its votes would then beat those of servers with more txns.
   */
  #wrongEpochs(
    { server, crash, newestEpochOnDisk }: DiskInspection,
    recovered: Recovered,
  ): Violation | undefined {
    const written = this.#epochs.get(server);
    if (written === undefined || recovered.standalone === true) return undefined;
    const { acceptedEpoch, currentEpoch, lastZxid } = recovered;
    const wrong = (file: 'acceptedEpoch' | 'currentEpoch', expected: number): Violation =>
      rules.wouldHaveOtherEpoch.with({ server, crash, file, seen: recovered[file], expected });
    const accepted = Math.max(written.acceptedEpoch, currentEpoch);
    const newest = Math.max(newestEpochOnDisk, epochOf(lastZxid));
    if (currentEpoch < written.currentEpoch) return wrong('currentEpoch', written.currentEpoch);
    if (currentEpoch > newest) return wrong('currentEpoch', newest);
    return acceptedEpoch < accepted ? wrong('acceptedEpoch', accepted) : undefined;
  }

  #wrongContents(
    inspection: DiskInspection,
    restored: Restored,
    recovered: Recovered,
  ): Violation | undefined {
    const { server, crash, membersVersion: seen } = inspection;
    const { snapshotZxid, lastZxid } = recovered;
    const history = this.context.states.historyOf(snapshotZxid, restored.replayed);
    if (history === undefined) return undefined;
    const difference = this.context.states.differs(restored.database, history);
    if (this.#setsAside(difference && defectOfReplay(this.context.plan, restored.replayed, difference)))
      return undefined;
    if (difference !== undefined)
      return rules.wouldRestoreOtherState.with({ server, crash, snapshotZxid, lastZxid, difference });
    const reconfig = this.#hasDamage ? NO_TXNS : this.#lastReconfigIn(history);
    if (seen === undefined || seen >= reconfig) return undefined;
    return rules.wouldHaveOldMembers.with({ server, crash, seen, reconfig });
  }

  /** The last reconfig, even an uncommitted one: a server writes the proposed members before it logs their txn. */
  #lastReconfigIn({ committed, uncommitted }: KnownHistory): Zxid {
    const { configurations } = this.context;
    const proposed = uncommitted.findLast(({ body }) => body.type === 'reconfig')?.zxid;
    const zxid = proposed ?? configurations.lastCommittedAt(committed);
    return configurations.wasForgotten(zxid) ? NO_TXNS : zxid;
  }
}
