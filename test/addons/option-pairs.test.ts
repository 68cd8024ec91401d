/** The commands that are too slow for test/reports/cli/option-pairs.test.ts. */
import { expect, it } from 'vitest';
import { faultsOf } from '../support/option-pairs/check-pairs.ts';
import { SLOW_SAMPLES } from '../support/option-pairs/effects.ts';

it.each(SLOW_SAMPLES)(
  '$command refuses each pair of options and scenario keys, or applies both',
  async (sample) => {
    expect(await faultsOf(sample)).toEqual([]);
  },
);
