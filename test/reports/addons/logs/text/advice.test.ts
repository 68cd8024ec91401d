import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { incidentJson } from '../../../../../reports/addons/logs/logs-json.ts';
import { pageOf } from '../../../../../reports/addons/logs/logs-page.ts';
import { PLAIN } from '../../../../../reports/text/layout/colours.ts';
import { answerLines } from '../../../../../reports/addons/logs/text/text.ts';
import { timelineOf } from '../../../../../reports/addons/logs/text/timeline.ts';
import { FAILURE_IDS, adviceOn } from '../../../../../scenarios/addons/logs/clients/failures.ts';
import { incidentOf } from '../../../../../scenarios/addons/logs/diagnose/diagnose.ts';
import type { Analysis } from '../../../../../scenarios/addons/logs/incident.ts';
import { logsOf } from '../../../../scenarios/addons/logs/logs-of.ts';
import { fitted } from '../../../../../scenarios/addons/logs/symptoms/advice.ts';
import { ROWS } from '../../../../../scenarios/addons/logs/symptoms/table.ts';
import { traceOf } from '../../../../../scenarios/addons/logs/trace/trace.ts';
import { line, NOON, timeText } from '../../../../scenarios/addons/logs/read/samples.ts';
import { EXAMPLES } from '../../../../scenarios/addons/logs/symptoms/examples.ts';
import { HAS_SHARED, SHARED } from '../../../../tools/projects.ts';

function analyze(log: string, release?: string): Analysis {
  const logs = logsOf({ log });
  return { logs, incident: incidentOf(logs, undefined, release) };
}
const linesOf = (analysis: Analysis, verbose = false) =>
  answerLines(analysis, { columns: 5000, palette: PLAIN, verbose });
const textOf = (log: string, release?: string) => linesOf(analyze(log, release)).join('\n');
const headlineOf = (log: string, release?: string) => linesOf(analyze(log, release))[0];

const version = (release: string, ms = 0, myid = 1) =>
  line(ms, `Server environment:zookeeper.version=${release}-1, built on`, myid);
const example = (id: string, ms = 10) => line(ms, EXAMPLES[id] ?? id);
const exit = (error: string, ms = 900) =>
  line(ms, `Unexpected exception, exiting abnormally\njava.io.IOException: ${error}`);
const IN_STANDALONE = '\tat org.apache.zookeeper.server.ZooKeeperServerMain.main(Z)\n';
const standaloneStart = (ms: number) =>
  line(ms, 'Reading configuration from: zoo.cfg') +
  line(ms + 1, 'Starting server') +
  line(ms + 5, 'binding to port 0.0.0.0/0.0.0.0:2181');
const NO_SNAPSHOT = 'No snapshot found, but there are log entries. Something is broken!';

it("the list of symptoms doesn't repeat the one that the headline describes", () => {
  const logs = Object.values(EXAMPLES).flatMap((text) => [
    line(10, text),
    line(0, 'LOOKING') + line(10, text) + line(9000, 'Notification time out: 6400'),
  ]);
  const repeated = logs.flatMap((log) => {
    const analysis = analyze(log);
    const { id = '', predicate = '' } = analysis.incident.symptoms[0] ?? {};
    const [headline = '', ...rest] = linesOf(analysis);
    const listed = rest.find((text) => /^(Symptoms|Harmless) /.test(text));
    return predicate !== '' && headline.includes(predicate) && listed?.includes(`1 ${predicate}.`) ? id : [];
  });
  expect(repeated).toEqual([]);
});

it('a single entry gets the advice on its symptom, which the manual therefore leaves out', () => {
  const unadvised = ROWS.filter(({ id }) => {
    const analysis = analyze(EXAMPLES[id] ?? '');
    const advice = analysis.incident.symptoms[0]?.advice ?? '';
    return advice === '' || !linesOf(analysis).join('\n').includes(advice);
  });
  expect(unadvised.map(({ id }) => id)).toEqual([]);
});

it('a known defect is described in the text and the advice of the JSON, and once in the report', () => {
  const log =
    line(0, 'LEADING') +
    line(20, "Couldn't bind to zk1/<unresolved>:2888\njava.net.SocketException: Unresolved address");
  const analysis = analyze(log, '3.8.3');
  const {
    text,
    advice,
    description = 'no description',
  } = analysis.incident.findings.find(({ issue }) => issue !== undefined) ?? {};
  expect(advice).toContain(description);
  expect(incidentJson(analysis)).toHaveProperty(
    'findings',
    expect.arrayContaining([expect.objectContaining({ text: `${text} ${description}`, advice })]),
  );
  expect(linesOf(analysis, true).join('\n').split(description)).toHaveLength(2);
});

