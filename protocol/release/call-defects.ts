import type { Behaviour } from './behaviour.ts';
import { NEWEST, OLDEST } from './versions.ts';
import { NEW_DATA } from './workarounds.ts';

const RESTART_LEADER = 'Restart the leader if it logs "Exception while accepting follower".';

/** The unsimulated defects that need one call to a file or a socket to fail or hang. */
export const CALL_DEFECTS: readonly Behaviour[] = [
  {
    issue: 'ZOOKEEPER-2029',
    does: 'After one error on its quorum port, a leader accepts no further learner, and leads on.',
    in: [{ first: '3.4.0', last: '3.5.0' }],
    reach: 'standstill',
    workaround: RESTART_LEADER,
  },
  {
    issue: 'ZOOKEEPER-4074',
    does: 'A learner whose send to the leader hangs does not notice that it was dropped, and keeps its clients.',
    in: [{ first: '3.4.0', last: NEWEST }],
    reach: 'standstill',
    workaround:
      'From 3.6.3 on, except in 3.7.0, set the system property zookeeper.learner.asyncSending=true.',
  },
  {
    issue: 'ZOOKEEPER-4203',
    does: 'A leader forgets an error on its quorum port that comes before it serves. It accepts no further learner, and leads on.',
    in: [{ first: '3.5.3', last: NEWEST }],
    reach: 'standstill',
    workaround: RESTART_LEADER,
  },
  {
    issue: 'ZABSIM-52',
    does: 'A server that cannot list its log folder takes it for empty, and goes on without the txns since its last snapshot.',
    in: [{ first: OLDEST, last: NEWEST }],
    workaround:
      'Give the process and the machine enough file descriptors, and restart a server that has run out of them.',
  },
  {
    issue: 'ZABSIM-53',
    does: 'A TRUNC goes on if it cannot delete a log file, and the server then loads the txns of that file again.',
    in: [{ first: OLDEST, last: NEWEST }],
    ...NEW_DATA,
  },
  {
    issue: 'ZABSIM-62',
    does: "A leader writes its configuration files while it holds its lock. If that write hangs, it doesn't notice that its followers have left, and keeps its clients.",
    in: [{ first: '3.5.0', last: NEWEST }],
    reach: 'standstill',
    workaround: 'Stop the server whose disk hangs.',
  },
];
