import type { ClientPlan } from '../../../sim/plan/client-plan.ts';
import type { HealthyPlan } from '../../../sim/plan/plan.ts';
import type { TimedFault } from './builders.ts';
import type { RunOutline } from './extra-clients.ts';
import type { FaultContext } from './faults.ts';
import type { EnsembleSettings } from './settings.ts';
import type { DrawnEnvironment } from './environment.ts';

/** What has been drawn of a run before its run kind adds faults and clients. */
export interface RunSetup extends RunOutline, Pick<FaultContext, 'observers' | 'expendable'> {
  readonly environment: DrawnEnvironment;
  readonly clients: readonly ClientPlan[];
}

/** Faults that have one purpose, with the settings and clients that they need. */
export interface Schedule {
  readonly faults: readonly TimedFault[];
  readonly settings: EnsembleSettings;
  readonly clients: readonly ClientPlan[];
  readonly durationMs: number;
  readonly healthy?: HealthyPlan;
}
