import * as fc from 'fast-check';
import { generateDigest, standInFor } from '../../../../protocol/auth/digest-authentication-provider.ts';
import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../../../protocol/config.ts';
import { sid } from '../../../../protocol/ids.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { parseMyid, parseZooCfg } from '../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import type { Problem } from '../../../../scenarios/io/problem.ts';
import { FILE, HEAD, memoryFiles, planOf } from '../../../support/scenarios/scenario-text.ts';

const SAMPLE = `# one tick, in ms
tickTime=2000
initLimit=10
syncLimit=5
dataDir=/usr/local/zookeeper-3.4.13/zk
clientPort=2181
`;
const THREE = `${SAMPLE}server.1=master01:2888:3888
server.2=slave01:2888:3888
server.3=slave02:2888:3888
`;

function configOf(text: string) {
  const result = parseZooCfg(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.config;
}

function problemsOf(text: string): readonly Problem[] {
  const result = parseZooCfg(text);
  return result.ok ? [] : result.problems;
}

const warningsOf = (text: string) => parseZooCfg(text).warnings;

describe('a zoo.cfg', () => {
  it('becomes an ensemble, with ZooKeeper’s defaults for settings that it does not have', () => {
    expect(configOf(THREE)).toEqual({
      ...DEFAULT_CONFIG,
      tickTime: 2000,
      initLimit: 10,
      syncLimit: 5,
      connectToLearnerMasterLimit: 0,
      minSessionTimeout: 4000,
      maxSessionTimeout: 40_000,
      reconfigEnabled: false,
      localSessionsEnabled: false,
      localSessionsUpgradingEnabled: false,
      readOnlyModeEnabled: false,
      maxClientCnxns: 60,
      globalOutstandingLimit: 1000,
      snapCount: 100_000,
      commitLogCount: 500,
      snapshotSizeFactor: 0.33,
      preAllocSize: 67_108_864,
      txnLogSizeLimit: 0,
      snapSizeLimit: 4_294_967_296,
      trustEmptySnapshot: false,
      snapRetainCount: 3,
      purgeInterval: 0,
      maxBatchSize: 1000,
      flushDelay: 0,
      maxWriteQueuePollTime: 0,
      minNotificationInterval: 200,
      maxNotificationInterval: 60_000,
      cnxTimeout: 5000,
      leaderConnectDelayDuringRetryMs: 100,
      observerElectionDelayMs: 200,
      skipACL: false,
      superDigest: '',
      extendedTypesEnabled: false,
      enforceQuota: false,
      containerCheckIntervalMs: 60_000,
      containerMaxPerMinute: 10_000,
      initialCounter: 0,
      juteMaxBuffer: 1_048_575,
      servers: [
        [1, 'master01'],
        [2, 'slave01'],
        [3, 'slave02'],
      ].map(([id, host]) => ({
        sid: id,
        host,
        quorumPort: 2888,
        electionPort: 3888,
        clientPort: 2181,
        learnerType: 'PARTICIPANT',
      })),
    });
    expect(warningsOf(THREE)).toEqual([]);
  });

  it('has a tickTime of 3000 ms by default', () => {
    expect(configOf(THREE.replace('tickTime=2000\n', '')).tickTime).toBe(3000);
  });

  it('is parsed as Java parses properties, with separators, comments, continuation lines, escapes and Windows line ends', () => {
    const text = [
      '! another comment \\',
      'tickTime : 1000',
      'initLimit 7',
      '  syncLimit\t=\t3',
      'dataDir=C:\\\\zk',
      'client\\u0050ort=21\\',
      '   81',
      'server.1 a:1:\\',
      '  # b is no comment here \\',
      '2',
    ].join('\r\n');
    expect(problemsOf(text)).toMatchObject([{ line: 9, column: 3 }]);
    const good = text.replace('  # b is no comment here \\\r\n', '');
    expect(configOf(good)).toMatchObject({
      tickTime: 1000,
      initLimit: 7,
      syncLimit: 3,
      servers: [{ host: 'a', quorumPort: 1, electionPort: 2, clientPort: 2181 }],
    });
  });

  it.each([
    ['server.4=h:1:2:observer', { learnerType: 'OBSERVER', clientPort: 2181 }],
    ['server.4=h:1:2:PARTICIPANT;2182', { learnerType: 'PARTICIPANT', clientPort: 2182 }],
    ['server.4=h:1:2;0.0.0.0:2183', { clientPort: 2183 }],
    ['server.4=h:1:2;', { clientPort: 2181 }],
    ['server.4=:1:2', { host: 'localhost' }],
    ['server.4=[2001:db8::1]:1:2;[::]:2185', { host: '2001:db8::1', quorumPort: 1, clientPort: 2185 }],
    ['server.04=h:+1:2', { sid: 4, quorumPort: 1 }],
  ])('accepts %s', (line, server) => {
    expect(configOf(`${THREE}${line}`).servers[3]).toMatchObject(server);
  });

  it.each([
    ['server.2=slave01:2888', 22, 'server.2` has no election port', 'server.2=slave01:2888:3888'],
    ['server.2=slave01', 17, 'no quorum port and no election port', 'server.2=slave01:2888:3888'],
    ['server.2=slave01::3888', 18, '`` is not a valid quorum port', undefined],
    ['server.2=', 10, 'is empty', undefined],
    ['server.2=slave01:2888:3888:voter', 28, '`voter` is not a role', undefined],
    ['server.2=slave01:2888:3888:obsrver', 28, '`obsrver` is not a role', 'observer'],
    ['server.2=slave01:2888:3888:observer:x', 10, "can't read", undefined],
    ['server.2=slave01:2888:3888x', 23, '`3888x` is not a valid election port', undefined],
    ['server.2=slave01:2888:3888 ', 27, 'does not trim', '3888'],
    ['server.2=slave01:70000:3888', 18, '`70000` is not a valid quorum port', undefined],
    ['server.2=slave01:2888:2888', 23, 'same quorum and election port', undefined],
    ['server.two=slave01:2888:3888', 1, '`server.two` names no server', undefined],
    ['server.2=a:1:2|b:1:2', 15, 'has several addresses', undefined],
    ['server.2=slave01:2888:3888;2184;2281', 10, "can't read", undefined],
    ['server.2=slave01:2888:3888;x', 28, '`x` is not a valid client port', undefined],
    ['server.2=slave01:2888:3888;1;2;3', 10, "can't read", undefined],
  ])('is refused at the right place for %s', (line, column, message, suggestion) => {
    const [problem, ...more] = problemsOf(THREE.replace('server.2=slave01:2888:3888', line));
    expect(more).toEqual([]);
    expect(problem).toMatchObject({ line: 8, column });
    expect(problem?.message).toContain(message);
    expect(problem?.expected).not.toBe('');
    expect(problem?.suggestion).toBe(suggestion);
  });

  it.each([
    ['two servers at one address', THREE.replace('slave02', 'slave01'), 9, 1, 'listens at slave01:2888'],
    ['no dataDir', THREE.replace(/dataDir.*\n/, ''), 1, 1, 'dataDir is not set'],
    ['no initLimit', THREE.replace('initLimit=10\n', ''), 1, 1, 'initLimit is not set'],
    ['a syncLimit of zero', THREE.replace('syncLimit=5', 'syncLimit=0'), 4, 11, 'syncLimit is `0`'],
    ['a tick with a unit', THREE.replace('=2000', '=2s'), 2, 10, 'tickTime is `2s`'],
    [
      'a minimum above the maximum',
      `${THREE}minSessionTimeout=50000`,
      10,
      1,
      'above maxSessionTimeout (40000)',
    ],
    ['another election algorithm', `${THREE}electionAlg=0`, 10, 13, 'electionAlg'],
    ['a bad boolean', `${THREE}standaloneEnabled=yes`, 10, 19, '`yes` is not a boolean'],
    ['a dynamic file that is missing', `${SAMPLE}dynamicConfigFile=x`, 7, 1, "can't read the dynamic"],
    ['servers in both files', `${THREE}dynamicConfigFile=x`, 8, 1, 'may not be here'],
    [
      'an address without a port',
      `${SAMPLE.replace('clientPort=2181', 'clientPortAddress=h')}server.1=h:1:2`,
      6,
      1,
      'clientPort is not set',
    ],
    ['no server at all', `${SAMPLE}standaloneEnabled=false`, 1, 1, 'there is no server'],
    ['only observers', `${SAMPLE}server.1=a:1:2:observer`, 7, 1, 'observers without participants'],
    ['an observer of one', `${SAMPLE}server.1=a:1:2\nserver.2=b:1:2:observer`, 7, 1, 'one participant'],
    ['a malformed escape', `${THREE}x=\\u00g0`, 10, 3, 'malformed escape'],
  ])('is refused for %s', (_, text, line, column, message) => {
    const problem = problemsOf(text).find((candidate) => candidate.message.includes(message));
    expect(problem).toMatchObject({ line, column });
  });

  it('is refused with a list of every problem', () => {
    const text = THREE.replace('syncLimit=5', 'syncLimit=x').replace(':3888\nserver.3', '\nserver.3');
    expect(problemsOf(text).map((problem) => problem.line)).toEqual([4, 8]);
  });

  it.each([
    ['tickTme=2000', 'tickTime'],
    ['sever.4=h:1:2', 'server.4'],
    ['server4=h:1:2', 'server.4'],
    ['synclimit=5', 'syncLimit'],
    ['zookeeper.skipACL=yes', 'skipACL'],
  ])('causes a warning for %s, which ZooKeeper ignores silently', (line, meant) => {
    expect(warningsOf(`${THREE}${line}`)).toMatchObject([{ line: 10, column: 1, suggestion: meant }]);
  });

  it('causes a warning for an unknown key that resembles no setting', () => {
    expect(warningsOf(`${THREE}my.own.switch=on`)).toMatchObject([
      { line: 10, message: '`my.own.switch` has no effect in the simulation: it is not a known setting' },
    ]);
  });

  it('uses the last of several equal keys, with a warning', () => {
    expect(configOf(`${THREE}syncLimit=8`).syncLimit).toBe(8);
    expect(warningsOf(`${THREE}syncLimit=8`)).toMatchObject([{ line: 10 }]);
  });

  it.each([
    ['snapCount=1', { snapCount: 2 }],
    ['snapCount=many', { snapCount: 100_000 }],
    ['skipACL=yes', { skipACL: true }],
    [
      'DigestAuthenticationProvider.superDigest=super:hash',
      { superDigest: generateDigest(standInFor('super:hash')) },
    ],
    ['commitLogCount=10', { commitLogCount: 500 }],
    ['snapshotSizeFactor=2', { snapshotSizeFactor: 0.33 }],
    ['snapshotSizeFactor=-1', { snapshotSizeFactor: -1 }],
    ['preAllocSize=1024', { preAllocSize: 2 ** 20 }],
    ['preAllocSize=-1', { preAllocSize: 0 }],
    ['preAllocSize=64M', { preAllocSize: 2 ** 26 }],
    ['txnLogSizeLimitInKb=2', { txnLogSizeLimit: 2048 }],
    ['txnLogSizeLimitInKb=-1', { txnLogSizeLimit: 0 }],
    ['snapSizeLimitInKb=2', { snapSizeLimit: 2048 }],
    // Unlike 0, this turns the limit off in every release (ZABSIM-28).
    ['snapSizeLimitInKb=-1', { snapSizeLimit: 2 ** 50 }],
    ['snapshot.trust.empty=True', { trustEmptySnapshot: true }],
    ['snapshot.trust.empty=yes', { trustEmptySnapshot: false }],
    ['autopurge.snapRetainCount=1', { snapRetainCount: 3 }],
    ['autopurge.snapRetainCount=5', { snapRetainCount: 5 }],
    ['autopurge.purgeInterval=24', { purgeInterval: 86_400_000 }],
    ['autopurge.purgeInterval=-1', { purgeInterval: 0 }],
    ['globalOutstandingLimit=10', { globalOutstandingLimit: 10 }],
    ['flushDelay=20', { flushDelay: 20, maxWriteQueuePollTime: 6 }],
    ['flushDelay=20\nmaxWriteQueuePollTime=10', { flushDelay: 20, maxWriteQueuePollTime: 10 }],
    ['connectToLearnerMasterLimit=2', { connectToLearnerMasterLimit: 2 }],
    ['maxSessionTimeout=90000', { maxSessionTimeout: 90_000 }],
    ['testingonly.initialZxid=4294967290', { initialCounter: 4_294_967_290 }],
    ['minSessionTimeout=-1', { minSessionTimeout: 4000 }],
    ['maxClientCnxns=-1', { maxClientCnxns: 0 }],
    ['maxBatchSize=0', { maxBatchSize: 2_147_483_647 }],
    ['skipACL=true', { skipACL: false }],
  ])('treats %s as ZooKeeper does', (line, expected) => {
    expect(configOf(`${THREE}${line}`)).toMatchObject(expected);
  });

  it.each([
    ['snapCount=1', 'snapCount=1 counts as 2'],
    ['snapCount=many', 'snapCount=many counts as 100000'],
    ['preAllocSize=64M', 'preAllocSize=64M counts as 65536: ZooKeeper takes no units here'],
    ['skipACL=true', 'skipACL=true has no effect'],
    ['snapshotSizeFactor=2', 'snapshotSizeFactor=2 counts as 0.33'],
    [
      'DigestAuthenticationProvider.superDigest=me',
      'DigestAuthenticationProvider.superDigest=(hidden) has no effect',
    ],
  ])('causes a warning that says how ZooKeeper understands %s', (line, message) => {
    expect(warningsOf(`${THREE}${line}`)).toMatchObject([{ line: 10, message }]);
  });

  it.each(['flushDelay=-1', 'txnLogSizeLimitInKb=-1', 'maxBatchSize=0', 'minSessionTimeout=-1'])(
    'causes no warning for %s, which ZooKeeper documents or takes for 0',
    (line) => {
      expect(warningsOf(`${THREE}${line}`)).toEqual([]);
    },
  );

  it.each([
    ['maxClientCnxns=many', 'a whole number, such as `maxClientCnxns=60`'],
    ['autopurge.purgeInterval=daily', 'a number of hours, such as `autopurge.purgeInterval=1`'],
    ['cnxTimeout=5s', 'milliseconds, such as `cnxTimeout=5000`'],
    ['reconfigEnabled=yes', '`true` or `false`'],
  ])('is refused for %s, with which a server does not start', (line, expected) => {
    expect(problemsOf(`${THREE}${line}`)).toMatchObject([{ line: 10, expected }]);
  });

  it('takes the last of two lines for the same server, with a warning', () => {
    const text = `${THREE}server.1=other:2888:3888`;
    expect(configOf(text).servers.find((server) => server.sid === 1)).toMatchObject({ host: 'other' });
    expect(warningsOf(text)).toMatchObject([{ line: 7 }]);
  });

  it('without servers is a single one, which needs no limits', () => {
    const text = 'dataDir=/zk\nclientPort=2181\n';
    expect(configOf(text).servers).toMatchObject([{ sid: 1, host: 'localhost', clientPort: 2181 }]);
    expect(warningsOf(text)).toEqual([]);
  });

  it('has the clientPort of one server, so others on the same machine get the next ports', () => {
    const text = THREE.replace(/(master|slave)0\d:2888:3888/g, () => '127.0.0.1:2888:3888')
      .replace('server.2=127.0.0.1:2888:3888', 'server.2=127.0.0.1:2889:3889')
      .replace('server.3=127.0.0.1:2888:3888', 'server.3=127.0.0.1:2890:3890');
    expect(configOf(text).servers.map(({ clientPort }) => clientPort)).toEqual([2181, 2182, 2183]);
  });

  it('names a key that was meant by another one, at its place', () => {
    const [problem] = problemsOf(THREE.replace('initLimit', 'initlimit'));
    expect(problem).toMatchObject({ line: 3, suggestion: 'initLimit' });
  });

  it.each([
    ['tickTime=2000 # ms', 'a comment needs a line of its own'],
    ['tickTime="2000"', 'the quotes are a part of the value'],
    ['tickTime=2000\u00a0', 'U+00A0'],
    ['tickTime={{ tick }}', 'a template that nobody has filled in'],
    ['autopurge.purgeInterval=4h', 'ZooKeeper takes no units here'],
  ])('names the cause for %j', (line, cause) => {
    const [problem] = problemsOf(`${THREE.replace('tickTime=2000\n', '')}${line}\n`);
    expect(problem?.message).toContain(cause);
  });

  it('with a byte order mark before a setting says that ZooKeeper does not see it', () => {
    const text = `\ufeff${THREE.slice(THREE.indexOf('tickTime'))}`;
    expect(configOf(text).tickTime).toBe(3000);
    expect(warningsOf(text)[0]?.message).toContain('does not see `tickTime`');
    expect(warningsOf(`\ufeff${THREE}`)).toEqual([]);
  });

  it('lets clients connect to the secure client port if there is no other', () => {
    const config = configOf(THREE.replace('clientPort', 'secureClientPort'));
    expect(config.servers.map(({ clientPort }) => clientPort)).toEqual([2181, 2181, 2181]);
  });

  it('causes warnings for an even number of participants and for servers without a client port', () => {
    const text = `${THREE}server.4=h:1:2`.replace('clientPort=2181\n', '');
    expect(warningsOf(text).map((warning) => warning.message)).toEqual([
      '4 participants tolerate one failure, as 3 do',
      ...[1, 2, 3, 4].map(
        (id) => expect.stringContaining(`server ${String(id)} has no client port`) as string,
      ),
    ]);
  });
});

describe('groups and weights', () => {
  it('make quorums hierarchical', () => {
    const config = configOf(`${THREE}group.1=1:2\ngroup.2=3\nweight.1=2\n`);
    expect(config.groups).toEqual(
      new Map([
        [1, [1, 2]],
        [2, [3]],
      ]),
    );
    expect(config.weights).toEqual(new Map([[1, 2]]));
  });

  it('may end with a colon, as in Java', () => {
    expect(configOf(`${THREE}group.1=1:2:3:`).groups).toEqual(new Map([[1, [1, 2, 3]]]));
  });

  it.each([
    ['group.1=1:2', 9, 1, 'server 3 is not in a group'],
    ['weight.1=1', 7, 1, 'server 1 is not in a group'],
    ['group.1=1:2:3\ngroup.2=3', 11, 9, 'multiple groups'],
    ['group.1=1:2:3:9', 10, 9, 'not a participant'],
    ['group.1=1:2: 3', 10, 13, 'is not the number of a server'],
    ['group.1=1:2:3\nweight.1=x', 11, 10, 'is not a weight'],
    ['group=1:2:3', 10, 1, 'has no number'],
  ])('are refused: %s', (lines, line, column, message) => {
    const problem = problemsOf(`${THREE}${lines}`).find((candidate) => candidate.message.includes(message));
    expect(problem).toMatchObject({ line, column });
  });
});

describe('a myid file', () => {
  const sids = [sid(1), sid(2), sid(3)];

  it.each(['2', '2\n', '2\r\nwhatever', '+2', '02'])('with %j names server 2', (text) => {
    expect(parseMyid(text, sids)).toEqual({ ok: true, sid: 2 });
  });

  it.each([
    ['', 'empty', undefined],
    ['\n2', 'empty', undefined],
    ['two', 'not a number', undefined],
    ['2 ', 'does not trim', '2'],
    ['7', 'not in the zoo.cfg', undefined],
  ])('with %j is refused', (text, message, suggestion) => {
    const result = parseMyid(text, sids);
    expect(result.ok ? undefined : result.problem).toMatchObject({
      line: 1,
      column: 1,
      expected: "one of the zoo.cfg's server numbers: 1, 2, 3",
    });
    expect(result.ok ? '' : result.problem.message).toContain(message);
    expect(result.ok ? undefined : result.problem.suggestion).toBe(suggestion);
  });
});

describe('any text', () => {
  it('gives a configuration or problems with a place, but never an exception', async () => {
    const line = fc.oneof(
      fc.string(),
      fc.constantFrom(
        ...THREE.split('\n'),
        'group.1=1:2:3',
        'weight.1=0',
        'server.1=a:b:c;;|',
        '\\',
        'x=\\u12',
      ),
    );
    await fc.assert(
      fc.property(fc.array(line), fc.constantFrom('\n', '\r\n', '\\\n'), (lines, end) => {
        const result = parseZooCfg(lines.join(end));
        for (const { line: row, column } of result.ok ? result.warnings : result.problems) {
          expect(row).toBeGreaterThan(0);
          expect(row).toBeLessThanOrEqual(Math.max(1, lines.join(end).split(/\r\n|\r|\n/).length));
          expect(column).toBeGreaterThan(0);
        }
      }),
    );
  });
});

describe('one zoo.cfg for each server', () => {
  const fileOf = (index: number, change: readonly [string, string] = ['', '']): string =>
    THREE.replaceAll(/(master|slave)0\d:2888:3888/g, '127.0.0.1:PORTS')
      .replace('PORTS', '2888:3888')
      .replace('PORTS', '2889:3889')
      .replace('PORTS', '2890:3890')
      .replace('2181', String(2181 + index))
      .replace(...change);
  const text = HEAD.replace('servers: [zk1, zk2, zk3]', 'config: [a.cfg, b.cfg, c.cfg]');
  const files = { 'a.cfg': fileOf(0), 'b.cfg': fileOf(5), 'c.cfg': fileOf(9) };

  it('gives each its own client port', () => {
    expect(planOf(text, files).ensemble.servers.map(({ clientPort }) => clientPort)).toEqual([
      2181, 2186, 2190,
    ]);
  });

  it.each([
    [['initLimit=10', 'initLimit=5'], 'initLimit is 5 here and 10 in a.cfg'],
    [['127.0.0.1:2890', 'other:2890'], 'server.3 is other:2890:3890 here and 127.0.0.1:2890:3890 in a.cfg'],
  ] as const)('causes a warning if they differ: %o', (change, message) => {
    const loaded = loadText(FILE, text, memoryFiles({ ...files, 'b.cfg': fileOf(5, change) }));
    expect(loaded.warnings?.map((warning) => `${warning.file}: ${warning.message}`).join()).toContain(
      `b.cfg: ${message}`,
    );
  });
});

describe('a zoo.cfg that ZooKeeper accepts', () => {
  const servers = (...sids: number[]): string =>
    sids.map((id) => `server.${id}=zk${id}:2888:3888\n`).join('');

  it.each([
    [
      'six participants',
      `${SAMPLE}${servers(1, 2, 3, 4, 5, 6)}`,
      '6 participants tolerate 2 failures, as 5 do',
    ],
    [
      'a placeholder as a host',
      `${SAMPLE}${servers(1, 2)}server.3=$THIRD:2888:3888`,
      '`$THIRD` will not resolve',
    ],
    [
      'a group in which only an observer has weight',
      `${SAMPLE}${servers(1, 2, 3)}server.4=zk4:2888:3888:observer\ngroup.1=1:2\ngroup.2=3:4\nweight.3=0\nweight.4=1`,
      'no quorum is possible with these groups and weights',
    ],
  ])('causes a warning for %s', (_, text, words) => {
    expect(problemsOf(text)).toEqual([]);
    expect(warningsOf(text).map(({ message }) => message)).toContainEqual(expect.stringContaining(words));
  });

  it('may have comments in any script', () => {
    expect(parseZooCfg(`# 三台服务器\n${THREE}# три сервера\n`)).toMatchObject({
      config: configOf(THREE),
      warnings: [],
    });
  });

  it('causes no warning if it is the file of one server, and each line has a client port of its own', () => {
    const lines = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;218${id}\n`);
    expect(parseZooCfg(`${SAMPLE}${lines.join('')}`)).toMatchObject({ ok: true, warnings: [] });
  });
});
