import { DEFAULT_CONFIG, type Constants, type EnsembleConfig } from '../../../protocol/config.ts';
import { definitionOf, SETTING_NAMES, type SettingName } from '../../../protocol/settings.ts';
import type { TimedFault } from './builders.ts';
import { type RandomSource, randomFor } from './random-source.ts';
import type { SettingsDraft, RunDraft } from './draft.ts';
import { LAST_WAY_MS } from './priorities.ts';
import type { DrawnEnvironment } from './environment.ts';

/** The configuration of an ensemble without its servers. */
export type EnsembleSettings = Omit<EnsembleConfig, 'servers'>;

/** The most ticks in a fault phase. Heartbeats dominate the cost of an idle ensemble, so long runs get long ticks. */
export const MAX_TICKS = 80;

/** The one-way trips that joining a leader takes, with connection and snapshot, and those that a heartbeat takes. */
const JOINING_WAYS = 24;
const HEARTBEAT_WAYS = 4;
export const JOINING_MS = 1500;
export const HEARTBEAT_MS = 400;

/** Opening a session and writing once takes these trips and this time. A shorter session would always expire. */
const SESSION_WAYS = 8;
const SESSION_MS = 300;
/** ZooKeeper's default for the longest session. */
const SESSION_TICKS = 20;

const LAST_COUNTER = 2 ** 32 - 1;
const MAX_ZXIDS_LEFT = 30;

/**
 * ZooKeeper's defaults or drawn settings. Most leave enough time for joining, heartbeats and sessions on the run's
 * network and disks, because little happens in an ensemble that never serves. A few limits ignore the network's delays.
 */
export function settingsOf(
  { settings, durationMs, priorities, participants }: RunDraft,
  environment: DrawnEnvironment,
): EnsembleSettings {
  if (settings === undefined) {
    const { tickTime } = DEFAULT_CONFIG;
    return {
      ...DEFAULT_CONFIG,
      minSessionTimeout: 2 * tickTime,
      maxSessionTimeout: SESSION_TICKS * tickTime,
    };
  }
  const isTight = randomFor('tight limits', settings.subSeed).chance(RARE);
  const slowWayMs = isTight ? 0 : environment.slowWayMs + (priorities === undefined ? 0 : LAST_WAY_MS);
  // With standaloneEnabled=false, a single server elects itself, and has epochs.
  const standaloneEnabled = participants > 1 || randomFor('standalone', settings.subSeed).chance(0.6);
  return { ...drawSettings(settings, durationMs, slowWayMs), standaloneEnabled };
}

function drawSettings(draft: SettingsDraft, durationMs: number, slowWayMs: number): EnsembleSettings {
  const random = randomFor('limits', draft.subSeed);
  const tickTime = random.oneOf(draft.tickTime.filter((ms) => durationMs / ms <= MAX_TICKS));
  const ticksFor = (ms: number): number => Math.ceil(ms / tickTime);
  const initLimit = Math.max(random.oneOf([5, 10]), ticksFor(JOINING_MS + JOINING_WAYS * slowWayMs));
  const syncLimit = Math.max(random.oneOf([2, 5]), ticksFor(HEARTBEAT_MS + HEARTBEAT_WAYS * slowWayMs));
  const sessionTicks = Math.max(
    randomFor('longest session', draft.subSeed).oneOf(draft.maxSessionTicks),
    Math.min(ticksFor(SESSION_MS + SESSION_WAYS * slowWayMs), SESSION_TICKS),
  );
  const files = randomFor('log files', draft.subSeed);
  return {
    ...DEFAULT_CONFIG,
    tickTime,
    initLimit,
    syncLimit,
    minSessionTimeout: 2 * tickTime,
    maxSessionTimeout: sessionTicks * tickTime,
    snapCount: random.oneOf(draft.snapCount),
    snapshotSizeFactor: random.oneOf([DEFAULT_CONFIG.snapshotSizeFactor, 0.9, -1, -1]),
    // Preallocated files are too large for log-based sync.
    preAllocSize: files.oneOf([DEFAULT_CONFIG.preAllocSize, 0, 0]),
    txnLogSizeLimit: files.oneOf([0, 0, 0, 500]),
    purgeInterval: files.oneOf([0, 0, 0, 2000]),
    // Servers that flush their txns one by one are behind the others for longer.
    maxBatchSize: random.oneOf([1, 1, 10, 1000]),
    maxNotificationInterval: random.oneOf([2000, 60_000]),
    initialCounter: random.chance(draft.lastZxids / 100) ? LAST_COUNTER - random.int(5, MAX_ZXIDS_LEFT) : 0,
    ...drawUnusualSettings(draft.subSeed),
    ...drawGivingUp(randomFor('giving up', draft.subSeed), initLimit * tickTime),
    ...drawFlushing(randomFor('flushing', draft.subSeed)),
  };
}

