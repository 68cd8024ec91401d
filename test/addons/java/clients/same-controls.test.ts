/** Java clients get the same sabotages and stretches as JavaScript clients, and so the same verdicts. */
import { describe, expect, it } from 'vitest';
import { check, type ClientFunction, constants } from '../../../../reports/api/index.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { warningsOf } from '../../../support/reports/warnings.ts';
import { runUsersJavac } from '../rounds/java-25.ts';
import { CURATOR, SIM_SOURCE } from './class-paths.ts';

const classes = newFolder();
const SOURCES = ['OwnWrite', 'ShortWork'].map((name) => `test/addons/java/clients/${name}.java`);
runUsersJavac('-cp', CURATOR['5.4.0'], '-d', classes, ...SOURCES, SIM_SOURCE);

const FUZZ = 'fuzz mine.yaml --seed 1 --runs 4 --jobs 1';

/** The exit status and the output of a command, in one line. */
async function inJava(command: string, mode: string, main = 'ShortWork'): Promise<string> {
  const scenario = `ensemble: { servers: 3, tickTime: 500ms }
clients: { worker: { count: 2, java: ${main}, args: [${mode}], restartAfterExit: 1s } }
duration: 30s`;
  const words = `${command} --class-path ${classes}:${CURATOR['5.4.0']}`.split(' ');
  const { status, stdout } = await commandInFolder(words, { disk: { 'mine.yaml': scenario } });
  return `${status} ${stdout.replaceAll(/\s+/g, ' ')}`;
}

function inJavaScript(mode: string): Promise<string> {
  const worker: ClientFunction = async (zk) => {
    const exit = (): never => process.exit(1);
    const path = await zk.create('/n-', '', constants.ZOO_SEQUENCE).catch(exit);
    await zk.set(path, 'x', -1).catch(exit);
    const [, read] = await zk.get(path, false).catch(exit);
    if (mode === 'strong' && String(read) !== 'x') throw new Error('the write is lost');
  };
  return warningsOf(() => check({ ann: worker, ben: worker }, { runs: 4, seed: 1 })).then(
    () => '0 ',
    (error: unknown) => `1 ${String(error)}`,
  );
}

describe.each<[string, (mode: string) => Promise<string>]>([
  ['`check` in JavaScript', inJavaScript],
  ['`run` with Java clients', (mode) => inJava('run mine.yaml --seed 1', mode, 'OwnWrite')],
  ['`fuzz` with Java clients', (mode) => inJava(FUZZ, mode, 'OwnWrite')],
])('%s', (_, verdictOf) => {
  it('passes a test that asserts what it has read', async () => {
    expect(await verdictOf('strong')).toMatch(/^0 /);
  });

  it('fails the same test without its assertion', async () => {
    expect(await verdictOf('weak')).toMatch(/^1 .*the test noticed no sabotage/);
  });
});

describe('a campaign around a Java lock with short work', () => {
  it('fails a holder that ignores the loss of its connection', async () => {
    expect(await inJava(FUZZ, 'ignores')).toMatch(/^1 .*Zabsim stretched the work of client worker-\d/);
  });

  it.each(['interrupts', 'checksEachStep', 'neverWaits'])(
    'stretches the work, and passes a holder that %s',
    async (mode) => {
      expect(await inJava(FUZZ, mode)).toMatch(/^0 .*with stretched work/);
    },
  );

  it('stretches nothing after Sim.mayBeShort', async () => {
    expect(await inJava(FUZZ, 'mayBeShort')).toMatch(/^0 (?!.*stretched)/);
  });
});
