import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FormReader } from '../../../../../scenarios/addons/logs/read/form.ts';
import { MAX_LINE_LENGTH } from '../../../../../scenarios/addons/logs/read/lines.ts';
import { logsOf } from '../logs-of.ts';
import { Anonymizer } from '../../../../../scenarios/addons/logs/read/anonymizer.ts';
import { essence, line, NOON, shifted, timeOf, timeText, ZK2 } from './samples.ts';

const ENTRIES = ZK2.trimEnd()
  .split(/\n(?=\d{4}-)/)
  .map((entry) => {
    const [first = '', ...more] = entry.split('\n');
    const [, d = '', p = '', t = '', C = '', m = ''] =
      /^(.{23}) \S+ - (\w+) +\[(.*?):([\w$]+)@\d+\] - ?(.*)$/.exec(first) ?? [];
    return { d, p, t, C, m, c: `org.apache.zookeeper.server.${C}`, at: timeOf(d), more, entry };
  });
const EXPECTED = essence(logsOf({ log: ZK2 }));
const read = (lines: string[]) => logsOf({ log: lines.join('\n') }, ENTRIES[0]?.at);
const iso = (at: number) => new Date(at).toISOString();
const syslog = (at: number) =>
  `${new Date(at).toUTCString().slice(8, 11)} ${iso(at).slice(8, 10)} ${iso(at).slice(11, 19)}`;

describe('a recorded log gives the same facts', () => {
  it('and it has some', () => expect(EXPECTED.length).toBeGreaterThan(30));

  it.each([
    '%d - %p [%t:%C@12] - %m',
    '%d [myid:] - %p [%t:o.a.z.s.q.%C@12] - %m',
    '%d [myid:2] - %m',
    '[%d] %p %m (%c)',
    '[%d] %p [%t] %m (%c:12)',
    '%d %p %m (%c) [%t]',
    '%d %p [%t] %C:12 - %m',
    '%d %p %c: %m',
    '%d %p  [%t] quorum.%C: %m',
    '%d %p  [%t] quorum.%C(12): %m',
    '%d %p quorum.%C (%C.java:run(12)) - %m',
    '%d %p  (%t) [   ] o.a.z.s.q.%C %m',
    '%d+0000 [%t] %p  %c - %m',
    '%d [%t] %p %C - %m',
    '%d %p 4711 --- [%t] %c      : %m',
    '%d | %p  | %t | %m | %c.run(Some.java:12)',
    '%d | %p | %t | %c | %m',
    '%d %p [%c] (%t) %m',
    '[%d][%p ][%c] %m',
    '%p  [%d] %c: %m',
    '%p  [%t] %d %C.java:12 - %m',
    '%p  - %d; %c; %m',
    '%d %p [%t] (%C.java:12) - %m',
    '%d %p %t %c - %m',
    '%d myhost %p %c:12 %m',
    '%d\t%p\t[%t]\t%c\t%m',
    '%d [ %t:1234 ] - [ %p ]  %m',
    '%d %p %m',
    '%d %m',
    '\u001b[32m%d\u001b[0;39m \u001b[1;31m%p\u001b[m [%t] %m',
    'ts="%d" level=%p logger=%c msg="%m"',
  ])('in the layout %j', (pattern) => {
    const lines = ENTRIES.flatMap((entry) => [
      pattern.replace(/%(\w)/g, (_, key: 'd') => entry[key]),
      ...entry.more,
    ]);
    expect(essence(read(lines))).toEqual(EXPECTED);
  });

  it.each<[string, (text: string, at: number) => string]>([
    ['Docker Compose', (text) => `\u001b[36mzoo2-1  |\u001b[0m ${text}`],
    ['Docker Compose with times', (text, at) => `zoo2-1 | ${iso(at).replace('Z', '123456Z')} ${text}`],
    [
      "Docker's json-file",
      (text, at) => JSON.stringify({ log: `${text}\n`, stream: 'stdout', time: iso(at) }),
    ],
    ['CRI', (text, at) => `${iso(at)} stdout F ${shifted(text, 19_800_000)}`],
    [
      'kubectl',
      (text, at) => `[pod/zk-1/zk] ${iso(at).replace('Z', '123456Z')} ${shifted(text, -3_600_000)}`,
    ],
    ['syslog', (text, at) => `${syslog(at)} box zkServer.sh[812]: ${text.replace('\t', '#011')}`],
    ['RFC 5424', (text, at) => `<14>1 ${iso(at)} box zookeeper 812 - - ${text}`],
    ["journald's JSON", (text, at) => JSON.stringify({ __REALTIME_TIMESTAMP: `${at}000`, MESSAGE: text })],
    ['stern', (text) => `zk-1 zookeeper ${text}`],
    ['grep -Hn', (text) => `logs/zk.log:17:${text}`],
    ['a quotation', (text) => `> ${text}`],
  ])('through %s', (_, wrap) => {
    expect(
      essence(read(ENTRIES.flatMap(({ entry, at }) => entry.split('\n').map((text) => wrap(text, at))))),
    ).toEqual(EXPECTED);
  });

  it.each<[string, (entry: (typeof ENTRIES)[number]) => object]>([
    [
      'Logstash',
      ({ at, p, c, m, more }) => ({
        '@timestamp': iso(at),
        level: p,
        logger_name: c,
        message: m,
        stack_trace: more.join('\n'),
      }),
    ],
    [
      'log4j 2',
      ({ at, p, t, m, more }) => ({
        instant: { epochSecond: Math.floor(at / 1000), nanoOfSecond: (at % 1000) * 1e6 },
        level: p,
        thread: t,
        message: m,
        thrown: { extendedStackTrace: more.join('\n') },
      }),
    ],
  ])('as the JSON of %s', (_, objectOf) => {
    expect(essence(read(ENTRIES.map((entry) => JSON.stringify(objectOf(entry)))))).toEqual(EXPECTED);
  });
});

