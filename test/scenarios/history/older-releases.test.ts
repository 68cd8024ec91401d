import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { DEFAULT_VERSION } from '../../../protocol/release/versions.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';

const FOLDER = 'test/testdata/releases';

describe('what operators have lived through', () => {
  it.each(readdirSync(FOLDER))('happens in the simulation too: %s', (file) => {
    const { expectations } = runSimulation(libraryPlan(`${FOLDER}/${file}`), '1', { slices: false });
    expect(expectations.length).toBeGreaterThan(0);
    expect(expectations.filter(({ met }) => !met)).toEqual([]);
  });
});

describe('the repairs of the default', () => {
  it.each([
    'crash: leader, restartAfter: 10s',
    'crash: followers, restartAfter: 5s',
    'crash: all, restartAfter: 2s',
    'pause: leader, for: 15s',
    'isolate: leader, for: 15s',
  ])('change no outage and no latency of the default release, even on slow disks: %s', (fault) => {
    const loaded = loadText(
      'slow-disks.yaml',
      `name: slow-disks
description: Each additional fsync would show.
ensemble: { servers: [zk1, zk2, zk3], snapCount: 10 }
disks: { fsync: 200ms, throughput: 1MiB/s }
clients:
  app: { session: 30s, does: [{ every: 500ms, create: /r-, sequential: true }] }
timeline:
  - { at: 10s, ${fault} }
duration: 35s`,
    );
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const { outages, latency } = runSimulation({ ...loaded.plan, release: DEFAULT_VERSION }, '1', {
      slices: false,
    });
    expect(outages).not.toEqual([]);
    expect(runSimulation(loaded.plan, '1')).toMatchObject({ outages, latency });
  });
});
