/** One story, and a table of cases for each kind of expectation. Simulated and real servers are held to them. */
import type { ExpectationKind } from '../../../sim/model/expectations/catalogue.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { RunResult } from '../../../sim/model/trace/result.ts';
import { planOf } from '../scenarios/scenario-text.ts';
import { shown } from './expectations.ts';

/** The observer zk4 is cut off, and serves old data to bob until it notices that. The session of carol expires. */
const STORY = `
ensemble: { servers: 3, observers: 1, tickTime: 500ms }
clients:
  alice:
    servers: [zk2, zk3]
    does:
      - { at: 3s, create: /app, data: red }
      - { at: 3100ms, create: /app/a }
      - { at: 3200ms, create: /job-, sequential: true }
      - { at: 4s, children: /app, watch: true }
      - { at: 5200ms, set: /app, data: blue }
      - { every: 1s, from: 6s, times: 3, get: /app }
      - { at: 11s, multiRead: [{ get: /none }, { children: /app }] }
  bob: { servers: [zk4], session: 10s, does: [{ at: 4s, get: /app }, { at: 5500ms, get: /app }, { at: 9s, get: /app }] }
  carol: { servers: [zk2, zk3], session: 3s, does: [{ at: 3500ms, create: /app/c, ephemeral: true }] }
timeline:
  - { at: 5s, partition: [[zk4], [zk1, zk2, zk3]] }
  - { at: 6s, crash: carol }
  - { at: 10s, crash: zk4 }
duration: 12s`;

/** The entry, and the beginning of its mark and its words. */
type Case = readonly [entry: string, decision: string];

const BEFORE_FAULT = '! it was met only before the first fault';

