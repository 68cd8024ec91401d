import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FAILURE_IDS } from '../../../../../scenarios/addons/logs/clients/failures.ts';
import { MAX_SESSIONS } from '../../../../../scenarios/addons/logs/clients/reader.ts';
import { repeatSession } from '../../../../../scenarios/addons/logs/clients/repeat-session.ts';
import { incidentOf } from '../../../../../scenarios/addons/logs/diagnose/diagnose.ts';
import { logsOf } from '../logs-of.ts';

const recorded = (name: string): string => readFileSync(`test/testdata/logs/clients/${name}.log`, 'utf8');
const sessionsIn = (text: string) => incidentOf(logsOf({ 'app.log': text })).sessions;
const worstIn = (...lines: string[]) => sessionsIn(lines.join('\n'))[0];

/** Each recording with what was done to its client, and what its log can show of that. */
const RECORDED = [
  ['client-paused-java34', 'expired', 'pause'],
  ['client-paused-java39', 'givenUp', 'pause'],
  ['client-paused-curator', 'expired', 'pause'],
  ['client-paused-kazoo', 'expired', 'pause'],
  ['client-paused-c', 'expired', 'pause'],
  ['client-paused-go', 'expired', 'pause'],
  ['server-paused-java34', 'expired', 'silence'],
  ['server-paused-java39', 'expired', 'silence'],
  ['server-paused-curator', 'givenUp', 'silence'],
  ['server-paused-kazoo', 'expired', 'silence'],
  ['server-paused-c', 'expired', 'silence'],
  ['server-paused-go', 'expired', 'readTimeout'],
  ['server-restarted-java34', 'reconnected', 'brokenConnection'],
  ['server-restarted-curator', 'reconnected', 'brokenConnection'],
  ['server-restarted-kazoo', 'reconnected', 'brokenConnection'],
  ['server-restarted-go', 'reconnected', 'brokenConnection'],
  ['refused-java39', 'notConnected', 'notListening'],
  ['refused-kazoo', 'notConnected', 'notListening'],
  ['refused-curator', 'notConnected', 'notListening'],
  ['unresolved-java39', 'notConnected', 'unresolved'],
  ['new-java-java34', 'notConnected', 'unresolved'],
  ['reply-too-long-java39', 'reconnected', 'replyTooLong'],
  ['wrong-password-java39', 'disconnected', 'authFailed'],
  ['http-port-java39', 'notConnected', 'wrongPort'],
] as const;

