import { execFileSync } from 'node:child_process';
import type { Profiler } from 'node:inspector';
import { describe, expect, it } from 'vitest';
import { loadText } from '../../../scenarios/format/loader.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import { type Branch, branchesOf, counterOf } from './branches.ts';
import { protocolBranches } from './files.ts';
import { Pairs } from './pairs.ts';
import { entriesWithout, pairsOf, readReasons, type Reason, reasonOf, textOf } from './reasons.ts';
import { ALL_PAIRS, branchTable, disagreements } from './report.ts';

/** In a process of its own, because V8 discards all optimized code when it begins to count. */
function measured(source: string): readonly Branch[] {
  const program = `
    const session = new (require('node:inspector').Session)();
    session.connect();
    session.post('Profiler.enable');
    session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
    const script = new (require('node:vm').Script)(${JSON.stringify(source)}, { filename: 'measured.js' });
    script.runInNewContext();
    session.post('Profiler.takePreciseCoverage', (_, { result }) =>
      console.log(JSON.stringify(result.find(({ url }) => url === 'measured.js').functions)));`;
  const output = execFileSync(process.execPath, ['-e', program], { encoding: 'utf8' });
  return branchesOf(source, counterOf(JSON.parse(output) as Profiler.FunctionCoverage[], source.length));
}

const BRANCHES = measured(`
  function sign(n, release) {
    if (n === 0) return 0;
    if (release.emptyCommittedLogMeansSnap && n > 5) return n > 9 ? 9 : 5;
    if (n !== undefined) n = n + 0;
    return n < 0 ? -1 : 1;
  }
  function unused(n) { return n ?? 1; }
  for (const n of [0, 1, 2]) sign(n, {});`);

describe('The branches of a file', () => {
  it('include the outcomes that have no code, and those in functions that are never called', () => {
    expect(Object.fromEntries(BRANCHES.map((branch) => [textOf(branch), branch.times]))).toMatchObject({
      'sign: n === 0 → true': 1,
      'sign: n === 0 → false': 2,
      'sign: n !== undefined → true': 2,
      'sign: n !== undefined → false': 0,
      'sign: n < 0 → true': 0,
      'sign: n < 0 → false': 2,
      'unused: n → absent': 0,
      'unused: n → present': 0,
    });
  });

  it('belong to an older release if their condition, or one around them, asks for its behaviour', () => {
    const old = BRANCHES.filter(
      (one) => one.times === 0 && reasonOf([], 'a.ts', one)?.kind === 'old release',
    );
    expect(old.map(textOf)).toEqual([
      'sign: release.emptyCommittedLogMeansSnap && n > 5 → true',
      'sign: release.emptyCommittedLogMeansSnap → true',
      'sign: n > 9 → true',
      'sign: n > 9 → false',
    ]);
  });
});

describe('The report of a reach', () => {
  const guard: Reason = {
    kind: 'guard',
    why: '',
    branches: { 'leader/a.ts': ['unused', 'sign: n === → true', 'sign: n !== → false'] },
  };
  const reach = {
    branches: BRANCHES.map((branch) => ({ ...branch, file: 'leader/a.ts', sourceLine: branch.line })),
    pairs: new Map(ALL_PAIRS.slice(1).map((pair) => [pair, 2])),
    reasons: [guard],
  };

  it('gives the share with and without older releases, and counts the reasons', () => {
    const cells = branchTable(reach)
      .find((line) => line.startsWith('| leader'))
      ?.split(/ *\| */);
    expect(cells?.slice(1, -1)).toEqual(['leader', '14', '42.9 %', '60.0 %', '1', '4', '3', '0', '0', '1']);
  });

  it('lists what was missed without a reason, and reasons for what was reached', () => {
    expect(disagreements(reach).map(({ lines }) => lines)).toEqual([
      ['leader/a.ts:5  sign: n < 0 → true'],
      ['create × start'],
      ['leader/a.ts: sign: n === → true'],
    ]);
  });
});

describe('The list of reasons', () => {
  const reasons = readReasons('test/tools/reach/reasons.yaml');

  it('names only branches and pairs that exist', () => {
    const files = [...new Set(reasons.flatMap(({ branches }) => Object.keys(branches)))];
    expect(entriesWithout(reasons, protocolBranches('.', [], files))).toEqual([]);
    expect(reasons.flatMap(pairsOf).filter((pair) => !ALL_PAIRS.includes(pair))).toEqual([]);
  });
});

describe('The pairs of a run', () => {
  const loaded = loadText(
    'pairs.yaml',
    `name: pairs
description: Requests and faults in several phases.
ensemble: { servers: [zk1, zk2, zk3] }
clients:
  alice:
    servers: [zk3]
    does: [{ at: 4s, create: /a }, { at: 4s, set: /a }, { at: 4s, delete: /a/x }, { at: 5s, get: /a }]
timeline:
  - { when: { event: roundStarted, on: zk1 }, pause: zk1, for: 10ms }
  - { at: 6s, stallDisk: zk1, for: 10ms }
duration: 7s`,
  );
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const pairs = new Pairs();
  new JudgedRun(loaded.plan, '1', { sinks: [pairs] }).runToEnd();

  it.each([
    ['pause × election', true],
    ['stallDisk × election', false],
    ['stallDisk × broadcast', true],
    ['setData × write to the znode', true],
    ['delete × write to its parent', true],
    ['delete × write to the znode', false],
    ['getData × write to the znode', false],
    ['create × upgrade of a session', false],
  ])('have %s: %s', (pair, isMet) => {
    expect(pairs.met.has(pair)).toBe(isMet);
  });
});