export const CASES: Readonly<Record<ExpectationKind, readonly Case[]>> = {
  leader: [
    ['leader: any, until: 9s', BEFORE_FAULT],
    ['leader: any, until: 5s', '✔ once'],
    ['leader: any, times: 1', '✔ once'],
    ['leader: any, from: 5s', '✘ never'],
  ],
  event: [
    ['event: established', BEFORE_FAULT],
    ['event: crashed, on: zk4', '✔ once'],
    ['event: crashed, on: zk1', '✘ never'],
  ],
  answers: [
    ['answers: ok, to: create', '✔ 4 times'],
    ['answers: NODEEXISTS', '✘ never'],
  ],
  watch: [
    ['watch: NodeChildrenChanged, path: /app', '✔ once'],
    ['watch: NodeDeleted', '✘ never'],
  ],
  session: [
    ['session: SyncConnected, client: bob', BEFORE_FAULT],
    ['session: Expired, client: carol', '✔ once'],
    ['session: Expired, client: alice', '✘ never'],
  ],
  latency: [
    ['latency: writes, atMost: 200m', '! no reply can miss a limit of 12,000,000 ms in a scenario of 12.0 s'],
    ['latency: writes, atMost: 11s', '✔ the slowest of 5'],
    ['latency: writes, atMost: 1us', '✘ 5 of 5 took longer'],
  ],
  znode: [
    ['znode: /app/c, at: 6500ms', '✔ checked on 4 servers'],
    ['znode: /app/c, at: 11s', '✘ it does not exist'],
    ['znode: /app/c, exists: false, at: 11s', '✔ checked on 3 servers, after 1 attempt'],
    ['znode: /app/c, exists: false, at: 3s', '! no client tried to create it before that time'],
    ['znode: /app, at: 0s', '! no server served at that time'],
    ['znode: /app, data: blue, at: 6s', '✘ zk4: it holds "red"'],
    ['znode: /app, data: blue, at: 9900ms', '✔ checked on 3 servers'],
    ['znode: /app, data: red, on: zk4, at: 6s', '✔ checked on 1 server'],
    ['znode: /app, on: zk4, at: 11s', '! the server did not serve at that time'],
    ['znode: /app, data: blue, on: zk4', '! that came about only when Zabsim healed'],
    ['znode: /app, children: [c, a], at: 4s', '✔ checked on 4 servers'],
    ['znode: /app, children: [a], at: 4s', '✘ it has 2 children, with c'],
    ['znode: /app, children: [c]', '✘ it has 1 child, with a, without c'],
    ['znode: /app/a, children: []', '! no client tried to create a child'],
    ['znode: /app/c, owner: carol, at: 4s', '✔ checked on 4 servers'],
    ['znode: /app/c, owner: alice, at: 4s', '✘ it belongs to carol'],
    ['znode: /app, owner: alice', '✘ it is not ephemeral'],
    ['znode: /job-, exists: false', '! a sequential create appends ten digits'],
    ['znode: /job-, on: zk1', '✘ zk1: it does not exist; a sequential create appends ten digits'],
  ],
  read: [
    ['read: /app, data: blue, client: alice', '✔ 3 times, the last at 8.0 s'],
    ['read: /app, data: blue, from: 5300ms', '✘ at 5.5 s, bob got "red"; 1 of 4 replies differed'],
    ['read: /app, data: red, client: bob', '✔ 2 times, the last at 5.5 s; 1 read got no reply'],
    ['read: /app, data: red, until: 6s', '✔ 2 times'],
    ['read: /app, data: red, at: 5500ms', '✔ once, at 5.5 s'],
    ['read: /app, data: red, at: 5501ms', '✘ at 6.0 s, alice got "blue"'],
    ['read: /app, data: red, at: 9s', '! no such read got a reply'],
    ['read: /app, data: blue, client: alice, until: 1m', '! the scenario ends before its time does'],
    ['read: /app, data: red, client: carol', '! there was no such read; let carol do `get: /app`'],
    ['read: /app, children: [a, c], at: 4s', '✔ once'],
    ['read: /app, children: [a, c], until: 9s', '! no reply came after the first fault'],
    ['read: /app, children: 2', '✘ at 11.0 s, alice got 1 child'],
    ["read: /none, data: ''", '✘ at 11.0 s, alice got NONODE'],
  ],
  state: [
    ['server: zk4, state: OBSERVING, at: 4s', '✔ it was OBSERVING'],
    ['server: zk4, state: DOWN, at: 9999ms', '✘ it was LOOKING'],
    ['server: zk4, state: DOWN, at: 10s', '✔ it was DOWN'],
    ['server: zk4, state: DOWN, at: 12s', '✔ it was DOWN'],
    ['server: zk4, state: DOWN', '✘ it is OBSERVING, since Zabsim has healed'],
  ],
  promise: [
    ['promise: servers-equal, is: kept', '✔'],
    ['promise: servers-equal, is: broken', '✘ it is kept'],
  ],
  live: [
    ['live: true', '✔ a write was answered'],
    ['live: false', '✘ a write was answered'],
  ],
  splitBrain: [
    ['splitBrain: false', '✔ there was none'],
    ['splitBrain: true', '✘ there was none'],
  ],
  outage: [
    ['outage: { atMost: 1s }', '✔ there was no outage'],
    ['outage: { atMost: 1s }, client: bob', '✘ it was without writes'],
  ],
  staleness: [
    ['staleness: { atMost: 1s }', "✔ at 5.5 s, bob's read of /app was 2"],
    ['staleness: { atMost: 200ms }', "✘ at 5.5 s, bob's read of /app was 2"],
    ['staleness: { atMost: 200ms }, client: alice', '✔ none of 6 reads was stale'],
    ['staleness: { atMost: 200ms }, until: 5s', '✔ none of 2 reads was stale'],
    ['staleness: { atMost: 1s }, client: bob', '! no read came more than 1s after another'],
    ['staleness: { atMost: 1s }, path: /none', '! no read came more than 1s after another'],
    ['staleness: { atMost: 1s }, client: carol', '! no such `get`, `exists` or `children` got a reply'],
    ['staleness: { atMost: 1s }, until: 1m', '! the scenario ends before its time does'],
  ],
};

const ALL_CASES = Object.values(CASES).flat();

export const storyWith = (entries = ALL_CASES.map(([entry]) => entry)): RunPlan =>
  planOf(`${STORY}\nexpect: [${entries.map((entry) => `{ ${entry} }`).join()}]`);

/** The cases that a run of the story with all of them contradicts, each with what it gave. */
export function wrongCasesIn({ outcomes }: RunResult): readonly string[] {
  const decisions = outcomes.filter(({ kind }) => kind === 'expectation').map(shown);
  return ALL_CASES.flatMap(([entry, start], index) =>
    decisions[index]?.startsWith(start) === true ? [] : [`{ ${entry} } gave ${decisions[index]}`],
  );
}
