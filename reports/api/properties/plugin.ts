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
import { unreadText } from '../matchers/explain.ts';
import { type PropertyRun, type Draw, type PropertyTotals } from '../matchers/property.ts';
import { runningTest } from '../runners/running-test.ts';
import { never } from '../runners/test-end.ts';
import { originOf } from '../origin.ts';
import { type Repeat, TestOfTest } from '../test-of-test.ts';
import { drawIn, DRAWS } from './property-runs.ts';
import { hasPassed } from './search-plugin.ts';
import { Progress } from './progress.ts';
import { SavedOfProperty } from './saved-of-property.ts';
import { judgePassed } from './passed-property.ts';
import { checkRepeat, tellPassedRepeat, useRepeat } from './repeats.ts';

export function plugin(): fc.PluginInstance<unknown> {
  const attempts = new WeakMap<object, PropertyRun>();
  const property: PropertyTotals = {
    series: new Series(),
    testOfTest: new TestOfTest(),
    searches: new Set(),
    running: 0,
    isStrict: false,
  };
  let hasDrawn = false;
  let isOver = false;
  const test = runningTest();
  const { signal } = test.end;
  const saved = new SavedOfProperty();
  const progress = new Progress(saved);
  return {
    decorateGenerate: (generate) => (random, runId) => {
      const drawn = saved.generating(() => generate(random, runId));
      const values = repeatedValues(drawn.value_);
      return values === undefined ? drawn : new fc.Value(values, undefined);
    },
    decorateRun: (run) => (values, context) => {
      const draw = drawIn(values);
      if (draw === undefined) return run(values, context);
      if (isOver) return null;
      if (draw.repeated === undefined) hasDrawn = true;
      else if (draw.repeated.recorded.file === undefined) useRepeat();
      if (draw.search !== undefined) property.searches.add(draw.search);
      // What the property throws after its test has ended is no failure of the user's code.
      const call = () =>
        Promise.resolve(run(values, context)).then((ended) => (signal.aborted ? never() : ended));
      const repeat = repeatOf(draw, call);
      draw.attempt = { property, others: othersIn(values as unknown[], draw), red: [], repeat };
      attempts.set(values as object, draw.attempt);
      const { attempt, repeated } = draw;
      const judged = (ofTest: Awaited<ReturnType<typeof run>>) => {
        const failure = ofTest ?? unreadFailure(attempt);
        progress.add(draw, failure);
        if (repeated === undefined) return failure;
        // Skip all further runs if the repeated run has failed, because fast-check would shrink its other arguments.
        isOver = failure !== null;
        repeated.onEnd?.(draw, isOver);
        if (isOver) return failure;
        // fast-check does not count a skipped run, so saved failures take no runs away from the search.
        if (repeated.recorded.file !== undefined) return new fc.PreconditionFailure();
        tellPassedRepeat(draw, repeated);
        return null;
      };
      return call().then(judged);
    },
    onAllRunsComplete(details) {
      progress.close();
      const { counterexample } = details;
      if (hasDrawn && hasPassed(details)) {
        checkRepeat();
        saved.warn(property.isStrict);
        return test.end.unlessAbandoned(Promise.try(judgePassed, details, property));
      }
      const draw = drawIn(counterexample);
      if (draw === undefined) return undefined;
      draw.attempt = attempts.get(counterexample as object) ?? draw.attempt;
      if (draw.repeated === undefined) saved.save(draw);
      saved.warn();
      return undefined;
    },
  };
}

/** Fails a property whose test has ignored a red run, as a matcher would have done. */
function unreadFailure({ red = [] }: PropertyRun): fc.PropertyFailure | null {
  const result = red.find((one) => originOf(one)?.unread.isEmpty === false);
  return result === undefined ? null : { error: new Error(unreadText(result, runningTest())()) };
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
