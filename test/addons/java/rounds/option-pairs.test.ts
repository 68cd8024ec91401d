/** The pairs of options that need a JVM. */
import { expect, it } from 'vitest';
import { JAVA_SAMPLES } from '../../../support/option-pairs/catalogue.ts';
import { faultsOf } from '../../../support/option-pairs/check-pairs.ts';
import { titled } from '../../../support/option-pairs/sample.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';

it.each(titled(JAVA_SAMPLES))(
  '%s refuses each pair of options and scenario keys, or applies both',
  async (_title, sample) => {
    expect(await faultsOf(sample)).toEqual([]);
  },
);

it('run --real makes one round of each variant of --vary', async () => {
  const disk = { 's.yaml': 'ensemble: { servers: 1, tickTime: 200ms }\nduration: 1s\n' };
  const words = 'run s.yaml --real --vary duration=1s,2s --json'.split(' ');
  const { status, stdout, stderr } = await commandInFolder(words, { disk });
  expect(status, stderr).toBe(0);
  expect(stdout.match(/(?<=^\{"scenario":")[^"]*/gm)).toEqual(['s.yaml@duration=1s', 's.yaml@duration=2s']);
});
