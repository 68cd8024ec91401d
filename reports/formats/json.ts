import type { PromiseResult, RunResult, Outage } from '../../sim/model/trace/result.ts';
import { repeatCommand } from '../text/run/reproduce.ts';
import type { RunRecord } from '../text/run/run-record.ts';
import type { SeedsSummary } from '../text/seeds/seeds-summary.ts';

/** The fields of an object, in this order. */
export const fields = <Of extends object>(of: Of, ...names: readonly (keyof Of)[]): Partial<Of> =>
  Object.fromEntries(names.map((name) => [name, of[name]])) as Partial<Of>;

/** What all seeds of a scenario show together. */
export interface SeriesJson {
  /** Whether the scenario passes. It can fail although each run has the verdict `kept`. */
  readonly passed: boolean;
  /** The number of runs. */
  readonly runs: number;
  /** How many of the runs have failed. */
  readonly failed: number;
  /** The names of the checks, expectations and faults that no run has tested. */
  readonly notTested: readonly string[];
}

export const seriesJson = ({ hasFailed, runs, failed, verdict }: SeedsSummary): SeriesJson => ({
  passed: !hasFailed,
  runs,
  failed,
  notTested: verdict.untested.map(({ name }) => name),
});

/** A run as one line of JSON. */
export function runJson(
  result: RunResult,
  drawn?: RunRecord['drawn'],
  znode?: RunRecord['znode'],
  real?: RunRecord['real'],
  { replay, series }: { readonly replay?: string | undefined; readonly series?: SeriesJson | undefined } = {},
): string {
  return `${JSON.stringify({
    ...fields(
      result,
      'scenario',
      'seed',
      'version',
      'build',
      'verdict',
      'fingerprint',
      'virtualMs',
      'wallMs',
    ),
    ...fields(result, 'events', 'messages'),
    operations: fields(result.operations, 'ok', 'failed', 'unknown'),
    leaders: result.leaders.map((leader) => fields(leader, 'epoch', 'sid', 'atMs')),
    servers: result.servers.map((server) =>
      fields(server, 'sid', 'state', 'zabState', 'lastZxid', 'digest', 'name'),
    ),
    promises: result.promises.map(promiseJson),
    expectations: result.expectations.map((one) =>
      fields(one, 'text', 'met', 'atMs', 'seen', 'notTested', 'witness', 'chain'),
    ),
    liveness: fields(result.liveness, 'live', 'atMs', 'excuse', 'late'),
    faults: result.faults.map((one) =>
      fields(one, 'text', 'kind', 'cause', 'atMs', 'endedAtMs', 'struck', 'stopped', 'leftRunning'),
    ),
    outsideModel: result.outsideModel.map((one) => fields(one, 'fault', 'atMs', 'promises')),
    outages: result.outages.map(outageJson),
    readOutages: result.readOutages.map(outageJson),
    ...fields(result, 'sessionsExpired', 'expiredSessions', 'latency', 'peaks', 'overloads'),
    ...fields(result, 'release', 'ownRelease', 'config'),
    ...fields(result, 'harm', 'lostWrites', 'observerLag', 'errors', 'failedBeforeService'),
    ...fields(result, 'splitBrains', 'absentServers', 'idleFaults', 'voteStorm', 'java', 'uncontrolled'),
    ...fields(
      result,
      'outcome',
      'outcomes',
      'notShown',
      'failsStrict',
      'classPath',
      'maven',
      'javaClients',
      'swallowed',
      'unshared',
    ),
    ...fields(result, 'unreachable', 'rollouts', 'blockedStart', 'probeKills'),
    ...fields(result, 'longAbsences', 'nothingWritten', 'refusals'),
    reproduce: result.outcome === 'held' ? undefined : (real?.command ?? repeatCommand('run', result)),
    drawn: drawn && Object.fromEntries(drawn),
    znode,
    real: real?.json,
    replay,
    series,
  })}\n`;
}

const outageJson = (outage: Outage) =>
  fields(outage, 'fromMs', 'toMs', 'ms', 'ensemble', 'clients', 'notBack', 'neverWrites', 'limit', 'chain');

const promiseJson = (promise: PromiseResult) => ({
  ...fields(promise, 'name', 'kept', 'checked', 'evidence', 'voidedBy', 'unknown', 'knownGap'),
  ...fields(
    promise,
    'isExpected',
    'atMs',
    'brokenBy',
    'unexplained',
    'story',
    'rule',
    'harm',
    'meaning',
    'message',
    'stepRule',
    'goesOnToBreak',
    'notTested',
    'givenUpBy',
    'libraryDefect',
    'chain',
  ),
});
