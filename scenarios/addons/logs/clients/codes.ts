/** The errors of requests (KeeperException.Code). Each library spells them in its own way. */
import type { CauseId } from '../../../../sim/model/catalogues/causes.ts';
import type { ClientErrorRow } from './failures.ts';

/** A server has answered such a request, so the error tells nothing about the connection. */
const answer = (
  code: RegExp,
  clause: string,
  advice: string,
  cause: CauseId = 'routine',
): ClientErrorRow => ({
  code,
  cause,
  severity: 'effect',
  clause,
  advice,
});

export const CODES = {
  noNode: answer(
    /^nonode|^nodedoesnot/,
    'a znode, or the parent of a new one, does not exist (NoNode)',
    'A server has answered, so the connection worked. Check the path and the chroot of the connect string, and whether the program that creates the znode has run. An ephemeral znode ends with its session.',
  ),
  nodeExists: answer(
    /^node(?:already)?exists/,
    'a znode that it wanted to create exists already (NodeExists)',
    'If the znode is ephemeral, as the registration of a Kafka broker is, another process has the same id, or the session from before a restart has not expired yet: wait for one session timeout. `stat PATH` shows the owner.',
  ),
  badVersion: answer(
    /^badversion|^version(?:conflict|noisnot)/,
    'a znode has changed since it was read (BadVersion)',
    'The write was not applied. Another client was faster, or this one repeated a write after a lost connection. Read the znode again, and retry.',
  ),
  notEmpty: answer(
    /^(?:directory|node)?notempty|^nodehaschildren/,
    'a znode that it wanted to delete has children (NotEmpty)',
    'Look at them with `ls` first: they may be the locks or registrations of other clients. `deleteall` (`rmr` in 3.4) deletes all of them for good.',
  ),
  ephemeralParent: answer(
    /^nochildrenfor|^ephemeral(?:nodesmaynot|scannot)/,
    'it wanted to create a child of an ephemeral znode (NoChildrenForEphemerals)',
    'Make the parent persistent, or a container.',
  ),
  invalidAcl: answer(
    /^invalidacl|^aclisnotvalid/,
    'a server did not accept the ACL that it wanted to set (InvalidACL)',
    'The scheme `auth` (CREATOR_ALL_ACL) needs a login, so check that SASL or addAuthInfo has worked. An empty ACL and an unknown scheme are refused too.',
    'accessDenied',
  ),
  badArguments: answer(
    /^badarguments|^argumentsarenot|^invalid(?:path|arguments)/,
    'a request had a wrong argument (BadArguments)',
    'A path must begin with a slash, and must not end with one. /zookeeper cannot be deleted, and a reconfiguration must leave a valid ensemble.',
  ),
  sessionMoved: answer(
    /^sessionmoved/,
    'a request came through a server that its session had left (SessionMoved)',
    'That can happen once after a reconnection. If it goes on, look for a load balancer, or for two processes that share a session.',
    'sessionTakenOver',
  ),
  readOnly: answer(
    /^not(?:a)?readonly/,
    'it wanted to write through a server in read-only mode (NotReadOnly)',
    'That server has no quorum. Look at the logs of the servers.',
    'noQuorum',
  ),
  noWatcher: answer(
    /^no(?:such)?watcher/,
    'a watch that it wanted to remove does not exist (NoWatcher)',
    'The watch has probably fired already.{java: With a chroot, removeAllWatches of the 3.10.0 client fails like this even if the watch exists.}',
  ),
  noReconfig: answer(
    /^reconfig|^newconfignoquorum/,
    'the servers refused a reconfiguration',
    'It needs reconfigEnabled=true on all servers, a quorum of the new members in sync with the leader, and no other reconfiguration under way.',
    'reconfig',
  ),
  overQuota: answer(
    /^quota/,
    'a write would exceed a hard quota (QuotaExceeded)',
    '`listquota PATH` shows the limit and the use.',
    'quota',
  ),
  throttled: answer(
    /^(?:op)?throttled/,
    'a server dropped a request that had waited too long (ThrottledOp)',
    'The server is overloaded. The request was not applied, so retry it later.',
    'overload',
  ),
  marshalling: answer(
    /^marshalling/,
    'a request or its reply could not be encoded or decoded (MarshallingError)',
    'Look for an exception in the log of the server at that time, and check that library and server fit together.',
    'unknown',
  ),
  rolledBack: answer(
    /^runtimeinconsistency|^rolledback/,
    'an operation of a multi was not applied, because another one failed',
    'The results of the other operations have the real error.',
  ),
  otherCode: answer(
    /^(?:system|api|unknown)error|^datainconsistency|^invalidcallback|^ephemeral\w*onlocal/,
    'a request failed with a rare error',
    'Look for an exception in the log of the server at that time.',
    'unknown',
  ),
} as const;
