/** What a report says of rollouts, ordered starts and probes. */
import { counted, cutList, duration } from '../../../sim/kernel/numbers.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import {
  PROBE_FAILURES,
  type ProbeKills,
  type RolloutResult,
  WAIT_REASONS,
  waitText,
} from '../../../sim/model/trace/supervision.ts';
import { printable } from '../layout/display-width.ts';

const MAX_NAMED = 5;

const names = (all: readonly string[]): string => cutList([...new Set(all)], MAX_NAMED);

/** The headline of the finding on the supervisor: a start or rollout that did not end, and kills by probes. */
export const supervisionHarms = ({ blockedStart, rollouts = [], probeKills }: RunResult): string[] => [
  ...(blockedStart === undefined ? [] : ['The ordered start did not end.']),
  ...(rollouts.some(({ unfinished, isRolledBack }) => unfinished && !isRolledBack)
    ? [`${rollouts.length === 1 ? 'The' : 'A'} rollout did not end.`]
    : []),
  ...(probeKills === undefined
    ? []
    : [printable(`A probe killed ${names(probeKills.map(({ server }) => server))}.`)]),
];

export const supervisorText = ({ blockedStart, probeKills = [] }: RunResult): string[] =>
  [
    ...(blockedStart === undefined
      ? []
      : [
          `The ordered start (OrderedReady) did not come to ${names(blockedStart.left)}: ${waitText(blockedStart)}.`,
        ]),
    ...probeKills.slice(0, MAX_NAMED).map(killsText),
  ].map(printable);

function killsText({ server, probe, why, times, firstMs }: ProbeKills): string {
  const often = times === 1 ? '' : `${counted(times, 'time')}, first `;
  return `The ${probe} probe killed ${server} ${often}at ${duration(firstMs)} (${PROBE_FAILURES[why]}).`;
}

/** Of many rollouts, only the last ones are described. */
export const rolloutsText = ({ rollouts = [] }: RunResult): string[] =>
  rollouts
    .slice(-MAX_NAMED)
    .map((rollout) => rolloutText(rollout) + overlapText(rollout))
    .map(printable);

function rolloutText({ fromMs, toMs = fromMs, unfinished, steps, isRolledBack }: RolloutResult): string {
  const rollout = `The rollout at ${duration(fromMs)}`;
  if (unfinished === undefined)
    return `${rollout} took ${duration(toMs - fromMs)} for ${steps.length === 0 ? 'no server' : names(steps.map(({ server }) => server))}.`;
  if (isRolledBack) return `${rollout} was rolled back: ${waitText(unfinished)}.`;
  const { left } = unfinished;
  return `${rollout} did not ${left.length === 0 ? 'end' : `come to ${names(left)}`}: ${waitText(unfinished)}.`;
}

function overlapText({ overlap }: RolloutResult): string {
  if (overlap === undefined) return '';
  const { stopped, atMs, server, why } = overlap;
  return ` At ${duration(atMs)} it stopped ${stopped}, while ${server} wasn't serving yet (${WAIT_REASONS[why]}).`;
}
