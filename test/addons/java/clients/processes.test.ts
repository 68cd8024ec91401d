/** Java programs as clients: their processes, their checks, their evidence, and the commands that run them. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { clientsWithLostSession } from '../../../../sim/model/trace/result.ts';
import { withJavaClients } from '../../../../scenarios/addons/java/clients/with-java-clients.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { clientClasses } from '../../../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { unwrapped, zabsimIn } from '../rounds/command.ts';
import { JAVA_25, runJdk } from '../rounds/java-25.ts';
import { billingRuns, compileBilling } from './billing.ts';
import { jacocoAgent } from './build-tools.ts';
import { CURATOR, JUNIT, SIM_SOURCE } from './class-paths.ts';

const CASES = 'test/addons/java/clients/Cases.java';
const lineOf = (comment: string): string =>
  `Cases.java:${
    readFileSync(CASES, 'utf8')
      .split('\n')
      .findIndex((line) => line.endsWith(`// ${comment}`)) + 1
  }`;

let classPath: string;
let host: ClientHost;
beforeAll(async () => {
  const folder = newFolder();
  const [libraries, jar] = [`${CURATOR['5.9.0']}:${JUNIT}`, join(newFolder(), 'library.jar')];
  const sources = ['Throwing', 'Validating', 'Library'].map(
    (name) => `test/addons/java/clients/${name}.java`,
  );
  runJdk('javac', '-nowarn', '-cp', libraries, '-d', folder, CASES, ...sources, SIM_SOURCE);
  runJdk('jar', 'cf', jar, '-C', folder, 'elsewhere');
  rmSync(join(folder, 'elsewhere'), { recursive: true });
  rmSync(join(folder, 'Deleted.class'));
  classPath = `${folder}:${jar}:${libraries}`;
  host = new ClientHost(await clientClasses(classPath, folder), newFolder());
});
afterAll(() => host.close());

/** The clients a and b start when the servers serve. */
const scenario = (clients: readonly string[], more = ''): string => `ensemble: { servers: [zk1, zk2, zk3] }
clients: { ${clients.map((one, index) => `${'ab'[index]}: { start: 2s, java: ${one} }`).join(', ')} }
duration: 9s
${more}`;
const run = (clients: readonly string[], more = ''): RunResult =>
  runSimulation(host.attach(planOf(scenario(clients, more))), '1');

const outputOf = ({ javaClients }: RunResult, name = 'a'): string | undefined =>
  javaClients?.log
    .filter(({ client, logger }) => client === name && logger === undefined)
    .map(({ text }) => text)
    .join(', ');
const partOf = ({ outcomes }: RunResult, part: string): unknown => outcomes.find(({ name }) => name === part);

const plain = (text: string, times = 1): string =>
  `Plain, args: ['--servers={connectString}', '{name}', '${text}', ${times}]`;
const HANGS = 'Script, args: [within, watch, config, hang]';