describe('the log of a real client', () => {
  it.each(RECORDED)('%s has a session that is %s, with the cause %s', (name, fate, cause) => {
    const logs = logsOf({ 'app.log': recorded(name) });
    const { sessions, verdict } = incidentOf(logs);
    expect(sessions[0]).toMatchObject({ fate, cause });
    expect(sessions.slice(1).filter((other) => other.fate === fate)).toEqual([]);
    expect([verdict, logs.facts, logs.symptoms, logs.files[0]?.problem]).toEqual([
      'unknown',
      [],
      [],
      undefined,
    ]);
  });

  it('tells the timeout that was asked for from the one that was granted', () => {
    expect(worstIn(recorded('reply-too-long-java39'))).toMatchObject({ askedMs: 60_000, grantedMs: 20_000 });
  });

  it.each(['java34', 'c', 'go'])(
    'of %s shares the id of its session with the log of the server',
    (library) => {
      const server = recorded(library === 'java34' ? 'server-2' : 'server-1');
      const { sessions } = incidentOf(
        logsOf({ 'app.log': recorded(`client-paused-${library}`), 'zk.log': server }),
      );
      expect(sessions[0]?.expiredBy).toBeDefined();
    },
  );

  const LAYOUTS: readonly ((level: string, message: string) => string)[] = [
    (_, message) => message,
    (level, message) => `${level}:kazoo.client:${message}`,
    (level, message) =>
      `2024-03-05 12:00:00.123  ${level} 1 --- [27.0.0.1:2181)] o.a.zookeeper.ClientCnxn    : ${message}`,
    (level, message) => `24/03/05 12:00:00 ${level} zookeeper.ClientCnxn: ${message}`,
    (level, message) => `${level[0]}0305 12:00:00.123456    17 zk.go:12] ${message}`,
    (level, message) =>
      `2024-03-05 12:00:00,123 [myid:1] - ${level}  [main-SendThread(a:2181):ClientCnxn$SendThread@12] - ${message}`,
    (level, message) => `app-1  | ${JSON.stringify({ level, ts: 1709640000.5, msg: message })}`,
    (level, message) => `> [2024-03-05 12:00:00,123] ${level} ${message} (org.apache.zookeeper.ClientCnxn)`,
  ];
  const OF_APPLICATIONS = [
    '2024-03-05 12:00:00,100 INFO [main] com.acme.Shop: Connected to db:5432',
    '2024-03-05 12:00:00,100 ERROR [main] com.acme.Shop: no stock\njava.net.ConnectException: Connection refused\n\tat com.acme.Shop.buy(Shop.java:1)',
    '2024-03-05 12:00:00,100 INFO [main] com.acme.Shop: Starting server',
  ];

  it('keeps its fate in any layout, and between the lines of an application', async () => {
    const names = RECORDED.filter(([name]) => /java|curator|kazoo/.test(name));
    const noise = fc.iterator(fc.option(fc.constantFrom(...OF_APPLICATIONS), { freq: 2 }), {
      minLength: Infinity,
    });
    await fc.assert(
      fc.property(
        fc.constantFrom(...names),
        fc.constantFrom(...LAYOUTS),
        noise,
        ([name, fate], layout, others) => {
          const text = recorded(name).replace(
            /^2026.*? (INFO|WARN|ERROR)\w* (?:\S+ )?- (.*)$/gm,
            (_, level: string, message: string) =>
              [others.next().value ?? [], layout(level, message)].flat().join('\n'),
          );
          const logs = logsOf({ 'app.log': text });
          expect([logs.clients.sessions[0]?.fate, logs.facts, [...logs.activity]]).toEqual([fate, [], []]);
        },
      ),
      { numRuns: 40 },
    );
  });

  it('can be cut, shuffled and damaged without an error or a time that is no number', async () => {
    const lines = RECORDED.flatMap(([name]) => recorded(name).split('\n').slice(0, 25));
    const damaged = fc
      .tuple(fc.constantFrom(...lines), fc.nat(400), fc.constantFrom('', '9'.repeat(30), '-', '\u001b[1m'))
      .map(([line, at, more]) => line.slice(0, at) + more + (more === '' ? '' : line.slice(at)));
    await fc.assert(
      fc.property(fc.array(damaged, { maxLength: 30 }), (some) => {
        for (const { loss, grantedMs = 1, losses, fate } of sessionsIn(some.join('\n'))) {
          expect([loss?.at ?? 0, loss?.until ?? 0, grantedMs].every(Number.isFinite)).toBe(true);
          if (losses > 0) expect(['notConnected', 'connected', 'closed']).not.toContain(fate);
        }
      }),
      { numRuns: 60 },
    );
  });
});

const at = (seconds: number, message: string): string =>
  `${new Date(Date.UTC(2024, 2, 5, 12, 0, seconds)).toISOString().slice(0, -1)} WARN ${message}`;
const established = (ms: number, id = '0x1a'): string =>
  at(
    0,
    `Session establishment complete on server a/192.0.2.1:2181, sessionid = ${id}, negotiated timeout = ${ms}`,
  );
const silent = (ms: number, seconds = 60): string =>
  at(seconds, `Client session timed out, have not heard from server in ${ms}ms for sessionid 0x1a`);

