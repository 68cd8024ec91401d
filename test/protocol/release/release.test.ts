import { describe, expect, it } from 'vitest';
import {
  DEFAULT_RELEASE,
  exactName,
  fixedIn,
  releaseNamed,
  releaseOf,
  settingFor,
  withoutDefects,
} from '../../../protocol/release/release.ts';

describe('the name of a release', () => {
  it('can leave out defects of a version', () => {
    const release = { ...releaseOf('3.4.13'), newLeaderAckedBeforeLogging: false };
    expect(releaseNamed('3.4.13,-ZOOKEEPER-3911')).toEqual(release);
    expect(releaseNamed(withoutDefects('3.4.13', ['ZOOKEEPER-3911']))).toEqual(release);
  });

  it('leaves out a defect wherever the minus sign stands', () => {
    expect(releaseNamed('-ZOOKEEPER-3911,ZOOKEEPER-3911')).toEqual(DEFAULT_RELEASE);
  });

  it.each(['-3.4.13', '-ZOOKEEPER-1', '-'])('is unknown if %j is left out', (part) => {
    expect(releaseNamed(`3.4.13,${part}`)).toEqual({ unknown: part });
  });
});

describe('the version that people mean', () => {
  it.each([
    ['3.4.13', '3.4.13'],
    ['v3.7.1', '3.7.1'],
    ['3.5.4-beta', '3.5.4'],
    ['3.4.13-2ubuntu1', '3.4.13'],
    ['3.8.0-11+deb12u2', '3.8.0'],
    ['3.4.6-1569', '3.4.6'],
    ['3.5.7-cdh6.3.2', '3.5.7'],
    ['3.4.6.2.6.5.0-292', '3.4.6'],
    ['zookeeper-3.6.3', '3.6.3'],
    ['apache-zookeeper-3.5.5-bin.tar.gz', '3.5.5'],
    ['zookeeper_3.4.13-2_all.deb', '3.4.13'],
    ['bitnami/zookeeper:3.8.4-debian-12-r5', '3.8.4'],
    ['org.apache.zookeeper:zookeeper:3.4.14', '3.4.14'],
    ['release-3.5.5', '3.5.5'],
    ['Zookeeper version: 3.4.14-4c25d480e, built on 03/06/2019 16:18 GMT', '3.4.14'],
    ['3.8', '3.8.8'],
    ['3.4.x', '3.4.14'],
    ['zookeeper:3.7', '3.7.2'],
    ['3.5.7-cdh6.3.2,-ZOOKEEPER-3911', '3.5.7,-ZOOKEEPER-3911'],
  ])('by %j is %s', (name, version) => {
    expect(exactName(name)).toBe(version);
    expect(releaseNamed(name)).toEqual(releaseNamed(version));
  });

  it.each(['3', '3.4.99', '3.413', '3.9.06', '9.9-1', 'zookeeper', '3.4.13-ZOOKEEPER-3911', '13.4.13', ''])(
    'is unknown if there is none: %j',
    (name) => {
      expect(releaseNamed(name)).toEqual({ unknown: name });
    },
  );
});

describe('a version', () => {
  it.each([
    ['3.8.20', '3.8.20', '3.8.8'],
    ['zookeeper:3.9.20-jre-17', '3.9.20', '3.9.7'],
    ['3.11', '3.11.0', '3.10.0'],
    ['4.0.0', '4.0.0', '3.10.0'],
  ])(
    'that is newer than the known ones, such as %s, is called %s and behaves as %s',
    (name, number, known) => {
      expect(exactName(name)).toBe(number);
      expect(releaseNamed(name)).toEqual(releaseOf(known));
    },
  );

  it('3.8.8 repairs what the advisories name, and keeps the defects that only 3.9 has repaired', () => {
    const repaired = ['CVE-2026-59739', 'CVE-2026-79993', 'ZABSIM-11', 'ZABSIM-12', 'ZABSIM-59'];
    expect(releaseOf('3.8.8')).toEqual(releaseNamed(`3.8.6,-${repaired.join(',-')}`));
  });

  it('does not have a defect that needs a setting, unless the defect is named', () => {
    expect(settingFor('ZABSIM-6')).toBe(
      'zookeeper.forward_learner_requests_to_commit_processor_disabled=true',
    );
    expect(releaseOf('3.9.5').learnerRequestsSkipTheCommitProcessor).toBe(false);
    expect(releaseNamed('3.9.5,ZABSIM-6')).toMatchObject({ learnerRequestsSkipTheCommitProcessor: true });
  });
});

describe('the versions that repaired a defect', () => {
  it.each([
    ['ZOOKEEPER-335', undefined, ['3.4.0']],
    ['ZOOKEEPER-1366', undefined, ['3.4.11', '3.5.1']],
    ['ZOOKEEPER-1366', '3.5.0', ['3.5.1']],
    ['ZOOKEEPER-1366', 'zookeeper-3.5.0-alpha', ['3.5.1']],
    ['ZOOKEEPER-1653', '3.4.3', ['3.4.6']],
    ['ZOOKEEPER-1653', '3.8.4', []],
    ['ZABSIM-1', undefined, []],
    ['ZABSIM-11', undefined, ['3.8.8', '3.9.7']],
    ['ZABSIM-12', undefined, ['3.8.8', '3.9.7']],
    ['ZOOKEEPER-3056', '3.4.14', []],
  ])('of %s, seen from %s, are %j', (issue, release, versions) => {
    expect(fixedIn(issue, release)).toEqual(versions);
  });

  it('do not include the first versions of a branch that got the defect later', () => {
    expect(fixedIn('ZOOKEEPER-3911', '3.4.13')).toEqual(['3.5.10', '3.6.3']);
  });
});
