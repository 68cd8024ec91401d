import { describe, expect, it } from 'vitest';
import { DEFAULT_VERSION } from '../../../../../protocol/release/versions.ts';
import { requestOf } from '../../../../../scenarios/addons/java/api-comparison/forms.ts';
import {
  type PlacedStop,
  ROLES,
  requestListOf,
  stopsFor,
} from '../../../../../scenarios/addons/java/api-comparison/request-list.ts';
import { compareApi } from '../../../../../scenarios/addons/java/api-comparison/compare.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import { REQUESTS_OF } from '../../../../../sim/model/catalogues/operations.ts';
import type { RunPlan } from '../../../../../sim/model/plan/plan.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import { planOfText } from '../../../../support/reports/small-scenarios.ts';

const releases = [DEFAULT_VERSION];
const STOPS = stopsFor(releases);
const { signal } = new AbortController();

type Side = (plan: RunPlan) => RunPlan;
const same: Side = (plan) => plan;
const having =
  (issue: string): Side =>
  (plan) => ({ ...plan, release: `${DEFAULT_VERSION},${issue}` });
const stopsOf = (op: string): readonly PlacedStop[] => STOPS.filter(({ operation }) => operation.op === op);
const tourOf = (stops: readonly PlacedStop[], own: Side, other = same) =>
  compareApi({ own, other, releases, signal, stops });

describe('the API comparison', () => {
  it.each(ROLES)('makes every request of the catalogue on the %s, before and after the restart', (role) => {
    for (const isAfterRestart of [false, true]) {
      const there = STOPS.filter((stop) => stop.role === role && stop.isAfterRestart === isAfterRestart);
      expect(new Set(there.map(({ operation }) => requestOf(operation).op))).toEqual(
        new Set(REQUESTS_OF.get('all')),
      );
    }
  });

  it('has its leader where it says, also after the restart', () => {
    const leaders: number[] = [];
    runSimulation(requestListOf(stopsOf('reconfig'), releases).plan, '1', {
      sinks: [
        {
          onEvent(_, party, { type }) {
            if (type === 'established') leaders.push(party);
          },
        },
      ],
    });
    expect(leaders.map((sid) => ROLES[sid - 1])).toEqual(['leader', 'leader']);
  });

  it('finds nothing if the sides differ only in zxids and times', async () => {
    const shifted: Side = (plan) => ({
      ...plan,
      clients: [
        ...plan.clients,
        ...plan.clients.slice(0, 1).map((one) => ({ ...one, name: 'idle', activities: [] })),
      ],
      network: {
        ...plan.network,
        latency: planOfText('ensemble: { servers: 3 }\nnetwork: { latency: 2ms }\nduration: 1s').network
          .latency,
      },
    });
    const { differences, incomplete } = await tourOf(
      STOPS.filter((_, at) => at % 7 === 0),
      shifted,
    );
    expect([differences, incomplete]).toEqual([[], undefined]);
  });

  it.each([
    ['ZOOKEEPER-4026', 'multi', { field: 'result 1 type', own: 'create', other: 'create2' }],
    ['ZOOKEEPER-4472', 'removeWatches', { field: 'error', own: 'MARSHALLINGERROR' }],
    ['ZOOKEEPER-2590', 'exists', { field: 'error', own: 'OK', other: 'NOAUTH' }],
    ['ZOOKEEPER-2892', 'delete', { field: 'error', own: 'NONODE', other: 'NOAUTH' }],
    ['ZOOKEEPER-4466', 'getData', { field: expect.stringMatching(/^events for /) as string }],
  ])('finds %s in %s', async (issue, op, difference) => {
    expect((await tourOf(stopsOf(op).slice(0, 60), having(issue))).differences[0]).toMatchObject(difference);
  });

  it('removes a persistent watch on each server, before and after the restart', async () => {
    const stops = stopsOf('removeWatches').filter(
      ({ operation, condition }) =>
        'type' in operation && operation.type === 'persistent' && condition.includes('without'),
    );
    expect((await tourOf(stops, having('ZOOKEEPER-4472'))).differences).toMatchObject([{ count: 6 }]);
  });

  it.each([
    ['a watch of the root', 'while a child of the root changes', 'getChildren', /^events for /],
    ['a count beside a longer name', 'whose name begins others, with all', 'getAllChildrenNumber', /number/i],
  ])('notices %s that goes wrong', async (_, words, op, field) => {
    const stops = stopsOf(op).filter(({ condition }) => condition.includes(words));
    const mistaken: Side = (plan) => ({
      ...plan,
      clients: JSON.parse(
        JSON.stringify(plan.clients)
          .replaceAll('"watch":true', '"watch":false')
          .replaceAll(/(?<="getAllChildrenNumber","path":"[^"]*)"/g, 'b"'),
      ) as RunPlan['clients'],
    });
    expect((await tourOf(stops, mistaken)).differences[0]?.field).toMatch(field);
  });

  it('has a setACL that only the version of the ACL lets pass', () => {
    const stops = stopsOf('setACL').filter(({ condition }) => condition.includes('three versions'));
    const failed = stops.map(
      (stop) => runSimulation(requestListOf([stop], releases).plan, '1').operations.failed,
    );
    expect(failed.toSorted((a, b) => a - b)).toEqual([0, 1, 1]);
  });

  it('finds a znode that no answer shows', async () => {
    const { clients } = planOfText(
      'ensemble: { servers: 3 }\nclients: { a: { does: [{ at: 9s, create: /x }] } }\nduration: 10s',
    );
    const { differences } = await tourOf([], (plan) => ({ ...plan, clients }));
    expect(differences).toMatchObject([
      { subject: 'the tree at /x on the follower', own: 'present', other: 'none', count: 6 },
    ]);
  });

  it('drops a difference that a second seed does not have', async () => {
    const sides = [having('ZOOKEEPER-2590')];
    expect((await tourOf(stopsOf('exists'), (plan) => (sides.pop() ?? same)(plan))).differences).toEqual([]);
  });

  it('is incomplete if neither side answers', async () => {
    const down: Side = (plan) => ({
      ...plan,
      timeline: [],
      startLater: plan.ensemble.servers.map(({ sid }) => sid),
    });
    expect((await tourOf(stopsOf('sync'), down, down)).incomplete).toContain('neither side has answered');
  });

  it('gives a scenario with one stop for each difference, in which the release keeps its promises', async () => {
    const { example } = await tourOf(stopsOf('delete'), having('ZOOKEEPER-2892'));
    const text = writeScenario(having('ZOOKEEPER-2892')(example));
    expect(text.match(/delete: /g)).toHaveLength(1);
    expect(runSimulation(planOfText(text), '1').verdict).toBe('kept');
  });

  it('asks only once for an operation that one of the releases lacks', () => {
    const steps = stopsFor([DEFAULT_VERSION, '3.5.10']).flatMap((stop) => stop.steps);
    expect(steps.filter(({ operation }) => operation.op === 'addWatch')).toMatchObject([{ by: 'guest' }]);
  });
});
