import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { planAt, runSimulation, VERSION, writeScenario } from '../../../reports/api/index.ts';
import type { FuzzJson } from '../../../reports/formats/fuzz-formats.ts';
import { filesIn, newFolder, realCommandLine } from '../../support/reports/real-command-line.ts';
import { campaign, DEFECT, FAILURES, savedRuns } from '../../support/scenarios/campaigns.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { TUNED } from '../../tools/seeds/tuned.ts';

const STORED = 'test/testdata/version-1';

const zabsim = (...words: string[]) => realCommandLine(words);

/** Copies the stored files as an editor or a shell would save them, and returns where each one is. */
function copies(save: (text: string) => string | Buffer): (name: string) => string {
  const folder = newFolder();
  for (const [name, text] of filesIn(STORED)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), save(text));
  }
  return (name) => join(folder, name);
}

const resume = (journal: string, ...words: string[]) =>
  zabsim('fuzz', '--resume', '--journal', journal, '--failures', `${journal}-failures`, '--json', ...words);

const withWindowsEnds = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;

/** Runs may change between builds, so what is compared here is what the files say, and not the fingerprints. */
describe.each([
  ['as they were written', (text: string) => text],
  ['with CRLF and a byte order mark', withWindowsEnds],
])('files in version 1 of their formats, %s,', (_how, save) => {
  const at = copies(save);

  it('are scenarios without a mistake', async () => {
    const scenarios = [...filesIn(STORED).keys()].filter((name) => name.endsWith('.yaml'));
    const { status, stderr } = await zabsim('check', ...scenarios.map(at));
    expect(stderr).not.toContain('error');
    expect(status).toBe(0);
  });

  it.each([
    ['failure-of-code.yaml', 'mutual-exclusion', 'an older build'],
    ['457be05/failure-of-code.yaml', 'mutual-exclusion', 'an older build'],
    ['9105d272/failure.yaml', 'legal-packets', 'build'],
    ['9105d272/failure-of-code.yaml', 'mutual-exclusion', 'build'],
  ])('are failures that can be replayed: %s', async (file, promise, build) => {
    const { status, stdout, stderr } = await zabsim('replay', at(file));
    expect(stdout).toContain(
      file.includes('of-code')
        ? `${promise} is still broken in the recording, but only the code of the test can tell`
        : `not fixed: ${promise} is still broken`,
    );
    expect(stdout).toContain(`recorded by Zabsim 0.1.0, ${build}`);
    expect(stderr).not.toContain('cut off');
    expect(status).toBe(1);
  });

  // Its only server had an election when it was recorded, and now runs standalone.
  it('are failures whose replay says that the run differs, and finds them with another seed: failure.yaml', async () => {
    const { status, stdout, stderr } = await zabsim('replay', at('failure.yaml'));
    expect(stdout).toContain('not fixed: atomicity is kept with the recorded seed 1/41, but still broken');
    expect(stdout).toMatch(/^✘ Not fixed: atomicity is still broken, now with the seed/);
    expect(stdout).toContain('another run than recorded');
    expect(stdout).toContain('recorded by Zabsim 0.1.0, an older build');
    expect(stderr).not.toContain('cut off');
    expect(status).toBe(1);
  });

  // This failure depends on the timing of its build, so other builds need not break its promise.
  it('are failures that run with their recorded seed and release: 457be05/failure.yaml', async () => {
    const { stdout, stderr } = await zabsim('run', at('457be05/failure.yaml'), '--json');
    const servers = [{ name: 'zk1' }, { name: 'zk2' }];
    expect(JSON.parse(stdout)).toMatchObject({ seed: '3/2', release: '3.4.13', servers });
    expect(stderr).toBe('');
  });

  it.each([
    ['served.tape', 'crash', 'kept', 0],
    ['457be05/served.tape', 'crash', 'kept', 0],
    // Only one client enters the section of this tape, so mutual exclusion is not shown.
    ['9105d272/served.tape', 'crash', 'failed', 1],
    ['9105d272/hunt.tape', 'disconnect', 'broken', 1],
  ])('are tapes that can be replayed: %s', async (tape, kind, verdict, expected) => {
    const { status, stdout } = await zabsim('replay', at(tape), '--json');
    expect(JSON.parse(stdout)).toMatchObject({ verdict, faults: [{ kind }] });
    expect(status).toBe(expected);
  });

  it.each([
    ['finished.jsonl', '3', 12, ['nothing-committed-lost'], 'an older build.'],
    // Its failure had no file yet, so that run is made again. 3.4.13 acknowledges NEWLEADER too early.
    ['interrupted.jsonl', '3', 6, ['quorum-commits'], 'an older build.'],
    ['457be05/campaign.jsonl', '3', 12, ['nothing-committed-lost'], 'an older build.'],
    ['9105d272/campaign.jsonl', '6', 6, ['legal-packets'], 'build'],
  ])('are campaigns that can be resumed: %s', async (journal, seed, runs, broken, build) => {
    const { status, stdout, stderr } = await resume(at(journal), '--shrink-time', '1ms');
    expect(stderr).toContain(`${journal} was written by Zabsim 0.1.0, ${build}`);
    const report = JSON.parse(stdout) as FuzzJson;
    expect(report).toMatchObject({ seed, runs, interrupted: false, troubles: [] });
    expect(report.failures.map(({ promise }) => promise)).toEqual(broken);
    expect(status).toBe(1);
  });
});

