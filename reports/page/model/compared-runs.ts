import type { RecordedRun } from './recorded-run.ts';
import type { RunRequest } from '../run-request.ts';

/** The name of the release without known defects. */
const REPAIRED = 'default';

export const isSameRun = (one: RunRequest | undefined, other: RunRequest | undefined): boolean =>
  one?.scenario === other?.scenario &&
  one?.text === other?.text &&
  one?.real?.number === other?.real?.number &&
  one?.seed === other?.seed &&
  one?.release === other?.release &&
  one?.faults.join() === other?.faults.join();

const isKnownDefect = ({ scenario, text }: RunRequest): boolean =>
  text === undefined && /^ZOOKEEPER-\d+$/.test(scenario);

/** A known defect is shown where it exists, unless the reader has chosen a release. */
export const withDefect = (request: RunRequest): RunRequest =>
  isKnownDefect(request) && request.release === undefined
    ? { ...request, release: request.scenario }
    : request;

/**
 * The run that shows what a fault or the defects of a release have changed. `isBroken`: this release has
 * broken a promise. Undefined if there is nothing to compare with.
 */
export function counterpartOf(request: RunRequest, isBroken: boolean): RunRequest | undefined {
  const { scenario, release, faults } = request;
  if (request.real !== undefined) return undefined;
  if (faults.length > 0) return { ...request, faults: faults.slice(0, -1) };
  if (isKnownDefect(request) && release === REPAIRED) return { ...request, release: scenario };
  return isBroken ? { ...request, release: REPAIRED } : undefined;
}

/** A short name for the tab of the run. */
export function labelOf({ request, timeline }: Pick<RecordedRun, 'request' | 'timeline'>): string {
  if (request.faults.length > 0) return timeline?.at(-1)?.text ?? '';
  if (request.release === REPAIRED) return 'repaired';
  return isKnownDefect(request) ? 'with the defect' : 'as it was';
}

/** A fault as an entry of a timeline. */
export const entryAt = (at: number, fault: string): string => `{ at: ${Math.round(at) / 1000}ms, ${fault} }`;

interface OfferedFault {
  readonly label: string;
  /** As in a scenario file, without its time. */
  readonly fault: string;
}

/** The faults that are one click away. `target` is a server or a client, or `leader`. */
export function faultsFor(target: string, isClient: boolean): readonly OfferedFault[] {
  const name = target === 'leader' ? 'The leader' : target;
  return [
    { label: `${name} crashes and restarts after 5 s`, fault: `crash: ${target}, restartAfter: 5s` },
    { label: `${name} is paused for 5 s`, fault: `pause: ${target}, for: 5s` },
    { label: `${name} is cut off for 10 s`, fault: `isolate: ${target}, for: 10s` },
    isClient
      ? {
          label: `${name} has a slow network for 10 s`,
          fault: `link: [${target}, all], latency: 200ms, for: 10s`,
        }
      : { label: `${name} is slow for 10 s`, fault: `slowCpu: ${target}, stage: 30ms, for: 10s` },
  ];
}
