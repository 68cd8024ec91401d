import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { buildOptionsIn } from '../../../../../sim/addons/java/clients/build-options.ts';

describe('the options of a build', () => {
  it('keep any value of a property', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.string({ unit: fc.constantFrom('a', ' ', '+', '%', '=', '\n', '€', '𝄞') })),
        (values) => {
          const properties = values.map((value, at) => `-Dkey${at}=${value}`);
          expect(buildOptionsIn(properties.map(encodeURIComponent).join(' '))).toEqual({
            properties,
            access: [],
          });
        },
      ),
    );
  });

  it.each(['-javaagent:secret.jar', '-Dsecret', '-Dsecret=%', '--add-opens=secret/a=ALL-UNNAMED'])(
    'are refused for the word %s, which the message does not show',
    (word) => {
      expect(() => buildOptionsIn(`-Da=1 ${word}`)).toThrow(/^word 2 of ZABSIM_BUILD_OPTIONS(?!.*secret)/);
    },
  );
});
