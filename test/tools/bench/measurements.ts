import type * as Drafts from '../../../scenarios/fuzz/generator/draft.ts';
import type * as DrawnPlans from '../../../scenarios/fuzz/generator/plan.ts';
import type * as Profiles from '../../../scenarios/fuzz/generator/profiles.ts';
import type * as RunOne from '../../../scenarios/fuzz/run-one.ts';
import { load } from './baseline.ts';
import type * as Kernel from './bare-kernel.ts';
import { COMMANDS } from './commands.ts';
import { cpuMs, type Figure, type Measurement } from './figures.ts';
import type * as Measure from './measure.ts';
import { page } from './page.ts';
import type * as Plans from './plans.ts';

const HOUR_MS = 3_600_000;
/** In events of an ensemble under load. */
const WARM_UP = 100_000;
const MEASURED = 100_000;
const RUNS = 300;

const kernel: Measurement = async (root) => {
  const { bareKernel } = await load<typeof Kernel>(root, 'test/tools/bench/bare-kernel.ts');
  bareKernel(1e6, cpuMs);
  return [{ title: 'bare event queue, events/s', value: bareKernel(2e6, cpuMs), better: 'more' }];
};

const writes =
  (servers: number, checkers: boolean): Measurement =>
  async (root) => {
    const { Measured } = await load<typeof Measure>(root, 'test/tools/bench/measure.ts');
    const { loadedPlan } = await load<typeof Plans>(root, 'test/tools/bench/plans.ts');
    const run = new Measured(loadedPlan(servers), cpuMs, { checkers });
    run.over(WARM_UP);
    const title = `${servers} servers${checkers ? '' : ' without checkers'}, writes/s`;
    return [{ title, value: run.over(MEASURED).writesPerSecond, better: 'more' }];
  };

const idle: Measurement = async (root) => {
  const { Measured } = await load<typeof Measure>(root, 'test/tools/bench/measure.ts');
  const { idlePlan } = await load<typeof Plans>(root, 'test/tools/bench/plans.ts');
  const seconds = new Measured(idlePlan(3), cpuMs, { checkers: true }).virtualTime(HOUR_MS);
  return [{ title: '3 servers, ms for an idle hour', value: seconds * 1000, better: 'less' }];
};

/** Each checkout draws its own runs, so their size is a figure too. */
const runs: Measurement = async (root) => {
  const { drawDraft } = await load<typeof Drafts>(root, 'scenarios/fuzz/generator/draft.ts');
  const { planOf } = await load<typeof DrawnPlans>(root, 'scenarios/fuzz/generator/plan.ts');
  const { PROFILE } = await load<typeof Profiles>(root, 'scenarios/fuzz/generator/profiles.ts');
  const { runOne } = await load<typeof RunOne>(root, 'scenarios/fuzz/run-one.ts');
  let events = 0;
  const ratesFrom = (first: number): readonly Figure[] => {
    const [startMs, eventsBefore] = [cpuMs(), events];
    for (let index = first; index < first + RUNS; index++) {
      const seed = `bench/${index}`;
      const outcome = runOne(index, seed, planOf(drawDraft(PROFILE.default, seed), seed));
      if (outcome.error !== undefined) throw new Error(`the run ${seed} threw: ${outcome.error}`);
      events += outcome.events;
    }
    const seconds = (cpuMs() - startMs) / 1000;
    const title = `random runs ${first} to ${first + RUNS - 1}`;
    return [
      { title: `${title}, events/s`, value: (events - eventsBefore) / seconds, better: 'more' },
      { title: `${title}, runs/s`, value: RUNS / seconds, better: 'more' },
    ];
  };
  const rates = [...ratesFrom(1), ...ratesFrom(RUNS + 1)];
  return [...rates, { title: 'events in a random run', value: events / (2 * RUNS) }];
};

/** How long a campaign's worker takes to load and send its first message, not counting Node's own start. */
const start: Measurement = (root) =>
  new Promise((resolve, reject) => {
    const startMs = cpuMs();
    process.send = () => {
      resolve([{ title: 'start of a worker, ms', value: cpuMs() - startMs, better: 'less' }]);
      return true;
    };
    load(root, 'dist/bin/drawn-runs-worker.cjs').catch(reject);
  });

/** Each needs a process of its own. */
export const MEASUREMENTS = {
  kernel,
  writes: writes(3, true),
  unchecked: writes(3, false),
  five: writes(5, true),
  idle,
  runs,
  start,
  ...COMMANDS,
  page,
} as const satisfies Readonly<Record<string, Measurement>>;

export type MeasurementName = keyof typeof MEASUREMENTS;