describe('a Java process', () => {
  const UNDISTURBED = '0@2, 1@4, 2@6, 3@8';

  it.each([
    ['crash: a, restartAfter: 2s', '0@2, 1@4, 0@7'],
    ['pause: a, for: 2s', '0@2, 1@4, 2@7'],
    ['isolate: a', '0@2, 1@4, 2@6, 3@8 alone'],
    ['clock: a, step: 100s', '0@2, 1@4, 2@106, 3@108'],
    ['clock: a, freeze: wall', '0@2, 1@4, 2@5, 3@5'],
    ['clock: a, freeze: both, for: 2s', '0@2, 1@4, 2@6'],
  ])('feels `%s` alone, and its recording repeats that without Java', (fault, output) => {
    const plan = host.attach(planOf(scenario(['Ticker', 'Ticker'], `timeline: [{ at: 5s, ${fault} }]`)));
    const result = runSimulation(plan, '1');
    expect([outputOf(result), outputOf(result, 'b'), result.outcome]).toEqual([output, UNDISTURBED, 'held']);
    const recorded = planOf(writeScenario(host.record(plan, '1')));
    expect(runSimulation(recorded, '1').fingerprint).toBe(result.fingerprint);
  });

  it('is started again after an exit with a status other than 0 if it has restartAfterExit', () => {
    const result = run(['Ticker, args: [1], restartAfterExit: 4s']);
    expect(outputOf(result)).toBe('0@2, hook, the process ends with the status 3, 0@8');
  });

  it('ends alone at System.exit, after its shutdown hooks, and can be started again', () => {
    const result = run(
      ["Ticker, args: [1], properties: { zabsim.mayExit.3: 'true' }", 'Ticker'],
      'timeline: [{ at: 8s, restart: a }]',
    );
    expect(outputOf(result)).toBe('0@2, hook, the process ends with the status 3, 0@8');
    expect([outputOf(result, 'b'), result.outcome]).toEqual([UNDISTURBED, 'held']);
  });

  it('gets its servers, its name and any text as arguments', () => {
    const text = '-Dx=ä +%20 $&';
    expect(run([plain(text)], `expect: [{ znode: /a, data: '${text}' }]`).outcome).toBe('held');
  });

  it('writes and reads more than a socket holds', () => {
    expect(outputOf(run([plain('x', 500_000)]))).toMatch(/^500000,/);
  });

  it.each(['port', 'file'])('may open a %s, which the next run does not find', (what) => {
    const outcomes = [1, 2].map(() => run([`Surroundings, args: [${what}]`]).outcome);
    expect(outcomes).toEqual(['held', 'held']);
  });

  it('is followed through an outage that is open at the end', () => {
    const limits = ['2s', '20s'].map((time) => `{ client: a, outage: { atMost: ${time} } }`).join();
    const more = `timeline: [{ at: 8s, crash: all, restartAfter: 2s }]\nexpect: [${limits}]`;
    const { expectations } = run(['Ticker'], more);
    expect(expectations.map(({ met, notTested }) => notTested ?? met)).toEqual([false, true]);
  });

  it.each([
    ['Logging, args: [0]', /^it had no connection .* java.lang.Exception: why$/],
    ['Peer, args: [listen]', /^it had no connection/],
    ['Misdirected', /^it never had a session; its log has java.net.ConnectException/],
  ])('%s is not tested, with the cause', (client, why) => {
    expect(partOf(run([client]), 'the code of a')).toMatchObject({
      outcome: 'notTested',
      why: expect.stringMatching(why) as string,
    });
  });

  it('has an address named that the run does not have', () => {
    expect(run(['Misdirected']).unreachable).toContainEqual(
      expect.objectContaining({ client: 'a', address: 'localhost:2181' }),
    );
  });

  it('needs no session if it works with another process', () => {
    expect(run(['Peer, args: [listen]', 'Peer, args: [connect]']).outcome).toBe('held');
  });

  it.each([
    ['watch', '', 0],
    ['watch, hang', '{ at: 2500ms, crash: a }', 1],
  ])(
    'that runs %s with the faults [%s] leaves a session, of which %i count as lost',
    (calls, fault, lost) => {
      const result = run([`Script, args: [${calls}]`], `timeline: [${fault}]`);
      expect([result.sessionsExpired, clientsWithLostSession(result)]).toEqual([1, lost]);
    },
  );

  it.each([
    ['com.acme.Nobody', 'the class com.acme.Nobody is missing; add its jar or folder to the class path'],
    ['Cases', 'Cases has no method `public static void main(String[] args)`'],
    ['Surroundings, args: [library]', 'the class Deleted is missing'],
    ['Surroundings, args: [ruok]', 'it sends the command ruok'],
  ])('%s gets no verdict, but a reason', (client, reason) => {
    expect(() => run([client])).toThrow(`the Java client a cannot run: ${reason}`);
  });

  it('makes the same runs with Log4j 2 and Jackson in another JVM and order', async () => {
    const runs = billingRuns({ runs: 4, seed: 1, processes: 3, libraries: true });
    const results: RunResult[] = [];
    const classPath = compileBilling(newFolder());
    await withJavaClients({ classPath }, new AbortController().signal, (billing) => {
      for (const order of [runs, runs.toReversed()]) {
        results.push(...order.map(({ plan, seed }) => runSimulation(billing.attach(plan), seed)));
        billing.close();
      }
      return Promise.resolve();
    });
    const fingerprints = results.map(({ fingerprint }) => fingerprint);
    expect(fingerprints).toEqual(fingerprints.toReversed());
    const log = results.flatMap(({ javaClients }) => javaClients?.log ?? []);
    expect(log.find(({ logger }) => logger === 'Billing')?.text).toContain('billed Bill[id=');
  });
});

