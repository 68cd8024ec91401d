import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { AssertionFailure } from '../../../protocol/assert.ts';
import { ISSUES } from '../../../protocol/release/release.ts';
import { defectNames, realDefectNames } from '../../../scenarios/format/library.ts';
import { knownDefectOf } from '../../../scenarios/history/known-defect.ts';
import { findDefect, loadCatalogue } from '../../../scenarios/history/runs/load-defects.ts';
import { Simulation } from '../../../sim/run/simulation.ts';
import {
  afterSteps,
  lastLine,
  withCrashingSimulator,
  zabsim,
} from '../../support/reports/small-scenarios.ts';

// test/reports/text/history has the texts for results that the library does not give.

const idsIn = (json: string): readonly string[] => (JSON.parse(json) as { id: string }[]).map(({ id }) => id);

/** A "release" with two defects, whose runs are short. */
const TWO_DEFECTS = '--release ZOOKEEPER-1667,ZOOKEEPER-4466';

describe('zabsim history', () => {
  it('prints a table of issues, titles, versions and promises for each harm', async () => {
    const run = await zabsim('history');
    expect(run.status).toBe(0);
    expect(run.stdout).toMatch(
      /^Defects that lose data:\nissue +what went wrong +versions +broken promise +evidence\n/,
    );
    expect(run.stdout).toMatch(
      /^Defects that stop the service:\n(?:.+\n)+ZOOKEEPER-1419 +Two votes that each beat the other +3\.4\.0–3\.4\.3 +liveness +read$/m,
    );
  });

  it('lists every version with --json, and the defects in the order of the behaviours', async () => {
    const { stdout } = await zabsim('history --json');
    expect(idsIn(stdout)).toEqual(ISSUES.filter((issue) => defectNames().includes(issue)));
    expect(JSON.parse(stdout)).toContainEqual(
      expect.objectContaining({
        id: 'ZOOKEEPER-1419',
        title: 'Two votes that each beat the other',
        versions: ['3.4.0', '3.4.1', '3.4.2', '3.4.3'],
        promise: 'liveness',
        does: [expect.stringContaining('If two votes')],
      }),
    );
  });

  it('have the facts that their whole scenarios state', () => {
    const defects = loadCatalogue().flatMap(({ scenario }) => scenario ?? []);
    expect(defects).toEqual(defects.map(({ plan }) => knownDefectOf(plan)));
  });
});

describe('zabsim history --release', () => {
  it('lists the known defects that the release has, and names the others', async () => {
    const run = await zabsim('history --release 3.5.3');
    expect(run.status).toBe(0);
    expect(run.stdout).toContain(
      `Of ${defectNames().length + realDefectNames().length} known defects, 3.5.3 has `,
    );
    expect(run.stdout).toMatch(/^ZABSIM-3 /m);
    expect(run.stdout).toMatch(/It does not have [^]*ZOOKEEPER-1419/);
  });

  it('has the harm and the evidence of that release', async () => {
    expect((await zabsim('history --release 3.9.4')).stdout).toMatch(
      /^ZABSIM-3 .* service down .* crash-recovery/m,
    );
    expect((await zabsim('history --release 3.9.1')).stdout).toMatch(/^ZOOKEEPER-4643 .* shown$/m);
    expect((await zabsim('history --release 3.8.2')).stdout).toMatch(/^ZOOKEEPER-4643 .* read$/m);
  });

  it('adds the defects without a simulated scenario to the JSON with --all', async () => {
    const others = ['ZABSIM-36', 'ZABSIM-42', 'ZOOKEEPER-4689', 'curator/null-path'];
    const listed = async (flags: string) =>
      idsIn((await zabsim(`history --json ${flags}`)).stdout).filter((id) => others.includes(id));
    expect(await listed('--all')).toEqual(others);
    expect(await listed('--all --release 3.9.4')).toEqual(['ZABSIM-42', 'ZOOKEEPER-4689']);
  });

  it('finds none in the repaired model', async () => {
    const run = await zabsim('history --release repaired');
    expect(run.stdout).toContain(' known defects, repaired has none.');
  });

  it('restricts --json and --check to the defects of the release', async () => {
    for (const flags of ['--json', '--check --json'])
      expect(idsIn((await zabsim(`history --release ZOOKEEPER-1667 ${flags}`)).stdout)).toEqual([
        'ZOOKEEPER-1667',
      ]);
  });

  it('refuses a version that does not exist', async () => {
    const run = await zabsim('history --release 3.4.99');
    expect(run).toMatchObject({ status: 2, stdout: '' });
    expect(run.stderr).toContain('did you mean 3.4.14?');
  });
});

