/** Holds a whole run against the rules, without a checker's finding that says where to look. */
import { is, type Moment, type Recording } from '../recording.ts';
import { overtakingSteps } from './client.ts';
import type { DiskReader } from './copies.ts';
import { stepsWithFiles } from './files.ts';
import { isReconfig, memberSteps } from './members.ts';
import { unproposedCommitSteps, worseVoteSteps } from './misses.ts';
import { type Step, Weight } from './steps.ts';
import { txnSteps } from './txn.ts';
import { TxnLife } from './txn-life.ts';

/** Every step at which a rule is tested. The rules on txns are tested only for `proposals`, as each costs a run. */
export function judgedSteps(
  run: Recording,
  disks: DiskReader,
  proposals: readonly Moment<'proposed'>[],
): readonly Step[] {
  const end = run.moments.at(-1);
  if (end === undefined) return [];
  const packets = run.moments.filter((one) => is(one, 'delivered'));
  const resets = packets.filter(({ event: { packet } }) => 'body' in packet && 'dataWatches' in packet.body);
  const roleEnds = run.moments.filter((one) => is(one, 'state', 'crashed', 'exited', 'serving'));
  const beforeReconfigs = run.moments.filter(isReconfig).map((next) => ({ ...next, index: next.index - 1 }));
  const purges = run.moments.filter((one) => is(one, 'purged'));
  return [
    ...proposals.flatMap((proposal) => {
      const life = new TxnLife(run, proposal, end);
      return txnSteps(life, life.copies(disks, []));
    }),
    ...[...beforeReconfigs.slice(1), end].flatMap((until) => memberSteps(run, until)),
    ...run.servers.flatMap((server) => worseVoteSteps(run, server, end)),
    ...roleEnds.flatMap((last) => unproposedCommitSteps(run, last.party, last)),
    ...stepsWithFiles(disks, Weight.key, purges),
    ...resets.flatMap((reset) => overtakingSteps(run, reset.event.from, [reset])),
  ];
}
