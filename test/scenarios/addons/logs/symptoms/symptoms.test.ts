import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { logsOf } from '../logs-of.ts';
import { phrasesOf } from '../../../../../scenarios/addons/logs/symptoms/row.ts';
import { ROWS } from '../../../../../scenarios/addons/logs/symptoms/table.ts';
import { code, withTables } from '../../../../support/manual/readme-table.ts';
import { line, NOON, ZK1 } from '../read/samples.ts';
import { EXAMPLES } from './examples.ts';

const PAGE = 'reports/manual/causes.md';
const UPDATE = 'npx vitest run test/scenarios/addons/logs/symptoms -u';
const error = (ms: number, text: string, myid: number | '' = 1) =>
  line(ms, text, myid).replace('INFO ', 'ERROR');
const idsIn = (log: string) => {
  const { symptoms, unknownErrors } = logsOf({ log });
  return [...symptoms.map(({ id }) => id), ...unknownErrors.map(({ quote }) => quote)];
};

type Row = (typeof ROWS)[number];

const SEVERITIES: Readonly<Record<Row['severity'], string>> = {
  fatal: 'The server cannot start, exits, or cannot take part in the ensemble.',
  trouble: 'The server goes on, but something is wrong with it or with a client.',
  effect: 'The message usually follows from a problem elsewhere, or from a restart.',
  harmless: 'Healthy ensembles log it too.',
};

function symptomItem({ id, signs: [sign = ''] }: Row): string {
  const phrases = phrasesOf(sign).map(([words = '']) => words.replace('~', ''));
  return `  - ${code(id)}: ${code(phrases.join(' … '))}`;
}

/** The meaning of a severity, and a list of its causes, each with its symptoms. */
function severityLines([severity, meaning]: readonly [string, string]): readonly string[] {
  const rows = ROWS.filter((row) => row.severity === severity);
  const items = [...Map.groupBy(rows, ({ cause }) => cause)].flatMap(([cause, symptoms]) => [
    `- **${code(cause)}**`,
    ...symptoms.map(symptomItem),
  ]);
  return [`**Severity ${code(severity)}.** ${meaning}`, '', ...items, ''];
}

describe('the table of symptoms', () => {
  it.each(ROWS.map(({ id }) => id))('finds %s in an entry, and in its bare message', (id) => {
    const example = EXAMPLES[id] ?? '';
    expect([idsIn(error(0, example)), idsIn(example)]).toEqual([[id], [id]]);
  });

  it(`stands in the manual (otherwise run: ${UPDATE})`, async () => {
    const rows = Object.entries(SEVERITIES).flatMap(severityLines);
    const expected = await withTables(PAGE, [{ name: 'symptoms', update: UPDATE, rows }]);
    await expect(expected).toMatchFileSnapshot(join(process.cwd(), PAGE));
  });
});

describe('a symptom', () => {
  const unresolved = (peer: number) =>
    `Cannot open channel to ${peer} at zk\njava.net.UnknownHostException: zk`;

  it('has its server, peers, times, count and place, and counts a copy of the log once', () => {
    const log = line(0, 'LOOKING') + error(5, unresolved(3)) + error(9, unresolved(2));
    expect(logsOf({ log, out: log }).symptoms).toMatchObject([
      { sid: 1, peers: [2, 3], count: 2, firstAt: NOON + 5, lastAt: NOON + 9, file: 'log', line: 2 },
    ]);
  });

  it.each(['720', '-1', '-1h', '30m', '500ms'])("isn't found in a purge interval of %s", (interval) => {
    expect(idsIn(line(0, `autopurge.purgeInterval set to ${interval}`))).toEqual([]);
  });

  it('names no server that is only a guess', () => {
    expect(logsOf({ log: error(0, unresolved(2), '') }).symptoms).toMatchObject([{ sid: undefined }]);
  });

  it('of trouble is not found in a follower that has only lost its leader', () => {
    const log = ZK1 + line(0, 'Dynamic reconfig feature is disabled, skip designatedLeader calculation');
    const severities = new Set(logsOf({ log }).symptoms.map(({ severity }) => severity));
    expect([...severities]).toEqual(['effect', 'harmless']);
  });

  it('is never harmless if the server exits', () => {
    const log = error(0, 'Unexpected exception, exiting abnormally\njava.lang.InterruptedException');
    expect(idsIn(log)).toEqual(['exited']);
  });

  it("is found in a stack trace that has a container's prefix, although its first line has none", () => {
    const log = `${error(0, 'Unexpected exception')}zk1 | EndOfStreamException: x\nzk1 |   at a.B.c(B.java:1)`;
    expect(idsIn(log)).toEqual(['clientLeft']);
  });

  it('says that the server exited if its entry does', () => {
    const log = error(0, 'Unable to start AdminServer, exiting abnormally');
    expect(logsOf({ log }).symptoms).toMatchObject([
      { severity: 'fatal', predicate: 'exited, because it could not start its AdminServer' },
    ]);
  });

  it.each([
    [2000, 'effect'],
    [60_000, 'trouble'],
  ])('of clients that are ahead for %d ms is %s', (ms, severity) => {
    const log = [0, ms].map((at) => line(at, EXAMPLES.clientAhead ?? '')).join('');
    expect(logsOf({ log }).symptoms).toMatchObject([{ severity }]);
  });

  it('is not a class that a library looks for at DEBUG', () => {
    const log = line(0, 'No native transport\njava.lang.ClassNotFoundException: a.B').replace(
      'INFO ',
      'DEBUG',
    );
    expect(idsIn(log)).toEqual(['No native transport']);
  });

  it.each([
    [
      'a masked time',
      'YYYY-MM-DD hh:mm:ss,SSS [myid:2] - WARN  [main:Learner@1] - Restarting Leader Election',
      { sid: 2 },
    ],
    [
      "Vespa's layout",
      '1700000000.250000\tcfg1\t7/9\t-\t.org.apache.zookeeper.server.quorum.QuorumPeer\twarning\tRestarting Leader Election',
      { firstAt: 1_700_000_000_250 },
    ],
  ])('is found after %s', (_, log, more) =>
    expect(logsOf({ log }).symptoms).toMatchObject([{ quote: 'Restarting Leader Election', ...more }]),
  );

  it('comes before milder and later ones', () => {
    const log = ['peerLost', 'noVotes', 'diskFull', 'exited']
      .map((id, ms) => error(ms, EXAMPLES[id] ?? ''))
      .join('');
    expect(idsIn(log)).toEqual(['diskFull', 'exited', 'noVotes', 'peerLost']);
  });

  it.each([
    ['another program', '2024-03-05 12:00:00 ERROR [main] org.example.Shop - No space left on device'],
    [
      'a client',
      '2024-03-05 12:00:00 WARN [main-SendThread(zk:2181)] ClientCnxn - x\njava.net.UnknownHostException: zk',
    ],
    ['another service', 'shop.service: Main process exited, code=exited, status=1/FAILURE'],
    ['any text', 'We catch each java.io.IOException here.'],
  ])('is not found in the lines of %s', (_, log) => expect(idsIn(log)).toEqual([]));
});

