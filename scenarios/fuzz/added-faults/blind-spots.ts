/** Finds the mistakes that a test cannot show, however many runs it makes. */
import { duration } from '../../../sim/kernel/numbers.ts';
import { notTested, type PartOutcome } from '../../../sim/model/trace/outcome.ts';
import type { Reliance } from '../../series/work.ts';
import { roomAfter } from './aim.ts';
import { expiryMsOf, sessionMsOf, type Setting } from './setting.ts';

export interface BlindSpots {
  /** What the test is about, but cannot show. It is red for these. */
  readonly outOfReach: readonly PartOutcome[];
  /** Advice on what else it cannot show. */
  readonly remarks: readonly string[];
}

/** The expiry of a session is part of the test if the code has sections or ephemerals. For other code it is advice. */
export function blindSpotsOf(setting: Setting, reliance: readonly Reliance[]): BlindSpots {
  const shortRun = shortRunCautions(setting);
  const hasSection = setting.observations[0]?.steps.some(({ kind }) => kind === 'section') === true;
  if (!hasSection && !reliance.includes('ephemerals')) return { outOfReach: [], remarks: shortRun };
  const part = (why: string): PartOutcome => ({
    kind: 'clients',
    name: 'the expiry of a session',
    ...notTested(why),
  });
  return { outOfReach: shortRun.map(part), remarks: [] };
}

const inSeconds = (ms: number): string => `${Math.ceil(ms / 1000)}s`;

/** The fault-free period is by default a third of the run, so the run has to grow by half more than its faults need. */
const GROWTH_WITH_CALM = 1.5;

/** A holder whose work is too short to outlast its session is cut off only when that work would have ended. */
const stretchedWorkMs = (setting: Setting): number =>
  Math.max(
    0,
    ...(setting.observations[0]?.stays ?? [])
      .filter(({ ms, overlapMs }) => overlapMs > 0 && ms <= sessionMsOf(setting) + overlapMs)
      .map(({ ms }) => ms),
  );

/** A longer duration, if the run is too short for the first holder, or else the first client, to expire and recover. */
export function neededDurationMs(setting: Setting): number | undefined {
  const steps = setting.observations[0]?.steps ?? [];
  const first = (steps.find(({ kind }) => kind === 'section') ?? steps[0])?.occurrences[0];
  const missingMs = stretchedWorkMs(setting) + expiryMsOf(setting) - roomAfter(first?.atMs ?? 0, setting);
  if (first === undefined || missingMs <= 0) return undefined;
  return setting.plan.durationMs + missingMs * (setting.calmMs > 0 ? GROWTH_WITH_CALM : 1);
}

function shortRunCautions(setting: Setting): readonly string[] {
  const neededMs = neededDurationMs(setting);
  if (neededMs === undefined) return [];
  return [
    `A run of ${duration(setting.plan.durationMs)} is too short for a session of ${duration(sessionMsOf(setting))} to expire and for its client to recover. A duration of ${inSeconds(neededMs)} would do.`,
  ];
}
