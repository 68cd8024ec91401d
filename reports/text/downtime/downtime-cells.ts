/** The cells of the tables of `zabsim downtime`, shared by the terminal and the HTML report. */
import type { Setting } from '../../../scenarios/downtime/variations.ts';
import type { Failure } from '../../../scenarios/downtime/failures.ts';
import type { Spread } from '../../../scenarios/compare/measures.ts';
import type { Figures } from '../../../scenarios/downtime/measure.ts';
import { clientNames, faultMs, type Setup } from '../../../scenarios/downtime/plans.ts';
import type { Row, SettingChange } from '../../../scenarios/downtime/table.ts';
import { duration } from '../../../sim/kernel/numbers.ts';
import { dataSizeText } from '../../../sim/kernel/quantities.ts';
import { losesWrites } from '../../../scenarios/downtime/review.ts';
import { seconds } from './failure-titles.ts';

export const FIGURE_TITLES = ['nobody writes', 'slowest client', 'sessions ended'];

export function toneOfRow(row: Row): 'bad' | 'warning' | 'plain' {
  const { unfinished, everybodyMs, clients } = row.figures;
  if (unfinished !== undefined || losesWrites(row) || everybodyMs.worst === Infinity) return 'bad';
  return clients.some(({ ended }) => ended.worst > 0) ? 'warning' : 'plain';
}

export const whatIfsOf = ({ decidedBy, keepsSessions }: Row): readonly SettingChange[] => [
  ...decidedBy,
  ...(keepsSessions === undefined ? [] : [keepsSessions]),
];

export function figureCells(
  { everybodyMs, clients }: Figures,
  failure: Failure,
  { plan }: Setup,
): readonly string[] {
  const isAfterRepair = !failure.leavesQuorum && faultMs(failure, plan.ensemble) !== undefined;
  const waits = (spread: Spread, text: (ms: number) => string): string => {
    const wait = (ms: number): string =>
      ms === Infinity ? 'no end' : `${isAfterRepair ? '+' : ''}${ms === 0 ? '0 s' : text(ms)}`;
    return spreadText(spread, wait, 1.25 * spread.median + 500);
  };
  const ended = (spread: Spread, timeout: number): string =>
    spread.worst === 0
      ? 'none'
      : `${spreadText(spread, String, spread.median)} of ${clientNames(plan.ensemble, timeout).length}`;
  return [
    waits(everybodyMs, duration),
    clients.map(({ slowestMs }) => waits(slowestMs, clientWait)).join(' / '),
    clients.every((group) => group.ended.worst === 0)
      ? 'none'
      : clients.map((group, timeout) => ended(group.ended, timeout)).join(' / '),
  ];
}

/** Rounds a wait of 10 s or more to seconds, because each attempt to connect adds a random delay of up to 1 s. */
const clientWait = (ms: number): string =>
  ms < 10_000 ? duration(ms) : seconds(Math.round(ms / 1000) * 1000);

/** The median, followed in brackets by the worst value if that is above `usual`. */
const spreadText = ({ median, worst }: Spread, text: (value: number) => string, usual: number): string =>
  worst > usual ? `${text(median)} (${text(worst)})` : text(median);

const NO_TIMEOUT = 'no timeout';
/** A start, an election and a few attempts to connect explain a wait up to this length. */
const USUAL_WAIT_MS = 4000;

export function decidersText(row: Row, setup: Setup, between = ', '): string {
  const { decidedBy, figures, standstill, isUntried } = row;
  if (isUntried) return 'not tried';
  if (standstill?.defect !== undefined) return `the defect ${standstill.defect}`;
  if (decidedBy.length > 0)
    return decidedBy.map(({ setting, from }: SettingChange) => valueText(setting, from, setup)).join(between);
  return figures.clients.some(({ slowestMs }) => slowestMs.median > USUAL_WAIT_MS) ? 'unknown' : NO_TIMEOUT;
}

/** `syncLimit=5 (10 s)`. A limit that is not a whole number of ticks is shown only as a time. */
export function valueText(
  setting: Setting,
  values: readonly number[],
  { plan: { ensemble } }: Setup,
): string {
  const [value = 0] = values;
  if (setting === 'dataSize') return `${dataSizeText(value)} of data`;
  if (setting === 'sessionTimeout') return `session timeout ${values.map(seconds).join(' / ')}`;
  if (setting === 'dnsCache') return `networkaddress.cache.ttl=${value / 1000}`;
  if (setting === 'cnxTimeout') return `cnxTimeout=${value}`;
  if (setting === 'maxNotificationInterval') return `fastleader.maxNotificationInterval=${value}`;
  const ticks = value / ensemble.tickTime;
  return Number.isInteger(ticks)
    ? `${setting}=${ticks} (${seconds(value)})`
    : `${setting} of ${seconds(value)}`;
}
