import { describe, expect, it } from 'vitest';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { resumedSettings, type CheckedSettings } from '../../../../scenarios/fuzz/campaign/settings.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import type { CampaignSettings } from '../../../../scenarios/stored/journal.ts';

const STARTED: CampaignSettings = {
  version: '0.1.0',
  seed: '7',
  profile: 'mine.yaml',
  profileContent: PROFILE.disk,
  strategy: 'random',
  shard: { part: 2, of: 4 },
  length: { runs: 400 },
};

describe('a resumed campaign', () => {
  it.each<CheckedSettings>([
    {},
    { seed: '7', profile: 'mine.yaml', profileContent: PROFILE.disk, strategy: 'random' },
    { shard: { part: 2, of: 4 }, length: { runs: 400 } },
  ])('accepts %j, with which it was started', (given) => {
    expect(resumedSettings(STARTED, given, JUDGE)).toEqual(STARTED);
  });

  it('takes its profile file as this build reads it, if another build has started it', () => {
    const given = { profile: 'mine.yaml', profileContent: PROFILE.clocks };
    expect(resumedSettings(STARTED, given, JUDGE, true)).toEqual({ ...STARTED, ...given });
  });

  it('accepts more runs or more time', () => {
    expect(resumedSettings(STARTED, { length: { runs: 401 } }, JUDGE).length).toEqual({ runs: 401 });
    const timed = { ...STARTED, length: { timeMs: 1000 } };
    expect(resumedSettings(timed, { length: { timeMs: 2000 } }, JUDGE).length).toEqual({ timeMs: 2000 });
  });

  it.each<[CheckedSettings, string]>([
    [{ seed: '8' }, 'another seed: 7, not 8'],
    [{ profile: 'disk' }, 'another profile: mine.yaml, not disk'],
    [{ profile: 'mine.yaml', profileContent: PROFILE.clocks }, 'the profile mine.yaml has changed'],
    [{ strategy: 'priorities' }, 'another strategy: random, not priorities'],
    [{ release: '3.4.13' }, 'another release: none, not 3.4.13'],
    [{ shard: { part: 1, of: 4 } }, 'another shard: {"part":2,"of":4}, not {"part":1,"of":4}'],
    [{ length: { runs: 399 } }, 'another length: --runs 400, not --runs 399'],
    [{ length: { timeMs: 60_000 } }, 'another length: --runs 400, not --time 60000ms'],
  ])('refuses %j', (given, message) => {
    expect(() => resumedSettings(STARTED, given, JUDGE)).toThrow(message);
  });
});
