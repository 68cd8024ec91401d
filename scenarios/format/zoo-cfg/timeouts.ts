/** Finds timeouts that no real ensemble can work with. They mostly come from a slip of the unit. */
import { grouped } from '../../../sim/kernel/numbers.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { failing } from './objections.ts';
import { type OwnFile, placeOf } from './own-file.ts';

/** One garbage collection or one fsync can take this long on a healthy machine. */
const SHORTEST_MS = 100;
/** The ensemble is down for syncLimit after a leader falls silent. Hours for initLimit are usual with much data. */
const LONGEST_SILENCE_MS = 3_600_000;

const IN_MS = 'milliseconds, such as';

export function unusableTimeouts(file: OwnFile): readonly Problem[] {
  const { tickTime, initLimit, syncLimit } = file.config;
  const objection = (key: string, message: string, expected: string): readonly Problem[] => [
    failing(key, toProblem(placeOf(file, key), message, expected)),
  ];
  const tooShort = (what: string, ms: number): string =>
    `${what} is ${ms} ms, which one garbage collection or fsync exceeds`;
  const written = Number(file.lines.get('maxSessionTimeout')?.value ?? -1);
  if (written >= 0 && written < SHORTEST_MS)
    return objection('maxSessionTimeout', tooShort('the longest session timeout', written), `${IN_MS} 40000`);
  const inTicks = [
    ...(file.isDistributed ? Object.entries({ syncLimit, initLimit }) : []),
    ...(written < 0 ? [['the longest session timeout', 20] as const] : []),
  ];
  const [what, ticks] = inTicks.find(([, count]) => count * tickTime < SHORTEST_MS) ?? [];
  if (what !== undefined)
    return objection(
      'tickTime',
      `with tickTime=${tickTime}, ${tooShort(what, ticks * tickTime)}`,
      `${IN_MS} 2000`,
    );
  if (!file.isDistributed || syncLimit * tickTime < LONGEST_SILENCE_MS) return [];
  const minutes = grouped(Math.round((syncLimit * tickTime) / 60_000));
  const message = `syncLimit is ${syncLimit} ticks of ${tickTime} ms, so a silent leader stops the ensemble for ${minutes} minutes`;
  return objection('syncLimit', message, 'a number of ticks, such as 5');
}
