import { TUNED } from '../../tools/seeds/tuned.ts';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FuzzJson } from '../../../reports/formats/fuzz-formats.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { repeatIn } from '../../support/reports/tokens.ts';
import { unluckySeeds, zabsim } from '../../support/reports/small-scenarios.ts';

/** Three defects of 3.4.13 lose a write together. One of them also harms upgrades, but no server is upgraded here. */
const THREE_CRASHES = `release: 3.4.13
generated: true
ensemble:
  servers:
    - { name: zk1, id: 0 }
    - { name: zk3, id: 128 }
    - { name: zk5, id: 253 }
  tickTime: 200ms
  syncLimit: 6
processes:
  boot: { uniform: [50ms, 150ms] }
clients:
  alice:
    session: 600ms
    afterExpiry: stop
    start: 500ms
    does:
      - { at: 601ms, create: /a, data: '{client}-{n}' }
timeline:
  - { at: 1346ms, crash: zk5 }
  - { at: 2379ms, crash: leader, power: lost, lose: all, afterWrites: 1, restartAfter: 100ms }
  - { then: 0s, crash: zk1, power: lost, restartAfter: 10ms }
duration: 3s
settling: 157s
`;

const NO_FSYNC = `ensemble: { servers: 3, tickTime: 500ms, forceSync: false }
clients:
  app: { does: [{ every: 500ms, from: 2s, create: '/a-{n}' }] }
timeline: [{ at: 6s, crash: all, power: lost, lose: all, restartAfter: 1s }]
duration: 9s
`;

const OLD_CLIENT = `release: 3.9.7
ensemble: { servers: 3, tickTime: 500ms }
clients:
  app: { library: { java: 3.4.14 }, session: 3s, firstXid: 4294967294, does: [{ at: 4s, create: /app }] }
duration: 6s
`;

const scenarioOf = (issue: string): string =>
  readFileSync(`scenarios/history/${issue}.yaml`, 'utf8').replace(/^history:\n(?: .*\n)+/m, '');

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

/** The first `Tried` of a report without its twin, or else the first `Next` without its commands. */
function nextIn(report: string): string | undefined {
  const tried = / Tried (.*?) Next /.exec(oneLine(report))?.[1];
  return (
    tried?.replace(/^With\w* .*? this seed keeps .*?\.(?: |$)/, '') ??
    / Next (.*?\.) /.exec(oneLine(report))?.[1]
  );
}

async function output(words: string, text = ''): Promise<string> {
  return (await zabsim(words, { disk: { 'a.yaml': text } })).stdout;
}

const nextOf = async (words: string, text?: string): Promise<string | undefined> =>
  nextIn(await output(words, text));

const kept = (release: string, promise: string, seed = '1'): string =>
  `With --release ${release}, this seed and seeds ${seed}/1 to ${seed}/4 keep ${promise}.`;