describe('advice', () => {
  it.each([
    ['noSnapshot', '3.5.5', /run 3\.5\.7 or later, and only there set/, /since 3\.5\.6/],
    ['noSnapshot', '3.5.6', /^.*Do not set snapshot\.trust\.empty on 3\.5\.6.*3644/, /3056: set/],
    ['noSnapshot', '3.5.7', /Copy its data folders first.*3056: set snapshot\.trust\.empty=true/, /3644/],
    ['trustedEmpty', '3.5.6', /^.*3\.5\.6 starts empty.*stop it/, /harmless|Remove the setting/],
    ['trustedEmpty', '3.8.4', /Remove the setting/, /3644/],
    ['diskFull', '3.5.10', /copy the data folders first.*3231/, /leader/],
    ['diskFull', '3.6.0', /delete no log\.\* or snapshot\.\* by hand/, /3231/],
    ['damagedLog', '3.4.12', /zkTxnLogToolkit\.sh \(since 3\.4\.13/, /header/],
    ['damagedLog', '3.8.4', /zkTxnLogToolkit\.sh shows.*only the checksum/, /since 3/],
    ['badLogHeader', '3.8.4', /^.*header of a transaction log is damaged/, /shows the damaged record/],
    ['cannotLoad', '3.8.4', /Zabsim cannot tell why.*delete nothing/, /move all files/],
    ['foldersMixed', '3.4.12', /one folder.*remove the setting dataLogDir/, /wrong folders/],
    ['noDataDir', '3.8.4', /initialize\.sh only for a server that never had data/, /or run zkServer/],
    ['noPing', '3.6.0', /^.*did not answer its ping[^]*3758/, /cannot tell/],
  ])('on %s fits the release %s, whether it is logged or given', (id, release, said, unsaid) => {
    for (const text of [textOf(version(release) + example(id)), textOf(example(id), release)]) {
      expect(text).toMatch(said);
      expect(text).not.toMatch(unsaid);
    }
  });

  it.each([
    ['no release is known', ''],
    ['only another server has logged its release', version('3.8.4', 0, 2)],
    ['the server was upgraded to 3.5.6', version('3.4.14') + version('3.5.6', 5)],
  ])('warns of snapshot.trust.empty if %s', (_, before) =>
    expect(textOf(before + example('noSnapshot'))).toContain('Do not set snapshot.trust.empty on 3.5.6'),
  );

  it('has its warning in the headline of an outage too', () => {
    const before = standaloneStart(0) + line(60_000, 'Creating new log file: log.5');
    const upgrade = standaloneStart(120_000) + version('3.5.6', 120_010) + exit(NO_SNAPSHOT, 121_000);
    expect(headlineOf(before + upgrade)).toMatch(/^1 outage.*3644/);
  });

  it('is the same in the text, the verbose text, the page and the JSON object', () => {
    const analysis = analyze(version('3.5.6') + exit(NO_SNAPSHOT) + IN_STANDALONE);
    const advice = analysis.incident.symptoms[0]?.advice ?? '';
    expect(advice).toMatch(/^Do not set.*only copy/);
    const outputs = [linesOf(analysis), linesOf(analysis, true), pageOf(analysis, traceOf(analysis))];
    for (const output of outputs) expect(JSON.stringify(output)).toContain(advice);
    expect(incidentJson(analysis)).toMatchObject({ symptoms: [{ advice }], findings: [{ advice }] });
  });

  it('leaves no braces, and has only conditions that can hold', () => {
    const texts = ROWS.map(({ advice, warning = '' }) => warning + advice);
    expect(texts.join().replace(/\{(?:ensemble|standalone|[\d.]*\.\.[\d.]*):[^{}]+\}/g, '')).not.toMatch(
      /[{}]/,
    );
    expect(FAILURE_IDS.map((id) => adviceOn(id, { library: 'go' })).join()).not.toMatch(/[{}]/);
  });

  it('sends no standalone server to a leader for its data', () => {
    const rows = ROWS.filter(({ cause }) => cause === 'damagedData');
    expect(rows.map(({ advice }) => fitted(advice, { kinds: ['standalone'] })).join()).not.toMatch(/leader/);
  });

  it('stands once for several servers', () => {
    const fsync = (myid: number) =>
      line(myid, 'fsync-ing the write ahead log in SyncThread:1 took 3000ms which', myid);
    expect(textOf(fsync(1) + fsync(2)).match(/a disk that nothing else uses/g)).toHaveLength(1);
  });
});

describe('a standalone server', () => {
  it.each([
    ['its stack trace', exit('CRC check failed') + IN_STANDALONE],
    ['its start', standaloneStart(0) + exit('CRC check failed')],
  ])('is known by %s, and gets no sentence about an ensemble', (_, log) => {
    expect(headlineOf(log)).toBe(
      'Server 1 was unable to load its database, because its transaction log is damaged.',
    );
    expect(textOf(log)).toMatch(/only copy of its data/);
    expect(textOf(log)).not.toMatch(/leader|quorum|ensemble|servers/);
  });

  it('does not end its outage with a start that fails after it has opened its port', () => {
    const full =
      'Severe unrecoverable error, from thread : SyncThread:0\njava.io.IOException: No space left on device';
    const log =
      standaloneStart(0) +
      line(60_000, full) +
      standaloneStart(70_000) +
      exit('CRC check failed', 71_000) +
      standaloneStart(90_000);
    expect(analyze(log).incident.outages).toMatchObject([{ from: NOON + 60_000, to: NOON + 90_005 }]);
    expect(textOf(log)).not.toMatch(/leader|quorum/);
  });
});

describe('a leader that cannot resolve its own name', () => {
  const unbound = line(
    3,
    "Couldn't bind to zk1/<unresolved>:2888\njava.net.SocketException: Unresolved address",
  );
  const log = line(0, 'LEADING') + unbound;

  it.each([
    [undefined, ['ZOOKEEPER-4728']],
    ['3.8.3', ['ZOOKEEPER-4728']],
    ['3.8.4', []],
  ])('has on the release %s the defects %j, also without the line of its role', (release, issues) => {
    for (const text of [log, unbound])
      expect(analyze(text, release).incident.findings.flatMap(({ issue }) => issue ?? [])).toEqual(issues);
  });

  it('has the defect in the headline, and is asked for its release', () =>
    expect(textOf(log)).toMatch(/^.*could not lead.*ZOOKEEPER-4728[^]*3\.8\.4 and 3\.9\.2.*--release/));

  it('does not end as the leader', () => {
    const states = traceOf(analyze(log)).records.flatMap(({ event }) =>
      event.type === 'state' ? [event.to] : [],
    );
    expect(states).toEqual(['LEADING', 'LOOKING']);
  });
});

describe('the answer', () => {
  it('repeats neither its headline nor an exit', () => {
    const text = textOf(example('commitOutOfOrder') + line(11, 'Exiting JVM with code 12'));
    expect(text.match(/exited/g)).toHaveLength(1);
  });

  it('has a timeline of two rows only if it is verbose', () => {
    const analysis = analyze(line(0, 'LOOKING') + line(5000, 'FOLLOWING'));
    const rows = [false, true].map((whole) => timelineOf(analysis, traceOf(analysis), whole).rows.length);
    expect(rows).toEqual([0, 2]);
  });

  it('does not deny the time of a line whose layout it cannot read', () =>
    expect(
      textOf(
        `2024-03-05 12:00:00,000 [myid:] -ERROR [main:ZooKeeperServerMain@66] -${EXAMPLES.foldersMixed}`,
      ),
    ).not.toMatch(/No line .* has a time/));

  it.each([
    ['an error of a server', line(0, 'Odd thing').replace('INFO ', 'ERROR'), '"Odd thing"'],
    [
      'a warning beside an effect',
      line(0, 'Odd thing').replace('INFO ', 'WARN ') + example('noVotes').replace('3200', '400'),
      '"Odd thing"',
    ],
    [
      'a warning of a client',
      '2024-03-05 12:00:00,000 WARN org.apache.zookeeper.ClientCnxn - Odd thing',
      'Odd thing"',
    ],
    [
      'a loss without a reason',
      'ConnectionStateManager State change: SUSPENDED',
      '"State change: SUSPENDED"',
    ],
  ])('quotes %s that it cannot explain', (_, log, quote) => expect(textOf(log)).toContain(quote));

  it.each([
    line(0, 'Odd thing'),
    line(0, 'Odd thing').replace('INFO ', 'ERROR'),
    'ConnectionStateManager State change: SUSPENDED',
  ])('says that Zabsim cannot tell what %j means', (log) =>
    expect(headlineOf(log)).toMatch(/(?:Zabsim|it) cannot tell/),
  );
});

it('a standalone server that only its stack trace shows needs no id', () => {
  const log = (version('3.5.6') + exit(NO_SNAPSHOT) + IN_STANDALONE).replaceAll('[myid:1]', '[myid:]');
  expect(textOf(log)).toContain('of a standalone server');
  expect(textOf(log)).not.toContain('which server');
});

describe('the lines of a client', () => {
  const at = (ms: number, text: string) => `${timeText(NOON + ms)} INFO ${text}\n`;
  const accepted = (ms: number) =>
    at(
      ms,
      'Session establishment complete on server a/192.0.2.1:2181, sessionid = 0x1a, negotiated timeout = 6000',
    );
  const closed = (ms: number, id = '0x1a') =>
    at(ms, `Unable to read additional data from server sessionid ${id}, likely server has closed socket`);
  const opens = (ms: number, server: string) => at(ms, `Opening socket connection to server ${server}:2181`);
  const refused = (ms: number, server: string) =>
    at(ms, `Socket error occurred: ${server}:2181: Connection refused`);
  const asks = (timeout: number) =>
    at(0, `Initiating client connection, connectString=a:2181 sessionTimeout=${timeout}`);
  const unresolved = (name: string) =>
    at(
      1,
      `Session 0x0 for server ${name}/<unresolved>:2181, unexpected error\njava.nio.channels.UnresolvedAddressException`,
    );
  const release = (text: string) => at(0, `Client environment:zookeeper.version=${text}-1`);
  const timedOut =
    opens(1, 'a') + at(40, 'Client session timed out, have not heard from server in 30ms for sessionid 0x0');
  const kazoo = (ms: number, server: string, error: string) =>
    at(ms, `kazoo.client Connecting to ${server}:2181, use_ssl: False`) +
    at(ms + 5, `Connection dropped: socket connection ${error}`);

  it.each([
    [/3 ms after .* rejects a request/, closed(0) + accepted(900) + closed(903)],
    [/refused .* probably no quorum/, refused(0, 'a') + opens(500, 'b') + closed(505, '0x0')],
    [/probably no quorum/, opens(0, 'a') + closed(5, '0x0') + opens(500, 'b') + closed(505, '0x0')],
    [
      /kazoo .* a:2181 and b:2181.* probably no quorum/,
      kazoo(0, 'a', 'broken') + kazoo(500, 'b', 'error: Connection refused'),
    ],
    [/timeout of 30 ms is probably too short/, asks(30) + timedOut],
    [
      /300 ms is probably too short/,
      accepted(0) + at(9, 'Connection attempt unsuccessful after 801 (greater than max timeout of 300)'),
    ],
    [
      /400 ms is probably too short/,
      'ZkTimeoutException: Unable to connect to zookeeper server within timeout: 400',
    ],
    [/Java 14/, unresolved('192.0.2.1')],
    [/Java 14/, release('3.4.14') + unresolved('zk')],
  ])('have the headline %s', (words, log) => expect(headlineOf(log)).toMatch(words));

  it.each([
    ['a connection that lasted', /rejects a request/, closed(0) + accepted(900) + closed(60_000)],
    ['one server that restarts', /no quorum/, refused(0, 'a') + opens(500, 'a') + closed(505, '0x0')],
    ['a short timeout and a closed port', /too short/, asks(30) + refused(1, 'a')],
    ['a usual timeout', /too short/, asks(30_000) + timedOut],
    ['a newer client', /Java/, (release('3.8.4') + unresolved('zk')).replace('unexpected error', 'Closing')],
    ['kazoo', /Java|JAAS/, 'Cannot resolve zk: [Errno -2] Name or service not known'],
  ])('with %s do not lead to %s', (_, words, log) =>
    expect(textOf(log).replace('The Java client could', '')).not.toMatch(words),
  );

  it('get the setting of their library, also in the JSON object', () => {
    const advice = expect.stringMatching(/client with WithMaxBufferSize\.$/) as string;
    const log =
      'recv loop terminated: received packet from server with length 9, which exceeds max buffer size 8';
    expect(incidentJson(analyze(log))).toMatchObject({
      sessions: [{ advice }],
      clientSymptoms: [{ advice }],
    });
  });
});

describe.runIf(HAS_SHARED)('the report of an operator', () => {
  it.each([
    ['12-toolkit-advice.log', /^.*header of a transaction log[^]*refuses such a file[^]*from the leader/],
    ['13-defect-needs-release.log', /^.*could not lead.*ZOOKEEPER-4728[^]*3\.8\.4 and 3\.9\.2.*--release/],
  ] as const)('%s gets its right result', (name, words) => {
    expect(textOf(readFileSync(`${SHARED}/cases/operators/${name}`, 'utf8'))).toMatch(words);
  });
});