describe('an error that no row knows', () => {
  it('is quoted, and counted with those that differ only in numbers and paths', () => {
    const log =
      error(0, 'Lost 0x1f of /a') + line(1, 'LOOKING') + error(2, 'Lost 0xabc of /b/c') + error(3, 'Other');
    expect(logsOf({ log }).unknownErrors).toMatchObject([
      { quote: 'Lost 0x1f of /a', count: 2, line: 1, sid: 1, level: 'ERROR' },
      { quote: 'Other', count: 1, line: 4 },
    ]);
  });

  it('is not blamed on a server if the paste also has the lines of an application', () => {
    const application = [
      '2024-03-05 12:00:00,000 INFO  [main-SendThread(zk:2181)] zookeeper.ClientCnxn: Unable to reconnect to ZooKeeper service, session 0x1a has expired',
      '2024-03-05 12:00:00,100 FATAL [main] shop.Checkout: Giving up',
    ];
    const log = `${application.join('\n')}\n${line(1, 'LOOKING')}`;
    expect(logsOf({ log }).unknownErrors).toMatchObject([{ quote: 'Giving up', sid: undefined }]);
  });

  it('is not the end of a stack trace with which a paste begins', () => {
    const frame = '\tat org.apache.zookeeper.server.quorum.QuorumPeer.run(QuorumPeer.java:1)\n';
    expect(idsIn(frame + error(1, 'Worse'))).toEqual(['Worse']);
  });

  it('is not hidden by the harmless message above it', () => {
    const log = line(0, 'Connection broken for id 2, my id = 1\njava.lang.ArithmeticException: x');
    expect(logsOf({ log })).toMatchObject({
      symptoms: [],
      unknownErrors: [{ error: 'ArithmeticException: x' }],
    });
  });

  it('may be a warning, but only in an excerpt that has nothing worse', () => {
    const warning = line(0, 'Odd').replace('INFO ', 'WARN ');
    const rests = ['', line(1, EXAMPLES.oldClient ?? ''), error(1, 'Worse'), line(1, 'LOOKING').repeat(100)];
    expect(rests.map((rest) => idsIn(warning + rest))).toEqual([
      ['Odd'],
      ['oldClient', 'Odd'],
      ['Worse'],
      [],
    ]);
  });

  it.each([
    ['zookeeper 10:00:00.12 ERROR ==> Odd', { quote: 'Odd' }],
    [
      'ZooKeeper JMX enabled by default\njava.lang.ArithmeticException: x',
      { error: 'ArithmeticException: x' },
    ],
  ])('is found in the output of a start script: %j', (log, found) =>
    expect(logsOf({ log }).unknownErrors).toMatchObject([found]),
  );

  it('is found in a bare stack trace of a server', () => {
    const log =
      'java.lang.IllegalStateException: x\n  at org.apache.zookeeper.server.DataTree.get(DataTree.java:1)';
    expect(logsOf({ log }).unknownErrors).toMatchObject([
      { error: 'IllegalStateException: x', firstAt: undefined },
    ]);
  });

  it('is counted with the rest if there are too many kinds', () => {
    const wordOf = (index: number) => index.toString(2).replaceAll('0', 'a').replaceAll('1', 'b');
    const { unknownErrors } = logsOf({
      log: Array.from({ length: 500 }, (_, ms) => error(ms, wordOf(ms))).join(''),
    });
    expect(unknownErrors).toHaveLength(201);
    expect(unknownErrors.at(-1)).toMatchObject({ isMixed: true, count: 300 });
  });
});
