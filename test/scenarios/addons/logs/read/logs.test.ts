import { describe, expect, it } from 'vitest';
import { logsOf } from '../logs-of.ts';
import { Anonymizer } from '../../../../../scenarios/addons/logs/read/anonymizer.ts';
import { MAX_FACTS } from '../../../../../scenarios/addons/logs/read/stream.ts';
import { essence, line, NOON, shifted, ZK1, ZK2, ZK3 } from './samples.ts';

const linesOf = (count: number, text: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => text(index)).join('');

describe('servers', () => {
  const expected = essence(logsOf({ ZK1, ZK2, ZK3 }));
  const middle = ZK1.indexOf('\n20', ZK1.length / 2);

  it.each<[string, Record<string, string>]>([
    ['follow each other in one file', { all: (ZK1 + ZK2 + ZK3).replaceAll(/myid:\d/g, 'myid:') }],
    ['are there twice', { ZK1, ZK2, ZK3, out: ZK1.slice(middle), twice: ZK2 + ZK2 }],
    ['are rotated', { 'zk.log': ZK1.slice(middle), 'zk.log.1': ZK1.slice(0, middle), ZK2, ZK3 }],
    ['differ in their time zones', { ZK1: shifted(ZK1, 7_200_000), ZK2, ZK3 }],
  ])('have the same facts if their logs %s', (_, texts) => expect(essence(logsOf(texts))).toEqual(expected));

  it.each([3400, -61_000, 7_200_700])('show by their votes that a clock is %i ms ahead', (ms) => {
    const [first, second = NaN, third] = logsOf({ ZK1, ZK2: shifted(ZK2, ms), ZK3 }).clockOffsets.values();
    expect([first, third]).toEqual([0, 0]);
    expect(Math.abs(second - ms)).toBeLessThan(100);
  });

  it.each([
    ['zk2.log.7.gz', '2'],
    ['node3/logs/zookeeper-2024-03-05.1.log', '3'],
    ['zookeeper-0.log zookeeper-2.log', '1 3'],
    ['a.log a.log.1 b.log', '1 1 2'],
  ])('that name no id in %s count as %s', (paths, sids) => {
    const { files } = logsOf(
      Object.fromEntries(paths.split(' ').map((path) => [path, line(0, 'LOOKING', '')])),
    );
    expect(files.flatMap((file) => file.sids).join(' ')).toBe(sids);
  });

  const exception = (text: string) => `Unexpected exception, exiting abnormally\n${text}`;

  it.each([
    exception('java.lang.RuntimeException: My id 42 not in the peer list'),
    exception('java.io.IOException: x\nCaused by: java.lang.RuntimeException: My id 42 not in the peer list'),
    exception('java.lang.IllegalArgumentException: No QuorumServer correspoding to myid 42'),
    exception('java.io.IOException: No QuorumServer corresponding to myid 42'),
    exception(
      'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: secure client address for this server (id = 42) in static config file is /0.0.0.0:2281',
    ),
    exception(
      'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: client address for this server (id = 42) in static config file is /0.0.0.0:2181',
    ),
    'PrepRequestProcessor (sid:42) started, reconfigEnabled=false',
    'Receive new notification message. My id = 42',
    'Sending new notification. My id =42 recipient=7 zxid=0x0 leader=7 config version = 0',
    'I am an observer: 42',
    'About to leave FLE instance: leader=7, zxid=0x0, my id=42, my state=FOLLOWING',
    'Sending Notification: 7 (n.leader), 0x0 (n.zxid), 0x1 (n.round), 7 (recipient), 42 (myid), 0x0 (n.peerEpoch)',
    'Listener thread started, myId: 42',
    'RecvWorker.finish called. sid: 7. myId: 42',
    'SendWorker thread started towards 7. myId: 42',
    'startConnection (myId:42 --> sid:7)',
    'Have larger server identifier, so keeping the connection: (myId:42 --> sid:7)',
    'Severe unrecoverable error, from thread : SyncThread:42',
    'Exception occurred from thread QuorumPeer[myid=42](plain=0.0.0.0:2181)(secure=disabled)',
    '42 setQuorumVerifier called with known or old config 7. Current version: 7',
    '42 Received version: 7 my version: 0',
  ])("take their id from their own message, not from the file's name: %j", (text) => {
    const log = line(0, text, '');
    const anonymizer = new Anonymizer();
    const copy = log.replace(/.+/g, (one) => anonymizer.anonymize(one));
    expect([log, copy].map((one) => logsOf({ 'zk2.log': one }).files[0]?.sids)).toEqual([[42], [42]]);
  });

  it("don't take the id 0 from a standalone server's threads", () => {
    const log = line(0, 'Severe unrecoverable error, from thread : SyncThread:0', '');
    expect(logsOf({ 'zk2.log': log }).files[0]?.sids).toEqual([2]);
  });

  it('have equal clocks although one gets the first txn of an epoch late, when it joins', () => {
    const joining = (sid: number, ms: number) =>
      line(ms, 'LOOKING', sid) + line(ms + 500, 'Got zxid 0x200000001 expected 0x1', sid);
    expect([...logsOf({ a: joining(1, 0), b: joining(2, 12_000) }).clockOffsets.values()]).toEqual([0, 0]);
  });

  it('show the clock of one that joins late by the answers to its vote', () => {
    const vote = (from: number, state: string) =>
      `Notification: my state:LOOKING; n.sid:${from}, n.state:${state}, n.leader:${from}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2`;
    const late =
      line(-5000, 'New election. My id = 2, proposed zxid=0x0', 2) +
      line(-5000, vote(2, 'LOOKING'), 2) +
      line(-4980, vote(1, 'LEADING'), 2) +
      line(-4000, 'Learner received UPTODATE message', 2);
    expect([...logsOf({ leader: line(10, vote(2, 'LOOKING')), late }).clockOffsets.values()]).toEqual([
      0, -5000,
    ]);
  });

  it('get no further one from a file that names none', () => {
    const { activity, files } = logsOf({ 'ticket-42/out': line(0, 'LOOKING', ''), ZK1, ZK2, ZK3 });
    expect([...activity.keys()]).toEqual([1, 2, 3]);
    expect(files[0]?.problem).toContain('does not say which server');
  });

  it('keep their stack traces apart in Docker Compose, where other containers are passed over', () => {
    const lost = (sid: number) => `zoo${sid} | ${line(sid, 'Exception when following the leader', '')}`;
    const log = `${lost(1)}${lost(2)}web | 2024-03-05 12:00:00 INFO Starting server\nzoo1 | java.io.EOFException\nzoo2 | java.net.SocketTimeoutException: Read timed out`;
    expect(logsOf({ log }).facts).toMatchObject([
      { sid: 1, how: 'closed' },
      { sid: 2, how: 'silent' },
    ]);
  });
});

describe('memory', () => {
  const expiry = (index: number) => line(index, `Expiring session 0x${index}, timeout of 6000ms exceeded`);

  it.each<[string, Record<string, string>]>([
    ['one file', { log: linesOf(500, expiry) }],
    ['two files that overlap', { a: linesOf(400, expiry), b: linesOf(300, (index) => expiry(index + 200)) }],
  ])('a flood in %s is counted, not kept', (_, texts) => {
    const { facts } = logsOf(texts);
    expect(facts.length).toBeLessThan(60);
    expect(facts.reduce((sum, { repeated }) => sum + (repeated?.count ?? 1), 0)).toBe(500);
  });

  it('of too many events the latest are kept, with the settings, and the file says so', () => {
    const log = line(0, 'tickTime set to 500') + line(1, 'LOOKING').repeat(MAX_FACTS) + line(2, 'LEADING');
    const { facts, files } = logsOf({ log });
    expect(facts).toMatchObject([{ value: 500 }, { at: NOON + 2 }]);
    expect(files[0]?.problem).toContain('only in its latest part');
  });
});
