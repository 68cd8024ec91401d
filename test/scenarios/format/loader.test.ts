import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadScenario, loadText } from '../../../scenarios/format/loader.ts';
import {
  FILE,
  HEAD,
  placeOf,
  planOf,
  problemsOf,
  memoryFiles,
} from '../../support/scenarios/scenario-text.ts';
import { DISK } from '../../../scenarios/io/files.ts';

/** What is put after HEAD, where the problem must be reported, what the message says, and the nearest word. */
type BadInput = readonly [text: string, at: string, message: string, suggestion?: string];

function expectOnlyProblem(text: string, at: string, message: string, suggestion?: string): void {
  const problems = problemsOf(text);
  expect(problems).toHaveLength(1);
  expect(problems[0]).toMatchObject({ file: FILE, ...placeOf(text, at) });
  expect(problems[0]?.message).toContain(message);
  expect(problems[0]?.expected).not.toBe('');
  expect(problems[0]?.suggestion).toBe(suggestion);
}

describe('a scenario that cannot be read', () => {
  it('is reported with its path if there is no such file', () => {
    const result = loadScenario('nowhere/story.yaml', memoryFiles({}));
    expect(result).toMatchObject({
      ok: false,
      problems: [
        { file: 'nowhere/story.yaml', line: 1, column: 1, message: "can't read the scenario: no such file" },
      ],
    });
  });

  it('is reported with the nearest name in the library', () => {
    expect(loadScenario('frist', DISK)).toMatchObject({
      ok: false,
      problems: [{ file: 'frist', message: 'no scenario `frist` in the library', suggestion: 'first' }],
    });
  });

  it('is reported as a folder if it is one', () => {
    expect(loadScenario('./scenarios', DISK)).toMatchObject({
      ok: false,
      problems: [{ message: "can't read the scenario: it is a folder" }],
    });
  });

  it.each([
    ['clients: {alice: {', '{', 'a closing `}` is missing'],
    ['timeline:\n\t- a', '\t- a', 'indented with a tab'],
    ['duration: 5s', 'duration: 5s', '`duration` is written twice'],
    ['clients:\n  bob: {}\n  bob: {}', 'bob: {}', '`bob` is written twice'],
    ['network: *nowhere', '*nowhere', 'nothing is called `&nowhere` above'],
    ['---\nname: b', '---', 'a second document begins here'],
  ])('is reported with the mistake in its YAML: %j', (...[lines, , message]: BadInput) => {
    const text = HEAD + lines;
    const [problem] = problemsOf(text);
    expect(problem).toMatchObject({ file: FILE });
    expect(problem?.line).toBeGreaterThanOrEqual(6);
    expect(problem?.message.toLowerCase()).toContain(message.toLowerCase());
  });

  it.each(['', '# only a comment', '- a\n- b', 'text'])('is reported if it is not a mapping: %j', (text) => {
    expect(problemsOf(text)).toMatchObject([
      { file: FILE, line: 1, expected: 'the keys `ensemble` and `duration`' },
    ]);
  });
});

