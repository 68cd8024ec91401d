import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';

const run = (file: string, release: string) =>
  runSimulation({ ...libraryPlan(`test/testdata/${file}`), release }, '1');

/** test/addons/java/rounds/operators.test.ts holds real servers to the same files. */
describe('a simulated server with a bad disk does what a real one does', () => {
  it.each(readdirSync('test/testdata/disks'))('in %s', (file) => {
    const { expectations } = run(`disks/${file}`, '3.9.6');
    expect(expectations.length).toBeGreaterThan(0);
    expect(expectations.filter(({ met }) => !met)).toEqual([]);
  });
});

describe('a damaged log ends a follower that loses its leader', () => {
  it.each([
    ['by default', 'repaired', true],
    ['in a release that loads its tree for each election', '3.4.6', true],
    ['but not in a release that reads nothing then', '3.4.10', false],
  ])('%s', (_, release, exits) => {
    const { expectations, promises } = run('disks/damaged-log-ends-a-follower.yaml', release);
    expect(expectations.map(({ met }) => met)).toEqual([exits, exits]);
    expect(promises.find(({ name }) => name === 'liveness')?.kept).toBe(true);
  });
});

describe('a log thread that wakes after the end of its role', () => {
  it.each([
    ['logs a txn that its server has not voted with', '3.6.4', false],
    ['does so before it dies at its first ACK', '3.9.2', false],
    ['is waited for since the repair of ZOOKEEPER-4712', '3.9.3', true],
  ])('%s', (_, release, kept) => {
    const { promises } = run('releases/late-log-thread.yaml', release);
    expect(promises.find(({ name }) => name === 'committed-logs-agree')?.kept).toBe(kept);
  });
});
