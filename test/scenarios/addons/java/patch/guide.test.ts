import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assert, defined } from '../../../../../protocol/assert.ts';
import { withAddedStrike } from '../../../../../scenarios/addons/java/patch/added-strike.ts';
import { exceptionIn } from '../../../../../scenarios/addons/java/patch/evidence.ts';
import { type Lesson, PatchGuide } from '../../../../../scenarios/addons/java/patch/guide.ts';
import {
  chosenRun,
  isFairToss,
  type PatchChoice,
  repairedDefects,
} from '../../../../../scenarios/addons/java/patch/choice.ts';
import { unknownIn } from '../../../../../scenarios/addons/java/api-comparison/forms.ts';
import { Visits } from '../../../../../scenarios/addons/java/patch/visits.ts';
import { loadText } from '../../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import { PROFILE, PROFILES } from '../../../../../scenarios/fuzz/generator/profiles.ts';
import { toMs } from '../../../../../sim/kernel/time.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import type { TraceSink } from '../../../../../sim/model/trace/trace-events.ts';
import { upTo } from '../../../../support/scenarios/campaigns.ts';
import { detailsOf } from '../../../../support/property-details.ts';

const changes = [
  { file: 'a/Leader.java', line: 5, branches: 0, method: 'Leader.lead' },
  { file: 'a/Learner.java', line: 9, branches: 0, method: 'Learner.shutdown' },
];
const real = { paths: [], releases: ['3.9.4'], changes };
const DRAWS = { profile: PROFILE.default, strategy: 'random', seed: '7', real } as const;
const DEFECTS = repairedDefects(real.releases);
/** The run of the fourth defect. */
const RARE = 6;

/** Every run reaches the first line, and only one reaches the second. */
const lessonOf = (index: number): Lesson => ({
  index,
  cost: 1,
  visits: [
    {
      probes: index === RARE ? [0, 32] : [0],
      phase: '',
      moment: { event: 'serving', count: 1, delayMs: 0.25 },
    },
  ],
});
const runOf = (choice: PatchChoice) => chosenRun({ draws: { ...DRAWS, choice }, index: 0 });

function guideFor(lines: typeof changes): PatchGuide {
  const settings = { ...real, changes: lines };
  return new PatchGuide({ ...DRAWS, real: settings });
}

function allKnowing(): PatchGuide {
  const guide = new PatchGuide(DRAWS);
  for (const index of upTo(200).reverse()) guide.learn({ lesson: lessonOf(index) });
  return guide;
}