describe('a scenario of the wrong shape', () => {
  it.each([
    ['constructor: {}', 'constructor', 'unknown key `constructor`'],
    ['clinets: {}', 'clinets', 'unknown key `clinets`', 'clients'],
    ['network: { latncy: 1ms }', 'latncy', 'unknown key `latncy`', 'latency'],
    ['network: { latency: 5xs }', '5xs', 'latency: `5xs` is not valid here', '5us'],
    ['network: { latency: { unifrom: [1ms, 2ms] } }', 'unifrom', 'unknown key `unifrom`', 'uniform'],
    ['network: { latency: { uniform: [1ms] } }', '[1ms]', 'uniform: the list has 1 item'],
    ['network: { latency: { uniform: [2ms, 1ms] } }', '[2ms', 'uniform'],
    ['network: { loss: 101% }', '101%', '`101%`', '100%'],
    ['network: { loss: -1% }', '-1%', '`-1%`', '1%'],
    ['network: { loss: 0.5 }', '0.5', '`0.5`', '50%'],
    ['settling: 10', '10', '`10`', '10s'],
    ['network: { latency: 5 }', '5 }', 'latency: `5`', '5ms'],
    ['network: { loss: 0.1 }', '0.1', 'loss: `0.1`', '10%'],
    ['network: { loss: 5 }', '5 }', 'loss: `5`', '5%'],
    ['disks: { fsync: 20 }', '20 }', 'fsync: `20`', '20ms'],
    ['disks: { throughput: 500000 }', '500000', '`500000`', '500000B/s'],
    ['clients: { alice: { session: 6000 } }', '6000', 'session: `6000`', '6000ms'],
    ['clients: { alice: { session: 6 } }', '6 }', 'session: `6`', '6s'],
    ['clients: { alice: { does: [{ every: 2, get: /a }] } }', '2, get', 'every: `2`', '2s'],
    ['clients: { alice: { does: [{ at: 1s, create: /a, size: 1024 }] } }', '1024', '`1024`', '1024B'],
    ['clients: { alice: { count: 1000000 } }', '1000000', 'count: `1000000`'],
    ['network: { latency: 7 }', '7', 'latency: `7`', '7ms'],
    ['settling: -5s', '-5s', '`-5s`', '5s'],
    ['settling: 10sec', '10sec', '`10sec`', '10s'],
    ['settling: 0.1us', '0.1us', '`0.1us`'],
    ['clients: { 1st: {} }', '1st', "`1st` can't be a name"],
    ['clients: { alice: { reads: syncd } }', 'syncd', 'reads: `syncd`', 'synced'],
    ['clients: { alice: { does: [{ at: 1s, craete: /a }] } }', 'craete', 'unknown key `craete`', 'create'],
    ['clients: { alice: { does: [{ at: 1s, create: a }] } }', 'a }]', 'create: `a`'],
    ['clients: { alice: { does: [{ at: 1s }] } }', '{ at', 'a mapping is not valid here'],
    ['clients: { alice: { does: [{ at: 1s, create: /a, size: 1MB }] } }', '1MB', '`1MB`', '1MiB'],
    ['clients: { alice: { does: [{ at: 1s, get: /a, wacth: true }] } }', 'wacth', 'unknown key', 'watch'],
    ['clients: { alice: { does: [{ at: 1s, multi: [{ get: /a }] }] } }', 'get', 'unknown key `get`', 'set'],
    ['timeline: [{ at: 3s, crsh: leader }]', 'crsh', 'unknown key `crsh`', 'crash'],
    ['timeline: [{ at: 3s, pause: leader, oneWay: true }]', 'oneWay', 'unknown key `oneWay`'],
    ['timeline: [{ at: 3s }]', '{ at', 'a mapping is not valid here'],
    ['timeline: [{ at: 3s, crash: leader, power: of }]', 'of }', 'power: `of`'],
    ['timeline: [{ at: 3s, partition: [] }]', '[]', 'partition'],
    ['timeline: [{ at: 3s, when: { evnt: x }, crash: zk1 }]', '{ evnt', '`event` is missing'],
    ['timeline: crash', 'crash', '`crash`'],
    ['timeline: [{ at: 3s, crash: zk1, restartAftr: 1s }]', 'restartAftr', 'unknown key', 'restartAfter'],
    ['timeline: [{ at: 3s, slowDsk: zk1, fsync: 1s }]', 'slowDsk', 'unknown key `slowDsk`', 'slowDisk'],
    ['timeline: [{ at: 3s, stallDisc: zk1 }]', 'stallDisc', 'unknown key `stallDisc`', 'stallDisk'],
    ['timeline: [{ at: 3s, crash: zk1, pause: zk2 }]', 'pause', '`pause` does not go with `crash`'],
    ['timeline: [{ at: 3s, flap: [zk1, zk2], down: 1s }]', '{ at', '`up` is missing'],
    ['timeline: [{ evry: 3s, crash: zk1 }]', 'evry', 'unknown key `evry`', 'every'],
    ['timeline: [{ at: 3s, link: [zk1, zk2], latency: -1ms }]', '-1ms', 'latency: `-1ms`', '1ms'],
    ['timeline: [{ at: 3s, link: [zk1, zk2], loss: 101% }]', '101%', 'loss: `101%`', '100%'],
    ['timeline: [{ at: 3s, link: [zk1, zk2], bandwidth: 0B/s }]', '0B/s', 'bandwidth: `0B/s`'],
    ['timeline: [{ at: 3s, link: [zk1, zk2], bandwidth: 10MB/s }]', '10MB/s', '`10MB/s`', '10MiB/s'],
    ['timeline: [{ at: 3s, link: [zk1], latency: 1ms }]', '[zk1]', 'link: the list has 1 item'],
    ['timeline: [{ at: 3s, clock: zk1, drift: 200 }]', '200', 'drift: `200`', '200ppm'],
    ['timeline: [{ at: 3s, clock: zk1, drift: 60% }]', '60%', 'drift: `60%`'],
    ['timeline: [{ at: 3s, clock: zk1, drift: 200pm }]', '200pm', 'drift: `200pm`', '200ppm'],
    ['timeline: [{ at: 3s, clock: zk1, step: -3 }]', '-3 }', 'step: `-3`', '-3s'],
    ['timeline: [{ at: 3s, clock: zk1, freeze: al }]', 'al }', 'freeze: `al`'],
    ['timeline: [{ at: 3s, flood: zk1, connections: 0 }]', '0 }', 'connections: `0`'],
    ['timeline: [{ at: 3s, crash: zk1, afterWrites: 0 }]', '0 }', 'afterWrites: `0`'],
    ['timeline: [{ every: 3s, times: 0, crash: zk1 }]', '0, crash', 'times: `0`'],
    ['timeline: [{ at: 3s, backup: zk1, for: 3s }]', 'for', 'unknown key `for`'],
    ['timeline: [{ at: 3s, disconnect: [zk1, zk2], told: frist }]', 'frist', 'told: `frist`', 'first'],
    ['network: { bursts: { every: 1s, for: 2s } }', '2s', 'for: `2s`'],
    ['network: { bursts: { every: 0ms, for: 0ms } }', '0ms', 'every: `0ms`'],
    ['network: { bandwidth: 10 }', '10 }', 'bandwidth: `10`', '10MiB/s'],
    ['network: { latency: { bimodal: { fast: 1ms, slow: 2ms, slowShare: 2 } } }', '2 }', '`2`', '2%'],
    ['network: { latency: { bimodal: { fast: 1, slow: 2ms, slowShare: 2% } } }', '1, slow', '`1`', '1ms'],
    ['network: { latency: { recorded: [] } }', '[]', 'recorded'],
    ['clocks: { zk1: { ofset: 1s } }', 'ofset', 'unknown key', 'offset'],
    ['clients: { alice: { count: 0 } }', '0 }', 'count: `0`'],
    ['expect: [{ promise: atomicity, is: brocken }]', 'brocken', 'is: `brocken`', 'broken'],
    ['expect: [{ leadr: any }]', 'leadr', 'unknown key `leadr`', 'leader'],
    ['expect: [{ session: Exprd, client: alice }]', 'Exprd', '`Exprd`', 'Expired'],
    ['expect: [{ latency: writes, share: 99%, atMost: 100 }]', '100 }', 'atMost: `100`', '100ms'],
    ['expect: [{ latency: writs, atMost: 1s }]', 'writs', 'latency: `writs`', 'writes'],
    ['expect: [{ latency: writes, share: 99% }]', '{ latency', '`atMost`'],
    ['expect: [{ answers: ok, to: craete }]', 'craete', '`craete`', 'create'],
  ])('is refused at the place of the mistake: %s', (...[lines, at, message, suggestion]: BadInput) => {
    const problems = problemsOf(HEAD + lines).toSorted(
      (a, b) => Number(b.message.includes(message)) - Number(a.message.includes(message)),
    );
    expect(problems[0]).toMatchObject({ file: FILE, ...placeOf(HEAD + lines, at) });
    expect(problems[0]?.message).toContain(message);
    expect(problems[0]?.expected).not.toBe('');
    expect(problems[0]?.suggestion).toBe(suggestion);
  });

  it('is refused with the known keys if a key under `constants` is misspelled', () => {
    const [problem] = problemsOf(
      'name: a\ndescription: A.\nduration: 1s\nensemble: { servers: [zk1], constants: { comittedLog: 5 } }',
    );
    expect(problem?.expected).toMatch(/^one of .*`committedLog`/);
    expect(problem?.suggestion).toBe('committedLog');
  });

  it('is refused with a list of everything that is wrong or missing', () => {
    const problems = problemsOf('name: Bad Name\nensemble: { servers: [] }\n');
    expect(problems.map((problem) => problem.message)).toEqual([
      '`duration` is missing',
      'name: `Bad Name` is not valid here',
      'servers: the list is empty',
    ]);
  });

  it('is refused if it has both a zoo.cfg and a list of servers', () => {
    const text = HEAD.replace('servers:', 'config: zoo.cfg\n  servers:');
    expectOnlyProblem(text, 'servers', '`servers` does not go with `config`');
  });

  it('is refused at the right place even behind anchors and aliases', () => {
    const text = `${HEAD}clients:\n  alice: &a { does: [{ at: 1s, craete: /a }] }\n`;
    expectOnlyProblem(text, 'craete', 'unknown key', 'create');
  });
});

