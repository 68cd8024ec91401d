/** The catalogue of defects against the jars of the default release. */
import { expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { loadCatalogue } from '../../../../scenarios/history/runs/load-defects.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { measure } from '../../../tools/real-defects/measure.ts';
import { zabsimIn } from './command.ts';
import { JAVA_25 } from './java-25.ts';
import { shareHost } from './shared-host.ts';

let host: LockstepHost;
shareHost([DEFAULT_VERSION], (opened) => (host = opened));

const zabsim = (words: string) => zabsimIn({ folder: newFolder(), javaHome: JAVA_25 }, words);

// A change of the scheduler or the hooks spoils the seeds of rare races first. The tool real-defects finds new ones.
const RARE = loadCatalogue().flatMap((record) => {
  const stored = record.measured[DEFAULT_VERSION];
  return stored?.result === 'shown' && stored.seed !== '1' ? { record, stored } : [];
});

it.each(RARE)('the stored seed of $record.id still shows it', ({ record, stored }) => {
  const seed = Number(stored.seed);
  expect(measure(record, { host, release: DEFAULT_VERSION }, { first: seed, last: seed })).toEqual(stored);
});

it('the command in the record of a defect that the simulator lacks shows it', async () => {
  const words = /npx zabsim (.*?) +#/.exec((await zabsim('history ZABSIM-42')).stdout)?.[1];
  const { status, stdout } = await zabsim(defined(words, 'a command'));
  expect(status).toBe(1);
  expect(stdout.replace(/\s+/g, ' ')).toContain('ZABSIM-42 (committed-logs-agree) showed in the only round');
});

it.each(['ZABSIM-6', 'ZOOKEEPER-3056'])(
  'the command for %s has the property or the upgrade that it needs',
  async (id) => {
    const words = /npx zabsim (history .*?) +# on real/.exec((await zabsim(`history ${id}`)).stdout)?.[1];
    const { stdout, stderr } = await zabsim(defined(words, 'a command'));
    expect(stdout.replace(/\s+/g, ' '), stderr).toContain('showed in the only round');
  },
);

it('a campaign around a scenario reads the signs of such a defect', async () => {
  const flags = '--allow-known --runs 2 --seed 1 --jobs 1 --calm 0s --json';
  const { status, stdout } = await zabsim(`fuzz ZABSIM-37 --real --zookeeper ${DEFAULT_VERSION} ${flags}`);
  expect((JSON.parse(stdout) as { failures: unknown }).failures).toContainEqual(
    expect.objectContaining({ standing: 'known', defects: ['ZABSIM-37'] }),
  );
  expect(status).toBe(0);
});
