import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { logsOf } from '../logs-of.ts';
import { repaired } from '../../../../../scenarios/addons/logs/read/paste.ts';
import { wrapped } from '../../../../support/manual/readme-table.ts';
import { essence, line } from './samples.ts';

const FRAME =
  '\tat org.apache.zookeeper.server.quorum.QuorumCnxManager.initiateConnection(QuorumCnxManager.java:384)';
const LOG = [
  line(
    0,
    'fsync-ing the write ahead log in SyncThread:1 took 2243ms which will adversely effect operation latency',
  ),
  line(
    1,
    `Cannot open channel to 2 at election address zk2:3888\njava.net.UnknownHostException: zk2\n${FRAME}\n${FRAME}`,
  ),
  line(2, 'Refusing session request for client /10.0.0.1:1 as it has seen zxid 0x3528 our last zxid is 0xba'),
]
  .join('')
  .trimEnd();

const symptomsIn = (log: string) => {
  const { symptoms, unknownErrors } = logsOf({ log });
  return [...symptoms.map(({ sid, predicate, count }) => `${sid} ${predicate} ${count}`), ...unknownErrors];
};
const eachLine = (change: (text: string) => string) => (log: string) =>
  log.split('\n').map(change).join('\n');
const cutAt = (width: number) =>
  eachLine((text) => text.match(new RegExp(`.{1,${width}}`, 'g'))?.join('\n') ?? '');
const wrapAt = (width: number) =>
  eachLine((text) => text.replace(new RegExp(`(?=.{${width + 1}})(.{1,${width - 1}}) `, 'g'), '$1\n'));

describe('a paste shows the same as its log', () => {
  const expected = [symptomsIn(LOG), essence(logsOf({ log: LOG }))];
  const expectSame = (log: string) => expect([symptomsIn(log), essence(logsOf({ log }))]).toEqual(expected);

  it('which has symptoms', () => expect(symptomsIn(LOG)).toHaveLength(3));

  it.each<[string, (log: string) => string]>([
    ['in a fence, with prose around it', (log) => `Hi, I get this:\n\`\`\`log\n${log}\n\`\`\`\nAny idea?`],
    ['with backticks in its first and last line', (log) => `\`\`\`${log}\`\`\``],
    ['with backticks around each line', eachLine((text) => `- \`${text}\``)],
    ['in the tags of JIRA', (log) => `{code:java}${log}{code}`],
    ['quoted twice', eachLine((text) => `> > ${text}`)],
    ['wrapped and then quoted', (log) => eachLine((text) => `> ${text}`)(wrapAt(72)(log))],
    ['wrapped at 120 columns', eachLine((text) => wrapped(text))],
    ['with empty lines and elisions', (log) => log.replaceAll('\n', '\n\n...\n')],
    ['as HTML', (log) => `<pre>${log.replaceAll(' ', '&nbsp;').replaceAll('\n', '<br/>')}</pre>`],
    ['joined into one line', (log) => log.replace(/\s+/g, ' ')],
    ['with the prefix of lnav', eachLine((text) => `[host1]/zookeeper.log│${text}`)],
  ])('%s', (_, change) => expectSame(change(LOG)));

  it('however narrow the terminal or the mail was', async () => {
    const widths = fc.integer({ min: 64, max: 110 });
    await fc.assert(
      fc.property(widths, fc.constantFrom(cutAt, wrapAt), (width, at) => {
        expectSame(at(width)(LOG));
      }),
    );
  });

  it('apart from its facts, if it has no times', () => {
    expect(symptomsIn(LOG.replace(/^20.{22}/gm, ''))).toEqual(expected[0]);
  });
});

it('lines of a server without times and symptoms still count as its log', () => {
  expect(logsOf({ log: 'INFO [main:QuorumPeer@1] - LOOKING' }).files).toMatchObject([{ isTimeless: true }]);
});

it('a symptom has the number of the line in the paste', () => {
  expect(logsOf({ log: `Look:\n\n${cutAt(80)(LOG)}` }).symptoms.map((symptom) => symptom.line)).toEqual([
    3, 6, 13,
  ]);
});

it('the repair of any text keeps its lines in order', async () => {
  const parts = fc.constantFrom(
    '> ',
    '```',
    '`',
    '"',
    '&#',
    '&lt;',
    '<br>',
    ' at a.b(',
    'x'.repeat(70),
    ' ',
    LOG.slice(0, 50),
  );
  const texts = fc.array(fc.array(fc.oneof(parts, fc.string())).map((some) => some.join('')));
  await fc.assert(
    fc.property(texts, (lines) =>
      repaired(lines).every(
        ({ number }, at, all) => number >= (all[at - 1]?.number ?? 1) && number <= lines.length,
      ),
    ),
  );
});
