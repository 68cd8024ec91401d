/** Setups and their shared fakes. Each setup is a method of a class in fakes/. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { clientClasses } from '../../../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import { compile, javaFiles, runJava } from '../../../../sim/addons/java/jvm/jdk.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { isBroken, type RunResult } from '../../../../sim/model/trace/result.ts';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { CURATOR, SIM_SOURCE } from './class-paths.ts';

const API = ['Setup', 'Setups', 'Simulation', 'Description'].map(
  (name) => `sim/addons/java/clients/junit/${name}.java`,
);
const SETUP = 'zabsim-setup.ser';
const [classes, prepared] = [newFolder(), newFolder()];
const CLASS_PATH = `${classes}:${CURATOR['5.4.0']}:/usr/share/java/h2.jar`;

let host: ClientHost;
beforeAll(async () => {
  const sources = [SIM_SOURCE, ...API, ...javaFiles(new URL('fakes/', import.meta.url))];
  await compile(['-cp', CLASS_PATH, '-d', classes, ...sources]);
  await runJava(['-ea', '-cp', CLASS_PATH, 'zabsim.Prepare', prepared]);
  host = new ClientHost(await clientClasses(CLASS_PATH, newFolder()), newFolder());
});
afterAll(() => host.close());

const answerTo = (setup: string): string => fs.readFileSync(join(prepared, setup, 'answer'), 'utf8');

const scenarioWith = (clients: string, fault?: string): string => `ensemble: { servers: 3, tickTime: 500ms }
clients: ${clients}
timeline: [${fault === undefined ? '' : `{ ${fault} }`}]
duration: 30s`;

/** Each run reads its setup anew, so one JVM serves all of them. */
function scenarioOf(setup: string, fault?: string): string {
  fs.copyFileSync(join(prepared, setup, SETUP), join(classes, SETUP));
  return scenarioWith(answerTo(setup), fault);
}

const planFor = (setup: string, fault?: string) => host.attach(planOf(scenarioOf(setup, fault)));
const run = (setup: string, fault?: string): RunResult => runSimulation(planFor(setup, fault), '1');
const failuresOf = ({ promises }: RunResult) =>
  promises.filter(isBroken).map(({ name, message }) => `${name}: ${message}`);
const printed = ({ javaClients }: RunResult) =>
  javaClients?.log.filter(({ thread }) => thread !== undefined).map(({ text }) => text);

/** The lines of a run that passes. A second run has to be the same. */
function said(setup: string, fault?: string): string[] | undefined {
  const [first, second] = [run(setup, fault), run(setup, fault)];
  expect(failuresOf(first)).toEqual([]);
  expect([first.unshared, second.fingerprint]).toEqual([undefined, first.fingerprint]);
  return printed(first);
}

const atFirstSend = (event: string, fault: string): string =>
  `when: { event: ${event}, with: { method: Mailer.send } }, ${fault}`;
const RESTART = 'crash: worker-1, restartAfter: 5s';

