import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, inject, it } from 'vitest';
import { type Logs, type Span, spanMs } from '../../../../../scenarios/addons/logs/facts.ts';
import { logsOf } from '../logs-of.ts';
import { incidentOf } from '../../../../../scenarios/addons/logs/diagnose/diagnose.ts';
import { duration } from '../../../../../sim/kernel/numbers.ts';
import { line, withTables } from '../../../../support/manual/readme-table.ts';
import { recordedNames, recordedTexts, truthOf, type Verdict, verdictOf } from './truth.ts';
import { COMPLETE, INCOMPLETE, only, recordingOf } from './variants.ts';
import { isNightly, matrix } from '../../../../support/nightly.ts';

const PAGE = 'test/tools/incidents/README.md';
const UPDATE = 'npx vitest run test/scenarios/addons/logs/diagnose -u';
const NAMES = recordedNames();
const VARIANTS = Object.entries({ ...COMPLETE, ...INCOMPLETE });

/** No line marks the beginning of these outages. The answer must say so, with these words. */
const WITHOUT_TRACE: Readonly<Record<string, string>> = {
  'all-killed-3.5.10': 'No server saw the last process end',
  'leader-paused-briefly': 'jvm.pause.monitor=true',
  'leader-paused-then-killed': 'jvm.pause.monitor=true',
  overloaded: 'as under overload',
};

const LOGS = new Map<string, Logs>();
function logsNamed(name: string): Logs {
  const logs = LOGS.get(name) ?? logsOf(recordedTexts(name));
  LOGS.set(name, logs);
  return logs;
}

describe('a recorded incident', () => {
  it.each(NAMES.filter((name) => !(name in WITHOUT_TRACE)))(
    '%s gets its length, cause and release',
    (name) => {
      const [incident, truth] = [incidentOf(logsNamed(name)), truthOf(name)];
      expect(verdictOf(incident, truth)).toMatchObject({ hasLength: true, hasCause: true });
      expect(incident.release).toBe(truth.release);
      expect(incident.verdict).toBe(truth.noWriteOfAnyClient.length > 0 ? 'outage' : 'none');
    },
  );

  it('is never taken for a defect that lasts until somebody acts', () => {
    const findings = NAMES.flatMap((name) => incidentOf(logsNamed(name)).findings);
    expect(findings.filter(({ workaround }) => workaround !== undefined)).toEqual([]);
  });

  it.each(Object.entries(WITHOUT_TRACE))('%s says what its logs cannot tell', (name, words) => {
    expect(JSON.stringify(incidentOf(logsNamed(name)).missing)).toContain(words);
  });

  it.each(Object.entries(COMPLETE))('is understood as: %s', (_, variant) => {
    const truth = truthOf('leader-paused');
    const logs = logsOf(variant(recordingOf(recordedTexts('leader-paused')), truth));
    expect(verdictOf(incidentOf(logs), truth)).toMatchObject({ hasLength: true, hasCause: true });
  });

  it.each([
    [
      'followers-disks-stalled',
      /^the disks of servers \d and \d stalled for about .+, and no quorum was left$/,
    ],
    ['leader-cut-off-3.9.5', /^server \d, the leader, was cut off from the others for about \d+ s$/],
    ['leader-killed', /^server \d, the leader, was stopped or crashed/],
  ])('%s has its cause in words that say no more than its logs know', (name, words) => {
    expect(incidentOf(logsNamed(name)).outages[0]?.because).toMatch(words);
  });

  it.each([
    ['leader-killed', 'ZOOKEEPER-4394'],
    ['leader-killed-3.4.14', 'ZOOKEEPER-3188'],
    ['two-servers-down-early-ack', 'ZOOKEEPER-4685'],
    ['follower-cannot-load-database', 'its transaction log is damaged'],
    ['leader-disk-full', 'Server 3 had a full disk'],
    ['leader-disk-stalled', 'fsync took 16.0 s'],
    ['follower-paused', 'the disk may not be the cause'],
    ['rolling-restart', 'Server 1 was stopped or crashed (down for about'],
    ['follower-cut-off', 'was cut off from the others'],
    ['too-many-connections', 'maxClientCnxns'],
  ])('%s has the finding "%s"', (name, words) => {
    expect(JSON.stringify(incidentOf(logsNamed(name)).findings)).toContain(words);
  });

  it.each([
    ['never writes', ''],
    [
      'writes a minute later',
      '\n2026-12-24 02:40:00,000 [myid:1] - WARN  [main:Follower@1] - Got zxid 0x200000001 expected 0x1',
    ],
  ])('with only warnings ends with the election, if a client %s', (_, write) => {
    const isKept = ({ rest }: { rest: string }): boolean => !/ - INFO |Got zxid|NIOServerCnxn/.test(rest);
    const texts = only(recordingOf(recordedTexts('leader-paused')), isKept);
    const { outages } = incidentOf(logsOf({ ...texts, 'zk1.log': `${texts['zk1.log'] ?? ''}${write}` }));
    expect(outages.map((outage) => Math.floor(spanMs(outage) / 1000))).toEqual([10]);
  });

  it('counts no session that a leader expires after it has lost its quorum', () => {
    expect(
      ['session-expired', 'leader-paused'].map((name) => incidentOf(logsNamed(name)).sessionsExpired),
    ).toEqual([1, 0]);
  });

  it.each(NAMES.filter((name) => truthOf(name).noWriteOfAnyClient.length > 0))(
    '%s gets no "no outage" from any part of its outage',
    (name) => {
      const logs = logsNamed(name);
      for (const outage of truthOf(name).noWriteOfAnyClient) {
        const [begin, end] = [Date.parse(outage.from), Date.parse(outage.to)];
        for (const [from, to] of [
          [begin, end],
          [begin, (begin + end) / 2],
          [(begin + end) / 2, end],
        ] as const) {
          const facts = logs.facts.filter(({ at }) => at >= from && at <= to);
          expect(incidentOf({ ...logs, facts, activity: new Map() }).verdict).not.toBe('none');
        }
      }
    },
  );

  it('that had no outage gets none from any excerpt of any servers', async () => {
    const withoutOutage = NAMES.filter((name) => truthOf(name).noWriteOfAnyClient.length === 0);
    await fc.assert(
      fc.property(
        fc.constantFrom(...withoutOutage),
        fc.nat(50_000),
        fc.nat(50_000),
        fc.subarray([1, 2, 3]),
        (name, skip, ms, sids) => {
          const logs = logsNamed(name);
          const from = (logs.facts.find(({ type }) => type === 'firstTxn')?.at ?? NaN) + skip;
          const facts = logs.facts.filter(
            ({ at, sid = 0 }) => at >= from && at <= from + ms && sids.includes(sid),
          );
          expect(incidentOf({ ...logs, facts, activity: new Map() }).outages).toEqual([]);
        },
      ),
    );
  });
});