/** The share of runs that change a rare setting. Each such setting has its own stream, and changes no other draw. */
const RARE = 0.05;

const WITH_UNUSUAL_VALUES = SETTING_NAMES.filter((name) => definitionOf(name).unusual !== undefined);

export function drawUnusualSettings(subSeed: number, share = RARE): Partial<EnsembleSettings> {
  const settings = {};
  for (const name of WITH_UNUSUAL_VALUES) {
    const random = randomFor(`setting ${name}`, subSeed);
    if (random.chance(share)) Object.assign(settings, drawUnusual(random, name));
  }
  return settings;
}

export const drawUnusual = (random: RandomSource, name: SettingName): Partial<EnsembleSettings> => ({
  [name]: random.oneOf<number | boolean>(definitionOf(name).unusual ?? []),
});

function drawFlushing(random: RandomSource): Partial<EnsembleSettings> {
  if (!random.chance(RARE)) return {};
  const flushDelay = random.oneOf([1, 5, 20]);
  const byDefault = Math.floor(flushDelay / 3);
  return { flushDelay, maxWriteQueuePollTime: random.oneOf([byDefault, byDefault, 0, flushDelay]) };
}

/** Rarely sets maxTimeToWaitForEpoch. Half of initLimit is still more than a voter needs to connect to its leader. */
const drawGivingUp = (random: RandomSource, initLimitMs: number): Partial<EnsembleSettings> =>
  random.chance(RARE) ? { maxTimeToWaitForEpoch: Math.floor(initLimitMs / 2) } : {};

/**
 * With forceSync=no, a loss of power destroys acknowledged txns, and ZooKeeper promises nothing. So only runs in which
 * every machine keeps its power have that setting.
 */
export function forceSyncOf(
  { settings }: RunDraft,
  faults: readonly TimedFault[],
): Partial<EnsembleSettings> {
  if (settings === undefined || !randomFor('forceSync', settings.subSeed).chance(RARE)) return {};
  return { forceSync: faults.some(({ fault }) => 'power' in fault && fault.power === 'lost') };
}

export function constantsOf({ constants }: RunDraft): Pick<EnsembleSettings, 'constants'> {
  if (constants === undefined) return {};
  const random = randomFor('constants', constants);
  const small: Constants = {
    snapshotNodes: random.oneOf([1, 2, 5]),
    ...(random.chance(0.4) && { committedLog: random.oneOf([1, 2, 5, 12]) }),
    ...(random.chance(0.5) && { senderPackets: random.oneOf([1, 1, 2, 5]) }),
    ...(random.chance(0.5) && { setWatchesLength: random.oneOf([1, 5]) }),
    ...(random.chance(0.5) && { snapshotInsideTxn: random.int(1, 6) }),
  };
  return { constants: small };
}

/** Settings with which a server may be `ms` behind, and keep its leader and the sessions of its clients. */
export const allowingLag = (settings: EnsembleSettings, ms: number): EnsembleSettings => ({
  ...settings,
  syncLimit: Math.max(settings.syncLimit, 1 + Math.ceil(ms / settings.tickTime)),
  maxSessionTimeout: Math.max(settings.maxSessionTimeout, 2 * ms),
});
