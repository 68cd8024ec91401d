/**
 * The reasons in events by which the simulator follows an outage back to its cause. Their texts are a part of
 * fingerprints, so they never change, and serve as codes.
 */
export const Reason = {
  /** Of a leader that has used up the zxids of its epoch. */
  ZXID_ROLLOVER: 'zxid lower 32 bits have rolled over',
  /** Of a leader without a quorum that answers its pings. */
  TOO_FEW_FOLLOWERS: 'not sufficient followers synced',
  /** The beginning of the reason of a leader that has waited for a quorum for initLimit. */
  LEADER_TIMEOUT: 'timeout while waiting for',
  /** Of a leader that has waited for a quorum for maxTimeToWaitForEpoch. */
  VOTER_CHANGED_MIND: 'a voter has changed its mind',
  /** Of a learner whose read timeout has ended. */
  LEADER_SILENT: 'the leader is silent',
  /** The same, while its thread was blocked in the answer to a ping. A real learner would stay (ZOOKEEPER-4074). */
  PING_STUCK: 'the leader is silent, and the answer to its last ping is stuck',
  /** Of a learner to which a reconfiguration gives another role or leader. */
  RECONFIG: 'changes proposed in reconfig',
  /** Of a leader that drops a learner, which has not acknowledged a proposal within syncLimit. */
  ACK_TIMEOUT: 'transaction timeout',
  /** Of a leader that drops a learner, from which it has read nothing within initLimit or syncLimit. */
  LEARNER_SILENT: 'read timeout',
  /** Of a server that does not start. */
  NO_SNAPSHOT: 'no snapshot found, but there are log entries',
  /** The end of the reason of a server that does not start, because its members lack it. */
  NOT_LISTED: 'not in the peer list',
  /** Of a server that refuses a client. */
  BEHIND_THE_CLIENT: 'behind the client',
  /** Of a client that leaves its server. */
  SERVER_SILENT: 'not heard from the server in time',
  /** Of a client whose connection has broken, or whose server has closed it. */
  CONNECTION_CLOSED: 'the connection was closed',
  /** Of a C client that leaves its server, because a lookup has given other addresses. */
  OTHER_ADDRESSES: 'its names have other addresses now',
  /** Of an application whose library does not create a client. */
  NO_CLIENT: 'the library creates no client, because a name does not resolve',
  REPLY_TOO_LONG: 'a reply longer than jute.maxbuffer',
  /** Of a client that gives up its session, although no server has told it that the session has expired. */
  NOT_HEARD: 'not heard from a server for longer than the session lives',
  /** Of a program outside of Zabsim whose session ended while it was away, so nobody told it. */
  NOT_BACK: 'its client has not come back',
  /** Of a program outside of Zabsim that opens a new session without closing its old one. */
  REPLACED: 'its client has opened another one',
  /** Of a client that its application drops without `close`. */
  ABANDONED: 'left by the application, without telling a server',
  /** Of a client that its application closes, and whose connection is lost before a server confirms that. */
  CLOSED_OFFLINE: 'closed by the application, without a connection',
} as const;

/** Whether a learner has left its leader because nothing arrived within the read timeout. */
export const isLeaderSilent = (reason: string): boolean => reason.startsWith(Reason.LEADER_SILENT);
