import { describe, expect, it } from 'vitest';
import { loadText } from '../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { blocksOf } from '../../support/manual/examples.ts';
import { HEAD, planOf, problemsOf } from '../../support/scenarios/scenario-text.ts';

const written = (lines: string): string => writeScenario(planOf(HEAD + lines));
const withFault = (fault: string): string =>
  `clients: { app: { count: 2 } }\ntimeline: [{ at: 5s, ${fault} }]`;

describe('a short form', () => {
  it.each([
    ...['crash', 'deletePod', 'wipe', 'loseLog'].map((kind) => [
      `${kind}: zk1, for: 3s`,
      `${kind}: zk1, restartAfter: 3s`,
    ]),
    ['crash: zk1, until: 8s', 'crash: zk1, restartAfter: 3s'],
    ['restart: zk1, for: 3s', 'crash: zk1, restartAfter: 3s'],
    ['clock: zk1, step: 1s, for: 3s', 'clock: zk1, step: 1s, atEnd: stepBack, for: 3s'],
    ['partition: leader', 'partition: [leader, rest]'],
    ['partition: [[zk1, zk2]]', 'partition: [[zk1, zk2], rest]'],
    ['link: zk1, loss: 1%', 'link: [zk1, all], loss: 1%'],
    ['pause: follower', 'pause: any follower'],
    ['pause: app', 'pause: [app-1, app-2]'],
    ['heal: true', 'heal: all'],
  ])('of a fault, `%s`, means `%s`', (short, long) => {
    expect(written(withFault(short))).toBe(written(withFault(long)));
  });

  it.each([
    ['  release: 3.8', "release: '3.8'"],
    ['sites: { a: [1, 2, 3] }', 'sites: { a: { servers: [1, 2, 3] } }'],
    ['clients: { a: { servers: zk1 } }', 'clients: { a: { servers: [zk1] } }'],
  ])('`%s` means `%s`', (short, long) => {
    expect(written(short)).toBe(written(long));
  });

  it.each([
    ['2', ['zk4', 'zk5']],
    ['[zk3, far]', ['zk3', 'far']],
  ])('`observers: %s` gives the observers %j', (value, hosts) => {
    const { servers } = planOf(`${HEAD}  observers: ${value}`).ensemble;
    expect(servers.filter(({ learnerType }) => learnerType === 'OBSERVER').map(({ host }) => host)).toEqual(
      hosts,
    );
  });

  it('leaves a client with the name `follower`, and a step beside a drift, as they are', () => {
    const { timeline } = planOf(
      `${HEAD}clients: { follower: {} }\ntimeline: [{ at: 1s, clock: follower, step: 1s, drift: 1%, for: 1s }]`,
    );
    expect(timeline[0]?.fault).toMatchObject({ target: [{ kind: 'client' }], atEnd: undefined });
  });

  it.each([
    [withFault('crash: zk1, for: 1s, restartAfter: 2s'), '`for` does not go with `restartAfter`'],
    [withFault('restart: zk1, for: 1s, release: 3.8.4'), '`for` does not go with `release`'],
    [withFault('crash: zk1, until: 4s'), 'it ends before it begins'],
    ['  release: 3.8.4\nrelease: 3.6.3', 'the top level has another `release`'],
    ['  observers: 253', 'there are 256 servers with these'],
  ])('is refused in %j', (lines, message) => {
    expect(problemsOf(HEAD + lines)).toMatchObject([{ message }]);
  });
});

it.each([
  ['every: 1us', 1],
  ['every: { uniform: [1us, 2us] }', 1],
  ['every: 1us, times: 5000001', 1],
  ['every: 1us, times: 5000000', 0],
  ['every: 1us, until: 1s', 0],
  ['every: 10us', 0],
])('`%s` in a run of an hour exceeds %i limits', (timing, count) => {
  for (const lines of [
    `clients: { a: { does: [{ ${timing}, get: / }] } }`,
    `timeline: [{ ${timing}, heal: all }]`,
  ])
    expect(
      problemsOf(HEAD.replace('20s', '1h') + lines).map(({ message }) => message.includes('repetitions')),
    ).toEqual(Array(count).fill(true));
});

it('the usual faults of the cheat sheet run without a warning, and meet their expectations', () => {
  const text =
    blocksOf('reports/manual/cheat-sheet.md').find((block) => block.text.includes('next server'))?.text ?? '';
  expect(loadText('a.yaml', text).warnings).toEqual([]);
  expect(runSimulation(planOf(text), '1').expectations.map(({ met }) => met)).toEqual(Array(12).fill(true));
});

it('read-only mode gets a warning unless there are local sessions', () => {
  const text = `${HEAD}  readOnlyModeEnabled: true\n`;
  expect(loadText('a.yaml', text).warnings?.[0]?.expected).toContain('`localSessionsEnabled: true`');
  expect(loadText('a.yaml', `${text}  localSessionsEnabled: true`).warnings).toEqual([]);
});
