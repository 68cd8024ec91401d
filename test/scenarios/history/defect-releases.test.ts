import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { behaviourOf } from '../../../protocol/release/behaviours.ts';
import {
  behavioursOf,
  ISSUES,
  releaseOf,
  releaseWithIssue,
  settingFor,
  versionsWith,
} from '../../../protocol/release/release.ts';
import { UNSIMULATED_DEFECTS } from '../../../protocol/release/unsimulated-defects.ts';
import { NEWEST, VERSIONS } from '../../../protocol/release/versions.ts';
import { fixedText, releasesText, versionsText } from '../../../scenarios/history/defect-releases.ts';

describe('the text of versions', () => {
  it.each([
    ['none', []],
    ['all', VERSIONS],
    ['3.4.0–3.4.3', ['3.4.0', '3.4.1', '3.4.2', '3.4.3']],
    ['3.4.5', ['3.4.5']],
    ['up to 3.1.1', VERSIONS.slice(0, 4)],
    [`${VERSIONS.at(-2) ?? ''} and newer`, VERSIONS.slice(-2)],
    ['3.4.10–3.4.11, 3.5.3', ['3.4.10', '3.4.11', '3.5.3']],
  ])('%s', (text, versions) => {
    expect(versionsText(versions)).toBe(text);
  });

  it('joins branches, because no version lies between them', () => {
    expect(versionsText(['3.4.13', '3.4.14', '3.5.0'])).toBe('3.4.13–3.5.0');
  });
});

describe('the versions that have something of an issue', () => {
  // Others depend on a setting that no release has by default.
  const byDefault = ISSUES.filter((issue) => settingFor(issue) === undefined);

  it.each(byDefault)('are those whose release has one of its behaviours: %s', (issue) => {
    const own = behavioursOf(releaseWithIssue(issue)).filter((name) => behaviourOf(name).issue === issue);
    const having = VERSIONS.filter((version) => own.some((name) => releaseOf(version)[name]));
    expect(versionsWith(issue)).toEqual(having);
    expect(having).not.toEqual([]);
  });
});

describe('what Zabsim says about the releases of a defect', () => {
  const issues = [...ISSUES, ...UNSIMULATED_DEFECTS.map(({ issue }) => issue)];

  it.each(issues)(
    'names no release as a repair of %s that has it, and admits it if the newest has it',
    (issue) => {
      const affected = versionsWith(issue);
      const said = [undefined, ...affected].flatMap((release) => [
        releasesText(issue, release),
        fixedText(issue, release),
      ]);
      for (const text of new Set(said)) {
        const repairs =
          /(?:repaired|fixed) in (\d.*?)(?:, but|\.?$)/.exec(text)?.[1]?.split(/, | and /) ?? [];
        expect(
          repairs.filter((version) => affected.includes(version) || !VERSIONS.includes(version)),
        ).toEqual([]);
        expect(/newest release|has it too/.test(text), text).toBe(affected.includes(NEWEST));
      }
    },
  );

  it('names the repair in an old branch only to those who run that branch', () => {
    expect(releasesText('ZOOKEEPER-1653')).not.toContain('3.4.6');
    expect(releasesText('ZOOKEEPER-1653', '3.4.3')).toContain(
      'It is repaired in 3.4.6, but the newest release',
    );
  });

  it('is not written by hand in the diagnosis of logs', () => {
    const folder = 'scenarios/addons/logs/diagnose';
    const code = readdirSync(folder).flatMap((file) => readFileSync(`${folder}/${file}`, 'utf8').split('\n'));
    expect(code.filter((line) => /\b3\.\d+\b/.test(line) && !/^\s*(?:\/\/|\/?\*)/.test(line))).toEqual([]);
  });
});
