import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { AssertionFailure } from '../../../../protocol/assert.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import type { RunRecord } from '../../../../reports/text/run/run-record.ts';
import { SeedsSummary } from '../../../../reports/text/seeds/seeds-summary.ts';
import { stripLines } from '../../../../reports/text/timeline/strip-text.ts';
import { runText } from '../../../../reports/text/run/terminal.ts';
import { FoldedRounds, type TimelineTable } from '../../../../reports/text/timeline/timeline-rows.ts';
import { fromMs } from '../../../../sim/kernel/time.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { failed } from '../../../../sim/model/trace/outcome.ts';
import type { PromiseResult, RunResult } from '../../../../sim/model/trace/result.ts';
import { findingsText } from '../../../support/reports/findings.ts';
import { crashOfTheLeader, planOf, recordOf, resultOf } from '../../../support/reports/report-runs.ts';
import { planOfText, zabsim } from '../../../support/reports/small-scenarios.ts';
import { libraryPlan } from '../../../support/scenarios/library-plan.ts';
import { withShortTokens } from '../../../../scenarios/explain/replay/token.ts';

const STYLE = { columns: 100, palette: PLAIN };
const headlinesIn = (text: string): readonly string[] => text.match(/^[✘?!✔] .*/gm) ?? [];
/** The steps of a story, which are never cut for lack of room. */
const STORY = /^ {9}[ ▶] +[\d.]+ s {2}.*\n( {18}.*\n)*/gm;
const lineCount = (text: string): number => text.trimEnd().split('\n').length;
const recordWith = (result: Partial<RunResult>): RunRecord =>
  recordOf(crashOfTheLeader(), planOf({ idleFaults: 'reported' }), resultOf(result));
const reportOf = (result: Partial<RunResult>): string => runText(recordWith(result), STYLE);

const LOST: PromiseResult = {
  name: 'nothing-committed-lost',
  kept: false,
  checked: 1,
  atMs: 9000,
  harm: 'dataLost',
  meaning: 'A leader lacked a write.',
  evidence: ['/a is gone'],
};
const LOSS = '✘ Data lost. A leader lacked a write.';
const outages = [
  { fromMs: 5000, toMs: 15_000, ms: 10_000, ensemble: true, clients: ['alice'], obstacles: [] },
];
const idleFaults = [{ text: 'crash: observers', why: 'noTarget' }] as const;

const PAUSED_LEADER = `ensemble: { servers: 3, tickTime: 2s, initLimit: 10, syncLimit: 5 }
clients:
  app:
    session: 6s
    does: [{ every: 200ms, from: 2s, create: /job-, sequential: true }]
timeline: [{ at: 5s, pause: leader, for: 15s }]
duration: 30s
expect: [{ outage: { atMost: 5s } }]`;