describe('the guide', () => {
  const guide = allKnowing();
  const choices = upTo(200).map((index) => guide.choiceFor(index));

  it('gives every other run to the scenario of a defect that the release has repaired', () => {
    expect(DEFECTS.map((_, at) => choices[2 * at]?.base)).toEqual(DEFECTS);
    expect(DEFECTS).toContain('ZOOKEEPER-4925');
    expect(DEFECTS).not.toContain('ZABSIM-1');
  });

  it('makes random runs, variations and strikes within its first twenty runs', () => {
    const first = choices.slice(0, 20);
    expect(first[1]?.base).toMatchObject({ index: 1 });
    expect(first.some(({ strike }) => strike === 0)).toBe(true);
    expect(first.some((_, index) => guide.needsBelow(index) > 0)).toBe(true);
  });

  it('leaves out no strike of the sweep', () => {
    const strikes = choices.flatMap(({ strike }) => strike ?? []);
    expect(strikes).toEqual(upTo(strikes.length));
  });

  it('strikes calls in random runs too, unless the profile has no struck calls', () => {
    const isStruck = ({ addedStrike }: PatchChoice) => addedStrike !== undefined;
    const own = new PatchGuide({ ...DRAWS, profile: PROFILE.disk });
    expect(choices.filter(isStruck).length).toBeGreaterThan(10);
    expect(upTo(100).some((index) => isStruck(own.choiceFor(index)))).toBe(false);
  });

  it('draws from all profiles, unless the user has given one', () => {
    const profiles = choices.flatMap(({ base }) => (typeof base === 'string' ? [] : [base.profile]));
    expect(new Set(profiles)).toEqual(new Set(PROFILES));
    expect(new PatchGuide({ ...DRAWS, profile: PROFILE.disk }).choiceFor(0).base).toEqual({ index: 0 });
  });

  it.each([
    ['quorum/FastLeaderElection.java', 'elections'],
    ['persistence/FileTxnLog.java', 'disk'],
    ['quorum/CommitProcessor.java', 'sessions'],
  ])('gives a change of %s many runs of the profile %s, and delays its method in some', (file, profile) => {
    const change = { file, line: 1, branches: 0, method: 'Changed.method' };
    const aimed = guideFor([change]);
    const random = upTo(100).map((index) => aimed.choiceFor(2 * DEFECTS.length + index));
    const ofProfile = random.filter(({ base }) => typeof base !== 'string' && base.profile === profile);
    expect(ofProfile.length).toBeGreaterThan(15);
    expect(new Set(ofProfile.map(({ suspend }) => suspend?.join()))).toEqual(
      new Set([change.method, undefined]),
    );
  });

  it('keeps the delays that the scenario of a defect needs', () => {
    expect(runOf({ seed: '1', base: 'ZOOKEEPER-4537' }).plan.preempt?.length).toBeGreaterThan(0);
  });

  it('delays no method that the baseline lacks', () => {
    const added = changes.map((line) => ({ ...line, isInNewMethod: true }));
    const aimed = guideFor(added);
    for (const index of upTo(200)) aimed.learn({ lesson: lessonOf(index) });
    expect(
      upTo(200)
        .map((index) => aimed.choiceFor(index))
        .flatMap(({ preempt, suspend }) => suspend ?? preempt ?? []),
    ).toEqual([]);
  });

  it('spends most variations on the run that has reached a rare line', () => {
    const varied = choices.filter((_, index) => guide.needsBelow(index) > 0);
    const ofRare = varied.filter(({ base }) => base === DEFECTS[RARE / 2]);
    expect(ofRare.length).toBeGreaterThan(varied.length / 2);
    expect(ofRare.flatMap(({ preempt = [] }) => preempt)).toContain('Learner.shutdown');
  });

  it.each([
    ['repeats a scenario with new seeds while its difference may be chance', 1, true],
    ['repeats none once a difference is beyond chance', 20, false],
  ])('%s', (_, runs, isRepeated) => {
    const taught = new PatchGuide(DRAWS);
    for (const index of upTo(200)) {
      const tallies = index < runs ? [{ situation: 'SNAP', more: [index], fewer: [] }] : [];
      taught.learn({ lesson: lessonOf(index), tallies });
    }
    const repeats = upTo(100)
      .map((at) => ({ index: 100 + at, draws: { ...DRAWS, choice: taught.choiceFor(100 + at) } }))
      .filter((run) => run.draws.choice.base === DEFECTS[0] && isFairToss(run));
    expect(repeats.length > 5).toBe(isRepeated);
  });

  it('chooses the same if it learns of each run as late as possible, or is asked for a late run first', () => {
    const late = new PatchGuide(DRAWS);
    const chosen = upTo(200).map((index) => {
      for (const earlier of upTo(late.needsBelow(index))) late.learn({ lesson: lessonOf(earlier) });
      return late.choiceFor(index);
    });
    const other = allKnowing();
    expect(chosen).toEqual(choices);
    expect(upTo(200).map((index) => other.choiceFor(199 - index))).toEqual(choices.toReversed());
  });

  it('chooses runs that a failure file can hold', () => {
    for (const { plan } of choices.slice(0, 80).map(runOf)) {
      const loaded = loadText('run.yaml', writeScenario(plan, ''));
      assert(loaded.ok, loaded.ok ? '' : JSON.stringify(loaded.problems));
      expect(loaded.plan.preempt).toEqual(plan.preempt);
      expect(loaded.plan.suspend).toEqual(plan.suspend);
      expect(loaded.plan.timeline.map(({ trigger }) => trigger)).toEqual(
        plan.timeline.map(({ trigger }) => trigger),
      );
    }
  });
});

it.each<[string, Partial<PatchChoice>, boolean]>([
  ['counts in the tallies with a seed of its own', {}, true],
  ['does not count with the seed of an earlier run', { seed: '7/4' }, false],
  ['does not count with delays in a changed method', { preempt: ['Leader.lead'] }, false],
  ['does not count with stops in one', { suspend: ['Leader.lead'] }, false],
  ['does not count with a struck call', { addedStrike: 0 }, false],
  ['does not count with the delays of a defect', { base: 'ZOOKEEPER-4537' }, false],
])('a run %s', (_, more, isFair) => {
  const choice = { seed: '7/5', base: { index: 5 }, ...more };
  expect(isFairToss({ draws: { ...DRAWS, choice }, index: 5 })).toBe(isFair);
});

