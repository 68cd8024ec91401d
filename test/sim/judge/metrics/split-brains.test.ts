import { describe, expect, it } from 'vitest';
import { explain } from '../../../../reports/api/matchers/explain.ts';
import { runJson } from '../../../../reports/formats/json.ts';
import { runSuite } from '../../../../reports/formats/junit.ts';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { outagesText } from '../../../../reports/text/metrics/outages-text.ts';
import { SeedsSummary } from '../../../../reports/text/seeds/seeds-summary.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isBroken } from '../../../../sim/model/trace/result.ts';
import { findingsText } from '../../../support/reports/findings.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

const FIVE = 'servers: [zk1, zk2, zk3, zk4, zk5]';
const JOINING =
  'servers: [zk1, zk2, zk3, { name: zk4, joins: true }, { name: zk5, joins: true }], reconfigEnabled: true, skipACL: true';
const NEW_MEMBERS = [3, 4, 5].map((sid) => `server.${sid}=zk${sid}:2888:3888;2181`).join();
const REPLACING = `{ admin: { servers: [zk3], does: [{ at: 3100ms, reconfig: { members: '${NEW_MEMBERS}' } }] } }`;
const SPLIT = '{ at: 4s, restart: [zk1, zk2], members: [zk1, zk2] }';
const WRITERS = `
  left: { servers: [zk1, zk2], does: [{ every: 500ms, from: 2s, set: /, data: l }] }
  right: { servers: [zk4, zk5], does: [{ every: 500ms, from: 2s, set: /, data: r }] }`;

function run(timeline: string, { ensemble = FIVE, clients = WRITERS, more = '' } = {}) {
  const plan = planOf(`name: split
description: A test.
duration: 20s
settling: 5s
ensemble: { ${ensemble}, tickTime: 500ms }
clients: ${clients}
timeline: [${timeline}]
${more}`);
  const result = runSimulation(plan, '1', { slices: false });
  return { plan, result, report: findingsText({ plan, result }) };
}

describe('two halves with different members', () => {
  const { plan, result, report } = run(SPLIT);
  const sentence =
    /Split brain: zk2 and zk5 both led from 4\.\d s on, after the operator gave them different members \(restart: \[zk1, zk2\], members: \[zk1, zk2\] at 4\.000 s\)\./;

  it('are a split brain, for which the operator is to blame', () => {
    expect(result.splitBrains).toMatchObject([
      {
        sides: [
          { leader: 'zk2', learners: ['zk1'] },
          { leader: 'zk5', learners: ['zk3', 'zk4'] },
        ],
        step: { atMs: 4000, changed: 'members' },
      },
    ]);
    expect(report).toMatch(new RegExp(`^✘ ${sentence.source}`));
    expect(result.promises.filter(isBroken)).toEqual([]);
  });

  it('both serve their clients', () => {
    expect(result.outages).toMatchObject([{ clients: ['left'], fromMs: 4000 }]);
    expect(result.outages[0]?.ms).toBeLessThan(3000);
    expect(result.absentServers).toBeUndefined();
  });

  it('expire no session whose client the other half serves', () => {
    expect(result.expiredSessions).toEqual([]);
  });

  it.each(['left', 'right'])('expire the session of %s once when it dies', (client) => {
    const { expiredSessions } = run(`${SPLIT}, { at: 8s, crash: ${client} }`).result;
    expect(expiredSessions).toMatchObject([{ client, why: 'silent' }]);
    expect(expiredSessions[0]?.atMs).toBeGreaterThan(17_000);
  });

  it('have evidence that does not deny the quorum of the old leader', () => {
    const { evidence = [], meaning } = result.promises.find(({ name }) => name === 'quorum-commits') ?? {};
    expect(evidence[1]).toContain('a quorum only of its own members, not of the newer members {1, 2}');
    expect(meaning).toMatch(/^Two leaders committed with quorums that had no server in common/);
  });

  it('are named alike by every format', () => {
    const seeds = new SeedsSummary('split', '1..2', 2);
    for (const seed of ['1', '2']) seeds.add({ plan, result: { ...result, seed } });
    const [first, runs] = seeds.text({ columns: Infinity, palette: PLAIN });
    expect(runs).toContain('2 of 2');
    for (const text of [first, runSuite({ plan, result }).properties?.splitBrain, explain(result)])
      expect(text).toMatch(sentence);
    expect(JSON.parse(runJson(result))).toMatchObject({ splitBrains: result.splitBrains });
  });
});

