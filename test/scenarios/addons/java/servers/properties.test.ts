import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkedProperties } from '../../../../../scenarios/addons/java/servers/properties.ts';

describe('the values of --property', () => {
  it('keep any text, and give the same list in any order', async () => {
    await fc.assert(
      fc.property(fc.array(fc.string({ unit: 'binary-ascii' }), { maxLength: 9 }), (values) => {
        const given = values.map((value, index) => `feature.${index}=${value}`);
        expect(checkedProperties(given.toReversed())).toEqual(given);
      }),
    );
  });

  it('give a name its last value', () => {
    expect(checkedProperties(['a=2', 'b=', 'a=1=1'])).toEqual(['a=1=1', 'b=']);
  });
});