describe('a scenario with an unknown name', () => {
  it.each([
    ['timeline: [{ at: 3s, crash: zk9 }]', 'zk9', 'there is no server, client or role `zk9`', 'zk1'],
    ['timeline: [{ at: 3s, crash: 7 }]', '7 }', 'there is no server, client or role `7`'],
    ['timeline: [{ at: 3s, crash: leadr }]', 'leadr', 'there is no server, client or role `leadr`', 'leader'],
    ['timeline: [{ at: 3s, hold: [rest, [rest]] }]', '[rest]', '`rest` is on the other side already'],
    ['timeline: [{ at: 3s, hold: [all, rest] }]', '[all', '`all` leaves no server for `rest`'],
    ['timeline: [{ at: 3s, crash: rest }]', 'rest', '`rest` has a meaning only in a fault with sides'],
    ['clients: { bob: {} }\ntimeline: [{ at: 3s, wipe: bob }]', 'bob }]', '`bob` is a client'],
    ['timeline: [{ at: 3s, wipe: zk9 }]', 'zk9', 'there is no server or role `zk9`', 'zk1'],
    ['clients: { bob: {} }\ntimeline: [{ at: 3s, expire: zk1 }]', 'zk1 }', '`zk1` is a server'],
    [
      'clients: { bob: {} }\ntimeline: [{ at: 3s, expire: bobb }]',
      'bobb',
      'there is no client or role',
      'bob',
    ],
    [
      'clients: { bob: { count: 20 } }\ntimeline: [{ when: { event: crashed, on: bob }, pause: zk1 }]',
      'bob },',
      '`bob` stands for 20 clients',
      'bob-1',
    ],
    ['clocks: { zk9: { offset: 1s } }', 'zk9', 'there is no server `zk9`', 'zk1'],
    [
      'timeline: [{ at: 3s, pause: zk1, until: { event: comitted } }]',
      'comitted',
      'no event `comitted`',
      'committed',
    ],
    ['expect: [{ promise: atomicty, is: kept }]', 'atomicty', 'there is no promise `atomicty`', 'atomicity'],
    [
      'clients: { bob: {} }\ntimeline: [{ at: 3s, isolate: bobb }]',
      'bobb',
      'there is no server, client or role',
      'bob',
    ],
    [
      'timeline: [{ when: { event: comitted }, crash: leader }]',
      'comitted',
      'no event `comitted`',
      'committed',
    ],
    [
      'timeline: [{ when: { event: syncDecision, with: { mod: SNAP } }, crash: leader }]',
      'mod:',
      'syncDecision has no field `mod`',
      'mode',
    ],
    [
      'timeline: [{ when: { event: syncDecision, with: { mode: SNP } }, crash: leader }]',
      'SNP',
      '`SNP` does not occur there',
      'SNAP',
    ],
    [
      'timeline: [{ when: { event: elected, with: { leader: zk8 } }, crash: leader }]',
      'zk8',
      'no server `zk8`',
      'zk1',
    ],
    [
      'timeline: [{ when: { event: committed, with: { zxid: x } }, crash: leader }]',
      'x }',
      '`x` is no number',
    ],
    ['clients: { bob: { servers: [zk1, zk22] } }', 'zk22', 'there is no server `zk22`', 'zk2'],
    ['expect: [{ session: Expired, client: alcie }]', 'alcie', 'there is no client `alcie`'],
    [
      'clients: { alice: {} }\nexpect: [{ watch: any, client: alcie }]',
      'alcie',
      'no client `alcie`',
      'alice',
    ],
    ['expect: [{ leader: zk7 }]', 'zk7', 'there is no server `zk7`', 'zk1'],
    ['expect: [{ server: zk7, state: DOWN }]', 'zk7', 'there is no server `zk7`', 'zk1'],
    ['expect: [{ answers: NODEXISTS }]', 'NODEXISTS', '`NODEXISTS` is no kind of answer', 'NODEEXISTS'],
  ])('is refused with the nearest word: %s', (...[lines, at, message, suggestion]: BadInput) => {
    expectOnlyProblem(HEAD + lines, at, message, suggestion);
  });
});