describe('times', () => {
  const timesOf = (stamps: string[], path = 'zk1.log') =>
    logsOf({ [path]: stamps.map((stamp) => `${stamp} INFO LOOKING\n`).join('') }, NOON).facts.map(
      ({ at }) => at,
    );

  it.each([
    '2024-03-05T14:00:00.000+02:00',
    '2024/03/05 12:00:00',
    '05 Mar 2024 12:00:00,000',
    '05-Mar-2024 12:00:00.000',
    '05.03.2024 12:00:00',
    '24/03/05 12:00:00',
    'Mar 05, 2024 12:00:00 PM',
    'Mar  5 12:00:00',
    '03-05 12:00:00',
    '12:00:00.000',
  ])('%s is noon', (stamp) => expect(timesOf([stamp])).toEqual([NOON]));

  it('without a date, they begin on the day in the name of the file and pass midnight', () => {
    expect(timesOf(['23:59:59', '00:00:01'], 'zk1.log.2020-01-01').map(iso)).toEqual([
      '2020-01-01T23:59:59.000Z',
      '2020-01-02T00:00:01.000Z',
    ]);
  });

  it('without a year, they pass New Year', () => {
    expect(timesOf(['Dec 31 23:59:59', 'Jan  1 00:00:01']).map(iso)).toEqual([
      '2023-12-31T23:59:59.000Z',
      '2024-01-01T00:00:01.000Z',
    ]);
  });

  it('any time is read as it was written', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1e12, max: 4e12 }), (at) => timesOf([timeText(at)])[0] === at),
    );
  });
});

describe('any text', () => {
  function linesOf(pieces: string[]): string[] {
    const lines: string[] = [];
    const splitter = new FormReader(({ text }) => lines.push(text), true);
    for (const piece of pieces) splitter.write(piece);
    splitter.end();
    return lines;
  }

  it('has the same lines however it is cut into pieces', async () => {
    const pieces = fc.array(fc.string({ unit: fc.constantFrom('a', '\r', '\n', '\0') }));
    await fc.assert(
      fc.property(pieces, (some) => {
        expect(linesOf(some)).toEqual(linesOf([some.join('')]));
      }),
    );
  });

  it('loses only the end of an endless line', () => {
    expect(linesOf(['a'.repeat(50_000), 'a'.repeat(50_000), '\nb']).map(({ length }) => length)).toEqual([
      MAX_LINE_LENGTH,
      1,
    ]);
  });

  it('between two entries leaves them as they are, also in an anonymized copy', async () => {
    const parts = fc.constantFrom(
      '[',
      ']',
      '(',
      ' | ',
      ' - ',
      'INFO ',
      '{"log":',
      '}',
      '"',
      '\n',
      '12:00:00 ',
      '2024-99-05 ',
      '2024-03-05 ',
      '::',
      '/',
      '0x',
    );
    await fc.assert(
      fc.property(fc.array(fc.oneof(parts, fc.string()), { maxLength: 30 }), (some) => {
        for (const noise of [some.join(''), new Anonymizer().anonymize(some.join(''))]) {
          const { facts } = logsOf({ log: `${line(0, 'LOOKING')}${noise}\n${line(5, 'LEADING')}` });
          expect(facts.map(({ at, sid }) => [at - NOON, sid].join())).toEqual(['0,1', '5,1']);
        }
      }),
    );
  });
});
