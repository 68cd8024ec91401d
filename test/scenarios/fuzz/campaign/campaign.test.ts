import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { runCampaign } from '../../../../scenarios/fuzz/campaign/campaign.ts';
import type { CampaignProgress } from '../../../../scenarios/fuzz/campaign/options.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { BadInput } from '../../../../scenarios/io/errors.ts';
import { CannotWrite } from '../../../../scenarios/io/whole-file.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import {
  BROKEN_PROMISE,
  brokenRuns,
  campaign,
  DEFECT,
  diskWith,
  FAILING,
  failureFile,
  indexesIn,
  JOURNAL,
  olderBuild,
  OPTIONS,
  PASSING,
  RUNS,
  savedRuns,
  timeless,
  upTo,
  withKeptPromise,
} from '../../../support/scenarios/campaigns.ts';
import { campaignVerdict } from '../../../../scenarios/fuzz/kinds/verdict.ts';

afterEach(() => vi.restoreAllMocks());

describe('a campaign', () => {
  it('needs one call, without callbacks, and gives in worker processes what it gives in this process', async () => {
    const folder = newFolder();
    const settings = { ...PASSING, length: { runs: 3 } };
    const paths = { failures: join(folder, 'failures'), journal: join(folder, 'journal.jsonl') };
    const { report } = await runCampaign(
      { ...OPTIONS, ...settings, ...paths, jobs: 1 },
      new AbortController().signal,
    );
    expect(timeless(report)).toEqual(timeless((await campaign(settings)).report));
  });

  it('passes if every promise is kept, and writes only its journal and its totals', async () => {
    const { report, error, files, notices } = await campaign(PASSING);
    expect(report).toMatchObject({
      runs: RUNS,
      interrupted: false,
      failures: [],
      troubles: [],
      remembered: [],
    });
    expect([campaignVerdict(report), error, notices, [...files.keys()]]).toEqual([
      'kept',
      undefined,
      [],
      [JOURNAL, '.zabsim/totals.jsonl'],
    ]);
  });

  it('draws each run from the seed and its number', async () => {
    const { jobs } = await campaign(PASSING);
    expect(jobs.map(({ draws, index }) => `${draws.seed}/${index}`).toSorted()).toEqual(
      upTo(RUNS)
        .map((index) => `4/${index}`)
        .toSorted(),
    );
  });

  it('has 1000 runs of the default profile from a random seed, unless its options say otherwise', async () => {
    const { report } = await campaign({}, { turns: () => Infinity });
    expect(report).toMatchObject({ asked: { runs: 1000 }, profile: 'default', strategy: 'random' });
    expect(report.seed).toMatch(/^\d+$/);
  });

  it('makes only the run that `only` names', async () => {
    const { report, jobs } = await campaign({ seed: '4', profile: 'quick', only: 7 });
    expect(jobs).toMatchObject([
      { kind: 'run', draws: { profile: PROFILE.quick, strategy: 'random', seed: '4' }, index: 7 },
    ]);
    expect(report).toMatchObject({ runs: 1, only: 7, strategy: 'random' });
  });

  it('starts no run after its time is over', async () => {
    let nowMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    const turns = (): number => {
      nowMs += 300;
      return 0;
    };
    const { report } = await campaign({ ...PASSING, length: { timeMs: 1000 }, jobs: 1 }, { turns });
    expect(report).toMatchObject({ asked: { timeMs: 1000 }, interrupted: false, runs: 4 });
  });

  it('reports its progress while it waits for a run', async () => {
    const user = new AbortController();
    const seen: CampaignProgress[] = [];
    const onProgress = (progress: CampaignProgress): void => {
      seen.push(progress);
      user.abort();
    };
    const folder = newFolder();
    const paths = { failures: join(folder, 'failures'), journal: join(folder, 'journal.jsonl') };
    const options = {
      ...OPTIONS,
      ...PASSING,
      ...paths,
      length: { runs: 1e9 },
      shard: { part: 1, of: 4 },
      jobs: 1,
    };
    const { report } = await runCampaign(options, user.signal, { onProgress });
    expect(seen[0]).toMatchObject({ phase: 'runs', planned: { runs: 2.5e8 }, failures: 0, errors: 0 });
    expect(report.interrupted).toBe(true);
  });

  it('says in its progress that it is shrinking a failure', async () => {
    let first: CampaignProgress | undefined;
    let finishShrinking = (): void => undefined;
    const shrinksUntil = new Promise<void>((resolve) => (finishShrinking = resolve));
    const onProgress = (progress: CampaignProgress): void => {
      if (progress.phase !== 'runs' || progress.failures === 0) return;
      first ??= progress;
      finishShrinking();
    };
    await campaign({ ...FAILING, only: brokenRuns()[0] }, { shrinksUntil, callbacks: { onProgress } });
    expect(first).toMatchObject({ failures: 1, shrinking: 1 });
  });

  it('reads a profile from a file, and names the path in its report', async () => {
    const disk = new Map([['my profiles/x.yaml', 'extends: quick\nactions: 3\n']]);
    const { report, jobs } = await campaign({ seed: '4', profile: 'my profiles/x.yaml', only: 0 }, { disk });
    expect(jobs[0]?.draws.profile).toMatchObject({ duration: PROFILE.quick.duration, actions: 3 });
    expect(report.profile).toBe('my profiles/x.yaml');
  });

  it('does not start if its profile has a mistake', async () => {
    const onStart = vi.fn<() => void>();
    const disk = new Map([['x.yaml', 'crsh: 1\n']]);
    await expect(campaign({ profile: 'x.yaml' }, { disk, callbacks: { onStart } })).rejects.toThrow(BadInput);
    expect(onStart).not.toHaveBeenCalled();
  });

  it('goes on after runs that hung, threw or used too much memory, and saves their plans', async () => {
    const errors = new Map([
      [0, { kind: 'hung', error: 'stopped after 60 s' }],
      [1, { kind: 'outOfMemory', error: 'heap limit' }],
      [2, { kind: 'threw', error: 'no such zxid' }],
    ] as const);
    const { report, files } = await campaign(FAILING, { errors });
    expect(report).toMatchObject({ runs: RUNS, failures: [{ promise: BROKEN_PROMISE }] });
    expect(report.troubles).toMatchObject(
      [...errors].map(([index, error]) => ({ index, seed: `${FAILING.seed}/${index}`, ...error })),
    );
    const { file = '' } = report.troubles[2] ?? {};
    expect(file).toMatch(/^\.zabsim\/troubles\/[0-9a-f]{8}-threw\.yaml$/);
    expect(files.get(file)).toContain(`release: ${DEFECT}`);
    expect(campaignVerdict(report)).toBe('error');
  });
});