describe('zabsim history ISSUE', () => {
  it.each(['ZOOKEEPER-1667', 'zookeeper-1667', '1667', 'Zookeeper-1667'])(
    'runs %s with the defect and without it',
    async (word) => {
      const run = await zabsim(`history ${word}`);
      expect(run.status).toBe(0);
      expect(run.stdout).toMatch(
        /^ZOOKEEPER-1667: A created.*\nIn its scenario: A client missed a watch event[^]*The two runs diverge[^]*With the defect: ✘ watches is broken[^]*Without it: ✔/,
      );
    },
  );

  it.each([
    ['14199', '`zabsim history` lists them all'],
    ['ZOOKEEPER-4647', '`zabsim history` lists them all'],
    ['zookeper-1277', 'did you mean ZOOKEEPER-1277?'],
    ['curator/nul-path', 'did you mean curator/null-path?'],
    ['paxos', '`zabsim history` lists them all'],
  ])('refuses %s, and corrects the spelling but never the number', async (word, says) => {
    expect(await zabsim(`history ${word}`)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: `error: ${word} is not one of the known defects; ${says}\n`,
    });
  });

  it('says what a defect without a scenario does, and how to simulate it', async () => {
    const run = await zabsim('history zabsim-23');
    expect(run).toMatchObject({ status: 0, stderr: '' });
    expect(run.stdout).toMatch(/begins to serve twice[^]*`--release ZABSIM-23` simulates it/);
  });

  it.each([
    ['ZABSIM-42', /^ZABSIM-42: .*Shown on real servers of .* Symptoms .* Workaround .* --real --zookeeper 3/],
    [
      'curator/null-path',
      /Shown with Curator 5.9.0.* Symptoms .* Workaround .* run curator\/null-path .*Mutex.java/,
    ],
    ['Null-Path', /^curator\/null-path /],
    ['696', /^CURATOR-696 .*5.4.0. The other releases were read from the source/],
    ['4689', /Its releases were read from the source. Symptoms /],
    ['ZABSIM-1', /In its scenario: data lost. In the run on real 3.4.14: no harm to clients/],
    ['4882', /^ZABSIM-4: /],
    ['4785', /^ZOOKEEPER-4643: .* ZOOKEEPER-4785 reports the same defect/],
    ['5094', /`--release ZOOKEEPER-5094` also has ZABSIM-1 and ZABSIM-3/],
    ['ZABSIM-3', /a wrong answer \(up to 3.9.3\), service down \(3.9.4 and newer\)/],
    ['ZABSIM-36 --release 3.9', /3.9 \(3.9.\d+\) does not have it/],
    [
      '4643 --release 3.9.1 --to 3.9.2',
      /3.9.1 has it \(shown on real servers\). 3.9.2 does not have it .*and tried/,
    ],
    ['4643 --release 3.8.2', /3.8.2 has it \(read from the source\)/],
    ['ZABSIM-6 --release 3.9.4', /3.9.4 has it, but only with/],
    ['3911 --release 3.5.10', /does not have it .* has this harm through .*ZOOKEEPER-4646/],
    ['ZABSIM-7 --release 3.5.3', /Parts Only 3.4.12/],
    ['--release 3.9.6 --to 3.8.6', /a downgrade from 3.9.6/],
    ['cve-2024-23944', /^1 known defect fits these words: ZOOKEEPER-4799/],
    ['CVE-2026-100235', /^1 known defect fits these words: ZABSIM-11.*\(CVE-2026-100235\)/],
    ['ZABSIM-12 --release 3.8.8', /3.8.8 does not have it.* Apache's advisory: \S+CVE-2026-100300/],
    ['CVE-2023-44981 --release 3.8.2', /3.8.2 has it \(read from the advisory/],
    [
      '--release 3.9.6 --to 3.9.7',
      /advisories, it repairs CVE-2026-100235, CVE-2026-100252, CVE-2026-100300, CVE-2026-100302 and CVE-2026-115448\./,
    ],
    [
      '--release 3.9.5 --to 3.9.4',
      /it brings CVE-2026-24281 and CVE-2026-24308\. .* it leaves CVE-2026-59739, /,
    ],
    ['curator', /^15 known defects/],
  ])('prints the record of %s', async (words, text) => {
    const { status, stdout } = await zabsim(`history ${words}`);
    expect([status, stdout.replace(/\s+/g, ' ')]).toEqual([0, expect.stringMatching(text)]);
  });

  it('takes the seed from --seed or from ZABSIM_SEED', async () => {
    const given = await zabsim('history 1667 --seed 17');
    expect(given.stdout).toContain('--seed 17 --release repaired');
    const fromEnv = await zabsim('history 1667', { env: { ZABSIM_SEED: '23' } });
    expect(fromEnv.stdout).toContain('--seed 23 --release repaired');
  });

  it.each(['history 1667', 'history 1667 --check'])(
    'fails if the defect has no effect: %s',
    async (words) => {
      // Every defect of the library has its effect, so both runs get the result of a run without faults.
      const { plan } = findDefect(loadCatalogue(), 'ZOOKEEPER-1667');
      const harmless = new Simulation({ ...plan, timeline: [] }, '1').advance(Infinity);
      const spy = vi.spyOn(Simulation.prototype, 'advance').mockReturnValue(harmless);
      onTestFinished(() => spy.mockRestore());
      expect(await zabsim(words)).toMatchObject({ status: 1, stderr: '' });
    },
  );

  it('prints plain text to a pipe, and the same text in colour if FORCE_COLOR is set', async () => {
    const coloured = await zabsim('history 1667', { env: { FORCE_COLOR: '1' } });
    const plain = await zabsim('history 1667');
    expect(plain.stdout).not.toContain('\u001b[');
    expect(coloured.stdout).toContain('\u001b[');
    expect(coloured.stdout.replace(/\u001b\[[\d;]*m/g, '')).toBe(plain.stdout);
  });

  it('reports a defect of Zabsim with the command that reproduces it', async () => {
    const run = await withCrashingSimulator(new AssertionFailure('impossible'), () => zabsim('history 1419'));
    expect(run.status).toBe(70);
    expect(run.stderr).toContain('npx zabsim run ZOOKEEPER-1419 --seed 1\n');
  });

  it('can be interrupted', async () => {
    expect(await zabsim('history 1419', { interruptWhen: () => true })).toMatchObject({
      status: 130,
      stdout: '',
    });
  });
});

describe('zabsim history WORDS', () => {
  it('answers with the defect in its first line, and says whether an upgrade helps', async () => {
    const run = await zabsim('history The current epoch is older than the last zxid');
    expect(run.status).toBe(0);
    expect(run.stdout).toMatch(/^1 known defect has this message: ZOOKEEPER-1653\. /);
    expect(run.stdout.replace(/\s+/g, ' ')).toContain('still has it, so an upgrade is no cure.');
  });

  it('leaves out the defects that the given release does not have', async () => {
    expect(idsIn((await zabsim('history no snapshot found --json')).stdout)).toEqual([
      'ZOOKEEPER-3056',
      'ZABSIM-24',
    ]);
    expect(idsIn((await zabsim('history no snapshot found --json --release 3.8.4')).stdout)).toEqual([
      'ZABSIM-24',
    ]);
    expect((await zabsim('history older than the last zxid --release 3.4.14')).stdout).toMatch(
      /^No known defect of 3.4.14 has this message/,
    );
  });

  it('describes a defect that only `zabsim logs` recognizes', async () => {
    expect((await zabsim('history 2247')).stdout).toContain('It is repaired in 3.4.9 and 3.5.3.');
  });

  it.each([
    ['history my coffee is cold', 'no known defect has these words'],
    ['history older than the last zxid --check', '--check needs an issue'],
    [`history ${'epoch '.repeat(4000)}zxid`, 'more than 20,000 characters'],
  ])('refuses the words of case %#', async (words, says) => {
    const run = await zabsim(words);
    expect(run).toMatchObject({ status: 2, stdout: '' });
    expect(run.stderr).toContain(says);
  });
});

describe('zabsim history --check', () => {
  it('prints one array of id, promise, red and green with --json', async () => {
    const run = await zabsim(`history --check --json ${TWO_DEFECTS}`);
    expect(run).toMatchObject({ status: 0, stderr: '' });
    expect(JSON.parse(run.stdout)).toEqual([
      { id: 'ZOOKEEPER-1667', promise: 'watches', red: true, green: true },
      { id: 'ZOOKEEPER-4466', promise: 'watches', red: true, green: true },
    ]);
  });

  it('shows progress on a terminal after two seconds, and clears it at the end', async () => {
    const run = await zabsim(`history --check --seeds 1..3 --json ${TWO_DEFECTS}`, {
      isTty: true,
      clockStepMs: 600,
    });
    expect(run.stderr).toMatch(/history {2}\d+ of 6 pairs/);
    expect(run.stderr.endsWith('\r\u001b[2K')).toBe(true);
    expect(JSON.parse(run.stdout)).toMatchObject([{ runs: 3, redRuns: 3, greenRuns: 3 }, { runs: 3 }]);
  });

  it('prints the defects that were checked before an interrupt', async () => {
    const run = await zabsim(`history --check --json ${TWO_DEFECTS}`, { interruptWhen: afterSteps(2) });
    expect(run.status).toBe(130);
    expect(JSON.parse(run.stdout)).toHaveLength(1);
  });
});

describe('the options of zabsim history', () => {
  it.each([
    ['history --seeds 1..3', '--seeds can only be used with --check'],
    ['history --all', '--all needs --json'],
    ['history ZABSIM-42 --check', 'needs an issue that has a simulated scenario'],
    ['history curator/null-path --real', 'is a defect of Curator'],
    ['history --seed 3', '--seed can only be used with an issue or with --check'],
    ['history 1419 --release 3.4.3 --check', 'and no --release'],
    ['history null-path --release 3.9.4', 'is a defect of Curator'],
    ['history 3.8.4', 'use --release 3.8.4'],
    ['history --zookeeper 3.8.4', '--release names the release'],
    ['history CVE-2021-44228', 'does not know this CVE'],
    ['history --check --seed 1 --seeds 1..2', 'cannot be used with'],
  ])('cannot be combined as in %s', async (words, says) => {
    const run = await zabsim(words);
    expect(run).toMatchObject({ status: 2, stdout: '' });
    expect(run.stderr).toContain(says);
  });
});

describe('zabsim list', () => {
  it('has one line for all known defects', async () => {
    const run = await zabsim('list');
    expect(lastLine(run.stdout)?.replace(/ +/g, ' ')).toBe(
      `history/… ${defectNames().length} defects of older releases: \`zabsim history\`.`,
    );
  });
});
