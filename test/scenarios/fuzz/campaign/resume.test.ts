import { afterEach, describe, expect, it, vi } from 'vitest';
import { NO_ADDITIONS, PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { BUILD_ID } from '../../../../scenarios/io/build-id.ts';
import { CannotWrite } from '../../../../scenarios/io/whole-file.ts';
import { VERSION } from '../../../../sim/run/version.ts';
import {
  brokenRuns,
  campaign,
  DEFECT,
  diskWith,
  FAILING,
  failureFile,
  indexesIn,
  JOURNAL,
  outcomeOf,
  PASSING,
  RUNS,
  timeless,
  upTo,
  type EndedCampaign,
  type TestCampaign,
} from '../../../support/scenarios/campaigns.ts';

afterEach(() => vi.restoreAllMocks());

/** The last run hangs, so that the campaign has runs of all kinds. */
const errors = new Map([[RUNS - 1, { kind: 'hung', error: 'stopped after 60 s' }]] as const);

const begin = (jobs = 2): Promise<EndedCampaign> => campaign({ ...FAILING, jobs }, { errors });
const resume = (disk: NonNullable<TestCampaign['disk']>, options = {}): Promise<EndedCampaign> =>
  campaign({ resume: true, ...options }, { disk, errors });

const findings = ({ report }: EndedCampaign): unknown => timeless(report);

/** The files after the process was killed while it wrote the line after the first `lines` lines of its journal. */
function killedAfter(lines: number, { files }: EndedCampaign): ReadonlyMap<string, string> {
  const text = (files.get(JOURNAL) ?? '').split('\n').slice(0, lines + 1);
  const torn = (text.pop() ?? '').slice(0, 20);
  return new Map([...files, [JOURNAL, [...text, torn].join('\n')]]);
}

/** The lines of the settings and of the regressions come before the first run. */
const FIRST_LINES = 2;

describe('a resumed campaign', () => {
  it.each(upTo(RUNS + 1).map((lines) => lines + FIRST_LINES))(
    'gives the report of an uninterrupted campaign after it was killed after %i lines',
    async (lines) => {
      const whole = await begin();
      const disk = killedAfter(lines, whole);
      const before = [...(disk.get(JOURNAL) ?? '').matchAll(/"outcome":\{"index":(\d+)/g)].map(([, index]) =>
        Number(index),
      );
      const again = await resume(disk);
      expect(findings(again)).toEqual(findings(whole));
      expect([...before, ...indexesIn(again, 'run')].toSorted((a, b) => a - b)).toEqual(upTo(RUNS));
    },
  );

  it('repeats the report of a campaign that has ended, with its responsible defects, and runs nothing', async () => {
    const whole = await begin();
    const again = await resume(whole.files);
    expect(findings(again)).toEqual(findings(whole));
    expect(again.report.failures).toMatchObject([{ brokenBy: { defects: [DEFECT] } }]);
    expect(again.jobs).toEqual([]);
  });

  it('continues for more runs than before, and can be resumed again', async () => {
    const shorter = await campaign({ ...FAILING, length: { runs: RUNS - 4 } });
    const extended = await resume(shorter.files, { length: { runs: RUNS } });
    expect(findings(extended)).toEqual(findings(await begin()));
    expect(findings(await resume(extended.files))).toEqual(findings(extended));
  });

  it('continues after an abort, and shrinks the failures that were not shrunk', async () => {
    const [index] = brokenRuns();
    const first = await campaign(FAILING, { turns: (run) => (run <= index ? 1 : Infinity), notShrunk: {} });
    expect(first.report).toMatchObject({ interrupted: true, failures: [{ index }] });
    expect(findings(await resume(first.files))).toEqual(findings(await begin()));
  });

  it('includes the time that was spent before', async () => {
    let nowMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    const turns = (): number => {
      nowMs += 500;
      return 0;
    };
    const { files: disk, report } = await campaign(
      { ...PASSING, length: { timeMs: 2000 }, jobs: 1 },
      { turns },
    );
    const again = await campaign({ resume: true, jobs: 1 }, { disk, turns });
    const longer = await campaign({ resume: true, length: { timeMs: 4000 }, jobs: 1 }, { disk, turns });
    expect([report.runs, again.report.runs, longer.report.runs]).toEqual([4, 4, 8]);
    expect(longer.report.asked).toEqual({ timeMs: 4000 });
  });

  it('does not run the regressions again, but reports them', async () => {
    const whole = await campaign(FAILING, { disk: [await failureFile()] });
    expect(whole.report.remembered).toMatchObject([{ state: 'failing' }]);
    const again = await campaign({ resume: true }, { disk: killedAfter(8, whole), hangsInRegressions: true });
    expect(findings(again)).toEqual(findings(whole));
  });

  it('may be of another build, and then makes the runs again whose failure has no file yet', async () => {
    const [first] = brokenRuns();
    const killed = killedAfter(FIRST_LINES + first + 1, await begin(1)).get(JOURNAL) ?? '';
    const again = await resume([[JOURNAL, killed.replace(`"build":"${BUILD_ID}"`, '"build":"0ther000"')]], {
      jobs: 1,
    });
    const writer = { version: VERSION, build: '0ther000' };
    expect(again.notices[0]).toEqual({
      kind: 'otherBuild',
      journal: JOURNAL,
      writer,
      kept: first,
      discarded: 1,
    });
    expect(indexesIn(again, 'run')).toEqual(upTo(RUNS).slice(first));
    expect(findings(again)).toEqual(findings(await begin()));
    const third = await resume(again.files);
    expect(third.notices).toEqual([]);
    expect(findings(third)).toEqual(findings(again));
  });

  /** The journal of an earlier build, which gave the runs 0, 3, 4, 7, 8, … to the first of three shards. */
  function earlierJournal(settings: object, indexes: readonly number[]): ReadonlyMap<string, string> {
    const started = {
      version: '0.1.0',
      build: '0ther000',
      seed: '4',
      strategy: 'guided',
      length: { runs: 12 },
    };
    const entries = [
      { kind: 'started', settings: { ...started, profile: 'quick', profileContent: {}, ...settings } },
      ...indexes.map((index) => ({ kind: 'run', ms: 1, outcome: outcomeOf(index) })),
    ];
    return new Map([[JOURNAL, entries.map((entry) => `${JSON.stringify(entry)}\n`).join('')]]);
  }

  it.each([
    [1, [0, 4], [3, 7, 8, 11]],
    [2, [5], [1, 9]],
    [3, [2], [6, 10]],
  ])(
    'gives shard %i of 3 of an earlier build the runs that this build gave it',
    async (part, before, after) => {
      const again = await campaign(
        { resume: true, jobs: 1 },
        { disk: earlierJournal({ shard: { part, of: 3 } }, before) },
      );
      const third = await campaign({ resume: true }, { disk: again.files });
      expect([indexesIn(again, 'run'), third.jobs]).toEqual([after, []]);
      expect(third.report).toMatchObject({ runs: before.length + after.length, strategy: 'random' });
      expect(third.report).not.toHaveProperty('shardsTakeTurns');
    },
  );

  it.each([
    ['disk', PROFILE.disk],
    ['mine.yaml', { ...PROFILE.default, ...NO_ADDITIONS, clients: 1 }],
  ])('has all keys of the profile %s, which an earlier build did not know', async (profile, expected) => {
    const disk = earlierJournal({ profile, profileContent: { clients: 1 } }, [0]);
    const { jobs } = await campaign({ resume: true, jobs: 1 }, { disk, turns: () => Infinity });
    expect(jobs.map(({ draws }) => draws.profile)).toEqual([expected]);
  });
});

describe('the journal of a campaign', () => {
  const FEW = { ...PASSING, length: { runs: 4 } };

  it('is named after the shard, or as the options say', async () => {
    const shard = await campaign({ ...FEW, shard: { part: 2, of: 4 } });
    expect([...shard.files.keys()]).toEqual(['.zabsim/campaign-2-of-4.jsonl', '.zabsim/totals.jsonl']);
    expect([...(await campaign({ ...FEW, journal: 'x.jsonl' })).files.keys()]).toEqual([
      'totals.jsonl',
      'x.jsonl',
    ]);
  });

  it('replaces the one before, but not if only one run is made', async () => {
    const { files: disk } = await campaign(FAILING);
    expect((await campaign({ ...PASSING, only: 0 }, { disk })).files).toEqual(disk);
    const journal = (await campaign(FEW, { disk })).files.get(JOURNAL);
    expect(journal?.match(/"kind":"run"/g)).toHaveLength(4);
    expect(journal?.split('\n')[0]).not.toContain(DEFECT);
  });

  it('is left out with a notice in a read-only folder, unless the options name it', async () => {
    const files = diskWith('EACCES', (path) => path === JOURNAL);
    const { report, error, notices } = await campaign({ ...FEW, files });
    expect([report.runs, error, notices.map(({ kind }) => kind)]).toEqual([4, undefined, ['journalFailed']]);
    await expect(campaign({ ...FEW, files, journal: JOURNAL })).rejects.toThrow(
      `cannot write ${JOURNAL}: permission denied`,
    );
  });

  it('does not stop the campaign on a full disk, but gives it an error', async () => {
    const { report, error, notices } = await campaign({
      ...FEW,
      files: diskWith('ENOSPC', (path) => path === JOURNAL),
    });
    expect([report.runs, notices]).toEqual([4, [{ kind: 'journalFailed', error }]]);
    expect(error).toBeInstanceOf(CannotWrite);
    expect(error?.message).toBe(`cannot write ${JOURNAL}: no space left on the device`);
  });
});