describe('a silence', () => {
  it.each([
    ['at the read timeout', [established(30_000), silent(20_003)], 'onTime', false],
    ['far above it', [established(30_000), silent(47_000)], 'late', false],
    ['of two thirds of a round timeout', [silent(26_668)], 'onTime', true],
    ['above any usual timeout', [silent(912_345)], 'late', true],
    [
      'beside a pause of HBase',
      [silent(47_123), at(60, 'We slept 45000ms instead of 3000ms')],
      'stalled',
      false,
    ],
    [
      'of a C client, noticed late',
      [at(0, 'zk retcode=-7, errno=110(x): connection to a:1 timed out (exceeded timeout by 8000ms)')],
      'late',
      false,
    ],
  ])('%s is evidence', (_, lines, kind, isGuess) =>
    expect(worstIn(...lines)?.evidence).toMatchObject({ kind, isGuess }),
  );

  it.each([
    ['a little above the read timeout', [established(30_000), silent(20_600)]],
    ['of any length, if the timeout is unknown', [silent(47_123)]],
    ['long after a pause', [at(0, 'We slept 45000ms instead of 3000ms'), silent(47_123, 600)]],
    ['while connecting', [at(0, 'Opening socket connection to server a:2181'), silent(20_000)]],
  ])('%s blames nobody', (_, lines) =>
    expect(worstIn(...lines)).toMatchObject({ evidence: undefined, cause: 'readTimeout' }),
  );

  it('is judged by the timeout in the log of the server, which also shows an expiry that the client has missed', () => {
    const server =
      '2024-03-05 12:00:50,000 [myid:2] - INFO  [SessionTracker:ZooKeeperServer@1] - Expiring session 0x1a, timeout of 30000ms exceeded';
    const { sessions } = incidentOf(logsOf({ 'hbase.log': `${server}\n${silent(47_123)}` }));
    expect(sessions).toMatchObject([{ fate: 'expired', cause: 'pause', expiredBy: { sid: 2 } }]);
  });

  it('is a new loss if a log of warnings was quiet for long', () => {
    expect(worstIn(silent(20_001), silent(912_345, 3600))).toMatchObject({ losses: 2, cause: 'pause' });
  });
});

