/**
 * A fast-check plugin that affects only properties with a generated run among their arguments. With ZABSIM_REPEAT, it
 * restores the other arguments too. After a pass, it makes the control runs and sabotages, which show whether the test
 * can fail, and says what no run has tested.
 */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { Series } from '../../../scenarios/series/series.ts';
import { orElse } from '../../../sim/kernel/errors.ts';
import { hasFailure, failed, type PartOutcome } from '../../../sim/model/trace/outcome.ts';
import { untestedLines } from '../../text/run/outcome-text.ts';
import { unreadText } from '../matchers/explain.ts';
import { type PropertyRun, type Draw, type PropertyTotals, signalOfTest } from '../matchers/property.ts';
import { givenToken, REPEAT, WITHOUT_PROPERTY } from '../matchers/repeat-token.ts';
import { runningTest } from '../matchers/reproduction.ts';
import { FORGOTTEN_AWAIT, originOf } from '../origin.ts';
import { makeCodeControl } from '../code-controls.ts';
import { endOfTest } from '../test-end.ts';
import { applyVerdict, type Repeat, TestOfTest, type TestVerdict } from '../test-of-test.ts';
import { drawIn, DRAWS } from './property-runs.ts';
import { hasPassed } from './search-plugin.ts';
import { noLongerAppliesText } from '../../../scenarios/stored/saved-runs.ts';
import { counted } from '../../../sim/kernel/numbers.ts';
import { briefPassText } from '../../text/seeds/sabotage-text.ts';
import { named, print } from './print.ts';
import { saveFailure } from './saved-failures.ts';
import { courseOf, hasStruck } from '../../../scenarios/explain/replay/recording.ts';
import { passedRepeatText } from '../../text/commands/repeated-test-text.ts';
import type { Repeated } from './repeated-first.ts';

const MORE_TIME = 'Give it a longer time limit, or fewer runs.';

export function plugin(): fc.PluginInstance<unknown> {
  const attempts = new WeakMap<object, PropertyRun>();
  const signal = signalOfTest();
  const property: PropertyTotals = {
    series: new Series(),
    testOfTest: new TestOfTest(),
    searches: new Set(),
    running: 0,
    isStrict: false,
  };
  let hasDrawn = false;
  let isOver = false;
  let passed = 0;
  const test = runningTest();
  const tellProgress = (): void => {
    if (hasDrawn)
      print(`The test was ended after ${counted(passed, 'run')} without a failure. ${MORE_TIME}`, test);
  };
  signal?.addEventListener('abort', tellProgress);
  return {
    decorateGenerate: (generate) => (random, runId) => {
      const drawn = generate(random, runId);
      const values = repeatedValues(drawn.value_);
      return values === undefined ? drawn : new fc.Value(values, undefined);
    },
    decorateRun: (run) => (values, context) => {
      const draw = drawIn(values);
      if (draw === undefined) return run(values, context);
      // Vitest only stops waiting for a test that has timed out. Further runs would slow the next tests down, and delay
      // the worker's answer to `stop`. If Vitest has ended by then, its worker reports that in an endless loop.
      signal?.throwIfAborted();
      if (isOver) return null;
      if (draw.repeated === undefined) hasDrawn = true;
      else if (draw.repeated.recorded.file === undefined) useRepeat();
      if (draw.search !== undefined) property.searches.add(draw.search);
      const repeat = repeatOf(draw, () => run(values, context));
      draw.attempt = { property, others: othersIn(values as unknown[], draw), red: [], repeat };
      attempts.set(values as object, draw.attempt);
      const { attempt, repeated } = draw;
      const judged = <Failure>(ofTest: Failure | null) => {
        const failure = ofTest ?? unreadFailure(attempt);
        if (failure === null) passed++;
        else signal?.removeEventListener('abort', tellProgress);
        if (repeated === undefined) return failure;
        // Skip all further runs if the repeated run has failed, because fast-check would shrink its other arguments.
        isOver = failure !== null;
        if (isOver) return failure;
        tellPassedRepeat(draw, repeated);
        // fast-check does not count a skipped run, so saved failures take no runs away from the search.
        return repeated.recorded.file === undefined ? null : new fc.PreconditionFailure();
      };
      const ended = run(values, context);
      return ended !== null && 'then' in ended ? ended.then(judged) : judged(ended);
    },
    onAllRunsComplete(details) {
      signal?.removeEventListener('abort', tellProgress);
      const { counterexample } = details;
      if (hasDrawn && hasPassed(details)) return judgePassed(details, property);
      const draw = drawIn(counterexample);
      if (draw === undefined) return undefined;
      draw.attempt = attempts.get(counterexample as object) ?? draw.attempt;
      if (draw.repeated === undefined) saveFailure(draw, test);
      return undefined;
    },
  };
}

