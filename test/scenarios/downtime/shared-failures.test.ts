import { describe, expect, it } from 'vitest';
import { loadInputFiles } from '../../../reports/cli/input-files.ts';
import { loadSetup } from '../../../scenarios/downtime/setup.ts';
import { sharedFailures } from '../../../scenarios/downtime/shared-failures.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';

async function setupOf(servers: number, syncLimit: number) {
  const lines = Array.from(
    { length: servers },
    (_, index) => `server.${index + 1}=zk${index + 1}:2888:3888\n`,
  );
  const text = `tickTime=2000\ninitLimit=10\nsyncLimit=${syncLimit}\ndataDir=/d\nclientPort=2181\n${lines.join('')}`;
  return loadSetup(`${newFolder({ 'zoo.cfg': text })}/zoo.cfg`, {}, await loadInputFiles());
}

describe('the failures that `downtime --vary` compares', () => {
  it.each([
    ['syncLimit', [3, 2], [3, 20]],
    ['the number of servers', [3, 5], [5, 5]],
    ['whether a quorum survives the leader', [2, 5], [3, 5]],
  ] as const)(
    'have the same faults, clients and duration in variants that differ in %s',
    async (_, one, other) => {
      const failures = sharedFailures([await setupOf(one[0], one[1]), await setupOf(other[0], other[1])]);
      expect(failures.length).toBeGreaterThan(8);
      for (const shared of failures) {
        const [first, second] = shared.map(({ plan: { timeline, clients, durationMs } }) => ({
          // The targets are roles or server ids, which depend on the ensemble.
          faults: timeline.map((entry) => ({
            ...entry,
            text: '',
            fault: { ...entry.fault, target: undefined },
          })),
          clients: clients.length,
          durationMs,
        }));
        expect(second, shared[0]?.failure.id).toEqual(first);
      }
    },
  );
});