describe('single lines of clients', () => {
  const LINES: Readonly<Record<(typeof FAILURE_IDS)[number], string>> = {
    tls: 'java.io.IOException: Packet len 352518912 is out of range!',
    otherProtocol: 'java.io.IOException: Packet len1213486160 is out of range!',
    replyTooLong:
      'recv loop terminated: received packet from server with length 9, which exceeds max buffer size 8',
    oldLibrary: "Unable to canonicalize address localhost/<unresolved>:2181 because it's not resolvable",
    unresolved:
      'java.net.UnknownHostException: a\n\tat org.apache.zookeeper.client.StaticHostProvider.<init>(StaticHostProvider.java:61)',
    noSrvRecords: 'java.lang.IllegalArgumentException: No SRV records found for DNS name: _zk._tcp.example',
    noNetty:
      "java.io.IOException: Couldn't instantiate org.apache.zookeeper.ClientCnxnSocketNetty. SSL/TLS support requires Netty\nCaused by: java.lang.NoClassDefFoundError: io/netty/channel/ChannelHandler",
    refused: 'Socket error occurred: a/192.0.2.1:2181: Connection refused',
    unreachable: 'failed to connect to 192.0.2.1:2181: dial tcp 192.0.2.1:2181: i/o timeout',
    noPong: 'Connection dropped: outstanding heartbeat ping not received',
    silent: 'Connection time-out: socket time-out during read',
    closed: 'Unable to read additional data from server sessionid 0x0, likely server has closed socket',
    authFailed: 'KeeperErrorCode = AuthFailed for /a',
    unimplemented: 'Caused by: java.lang.IllegalStateException: KeeperErrorCode = Unimplemented for /a',
    noAuth: 'kazoo.exceptions.NoAuthError',
    stoodStill: 'ZOO_WARN@zookeeper_interest@1557: Exceeded deadline by 88155ms',
    noNode: 'org.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /a',
    nodeExists: 'cannot register: zk: node already exists',
    badVersion: 'kazoo.exceptions.BadVersionError',
    notEmpty: 'Node not empty: /a',
    ephemeralParent: 'Exception: NO_CHILDREN_FOR_EPHEMERALS[-108]',
    invalidAcl: 'org.apache.zookeeper.KeeperException$InvalidACLException',
    badArguments: 'Coordination::Exception: Bad arguments, path: a',
    sessionMoved: 'KeeperErrorCode = Session moved for /a',
    readOnly: 'KeeperErrorCode = Not a read-only call for /a',
    noWatcher: 'KeeperErrorCode = No such watcher for /a',
    noReconfig: 'KeeperErrorCode = Reconfig is disabled',
    overQuota: 'KeeperErrorCode = Quota has exceeded : /a',
    throttled: 'KeeperErrorCode = Op throttled due to high load',
    marshalling: 'ZooKeeper call failed with code = MARSHALLINGERROR',
    rolledBack: 'kazoo.exceptions.RolledBackError',
    otherCode: 'KeeperErrorCode = SystemError',
    slowAnswer: 'kazoo.handlers.threading.KazooTimeoutError',
    otherError: 'Session 0x1a for server a:2181, unexpected error\njava.lang.NoSuchMethodError: flip',
    otherWarning: '2024-03-05 12:00:00,000 WARN org.apache.zookeeper.ClientCnxn - Something odd',
    startTimeout: 'ZkTimeoutException: Unable to connect to zookeeper server within timeout: 4000',
    authEvent: 'ERROR [ZooKeeperClient Kafka server] Auth failed.',
    oldServer: 'Connected to an old server; r-o mode will be unavailable',
    digestInFipsMode: 'Client will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.',
    noJaas: "SASL configuration failed: No JAAS configuration section named 'Client' was found",
    noSasl:
      'Opening socket connection to server a:2181. Will not attempt to authenticate using SASL (unknown error)',
    noClientAddress: 'EnsembleTracker - Invalid config event received: {server.1=a:2888:3888:participant}',
    lateThread: 'ZOO_WARN@zookeeper_interest@1557: Exceeded deadline by 13ms',
  };

  it.each(FAILURE_IDS)('show the failure %s, and no symptom of a server', (id) => {
    const { clients, symptoms, unknownErrors } = logsOf({ paste: LINES[id] });
    expect([clients.symptoms.map((symptom) => symptom.id), symptoms, unknownErrors]).toEqual([[id], [], []]);
  });

  it('show an unresolved name in a stack trace of the 3.10.0 client', () => {
    const paste =
      'java.net.UnknownHostException: a\n\tat org.apache.zookeeper.client.HostConnectionManager.resolve(HostConnectionManager.java:351)';
    expect(logsOf({ paste }).clients.symptoms.map(({ id }) => id)).toEqual(['unresolved']);
  });

  it.each([
    '2024-03-05 12:00:00,000 [myid:1] - INFO  [ProcessThread(sid:1 cport:-1)::PrepRequestProcessor@1] - Got user-level KeeperException when processing sessionid:0x1 Error:KeeperErrorCode = NoNode for /a',
    'Unable to load database on disk\njava.io.IOException: Failed to process transaction type: 1 error: KeeperErrorCode = NoNode for /a',
    'Session has expired, please log in again',
    'ERROR request failed, code = ConnectionLoss',
    'WARN modem state: Disconnected',
    'INFO waiting until we are connected to ZooKeeper',
    'failed to connect to db:5432: dial tcp 192.0.2.1:5432: connect: connection refused',
    'Detected pause in JVM or host machine (eg GC): pause of approximately 5000ms',
  ])('do not include %s', (line) => expect(logsOf({ paste: line }).clients.files.size).toBe(0));
});