describe('the findings of a run', () => {
  it('are no pass if a failed part has none of its own', () => {
    const result = {
      ...resultOf({}),
      outcomes: [{ kind: 'check', name: 'mine', ...failed('it broke') } as const],
    };
    expect(() => findingsText({ plan: planOf({}), result })).toThrow(AssertionFailure);
  });

  it("state the README's outage once, with the line of the expectation, its setting and a tried remedy", async () => {
    const { stdout } = await zabsim('run paused.yaml --seed 1', { disk: { 'paused.yaml': PAUSED_LEADER } });
    expect(headlinesIn(stdout)).toEqual([
      expect.stringMatching(/^✘ No write .* at most 5 ?s\. +expectation at paused\.yaml:8/),
    ]);
    const [length = ''] = /[\d.]+ s/.exec(stdout) ?? [];
    expect(stdout.split(length)).toHaveLength(2);
    expect(stdout.split('\n', 12).join(' ').replace(/ +/g, ' ')).toMatch(
      /Why .*was paused .*syncLimit × tickTime: 10s.* Tried .*--vary ensemble\.syncLimit=2/,
    );
    expect(lineCount(stdout)).toBeLessThanOrEqual(30);
  });

  it('are only the broken promise if the file was shrunk, without advice on that file', async () => {
    const disk = { 'shrunk.yaml': readFileSync('test/testdata/drawn-failures/shrunk.yaml', 'utf8') };
    const { stdout, stderr } = await zabsim('replay shrunk.yaml', { disk });
    expect(stdout).toMatch(/^✘ .*quorum/);
    expect(stdout + stderr).not.toMatch(/^! |warning|no service|begin later|\w=\[/im);
    expect(lineCount(stdout.replace(STORY, ''))).toBeLessThanOrEqual(30);
  });

  it('tell a consequence with its cause', () => {
    const later = { ...LOST, name: 'session-reads', atMs: 9500, evidence: ['alice missed /a'] };
    const text = reportOf({ promises: [later, LOST], outages });
    expect(headlinesIn(text)).toEqual([LOSS]);
    expect(text).toMatch(/Also +No write was committed for 10\.0 s.*session-reads is broken: alice missed/s);
  });

  it('name a further defect that only a consequence needs', () => {
    const first = { ...LOST, brokenBy: { defects: ['ZOOKEEPER-3911'] } };
    const later = { ...LOST, name: 'watches', brokenBy: { defects: ['ZOOKEEPER-3911', 'ZOOKEEPER-1667'] } };
    expect(reportOf({ promises: [first, later] })).toContain('ZOOKEEPER-1667');
  });

  it.each(['ZOOKEEPER-2872', 'ZOOKEEPER-1653'])(
    'give no untried advice against %s, only its history',
    (issue) => {
      const report = reportOf({ release: '3.5.4', promises: [{ ...LOST, brokenBy: { defects: [issue] } }] });
      expect(report).toContain(`Next   npx zabsim history ${issue}\n`);
      expect(report).not.toContain('Tried');
    },
  );

  it('advise only the newer release if a consequence needs a later repair than its cause', () => {
    const keptOn = (release: string) => [{ release, flag: release, outcome: 'kept', seeds: 5 }] as const;
    const defects = ['ZOOKEEPER-2872', 'ZOOKEEPER-2332'];
    const first = { ...LOST, brokenBy: { defects: defects.slice(0, 1), upgrades: keptOn('3.5.10') } };
    const later = { ...LOST, name: 'watches', brokenBy: { defects, upgrades: keptOn('3.9.3') } };
    expect(reportOf({ promises: [first, later] }).match(/With --release \S+/g)).toEqual([
      'With --release 3.9.3,',
    ]);
  });

  it('explain a hang without a clue by what the code waits for, once', () => {
    const story = {
      paths: [],
      clients: [],
      total: 0,
      steps: [],
      awaits: ['alice awaits /b', 'bob awaits /a'],
    };
    const text = reportOf({ promises: [{ ...LOST, name: 'code-progresses', story }] });
    expect(text.match(/.*awaits.*/g)).toEqual(['  Steps  alice awaits /b', '         bob awaits /a']);
  });

  it("guess no cause and no next step for a check of the user's without a chain", () => {
    const promises = [{ ...LOST, name: 'mine', message: 'the check has returned false' }];
    const text = reportOf({ promises, outages });
    expect(text).toMatch(/^✘ The check "mine" has /);
    expect(text).not.toMatch(/Why|Next/);
  });

  it('give a campaign no tick for a limit that no run could miss, and the status 1', async () => {
    const text = `${PAUSED_LEADER.replace(/^expect.*/m, '')}expect: [{ latency: writes, atMost: 500m }]`;
    const { stdout, status } = await zabsim('fuzz a.yaml --runs 1 --seed 1 --jobs 1', {
      disk: { 'a.yaml': text },
    });
    expect(stdout).toMatch(/^\? Not shown: .*500m/);
    expect(stdout).not.toContain('✔');
    expect(status).toBe(1);
  });

  it('name a crash, however many other faults follow it', () => {
    const faults = ['crash', 'pause', 'pause', 'pause', 'pause'].map((kind, atMs) => ({
      text: kind,
      kind,
      cause: '',
      atMs,
      struck: ['zk1'],
    }));
    expect(reportOf({ faults } as Partial<RunResult>)).toMatch(
      /Some of the 5 faults in this run: at .* `crash`/,
    );
  });

  it.each([
    [3_000_000, false],
    [3_000_001, true],
  ])('say of a run with %i events whether it is too long for a chain', (events, isTooLong) => {
    const text = reportOf({ events, expectations: [{ text: 'a wish', met: false }] });
    expect(text.includes('only in runs of up to 3,000,000 events')).toBe(isTooLong);
  });

  it('keep the lines of one clue together', () => {
    const lines = ['a waits for b', 'but b waits for a'].map((text) => ({ kind: 'clue' as const, text }));
    expect(reportOf({ promises: [{ ...LOST, lines }] })).toMatch(/a waits for b\.\n +but b waits for a/);
  });

  it('say what each `!` means', () => {
    const promises = [{ name: 'synced-reads', kept: true, checked: 1, knownGap: ['alice read old data'] }];
    const labels = headlinesIn(reportOf({ promises, outages, idleFaults })).map((line) => line.split(':')[0]);
    expect(labels).toEqual(['! Harm', '! Not tested', '! Caution']);
  });

  it('keep what was not tested in view behind many failures', () => {
    const expectations = Array.from({ length: 20 }, (_, index) => ({ text: `wish ${index}`, met: false }));
    expect(reportOf({ expectations, idleFaults })).toMatch(
      /^! Not tested: the fault `crash: observers`.*\n--verbose shows 15 more findings/m,
    );
  });

  it('fit in 30 lines with the first lines of the evidence, and --verbose has all lines', () => {
    const evidence = Array.from({ length: 60 }, (_, index) => `fact ${index}.`);
    const record = recordWith({ promises: [{ ...LOST, evidence }] });
    expect(lineCount(runText(record, STYLE))).toBe(30);
    expect(runText(record, STYLE)).toContain('fact 0.');
    expect(runText(record, { ...STYLE, verbose: true })).toContain('fact 59.');
  });

  it.each([false, true])('let no text of the user control the terminal or CI (verbose: %s)', (verbose) => {
    const text = 'mine\u001b[2J\n::error ##[group]';
    const record = recordWith({
      promises: [{ ...LOST, name: text, message: text, evidence: [text] }],
      expectations: [{ text: `a ${text}`, met: false, seen: text }],
      faults: [{ text, kind: 'crash', cause: '', atMs: 1, struck: [text] }],
    });
    const report = runText(record, { ...STYLE, verbose });
    expect(report).toMatch(/^✘ mine /);
    expect(report).not.toMatch(/\u001b|::error|##\[/);
  });

  it("show the log of Java clients without Spring's banner", () => {
    const lines = [' =========|_|======|___/=/_/_/_/', ' :: Spring Boot ::   (v3.5.0)', 'took the lock'];
    const log = lines.map((text) => ({ atMs: 6000, client: 'alice', text }));
    const text = reportOf({ promises: [LOST], javaClients: { log, threads: [], droppedEntries: 0 } });
    expect(text).toMatch(/up to the failure\n.*took the lock\n/);
  });
});

describe('harm is a warning unless the scenario expects just that harm', () => {
  const EXPIRY = '{ at: 3s, pause: [a, b], for: 7s }';
  const OUTAGE = '{ at: 3s, crash: all, restartAfter: 11s }';

  it.each([
    [EXPIRY, '{ session: Expired }', '✔'],
    [EXPIRY, '{ session: Expired, client: a }, { session: Expired, client: b }', '✔'],
    [EXPIRY, '{ session: Expired, client: a }', '! Harm'],
    [EXPIRY, '{ session: Disconnected }', '! Harm'],
    [OUTAGE, '{ outage: { atMost: 15s } }', '✔'],
    [OUTAGE, '{ leader: any }', '! Harm'],
  ])('after %s, the expectation %s gives %s', (fault, wishes, mark) => {
    const client = `{ session: ${fault === EXPIRY ? 4 : 20}s, does: [{ every: 1s, from: 2s, set: / }] }`;
    const plan = planOfText(`ensemble: { servers: 3, tickTime: 1s }
clients: { a: ${client}, b: ${client} }
timeline: [${fault}]
duration: 22s
expect: [${wishes}]`);
    expect(findingsText({ plan, result: runSimulation(plan, '1') })).toMatch(
      new RegExp(`^${mark}.* (lost their session|No write was committed)`),
    );
  });
});

it('a scenario that expects a void promise fails for a rollout that does not end, and not for the lost data', () => {
  const written = libraryPlan('wiped-voter');
  const [rollout] = planOfText(`ensemble: { servers: 3 }
timeline: [{ at: ${written.durationMs - 100}ms, rollout: all, waitFor: serving, restartAfter: 5s }]
duration: 10m`).timeline;
  const plan = { ...written, timeline: written.timeline.concat(rollout ?? []) };
  expect(findingsText({ plan, result: runSimulation(plan, '1') })).toMatch(
    /^✘ The rollout[^]*rolloutUnfinished[^]*Within the expectations: Data lost/,
  );
});

describe('the strip', () => {
  const narrow = { ...STYLE, columns: 58 };

  it('shows the faults, the failure, the state of each server and the time without writes', () => {
    expect(['', ...stripLines(recordWith({ promises: [LOST], outages }), narrow)].join('\n'))
      .toMatchInlineSnapshot(`
        "
          events               ▼       ✘
          master01   ?─────────?─────────────────────────────
          slave01    ?─────────?━━━━━━━━━━━━━━━━━━━━━━━━━━━━━
          slave02    ?━━━━━━━━━xxxxxxxx?─────────────────────
          can write   ▇▇▇▇▇▇▇▇▇                    ▇▇▇▇▇▇▇▇▇▇
                     0 s                               20.0 s
                     ─ following · ━ leading · x down · ? looking
                     ▼ fault · ✘ broken"
      `);
  });

  it('shows that a leader has no quorum, also while the others still follow it', () => {
    const cut = outages.map((outage) => ({
      ...outage,
      obstacles: [{ why: 'noQuorum', ms: 10_000 } as const],
    }));
    expect(stripLines(recordWith({ outages: cut }), narrow)[2]).toMatch(/\?!{19}━{10}$/);
  });

  it('reaches the last failure, also after the end of the scenario', () => {
    const record = recordWith({ promises: [LOST, { ...LOST, name: 'servers-equal', atMs: 50_000 }] });
    const timeline = { ...record.timeline, endedAt: fromMs(50_000) };
    expect(stripLines({ ...record, timeline }, narrow)[0]).toMatch(/✘ +✘$/);
  });

  it('shows who was looking in the rounds that the timeline has folded', () => {
    const rows: TimelineTable['rows'][number][] = [];
    const rounds = new FoldedRounds((row) => rows.push(row));
    for (let second = 0; second <= 18; second++) {
      const state = second % 2 === 0 ? 'FOLLOWING' : 'LOOKING';
      const at = fromMs(1000 * second);
      rounds.add({ kind: 'moment', at, lanes: [state, 'FOLLOWING', 'LEADING'], faulty: false, cells: [] });
    }
    rounds.end();
    const record = recordWith({ faults: [] });
    const [first, second] = stripLines({ ...record, timeline: { ...record.timeline, rows } }, narrow);
    expect(first).toMatch(/ (──\?\?){9}────$/);
    expect(second).toMatch(/ ─{40}$/);
  });
});

it('the findings of many seeds count their runs, also as a consequence, and the worst comes first', () => {
  const missed = { verdict: 'failed', expectations: [{ text: 'a leader', met: false }] } as const;
  const harmless = { verdict: 'broken', promises: [{ ...LOST, harm: 'none' }] } as const;
  const results = [
    { outages },
    missed,
    harmless,
    { verdict: 'broken', promises: [LOST], outages },
    missed,
  ] as const;
  const summary = new SeedsSummary('first', '1..5', 5);
  results.forEach((result, index) => summary.add(recordWith({ ...result, seed: String(index + 1) })));
  const lines = summary.text(STYLE).map(withShortTokens);
  expect(lines.filter((line) => /^(\S| {2}Runs)/.test(line) && !/^[A-Z]/.test(line))).toEqual([
    LOSS,
    '  Runs   2 of 5 (seeds 3, 4). This is the seed 4.',
    '✘ The run missed `a leader`.',
    '  Runs   2 of 5 (seeds 2, 5). This is the seed 2.',
    'npx zabsim replay first:2:z…',
    '! Harm: No write was committed for 10.0 s.',
    '  Runs   2 of 5 (seeds 1, 4). This is the seed 1.',
    'first: 5 seeds (1..5): 4 failed, 1 passed.',
  ]);
  expect(summary.lastLines(STYLE).map(withShortTokens)).toContain('npx zabsim replay first:4:z…');
});