const SINCE_0_2 = ['e4e61dac', 'c3c72a9d/simulated', 'e67cf68d/simulated', '302fe4a2/simulated'];

describe.each(SINCE_0_2)('the files in %s', (release) => {
  const copy = copies((text) => text);
  const at = (name: string): string => copy(`${release}/${name}`);

  it.each([
    ['failure.yaml', 'legal-packets'],
    ['failure-of-code.yaml', 'mutual-exclusion'],
    ['hunt.tape', 'mutual-exclusion'],
  ])('can be replayed: %s breaks %s', async (file, promise) => {
    const { status, stdout } = await zabsim('replay', at(file));
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(`^✘ [^]*(?:promise ${promise}\\b| ${promise} is broken[.:])`),
    ]);
  });

  it('can be resumed and merged', async () => {
    const report = { seed: '6', runs: 6, failures: [{ promise: 'legal-packets' }] };
    const ends = [await resume(at('campaign.jsonl')), await zabsim('merge', at('report.json'), '--json')];
    for (const { status, stdout } of ends) expect([status, JSON.parse(stdout)]).toMatchObject([1, report]);
  });
});

describe.each([
  '30957ddf/on-minority.yaml',
  '30957ddf/roles.yaml',
  '30957ddf/roles.tape',
  '3922690e/roles.yaml',
  '3922690e/roles.tape',
])('a role in `on` keeps the meaning of the release that has written %s', (name) => {
  const plan = planAt(`${STORED}/${name}`);
  const { seed = '', fingerprint } = plan.recorded ?? {};

  it('when the file is run', () => {
    expect(runSimulation(plan, seed)).toMatchObject({ fingerprint, verdict: expect.any(String) as string });
  });

  it('when this release writes the file anew', () => {
    const again = writeScenario({
      ...plan,
      recorded: plan.recorded && { ...plan.recorded, version: VERSION },
    });
    const { verdict, fingerprint: same } = runSimulation(plan, seed);
    expect(runSimulation(planOf(again), seed)).toMatchObject({ verdict, fingerprint: same });
  });
});

describe('a scenario that passed in 0.5.0 because `on: any follower` was the first follower', () => {
  const file = `${STORED}/30957ddf/any-follower.yaml`;

  it('passes again with the line of the changelog', async () => {
    const folder = newFolder({ 'old.yaml': `${readFileSync(file, 'utf8')}roleInOn: first\n` });
    const { status, stderr } = await zabsim('run', join(folder, 'old.yaml'), '--seeds', '1..5');
    expect([status, stderr]).toEqual([0, '']);
  });
});