describe('a word where a time may stand', () => {
  it.each([
    ['{ at: 3s, pause: zk1, until: nxt }', 'nxt', 'next', 'next'],
    ['{ when: { event: committed, since: previus }, pause: zk1 }', 'previus', 'previous', 'previous'],
    ['{ when: { event: committed, since: 5 }, pause: zk1 }', '5 }', 'a time such as 3s', '5s'],
  ] as const)('is corrected to the nearest word: %s', (entry, at, expected, suggestion) => {
    const text = `${HEAD}timeline: [{ at: 1s, heal: all }, ${entry}]`;
    expectOnlyProblem(text, at, 'is not valid here', suggestion);
    expect(problemsOf(text)[0]?.expected).toContain(expected);
  });
});

describe('a scenario that contradicts itself', () => {
  it.each([
    [
      'timeline: [{ at: 3s, crash: zk1 }, { at: 5s, crash: zk1 }]',
      'crash: zk1 }]',
      'zk1 is already down since 3s',
    ],
    [
      'timeline: [{ at: 5s, pause: zk1, for: 1s }, { at: 3s, crash: 1 }]',
      'pause',
      'zk1 is already down since 3s',
    ],
    [
      'timeline: [{ at: 3s, crash: zk1, restartAfter: 4s }, { at: 6s, slowDisk: zk1, fsync: 1s }]',
      'slowDisk',
      'zk1 is already down since 3s until 7s',
    ],
    ['timeline: [{ at: 3s, restart: zk1, onlyIfDown: true }]', 'restart', 'zk1 is not down at 3s'],
    ['timeline: [{ at: 20s, crash: zk1 }]', '20s, crash', '20s is after the end of the fault phase'],
    ['timeline: [{ crash: zk1 }]', '{ crash', 'this entry has no time'],
    ['captions: [{ say: Look! }]', '{ say', 'this caption has no time'],
    ['captions: [{ at: 20s, say: Look! }]', '20s, say', '20s is after the end of the fault phase'],
    [
      'captions: [{ at: 1s, when: { event: crashed }, say: Look! }]',
      'at: 1s',
      '`at` does not go with `when`',
    ],
    [
      'captions: [{ when: { event: crashed, on: leader }, say: Look! }]',
      'leader',
      'there is no server `leader`',
    ],
    [
      'timeline: [{ at: 1s, when: { event: committed }, crash: zk1 }]',
      'at: 1s',
      '`at` does not go with `when`',
    ],
    ['timeline: [{ at: 1s, after: 1s, crash: zk1 }]', 'after', '`after` does not go without `when`'],
    [
      'timeline: [{ at: 1s, heal: all }, { at: 2s, then: 1s, crash: zk1 }]',
      'at: 2s',
      '`at` does not go with `then`',
    ],
    ['timeline: [{ then: 1s, crash: zk1 }]', '1s, crash', 'there is no entry above this one'],
    [
      'timeline: [{ at: 1s, heal: all }, { then: 30s, heal: all }, { then: 1s, heal: all }]',
      '30s',
      "it can't come before 31s, after the end of the fault phase",
    ],
    [
      'timeline: [{ when: { event: committed, since: 19s }, after: 1s, heal: all }]',
      '{ event',
      "it can't come before 20s, after the end of the fault phase",
    ],
    [
      'timeline: [{ when: { event: committed, since: previous }, crash: zk1 }]',
      'previous',
      'there is no entry above this one',
    ],
    ['timeline: [{ every: 1s, pause: zk1, until: next }]', 'next', 'not until an event or another entry'],
    ['timeline: [{ at: 1s, crash: zk1, until: next }]', 'until', 'over as soon as it is injected'],
    ['timeline: [{ at: 1s, crash: zk1, lose: all }]', 'lose', 'loses nothing'],
    ['timeline: [{ at: 1s, pause: zk1, for: 0s }]', '0s }', 'ends at once'],
    ['timeline: [{ at: 1s, link: [zk1, zk2] }]', 'link', '`link` changes nothing'],
    [
      'timeline: [{ at: 1s, partition: [[zk1, zk2], [zk2, zk3]] }]',
      '[zk2, zk3]',
      'zk2 is in group 1 already',
    ],
    ['timeline: [{ at: 1s, partition: [minority with leader, leader] }]', 'leader] }', 'in group 1 already'],
    ['timeline: [{ at: 1s, partition: [all, zk1] }]', 'zk1] }', 'zk1 is in group 1 already'],
    ['timeline: [{ at: 3s, pause: zk1, until: 2s }]', '2s }', 'it ends before it begins'],
    ['timeline: [{ at: 3s, pause: zk1, for: 1s, until: 5s }]', 'until', '`until` does not go with `for`'],
    ['timeline: [{ at: 3s, backup: zk1, until: 5s }]', 'until', 'over as soon as it is injected'],
    ['timeline: [{ every: 0ms, pause: zk1 }]', '0ms', 'no time passes'],
    [
      'timeline: [{ every: 1s, at: 3s, pause: zk1 }]',
      'at: 3s',
      '`at` does not go with `every`',
      '{ every: 1s, from: 2s, pause: zk1 }',
    ],
    ['timeline: [{ every: 1s, from: 5s, until: 4s, pause: zk1 }]', '4s, pause', 'ends before it begins'],
    ['timeline: [{ every: 1s, from: 21s, pause: zk1 }]', '21s', 'after the end of the fault phase'],
    ['timeline: [{ every: 1s, pause: zk1, until: { event: committed } }]', '{ event', 'until a time'],
    ['timeline: [{ at: 1s, times: 2, pause: zk1 }]', 'times', '`times` does not go without `every`'],
    ['timeline: [{ at: 1s, flap: [zk1, zk2], down: 0s, up: 1s }]', '0s, up', 'down: `0s` is not valid here'],
    ['timeline: [{ at: 1s, flap: [zk1, zk2], down: 1s, up: 0s }]', '0s }', 'up: `0s` is not valid here'],
    ['timeline: [{ at: 1s, hold: [zk1, 1] }]', '1] }', 'it is the other end as well'],
    ['timeline: [{ at: 1s, disconnect: [leader, leader] }]', 'leader] }', 'it is the other end as well'],
    ['timeline: [{ at: 1s, slowDisk: zk1 }]', 'slowDisk', '`slowDisk` changes nothing'],
    ['timeline: [{ at: 1s, clock: zk1 }]', 'clock', '`clock` changes nothing'],
    ['timeline: [{ at: 1s, clock: zk1, step: 0s }]', 'clock', '`clock` changes nothing'],
    ['timeline: [{ at: 1s, copyData: zk1, source: zk1 }]', 'source', 'it is the same server'],
    [
      'timeline: [{ at: 1s, disconnect: [zk1, zk2], told: both, for: 1s }]',
      'for',
      'a reset cannot be taken back',
    ],
    [
      'timeline: [{ at: 1s, crash: zk1, afterEffects: 1, afterWrites: 1 }]',
      'afterWrites',
      'does not go with',
    ],
    ['timeline: [{ at: 1s, crash: zk1, forGood: true, restartAfter: 1s }]', 'restartAfter', 'for good'],
    [
      'timeline: [{ at: 1s, crash: zk1, forGood: true }, { at: 2s, restart: zk1 }]',
      'restart',
      'lost for good',
    ],
    ['timeline: [{ at: 1s, crash: zk1 }, { at: 2s, stallDisk: zk1 }]', 'stallDisk', 'already down since 1s'],
    [
      'timeline: [{ at: 1s, crash: zk1 }, { at: 2s, clock: zk1, step: 1s }]',
      'clock',
      'already down since 1s',
    ],
    [
      'clients: { a: {} }\ntimeline: [{ at: 1s, crash: a }, { at: 2s, pause: a }]',
      'pause',
      'a is already down',
    ],
    [
      'clients: { a: {} }\ntimeline: [{ at: 1s, restart: a, onlyIfDown: true }]',
      'restart',
      'a is not down at 1s',
    ],
    [
      'clients: { a: {} }\ntimeline: [{ at: 1s, crash: a, afterWrites: 2 }]',
      'afterWrites',
      'clients write to no disk',
    ],
    ['timeline: [{ at: 1s, release: [zk1, zk2] }]', 'release', 'there is no `hold` before it'],
    [
      'timeline: [{ at: 1s, release: [zk1, zk2] }, { at: 2s, hold: [zk1, zk2] }]',
      'release',
      'there is no `hold` before it',
    ],
    ['timeline: [{ at: 1s, restore: zk1 }]', 'restore', 'there is no `backup` before it'],
    ['timeline: [{ at: 1s, copyData: zk1, source: followers }]', 'followers', 'may be several servers'],
    ['timeline: [{ at: 1s, partition: [clients, rest, any client] }]', 'any client', 'in group 1 already'],
    ['clocks: { 1: { offset: 1s }, zk1: { offset: 2s } }', 'zk1: {', 'zk1 is named already'],
    ['clients: { a: { count: 2 }, a-2: {} }', 'a:', 'one of them is `a-2`'],
    ['settling: 5s\ncalm: 5s', 'calm', 'unknown key `calm`'],
    ['clients: { leader: {} }', 'leader', "can't be called `leader`"],
    ['clients: { zk1: {} }', 'zk1: {}', '`zk1` is a server already'],
    ['clients: { a: { servers: [zk1, 1] } }', '1] }', 'in the list already'],
    ['clients: { a: { start: 21s } }', '21s', 'after the end of the fault phase'],
    ['clients: { a: { session: 0s } }', '0s } }', 'whole milliseconds'],
    ['clients: { a: { does: [{ at: 21s, get: / }] } }', '21s', 'after the end of the fault phase'],
    ['clients: { a: { start: 2s, does: [{ at: 1s, get: / }] } }', '1s, get', 'before the client starts'],
    ['clients: { a: { does: [{ every: 0s, get: / }] } }', '0s, get', 'no time passes'],
    [
      'clients: { a: { does: [{ every: 1s, at: 1s, get: / }] } }',
      'at: 1s',
      '`at` does not go with `every`',
      '{ every: 1s, from: 1s, get: / }',
    ],
    [
      'clients: { a: { does: [{ every: 1s, backToBack: 1, get: / }] } }',
      'backToBack',
      'does not go with `every`',
    ],
    ['clients: { a: { does: [{ from: 1s, get: / }] } }', 'from', '`from` does not go'],
    [
      'clients: { a: { does: [{ every: 1s, from: 3s, until: 2s, get: / }] } }',
      '2s, get',
      'ends before it begins',
    ],
    ['clients: { a: { does: [{ create: / }] } }', '/ }', 'the root is always there'],
    ['clients: { a: { does: [{ create: /a/ }] } }', '/a/', 'ends in a slash', '/a'],
    ['clients: { a: { does: [{ get: /a/../b }] } }', '/a/..', 'has `.` or `..`'],
    ['clients: { a: { does: [{ get: "/a-{i}" }] } }', '"/a-{i}', '`{i}` stands for nothing'],
    ['clients: { a: { does: [{ create: /a, data: x, size: 1B }] } }', 'size', 'does not go with `data`'],
    ['clients: { a: { does: [{ create: /a, size: 65MiB }] } }', '65MiB', 'too long'],
    ['clients: { a: { juteMaxBuffer: 1KiB } }', '1KiB', 'not valid'],
    [
      'clients: { a: { library: kazoo, juteMaxBuffer: 4MiB } }',
      'juteMaxBuffer',
      'kazoo has no jute.maxbuffer',
    ],
    ['timeline: [{ at: 3s, crash: that process }]', 'that', '`that process` needs an event'],
    ['timeline: [{ when: { event: state, on: that process }, crash: zk1 }]', '{ event', 'needs an event'],
    [
      'timeline: [{ when: { event: answered, with: { err: NONOD } }, crash: zk1 }]',
      'NONOD',
      'there is no error',
      'NONODE',
    ],
    ['expect: [{ leader: any, from: 3s, until: 2s }]', '2s }', 'ends before it begins'],
    ['expect: [{ leader: any, times: 1, atLeast: 1 }]', 'times', '`times` does not go with'],
    ['expect: [{ leader: any, atLeast: 3, atMost: 2 }]', '2 }', 'below `atLeast`'],
    ['expect: [{ leader: any, atLeast: 0 }]', '0 }', 'always so'],
    ['expect: [{ latency: writes, share: 0%, atMost: 9ms }]', '0%', 'always so'],
    ['expect: [{ znode: /a, exists: false, data: x }]', 'exists', 'no contents'],
  ])('is refused: %s', (...[lines, at, message, suggestion]: BadInput) => {
    expectOnlyProblem(HEAD + lines, at, message, suggestion);
  });

  it.each([
    'timeline: [{ at: 3s, crash: zk1, restartAfter: 1s }, { at: 4s, crash: zk1 }]',
    'timeline: [{ at: 3s, crash: zk1 }, { at: 4s, restart: zk1 }, { at: 5s, crash: zk1 }]',
    'timeline: [{ at: 3s, crash: zk1 }, { at: 4s, restart: last struck }, { at: 5s, crash: zk1 }]',
    'timeline: [{ at: 3s, crash: leader }, { at: 4s, restart: zk1 }]',
    'timeline: [{ at: 3s, crash: zk1 }, { at: 4s, crash: zk1 }, { when: { event: crashed }, restart: zk1 }]',
    'timeline: [{ at: 1s, partition: [minority with leader, rest] }]',
    'timeline: [{ at: 1s, partition: [leader, zk1, [zk2, rest]] }]',
    'timeline: [{ at: 1s, link: [all, all], latency: 1ms }, { at: 2s, disconnect: [any server, any server] }]',
    'timeline: [{ at: 1s, failWrites: zk1, for: 1s }, { at: 3s, restart: zk1 }]',
    'timeline: [{ at: 1s, crash: zk1 }, { at: 2s, wipe: zk1 }, { at: 3s, restart: zk1 }]',
    'timeline: [{ at: 1s, crash: zk1, afterWrites: 3 }, { at: 2s, pause: zk1 }]',
    'timeline: [{ every: 1s, crash: zk1, restartAfter: 100ms }, { at: 2s, restart: zk1 }]',
    'timeline: [{ when: { event: committed }, release: [zk1, zk2] }, { at: 2s, hold: [zk1, zk2] }]',
    'timeline: [{ every: 1s, backup: zk1 }, { at: 5s, restore: zk1 }]',
    'timeline: [{ every: 5s, crash: leader, until: 15s }]',
    'generated: true\ntimeline: [{ at: 1s, restart: zk1 }, { at: 2s, restore: zk1 }, { at: 3s, hold: [zk1, 1] }]',
  ])('is accepted if only the run can tell: %s', (lines) => {
    expect(problemsOf(HEAD + lines)).toEqual([]);
  });

  it.each([
    ['latency: 1s', '1s', 'the network is too slow for clients to connect'],
    ['jitter: { uniform: [1s, 2s] }', '{ uniform', 'the network is too slow for clients to connect'],
    ['offset: 833ms', '833ms', 'the network is too slow for clients to connect'],
    ['loss: 100%', '100%', 'with so much loss, hardly any message arrives in time'],
  ])('is refused because its network never recovers: %s', (setting, at, message) => {
    const text = `${HEAD}network: { ${setting} }`;
    expectOnlyProblem(text, at, message);
    expect(problemsOf(text)[0]?.expected).toContain('use the fault `link`');
    expect(problemsOf(`${text}\ngenerated: true`)).toEqual([]);
  });

  it('may have a network on which clients can just connect', () => {
    expect(problemsOf(`${HEAD}network: { latency: 832ms, loss: 50% }`)).toEqual([]);
  });

  it.each([
    ['[zk1, zk1]', 'zk1]', 'there are two servers `zk1`'],
    ['[zk1, {name: zk2, id: 1}]', '{name', 'two servers with the number 1'],
    ['[{ name: h }, { name: h, quorumPort: 2889 }]', '{ name: h, q', 'two servers of `h` have the port 3888'],
    ['[zk1, leader, zk3]', 'leader', "a server can't be called `leader`"],
    ['[{name: zk1, role: observer}]', '[{name', 'observers without participants'],
    ['[{name: zk1, group: 1}, zk2, {name: zk3, group: 2}]', 'zk2', '`zk2` is not in a group'],
  ])('is refused because of its servers: %s', (...[servers, at, message, suggestion]: BadInput) => {
    expectOnlyProblem(HEAD.replace('[zk1, zk2, zk3]', servers), at, message, suggestion);
  });
});

