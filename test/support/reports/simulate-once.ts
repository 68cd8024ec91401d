import {
  type RunPlan,
  type RunResult,
  simulate,
  type SimulateCodeOptions,
} from '../../../reports/api/index.ts';

/**
 * For tests of the runtime and of reports, whose clients are no sound tests themselves. It runs their code exactly
 * once, and reads the verdict, so that a red run does not fail the test by itself.
 */
export const simulateOnce = (scenario: RunPlan | string, options: SimulateCodeOptions): Promise<RunResult> =>
  simulate(scenario, { controls: false, ...options }).then((result) => {
    Reflect.get(result, 'verdict');
    return result;
  });