describe('the own words of an application', () => {
  it.each([
    ['ZooKeeper client is disconnected, will wait', 'disconnected'],
    ['lost the connection to ZK', 'disconnected'],
    ['Connection to ZooKeeper suspended.', 'disconnected'],
    ['watcher got KeeperState: Disconnected', 'disconnected'],
    ['our ZooKeeper session has expired', 'expired'],
    ['Coordination::Exception: Session expired', 'givenUp'],
    ['IllegalStateException: zookeeper not connected', 'notConnected'],
    ['Exception: CONNECTION_LOSS[-4]', 'notConnected'],
  ])('"%s" show a session that is %s', (words, fate) =>
    expect(sessionsIn(at(0, words))).toMatchObject([{ library: 'other', fate }]),
  );

  it('tell of each loss', () => {
    const lines = ['Disconnected from', 'Reconnected to', 'Disconnected from'];
    expect(worstIn(...lines.map((words, index) => at(index, `${words} ZooKeeper`)))).toMatchObject({
      fate: 'disconnected',
      losses: 2,
    });
  });

  it('are about the session of its library', () => {
    const lines = [at(60, 'ZooKeeper is disconnected'), silent(4001), at(62, 'Connected to ZooKeeper')];
    expect(sessionsIn(lines.join('\n'))).toMatchObject([
      { library: 'java', id: '0x1a', fate: 'reconnected' },
    ]);
  });

  it('end no connection if it has stopped waiting too soon', () =>
    expect(worstIn(established(6000), at(1, 'zookeeper not connected'))?.fate).toBe('connected'));

  it('are quoted if they warn of ZooKeeper in a way that no row knows', () => {
    const { clients, unknownErrors } = logsOf({ 'app.log': at(0, 'com.acme.Shop - ZooKeeper seems odd') });
    expect([clients.files.size, unknownErrors]).toMatchObject([1, [{ level: 'WARN', line: 1 }]]);
  });
});

describe('sessions', () => {
  it('that Curator gives up have the time for which it has waited', () => {
    const line =
      'Session timeout has elapsed while SUSPENDED. Elapsed ms: 9000000. Adjusted session timeout ms: 6000';
    expect(worstIn(line)).toMatchObject({ fate: 'givenUp', grantedMs: 6000, loss: { waitedMs: 9_000_000 } });
  });

  it('do not expire twice if the application repeats the news', () => {
    const expired = at(61, 'Unable to reconnect to ZooKeeper service, session 0x1a has expired');
    const lines = [
      silent(47_123),
      expired,
      established(6000, '0x1b'),
      at(62, 'KeeperErrorCode = Session expired for /a'),
    ];
    expect(sessionsIn(lines.join('\n')).map(({ id, fate }) => `${id} ${fate}`)).toEqual([
      '0x1a expired',
      '0x1b connected',
    ]);
  });

  it('do not inherit the last error of the session before them', () => {
    const late = at(
      63,
      'Session 0x1a for server a:2181, Closing socket connection.\njava.io.IOException: already closed',
    );
    const lines = [
      silent(20_001),
      at(61, 'Session timeout has elapsed while SUSPENDED'),
      established(6000, '0x1b'),
      late,
    ];
    expect(sessionsIn(lines.join('\n')).map(({ fate }) => fate)).toEqual(['givenUp', 'connected']);
  });

  it('are found in a stack trace without the line above it', () => {
    const trace = [
      'java.net.ConnectException: Connection refused',
      '\tat org.apache.zookeeper.ClientCnxnSocketNIO.doTransport(ClientCnxnSocketNIO.java:361)',
    ];
    expect(worstIn(...trace)).toMatchObject({ fate: 'notConnected', cause: 'notListening' });
  });

  it('are not known to be kept if Curator reconnects after LOST', () => {
    const lines = ['SUSPENDED', 'LOST', 'RECONNECTED'].map(
      (state) => `ConnectionStateManager State change: ${state}`,
    );
    expect(worstIn(...lines)).toMatchObject({ fate: 'reconnected', loss: { doubt: 'lost' } });
  });

  it('fail to log in if a trace has the frames of the SASL client, which is no symptom of a server', () => {
    const { clients, symptoms } = logsOf({
      paste:
        'KrbException: Clock skew too great\n\tat org.apache.zookeeper.client.ZooKeeperSaslClient$1.run(X.java:1)',
    });
    expect([clients.symptoms, symptoms]).toMatchObject([[{ id: 'authFailed' }], []]);
  });

  it('do not expire if a server has accepted them after another one logged their expiry', () => {
    const back = at(
      62,
      'Session establishment complete on server b/192.0.2.2:2181, sessionid = 0x1a, negotiated timeout = 6000',
    );
    const server =
      '2024-03-05 12:01:03,000 [myid:2] - INFO  [SessionTracker:ZooKeeperServer@1] - Expiring session 0x1a, timeout of 6000ms exceeded';
    const { sessions } = incidentOf(logsOf({ 'app.log': `${silent(4001)}\n${back}`, 'zk2.log': server }));
    expect(sessions).toMatchObject([{ fate: 'reconnected', expiredBy: undefined }]);
  });

  it('leave the other errors of their application to be quoted, not as symptoms of a server', () => {
    const error = at(61, 'com.acme.Shop - failed\njava.lang.OutOfMemoryError: Java heap space');
    const { symptoms, unknownErrors } = logsOf({ 'app.log': `${error}\n${silent(4001)}` });
    expect([symptoms, unknownErrors]).toMatchObject([[], [{ error: 'OutOfMemoryError: Java heap space' }]]);
  });

  it('are followed through the lines of a wrapper alone', () => {
    const states = [
      'SyncConnected',
      'Disconnected',
      'SyncConnected',
      'Disconnected',
      'Expired',
      'SyncConnected',
    ];
    expect(sessionsIn(states.map((state) => `zookeeper state changed (${state})`).join('\n'))).toMatchObject([
      { library: 'zkClient', fate: 'expired', losses: 2 },
      { fate: 'connected' },
    ]);
  });

  it('are dropped if there are too many, but not the one in trouble', () => {
    const healthy = Array.from({ length: 2 * MAX_SESSIONS }, (_, index) => established(6000, `0x2${index}`));
    const { sessions, dropped } = logsOf({ 'app.log': [silent(47_123), ...healthy].join('\n') }).clients;
    expect(sessions.length).toBeLessThanOrEqual(MAX_SESSIONS);
    expect([sessions[0]?.id, sessions.length + dropped]).toEqual(['0x1a', 2 * MAX_SESSIONS + 1]);
  });
});