describe('a shared fake', () => {
  it('is one for all processes, and new in each run', () => {
    expect(said('oneEach')).toEqual(['worker-1 sees 1', 'worker-2 sees 2', 'worker-3 sees 3']);
    expect(run('oneEach').outcome).toBe('held');
  });

  it.each([
    ['fakeCalling', RESTART, 1],
    ['fakeCalling', 'pause: worker-1, for: 5s', 1],
    ['fakeCalled', 'pause: worker-1, for: 5s', 2],
  ])('at %s with `%s` has %i invoices after the next process', (event, fault, count) => {
    expect(said('oneEach', atFirstSend(event, fault))).toEqual([
      `worker-2 sees ${count}`,
      `worker-3 sees ${count + 1}`,
      'worker-1 sees 3',
    ]);
  });

  it('outlives a crash, and its assertion is the only failure, with the calls that led to it', () => {
    const result = run('oneEach', atFirstSend('fakeCalled', RESTART));
    expect(failuresOf(result)).toEqual(['code-survives: invoice 1 was sent twice']);
    const place: unknown = expect.stringMatching(/^SharingTest.java:\d+$/);
    expect(result.promises.find(isBroken)?.story?.steps.filter(({ isOfFake }) => isOfFake)).toMatchObject([
      { text: 'called Mailer.send(1)', place },
      { text: 'began to call Mailer.send(1)', place },
    ]);
  });

  it('does each call atomically, with static fields of its own', () => {
    expect(said('threads')).toEqual(['40000']);
  });

  it('slows a busy wait down, which still sees a change that comes through Sim.shared', () => {
    expect(Number(said('polls')?.[0])).toBeCloseTo(1000 + 19 * 10, -2);
  });

  it('leaves an inherited default method to the process', () => {
    expect(run('inherited', atFirstSend('fakeCalling', 'crash: that process')).faults).toHaveLength(1);
  });

  it('copies values, enums, singletons and exceptions, in the same way in a new JVM', () => {
    expect(said('values')).toEqual(['true', 'true']);
    const result = run('values');
    expect([result.swallowed, host.isRepeatable(planFor('values'), result)]).toEqual([undefined, true]);
  });

  it('can hold a database, whose connections and statements stay in it', () => {
    expect(said('database')?.sort()).toEqual(['1', 'twice']);
  });

  it('is made once for main classes that ask Sim for it', () => {
    const plan = planOf(scenarioWith('{ p: { count: 2, java: fakes.SharingTest$Main } }'));
    const result = runSimulation(host.attach(plan), '1');
    expect([printed(result), failuresOf(result)]).toEqual([
      ['made'],
      ['code-survives: invoice 7 was sent twice'],
    ]);
  });

  it.each([
    ['blocks', /shared code waits.*MistakesTest.java/s],
    ['startsThread', /shared code starts a thread/],
    ['callsBack', /Executor.execute gets a Runnable.*cannot call back/],
    ['openFuture', /CompletableFuture cannot be copied/],
    ['byClass', /uses the shared FakeMailer by its class/],
  ])('ends the run with the reason in the setup %s', (setup, reason) => {
    expect(() => run(setup)).toThrow(reason);
  });
});

describe('a setup', () => {
  it('runs once, and gives all processes its values and properties', () => {
    expect(said('seeded')?.join()).toMatch(/^1 ([\w-]{36}) \1,1 \1 \1$/);
  });

  it('starts a process again until it exits with 0', () => {
    expect(said('exits')).toEqual(['3']);
  });

  it('fails in atEnd with its message and line, also in a recording', () => {
    const plan = planFor('oneEach', atFirstSend('fakeCalling', 'crash: worker-1'));
    const result = runSimulation(plan, '1');
    expect(failuresOf(result)).toEqual(['atEnd: only 2 were sent']);
    expect(result.javaClients?.threads[0]?.threads[0]?.stack[0]).toContain('SharingTest.java:');
    const replayed = runSimulation(planOf(writeScenario(host.record(plan, '1'))), '1');
    expect([replayed.fingerprint, failuresOf(replayed)]).toEqual([result.fingerprint, failuresOf(result)]);
  });

  it('asks for the checks of Sim that it can reach, and not for those of other tests in its class', () => {
    const isAskedFor = (setup: string): boolean =>
      run(setup).outcomes.some(({ name, remark }) => name === 'mutual-exclusion' && !remark);
    expect(['unreachedCheck', 'oneEach'].map(isAskedFor)).toEqual([true, false]);
  });

  it.each([
    ['usesThis', /`this`.* of MistakesTest.*local variable/],
    ['fakeOutside', /FakeMailer from outside.*sim.shared/],
    ['listOutside', /ArrayList from outside/],
    ['assertsEarly', /before any process.*sim.atEnd/],
    ['noInterface', /FakeMailer is a class/],
    ['noProcess', /starts no process/],
    ['badName', /needs a name such as/],
  ])('is refused before any run in the case %s', (setup, remedy) => {
    expect(answerTo(setup)).toMatch(remedy);
  });
});

describe('what processes do not share', () => {
  it('is named if several change it', () => {
    expect(run('ownCopies').unshared).toEqual([
      'the ArrayList of the setup',
      ...['BUSY', 'BY_CUSTOMER', 'MAILER', 'total'].map((name) => `the static field MistakesTest.${name}`),
    ]);
    expect(run('ownDatabases').unshared).toEqual(['a database in memory (jdbc:h2:mem)']);
  });

  it('is left out only if the test says that each process has its own', () => {
    const { outcome, unshared } = run('saysPerProcess');
    expect([outcome, unshared]).toEqual(['notTested', run('ownCopies').unshared?.slice(0, -1)]);
  });

  it('is no setting, cache or logger, and nothing that only one changes', () => {
    expect(said('harmlessStatics')).toHaveLength(8);
  });
});

