import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { consequencesText, storyLines } from '../../../../reports/text/explanations/story-text.ts';
import type { ChainLink } from '../../../../sim/model/trace/chain.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { zabsim } from '../../../support/reports/small-scenarios.ts';

const proof = { event: 'committed', atMs: 0, index: 0 } as const;
const LINKS: readonly ChainLink[] = [
  { atMs: 900, text: 'The disk of zk3 stalled.', proof },
  { atMs: 4000, text: 'zk3 proposed it.', copies: [], proof },
  {
    atMs: 14_025,
    text: 'zk3 committed it, counting itself and zk1 as ACKs.',
    copies: ['zk1'],
    isViolation: true,
    proof,
  },
  { atMs: 14_030, text: 'zk3 crashed.', copies: ['zk1'], proof },
];

describe('the lines of a story', () => {
  it('have the times, the mark and the copies in columns', () => {
    expect(storyLines(LINKS, { columns: 58, palette: PLAIN })).toEqual([
      '                                                   on disk',
      '   0.900 s  The disk of zk3 stalled.',
      '   4.000 s  zk3 proposed it.                       –',
      '▶ 14.025 s  zk3 committed it, counting itself and  zk1',
      '            zk1 as ACKs.',
      '  14.030 s  zk3 crashed.                           zk1',
    ]);
  });

  it('name the copies only where they change, if the text is too narrow for a column', () => {
    const text = storyLines(LINKS, { columns: 45, palette: PLAIN }).join(' ').replace(/ +/g, ' ');
    expect(text.match(/\[.*?\]/g)).toEqual(['[on disk: –]', '[on disk: zk1]']);
  });

  it('say what the hidden probe client is, if a step names it', () => {
    const link = { atMs: 0, text: 'settling-probe lost its connection.', proof };
    expect(storyLines([link], { columns: 100, palette: PLAIN })[1]).toMatch(
      /^settling-probe is Zabsim's own/,
    );
  });

  it('keep the names of users as text', () => {
    const link = { atMs: 0, text: '\u001B[2Ja proposed it.', copies: ['\u001B[31mzk1'], proof };
    expect(storyLines([link], { columns: 80, palette: PLAIN }).join()).not.toContain('\u001B');
  });
});

it.each([
  [undefined, []],
  [[], ['This run breaks only step rules.']],
  [['atomicity', 'watches'], ['The run goes on to break atomicity and watches.']],
])('a failure that goes on to break %j says %j', (goesOnToBreak, sentences) => {
  expect(consequencesText({ goesOnToBreak })).toEqual(sentences);
});

describe('one mistake that breaks several promises', () => {
  const RUN = 'run ZABSIM-1 --release ZABSIM-1 --seed 1';
  const marksIn = (text: string): number => text.match(/▶ +[\d.]+ s /g)?.length ?? 0;

  it('is told once, before the name of its defect', async () => {
    const { stdout } = await zabsim(RUN);
    expect(marksIn(stdout)).toBe(1);
    expect(stdout).toMatch(/promises nothing-committed-lost, quorum-commits, .*▶.*was broken by ZABSIM-1/s);
  });

  it('has an entry with a story for each promise in the JSON and in JUnit', async () => {
    const { stdout, files } = await zabsim(`${RUN} --json --junit a.xml`);
    const broken = (JSON.parse(stdout) as RunResult).promises.filter(({ kept }) => !kept);
    const failures = files.get('a.xml')?.match(/<failure.*?<\/failure>/gs) ?? [];
    expect(broken.map(({ chain }) => chain?.txn?.zxid)).toEqual(Array(4).fill('0x100000002'));
    expect(failures.map(marksIn)).toEqual([1, 1, 1, 1]);
  });

  it('is told once in a campaign, where each failure keeps its command', async () => {
    const { stdout } = await zabsim('fuzz --release ZOOKEEPER-2845 --seed 1 --only 14');
    const count = (pattern: RegExp): number => stdout.match(pattern)?.length ?? 0;
    expect(marksIn(stdout)).toBe(1);
    expect(count(/The same mistake as for [a-z-]+ with the seed 1\/14\./g)).toBeGreaterThan(0);
    expect(count(/^npx zabsim replay/gm)).toBe(1 + count(/The same mistake/g));
  });
});