describe('a strike that is added to a random run', () => {
  const { plan } = runOf({ seed: '1', base: { index: 1 } });
  const places = [
    { kind: 'sync', methods: ['FileTxnLog.commit', 'SyncRequestProcessor.run'] },
    { kind: 'connect', methods: ['Learner.sockConnect', 'Follower.followLeader'] },
    { kind: 'send', methods: ['Leader.tell', 'Leader.lead'] },
  ] as const;
  const calls = places.flatMap((place) =>
    [1000, 2000].map((atMs) => ({
      ...place,
      sid: defined(plan.ensemble.servers[0], 'a server').sid,
      survey: 0,
      atMs,
    })),
  );
  const lines = [
    ...changes,
    { file: 'a/Leader.java', line: 7, branches: 0, method: 'Leader.tell', isInNewMethod: true as const },
  ];
  const plans = upTo(40).map((subSeed) => withAddedStrike(plan, calls, lines, subSeed));
  const strikes = plans.map(({ timeline }) => timeline.at(-1)?.fault);
  const methods = strikes.map((fault) => (fault !== undefined && 'in' in fault ? fault.in : undefined));

  it('leaves the other faults of the run in place, and lets a call fail or hang', () => {
    expect(plan.timeline.length).toBeGreaterThan(0);
    for (const { timeline } of plans) expect(timeline.slice(0, -1)).toEqual(plan.timeline);
    expect(new Set(strikes.map((fault) => fault?.kind))).toEqual(new Set(['failCall', 'hangCall']));
  });

  it('is mostly below a changed method, and names no method that the baseline lacks', () => {
    expect(methods.filter((method) => method === 'Leader.lead').length).toBeGreaterThan(25);
    expect(new Set(methods)).toEqual(new Set(['Leader.lead', 'FileTxnLog.commit', 'Learner.sockConnect']));
  });

  it('is due before a call that the run makes, and after the one before it', () => {
    const times = plans.map(({ timeline }) => timeline.at(-1)?.trigger);
    expect(new Set(times.map((trigger) => trigger?.kind === 'at' && trigger.atMs))).toEqual(
      new Set([0, 1500]),
    );
  });

  it('fits into a failure file', () => {
    for (const one of plans.slice(0, 8)) expect(loadText('run.yaml', writeScenario(one, '')).ok).toBe(true);
  });
});

describe('random runs on 3.4', () => {
  const releases = ['3.4.14'];
  const old = { ...real, releases };
  const plans = upTo(20).map((index) => {
    const choice = { seed: '1', base: { index, profile: 'features' } };
    return chosenRun({ draws: { ...DRAWS, real: old, choice }, index }).plan;
  });

  it('send no operation that would cost their connection', () => {
    const activities = plans.flatMap(({ clients }) => clients).flatMap((client) => client.activities);
    expect(activities.flatMap(({ operation }) => unknownIn(operation, releases) ?? [])).toEqual([]);
  });

  it('have read-only servers, and visitors that send them multis', () => {
    const visitors = plans
      .flatMap(({ ensemble, clients }) => (ensemble.readOnlyModeEnabled ? clients : []))
      .filter(({ name, canBeReadOnly }) => name.startsWith('visitor') && canBeReadOnly);
    expect(visitors.flatMap(({ activities }) => activities.map(({ operation }) => operation.op))).toContain(
      'multi',
    );
  });
});

it.each(['newLeaderAcked', 'applied', 'logFlushed'])(
  'an added fault strikes when a thread is at a line after %s',
  (type) => {
    const parent = { seed: '7/0', base: 'ZOOKEEPER-4537' };
    const { plan, seed } = runOf(parent);
    const [visits, times] = [new Visits(seed, plan.durationMs), [] as number[]];
    const line: TraceSink = {
      onEvent(at, party, event) {
        if (event.type === type && times.push(toMs(at)) === 2) visits.onReached(party, [0], at);
      },
    };
    runSimulation(plan, seed, { sinks: [visits, line] });
    const moment = defined(visits.all[0]?.moment, 'a moment');
    const { faults } = runSimulation(runOf({ ...parent, faults: [{ moment, subSeed: 1 }] }).plan, seed);
    expect(faults.map(({ atMs }) => atMs)).toContain(times[1]);
  },
);

describe('the exception before a failure', () => {
  const entry = (second: number, level: string, method: string): string =>
    `2026-01-01 00:00:0${second},000 [myid:] - ${level} [t:C@1] - Oops\njava.io.E${second}\n\tat a.b.${method}(C.java:1)\n`;
  const chosenOf = (...texts: string[]) =>
    exceptionIn(
      texts.map((text) => ({ server: 'zk', text })),
      changes,
    )?.stack[0];

  it.each([
    ['is none if servers only warn of others', [entry(1, 'WARN ', 'C.run')], undefined],
    [
      'is the last error of any server',
      [entry(2, 'ERROR', 'C.run'), entry(1, 'ERROR', 'C.run')],
      'java.io.E2',
    ],
    [
      'is one in a changed method first',
      [entry(1, 'WARN ', 'Leader.lambda$lead$0') + entry(2, 'ERROR', 'C.run')],
      'java.io.E1',
    ],
  ])('%s', (_, texts, expected) => {
    expect(chosenOf(...texts)).toBe(expected);
  });

  it('is found after any other text in the log', async () => {
    const finds = (text: string): boolean =>
      chosenOf(`${text}\n${entry(1, 'ERROR', 'Leader.lead')}`) === 'java.io.E1';
    expect((await detailsOf(fc.property(fc.string({ unit: 'binary' }), finds), { seed: 1 })).failed).toBe(
      false,
    );
  });
});
