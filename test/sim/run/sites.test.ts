import { describe, expect, it } from 'vitest';
import { matchServers, replaceEnsemble } from '../../../scenarios/format/other-ensemble/replace-ensemble.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { placeOf, planOf, problemsOf } from '../../support/scenarios/scenario-text.ts';

const HEAD = `name: sites
description: Two sites.
duration: 12s
ensemble: { servers: [zk1, zk2, zk3] }
clients: { app: { count: 2, servers: [zk1], does: [{ every: 500ms, from: 4s, set: /, data: a }] } }
`;
const SITES = `sites:
  east: { servers: [zk2, zk3] }
  west: { servers: [zk1], clients: [app], latency: { east: 40ms } }
`;
const SPREAD = SITES.replace('zk3] }', 'zk3], clients: [app] }');
const run = (lines: string) => runSimulation(planOf(HEAD + lines), '1');

describe('sites', () => {
  it('add their latency in both directions, and none within a site', () => {
    const { latency, leaders } = run(SITES);
    expect(leaders.map(({ sid }) => sid)).toEqual([3]);
    expect(latency.writes?.medianMs).toBeGreaterThan(80);
    expect(latency.writes?.medianMs).toBeLessThan(95);
  });

  it.each([
    ['crash: west', ['zk1', 'app-1', 'app-2']],
    ['stallDisk: west, for: 1s', ['zk1']],
    ['pause: east, for: 1s', ['zk2', 'zk3']],
  ])('stand for those of their processes that `%s` can strike', (fault, struck) => {
    const { faults } = run(`${SITES}timeline: [{ at: 6s, ${fault} }]`);
    expect(faults.map((one) => [one.text.includes(fault), one.struck])).toEqual([[true, struck]]);
  });

  it('are written back with the faults that name them', () => {
    const plan = planOf(`${HEAD}${SITES}timeline: [{ at: 6s, partition: [east, west] }]`);
    const again = planOf(writeScenario(plan));
    expect([again.sites, again.timeline[0]?.fault]).toEqual([plan.sites, plan.timeline[0]?.fault]);
  });

  it('take turns getting the clients of a group that several of them list', () => {
    const plan = planOf(HEAD.replace('count: 2', 'count: 3') + SPREAD);
    expect(plan.sites?.map(({ clients }) => clients)).toEqual([['app-1', 'app-3'], ['app-2']]);
    expect(planOf(writeScenario(plan)).sites).toEqual(plan.sites);
  });

  it.each([
    ['a group that is too small', 'count: 1, ', '`app` has only 1 client for 2 sites'],
    ['a single client', '', 'app is in the site east already'],
  ])("can't share %s", (_, count, message) => {
    expect(problemsOf(HEAD.replace('count: 2, ', count) + SPREAD)).toMatchObject([{ message }]);
  });

  it('go to the servers of another ensemble only if it has as many', () => {
    const plan = planOf(HEAD + SITES);
    const on = (servers: string) => {
      const zooCfg = planOf(
        `name: a\ndescription: b\nduration: 1s\nensemble: { servers: ${servers} }`,
      ).ensemble;
      const substitutes = matchServers(plan.ensemble.servers, zooCfg.servers);
      return replaceEnsemble(plan, { zooCfg, config: 'zoo.cfg', substitutes });
    };
    expect(on('[{ name: a, id: 7 }, { name: b, id: 8 }, { name: c, id: 9 }]')).toMatchObject({
      plan: { sites: [{ servers: [8, 9] }, { servers: [7] }] },
    });
    expect(on('[a, b, c, d, e]')).toEqual({
      needs: 'exactly the 3 servers that its sites have',
    });
  });

  it.each([
    ['east: 40ms', 'eats: 40ms', 'eats', 'there is no site `eats`', 'east'],
    ['east: 40ms', 'west: 40ms', 'west: 40ms', 'it is this site itself', undefined],
    ['east: 40ms', 'east: 3000ms', '3000ms', 'the sites are too far apart for clients to connect', undefined],
    ['zk3] }', 'zk3], latency: { west: 9ms } }', '40ms', 'the site east has 9ms for the way back', undefined],
    ['[zk1], c', '[zk1, 3], c', '3], c', 'zk3 is in the site east already', undefined],
    ['[zk2, zk3]', '[zk2]', 'sites:', 'zk3 is in no site', undefined],
    [' clients: [app],', '', 'sites:', 'the sites do not name every server and client', undefined],
    ['west:', 'leader:', 'leader', "a site can't be called `leader`", undefined],
    ['west:', 'app :', 'app :', '`app` is a server or a client already', undefined],
  ])('are refused with `%s` changed to `%s`', (...[from, to, at, message, suggestion]) => {
    const text = HEAD + SITES.replace(from, to);
    const [{ line, column, ...problem } = {}] = problemsOf(text);
    expect({ line, column }).toEqual(placeOf(text, at));
    expect(problem).toMatchObject({ message, ...(suggestion && { suggestion }) });
  });
});
