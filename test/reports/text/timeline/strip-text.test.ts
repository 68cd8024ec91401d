import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../../../reports/text/layout/colours.ts';
import { stripLines } from '../../../../reports/text/timeline/strip-text.ts';
import { TimelineRecorder } from '../../../../reports/text/timeline/timeline-recorder.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';

/** The picture has 40 cells, each of half a second. */
function stripOf(scenario: string, changes: Partial<RunResult> = {}): readonly string[] {
  const plan = planOf(`${scenario}\nduration: 20s`);
  const recorder = new TimelineRecorder(plan);
  const result = { ...runSimulation(plan, '1', { sinks: [recorder] }), ...changes };
  return stripLines({ plan, result, timeline: recorder.timeline() }, { columns: 58, palette: PLAIN });
}

const during = (fault: string, servers = 3): string =>
  `ensemble: { servers: ${servers} }\ntimeline: [{ at: 5s, ${fault}, for: 5s }]`;

const cutOffIn = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => /^ {2}(zk\d) .*[/#]/.exec(line)?.[1] ?? []);

const missedAt = (atMs: number): Partial<RunResult> => ({
  expectations: [{ text: 'b reads y', met: false, chain: { atMs, links: [], rules: [], remedies: [] } }],
});

describe('the picture of a run', () => {
  it('marks the missed expectation, who is cut off, and when writes were possible', () => {
    const lines = stripOf(during('partition: [[zk1], [zk2, zk3]]'), missedAt(7000));
    expect(['', ...lines].join('\n')).toMatchInlineSnapshot(`
      "
        events               ▼   ✘
        zk1        x?────────//////////────────────────────
        zk2        x?──────────────────────────────────────
        zk3        x?━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━
        can write    ▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇
                   0 s                               20.0 s
                   ─ following · ━ leading · x down · ? looking
                   / cut off · ▼ fault · ✘ missed"
    `);
  });

  it.each([
    [
      'an observer',
      'ensemble: { servers: 3, observers: 1 }\ntimeline: [{ at: 2s, restart: zk4 }, { at: 2s, fullBacklog: leader, port: quorum }]',
      'zk4',
    ],
    [
      'a follower',
      'ensemble: { servers: 3 }\ntimeline: [{ at: 2s, restart: zk1 }, { at: 2s, fullBacklog: leader, port: quorum }]',
      'zk1',
    ],
    [
      'a leader',
      'ensemble: { servers: 3 }\ntimeline: [{ at: 2s, crash: zk3 }, { at: 2s, stallDisk: zk2 }]',
      'zk2',
    ],
    [
      'a follower that has stopped serving and waits for its disk',
      'ensemble: { servers: 3 }\nclients: { app: { servers: [zk2], does: [{ at: 3s, create: /a }] } }\ntimeline: [{ at: 2s, stallDisk: zk1 }, { at: 4s, disconnect: [zk1, zk3] }]',
      'zk1',
    ],
  ])("marks %s that has its role but doesn't serve", (_, scenario, server) => {
    const lines = stripOf(scenario);
    expect(lines.find((line) => line.startsWith(`  ${server} `))).toMatch(/~{10}/);
    expect(lines.join('\n')).toContain('~ in a role, not serving');
  });

  it('shows that a server served between elections that the timeline folds', () => {
    const lines = stripOf(`ensemble: { servers: 3, initialCounter: 4294967275 }
clients: { app: { does: [{ every: 150ms, create: /n-, sequential: true }] } }`);
    const zk1 = lines.find((line) => line.startsWith('  zk1 '));
    expect(zk1?.match(/\?+/g)?.length).toBeGreaterThan(4);
    expect(zk1).not.toContain('????');
  });

  it('marks an expectation about the end in the last cell', () => {
    expect(stripOf(during('pause: zk1'), missedAt(20_400))[0]).toMatch(/▼ {28}✘$/);
  });

  it.each([
    ['isolate: zk2', 3, ['zk2']],
    ['clog: zk2', 3, ['zk2']],
    ['partition: [rest, zk2]', 3, ['zk2']],
    ['partition: [leader, rest]', 3, ['zk3']],
    ['partition: [[zk1, zk2], rest]', 5, ['zk1', 'zk2']],
    ['partition: [[zk1, zk2], rest]', 4, ['zk1', 'zk2', 'zk3', 'zk4']],
    ['partition: [zk1, zk2]', 3, []],
    ['hold: [zk1, [zk2, zk3]]', 3, ['zk1']],
    ['bridge: zk3', 3, []],
    ['pause: zk1', 3, []],
  ])('marks only the servers that reach no majority: %s, of %i', (fault, servers, cutOff) => {
    expect(cutOffIn(stripOf(during(fault, servers)))).toEqual(cutOff);
  });

  it.each(['minority', 'minority with leader', 'majority'])('marks two of five servers for a %s', (role) => {
    expect(cutOffIn(stripOf(during(`partition: [${role}, rest]`, 5)))).toHaveLength(2);
  });

  it('adds up the cuts of several faults', () => {
    const cuts = '[{ at: 5s, partition: [zk1, zk2], for: 5s }, { at: 7s, partition: [zk1, zk3], for: 5s }]';
    expect(stripOf(`ensemble: { servers: 3 }\ntimeline: ${cuts}`)[1]).toMatch(/ [^/]{14}\/{6}[^/]{20}$/);
  });

  it('shows that a server still leads while it is cut off', () => {
    expect(stripOf(during('isolate: leader'))[3]).toMatch(/━#+/);
  });

  it('marks nobody if a role has found no server', () => {
    const faults = '[{ at: 5s, crash: leader }, { at: 5010ms, partition: [leader, rest], for: 5s }]';
    expect(cutOffIn(stripOf(`ensemble: { servers: 3 }\ntimeline: ${faults}`))).toEqual([]);
  });

  it.each([1, 3, 5])('is left out if nothing happens to %i servers after their start', (servers) => {
    expect(stripOf(`ensemble: { servers: ${servers} }`, missedAt(7000))).toEqual([]);
  });
});
