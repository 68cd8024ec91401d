/** The workarounds of defects, as faults that an operator adds to their scenarios. */
import { readFileSync } from 'node:fs';
import { libraryPath } from '../../../scenarios/format/library.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { planOf } from './scenario-text.ts';

type WayOut = readonly [issue: string, what: string, release: string, step: string];

export const WAYS_OUT: readonly WayOut[] = [
  ...['3.4.13', '3.9.6'].flatMap((release): readonly WayOut[] => [
    ['ZABSIM-49', 'stopping the server whose disk hangs', release, 'crash: zk2'],
    ['ZABSIM-50', 'stopping the server that is elected', release, 'crash: zk5'],
    ['ZABSIM-51', 'repairing the link', release, 'heal: all'],
  ]),
  ['ZABSIM-51', 'restarting the leader', '3.9.6', 'restart: zk3'],
];

/**
 * The scenario of the defect, in which an operator acts at 8 s. A client of zk1 must get no answer before that, and has
 * to get one in the end. The step takes the place of `healOnly`, which would leave out a restart of a healthy server.
 */
export function withWayOut([issue, , release, step]: WayOut): RunPlan {
  const text = readFileSync(libraryPath(`history/${issue}`), 'utf8')
    .replace(/at: 3s, healOnly: .*/, `at: 8s, ${step} }`)
    .replace('clients:', 'clients:\n  probe: { servers: [zk1], start: 4s, does: [{ every: 1s, set: / }] }')
    .replace(/^duration: .*/m, 'duration: 60s');
  const expected = `expect:
  - { answers: ok, client: probe, until: 8s, times: 0 }
  - { answers: ok, client: probe, from: 55s }
`;
  return { ...planOf(text + expected), release };
}

/**
 * The scenario of ZABSIM-55, in which an operator brings back the followers after their exit, one at a time. All
 * servers have to end with the write that was committed, and without the one that was not.
 */
export function afterLateProposal(step: 'wipe' | 'crash', release: string): RunPlan {
  const text = readFileSync(libraryPath('history/ZABSIM-55'), 'utf8').replace(
    /^duration: .*/m,
    `  - { at: 14s, ${step}: zk1, restartAfter: 0s }
  - { at: 18s, ${step}: zk2, restartAfter: 0s }
duration: 22s
expect:
  - { server: zk1, state: DOWN, at: 13900ms }
  - { server: zk1, state: FOLLOWING, at: 21s }
  - { server: zk2, state: FOLLOWING, at: 21s }
  - { znode: /after, at: 21s }
  - { znode: /stale, exists: false, at: 21s }`,
  );
  return { ...planOf(text), release };
}

/** The scenario of ZABSIM-57, in which the late write has this version. The newer write has to stay. */
export function withLateWrite(version: number, release: string): RunPlan {
  const text = readFileSync(libraryPath('history/ZABSIM-57'), 'utf8').replace(
    'data: old',
    `$&, version: ${version}`,
  );
  return { ...planOf(`${text}expect:\n  - { znode: /price, data: new }\n`), release };
}

/**
 * The scenario of ZOOKEEPER-5094, in which an operator restarts zk1 with or without its data. A client of zk1 must not
 * find the txn of the gap before that, and has to find it afterwards.
 */
export function afterInterruptedTrunc(step: 'wipe' | 'crash', release: string): RunPlan {
  const reader = (name: string, start: string): string =>
    `\n  ${name}: { servers: [zk1], start: ${start}, does: [{ at: ${start}, get: /a }] }`;
  const text = readFileSync(libraryPath('history/ZOOKEEPER-5094'), 'utf8')
    .replace('clients:', `clients:${reader('early', '10s')}${reader('late', '14s')}`)
    .replace(/^duration: .*/m, `  - { at: 12s, ${step}: zk1, restartAfter: 100ms }\nduration: 16s`);
  const expected = `expect:
  - { answers: ok, client: early, until: 12s, times: 0 }
  - { answers: ok, client: late }
`;
  return { ...planOf(text + expected), release };
}
