import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { expectToFitScreen } from '../../support/reports/screen.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

async function reportOf(name: string, flags: string): Promise<string> {
  const disk = { 'a.yaml': readFileSync(`test/testdata/cases/waits/${name}.yaml`, 'utf8') };
  const { stdout } = await zabsim(`run a.yaml ${flags}`, { disk });
  if (!/--seeds|--verbose/.test(flags)) expectToFitScreen(stdout);
  return stdout.replaceAll(/\s+/g, ' ');
}

describe('the report of a wait', () => {
  it.each([
    [
      'reconnect-gap',
      '--seed 1',
      /zk1 lost power.*Phases .* app waited for a connection to zk1.*kazoo waits up to T; T is the session timeout of 20s/,
      /Next/,
    ],
    [
      'wrong-rule',
      '--seed 2',
      / 1\d\.\d s app waited for a connection to zk1.*Curator waits up to T\/H/,
      /quorum is|serves nobody/,
    ],
    [
      'second-fault',
      '--seed 1',
      /disk of zk1 took .* per fsync.*zk2 crashed.*any one of these edits.*timeline\.0=null.*timeline\.1=null/,
      /either/,
    ],
    ['untried-remedy', '--seeds 1..8', /Runs 6 of 8 .*kazoo waits/, /Raise the session|✘.*✘ The/],
    [
      'symptom-remedy',
      '--seed 1',
      /Tried [^:]*meet the expectation[^:]*: --vary clients\.app\.servers=null/,
      /Next Raise/,
    ],
    [
      'symptom-remedy',
      '--seeds 1..3',
      /Tried [^:]*meet the expectation[^:]*: --vary clients\.app\.servers=null/,
      /Raise/,
    ],
    ['symptom-remedy', '--seed 1 --no-causes', /Phases .* zk1 was down/, /Tried/],
    ['remedy-by-luck', '--seed 3', /the outage lasts up to 20\.\d s with seeds 3\.\.5/, /does not happen/],
    [
      'longest-outage',
      '--seeds 1..5',
      /Harm: No write was committed for (\S+) s.* lost power.* worst \1 s/,
      /cause of/,
    ],
    ['only-reads', '--seed 1', /reader had no service for/, /could not write/],
    ['only-reads', '--seeds 1..3', /Single clients had no service/, /could not write/],
    [
      'two-causes',
      '--seeds 1..3',
      /zk2 and zk3 were down.*could not be reached.*--vary timeline\.1=null --vary timeline\.0=null/,
      /cause of|voters from/,
    ],
  ])('of %s with %s gives one reason', async (name, flags, said, unsaid) => {
    const report = await reportOf(name, flags);
    expect(report).toMatch(said);
    expect(report).not.toMatch(unsaid);
  });
});

const stdoutOf = async (text: string, flags: string): Promise<string> =>
  (await zabsim(`run a.yaml ${flags}`, { disk: { 'a.yaml': text } })).stdout.replaceAll(/\s+/g, ' ');

const story = (app: string, faults: string, more = ''): string => `
ensemble: { servers: 3 }
clients: { app: { ${app}, does: [{ every: 500ms, from: 2s, set: / }] } }
timeline: [${faults}]
duration: 40s
${more}`;

it('a trial says so if the outage would still miss its limit', async () => {
  const limited = (ms: string): string =>
    story(
      'session: 40s, servers: [zk1]',
      '{ at: 5s, pause: leader, for: 15s }',
      `expect: [{ outage: { atMost: ${ms} } }]`,
    );
  expect(await stdoutOf(limited('1s'), '--seed 1')).toMatch(/still missed: --vary ensemble\.syncLimit=2/);
  expect(await stdoutOf(limited('9900ms'), '--seed 1')).not.toContain('still missed');
});

it('of the clients that miss one line, that with the longest wait is told', async () => {
  const text = story(
    'count: 4, servers: [zk1]',
    '{ at: 5s, crash: zk1, for: 3s }',
    'expect: [{ outage: { atMost: 1s }, client: app }]',
  );
  const lengths = [
    ...(await stdoutOf(text, '--seed 1 --json --no-causes')).matchAll(/"seen":"[^"]* ([\d.]+) s"/g),
  ];
  const longest = Math.max(...lengths.map(([, seconds]) => Number(seconds)));
  expect(lengths).toHaveLength(4);
  expect(await stdoutOf(text, '--seed 1 --no-causes')).toContain(
    `without writes for ${longest.toFixed(3)} s.`,
  );
});

it('a summary that has passed names the seed whose faults it lists', async () => {
  const text = story('session: 4s', '{ at: 5s, crash: any follower }');
  expect(await stdoutOf(text, '--seeds 1..8')).toMatch(
    /The longest outage of a client was with seed [2-8]\. Faults before/,
  );
});

it('the wait of a client names a snapshot that the new leader wrote', async () => {
  const report = await reportOf('large-snapshot', '--seed 119');
  expect(report).toMatch(/zk2 wrote a snapshot of all data.* app waited to hear from zk3/);
});