describe('Sim', () => {
  it.each([
    ['enter, sleep, leave', 'mutual-exclusion', 'failed'],
    ['lock, enter, sleep, leave, unlock', 'mutual-exclusion', 'held'],
    ['enter, leave', 'mutual-exclusion', 'notTested'],
    ['enterWithOverlap, sleep, leave', 'mutual-exclusion', 'failed'],
    ['lock, fence, fence, unlock', 'rising-tokens', 'held'],
    ['1, 1, 2', 'rising-tokens', 'notTested'],
    ['2, 1', 'rising-tokens', 'failed'],
    ["'9007199254740992'", 'code-survives', 'failed'],
    ['leave', 'code-survives', 'failed'],
    ['within, sleep, report, hang', 'deadlines-met', 'held'],
    ['within, sleep, sleep, sleep, report', 'deadlines-met', 'failed'],
    ['always, sleep, report, hang', 'deadlines-met', 'held'],
    ['lock, shared, unlock, own', 'mutual-exclusion', 'notTested'],
    ['group, lock, shared, unlock, own', 'mutual-exclusion', 'held'],
    ['noRival, lock, shared, unlock, own', 'mutual-exclusion', 'held'],
    ['hang', 'code-progresses', 'notTested'],
  ])('with the calls %s in two processes, %s is %s', (calls, check, outcome) => {
    const client = `Script, args: [${calls}]`;
    expect(partOf(run([client, client]), check)).toMatchObject({ outcome });
  });

  it.each([
    ['sleep, sleep', '500ms', 'notTested'],
    ['sleep, sleep, sleep, sleep', '3s', 'held'],
    ['sleep, sleep, sleep, sleep', '500ms', 'failed'],
  ])('limits the overlap of a holder: with %s and an expiry after %s it is %s', (work, after, outcome) => {
    const client = `Script, args: [lock, enterWithOverlap, ${work}, leave]`;
    const more = `timeline: [{ when: { event: entered }, after: ${after}, expire: that process }]`;
    expect(partOf(run([client, client], more), 'mutual-exclusion')).toMatchObject({ outcome });
  });

  it.each([
    ['Values, args: [1]', 'Values, args: [2]', undefined],
    ['Values, args: [1]', 'Values, args: [1]', '`sent` happened twice for 9223372036854775806'],
    [
      'Values, args: [1]',
      'Values, args: [array]',
      'Sim.once compares texts, but int[] has no toString; pass an id instead',
    ],
    ['Script, args: [somebody]', 'Script, args: [sleep, report]', undefined],
    ['Script, args: [somebody]', 'Script, args: [hang]', 'nobody reached `s` within 2.000 s'],
  ])('judges %s and %s together, also in a recording: %s', (a, b, message) => {
    const plan = host.attach(planOf(scenario([a, b])));
    for (const one of [plan, planOf(writeScenario(host.record(plan, '1')))])
      expect(runSimulation(one, '1').promises.find(({ kept }) => !kept)?.message).toBe(message);
  });

  it.each([
    ['within', 'held'],
    ['always', 'failed'],
  ])('judges a late call during a fault: with %s it has %s', (deadline, outcome) => {
    const client = `Script, args: [${deadline}, sleep, sleep, sleep, report, hang]`;
    const more = 'timeline: [{ when: { event: expected }, after: 100ms, pause: leader, for: 2s }]';
    expect(partOf(run([client], more), 'deadlines-met')).toMatchObject({ outcome });
  });

  it('gives no ✔ to a section that nobody reaches', () => {
    const client = 'Script, args: [within, lock, fence, unlock, report, hang, enter]';
    const result = run([client, client]);
    const untested = result.outcomes.filter(({ outcome, remark }) => outcome !== 'held' && remark !== true);
    expect(untested.map(({ name }) => name)).toEqual(['mutual-exclusion']);
  });

  it('reports a value as JSON', () => {
    const more = `expect: [{ event: reported, with: { name: s, value: '[1,"ä"]' } }]`;
    expect(run(['Script, args: [report]'], more).expectations).toMatchObject([{ met: true }]);
  });
});