describe('all recorded incidents in all variants', () => {
  const isRight = ({ hasLength, hasCause }: Verdict): boolean => hasLength && hasCause;
  const lengths = (spans: readonly Span[]): string => spans.map(spanMs).map(duration).join(', ') || 'none';
  const table = (titles: string[], rows: string[][]): string[] =>
    [titles, titles.map(() => '-'), ...rows].map(line);
  const share = (all: readonly Verdict[]): number => all.filter(isRight).length / all.length;

  if (!isNightly() && !inject('isRenewing')) {
    const cases = matrix(NAMES, VARIANTS).map(([name, [variant, write]]) => ({ name, variant, write }));
    it.each(cases)(
      'have only the misses that the manual shows: $name, $variant',
      ({ name, variant, write }) => {
        const truth = truthOf(name);
        const verdict = verdictOf(incidentOf(logsOf(write(recordingOf(recordedTexts(name)), truth))), truth);
        const row = readFileSync(PAGE, 'utf8')
          .split('\n')
          .find((text) => text.startsWith(`| \`${name}\``));
        const missed = row?.split('|')[2]?.trim().split('; ') ?? [];
        expect(verdict.invents).toBe(false);
        if (variant in COMPLETE)
          expect(isRight(verdict)).toBe(!missed.includes('all') && !missed.includes(variant));
      },
    );
    return;
  }

  it('have the results that the manual shows', async () => {
    const results = NAMES.flatMap((name) => {
      const [recording, truth] = [recordingOf(recordedTexts(name)), truthOf(name)];
      return VARIANTS.map(([variant, write]) => ({
        name,
        variant,
        ...verdictOf(incidentOf(logsOf(write(recording, truth))), truth),
      }));
    });
    const complete = results.filter(({ variant }) => variant in COMPLETE);
    const traced = complete.filter(({ name }) => !(name in WITHOUT_TRACE));
    const row = (title: string, all: readonly Verdict[]): string[] => [
      title,
      String(all.length),
      ...(['hasLength', 'hasCause', 'invents'] as const).map((key) =>
        String(all.filter((one) => one[key]).length),
      ),
      `${(100 * share(all)).toFixed(1)} %`,
    ];
    const totals = table(
      ['logs', 'cases', 'right length', 'right cause', 'invented outage', 'all right'],
      [
        ...VARIANTS.map(([title]) =>
          row(
            title in COMPLETE ? title : `incomplete: ${title}`,
            results.filter(({ variant }) => variant === title),
          ),
        ),
        row('**all complete variants**', complete),
        row('**the same, if a line marks the beginning**', traced),
      ],
    );
    const misses = table(
      ['incident', 'variants', 'clients saw', 'from the logs', 'cause'],
      NAMES.flatMap((name) => {
        const wrong = complete.filter((one) => one.name === name && !isRight(one));
        const variants =
          wrong.length === Object.keys(COMPLETE).length
            ? 'all'
            : wrong.map(({ variant }) => variant).join('; ');
        return wrong
          .slice(0, 1)
          .map(({ real, found, hasCause }) => [
            `\`${name}\``,
            variants,
            lengths(real),
            lengths(found),
            hasCause ? 'right' : 'wrong or partial',
          ]);
      }),
    );
    expect(share(traced)).toBeGreaterThanOrEqual(0.95);
    expect(results.filter(({ invents }) => invents)).toEqual([]);
    const tables = Object.entries({ totals, misses }).map(([name, rows]) => ({ name, update: UPDATE, rows }));
    await expect(await withTables(PAGE, tables)).toMatchFileSnapshot(resolve(PAGE));
  });
});
