import { cutList } from '../../sim/kernel/numbers.ts';
import type { RunResult } from '../../sim/trace/result.ts';
import type { IdleReason } from '../../sim/trace/idle-fault.ts';
import { printable } from './display-width.ts';

const MOST_NAMED = 3;

const BECAUSE: Readonly<Record<IdleReason, string>> = {
  neverDue: 'its moment never came',
  noTarget: 'it found no target',
  down: 'its targets were down',
  running: 'its targets were running',
  notPaused: 'none of its targets was paused',
  noLink: 'it found no link to work on',
  notHeld: 'none of its links was held',
  noConnection: 'there was no connection',
  noMember: 'none of its targets is among the members',
  overruled: 'the other servers have spread their members again',
};

/** A run in which a fault had no effect may pass without having tested what its author meant. */
export function idleFaultsTexts({ idleFaults = [] }: Pick<RunResult, 'idleFaults'>): string[] {
  const [first] = idleFaults;
  if (first === undefined) return [];
  if (idleFaults.length === 1)
    return [`The fault \`${printable(first.text)}\` had no effect, because ${BECAUSE[first.why]}.`];
  const faults = idleFaults.map(({ text, why }) => `\`${printable(text)}\` (${BECAUSE[why]})`);
  return [`These faults had no effect: ${cutList(faults, MOST_NAMED)}.`];
}
