/** Runs that stretch short work in critical sections, so that it tests a lock as well as long work would. */
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { FaultOf } from '../../../sim/model/plan/fault-plan.ts';
import { at, atEvent, lasting, until, when } from '../generator/builders.ts';
import { CLIENT_FAULTS } from '../generator/client-faults.ts';
import type { RandomSource } from '../generator/random-source.ts';
import { roomAfter } from './aim.ts';
import { beforeFaultFreePeriod, expiryMsOf, lastMsOf, sessionMsOf, type Setting } from './setting.ts';
import type { Chain } from './step-faults.ts';
import { type Stay, WAIT_DELAY_MS } from './steps.ts';

/** Generates the faults of one run. */
export type Draw = (setting: Setting, random: RandomSource) => readonly Chain[];

/** The most sections that get an expiry of their own. Sections with computed names are all alike. */
const MAX_SECTIONS = 3;
/** Clients connect within about this time of each other, so they meet in a section that takes as long. */
const MEETING_MS = 1000;

/** A blocked client may send no pings, so it's blocked too briefly to lose its connection. */
const busyMsOf = (setting: Setting): number => Math.min(MEETING_MS, Math.ceil(sessionMsOf(setting) / 4));

/** The kinds of run that the observed sections need, the most useful first. Long work needs none. */
export function stretchedRuns(setting: Setting): readonly Draw[] {
  const stays = setting.observations[0]?.stays ?? [];
  const brief = stays.filter(({ ms }) => ms < busyMsOf(setting));
  const meetings = brief.length === 0 ? [] : [busyIn(brief)];
  const expiries = stays
    .filter(({ ms, overlapMs }) => ms > 0 && overlapMs > 0 && ms < expiryMsOf(setting, overlapMs))
    .slice(0, MAX_SECTIONS)
    .map(expiringIn);
  const hasNoWait = brief.some(({ ms }) => ms < WAIT_DELAY_MS);
  return hasNoWait ? [...meetings, ...expiries] : [...expiries, ...meetings];
}

const stretchOf = ({ targets }: Setting, { section }: Stay): FaultOf<'stretch'> => ({
  kind: 'stretch',
  target: targets.map((name): Target => ({ kind: 'client', name })),
  section,
  workMs: 0,
  endsWith: 'wait',
});

/** Every stay takes long enough for another client to ask for the lock meanwhile. */
const busyIn =
  (stays: readonly Stay[]): Draw =>
  (setting) => [
    stays.map((stay) =>
      lasting(lastMsOf(setting), at(0, { ...stretchOf(setting, stay), busyMs: busyMsOf(setting) })),
    ),
  ];

/**
 * The work hangs, and its holder is cut off until its session has expired. The work of the next holder hangs too, or it
 * would leave before the overlap is used up.
 */
const expiringIn =
  (stay: Stay): Draw =>
  (setting, random) => {
    const { section, ms: workMs, overlapMs, endsWith = 'wait', entriesMs = [0] } = stay;
    const neededMs = workMs + expiryMsOf(setting, overlapMs);
    const fitting = entriesMs.filter((atMs) => roomAfter(atMs, setting) >= neededMs).length;
    // No rival is left after the last entry.
    const count = random.int(1, Math.max(1, Math.min(fitting, entriesMs.length - 1)));
    const roomMs = roomAfter(entriesMs[count - 1] ?? 0, setting);
    const ms = Math.max(1, Math.min(roomMs, Math.ceil(1.25 * neededMs)));
    // A trigger knows no patterns, so a group is stretched at an entry into any section.
    const entered = atEvent({ event: 'entered', fields: section.includes('*') ? {} : { section }, count });
    const stretch = { ...stretchOf(setting, stay), workMs, endsWith };
    const isolate = CLIENT_FAULTS.isolate([{ kind: 'thatProcess' }]);
    return [
      [
        lasting(ms, when(beforeFaultFreePeriod(entered, ms, setting), stretch)),
        {
          ...when(atEvent({ event: 'stretched' }), isolate),
          ending: until('faultEnded', undefined, { kind: 'stretch' }),
        },
      ],
    ];
  };