describe('a failure', () => {
  it('is reported once with its first run and the responsible defect, shrunk, and written to a file', async () => {
    const ended = await campaign(FAILING);
    const [index] = brokenRuns();
    const [file = ''] = savedRuns(ended).keys();
    const first = { promise: BROKEN_PROMISE, seed: `${FAILING.seed}/${index}`, file };
    expect(ended.report.failures).toMatchObject([
      {
        ...first,
        index,
        runs: brokenRuns().length,
        rule: expect.any(String) as string,
        brokenBy: { defects: [DEFECT] },
      },
    ]);
    expect([...savedRuns(ended).keys()]).toEqual([
      expect.stringMatching(/^\.zabsim\/failures\/[0-9a-f]{8}-legal-packets\.yaml$/),
    ]);
    expect(ended.notices).toEqual([
      { kind: 'failureSaved', ...first, token: ended.report.failures[0]?.token },
    ]);
    expect(campaignVerdict(ended.report)).toBe('broken');
  });

  it.each([
    [1, 'random'],
    [5, 'random'],
    [2, 'random'],
    [40, 'random'],
  ])('is the same with %i workers and in any order of runs, with the strategy %s', async (jobs, strategy) => {
    const one = await campaign({ ...FAILING, strategy, jobs: 1 });
    const many = await campaign({ ...FAILING, strategy, jobs }, { turns: (index) => (index * 37) % 11 });
    expect(timeless(many.report)).toEqual(timeless(one.report));
    expect(savedRuns(many)).toEqual(savedRuns(one));
  });

  it('is shrunk from the first run that found it, even if a later run ended sooner', async () => {
    const [first] = brokenRuns();
    const ended = await campaign({ ...FAILING, jobs: 4 }, { turns: (index) => (index === first ? 500 : 1) });
    expect(indexesIn(ended, 'shrink')).toEqual([first]);
  });

  it('is shrunk by the worker that has made runs, not by one that has yet to start', async () => {
    const [first] = brokenRuns();
    const { jobs } = await campaign({ ...FAILING, shard: { part: first + 1, of: RUNS }, jobs: 4 });
    expect(jobs.map(({ kind }) => kind)).toEqual(['run', 'shrink']);
    expect(jobs[1]?.worker).toBe(jobs[0]?.worker);
  });

  it('is written as it was drawn if it cannot be shrunk, and keeps the reason why it is unexplained', async () => {
    const notShrunk = { unexplained: 'the search ran out of time' };
    const ended = await campaign(FAILING, { notShrunk });
    const [file] = savedRuns(ended).keys();
    expect(ended.report.failures).toMatchObject([{ file: file ?? 'a file', ...notShrunk }]);
  });

  it('is reported without a file, and with an error, if the disk is full', async () => {
    const files = diskWith('ENOSPC', (path) => path.endsWith('.yaml'));
    const ended = await campaign({ ...FAILING, files });
    expect(ended.report.failures.map(({ file }) => file)).toEqual([undefined]);
    expect(savedRuns(ended).size).toBe(0);
    expect(ended.error).toBeInstanceOf(CannotWrite);
    expect(ended.notices[0]).toMatchObject({
      kind: 'runNotSaved',
      seed: `${FAILING.seed}/${brokenRuns()[0]}`,
    });
  });
});

