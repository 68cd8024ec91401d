import { describe, expect, it } from 'vitest';
import { Series } from '../../../../scenarios/series/series.ts';
import { junitReporter } from '../../../../reports/formats/junit.ts';
import { runJson } from '../../../../reports/formats/json.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { roundsReporter } from '../../../../reports/addons/java/text/rounds-text.ts';
import type { Reporter, Write } from '../../../../reports/text/run/reporter.ts';
import { RunsTally } from '../../../../reports/text/run/runs-result.ts';
import type { Round } from '../../../../scenarios/addons/java/servers/rounds.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { recordOf } from '../../../support/reports/report-runs.ts';
import {
  BROKEN,
  LOST,
  observationOf,
  PLAN,
  roundsOf,
  synchronization,
  UNKNOWN,
  withOutage,
} from '../../../scenarios/addons/java/observations.ts';
import { lastLine } from '../../../support/reports/small-scenarios.ts';
import { fuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { fuzzText } from '../../../../reports/text/campaign/fuzz-text.ts';
import type { RealReport } from '../../../../scenarios/addons/java/servers/summary.ts';
import { reportOf } from '../../../support/scenarios/campaigns.ts';
import { reportedRound } from '../../../../reports/addons/java/reported-round.ts';
import { withRealParts } from '../../../../reports/addons/java/campaign-parts.ts';

const QUIET = observationOf();
const STYLE = { columns: 120, palette: PLAIN };
const COMMAND = 'npx zabsim run story --real';

function reported(
  rounds: readonly Round[],
  plan: RunPlan = PLAN,
  open: (write: Write) => Reporter = (write) => roundsReporter(write, STYLE),
): string {
  let text = '';
  const opened = open((piece) => (text += piece));
  const reporter = new RunsTally((tell) => tell(opened));
  for (const round of rounds)
    reporter.onRun({
      ...recordOf([], plan, round.observed.result),
      real: reportedRound(round, { command: COMMAND, options: { real: { realTime: true } } }),
    });
  const series = new Series();
  for (const { observed } of rounds) series.add(observed.result);
  reporter.endScenario(series.verdict);
  reporter.end();
  return text;
}

const verbosely = (write: Write): Reporter => roundsReporter(write, { ...STYLE, verbose: true });
const unwrapped = (text: string): string => text.replace(/\s+/g, ' ');
const LOSS = { ...BROKEN, harm: 'dataLost', meaning: 'A leader lacked a write.' } as const;

describe('the report about rounds on real servers', () => {
  it('begins with the broken promise, and names the lost write and the folder of each failed round', () => {
    const text = reported(roundsOf([LOST, LOST], [LOST]));
    expect(text).toMatch(
      /^✘ nothing-committed-lost .*\n.*ZooKeeper 3.8.0: in 2 of 2 rounds, as in the simulator/,
    );
    expect(text).toContain('The write to /lost was lost.');
    expect(text).toContain('of round 2 are in .zabsim/real/story-2');
    expect(text).not.toContain('--seed');
  });

  it('begins with the harm, also after a fault that ZooKeeper does not promise to survive', () => {
    const wiped = observationOf({ promises: [{ ...LOSS, voidedBy: 'wipe: zk1' }] });
    expect(reported(roundsOf([wiped], [QUIET])).split('\n', 3)).toEqual([
      '✘ Data lost. A leader lacked a write.',
      '  Runs   Real servers, ZooKeeper 3.8.0: in the only round, but in the simulator with 0 of 1 seed.',
      '  Why    ZooKeeper does not promise to survive this fault: wipe: zk1.',
    ]);
  });

  it('states a difference, side by side and with the moment at which the runs diverge', () => {
    const real = { ...LOST, milestones: [synchronization('zk1', 'SNAP', 4200)] };
    const simulated = observationOf({}, [synchronization('zk1', 'DIFF', 4100)]);
    const rounds = roundsOf([simulated, real], [simulated]);
    expect(reported(rounds)).toMatch(
      /in 1 of 2 rounds, but in the simulator with 0 of 1 seed.*differ in promises or expectations.*diverge at 4\.100 s/s,
    );
    const text = reported(rounds, PLAN, verbosely);
    expect(text.slice(text.indexOf('  Side by side'), text.indexOf('This is round 2')))
      .toMatchInlineSnapshot(`
        "  Side by side                    real, 2 rounds          simulated, 1 seed
        ≠ promise nothing-committed-lost  kept in 1, broken in 1  kept
          trigger of \`crash: leader\`      fired                   fired
          time without writes             0.00 s                  0.00 s
          expired sessions of alice       0                       0
        ≠ synchronizations of zk1         DIFF in 1, SNAP in 1    DIFF
          synchronizations of zk2         none                    none
          synchronizations of zk3         none                    none

        Round 2 differs from all 1 simulated seed
          ≠ promise nothing-committed-lost: broken on real servers, but kept in the simulator
          ≠ synchronization of zk1 with zk3 in epoch 2: SNAP on real servers, but DIFF in the simulator
          The runs diverge at 4.100 s: on real servers zk1 got a SNAP from zk3 in epoch 2 (4.200 s); in the simulator with seed
          1 zk1 got a DIFF from zk3 in epoch 2 (4.100 s).
        "
      `);
  });

  it('does not take a failure that did not show for one that does not exist', () => {
    const plan = { ...PLAN, recorded: { seed: '7', version: '0.2.0', promise: BROKEN.name } };
    const text = unwrapped(reported(roundsOf([QUIET, observationOf({ faults: [] })], [LOST]), plan));
    expect(text).toMatch(/in 2 of 2 rounds.*kept on real servers, but broken in the simulator/);
    expect(text).toContain('did not show in 2 rounds, which does not prove that it cannot happen');
    expect(text).toContain('In round 2, the trigger of `crash: leader` never fired');
  });

  it('never calls a promise kept that was not judged', () => {
    const text = reported(
      roundsOf([observationOf({ promises: [UNKNOWN], verdict: 'failed' })], [QUIET]),
      PLAN,
      verbosely,
    );
    expect(text).toMatch(/^\? Not judged: nothing-committed-lost\./);
    expect(text).toMatch(/promise nothing-committed-lost +not judged +kept/);
    expect(text).not.toMatch(/promises? kept|No lost writes/);
  });

  it('calls a promise not promised after a fault outside the model', () => {
    const promises = [{ ...BROKEN, voidedBy: 'wipe: zk3' }];
    expect(reported(roundsOf([observationOf({ promises })], [QUIET]), PLAN, verbosely)).toMatch(
      /promise nothing-committed-lost +not promised +kept/,
    );
  });

  it('names the known defects that may be the cause', () => {
    const rounds = roundsOf([LOST], [QUIET]).map((round) => ({ ...round, suspects: ['ZOOKEEPER-4643'] }));
    expect(reported(rounds)).toContain('may be the cause: ZOOKEEPER-4643.');
  });

  it('names the defect whose sign the trace has as the first cause, and then no suspects', () => {
    const signs = [{ promise: BROKEN.name, defect: 'ZOOKEEPER-4643' }];
    const text = reported(
      roundsOf([LOST], [QUIET]).map((round) => ({ ...round, signs, suspects: ['ZABSIM-1'] })),
    );
    expect(text).toMatch(/Why .*a known defect of this release.* ZOOKEEPER-4643/);
    expect(text).not.toContain('ZABSIM-1');
  });

  it('says so if the simulator does not know the release', () => {
    const rounds = roundsOf([QUIET], [QUIET]).map((round) => ({
      ...round,
      release: '3.9.9',
      simulatedRelease: '3.9.5',
    }));
    expect(unwrapped(reported(rounds))).toContain('The simulator does not know 3.9.9. It ran as 3.9.5');
  });

  it('has the comparison in JSON and JUnit, and a command that promises no fingerprint', () => {
    const rounds = roundsOf([LOST], [QUIET]);
    const json = reported(rounds, PLAN, (write) => ({
      onRun: ({ result, real }) => write(runJson(result, undefined, undefined, real)),
    }));
    expect(JSON.parse(json)).toMatchObject({
      verdict: 'broken',
      real: { release: '3.8.0', agrees: false, differences: [{ kind: 'promise' }], lostPaths: ['/lost'] },
    });
    const xml = reported(rounds, PLAN, junitReporter);
    expect(xml).toContain('<property name="real.agrees" value="false"/>');
    expect(xml).toMatch(/To repeat this run:\nnpx zabsim replay first:1:z\S+ --real-time</);
  });
});

describe('the first finding about real servers', () => {
  const harm = 'dataLost';
  const lost = observationOf({ promises: [LOSS], verdict: 'broken', harm });
  const wiped = observationOf({ promises: [{ ...LOSS, voidedBy: 'wipe: zk1' }], harm });

  it.each([
    ['lost data, although the simulator agrees', [lost], [lost], /^✘ Data lost\./],
    ['the worst round', [QUIET, lost, QUIET], [QUIET, lost], /^✘ Data lost\..*round 2 of 3/s],
    ['a loss that no promise covers', [withOutage(20_000), wiped], [wiped], /^✘ Data lost\..*round 2 of 2/s],
    ['very different outages', [withOutage(1000)], [withOutage(9000)], /^! .* the simulator differ widely/s],
  ])('names %s, and no line has a tick', (_, real, simulated, line) => {
    const text = reported(roundsOf(real, simulated));
    expect(text).toMatch(line);
    expect(text).not.toContain('✔');
  });

  it('has a tick if all went well', () => {
    expect(reported(roundsOf([QUIET], [QUIET]))).toMatch(/^✔ .*\n +Runs +Real servers/);
  });

  it('names both releases of an upgrade', () => {
    const rounds = roundsOf([QUIET], [QUIET]).map((round) => ({ ...round, otherReleases: ['3.9.6'] }));
    expect(unwrapped(reported(rounds))).toContain('ZooKeeper 3.8.0 and 3.9.6:');
  });

  it.each([
    ['nothing-committed-lost', 'ZABSIM-1 (nothing-committed-lost) showed'],
    ['liveness', 'ZABSIM-1 (liveness) did not show'],
  ] as const)('says after lost data in the scenario of a defect that breaks %s: %s', (breaks, says) => {
    const plan = { ...PLAN, history: { issue: 'ZABSIM-1', title: 'A title', breaks } };
    expect(unwrapped(reported(roundsOf([lost], [lost]), plan))).toContain(says);
  });

  it('covers all scenarios', () => {
    const text = reported(roundsOf([lost, QUIET], [lost, QUIET]), PLAN, (write) => {
      const reporter = roundsReporter(write, STYLE);
      return {
        ...reporter,
        onRun(record, summary) {
          reporter.onRun?.(record, summary);
          reporter.endScenario?.(new Series().verdict, summary);
        },
      };
    });
    expect(lastLine(text)).toBe('✘ 2 scenarios: 1 failed, 1 passed.');
  });
});

describe('the report of a campaign in real time', () => {
  const run = (index: number) => ({
    index,
    seed: `1/${index}`,
    file: `fuzz-${index}/scenario.yaml`,
    folder: `fuzz-${index}`,
  });
  const twice = { rounds: 2, parting: undefined, lagMs: 0 };
  const real: RealReport = {
    paths: [],
    realTime: { release: '3.8.0' },
    rounds: 11,
    differences: [
      {
        ...run(1),
        ...twice,
        kind: 'outage',
        subject: 'writes',
        real: 5000,
        simulated: [900, 1200],
        stable: false,
      },
      {
        ...run(2),
        ...twice,
        kind: 'promise',
        subject: 'watches',
        real: 'kept',
        simulated: ['broken'],
        stable: true,
      },
    ],
  };
  const report = reportOf({
    real,
    release: '3.8.0',
    seed: '1',
    runs: 9,
    failures: [
      {
        ...run(3),
        promise: 'liveness',
        shape: 'stuck',
        evidence: [],
        runs: 1,
        suspects: [],
        token: '1/3:zAbc',
      },
    ],
    troubles: [{ ...run(4), kind: 'threw', error: 'zk1 did not start' }],
  });

  it('keeps stable differences, failures and errors apart, with commands that work in real time', () => {
    expect(fuzzText(withRealParts(report), STYLE)).toMatchInlineSnapshot(`
      "✘ liveness is broken.
        Runs   liveness: broken in 1 run of 9, first with the seed 1/3
        Next   Check your changes to ZooKeeper's code. Without any, report this as a defect of ZooKeeper or of Zabsim.
      To repeat this run:
      npx zabsim replay 1/3:zAbc --real-time

      ✘ run 1/4: ended with an error
        Next   npx zabsim run fuzz-4/scenario.yaml --seed 1/4 --real-time
        Seen   zk1 did not start
      To repeat this run:
      npx zabsim fuzz --seed 1 --only 4 --real-time

      Real servers, ZooKeeper 3.8.0 in real time: 2 of 9 runs differed from the simulator, 1 of them in each of several
      rounds.
        run 2: promise watches: kept on real servers, but broken in the simulator
          npx zabsim run fuzz-2/scenario.yaml --seed 1/2 --real-time
      The logs, data, trace and page of run 3 are in fuzz-3
      Commands make new rounds, and none repeats. Their seed only draws the same network and targets of faults.

      9 runs from the seed 1 in 2.0 s (4 runs/s): 8.0 s of virtual time.
      ✘ 1 failure, 1 run with an error: liveness.
      "
    `);
  });

  it.each([
    [{ partlyInspected: 2 }, 'Not judged in 2 runs: inspections that met a known defect of this release.'],
    [{ notInspected: 'the build lacks a method' }, 'the build lacks a method'],
  ])('names what its inspections have left out: %j', (gap, text) => {
    const withGap: RealReport = { ...real, differences: [], ...gap };
    const printed = fuzzText(withRealParts(reportOf({ real: withGap, runs: 9 })), STYLE);
    expect(printed).toContain(text);
    expect(printed).toContain('No promise was broken in 9 runs.');
    expect(printed).not.toContain('✔');
  });

  it('lists the differences that chance may explain with --verbose', () => {
    expect(fuzzText(withRealParts(report), { ...STYLE, verbose: true })).toContain(
      'run 1: time without writes: 5.0 s on real servers, but 0.9 s to 1.2 s in the simulator',
    );
  });

  it('has each difference with its file in JSON', () => {
    expect(fuzzJson(withRealParts(report))).toMatchObject({
      runs: 9,
      failures: [{ promise: 'liveness', index: 3 }],
      real: {
        agrees: false,
        differences: [{ stable: false }, { stable: true, file: 'fuzz-2/scenario.yaml' }],
      },
    });
  });
});