/** Fails a property whose test has ignored a red run, as a matcher would have done. */
function unreadFailure({ red = [] }: PropertyRun): fc.PropertyFailure | null {
  const result = red.find((one) => originOf(one)?.unread.isEmpty === false);
  return result === undefined ? null : { error: new Error(unreadText(result)()) };
}

const OWN_ASSERTION: PartOutcome = { kind: 'expectation', name: 'the property', ...failed('it has thrown') };

/** If the property throws although its runs have not failed, an assertion of its own has noticed something. */
const repeatOf =
  (draw: Draw, call: () => ReturnType<fc.Property<unknown>['run']>): Repeat =>
  async (change) => {
    const outcomes: PartOutcome[] = [];
    draw.attempt = { rerun: { change, outcomes } };
    const hasThrown = 'error' in ((await call()) ?? {});
    return hasThrown && outcomes.length > 0 && !hasFailure(outcomes)
      ? [...outcomes, OWN_ASSERTION]
      : outcomes;
  };

/** Throws if a passed property has left something untested. Not called if it has only repeated a recorded run. */
function judgePassed({ numRuns }: fc.RunDetails<unknown>, property: PropertyTotals): Promise<void> | void {
  checkRepeat();
  if (property.running > 0) throw new TypeError(`the property has ended before its runs; ${FORGOTTEN_AWAIT}`);
  if (property.series.canBeControlled) return judgeCode(property, numRuns);
  tellLast(verdictOfRuns(property, numRuns), property, numRuns);
}

async function judgeCode(property: PropertyTotals, runs: number): Promise<void> {
  const { series, testOfTest } = property;
  const controls = await series.control(makeCodeControl);
  tell(verdictOfRuns(property, runs), property);
  tellLast(await testOfTest.judge({ parts: series.parts, controls }), property, runs);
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

/** The last value of ZABSIM_REPEAT that a property has repeated. */
let usedRepeat: string | undefined;
/** Each of these functions withdraws the failure of a test whose property has not used ZABSIM_REPEAT. */
const unusedRepeats: (() => void)[] = [];

function useRepeat(): void {
  usedRepeat = process.env[REPEAT];
  for (const withdraw of unusedRepeats.splice(0)) withdraw();
}

/** Prints what the pass of the repeated run means. The property then goes on with new runs. */
function tellPassedRepeat({ plan, attempt: { result } }: Draw, { recorded }: Repeated): void {
  const course = result && courseOf(plan, result);
  if (recorded.file === undefined) print(passedRepeatText(recorded, course));
  else if (course !== undefined && !hasStruck(course, recorded))
    print(noLongerAppliesText(recorded.file, 'its faults no longer take effect'), runningTest());
}

const UNUSED_REPEAT = `no property has used ${REPEAT} so far, so new runs were generated. It is for a property with another scenario or other clients`;

/** Fails if no property has used ZABSIM_REPEAT. A later one may, so that is decided as the test or the process ends. */
function checkRepeat(): void {
  const { [REPEAT]: given = '' } = process.env;
  if (given === '' || given === usedRepeat || givenToken()?.test === WITHOUT_PROPERTY) return;
  unusedRepeats.push(endOfTest().failWith(() => UNUSED_REPEAT));
}

/** The property's arguments as ZABSIM_REPEAT records them. Undefined if one is missing or has the wrong type. */
function repeatedValues(drawn: unknown): readonly unknown[] | undefined {
  const draw = drawIn(drawn);
  const others = draw?.repeated?.others;
  if (others === undefined || !Array.isArray(drawn)) return undefined;
  const values = drawn.map((value: object, index): unknown => {
    if (DRAWS.get(value) === draw) return value;
    return typeof others[index] === 'string' ? JSON.parse(others[index]) : undefined;
  });
  return values.every((value, index) => typeof value === typeof drawn[index]) ? values : undefined;
}

const othersIn = (values: readonly unknown[], draw: Draw): NonNullable<PropertyRun['others']> =>
  Object.fromEntries(
    values.flatMap((value, index) => (DRAWS.get(value as object) === draw ? [] : [[index, jsonOf(value)]])),
  );

const jsonOf = (value: unknown): string | null =>
  orElse(null, () => {
    const json = JSON.stringify(value);
    return isDeepStrictEqual(JSON.parse(json), value) ? json : null;
  });
