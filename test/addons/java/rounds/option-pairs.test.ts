/** The pairs of options that need a JVM. */
import { expect, it } from 'vitest';
import { JAVA_SAMPLES } from '../../../support/option-pairs/catalogue.ts';
import { faultsOf } from '../../../support/option-pairs/check-pairs.ts';
import { titled } from '../../../support/option-pairs/sample.ts';
import { ON_REAL_SERVERS } from '../../../support/option-pairs/samples/java.ts';
import { scenarioText } from '../../../support/option-pairs/scenario-keys.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';

it.each(titled(JAVA_SAMPLES))(
  '%s refuses each pair of options and scenario keys, or applies both',
  async (_title, sample) => {
    expect(await faultsOf(sample)).toEqual([]);
  },
);

it('`run --real --vary` runs each variant once', async () => {
  const disk = { 's.yaml': scenarioText({ ensemble: '{ servers: 1, tickTime: 200ms }', timeline: '' }) };
  const words = 'run s.yaml --real --vary duration=2s,3s --json'.split(' ');
  const { status, stdout, stderr } = await commandInFolder(words, { disk });
  expect(status, stderr).toBe(0);
  expect(stdout.match(/(?<=^\{"scenario":")[^"]*/gm)).toEqual(['s.yaml@duration=2s', 's.yaml@duration=3s']);
});

it('fuzz --real prints the warnings about its files', async () => {
  const disk = { ...ON_REAL_SERVERS.disk, 's.yaml': scenarioText(ON_REAL_SERVERS.keys) };
  const words = 'fuzz s.yaml --real --config zoo.cfg --runs 1'.split(' ');
  const { stderr } = await commandInFolder(words, { disk, interrupt: AbortSignal.abort() });
  expect(stderr).toContain('warning: `snapcount` is not a ZooKeeper setting');
});

it('run --class-path warns if no client uses the classes', async () => {
  const disk = { 's.yaml': scenarioText(ON_REAL_SERVERS.keys), 'App.java': 'public class App {}' };
  const { stderr } = await commandInFolder('run s.yaml --class-path App.java'.split(' '), { disk });
  expect(stderr).toContain('warning: no client has `java:`');
});
