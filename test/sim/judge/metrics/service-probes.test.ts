import * as fc from 'fast-check';
import { describe, expect, inject, it } from 'vitest';
import { drawSwarm } from '../../../../scenarios/fuzz/swarm.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import type { Fault } from '../../../../sim/model/plan/fault-plan.ts';
import { QUIET_DISKS, QUIET_NETWORK, QUIET_PROCESSES } from '../../../../sim/model/plan/plan-defaults.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { differences, runWithProbes } from '../../../support/sim/service-probes.ts';

const isFresh = inject('isFresh');
const TOLERANCE_MS = 150;

/** These make answers slow, which is no outage. */
const SLOW: ReadonlySet<Fault['kind']> = new Set(['slowDisk', 'slowCpu', 'link', 'clock'] as const);
/** The ensemble goes on to commit, but the writes of a probe wait behind those that create the sessions. */
const fillsQueue = (fault: Fault): boolean => fault.kind === 'flood' && fault.sessions;
/** These end the probes themselves, or take their servers from them. */
const ENDS: ReadonlySet<Fault['kind']> = new Set(['crash', 'pause', 'expire', 'updateServerList'] as const);

const targetsAnyClient = (fault: Fault): boolean =>
  'target' in fault && fault.target.some(({ kind }) => kind === 'anyClient' || kind === 'clients');

/** `isQuiet`: the clients of the plan only connect. */
function planOf(seed: string, isQuiet: boolean): RunPlan {
  const { plan } = drawSwarm(seed, PROFILE.default);
  return {
    ...plan,
    clients: isQuiet ? plan.clients.map((client) => ({ ...client, activities: [] })) : plan.clients,
    network: QUIET_NETWORK,
    disks: QUIET_DISKS,
    processes: QUIET_PROCESSES,
    clocks: [],
    timeline: plan.timeline.filter(
      ({ fault }) =>
        !SLOW.has(fault.kind) && !fillsQueue(fault) && !(ENDS.has(fault.kind) && targetsAnyClient(fault)),
    ),
  };
}

describe('the reported outages', () => {
  it(
    'are the times in which clients that try to write and to read all the time get no answer, whatever others do',
    async () => {
      await fc.assert(
        fc.property(fc.nat().map(String), fc.boolean(), (seed, isQuiet) => {
          const { writes, reads } = runWithProbes(planOf(seed, isQuiet), seed, TOLERANCE_MS);
          expect(differences(writes.seen, writes.reported, TOLERANCE_MS)).toEqual([]);
          expect(differences(reads.seen, reads.reported, TOLERANCE_MS)).toEqual([]);
        }),
        { numRuns: isFresh ? 2000 : 15 },
      );
    },
    isFresh ? 3_600_000 : undefined,
  );
});
