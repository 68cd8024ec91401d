/** Correct and broken versions of the programs that people test, and generated faults for them. */
import * as fc from 'fast-check';
import { type ClientFunction, constants } from '../../../../reports/api/index.ts';
import { loadText } from '../../../../scenarios/format/loader.ts';
import type { SimulatedContext } from '../../../../sim/user-code/context.ts';
import { simulateOnce } from '../../../support/reports/simulate-once.ts';
import { planOf } from '../plans.ts';
import { codeOf, type Program, type Session, SESSION_MS, type Way, WAYS } from './ways.ts';

export const OVERLAP_MS = 2000;
const WORK_MS = 10_000;
const { ZOO_EPHEMERAL, ZOO_EPHEMERAL_SEQUENTIAL, ZNODEEXISTS, ZBADVERSION } = constants;

/** A supervisor restarts the process, which is the simplest correct reaction to any error. */
const giveUp = (): never => process.exit(1);

/** Resolves to false for the one expected error. */
const succeeds = (request: Promise<unknown>, expected: number): Promise<boolean> =>
  request.then(
    () => true,
    (error: unknown) => codeOf(error) !== expected && giveUp(),
  );

/** Joins the queue of a lock, and returns its znode once that's the first. */
async function acquire(session: Session, { sleep }: SimulatedContext): Promise<string> {
  const own = await session.create('/q/n-', ZOO_EPHEMERAL_SEQUENTIAL);
  while (`/q/${(await session.children('/q')).toSorted()[0]}` !== own) await sleep('300ms');
  return own;
}

/** The holder leaves its section `reactionMs` after it has lost its connection. */
export const lock =
  (reactionMs: number): Program =>
  async (session, context) => {
    let isHolder = false;
    session.onDoubt(() => (isHolder ? setTimeout(giveUp, reactionMs) : giveUp()));
    const own = await acquire(session, context).catch(giveUp);
    isHolder = true;
    context.enter('work', { overlap: OVERLAP_MS });
    await context.sleep(WORK_MS);
    context.leave('work');
    await session.remove(own).catch(giveUp);
  };

/** The broken leader never steps down. */
const election =
  (isBroken: boolean): Program =>
  async (session, { enter, sleep }) => {
    let isLeader = false;
    session.onDoubt(() => (isBroken && isLeader) || giveUp());
    while (!(await succeeds(session.create('/leader', ZOO_EPHEMERAL), ZNODEEXISTS))) await sleep('300ms');
    isLeader = true;
    enter('leading', { overlap: OVERLAP_MS });
    await sleep('1h');
  };

/** Holders write on without ZooKeeper. The broken store accepts an outdated token. */
function fencing(isBroken: boolean): Program {
  let newest = -1;
  return async (session, context) => {
    const own = await acquire(session, context).catch(giveUp);
    const token = Number(own.slice(-10));
    for (let ms = 0; ms < WORK_MS && (isBroken || token >= newest); ms += 500) {
      newest = token;
      context.useToken('store', token);
      await context.sleep('500ms');
    }
    await session.remove(own).catch(giveUp);
  };
}

/** Takes ids from a znode's version. The broken version overwrites a rival's increment. */
const ids =
  (isBroken: boolean): Program =>
  async (session, { once, sleep }) => {
    session.onDoubt(giveUp);
    for (;;) {
      const version = await session.version('/q').catch(giveUp);
      await sleep(Math.random() * 300);
      if (await succeeds(session.set('/q', isBroken ? -1 : version), ZBADVERSION)) once('id', version);
      await sleep('1s');
    }
  };

/** Takes turns within a deadline. After an error, the broken version queues again, behind its own znode. */
const turns =
  (isBroken: boolean): Program =>
  async (session, context) => {
    if (!isBroken) session.onDoubt(giveUp);
    const onError = isBroken ? () => context.sleep('300ms') : giveUp;
    for (;;) {
      context.within('9s', 'turn');
      await acquire(session, context)
        .then(async (own) => {
          context.report('turn');
          await context.sleep('1s');
          await session.remove(own);
        })
        .catch(onError);
    }
  };

/** Each program with the check that its broken version fails. */
export const PROGRAMS = {
  lock: { make: (isBroken: boolean) => lock(isBroken ? WORK_MS : 0), breaks: 'mutual-exclusion' },
  election: { make: election, breaks: 'mutual-exclusion' },
  fencing: { make: fencing, breaks: 'rising-tokens' },
  'id generator': { make: ids, breaks: 'only-once' },
  'queue with a deadline': { make: turns, breaks: 'deadlines-met' },
};

const length = fc.integer({ min: 1, max: 70 }).map((tenths) => `${100 * tenths}ms`);
const client = fc.constantFrom('ann', 'ben', 'any holder');
const server = fc.constantFrom('leader', 'any follower');
const anybody = fc.oneof(client, server);

/** One fault, or two in a row. `expire` during `isolate` closes a session without its client's knowledge. */
const BURST = fc.oneof(
  fc.tuple(anybody, length).map(([who, time]) => [`isolate: ${who}, for: ${time}`]),
  fc.tuple(anybody, length).map(([who, time]) => [`pause: ${who}, for: ${time}`]),
  fc.tuple(anybody, length).map(([who, time]) => [`crash: ${who}, restartAfter: ${time}`]),
  client.map((who) => [`expire: ${who}`]),
  fc
    .tuple(client, fc.constantFrom('isolate', 'pause'), length)
    .map(([who, fault, time]) => [`${fault}: ${who}, for: ${time}`, `expire: ${who}`]),
);

export interface Run {
  readonly seed: number;
  readonly faults: readonly string[];
}

export const scenarioOf = (faults: readonly string[]): string => `
ensemble: { servers: 3, tickTime: 500ms, syncLimit: 4 }
znodes: { /q: '' }
clients:
  ann: { session: ${SESSION_MS}ms, restartAfterExit: 1s }
  ben: { session: ${SESSION_MS}ms, restartAfterExit: 1s, start: 1500ms }
timeline: [${faults.join(', ')}]
duration: 30s`;

export const RUNS: fc.Arbitrary<Run> = fc.record({
  seed: fc.nat(),
  faults: fc
    .array(fc.tuple(fc.nat(120), BURST), { minLength: 1, maxLength: 3 })
    .map((bursts) =>
      bursts.flatMap(([tenths, burst]) =>
        burst.map((fault, index) => `{ at: ${2000 + 100 * (tenths + index)}ms, ${fault} }`),
      ),
    )
    // The loader refuses a fault on a process that another fault has crashed.
    .filter((faults) => loadText('ways', scenarioOf(faults)).ok),
});

/** The names of the checks and promises that fail. */
export async function failuresOf(code: ClientFunction, { seed, faults }: Run): Promise<readonly string[]> {
  const clients = { ann: code, ben: code };
  const { promises } = await simulateOnce(planOf(scenarioOf(faults)), { seed, clients });
  return promises.filter(({ kept }) => !kept).map(({ name }) => name);
}

export const failuresIn = (way: Way, program: Program, run: Run): Promise<readonly string[]> =>
  failuresOf(WAYS[way](program), run);
