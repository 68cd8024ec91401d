/** The pairs of options that need a queue. */
import { expect, it } from 'vitest';
import { QUEUE_SAMPLES } from '../support/option-pairs/catalogue.ts';
import { faultsOf } from '../support/option-pairs/check-pairs.ts';
import { titled } from '../support/option-pairs/sample.ts';

it.each(titled(QUEUE_SAMPLES))(
  '%s refuses each pair of options and scenario keys, or applies both',
  async (_title, sample) => {
    expect(await faultsOf(sample)).toEqual([]);
  },
);