describe('the scenario of a session', () => {
  const repeated = async (name: string) => {
    let text = '';
    const [session] = sessionsIn(recorded(name));
    const control = {
      signal: new AbortController().signal,
      onScenario: (written: string) => void (text = written),
    };
    return { ...(session && (await repeatSession(session, 'session.yaml', control))), text };
  };

  it.each([
    ['client-paused-kazoo', 'isolate: that process'],
    ['server-paused-curator', 'isolate: that process'],
    ['server-restarted-go', 'crash: all'],
    ['refused-java39', 'refuse: all'],
  ])('%s gives a simulated client the same fate, with %s', async (name, fault) => {
    expect(await repeated(name)).toMatchObject({
      runs: 5,
      alike: 5,
      text: expect.stringContaining(fault) as string,
    });
  });

  it('is refused if no fault can do what happened', async () => {
    await expect(repeated('wrong-password-java39')).rejects.toThrow('session.yaml is not written');
  });
});

it('a session whose id is first logged after a loss may be a new one', () => {
  const established =
    'Session establishment complete on server zk/10.0.0.1:2181, sessionid = 0x1a, negotiated timeout = 6000';
  const lost = 'Unable to read additional data from server sessionid 0x1a, likely server has closed socket';
  const doubts = [lost, 'org.apache.curator.ConnectionState - State change: SUSPENDED'].map(
    (first) => worstIn(first, established)?.loss?.doubt,
  );
  expect(doubts).toEqual([undefined, 'untold']);
});

it.each([
  [
    'closed',
    'a Java client that closes its session',
    'An exception was thrown while closing send thread for session 0x1a.',
    'EndOfStreamException: Unable to read additional data from server sessionid 0x1a, likely server has closed socket',
  ],
  [
    'connected',
    'a Go client whose id is hidden',
    'Connected to 10.0.0.1:2181',
    'Authenticated: id=72xxx, timeout=4000',
  ],
  ['disconnected', 'a traceback of kazoo', "ConnectionDropped: ('socket connection error: %s', 'EPIPE')", ''],
])('the session is %s for %s', (fate, _, ...lines) => expect(worstIn(...lines)?.fate).toBe(fate));
