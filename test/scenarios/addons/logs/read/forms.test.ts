import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { incidentOf } from '../../../../../scenarios/addons/logs/diagnose/diagnose.ts';
import type { Logs } from '../../../../../scenarios/addons/logs/facts.ts';
import { writeAnonymizedCopies } from '../../../../../scenarios/addons/logs/files/anonymized-copies.ts';
import { findSources, readLogs } from '../../../../../scenarios/addons/logs/files/sources.ts';
import { FormReader } from '../../../../../scenarios/addons/logs/read/form.ts';
import { logsOf } from '../logs-of.ts';
import { essence, folderWith, line, shifted, timeOf, ZK1, ZK2, ZK3 } from './samples.ts';
import { matrix } from '../../../../support/nightly.ts';

interface Row {
  readonly at: number;
  readonly pod: string;
  readonly text: string;
}

/** These lines make a file longer than the part that shows its form and order. */
const CHATTER = Array.from({ length: 2100 }, (_, index) =>
  line(index, 'Processing ruok command from /127.0.0.1:1'),
).join('');
const LONG_ZK1 = shifted(CHATTER, timeOf(ZK1.slice(0, 23)) - timeOf(CHATTER.slice(0, 23)) - 3000) + ZK1;
/** The settings and most frames are left out, to keep the tests quick. */
const short = (log: string) => log.replace(/^.*Server environment:.*\n|(?<=\tat .*\n)\tat .*\n/gm, '');
const LOGS = { ZK1: short(ZK1), ZK2: short(ZK2), ZK3: short(ZK3) };
const ENTRIES: Row[] = Object.values(LOGS)
  .flatMap((log, index) =>
    log
      .trimEnd()
      .split(/\n(?=\d{4}-)/)
      .map((text) => ({ at: timeOf(text.slice(0, 23)), pod: `acme-zk-${index}`, text })),
  )
  .sort((a, b) => a.at - b.at);
const LINES = ENTRIES.flatMap((entry) => entry.text.split('\n').map((text) => ({ ...entry, text })));
const EXPECTED = essence(logsOf(LOGS));

const iso = (at: number) => new Date(at).toISOString();
const seconds = (at: number) => `${iso(at).slice(0, 19)}Z`;
const quoted = (cell: string) => `"${cell.replaceAll('"', '""')}"`;
const each = (write: (row: Row) => string) => (rows: Row[]) => rows.map(write).join('\n');
const table =
  (header: string, cells: (row: Row) => string[], delimiter = ',', quote = quoted) =>
  (rows: Row[]) =>
    header + each((row) => cells(row).map(quote).join(delimiter))(rows);