describe('a split brain', () => {
  it('ends when one side has lost its quorum', () => {
    const { result } = run(`${SPLIT}, { at: 8s, crash: zk1, forGood: true }`);
    expect(result.splitBrains).toMatchObject([{ toMs: 8000 }]);
  });

  it('may begin in settling, when the old servers start again', () => {
    const { result } = run(`{ at: 3s, crash: [zk3, zk4, zk5] }, ${SPLIT}`);
    expect(result.splitBrains?.[0]?.fromMs).toBeGreaterThan(20_000);
    expect(result.splitBrains).toMatchObject([{ step: { atMs: 4000 } }]);
  });

  it.each([true, false])('needs no write, with standaloneEnabled: %s', (standalone) => {
    const { result, report } = run('{ at: 3s, wipe: zk1 }, { at: 4s, restart: zk1, members: [zk1] }', {
      ensemble: `servers: [zk1, zk2, zk3], standaloneEnabled: ${String(standalone)}`,
      clients: '{ late: { start: 6s, servers: [zk1], does: [{ at: 8s, get: / }] } }',
    });
    expect(result.splitBrains).toMatchObject([
      { sides: [{ leader: 'zk1', learners: [] }, { leader: 'zk3' }], step: { changed: 'members' } },
    ]);
    expect(report).not.toContain('no service');
  });

  it("is ZooKeeper's fault if a defect has caused it", () => {
    const { report } = run(
      `{ at: 3s, partition: [[zk3], [zk1, zk2]], for: 3s }, { at: 3200ms, disconnect: [zk3, [zk4, zk5]] },
       { at: 4500ms, crash: zk3 }, { at: 4500ms, partition: [[zk1, zk2], [zk4, zk5]] }`,
      {
        ensemble: JOINING,
        clients: REPLACING,
        more: 'release: ZABSIM-14',
      },
    );
    expect(report).toMatch(
      /^✘ Split brain: zk2 and zk5 both led from [\d.]+ s on\.\n.*a defect of ZooKeeper.* is broken/s,
    );
  });

  it('names the wipe after which a server has forgotten the new members', () => {
    const commit = 'when: { event: committed, since: 3s }';
    const { report } = run(
      `{ at: 2900ms, partition: [[zk1], [zk3, zk4, zk5]] }, { ${commit}, wipe: zk2, restartAfter: 1s },
       { ${commit}, partition: [[zk2], [zk3, zk4, zk5]] }`,
      { ensemble: JOINING, clients: REPLACING },
    );
    expect(report).toMatch(
      /^✘ Split brain: zk1 and zk3 both led .*, after a server had lost data \(wipe: zk2/,
    );
  });

  it.each(['pause', 'isolate'])('is not a leader that was replaced during `%s`', (fault) => {
    const { result } = run(`{ at: 4s, ${fault}: leader, for: 6s }`);
    expect(result.leaders).toHaveLength(2);
    expect(result.splitBrains).toBeUndefined();
  });
});

describe('a restart with other members', () => {
  it('stays inside the fault model while all quorums overlap', () => {
    const steps = [1, 2, 3, 4].map(
      (n) => `{ at: ${2 + 2 * n}s, restart: zk${n}, members: [zk1, zk2, zk3, zk4] }`,
    );
    const { result } = run(`${steps.join()}, { at: 13s, crash: zk5, forGood: true }`);
    expect(result.leaders.length).toBeGreaterThan(1);
    expect(result.outsideModel).toEqual([]);
  });

  it('is outside if the last leader had a quorum without the new members', () => {
    const { result } = run(`{ at: 3s, crash: [zk3, zk4, zk5], forGood: true }, ${SPLIT}`);
    expect(result.outsideModel).toMatchObject([{ atMs: 4000 }]);
    expect(result.splitBrains).toBeUndefined();
  });
});

describe('a client that only reads, and whose server has lost its leader at the end', () => {
  it('is not said to have seen no outage while the result says that it had no service', () => {
    const { plan, result, report } = run('{ at: 19s, partition: [[zk1], [zk2, zk3, zk4, zk5]] }', {
      clients: '{ reader: { servers: [zk1], does: [{ every: 1s, from: 2s, get: / }] } }',
    });
    expect(report).toContain('had no service at the end');
    expect(outagesText(plan, result)[0]).toMatch(/^reader could not write from 19\.0 s on/);
  });
});
