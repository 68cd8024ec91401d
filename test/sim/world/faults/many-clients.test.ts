import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  definitionOf,
  type FaultKind,
  SIMULATED_KINDS,
} from '../../../../sim/model/catalogues/fault-kinds.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';

const CLIENTS = 3000;
/** The run fits into half of this. A list of the clients' nine million pairs doesn't fit. */
const HEAP_MB = 400;

type Entry = Record<string, unknown>;

const scenario = (clients: number, timeline: readonly Entry[]): string =>
  JSON.stringify({
    ensemble: { servers: ['zk1', 'zk2', 'zk3', 'zk4'], tickTime: '500ms' },
    processes: { boot: '100ms' },
    clients: Object.fromEntries(['app', 'job'].map((name) => [name, { count: clients / 2, start: '1s' }])),
    timeline,
    duration: '3s',
  });

/** The number of warnings about a scenario with only this fault. Infinity if the scenario is refused. */
function warningsOf(entry: Entry): number {
  const loaded = loadText('crowd.yaml', scenario(4, [entry]));
  return loaded.ok ? loaded.warnings.length : Infinity;
}

/** The catalogue's example of a fault, aimed at all clients if scenario files allow that. */
function entryOf(kind: FaultKind, index: number): { entry: Entry; isForClients: boolean } {
  const { actsOn, example, lasts, targetKind } = definitionOf(kind);
  const entry = {
    at: `${2000 + 10 * index}ms`,
    ...(parse(`{ ${kind}: ${example.fault} }`) as Entry),
    // A fault overlaps the next one, so `resume` finds a pause, and `release` a hold.
    ...(lasts === 'always' && { for: '15ms' }),
  };
  const hasSides = targetKind === 'links' || targetKind === 'groups';
  const aimed = {
    ...entry,
    [kind]: hasSides
      ? [
          ['app', 'zk1'],
          ['job', 'zk4'],
        ]
      : ['app', 'job'],
  };
  // A scenario may name any client in a fault of clocks, but only Java clients have their own.
  const isForClients =
    actsOn !== 'clock' && warningsOf(aimed) < Infinity && warningsOf(aimed) <= warningsOf(entry);
  return { entry: isForClients ? aimed : entry, isForClients };
}

/**
 * Faults that end processes come late, so the others find clients with connections and sessions. `healOnly` comes last,
 * because it keeps later faults away.
 */
function rank(kind: FaultKind): number {
  const { actsOn, effect } = definitionOf(kind);
  return ['process', 'kills', 'data', 'everything'].indexOf(effect === 'kills' ? effect : actsOn);
}

// Connecting the clients takes most of the time, so all faults share one run.
it('a run with every kind of fault on 3,000 clients, and its reports, fit into a small heap', () => {
  const kinds = SIMULATED_KINDS.toSorted((a, b) => rank(a) - rank(b));
  const entries = kinds.map(entryOf);
  const cwd = mkdtempSync(join(tmpdir(), 'zabsim-'));
  writeFileSync(
    join(cwd, 'crowd.yaml'),
    scenario(
      CLIENTS,
      entries.map(({ entry }) => entry),
    ),
  );
  const words =
    'run crowd.yaml --seed 1 --no-causes --verbose --junit r.xml --report json=r.json --report html=r.html';
  const { status, stderr } = spawnSync(
    process.execPath,
    [`--max-old-space-size=${HEAP_MB}`, resolve('dist/bin/zabsim.cjs'), ...words.split(' ')],
    { cwd, encoding: 'utf8', stdio: ['ignore', 'ignore', 'pipe'] },
  );
  expect(status, stderr).toBeOneOf([0, 1]);

  const { faults } = JSON.parse(readFileSync(join(cwd, 'r.json'), 'utf8')) as RunResult;
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(kinds));
  const onAllClients = faults.filter(({ struck }) => struck.length >= CLIENTS).map(({ kind }) => kind);
  expect(onAllClients).toContain('isolate');
  expect(onAllClients).toEqual(kinds.filter((_, index) => entries[index]?.isForClients));
});