describe('a value that is written in another way than it is meant', () => {
  const withData = (data: string): string =>
    `${HEAD}clients: { a: { does: [{ at: 2s, create: /a, data: ${data} }] } }\n`;

  it.each([
    ['0755', '0755'],
    ['1.10', '1.10'],
    ['true', 'true'],
    ['12', '12'],
  ])('keeps the spelling of the data %s', (written, text) => {
    const [activity] = planOf(withData(written)).clients[0]?.activities ?? [];
    expect(JSON.stringify(activity)).toContain(`"text":"${text}"`);
  });

  it('may come from a mapping above', () => {
    const does = '[&base { every: 1s, from: 2s, create: /a-, sequential: true }, { <<: *base, create: /b- }]';
    const text = `${HEAD}clients: { a: { does: ${does} } }\n`;
    expect(planOf(text).clients[0]?.activities).toHaveLength(2);
  });

  it('names the quotes as the cause where a number is due', () => {
    const text = HEAD.replace('servers: [zk1, zk2, zk3]', 'servers: [zk1, zk2, zk3]\n  initLimit: "10"');
    expect(problemsOf(text)[0]?.message).toBe('initLimit: the quotes make `10` a text, not a number');
  });
});

describe('a scenario with a zoo.cfg', () => {
  const CFG = `tickTime=2000
initLimit=10
syncLimit=5
clientPort=2181
dataDir=/zk
server.1=master01:2888:3888
server.2=slave01:2888:3888
server.3=slave02:2888:3888
`;
  const TEXT = `name: test
description: A test.
duration: 20s
ensemble:
  config: conf/zoo.cfg
  myid:
    master01: m1
    slave01: m2
    slave02: m3
`;
  const FILES = { 'conf/zoo.cfg': CFG, m1: '1\n', m2: '2\n', m3: '3\n' };

  const without = (path: string) =>
    Object.fromEntries(Object.entries(FILES).filter(([name]) => name !== path));

  it('has the ensemble of the zoo.cfg', () => {
    const { ensemble } = planOf(TEXT, FILES);
    expect(ensemble.servers.map((server) => server.host)).toEqual(['master01', 'slave01', 'slave02']);
    expect(ensemble).toMatchObject({ tickTime: 2000, initLimit: 10, syncLimit: 5, minSessionTimeout: 4000 });
  });

  it('is refused without the zoo.cfg', () => {
    const others = without('conf/zoo.cfg');
    expect(problemsOf(TEXT, others)).toMatchObject([
      {
        file: FILE,
        ...placeOf(TEXT, 'conf/'),
        message: expect.stringContaining("can't read the zoo.cfg") as string,
      },
    ]);
  });

  it('needs no myid files', () => {
    const text = TEXT.slice(0, TEXT.indexOf('  myid'));
    expect(planOf(text, FILES).ensemble).toEqual(planOf(TEXT, FILES).ensemble);
  });

  it('has servers that are called by their hosts with or without the domain', () => {
    const files = { 'conf/zoo.cfg': CFG.replaceAll(/(master01|slave0[12])/g, '$1.prod.example.com') };
    const text = `${TEXT.slice(0, TEXT.indexOf('  myid'))}timeline:
  - { at: 1s, crash: [master01, slave01.prod, slave02.prod.example.com] }
`;
    const { ensemble, timeline } = planOf(text, files);
    expect(ensemble.servers.map(({ host }) => host)).toEqual(['master01', 'slave01', 'slave02']);
    expect(timeline).toMatchObject([
      {
        fault: { target: [{ sid: 1 }, { sid: 2 }, { sid: 3 }] },
        text: 'crash: [master01, slave01, slave02]',
      },
    ]);
  });

  it.each([
    [
      ['zk.eu.example.com', 'zk.us.example.com', 'zk3.us.example.com'],
      ['zk.eu', 'zk.us', 'zk3'],
    ],
    [
      ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
      ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
    ],
    [
      ['leader.example.com', '1.example.com', 'zk'],
      ['leader.example', '1.example', 'zk'],
    ],
    [
      ['zk', 'zk.example.com', 'zk3'],
      ['zk', 'zk.example', 'zk3'],
    ],
  ])('calls the hosts %j %j', (hosts, names) => {
    const lines = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888\n`).join('');
    const files = { 'conf/zoo.cfg': CFG.replace(/server[^]*/, lines) };
    const { ensemble } = planOf(TEXT.slice(0, TEXT.indexOf('  myid')), files);
    expect(ensemble.servers.map(({ host }) => host)).toEqual(names);
  });

  it('has the servers of the dynamic configuration file, at its path or beside the zoo.cfg', () => {
    const [settings = '', servers = ''] = CFG.split(/(?=server)([^]*)/);
    const text = TEXT.slice(0, TEXT.indexOf('  myid'));
    const zooCfg = `${settings}dynamicConfigFile=/opt/zk/zoo.cfg.dynamic.100000000\n`;
    for (const path of ['/opt/zk/zoo.cfg.dynamic.100000000', 'conf/zoo.cfg.dynamic.100000000']) {
      const { ensemble } = planOf(text, { 'conf/zoo.cfg': zooCfg, [path]: servers });
      expect(ensemble.servers.map(({ host }) => host)).toEqual(['master01', 'slave01', 'slave02']);
      const wrong = { 'conf/zoo.cfg': zooCfg, [path]: 'server.1=master01\n' };
      expect(problemsOf(text, wrong)).toMatchObject([{ file: path, line: 1, column: 18 }]);
    }
    expect(problemsOf(text, { 'conf/zoo.cfg': zooCfg })).toMatchObject([
      {
        file: 'conf/zoo.cfg',
        line: 6,
        expected: expect.stringContaining('a copy beside this file') as string,
      },
    ]);
  });

  it('is refused if a server has no myid file, or if a host does not exist', () => {
    const text = TEXT.replace('slave02: m3', 'slave2: m3');
    expect(problemsOf(text, FILES)).toMatchObject([
      { ...placeOf(text, 'myid'), message: 'myid file is missing for slave02 (server.3)' },
      { ...placeOf(text, 'slave2'), suggestion: 'slave02' },
    ]);
  });

  it('is refused if a myid file does not exist', () => {
    const others = without('m2');
    expect(problemsOf(TEXT, others)).toMatchObject([
      {
        file: FILE,
        ...placeOf(TEXT, 'm2'),
        message: expect.stringContaining('no such file') as string,
        expected: 'a file that says 2',
      },
    ]);
  });

  it.each([
    ['3\n', 'myid of slave01 is 3, but the zoo.cfg has it as server.2', '2'],
    ['two\n', 'serverid `two` is not a number', undefined],
    ['2 \n', 'serverid `2 ` has a blank around it, which ZooKeeper does not trim', '2'],
    ['8\n', 'server 8 is not in the zoo.cfg', undefined],
    ['', 'the first line of the myid file is empty', undefined],
  ])('is refused if a myid file contains %j', (content, message, suggestion) => {
    const problems = problemsOf(TEXT, { ...FILES, m2: content });
    expect(problems).toHaveLength(1);
    expect(problems[0]).toMatchObject({ file: 'm2', line: 1, column: 1, message });
    expect(problems[0]?.expected).toContain('2');
    expect(problems[0]?.suggestion).toBe(suggestion);
  });

  it.each([
    ['server.2=slave01:2888:3888', 'server.2=slave01', 7, 17, 'no quorum port and no election port'],
    ['server.2=slave01:2888:3888', 'server.2=slave01:2888', 7, 22, 'no election port'],
    ['server.2=slave01:2888:3888', 'server.2=!!', 7, 12, 'no quorum port'],
    ['initLimit=10\n', '', 1, 1, 'initLimit is not set'],
  ])(
    'is refused at a place in the zoo.cfg after the change %s → %j',
    (line, replacement, row, column, message) => {
      const problems = problemsOf(TEXT, { ...FILES, 'conf/zoo.cfg': CFG.replace(line, replacement) });
      expect(problems).toHaveLength(1);
      expect(problems[0]).toMatchObject({ file: 'conf/zoo.cfg', line: row, column });
      expect(problems[0]?.message).toContain(message);
      expect(problems[0]?.expected).not.toBe('');
    },
  );

  it('has the warnings of the zoo.cfg', () => {
    const cfg = `${CFG}tickTme=1000\n`;
    const result = loadText(FILE, TEXT, memoryFiles({ ...FILES, 'conf/zoo.cfg': cfg }));
    expect(result).toMatchObject({
      ok: true,
      warnings: [{ file: 'conf/zoo.cfg', line: 9, suggestion: 'tickTime' }],
    });
  });

  it('needs host:quorumPort for servers that share a host', () => {
    const cfg = CFG.replace(
      /server[^]*/,
      'server.1=h:2881:3881;2181\nserver.2=h:2882:3882;2182\nserver.3=k:2883:3883;2183\n',
    );
    const files = { ...FILES, 'conf/zoo.cfg': cfg };
    const text = TEXT.replace('master01', 'h').replace('slave01', '"h:2882"').replace('slave02', 'k');
    expect(problemsOf(text, files)).toMatchObject([
      { ...placeOf(text, 'myid'), message: 'myid file is missing for h (server.1)' },
      { ...placeOf(text, 'h: m1'), message: 'several servers are on `h`' },
    ]);
    const right = text.replace('h: m1', 'h:2881: m1');
    expect(
      planOf(`${right}timeline: [{ at: 1s, crash: "h:2881" }, { at: 2s, crash: 2 }]`, files).timeline,
    ).toMatchObject([
      { fault: { target: [{ kind: 'server', sid: 1 }] } },
      { fault: { target: [{ kind: 'server', sid: 2 }] } },
    ]);
  });
});

describe('any text', () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom(
      ...HEAD.split('\n'),
      'clients: { a: { does: [{ at: 1s, get: / }] } }',
      'timeline:',
      '  - { at: 3s, crash: leader }',
      'expect: [{ leader: any }]',
      'ensemble: *x',
      'x: &x [*x]',
      '? {a: b}',
      '- !!binary x',
      '__proto__: { a: 1 }',
    ),
  );

  it('gives a plan or problems with a place, but never an exception', async () => {
    await fc.assert(
      fc.property(fc.array(piece), (lines) => {
        const result = loadText(FILE, lines.join('\n'), memoryFiles({}));
        for (const { line, column } of result.ok ? [] : result.problems) {
          expect(line).toBeGreaterThan(0);
          expect(column).toBeGreaterThan(0);
        }
      }),
    );
  });
});

describe('a trigger that waits for a misspelled type', () => {
  it.each([
    ['delivered', 'packet: PROPSAL', 'PROPOSAL'],
    ['applied', 'txn: setDta', 'setData'],
    ['invoked', 'body: getChildrn', 'getChildren'],
  ])('is loaded with a warning: %s with %s', (event, field, suggestion) => {
    const text = `${HEAD}timeline: [{ when: { event: ${event}, with: { ${field} } }, crash: leader }]`;
    expect(loadText(FILE, text)).toMatchObject({ ok: true, warnings: [{ suggestion }] });
  });
});

it('a trigger waits for an error by its name or its code', () => {
  const triggerFor = (err: string) =>
    planOf(`${HEAD}timeline: [{ when: { event: answered, with: { err: ${err} } }, crash: leader }]`)
      .timeline[0]?.trigger;
  expect([triggerFor('NONODE'), triggerFor('-101')]).toMatchObject([
    { fields: { err: -101 } },
    { fields: { err: -101 } },
  ]);
});

it.each([
  ['alone', '[{ at: 5s, crash: leader }]', '', 1],
  ['without faults', '[]', '', 0],
  ['beside a limit on unknown answers', '[{ at: 5s, crash: leader }]', '{ answers: unknown, atMost: 3 }', 0],
  ['beside a limit on outages', '[{ at: 5s, crash: leader }]', '{ outage: { atMost: 5s } }', 0],
])(
  'a limit on failed answers %s gets a warning only if it can hide an outage',
  (_, timeline, other, count) => {
    const clients = 'clients: { app: { does: [{ every: 1s, set: / }] } }';
    const text = `${HEAD}${clients}\ntimeline: ${timeline}\nexpect: [{ answers: failed, times: 0 }, ${other}]`;
    const { ok, warnings = [] } = loadText(FILE, text);
    const found = warnings.filter(({ message }) => message.includes('loses its connection'));
    expect([ok, found.length]).toEqual([true, count]);
  },
);
