import { describe, expect, it } from 'vitest';
import { isSimulated, SETTING_NAMES } from '../../../../protocol/settings.ts';
import { drawnRun } from '../../../../scenarios/fuzz/campaign/worker-jobs.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';

describe('A default campaign', () => {
  const draws = { profile: PROFILE.default, strategy: 'random', seed: '1' } as const;
  const plans = Array.from({ length: 600 }, (_, index) => drawnRun({ draws, index }).plan);

  it('varies every setting that simulated servers obey', () => {
    const constant = SETTING_NAMES.filter(
      (name) => isSimulated(name) && new Set(plans.map(({ ensemble }) => ensemble[name])).size === 1,
    );
    expect(constant, 'give these settings `unusual` values in protocol/settings.ts').toEqual([]);
  });

  it('crashes servers with forceSync=no, but never cuts their power', () => {
    const powers = plans
      .filter(({ ensemble }) => !ensemble.forceSync)
      .flatMap(({ timeline }) =>
        timeline.flatMap(({ fault }) => (fault.kind === 'crash' ? fault.power : [])),
      );
    expect(new Set(powers)).toEqual(new Set(['kept']));
  });
});
