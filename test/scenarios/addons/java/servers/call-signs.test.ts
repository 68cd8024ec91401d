import { expect, it } from 'vitest';
import { NO_TXNS } from '../../../../../protocol/zxid.ts';
import { Signs } from '../../../../../scenarios/addons/java/servers/signs.ts';
import type { CallKind } from '../../../../../sim/model/catalogues/call-faults.ts';
import { fromMs } from '../../../../../sim/kernel/time.ts';
import type { EventOf, TraceEvent } from '../../../../../sim/model/trace/trace-events.ts';
import { libraryPlan } from '../../../../support/scenarios/library-plan.ts';

function struck(call: CallKind, stack: string, hangs = false): TraceEvent {
  const [method = '', ...callers] = stack.split(' ');
  return { type: 'callStruck', call, hangs, method, callers, aim: 1 };
}

type State = EventOf<'state'>['to'];
const state = (from: State, to: State): TraceEvent => ({ type: 'state', from, to, reason: '' });
const SERVES: TraceEvent = { type: 'serving', epoch: 1, lastZxid: NO_TXNS, digest: 0 };
const FAILED: Record<'epoch' | 'log', TraceEvent> = {
  epoch: { type: 'writeFailed', write: 'epoch' },
  log: { type: 'writeFailed', write: 'log' },
};

const ACCEPT = struck('accept', 'Leader$LearnerCnxAcceptor.run');
const SEND = 'Learner.writePacketNow Learner.request';
const LIST = 'FileTxnLog$FileTxnIterator.init';
const SNAPSHOTS = 'FileSnap.findNValidSnapshots';
const UNLISTED = struck('list', `${LIST} FileTxnSnapLog.restore`);
const [CONFIG, NO_QUORUM] = ['AtomicFileOutputStream.write', 'p/serves-without-quorum'];
const STEPS_DOWN = state('LEADING', 'LOOKING');
const [UP, LOST, TREE] = ['p/not-serving(up)', 'p/lost-in-recovery', 'p/digests-differ'];
const [ALONE, VOTE] = ['p/serves-without-leader', 'p/vote-with-other-epoch'];

// prettier-ignore
it.each<readonly [string, string, string, readonly TraceEvent[], string]>([
  ['ZOOKEEPER-4203', 'an accept that fails before the leader serves', '3.9.6', [ACCEPT], UP],
  ['nothing', 'an accept that fails while the leader serves', '3.9.6', [SERVES, ACCEPT], UP],
  ['ZOOKEEPER-4203', 'an early failed accept in the role after a crash', '3.9.6', [SERVES, state('LOOKING', 'LEADING'), ACCEPT], UP],
  ['nothing', 'a failed accept of a leader that has stepped down', '3.9.6', [ACCEPT, STEPS_DOWN], UP],
  ['nothing', 'a failed accept and lost txns', '3.9.6', [ACCEPT], LOST],
  ['nothing', 'a failed accept on the port of clients', '3.4.13', [struck('accept', 'NIOServerCnxnFactory.run')], UP],
  ['ZOOKEEPER-2029', 'an accept that fails while the leader serves', '3.4.13', [SERVES, ACCEPT], UP],
  ['ZOOKEEPER-4074', 'a send to the leader that hangs', '3.9.6', [struck('send', SEND, true)], ALONE],
  ['nothing', 'a send to the leader that fails', '3.9.6', [struck('send', SEND)], ALONE],
  ['nothing', 'a hung send in an earlier role', '3.9.6', [struck('send', SEND, true), state('LOOKING', 'FOLLOWING')], ALONE],
  ['ZABSIM-52', 'a failed listing of the log at a start', '3.9.6', [UNLISTED], LOST],
  ['nothing', 'txns that are lost after such a server has served', '3.9.6', [UNLISTED, SERVES], LOST],
  ['nothing', 'a failed listing for a DIFF', '3.9.6', [struck('list', `${LIST} LearnerHandler.run`)], LOST],
  ['ZOOKEEPER-2325', 'a failed listing of the snapshots at a start', '3.4.13', [struck('list', `${SNAPSHOTS} FileSnap.deserialize`)], TREE],
  ['nothing', 'a failed listing of the snapshots in a purge', '3.4.13', [struck('list', `${SNAPSHOTS} PurgeTxnLog.purge`)], TREE],
  ['ZABSIM-53', 'a failed delete in a TRUNC', '3.9.6', [struck('delete', 'FileTxnLog.truncate')], TREE],
  ['nothing', 'a failed delete in a purge', '3.9.6', [struck('delete', 'PurgeTxnLog.purge')], TREE],
  ['ZABSIM-62', "a write that hangs in a leader's proposal", '3.10.0', [struck('write', `${CONFIG} Leader.propose`, true)], NO_QUORUM],
  ['ZABSIM-62', "a write that hangs in a leader's commit", '3.10.0', [struck('write', `${CONFIG} Leader.tryToCommit`, true)], NO_QUORUM],
  ['nothing', "a write that fails in a leader's proposal", '3.10.0', [struck('write', `${CONFIG} Leader.propose`)], NO_QUORUM],
  ['nothing', 'a write of a snapshot that hangs', '3.10.0', [struck('write', `${CONFIG} FileSnap.serialize`, true)], NO_QUORUM],
  ['ZOOKEEPER-2307', 'a failed write of an epoch that ends a role', '3.4.13', [FAILED.epoch, STEPS_DOWN], VOTE],
  ['nothing', 'the same in a release with the fix', '3.6.3', [FAILED.epoch, STEPS_DOWN], VOTE],
  ['nothing', 'a wrong vote after such a server has served', '3.4.13', [FAILED.epoch, STEPS_DOWN, SERVES], VOTE],
  ['ZOOKEEPER-2332', 'an observer that may have an empty log', '3.4.13', [state('LOOKING', 'OBSERVING'), FAILED.log], UP],
  ['nothing', 'an observer with a sound log', '3.4.13', [state('LOOKING', 'OBSERVING')], UP],
])('%s explains %s on %s', (issue, _, release, events, shape) => {
  const signs = new Signs({ ...libraryPlan('ZABSIM-52'), release });
  for (const [index, event] of events.entries()) signs.onEvent(fromMs(1000 + index), 1, event);
  const defects = signs.defectsOf({ shape, atMs: 2000, concerns: { parties: [1] } });
  expect(defects.join() || 'nothing').toBe(issue);
});
