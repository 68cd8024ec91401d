import { describe, expect, it } from 'vitest';
import { zabsim } from '../../support/reports/small-scenarios.ts';

type Lists = Record<'repairs' | 'brings' | 'both', readonly { id: string }[]>;

async function compare(from: string, to: string) {
  const { stdout } = await zabsim(`history --release ${from} --to ${to} --json`);
  const { repairs, brings, both } = JSON.parse(stdout) as Lists;
  const ids = (list: Lists['both']): string[] => list.map(({ id }) => id);
  return { repairs: ids(repairs), brings: ids(brings), both: ids(both) };
}

describe('zabsim history --release OLD --to NEW', () => {
  it('says first how much an upgrade repairs and brings, and then lists it', async () => {
    const { status, stdout } = await zabsim('history --release 3.5.9 --to 3.5.10');
    const { repairs, brings, both } = await compare('3.5.9', '3.5.10');
    expect(status).toBe(0);
    expect(stdout.split('\n\n')[0]?.replaceAll('\n', ' ')).toContain(
      `from 3.5.9 to 3.5.10 repairs ${repairs.length} and brings ${brings.length}. Both have ${both.length}.`,
    );
    expect(stdout).toMatch(/It repairs:[^]*-3642[^]*It brings:[^]*-4685[^]*Both have:[^]*-4643/);
  });

  it('counts only what it lists, and points to `downtime` for changed defaults', async () => {
    const { stdout } = await zabsim('history --release 3.9.7 --to 3.10.0');
    expect(stdout).toMatch(/listed below[^]*downtime zoo.cfg --release 3.9.7 --to-release 3.10.0/);
  });

  it.each([
    ['ZOOKEEPER-3642', '3.5.9', '3.5.10'],
    ['ZOOKEEPER-3642', '3.6.2', '3.6.3'],
    ['ZOOKEEPER-3642', '3.6.2', '3.7.0'],
    ['ZOOKEEPER-3988', '3.6.3', '3.6.4'],
    ['ZOOKEEPER-3988', '3.7.0', '3.7.1'],
  ])('repairs %s from %s to %s, and brings it on the way back', async (issue, from, to) => {
    expect((await compare(from, to)).repairs).toContain(issue);
    expect((await compare(to, from)).brings).toContain(issue);
  });

  it('does not bring a loss that the old release had in another way, in either direction', async () => {
    const { stdout } = await zabsim('history --release 3.5.9 --to 3.5.10');
    expect(stdout).toMatch(
      /-3911 .*\(3.5.10 has this harm through [^]*Both have:[^]*-4646 .*\(3.5.9 has this harm through ZOOKEEPER-3911/,
    );
    expect((await compare('3.5.9', '3.5.10')).brings).toEqual(['ZOOKEEPER-4394', 'ZOOKEEPER-4685']);
    expect((await compare('3.5.10', '3.5.9')).both).toContain('ZOOKEEPER-3911');
    expect((await compare('3.4.9', '3.5.10')).brings).toContain('ZOOKEEPER-4646');
  });

  it('names both harms of a defect whose harm changes', async () => {
    const { stdout } = await zabsim('history --release 3.9.3 --to 3.9.4');
    expect(stdout).toMatch(/^ZABSIM-3 .* service down, before: a wrong answer$/m);
  });

  it('finds no difference between a release and itself', async () => {
    expect(await compare('3.8', '3.8.8')).toMatchObject({ repairs: [], brings: [] });
  });

  it('does not call a defect repaired that only the upgrade shows', async () => {
    const { repairs, brings } = await compare('3.4.14', '3.9');
    expect([repairs, brings].map((ids) => ids.includes('ZOOKEEPER-3056'))).toEqual([false, true]);
  });

  it.each([
    ['--to 3.6', 'use --release OLD --to NEW'],
    ['quota root --release 3.5 --to 3.6', '--to takes the name of one known defect'],
    ['--release 3.5 --to 3.5.99', '--to: expected a version'],
    ['--release 3.5 --to 3.6 --check', 'cannot be used with'],
  ])('refuses %s', async (words, says) => {
    const { status, stderr } = await zabsim(`history ${words}`);
    expect([status, stderr]).toEqual([2, expect.stringContaining(says)]);
  });
});

describe('the number of an issue', () => {
  it.each([
    ['3104', /repaired in 3.5.5/],
    ['3988', /repaired in 3.6.4 and 3.7.1/],
  ])('%s is known although it is not simulated', async (issue, repair) => {
    expect((await zabsim(`history ${issue}`)).stdout).toMatch(repair);
  });

  it.each([
    'history 4647',
    'history 3104 --real',
    'history --release ZOOKEEPER-4647',
    'run ZOOKEEPER-4647',
    'run quiet.yaml --release 3.9.4,-ZOOKEEPER-4647',
  ])('is not corrected into another one: %s', async (command) => {
    const { status, stderr } = await zabsim(command);
    expect(status).toBe(2);
    expect(stderr).not.toContain('did you mean');
  });
});