describe('an aborted campaign', () => {
  it('reports what it has found, and does not wait for runs that have not ended', async () => {
    const [index] = brokenRuns();
    const turns = (run: number): number => (run <= index ? 1 : Infinity);
    const { report } = await campaign({ ...FAILING, length: { runs: 500 } }, { turns });
    expect(report).toMatchObject({ interrupted: true, runs: index + 1, failures: [{ index, runs: 1 }] });
    expect(campaignVerdict(report)).toBe('interrupted');
  });

  it('writes the failures that were not shrunk yet', async () => {
    const ended = await campaign(FAILING, { turns: (index) => (index === 0 ? Infinity : 1) });
    const [[file, text] = []] = savedRuns(ended);
    expect(indexesIn(ended, 'shrink')).toEqual([]);
    expect(ended.report.failures).toMatchObject([{ index: brokenRuns()[0], file }]);
    expect(text).toContain(`name: ${BROKEN_PROMISE}`);
  });
});

describe('the regressions of a campaign', () => {
  const FEW = { ...FAILING, length: { runs: 2 } };

  it('run first, and a failure that is found again gets no second file', async () => {
    const [file, text] = await failureFile();
    const again = await campaign(FAILING, { disk: [[file, text]] });
    expect(again.report).toMatchObject({ remembered: [{ file, state: 'failing' }], failures: [{ file }] });
    expect([indexesIn(again, 'shrink'), [...savedRuns(again).keys()]]).toEqual([[], [file]]);
  });

  it('make it fail, even if nothing else was found', async () => {
    const { report } = await campaign(FEW, { disk: [await failureFile()] });
    expect([report.failures, campaignVerdict(report)]).toEqual([[], 'broken']);
  });

  it('let it pass if they are fixed', async () => {
    const [file, text] = await failureFile();
    const { report } = await campaign(FEW, { disk: [[file, olderBuild(withKeptPromise(text))]] });
    expect([report.remembered, campaignVerdict(report)]).toMatchObject([[{ state: 'fixed' }], 'kept']);
  });

  it('let it pass if they were found with another release', async () => {
    const { report } = await campaign(PASSING, { disk: [await failureFile()] });
    expect(report.remembered).toMatchObject([{ state: 'otherRelease', release: DEFECT }]);
    expect(campaignVerdict(report)).toBe('kept');
  });

  it('do not stop it if they hang, but count as an error', async () => {
    const { report } = await campaign(FEW, { disk: [await failureFile()], hangsInRegressions: true });
    expect(report).toMatchObject({ runs: 2, remembered: [{ state: 'troubled', kind: 'hung' }] });
    expect(campaignVerdict(report)).toBe('error');
  });
});