describe('what the code throws', () => {
  const throwing = (error: string, where: string): RunResult => run([`Throwing, args: [${error}, ${where}]`]);
  const BY_LIBRARY = [
    'selector',
    'watcher',
    'executor',
    'schedule',
    'future',
    'completedFuture',
    'constructor',
    'library',
  ];
  const BY_CODE = ['catch', 'finally', 'get', 'exceptionally', 'forEach', 'workLoop'];

  it.each([
    ...[
      ...BY_LIBRARY,
      ...BY_CODE,
      'catchByName',
      'endlessRetry',
      'vainRetry',
      'afterRetry',
      'afterAssertThrows',
    ].map((where) => ['assert', where]),
    ['junit', 'executor'],
    ['wrapped', 'executor'],
    ['assert', 'taskOfJar'],
  ])('fails the run if it is an assertion: %s in %s', (error, where) => {
    const result = throwing(error, where);
    expect(partOf(result, 'code-survives')).toMatchObject({ outcome: 'failed' });
    expect(result.javaClients?.threads[0]?.threads[0]?.state).toContain('planted');
    expect(result.swallowed).toBeUndefined();
  });

  it.each(BY_LIBRARY)('fails the run if it is an exception that gets lost in: %s', (where) => {
    const { promises } = throwing('exception', where);
    expect(promises.find(({ kept }) => !kept)).toMatchObject({
      name: 'code-survives',
      evidence: expect.arrayContaining([
        expect.stringMatching(
          /IllegalStateException: planted\nat Throwing\.fail\(.*\n.*Sim\.mayThrow\("IllegalStateException"\)/,
        ),
      ]) as unknown,
    });
  });

  it('fails the same way in the recording of its run, which needs no Java', () => {
    const plan = host.attach(planOf(scenario(['Throwing, args: [exception, watcher]'])));
    const replayed = runSimulation(planOf(writeScenario(host.record(plan, '1'))), '1');
    const { verdict, fingerprint } = runSimulation(plan, '1');
    expect([verdict, replayed]).toMatchObject(['broken', { verdict, fingerprint }]);
  });

  it.each([
    ['IllegalStateException', 'held'],
    ['Throwing.java', 'held'],
    ['NullPointerException', 'failed'],
  ])('with mayThrow of %s, a lost IllegalStateException gives %s', (text, expected) => {
    const stated = `properties: { zabsim.mayThrow.${text}: 'true' }`;
    const { outcome, swallowed } = run([`Throwing, args: [exception, executor], ${stated}`]);
    expect([outcome, swallowed]).toEqual([expected, undefined]);
  });

  it('is only named if a fault ends its process, which might still have looked at it', () => {
    const crash = 'timeline: [{ at: 8s, crash: a }]';
    const { verdict, swallowed } = run(['Throwing, args: [exception, executor]'], crash);
    expect([verdict, swallowed]).toMatchObject([
      'kept',
      [{ error: 'java.lang.IllegalStateException: planted' }],
    ]);
  });

  it.each([
    ...[...BY_CODE, 'assertThrows'].map((where) => ['exception', where]),
    ...['assertThrows', 'retry', 'retryOfAnything', 'retryOfLibrary'].map((where) => ['assert', where]),
    ['unthrown', 'executor'],
    ['insideLibrary', 'executor'],
    ['interrupt', 'selector'],
    ['cancel', 'selector'],
    ['overflow', 'catch'],
  ])('neither fails nor is named in right code: %s in %s', (error, where) => {
    const result = throwing(error, where);
    expect(outputOf(result)).toContain('reached');
    expect([result.outcome, result.swallowed]).toEqual(['held', undefined]);
  });

  it.each([
    ['retry', 'held'],
    ['openRetry', 'notTested'],
  ])('has tested an assertion that it waits for only once that has held: %s is %s', (where, outcome) => {
    const result = throwing('assert', where);
    const waits = result.outcomes.filter(({ name }) => name.startsWith('the wait at Throwing.main('));
    expect([result.outcome, waits]).toMatchObject([outcome, [{ outcome }]]);
  });

  it.each([
    ['loader', 'kept'],
    ['task', 'broken'],
  ])('gives, if a missing class ends only a %s, the verdict %s', (where, verdict) => {
    expect(run([`Probing, args: [${where}]`]).verdict).toBe(verdict);
  });

  it('is not named a second time if it has ended the process', () => {
    const { outcome, swallowed } = throwing('exception', 'main');
    expect([outcome, swallowed]).toEqual(['failed', undefined]);
  });
});

describe('an assertion of production code', () => {
  it.each(['inline', 'catch', 'stream', 'resource', 'callback', 'warning'])(
    'fails although that code catches it, until the test adds the line that the failure names: %s',
    (how) => {
      const broken = run([`Validating, args: [${how}]`]).promises.find(({ kept }) => !kept);
      expect(broken?.evidence?.join()).toContain('add Sim.mayCatch("Validating.java")');
      expect(run([`Validating, args: [${how}, Validating.java]`]).outcome).toBe('held');
    },
  );

  it.each([
    ['catch, other', 'failed'],
    ['catch, planted', 'held'],
  ])('with the statements of %s has %s', (args, expected) => {
    expect(run([`Validating, args: [${args}]`]).outcome).toBe(expected);
  });

  it.each([
    ['it is logged as an error', 'error'],
    ['a library swallows it first', 'library'],
    ['a future swallows it first', 'future'],
    ['the handler only closes a resource', 'onlyResource'],
    ['the handler throws it again', 'rethrow'],
  ])('is not excused by mayCatch if %s', (_, how) => {
    const result = run([`Validating, args: [${how}, planted]`]);
    expect(result.javaClients?.threads[0]?.threads[0]?.state).toContain('planted');
    expect([result.outcome, result.swallowed]).toEqual(['failed', undefined]);
  });
});

describe('the probes of JaCoCo', () => {
  let covered: ClientHost;
  beforeAll(async () => {
    vi.stubEnv('ZABSIM_BUILD_OPTIONS', encodeURIComponent(`-Dzabsim.jacoco.agent=${await jacocoAgent()}`));
    const classes = await clientClasses(classPath, newFolder()).finally(() => vi.unstubAllEnvs());
    covered = new ClientHost(classes, newFolder());
  });
  afterAll(() => covered.close());

  it.each([
    ...['retry', 'retryOfAnything', 'openRetry'].map((where) => `Throwing, args: [assert, ${where}]`),
    ...['inline', 'catch', 'onlyResource', 'rethrow'].map((how) => `Validating, args: [${how}]`),
  ])('change neither the run nor the verdict of %s', (client) => {
    const { fingerprint, outcomes } = run([client]);
    expect(runSimulation(covered.attach(planOf(scenario([client]))), '1')).toMatchObject({
      fingerprint,
      outcomes,
    });
  });
});

describe('a program that tests nothing', () => {
  it.each([
    ['sleep', 'it made no request, and came to no check of Sim'],
    ['close', 'it made no request, and came to no check of Sim'],
  ])('gets no ✔ if all that it does after connecting is: %s', (calls, why) => {
    const result = run([`Idle, args: [${calls}]`]);
    expect(partOf(result, 'code-survives')).toMatchObject({ outcome: 'notTested' });
    expect(partOf(result, 'the code of a')).toMatchObject({
      outcome: 'notTested',
      why,
    });
  });

  it.each([
    ['', 'failed'],
    [", properties: { zabsim.mayExit.2: 'true' }", 'failed'],
    [", properties: { zabsim.mayExit.1: 'true' }", 'held'],
  ])('that exits with 1 for no cause beside one that works%s: %s', (stated, outcome) => {
    const result = run([`Idle, args: [read, exit]${stated}`, 'Idle, args: [read, sleep]']);
    const evidence = result.promises.flatMap((one) => one.evidence ?? []).join();
    expect([result.outcome, evidence.includes('add Sim.mayExit(1)')]).toEqual([
      outcome,
      outcome === 'failed',
    ]);
  });

  it('differs from one that exits because it has lost its connection', () => {
    const result = run(['Idle, args: [exitIfCutOff, read, sleep]'], 'timeline: [{ at: 4s, isolate: a }]');
    expect(outputOf(result)).toContain('the status 1');
    expect([result.outcome, result.swallowed]).toEqual(['held', undefined]);
  });
});

describe('the evidence', () => {
  it.each([
    ['main', 'main'],
    ['thread', 'billing'],
    ['callback', 'main-EventThread'],
  ])('has the stack and the cause of a failed assert in a %s', (where, name) => {
    const result = run([`Failing, args: [${where}]`]);
    const thread = result.javaClients?.threads[0]?.threads[0];
    expect(partOf(result, 'code-survives')).toMatchObject({ outcome: 'failed' });
    expect([thread?.name, thread?.stack[0]]).toEqual([name, `Failing.fail(${lineOf('fails')})`]);
    expect(thread?.stack).toContain('Caused by: java.lang.IllegalStateException: no money');
    expect(thread?.stack.join()).not.toContain('zabsim');
  });

  it('has both threads of a deadlock', () => {
    const result = run(['Failing, args: [deadlock]']);
    expect(result.verdict).toBe('broken');
    expect(result.javaClients?.threads[0]?.threads.map(({ state }) => state)).toEqual([
      'waits to lock a String, which right holds',
      'waits to lock a String, which left holds',
    ]);
  });

  it.each([
    ['heartbeat, within', /^a has polled \/ since /],
    ['heartbeat, within, sleep, report, within', /^$/],
    ['watch, within, sleep, report, within', /^$/],
    ['within, block', new RegExp(`^the thread "main-EventThread" of a waits .*${lineOf('blocks')}`)],
    ['within, block, mismatch', /^before that, a library logged java.lang.NoSuchMethodError: gone/],
    ['within, optional', /^$/],
  ])('of a deadline that is missed after %s begins with the clue %s', (calls, clue) => {
    const missed = run([`Script, args: [${calls}, hang]`]).promises.find(({ kept }) => !kept);
    expect(missed?.evidence?.slice(2).join()).toMatch(clue);
  });

  it.each([
    ['sleep, watch', true],
    ['within, sleep, report, watch', false],
  ])('of a missed deadline has the wait of another client that runs %s: %s', (calls, isNamed) => {
    const missed = run([HANGS, `Script, args: [${calls}, hang]`]).promises.find(({ kept }) => !kept);
    expect(missed?.evidence?.join().includes('b has waited')).toBe(isNamed);
  });

  it('of a missed deadline has the line of `Sim.within`', () => {
    const missed = run([HANGS]).promises.find(({ name }) => name === 'deadlines-met');
    expect(missed?.story?.place).toBe(lineOf('the deadline'));
  });

  it('of a process without a request has no znodes of others', () => {
    const { promises } = run(['Script, args: [lock, hang]', 'Peer, args: [connect]']);
    const { story } = promises.find(({ kept }) => !kept) ?? {};
    expect(story).toMatchObject({ paths: [] });
    expect(story?.steps.filter(({ change }) => change !== undefined)).toEqual([]);
  });

  it('changes nothing in the run', () => {
    const plan = host.attach(planOf(scenario([HANGS, 'Ticker'])));
    const [judged, bare] = [true, false].map((checkers) => runSimulation(plan, '1', { checkers }));
    expect(judged?.javaClients?.threads).toHaveLength(2);
    expect(judged?.fingerprint).toBe(bare?.fingerprint);
  });

  it('has what SLF4J gets from INFO on, in virtual time', () => {
    const entries = run(['Logging, args: [0]']).javaClients?.log.filter(({ logger }) => logger === 'Logging');
    expect(entries?.map(({ atMs, level, text }) => `${Math.floor(atMs / 1000)} ${level} ${text}`)).toEqual([
      '2 INFO 1 2 3',
      '4 WARN größe 4\u001b[2J',
      '4 ERROR fluent 5',
      expect.stringContaining('4 ERROR failed\njava.lang.Exception: why\n    at Logging.main(Cases.java:'),
    ]);
  });

  it('keeps the end of a long log, and counts the rest', () => {
    const { javaClients } = run(['Logging, args: [50000]']);
    expect([javaClients?.log.at(-2)?.text, javaClients?.droppedEntries]).toEqual(['49999', 40_000]);
  });
});

describe('with --class-path', () => {
  function zabsim(words: string, clients: readonly string[], classPath = host.classPath): Promise<Ended> {
    const folder = newFolder({ 's.yaml': scenario(clients), path: `${classPath}\r\n` });
    return zabsimIn({ folder, javaHome: JAVA_25 }, `${words} s.yaml --class-path @path --seed 1`);
  }

  it.each(['run', 'run --real'])(
    '%s shows the lines of a hang, the log, and a whole command',
    async (words) => {
      const { status, stdout } = await zabsim(words, [HANGS, 'Logging, args: [0]']);
      expect(status).toBe(1);
      expect(unwrapped(stdout)).toContain(`for its watch on /ready, at ${lineOf('watches')}`);
      expect(stdout).toContain(`  at Script.main(${lineOf('hangs')})\n`);
      expect(stdout).toMatch(/2\.0\d\d s {2}b {2}INFO Logging: 1 2 3/);
      expect(stdout).not.toContain('\u001b');
      expect(stdout).not.toContain('/zookeeper/config');
      expect(stdout).not.toContain('another course');
      expect(stdout).toMatch(/zabsim replay s.yaml:1:z.*--class-path "?@path/);
    },
  );

  it('run --verbose shows the whole stack of a hang', async () => {
    const { stdout } = await zabsim('run --verbose', [HANGS, 'Logging, args: [0]']);
    expect(stdout).toMatch(
      /"main" waits on .*\n( +at .*\n)* +at \S+CountDownLatch.await.*\n +at Script.main/,
    );
    expect(stdout).not.toContain('\u001b');
  });

  it('run and doctor say that a program depends on the real machine', async () => {
    const [ran, doctor] = [
      await zabsim('run', ['Surroundings, args: [pid]']),
      await zabsim('doctor', ['Surroundings, args: [pid]']),
    ];
    expect([ran.status, doctor.status]).toEqual([1, 3]);
    for (const { stdout } of [ran, doctor])
      expect(stdout).toMatch(/another course[^]*the file \/proc\/self\/stat/);
  });

  it.each(['--seed 1', '--seeds 1..2'])(
    'run %s fails for an exception that nobody looks at, and prints the line that allows it',
    async (seeds) => {
      const folder = newFolder({ 's.yaml': scenario(['Throwing, args: [exception, watcher]']) });
      const words = `run s.yaml --class-path ${host.classPath} ${seeds}`;
      const { status, stdout } = await zabsimIn({ folder, javaHome: JAVA_25 }, words);
      expect(stdout).toMatch(/IllegalStateException:\s+planted[^]*Throwing.fail[^]*Sim.mayThrow/);
      expect(status).toBe(1);
    },
  );

  it('run shows with a control run that a standby was kept out', async () => {
    const client = 'Script, args: [lock, enter, hang]';
    const { stdout } = await zabsim('run --json', [client, client]);
    expect(partOf(JSON.parse(stdout) as RunResult, 'mutual-exclusion')).toMatchObject({
      outcome: 'held',
      witness: expect.stringContaining('control run') as string,
    });
  });

  it('doctor repeats a run in a new JVM', async () => {
    const { status, stdout } = await zabsim('doctor', ['Ticker']);
    expect([status, stdout.includes('The same in a new JVM')]).toEqual([0, true]);
  });

  it('why runs the code in each future', async () => {
    const { status, stdout, stderr } = await zabsim('why --futures 5', [HANGS]);
    expect([status, stdout.includes('deadlines-met'), stderr.includes('cannot run')]).toEqual([
      0,
      true,
      false,
    ]);
  });

  it('view writes a page that has the same run without Java', async () => {
    const { stdout } = await zabsim('view --no-open', [HANGS]);
    const [, json = ''] = /id="runs">([^<]*)/.exec(readFileSync(stdout.trim(), 'utf8')) ?? [];
    const [{ text }] = JSON.parse(json) as [{ text: string }];
    const shown = runSimulation(planOf(text), '1');
    expect(shown.fingerprint).toBe(run([HANGS], 'release: 3.9.7').fingerprint);
    expect(JSON.stringify(shown.promises)).toContain(lineOf('watches'));
  });

  it('names a file that is no jar', async () => {
    const { status, stderr } = await zabsim('run', ['Ticker'], 's.yaml');
    expect([status, stderr]).toEqual([2, expect.stringMatching(/error: --class-path: \S+s.yaml is no jar/)]);
  });

  it('notices a changed class behind the URL in a manifest', async () => {
    const folder = newFolder({ 'my classes+/A.class': 'one' });
    const [manifest, jar] = [join(folder, 'manifest'), join(folder, 'booter.jar')];
    writeFileSync(manifest, `Class-Path: ${pathToFileURL(join(folder, 'my classes+')).href}/\n`);
    runJdk('jar', 'cfm', jar, manifest);
    const before = await clientClasses(jar, folder);
    writeFileSync(join(folder, 'my classes+/A.class'), 'other');
    expect((await clientClasses(jar, folder)).program.folder).not.toBe(before.program.folder);
  });
});