const ifNeeded = (cell: string) => (/[",;\t\n]/.test(cell) ? quoted(cell) : cell);
const usual = ({ at, pod, text }: Row) => [iso(at), pod, text];
const inFields = ({ at, pod, text }: Row) => {
  const [, level = '-', thread = '-', message = text] =
    /^.{23} \S+ - (\w+) +\[(.*?):[\w$]+@\d+\] - ?(.*)$/s.exec(text) ?? [];
  return [iso(at), pod, level, thread, message];
};
const record = ({ at, pod, text }: Row) => ({
  textPayload: text,
  tags: [{ team: 'acme' }],
  resource: { labels: { container_name: 'zookeeper', pod_name: pod } },
  timestamp: iso(at),
});

/** Loki has one stream for each set of labels. */
const byPod = (rows: Row[]) =>
  [...new Set(rows.map(({ pod }) => pod))].map((pod) => ({
    pod,
    own: rows.filter((row) => row.pod === pod),
  }));
const loki = (label: string) => (rows: Row[]) =>
  JSON.stringify({
    data: {
      resultType: 'streams',
      result: byPod(rows).map(({ pod, own }) => ({
        stream: { [label]: pod },
        values: own.map(({ at, text }) => [`${at}000000`, text]),
      })),
    },
  });

const EXPORTS: Record<string, (rows: Row[]) => string> = {
  "Kibana's CSV": table('"@timestamp",host.name,team,kubernetes.pod.name,message\n', ({ at, pod, text }) => [
    iso(at),
    'acme',
    'acme',
    pod,
    text,
  ]),
  "Loki's CSV": table('labels,Time,Line\n', ({ at, pod, text }) => [
    JSON.stringify({ team: 'acme', pod }),
    seconds(at),
    text,
  ]),
  'CSV of fields': table('time,host,log.level,thread,message\n', inFields),
  'CSV with a level and a class beside whole lines': table('time,pod,message,level,logger\n', (row) => [
    ...usual(row),
    'INFO',
    'stdout',
  ]),
  'CSV with semicolons and a title': table(
    'sep=;\nLogs of acme;;\n\nMessage;Pod;Date\n',
    (row) => usual(row).reverse(),
    ';',
    ifNeeded,
  ),
  'CSV with tabs': table('Log\n_time\thost\t_raw\n', usual, '\t', ifNeeded),
  'CSV with a date and a time': table('Date,Time,Host,Level,Thread,Content\n', (row) => [
    ...iso(row.at).split('T'),
    ...inFields(row).slice(1),
  ]),
  "CloudWatch's CSV": table('@log,@timestamp,@logStream,@message\n', (row) => ['1:acme', ...usual(row)]),
  "CloudWatch's text": table('', ({ at, pod, text }) => ['EVENTS', pod, text, String(at)], '\t', ifNeeded),
  'CSV with unknown names': table('Stand,2026-12-25 10:00:00\nZeit,Rechner,Meldung\n', usual),
  'CSV with unknown names and no time': table(
    'Rechner,Meldung\n',
    (row) => usual(row).slice(1),
    ',',
    ifNeeded,
  ),
  'CSV without a header': table('', (row) => ['log', 'acme-production', ...usual(row)], ',', ifNeeded),
  'CSV of fields without a header': table('', inFields, ';'),
  'CSV without quotation marks': table('time,pod,message\n', usual, ',', String),
  'an indented JSON array': (rows) => JSON.stringify(rows.map(record), null, 2),
  'a JSON array in one line': (rows) => JSON.stringify(rows.map(record)),
  'a JSON array with a record in each line': (rows) =>
    `[\n${rows.map((row) => JSON.stringify(record(row))).join(',\n')}\n]`,
  'records with commas': each((row) => `${JSON.stringify(record(row))},`),
  'indented objects below a command': (rows) =>
    `$ jq . acme\n${each((row) => JSON.stringify(record(row), null, 1))(rows)}`,
  "CloudWatch's JSON": (rows) =>
    JSON.stringify({
      events: rows.map(({ at, pod, text }) => ({
        logStreamName: `acme/${pod}`,
        timestamp: at,
        message: text,
      })),
    }),
  "Loki's JSON": loki('pod'),
  "Loki's JSON with other labels": loki('unit'),
  "CloudWatch's Logs Insights": (rows) =>
    JSON.stringify(
      {
        results: rows.map((row) =>
          ['@timestamp', '@logStream', '@message'].map((field, index) => ({
            field,
            value: usual(row)[index],
          })),
        ),
      },
      null,
      1,
    ),
  "CloudWatch's subscriptions": (rows) =>
    byPod(rows)
      .map(({ pod, own }) =>
        JSON.stringify({
          logStream: pod,
          subscriptionFilters: ['acme'],
          logEvents: own.map(({ at, text }) => ({ timestamp: at, message: text })),
        }),
      )
      .join(''),
  "Elasticsearch's fields": (rows) =>
    JSON.stringify({
      hits: { hits: rows.map(({ pod, text }) => ({ fields: { message: [text], 'host.name': [pod] } })) },
    }),
  'CSV with one name for all containers': table('container.name,time,host.name,message\n', (row) => [
    'acme-zookeeper-1',
    ...usual(row),
  ]),
  'CSV with one host for all containers': table('host.name,time,container.name,message\n', (row) => [
    'acme-node-1',
    ...usual(row),
  ]),
  "Elasticsearch's JSON": (rows) =>
    JSON.stringify({
      hits: {
        hits: rows.map(({ pod, text }) => ({
          _index: 'acme',
          _source: { message: text, host: { name: pod } },
        })),
      },
    }),
};
const TEXTS: Record<string, (rows: Row[]) => string> = {
  'JSON lines': each((row) => JSON.stringify(record(row))),
  logcli: each(({ at, pod, text }) => `${seconds(at)} {pod="${pod}", team="acme"} ${text}`),
  'logcli with other labels': each(
    ({ at, pod, text }) => `${seconds(at)} {detected_level="l${text.length % 2}", unit="${pod}"}  ${text}`,
  ),
  'aws logs tail': each(({ at, pod, text }) => `${iso(at)} ${pod} ${text}`),
  'tabs without a header': each((row) => usual(row).join('\t')),
  'Docker Compose': each(({ pod, text }) => `${pod} | ${text}`),
};
const FORMS = Object.entries({ ...EXPORTS, ...TEXTS });

function expectClean(logs: Logs): void {
  expect(logs.files.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  expect(essence(logs)).toEqual(EXPECTED);
}
const outagesOf = (logs: Logs) => incidentOf(logs).outages;

const ORDERS = [
  ['lines', LINES],
  ['whole entries', ENTRIES],
  ['lines, newest first', LINES.toReversed()],
  ['whole entries, newest first', ENTRIES.toReversed()],
] as const;

it.each(matrix(FORMS, ORDERS).map(([[form, write], [order, rows]]) => [form, order, write, rows] as const))(
  '%s gives the facts of the plain logs from %s',
  (_, __, write, rows) => expectClean(logsOf({ log: write(rows) })),
);

describe.each(FORMS)('%s', (_, write) => {
  it('has an anonymized copy with the same outage, and no name', async () => {
    const [sources, folder] = [findSources([folderWith({ log: write(LINES.toReversed()) })]), folderWith({})];
    const [copy = ''] = (await writeAnonymizedCopies(sources, folder, new AbortController())) ?? [];
    const lines = readFileSync(copy, 'utf8').split('\n');
    expect(lines.find((line) => line.includes('acme'))).toBeUndefined();
    expect(outagesOf(await readLogs(findSources([copy])))).toEqual(outagesOf(logsOf(LOGS)));
  });
});

describe('a file gives the facts of the plain log', () => {
  const csv = table('time,pod,message\n', usual);
  const eachLog = (change: (log: string) => string) =>
    logsOf(Object.fromEntries(Object.entries(LOGS).map(([name, log]) => [name, change(log)])));

  it('if only its seconds are sorted newest first', () => {
    expectClean(logsOf({ log: csv(LINES.toSorted((a, b) => seconds(b.at).localeCompare(seconds(a.at)))) }));
  });

  it.each<[string, (log: string) => string]>([
    ['after tac', (log) => log.split('\n').reverse().join('\n')],
    [
      'with its entries reversed',
      (log) =>
        log
          .split(/^(?=\d{4}-)/m)
          .reverse()
          .join(''),
    ],
    ['as an array of strings', (log) => JSON.stringify(log.split('\n'), null, 1)],
    ['as a single column', (log) => ['message', ...log.split('\n')].map(quoted).join('\n')],
  ])('%s', (_, change) => expectClean(eachLog(change)));

  it.each(['', '^[', 'ESC', '\\033', '\\e', '?', '\ufffd'])(
    'with %j for the ESC of colour codes',
    (escape) => {
      expectClean(
        eachLog((log) =>
          log.replace(
            /^(.{23})(.*?)(INFO |WARN )/gm,
            `${escape}[2m$1${escape}[m$2${escape}[1;31m$3${escape}[0;39m`,
          ),
        ),
      );
    },
  );

  it.each([
    ['export.csv', Buffer.from(`\ufeff${csv(ENTRIES).replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['export.csv.gz', gzipSync(`\ufeff${csv(LINES.toReversed())}`)],
    ['export.json', JSON.stringify(LINES.map(record))],
  ])('as %s in a folder with other JSON', async (name, content) => {
    expectClean(
      await readLogs(findSources([folderWith({ [name]: content, 'package.json': '{"name":"a"}' })])),
    );
  });
});

it.each([...FORMS.filter(([name]) => /Loki|indented JSON|Compose/.test(name))])(
  '%s may have any length',
  (_, write) => {
    const rows = LONG_ZK1.trimEnd()
      .split(/\n(?=\d{4}-)/)
      .map((text) => ({ at: timeOf(text.slice(0, 23)), pod: 'zk', text }));
    for (const some of [rows, rows.toReversed()])
      expect(essence(logsOf({ log: write(some) }))).toEqual(essence(logsOf({ ZK1 })));
  },
);

it('the repair of a paste goes on to its end', () => {
  expect(essence(logsOf({ log: LONG_ZK1.replaceAll(' ', '&nbsp;') }))).toEqual(essence(logsOf({ ZK1 })));
});

it.each([
  'Here is the log, message by message:\nlog\n',
  '{\n  "tickTime": 2000\n}\n',
  'It began, 2024-03-05 12:00:00, I think\n',
])('a log below %j is still read as text', (above) => {
  for (const log of [LOGS.ZK1, LOGS.ZK1.replace(/^(.{19}),/gm, '$1.')])
    expect(essence(logsOf({ log: above + log }))).toEqual(essence(logsOf({ log })));
});

it('lines without an id get the time zone that fits, if the servers of one file have several', () => {
  const log = each(({ pod, text }) => shifted(text, pod.endsWith('1') ? 7_200_000 : 0))(ENTRIES);
  expect(logsOf({ log }).facts.at(-1)?.at).toBe(logsOf(LOGS).facts.at(-1)?.at);
});

it('a fact has the number of the line in which its row begins', () => {
  const log = `Title\ntime,message\n${[`${line(0, 'LOOKING')}a\r\nb`, line(1, 'LEADING')].map((text) => `,${quoted(text)}`).join('\n\n')}`;
  expect(logsOf({ log }).facts.map((fact) => fact.line)).toEqual([3, 7]);
});

it.each([
  ['is CSV with a quotation mark in line 3', `message,pod\n${quoted(line(0, 'LOOKING').trim())},a\n"cut`],
  ['is CSV, but has no column with the messages', 'time,count\n' + '2024-03-05T12:00:00Z,1\n'.repeat(5)],
  ['is CSV with times in whole seconds', 'time,level,message\n2024-03-05 12:00:00,INFO,LOOKING'],
  ['is JSON that is cut off or damaged at line 2', '[{"message":"a"},\n{"message":"b'],
  ['is JSON that is cut off or damaged at line 1', '[{"message":a},\n{"message":"b"}]'],
  ['is JSON, but has no records', JSON.stringify({ result: [{ values: [['1', line(0, 'LOOKING')]] }] })],
  [
    'is an answer of Loki without log lines',
    '{"data":{"resultType":"matrix","result":[{"metric":{"pod":"a"},"values":[[1,"2"]]}]}}',
  ],
  ["is a table of Elasticsearch's SQL", '{"columns":[{"name":"message"}],"values":[["LOOKING"]]}'],
  ['is an answer of Elasticsearch without messages', '{"hits":{"hits":[]}}'],
  ['is a packed event of CloudWatch', '{"awslogs":{"data":"H4sI"}}'],
  ['is an answer of CloudWatch Logs Insights without messages', '{"results":[[{"field":"n","value":"1"}]]}'],
  ['is YAML', `---\ninsertId: a\ntextPayload: ${line(0, 'LOOKING')}`],
  ['is XML', '<?xml version="1.0"?>\n<log4j:event level="INFO"><log4j:message>LOOKING'],
  ['first in one part and last in another', CHATTER + ZK1.split('\n').reverse().join('\n')],
])('a file that cannot be read in full says that it %s', (problem, log) => {
  expect(logsOf({ log }).files[0]?.problem).toContain(problem);
});

it('any messages come out of CSV and JSON as they went in, however the file is cut into pieces', async () => {
  const message = fc
    .string({ unit: fc.constantFrom(...'a"\\,;\n{}[] ä'.split('')) })
    .map((text) => `a${text}a`);
  const filler = 'x'.repeat(70_000);
  const writers = fc.constantFrom(
    (all: string[]) => `pod,message\n${all.map((text) => `-,${quoted(text)}\n`).join('')}`,
    (all: string[]) => JSON.stringify({ events: all.map((text) => ({ message: text })) }),
  );
  await fc.assert(
    fc.property(fc.array(message), writers, fc.integer({ min: 1, max: 9 }), (some, write, size) => {
      const [text, found] = [write(['a', filler, ...some]), [] as unknown[]];
      const reader = new FormReader((one) => found.push(JSON.parse(one.text)));
      reader.write(text.slice(0, filler.length));
      for (let at = filler.length; at < text.length; at += size) reader.write(text.slice(at, at + size));
      expect([reader.end(), found.slice(2)]).toEqual([undefined, some.map((log) => ({ log }))]);
    }),
    { numRuns: 20 },
  );
});

it('a record past the limit is named, and the others are read', () => {
  const found: string[] = [];
  const reader = new FormReader(({ text }) => found.push(text));
  for (const piece of ['[{"log":"a"},\n{"log":"', 'x'.repeat(2 ** 20), '"},{"log":"b"}]'])
    reader.write(piece);
  expect(reader.end()).toContain('more than 1,048,576 characters at line 2');
  expect(found).toEqual(['{"log":"a"}', '{"log":"b"}']);
});

describe('an error without an id', () => {
  const exit = line(2, 'Severe unrecoverable error, exiting', '').trim();
  const full = 'java.io.IOException: No space left on device';
  const rows = [line(0, 'FOLLOWING', 3), line(1, 'FOLLOWING', 1), `${exit}\n${full}`].map((text) => ({
    at: timeOf(text.slice(0, 23)),
    pod: 'zookeeper',
    text: text.trim(),
  }));

  it.each(FORMS.filter(([name]) => /Kibana|JSON|Insights|logcli|Compose/.test(name)))(
    'is blamed on no server if all have one name in %s',
    (_, write) => {
      const { symptoms, files } = logsOf({ log: write(rows) });
      expect(symptoms).toMatchObject([{ id: 'diskFull', sid: undefined }]);
      expect(files[0]?.problem).toContain('does not tell the servers apart');
    },
  );

  it('has the number of its host if all containers have the same one', () => {
    const log = `container,host,message\nzk-1,zk2,${quoted(line(0, 'LOOKING', ''))}\nzk-1,zk3,${quoted(`${exit}\n${full}`)}`;
    expect(logsOf({ log }).symptoms).toMatchObject([{ sid: 3 }]);
  });

  it('keeps a stack trace that Loki has in another stream', () => {
    const result = [full, exit].map((text, index) => ({
      stream: { pod: 'zk3', detected_level: `l${index}` },
      values: [[`${timeOf(exit.slice(0, 23))}00000${1 - index}`, text]],
    }));
    expect(logsOf({ log: JSON.stringify({ result }) }).symptoms).toMatchObject([{ id: 'diskFull', sid: 3 }]);
  });
});

const CASES = 'test/testdata/cases/log-forms';

describe('a recording in the form', () => {
  const read = (name: string) => readLogs(findSources([join(CASES, name)]));
  const names = readdirSync(CASES).filter((name) => !name.startsWith('clean'));

  it.each(names)('%s has the outage and the end of its clean form', async (name) => {
    const clean = /logcli|newest|json/.test(name) ? 'clean-cut-off' : 'clean-stopped';
    const [found, expected] = [incidentOf(await read(name)), incidentOf(await read(clean))];
    expect([found.outages, found.span.to]).toEqual([expected.outages, expected.span.to]);
  });
});
