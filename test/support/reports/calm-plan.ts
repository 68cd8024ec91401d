import { planOf } from '../scenarios/scenario-text.ts';

/**
 * For a property whose code need not survive faults, so that the test drops the drawn ones. The plan's own fault is
 * harmless, and its sessions are short enough to expire within the run.
 */
export const CALM_PLAN = planOf(`
ensemble: { servers: 1, tickTime: 500ms }
clients: { alice: { session: 2s }, bob: { session: 2s } }
timeline: [{ at: 11s, pause: zk1, for: 1ms }]
duration: 12s`);