describe('the advice to upgrade', () => {
  it('says what was seen on the new release, and has no steps for an upgrade that the run does not make', async () => {
    const report = await output('run a.yaml --seed 813/39', THREE_CRASHES);
    expect(nextIn(report)).toBe(kept('3.5.10', 'committed-logs-agree', '813/39'));
    expect(oneLine(report)).toContain('ZOOKEEPER-3056 (only in 3.4.6–3.4.14)');
  });

  it('passes over a release that repairs the defect, but has the failure through another one', async () => {
    const words = 'run a.yaml --seed 1 --release';
    const text = scenarioOf('ZOOKEEPER-4269');
    expect(await nextOf(`${words} 3.4.3`, text)).toBe(
      `${kept('3.4.14', 'crash-recovery')} On 3.4.4 (without ZOOKEEPER-1427), this seed breaks crash-recovery.`,
    );
    expect(await output(`${words} 3.4.4`, text)).toContain('crash-recovery was broken');
    expect(await output(`${words} 3.4.14`, text)).not.toContain('crash-recovery was broken');
  });

  it('passes over a release that breaks another promise instead', async () => {
    expect(await nextOf('run a.yaml --seed 1 --release 3.5.5', scenarioOf('ZOOKEEPER-3320'))).toBe(
      `${kept('3.5.10', 'liveness')} On 3.5.6 (without ZOOKEEPER-3320), this seed breaks servers-equal.`,
    );
  });

  it('is not given if the failure remains on the newest release', async () => {
    expect(await nextOf('run a.yaml --seed 1 --release ZOOKEEPER-335', scenarioOf('ZABSIM-17'))).toBe(
      'On 3.9.7 (without ZOOKEEPER-335), this seed breaks one-leader-per-epoch.',
    );
  });

  it('is not given if the newest release has the defect', async () => {
    const report = await output('run a.yaml --seed 1 --release 3.6.3', scenarioOf('ZOOKEEPER-1653'));
    expect(nextIn(report)).toBe('');
    expect(oneLine(report)).toMatch(
      /ZOOKEEPER-1653 \((?:not fixed in the newest release|.*3\.10\.0 has it too)\)/,
    );
  });

  it('is not given if the upgrade itself has failed', async () => {
    const words = 'run a.yaml --seed 1 --release 3.4.13 --json';
    const { promises } = JSON.parse(await output(words, scenarioOf('ZOOKEEPER-3056'))) as RunResult;
    expect(promises.find(({ name }) => name === 'crash-recovery')?.brokenBy).toMatchObject({
      defects: ['ZOOKEEPER-3056'],
      upgrades: [],
      workarounds: ['ZOOKEEPER-3056'],
    });
  });

  it('is tried on servers that have releases of their own', async () => {
    const servers = ['zk1', 'zk2', 'zk3'].map((name) => `{ name: ${name}, release: 3.5.6 }`).join(', ');
    const text = scenarioOf('ZOOKEEPER-4269').replace('[zk1, zk2, zk3]', `[${servers}]`);
    expect(await nextOf('run a.yaml --seed 1', text)).toBe(
      'With 3.5.10 in place of each affected release, this seed and seeds 1/1 to 1/4 keep crash-recovery.',
    );
  });

  it('has no flag if only the library of a client has the defect', async () => {
    expect(await nextOf('run a.yaml --seed 1', OLD_CLIENT)).toBe(
      'With 3.5.5 in place of each affected release, this seed and seeds 1/1 to 1/4 keep requests-answered.',
    );
  });

  it('is tried for the first failures of a series, and not for each repetition', async () => {
    const lines = (await output(`run unlucky.yaml --seeds 1..${unluckySeeds(60)[9]} --json`))
      .trim()
      .split('\n');
    const tried = lines
      .flatMap((line) => (JSON.parse(line) as RunResult).promises)
      .flatMap(({ brokenBy }) => (brokenBy ? [brokenBy.upgrades] : []));
    expect([tried[0], tried.at(-1)]).toEqual([
      [{ release: '3.9.7', flag: '3.9.7', outcome: 'kept', seeds: 5 }],
      undefined,
    ]);
  });
});

describe('the advice of a campaign', () => {
  const FUZZ = `fuzz --seed ${TUNED.singleRun} --only 116 --release 3.4.13`;
  const ADVICE = kept('3.9.3', 'crash-recovery', `${TUNED.singleRun}/116`);

  it('is the same in its report, in JUnit, in a replay and after a merge', async () => {
    const { stdout, files } = await zabsim(`${FUZZ} --junit a.xml`);
    const json = await output(`${FUZZ} --json`);
    const merged = await zabsim('merge a.json', { disk: { 'a.json': json } });
    const replayed = await zabsim(repeatIn(stdout).words);
    const reports = [stdout, files.get('a.xml') ?? '', merged.stdout, replayed.stdout];
    expect(reports.map(nextIn)).toEqual(Array(4).fill(ADVICE));
  });

  it('is tried on the scenario of the user too', async () => {
    const words = 'fuzz a.yaml --runs 1 --seed 1 --jobs 1 --release 3.4.14 --json';
    const { failures } = JSON.parse(await output(words, OLD_CLIENT)) as FuzzJson;
    expect(failures[0]?.brokenBy?.upgrades).toMatchObject([{ release: '3.5.5', outcome: 'kept' }]);
  });

  it('only states the repair for a report of an earlier Zabsim', async () => {
    const disk = { 'a.json': readFileSync('test/testdata/version-1/457be05/report.json', 'utf8') };
    const report = oneLine((await zabsim('merge a.json', { disk })).stdout);
    expect(report).toMatch(/broken by ZOOKEEPER-3911 \(fixed in /);
    expect(report).not.toContain(' Tried ');
  });
});

describe('a failure with forceSync=no', () => {
  it.each([
    'run a.yaml --seed 1',
    'run a.yaml --seed 1 --release 3.4.13',
    'fuzz a.yaml --runs 1 --seed 1 --jobs 1',
  ])('is put down to that setting by `%s`', async (words) => {
    const report = await output(words, NO_FSYNC);
    expect(nextIn(report)).toBe('Remove forceSync=no from the settings of all servers.');
    expect(oneLine(report)).not.toMatch(/report this as a defect|With --release/);
  });
});
