/**
 * The constants of the npm package `zookeeper`, which are those of ZooKeeper's C client. `ZooKeeper.constants` has the
 * same names there.
 */
export const constants = {
  ZOO_PERM_READ: 1,
  ZOO_PERM_WRITE: 2,
  ZOO_PERM_CREATE: 4,
  ZOO_PERM_DELETE: 8,
  ZOO_PERM_ADMIN: 16,
  ZOO_PERM_ALL: 31,

  ZOO_EXPIRED_SESSION_STATE: -112,
  ZOO_AUTH_FAILED_STATE: -113,
  ZOO_CONNECTING_STATE: 1,
  ZOO_ASSOCIATING_STATE: 2,
  ZOO_CONNECTED_STATE: 3,

  ZOO_PERSISTENT: 0,
  ZOO_EPHEMERAL: 1,
  ZOO_SEQUENCE: 2,
  ZOO_PERSISTENT_SEQUENTIAL: 2,
  ZOO_EPHEMERAL_SEQUENTIAL: 3,
  ZOO_CONTAINER: 4,
  ZOO_PERSISTENT_WITH_TTL: 5,
  ZOO_PERSISTENT_SEQUENTIAL_WITH_TTL: 6,

  ZOO_CREATED_EVENT: 1,
  ZOO_DELETED_EVENT: 2,
  ZOO_CHANGED_EVENT: 3,
  ZOO_CHILD_EVENT: 4,
  ZOO_SESSION_EVENT: -1,
  ZOO_NOTWATCHING_EVENT: -2,

  on_closed: 'close',
  on_connected: 'connect',
  on_connecting: 'connecting',
  on_event_created: 'created',
  on_event_deleted: 'deleted',
  on_event_changed: 'changed',
  on_event_child: 'child',
  on_event_notwatching: 'notwatching',

  ZOO_LOG_LEVEL_ERROR: 1,
  ZOO_LOG_LEVEL_WARN: 2,
  ZOO_LOG_LEVEL_INFO: 3,
  ZOO_LOG_LEVEL_DEBUG: 4,
  ZOOKEEPER_WRITE: 1,
  ZOOKEEPER_READ: 2,
  ZOO_CONFIG_NODE: '/zookeeper/config',

  ZOK: 0,
  ZSYSTEMERROR: -1,
  ZRUNTIMEINCONSISTENCY: -2,
  ZDATAINCONSISTENCY: -3,
  ZCONNECTIONLOSS: -4,
  ZMARSHALLINGERROR: -5,
  ZUNIMPLEMENTED: -6,
  ZOPERATIONTIMEOUT: -7,
  ZBADARGUMENTS: -8,
  ZINVALIDSTATE: -9,
  ZAPIERROR: -100,
  ZNONODE: -101,
  ZNOAUTH: -102,
  ZBADVERSION: -103,
  ZNOCHILDRENFOREPHEMERALS: -108,
  ZNODEEXISTS: -110,
  ZNOTEMPTY: -111,
  ZSESSIONEXPIRED: -112,
  ZINVALIDCALLBACK: -113,
  ZINVALIDACL: -114,
  ZAUTHFAILED: -115,
  ZCLOSING: -116,
  ZNOTHING: -117,
  ZSESSIONMOVED: -118,

  ZOO_OPEN_ACL_UNSAFE: { perms: 31, scheme: 'world', auth: 'anyone' },
  ZOO_READ_ACL_UNSAFE: { perms: 1, scheme: 'world', auth: 'anyone' },
  ZOO_CREATOR_ALL_ACL: { perms: 31, scheme: 'auth', auth: '' },
} as const;

const TEXTS = new Map<number, string>([
  [constants.ZOK, 'ok'],
  [constants.ZSYSTEMERROR, 'system error'],
  [constants.ZRUNTIMEINCONSISTENCY, 'run time inconsistency'],
  [constants.ZDATAINCONSISTENCY, 'data inconsistency'],
  [constants.ZCONNECTIONLOSS, 'connection loss'],
  [constants.ZMARSHALLINGERROR, 'marshalling error'],
  [constants.ZUNIMPLEMENTED, 'unimplemented'],
  [constants.ZOPERATIONTIMEOUT, 'operation timeout'],
  [constants.ZBADARGUMENTS, 'bad arguments'],
  [constants.ZINVALIDSTATE, 'invalid zhandle state'],
  [constants.ZNONODE, 'no node'],
  [constants.ZNOAUTH, 'not authenticated'],
  [constants.ZBADVERSION, 'bad version'],
  [constants.ZNOCHILDRENFOREPHEMERALS, 'no children for ephemerals'],
  [constants.ZNODEEXISTS, 'node exists'],
  [constants.ZNOTEMPTY, 'not empty'],
  [constants.ZSESSIONEXPIRED, 'session expired'],
  [constants.ZINVALIDACL, 'invalid acl'],
  [constants.ZAUTHFAILED, 'authentication failed'],
  [constants.ZCLOSING, 'zookeeper is closing'],
  [constants.ZSESSIONMOVED, 'session moved to another server, so operation is ignored'],
  // The package has no constants for the following codes.
  [
    -13,
    'no quorum of new config is connected and up-to-date with the leader of last commmitted config - try invoking reconfiguration after new servers are connected and synced',
  ],
  [-14, 'Another reconfiguration is in progress -- concurrent reconfigs not supported (yet)'],
  [-119, 'state-changing request is passed to read-only server'],
  [-120, 'attempt to create ephemeral node on a local session'],
  [-123, 'attempts to perform a reconfiguration operation when reconfiguration feature is disable'],
  [-127, 'Operation was throttled due to high load'],
]);

/** The text of an error code. Mirrors zerror of the C client. */
export const zerror = (code: number): string => TEXTS.get(code) ?? 'unknown error';

/** The error with which an operation is rejected. The message is that of the npm package: `-101 no node`. */
export class ZooKeeperError extends Error {
  override readonly name = 'ZooKeeperError';
  /** The error code, such as `constants.ZNONODE`. The npm package has the code only in the message. */
  readonly code: number;

  /** The error takes its stack from `call`, which was captured when user code sent the request. */
  constructor(code: number, call?: Error, message = `${code} ${zerror(code)}`) {
    const depth = Error.stackTraceLimit;
    if (call !== undefined) Error.stackTraceLimit = 0;
    super(message);
    Error.stackTraceLimit = depth;
    this.code = code;
    if (call === undefined) return;
    // PERF: V8 formats a stack when it's first read. Most of these errors, such as `no node`, are caught unread.
    const heading = `${this.name}: ${message}`;
    Object.defineProperty(this, 'stack', {
      configurable: true,
      get: () => call.stack?.replace(/^Error/, () => heading),
      set: (value: unknown) => {
        Object.defineProperty(this, 'stack', { value, configurable: true, writable: true });
      },
    });
  }
}
