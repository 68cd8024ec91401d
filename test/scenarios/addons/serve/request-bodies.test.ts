import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { startEnsemble } from '../../../../reports/addons/serve/start-ensemble.ts';
import { readAssertion } from '../../../../scenarios/addons/serve/request-bodies.ts';
import { tapeEntryText } from '../../../../scenarios/format/tape/tape-lines.ts';
import { tapeLineIn } from '../../../../scenarios/stored/tape.ts';
import { micros } from '../../../../sim/kernel/time.ts';

describe('an assertion of a real client', () => {
  it('is judged by the checkers of code, under the names that clients chose', async () => {
    const zk = await startEnsemble({
      checks: { small: (reports) => (reports.at(-1)?.value === 9 ? 'too large' : undefined) },
    });
    const broken = async (): Promise<object> =>
      Object.fromEntries(
        (await zk.promises())
          .filter(({ kept }) => !kept)
          .map(({ name, evidence }) => [name, evidence?.join()]),
      );
    const [alice, bob] = [zk.client('alice'), zk.client('bob')];
    alice.within('1m', 'lock');
    alice.enter('lock', { overlap: '1m' });
    alice.useToken('db', 1);
    alice.leave('lock');
    bob.enter('lock');
    bob.useToken('db', 2);
    bob.report('size', 1);
    alice.somebodyWithin(500, 'sent');
    bob.once('sent', 27);
    await zk.advance(1000);
    expect(await broken()).toEqual({});

    alice.enter('lock', { overlap: '1m' });
    alice.useToken('db', 1);
    alice.once('sent', '27');
    alice.report('size', 9);
    bob.within(500, 'done');
    await zk.advance(1000);
    expect(await broken()).toEqual({
      'mutual-exclusion': expect.stringMatching(
        /alice entered `lock`.*but client bob.*`overlap` does not apply/,
      ) as unknown,
      'rising-tokens': expect.stringContaining('token 1 of client alice') as unknown,
      'deadlines-met': expect.stringMatching(/bob .*`done`/) as unknown,
      'only-once': expect.stringContaining('alice reported `sent` for 27') as unknown,
      small: expect.stringContaining('too large') as unknown,
    });
    await zk.stop();
  });

  it('gets onto the tape unchanged, whatever the value is', async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 2 }), (value) => {
        const assertion = readAssertion('report', JSON.stringify({ client: 'a', name: 'b', value }));
        const line = tapeEntryText({ at: micros(1), input: { kind: 'say', ...assertion } });
        expect(tapeLineIn(line)).toEqual([
          1,
          'say',
          'a',
          { type: 'reported', name: 'b', value: JSON.stringify(value) },
        ]);
      }),
      { examples: [['{{ a }} ${b}'], ['\u00a0\ufffd'], [{ '<<': 1 }]] },
    );
  });
});