describe('a campaign around a setup', () => {
  async function fuzz(setup: string, runs: number, ...more: string[]): Promise<string> {
    const words = `fuzz mine.yaml --seed 1 --runs ${runs} --jobs 1 --bail --class-path ${CLASS_PATH}`;
    const { status, stdout } = await commandInFolder([...words.split(' '), ...more], {
      disk: { 'mine.yaml': scenarioOf(setup) },
    });
    return `${status} ${stdout.replaceAll(/\s+/g, ' ')}`;
  }

  it('aims faults at the calls of fakes', async () => {
    expect(await fuzz('sendsThenNotes', 30)).toMatch(
      /^1 ✘ invoice \d was sent twice.*just after the \w+ call of Mailer.send/,
    );
  });

  it('saves a failure of atEnd in a file that repeats it', async () => {
    const disk = { 'mine.yaml': scenarioOf('neverSends') };
    const words = `fuzz mine.yaml --seed 1 --runs 1 --jobs 1 --class-path ${CLASS_PATH}`;
    const { files } = await commandInFolder(words.split(' '), { disk });
    const [, text = ''] = [...files].find(([path]) => path.endsWith('-atend.yaml')) ?? [];
    expect(failuresOf(runSimulation(host.attach(planOf(text)), '1/0'))).toEqual(['atEnd: wanted 1, got 0']);
  });

  it('passes without a warning if an assertion fails in a control run', async () => {
    expect(await fuzz('claims', 10)).toMatch(/^0 [^!]*✔ atEnd: tested in 10 of 10 runs[^!]*$/);
  });

  it('says which sabotage the test has noticed', async () => {
    expect(await fuzz('readsItsWrite', 2)).toMatch(/^0 [^!]*noticed: lost updates \(`atEnd`\)[^!]*$/);
  });

  it('is not shown if the test notices no sabotage, and makes none with --no-controls', async () => {
    expect(await fuzz('allowsAnyRead', 2)).toMatch(/^1 .*the test noticed no sabotage.*Sim.testsProgress/);
    expect(await fuzz('allowsAnyRead', 2, '--no-controls')).toMatch(/^0 (?!.*sabotage)/);
  });

  it('is not shown if the processes share nothing', async () => {
    expect(await fuzz('ownCopies', 2)).toMatch(/^1 .*share nothing.*Sim.perProcess\("MistakesTest.total"\)/);
  });

  it('is not shown if no assertion could fail, unless the test is of progress alone', async () => {
    expect(await fuzz('fencesWithoutCheck', 2)).toMatch(/^1 .*noticed no sabotage.*Sim.testsProgress/);
    expect(await fuzz('progresses', 2)).toMatch(/^0 /);
  });
});

describe('a single run', () => {
  it('lets the thread that is in a section enter it again, but no other thread', () => {
    expect(failuresOf(run('entersAgain'))).toEqual([]);
    expect(failuresOf(run('entersInTwoThreads'))).toEqual([expect.stringContaining('mutual-exclusion')]);
  });

  it.each([
    ['passes if only fencing keeps its assertion true without a lock', 'fences', '--seed 1', /^0 ✔/],
    ['passes if each process asserts only what it has written', 'eachReadsItsWrite', '--seed 1', /^0 ✔/],
    ['is not shown if no check could fail', 'fencesWithoutCheck', '--seed 1', /^1 .*noticed no sabotage/],
    [
      'is not shown either with several seeds',
      'fencesWithoutCheck',
      '--seeds 1..2',
      /^1 .*noticed no sabotage/,
    ],
    ['passes as a test of progress', 'progresses', '--seed 1', /^0 ✔/],
    ['fails as a test of progress that makes none', 'stalls', '--seed 1', /^1 ✘ wanted 1, got 0/],
    ['has a tick if an assertion fails in a control run', 'claims', '--seed 1', /^0 ✔/],
  ])('%s', async (_title, setup, seeds, result) => {
    const words = `run mine.yaml ${seeds} --class-path ${CLASS_PATH}`.split(' ');
    const { status, stdout } = await commandInFolder(words, { disk: { 'mine.yaml': scenarioOf(setup) } });
    expect(`${status} ${stdout.replaceAll(/\s+/g, ' ')}`).toMatch(result);
  });
});
