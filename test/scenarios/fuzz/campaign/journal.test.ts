import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { BUILD_ID } from '../../../../scenarios/io/build-id.ts';
import { UsageError } from '../../../../scenarios/io/errors.ts';
import { readEarlierCampaign } from '../../../../scenarios/fuzz/campaign/earlier-campaign.ts';
import { Journal } from '../../../../scenarios/fuzz/campaign/journal.ts';
import { groupKey } from '../../../../scenarios/fuzz/campaign/campaign-totals.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import { FILES } from '../../../../scenarios/io/node-files.ts';
import type { CampaignSettings } from '../../../../scenarios/stored/journal.ts';
import { VERSION } from '../../../../sim/run/version.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { outcomeOf } from '../../../support/scenarios/campaigns.ts';

const SETTINGS: CampaignSettings = {
  version: VERSION,
  build: BUILD_ID,
  seed: '7',
  profile: 'default',
  profileContent: PROFILE.default,
  strategy: 'random',
  release: '3.4.13',
  shard: { part: 2, of: 4 },
  length: { runs: 400 },
};
const GROUP = { promise: 'nothing-committed-lost', shape: 'nothing-committed-lost/lost' };
const SAVED = { file: '.zabsim/failures/1.yaml', brokenBy: { defects: ['ZOOKEEPER-3911'] } };
const UNUSABLE = { file: 'f.yaml', state: 'unusable', why: 'it is empty' } as const;
const KEPT = outcomeOf(2, { coverage: { TRUNC: 3 } });
const BROKEN = outcomeOf(1, {
  kind: 'broken',
  broken: [{ ...GROUP, evidence: ['lost 0x7'] }],
});

const PATH = join(newFolder(), 'campaign.jsonl');
const files = FILES;
const ignore = (): void => undefined;

/** The campaign in the text of a journal, with the numbers of the runs that have ended. */
function readJournal(text: string) {
  writeFileSync(PATH, text);
  const { ended, totals, ...earlier } = readEarlierCampaign(files, PATH, JUDGE, ignore);
  const { runs, events, coverage, failures } = totals;
  const indexes = [0, 1, 2, 3].filter((index) => ended.has(index));
  return { ...earlier, indexes, runs, events, truncs: coverage.TRUNC, failures };
}

/** The text of the journal at PATH after `write`. */
function textAfter(
  settings: CampaignSettings,
  before: string | undefined,
  write: (journal: Journal) => void,
) {
  const isTorn = before !== undefined && readJournal(before).isTorn;
  const journal = new Journal(files.open(PATH, before === undefined ? 'replace' : 'append'), ignore);
  if (before === undefined) journal.started(settings);
  else journal.resumed(settings, isTorn);
  write(journal);
  journal.close();
  return readFileSync(PATH, 'utf8');
}

/** The journal of a campaign that made the runs 2 and 1 and saved a failure. */
const TEXT = textAfter(SETTINGS, undefined, (journal) => {
  journal.regressionsEnded([UNUSABLE]);
  journal.runEnded(KEPT, 100);
  journal.runEnded(BROKEN, 200);
  journal.failureSaved(GROUP, SAVED, 299.7);
});
const FIRST_LINE = TEXT.slice(0, TEXT.indexOf('\n') + 1);

describe('a journal', () => {
  it('contains the settings, regressions, outcomes, failure files and the time that was spent', () => {
    expect(readJournal(TEXT)).toEqual({
      settings: SETTINGS,
      regressions: [UNUSABLE],
      indexes: [1, 2],
      runs: 2,
      events: 200,
      truncs: 3,
      failures: [expect.objectContaining({ promise: GROUP.promise, index: 1, evidence: ['lost 0x7'] })],
      isOfOtherBuild: false,
      isTorn: false,
      saved: new Map([[groupKey(GROUP), SAVED]]),
      spentMs: 300,
    });
  });

  it('has one line per entry', () => {
    expect(TEXT.split('\n')).toHaveLength(6);
  });

  it('can be read up to its last complete line wherever it is cut off', () => {
    for (let end = FIRST_LINE.length; end < TEXT.length; end++) {
      const lines = TEXT.slice(0, end).split('\n');
      const last = lines.at(-1) ?? '';
      // The last line is complete if only its line break is missing.
      const complete = TEXT.split('\n').includes(last) ? lines : lines.slice(0, -1);
      expect(readJournal(TEXT.slice(0, end))).toEqual({
        ...readJournal(`${complete.join('\n')}\n`),
        isTorn: last !== '',
      });
    }
  });

  it('can be continued where it was cut off, for more runs than before', () => {
    const text = textAfter({ ...SETTINGS, length: { runs: 800 } }, TEXT.slice(0, -10), () => undefined);
    const earlier = readJournal(text);
    expect(earlier.settings.length).toEqual({ runs: 800 });
    expect(earlier.indexes).toEqual([1, 2]);
    expect(earlier.saved.size).toBe(0);
  });

  it.each(['\r\n', '\r'])('may have the line end %j', (end) => {
    expect(readJournal(TEXT.replaceAll('\n', end))).toEqual(readJournal(TEXT));
  });

  it('counts a run once, even if two campaigns have recorded it', () => {
    expect(readJournal(TEXT + TEXT.slice(FIRST_LINE.length))).toEqual(readJournal(TEXT));
  });

  it.each(['', 'some text', '{"kind":"run"}\n', '[]\n', '7\n'])('cannot be read from %j', (text) => {
    expect(() => readJournal(text)).toThrow('is not the journal of a campaign');
  });

  it('says so if its first line is cut off', () => {
    expect(() => readJournal(FIRST_LINE.slice(0, 40))).toThrow(`the first line of ${PATH} is cut off`);
  });

  it('is read or refused, whatever takes the place of one of its values', async () => {
    const lines = TEXT.trimEnd().split('\n');
    const keys = [
      'settings',
      'length',
      'shard',
      'failures',
      'outcome',
      'broken',
      'evidence',
      'coverage',
      'index',
    ];
    await fc.assert(
      fc.property(fc.constantFrom(...keys), fc.jsonValue({ maxDepth: 2 }), (key, other) => {
        const changed = lines.map((line) =>
          JSON.stringify(JSON.parse(line), (name, value: unknown) => (name === key ? other : value)),
        );
        try {
          return readJournal(changed.join('\n')).runs <= 2;
        } catch (error) {
          return error instanceof UsageError;
        }
      }),
      { numRuns: 300 },
    );
  });
});
