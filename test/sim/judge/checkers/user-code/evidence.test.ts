import { expect, it } from 'vitest';
import { ErrorCode } from '../../../../../protocol/errors.ts';
import { sessionId } from '../../../../../protocol/ids.ts';
import { makeZxid } from '../../../../../protocol/zxid.ts';
import {
  ALICE,
  BOB,
  createRequest,
  createTxn,
  EPHEMERAL,
  getDataRequest,
} from '../../../../support/sim/trace-builder.ts';
import { libraryDefect } from '../../../../../sim/model/catalogues/curator-defects.ts';
import { APP, CodeTrace, type Steps } from './code-trace.ts';

const throws =
  (error: string): Steps =>
  (t) =>
    t.emit(BOB, { type: 'codeEnded', error });
const token = { type: 'tokenUsed', resource: 'r', token: 1 } as const;

it.each<[string, object, Steps]>([
  ['mutual-exclusion', { parties: [ALICE, BOB] }, (t) => t.enter(ALICE).enter(BOB)],
  ['rising-tokens', { parties: [BOB, ALICE] }, (t) => t.emit(ALICE, token).emit(BOB, token)],
  [
    'deadlines-met',
    { parties: [BOB] },
    (t) => t.emit(BOB, { type: 'expected', name: 'x', withinMs: 0 }).settle(),
  ],
  ['code-survives', { parties: [BOB] }, throws('no')],
  [
    'each',
    { parties: [BOB], paths: ['/a'] },
    (t) => t.emit(BOB, { type: 'contradicted', check: 'each', because: 'no /a' }),
  ],
  ['last', { paths: ['/a'] }, (t) => t.emit(0, { type: 'endChecked', check: 'last', because: 'no /a' })],
])('the evidence of %s shows the events of %j', (name, scope, steps) => {
  const trace = new CodeTrace({ ownChecks: ['each'], endChecks: [{ check: 'last' }] }).with(steps);
  expect(trace.checker(name).contradictions[0]?.scope).toMatchObject(scope);
});

it('the evidence of an overlap has the end of a pause, and no expiry before the entry', () => {
  const trace = new CodeTrace().emit(1, { type: 'sessionExpired', sessionId: sessionId('0x1'), timeOut: 1 });
  const evidence = trace
    .enter(ALICE)
    .atOnce()
    .pause(ALICE)
    .resume(ALICE)
    .enter(BOB)
    .evidence('mutual-exclusion');
  expect(evidence).toMatch(/was paused at [\d.]+ s, until \d/);
  expect(evidence).not.toContain('ended the session');
});

it('only the first failure tells the running code whom it accuses, and has one hint', () => {
  const accused: unknown[] = [];
  const trace = new CodeTrace(
    {},
    { hints: () => ['hint 1', 'hint 2'], onBroken: (_, clients) => accused.push(clients) },
  );
  const evidence = trace.with(throws('a')).with(throws('b')).evidence('code-survives');
  expect([accused, evidence.match(/hint \d/g)]).toEqual([[['bob']], ['hint 1']]);
});

it.each([
  [['curator/null-path', 'curator/early-leave'], 'curator/null-path', 'error 1'],
  [['curator/null-path', undefined], undefined, 'error 2'],
  [[undefined, 'curator/null-path'], undefined, 'error 1'],
  [[undefined, undefined], undefined, 'error 1'],
] as const)('failures with the known defects %j count as %s', (ids, expected, shown) => {
  const defects = ids.map((id) => id && libraryDefect(id));
  const trace = new CodeTrace({}, { defectBehind: () => defects.shift() });
  expect(trace.with(throws('error 1')).with(throws('error 2')).evidence('code-survives')).toContain(shown);
  expect(trace.checker('code-survives').libraryDefect?.id).toBe(expected);
});

it('the signs of a defect get the committed children, oldest first', () => {
  const seen: unknown[] = [];
  const trace = new CodeTrace(
    {},
    {
      defectBehind: (_, { childrenOf, isCommitted }) =>
        void seen.push(childrenOf('/q'), childrenOf(''), isCommitted(makeZxid(1, 1))),
    },
  );
  for (const [index, path] of ['/q', '/q/a', '/q/b', '/q/c'].entries())
    trace.does(APP, createTxn(path, index));
  for (const path of ['/q/a', '/q/c']) trace.does(APP, { type: 'delete', path });
  trace.does(APP, createTxn('/q/a', 4)).with(throws('no'));
  expect(seen).toEqual([['/q/b', '/q/a'], expect.arrayContaining(['/zookeeper', '/q']), true]);
});

const reads: Steps = (t) => t.asks(ALICE, getDataRequest('/a'));
const polls: Steps = (t) => t.with(reads).with(reads).with(reads);
const refused: Steps = (t) =>
  t.ask(ALICE, sessionId('0x1'), createRequest('/a', EPHEMERAL), makeZxid(1, 1), {
    err: ErrorCode.NODEEXISTS,
  });
const watches: Steps = (t) => t.asks(ALICE, { op: 'getChildren', path: '/', watch: true });
const rests =
  (rest: 'awaits' | 'listens'): Steps =>
  (t) =>
    t.emit(ALICE, { type: 'rested', rest });

it.each<[string, string | undefined, Steps]>([
  ['an open request', 'the answer to getData /a', (t) => t.invoke(ALICE, getDataRequest('/a'))],
  ['three reads', '3 polls of /a', polls],
  ['three refused creates', '3 polls of /a', (t) => t.with(refused).with(refused).with(refused)],
  ['two reads', undefined, (t) => t.with(reads).with(reads)],
  ['old reads', undefined, (t) => t.with(polls).wait(10)],
  ['reads in a section', undefined, (t) => t.enter(ALICE).with(polls)],
  ['reads before it has left', undefined, (t) => t.enter(ALICE).with(polls).leave(ALICE)],
  ['a watch', 'its watch on the children of /', watches],
  ['an older watch', undefined, (t) => t.with(watches).with(reads)],
  [
    'an older watch that it awaits',
    'its watch on the children of /',
    (t) => t.with(watches).with(reads).with(rests('awaits')),
  ],
  ['only listeners', 'events, with no watch set', (t) => t.with(polls).with(rests('listens'))],
  ['only a Promise', 'a promise of its own, with no watch set', rests('awaits')],
])('a client with %s waits for: %s', (_, expected, steps) => {
  const { waiting } = new CodeTrace().with(steps).settle().suite;
  const wait = waiting?.find(({ client }) => client === 'alice');
  expect(wait?.polls === undefined ? wait?.for : `${wait.polls} polls of ${wait.for}`).toBe(expected);
});