describe('a failure that 0.1.0 has stored is recognized when this release finds it again', () => {
  /** The stored campaign gets a seed with which today's generator finds the defect too. */
  const stored = (name: string): string =>
    readFileSync(join(STORED, '9105d272', name), 'utf8').replaceAll(/(?<="seed": ?")6\b/g, TUNED.failsAtOnce);
  /** The stored campaign with more runs, some of which show the same defect. */
  const LONGER = { seed: TUNED.failsAtOnce, profile: 'quick', release: DEFECT, length: { runs: 12 } };

  it('in a failure file in the folder, and gets no second file', async () => {
    const old = `${FAILURES}/old.yaml`;
    const ended = await campaign(LONGER, { disk: [[old, stored('failure.yaml')]] });
    expect(ended.report).toMatchObject({
      failures: [{ file: old }],
      remembered: [{ file: old, state: 'failing' }],
    });
    expect([...savedRuns(ended).keys()]).toEqual([old]);
  });
});

it.each(['9105d272', ...SINCE_0_2])(
  'the faults that `zabsim hunt` of %s has stored make its program fail again',
  async (release) => {
    const words = ['--failures', newFolder(), '--repeat', `${STORED}/${release}/hunt.yaml`];
    const { status, stdout } = await zabsim(
      'hunt',
      ...words,
      '--',
      process.execPath,
      'test/testdata/hunted-program.mjs',
    );
    expect(stdout).toContain('mutual-exclusion is broken with 1 fault');
    expect(status).toBe(1);
  },
);

describe("stored files in UTF-16, as PowerShell's > saves them,", () => {
  const at = copies((text) => Buffer.from(withWindowsEnds(text), 'utf16le'));

  it.each(['457be05/report.json', '9105d272/report.json'])(
    'are reports that can be merged: %s',
    async (name) => {
      const { status, stdout } = await zabsim('merge', at(name), '--json');
      const { runs, failures } = JSON.parse(readFileSync(join(STORED, name), 'utf8')) as FuzzJson;
      expect(JSON.parse(stdout)).toMatchObject({ runs, failures });
      expect(status).toBe(1);
    },
  );

  it.each(['9105d272/hunt.tape', '9105d272/failure-of-code.yaml'])('can be replayed: %s', async (name) => {
    const { status, stdout } = await zabsim('replay', at(name));
    expect([status, stdout]).toEqual([1, expect.stringContaining('mutual-exclusion')]);
  });

  it('are journals that are refused with the cause, and stay as they are', async () => {
    const before = readFileSync(at('finished.jsonl'));
    const { status, stderr } = await resume(at('finished.jsonl'));
    expect([status, stderr]).toEqual([2, expect.stringContaining('is in UTF-16')]);
    expect(readFileSync(at('finished.jsonl'))).toEqual(before);
  });
});

it('a journal and a report in Windows-1252 are refused with the line, and with how to convert them', async () => {
  const at = copies((text) => Buffer.from(text.replace('"seed":"6"', '"seed":"Müller"'), 'latin1'));
  const resumed = await resume(at('9105d272/campaign.jsonl'));
  const merged = await zabsim('merge', at('9105d272/report.json'), '--json');
  for (const { status, stderr } of [resumed, merged])
    expect([status, stderr]).toEqual([2, expect.stringMatching(/\.jsonl?:1: .* invalid.*iconv/)]);
});

it('a failure that 0.8.0 shrank to a partition with overlapping groups reproduces its recorded run', async () => {
  const { status, stdout } = await zabsim('replay', join(STORED, 'e00b0a00/overlapping-groups.yaml'));
  expect(stdout).toContain('the same run as recorded: fingerprint 3db7c17ba2350811');
  expect(status).toBe(1);
});

describe('a file that a release has left cut off', () => {
  const cutBefore = (part: string) => copies((text) => text.slice(0, text.lastIndexOf(part)));

  it.each([
    ['9105d272/failure.yaml', 'settling'],
    ['457be05/failure.yaml', 'tickTime'],
    ['9105d272/failure-of-code.yaml', '"do"'],
  ])('is not taken for a whole failure file: %s without %s', async (name, part) => {
    const { status, stderr } = await zabsim('replay', cutBefore(part)(name));
    expect(stderr).toContain('its end is cut off');
    expect([1, 2]).toContain(status);
  });

  it('is not taken for a whole tape', async () => {
    const { stderr } = await zabsim('run', cutBefore('"end"')('9105d272/served.tape'));
    expect(stderr).toContain('warning: the tape has no end');
  });

  it.each([
    ['"coverage"', 'is cut off'],
    ['{"version"', 'is empty'],
  ])('is not merged: without %s it %s', async (part, says) => {
    const { status, stderr } = await zabsim('merge', cutBefore(part)('9105d272/report.json'));
    expect([status, stderr]).toEqual([2, expect.stringContaining(`report.json ${says}`)]);
  });
});
