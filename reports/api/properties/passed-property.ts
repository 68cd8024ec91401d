/** Judges a property in which no run has failed: could it have failed, and what did no run test? */
import type * as fc from 'fast-check';
import { untestedLines } from '../../text/run/outcome-text.ts';
import { briefPassText } from '../../text/seeds/sabotage-text.ts';
import { makeCodeControl } from '../code-controls.ts';
import type { PropertyTotals } from '../matchers/property.ts';
import { FORGOTTEN_AWAIT } from '../origin.ts';
import { runningTest } from '../runners/running-test.ts';
import { applyVerdict, type TestVerdict } from '../test-of-test.ts';
import { named, print } from './print.ts';

/** Throws if a passed property has left something untested. Not called if it has only repeated a recorded run. */
export function judgePassed(
  { numRuns }: fc.RunDetails<unknown>,
  property: PropertyTotals,
): Promise<void> | void {
  if (property.running > 0) throw new TypeError(`the property has ended before its runs; ${FORGOTTEN_AWAIT}`);
  if (property.series.canBeControlled) return judgeCode(property, numRuns);
  tellLast(verdictOfRuns(property, numRuns), property, numRuns);
}

async function judgeCode(property: PropertyTotals, runs: number): Promise<void> {
  const { series, testOfTest } = property;
  const sum = await series.control(makeCodeControl);
  tell(verdictOfRuns(property, runs), property);
  tellLast(await testOfTest.judge(sum), property, runs);
}

function tellLast({ lines = [], ...verdict }: TestVerdict, property: PropertyTotals, runs: number): void {
  const [search] = property.searches;
  if (search?.isBrief !== true) return tell({ ...verdict, lines }, property);
  tell(verdict, property);
  print(briefPassText(runs, search.faults, lines, verdict.isUnrepeatable === true), runningTest());
}

function verdictOfRuns({ series, searches }: PropertyTotals, runs: number): TestVerdict {
  const spots = [...searches].map(({ blindSpots }) => blindSpots);
  const untested = [...series.verdict.untested, ...spots.flatMap(({ outOfReach }) => outOfReach)];
  const withoutLock = series.parts
    .filter(({ needsNoLock }) => needsNoLock)
    .map(
      ({ name }) =>
        `${name} holds even if the clients cannot coordinate; does each client have values of its own?`,
    );
  return {
    ...(untested.length > 0 && { flaw: untestedLines(untested, runs).join('\n') }),
    doubts: [...spots.flatMap(({ remarks }) => remarks), ...withoutLock],
  };
}

function tell(verdict: TestVerdict, { isStrict }: PropertyTotals): void {
  const test = runningTest();
  for (const line of verdict.lines ?? []) print(line, test);
  applyVerdict(verdict, isStrict, (text) => named(text, test));
}
