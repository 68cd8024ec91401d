/** The commands that are too slow for test/reports/cli/option-pairs.test.ts. */
import { expect, it } from 'vitest';
import { SLOW_SAMPLES } from '../support/option-pairs/catalogue.ts';
import { faultsOf } from '../support/option-pairs/check-pairs.ts';
import { titled } from '../support/option-pairs/sample.ts';

it.each(titled(SLOW_SAMPLES))(
  '%s refuses each pair of options and scenario keys, or applies both',
  async (_title, sample) => {
    expect(await faultsOf(sample)).toEqual([]);
  },
);
