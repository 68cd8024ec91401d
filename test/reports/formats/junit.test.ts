import { describe, expect, it } from 'vitest';
import { junitXml, runSuite } from '../../../reports/formats/junit.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { planOf, resultOf } from '../../support/reports/report-runs.ts';
import { withShortTokens } from '../../../scenarios/explain/replay/token.ts';

const xmlOf = (...results: readonly RunResult[]): string =>
  withShortTokens(junitXml(results.map((result) => runSuite({ plan: planOf(), result }))));

describe('the JUnit report', () => {
  it('has one suite per run, and one test case per promise and expectation', async () => {
    const red = resultOf({
      scenario: 'mine & yours.yaml',
      seed: '<2>',
      verdict: 'broken',
      promises: [
        { name: 'total-order', kept: false, checked: 3, evidence: ['a < b & "c"', 'second\u0001 line'] },
      ],
      expectations: [{ text: 'a leader', met: false, seen: 'none' }],
    });
    await expect(xmlOf(resultOf(), red)).toMatchFileSnapshot('../../golden/report-junit.xml');
  });

  it('skips promises that are void or exempt', () => {
    const result = resultOf({
      promises: [
        {
          name: 'total-order',
          kept: false,
          checked: 3,
          evidence: ['gone'],
          voidedBy: 'wipe: zk3 at 12.000 s',
        },
        { name: 'liveness', kept: true, checked: 1 },
      ],
      liveness: { live: false, excuse: 'no quorum can start: zk3 is lost for good' },
      expectations: [],
    });
    const xml = xmlOf(result);
    expect(xml).toContain('failures="0" errors="0" skipped="2"');
    expect(xml).toContain('<skipped message="not promised after wipe: zk3 at 12.000 s"/>');
    expect(xml).toContain('<skipped message="no quorum can start: zk3 is lost for good"/>');
  });

  it('fails a promise whose outcome is unknown, with the reason', () => {
    const promises = [{ name: 'linearizable-writes', kept: false, checked: 3, unknown: 'too many <states>' }];
    const xml = xmlOf(resultOf({ verdict: 'failed', promises, expectations: [] }));
    expect(xml).toContain('failures="1" errors="0" skipped="0"');
    expect(xml).toMatch(/<failure message="Not judged: linearizable-writes\.">[^<]*too many &lt;states&gt;/);
  });

  it('passes a promise with a known gap, and describes the gap', () => {
    const promises = [{ name: 'synced-reads', kept: true, checked: 3, knownGap: ['a < b'] }];
    const xml = xmlOf(resultOf({ promises, expectations: [] }));
    expect(xml).toContain('failures="0" errors="0" skipped="0"');
    expect(xml).toContain('<system-out>missed, but not promised:\na &lt; b</system-out>');
  });

  it('contains the evidence of a broken promise, the responsible defect, and commands to go on with', () => {
    const promises = [
      {
        name: 'watches',
        kept: false,
        checked: 3,
        evidence: ['gone'],
        brokenBy: { defects: ['ZOOKEEPER-1419'] },
      },
    ];
    const xml = xmlOf(resultOf({ verdict: 'broken', release: '3.4.13', promises, expectations: [] }));
    expect(/<failure[^>]*>([^<]*)/.exec(xml)?.[1]?.replaceAll('&apos;', "'").split('\n')).toEqual([
      '✘ watches is broken.',
      expect.stringMatching(/^ {2}Why +watches was broken by ZOOKEEPER-1419 /),

      '  Next   npx zabsim history ZOOKEEPER-1419',
      '  Seen   watches is broken: gone',
      expect.stringContaining('at 5.0 s, slave02 crashed'),
      'npx zabsim view first --seed 1 --release 3.4.13',
      'To repeat this run (fingerprint 0123456789abcdef):',
      'npx zabsim replay first:1:z…',
    ]);
    expect(xml).toContain('<property name="release" value="3.4.13"/>');
  });

  it('fails a consequence with its own evidence, and with the finding that covers it', () => {
    const promises = ['atomicity', 'watches'].map((name) => ({
      name,
      kept: false,
      checked: 1,
      evidence: ['gone', `more on ${name}`],
    }));
    expect(xmlOf(resultOf({ promises }))).toContain('more on watches\n✘ atomicity is broken.');
  });

  it('contains no character that XML 1.0 forbids', () => {
    const controls = Array.from({ length: 32 }, (_, code) => String.fromCharCode(code)).join('');
    const xml = xmlOf(resultOf({ expectations: [{ text: controls, met: false, seen: controls }] }));

    expect(xml).not.toMatch(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/);
  });

  it('is a valid document if there are no runs', () => {
    expect(xmlOf()).toBe(
      '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="zabsim">\n</testsuites>\n',
    );
  });
});
