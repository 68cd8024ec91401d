import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fewerFaults, TRIES } from '../../../../../scenarios/addons/serve/hunt/fewer-faults.ts';

const FAULTS = ['a', 'b', 'c', 'd'];

it('only the needed faults are left, even if the program fails only at its last try with a list', async () => {
  await fc.assert(
    fc.property(fc.subarray(FAULTS, { minLength: 1 }), fc.integer({ min: 1, max: TRIES }), (needed, nth) => {
      const tried: string[] = [];
      const fails = (list: readonly string[]): boolean => {
        tried.push(list.join());
        const isUnlucky = tried.filter((one) => one === list.join()).length % nth === 0;
        return isUnlucky && needed.every((fault) => list.includes(fault));
      };
      let left: readonly string[] = FAULTS;
      for (let next: typeof left | undefined = left; next; next = fewerFaults(left).find(fails)) left = next;
      expect(left).toEqual(needed);
    }),
  );
});
