/** Lock bugs whose overlaps are all shorter than `overlap`, and which that option must not excuse. */
import { describe, expect, it } from 'vitest';
import { type ClientFunction, constants, simulate, type ZooKeeper } from '../../../reports/api/index.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const codeOf = (answer: Promise<unknown>): Promise<number> =>
  answer.then(
    () => constants.ZOK,
    (error: unknown) => parseInt((error as Error).message),
  );
const lock = (zk: ZooKeeper) => codeOf(zk.create('/lock', '', constants.ZOO_EPHEMERAL));
const unlock = (zk: ZooKeeper) => codeOf(zk.delete_('/lock', -1));

/** Runs the clients with a fault in the timeline, and returns the evidence if they break `mutual-exclusion`. */
async function evidenceOf(
  clients: Record<string, ClientFunction>,
  fault: string,
): Promise<string | undefined> {
  const plan = planOf(`
ensemble: { servers: 3, tickTime: 500ms }
clients: { ${Object.keys(clients)
    .map((name) => `${name}: { session: 8s, start: 2s }`)
    .join(', ')} }
timeline: [{ at: 2500ms, ${fault} }]
duration: 12s`);
  const { promises } = await simulate(plan, { seed: 1, controls: false, clients });
  const broken = promises.find(({ name, kept }) => name === 'mutual-exclusion' && !kept);
  return broken?.lines?.map(({ text }) => text).join('\n');
}

/** Takes the lock after `wait`, and works for 2 s. `guard` may return a Promise that ends the work sooner. */
const worker =
  (wait: number, guard?: (zk: ZooKeeper) => Promise<unknown>): ClientFunction =>
  async (zk, { sleep, enter, leave }) => {
    await sleep(wait);
    if ((await lock(zk)) !== constants.ZOK) return;
    enter('job', { overlap: '3s' });
    await Promise.race([sleep('2s'), ...(guard ? [guard(zk)] : [])]);
    leave('job');
  };

describe("a third client that deletes the holder's znode after a fault", () => {
  const FAULT = 'slowDisk: all, fsync: 10ms, for: 100ms';

  /** Deletes the znode after 4.5 s. Before that it may have held the lock itself, and may look at the znode. */
  const deleter =
    ({ hasHeld = true, looks = false }): ClientFunction =>
    async (zk, { sleep }) => {
      if (hasHeld) await lock(zk).then(() => unlock(zk));
      await sleep('4500ms');
      if (looks) await zk.exists('/lock', false);
      await unlock(zk);
    };
  const watch = (zk: ZooKeeper) => new Promise((resolve) => void zk.w_exists('/lock', resolve));
  const slowWatch = (zk: ZooKeeper) =>
    watch(zk).then(() => new Promise((resolve) => setTimeout(resolve, 900)));
  const hasWatchedEarlier: ClientFunction = async (zk, context) => {
    await codeOf(zk.w_exists('/lock', () => undefined));
    await worker(4000)(zk, context);
  };

  it.each([
    ['breaks the lock if it repeats its own release', true, deleter({}), worker(4000)],
    ["breaks the lock if the holder's only watch has fired long ago", true, deleter({}), hasWatchedEarlier],
    ['is excused if the holder watches its znode', false, deleter({}), worker(4000, slowWatch)],
    [
      'is excused if it has looked first, as when a lease is taken over',
      false,
      deleter({ looks: true }),
      worker(4000),
    ],
    ['is excused if it has never held the lock', false, deleter({ hasHeld: false }), worker(4000)],
  ])('%s', async (_, expected, ann, ben) => {
    expect(await evidenceOf({ ann, ben, cat: worker(5000) }, FAULT)).toEqual(
      expected ? expect.stringContaining('neither watches nor polls') : undefined,
    );
  });
});

describe('a client that enters beside the holder', () => {
  const intruder =
    (wait: number): ClientFunction =>
    async (zk, { sleep, enter, leave }) => {
      await sleep(wait);
      await lock(zk);
      enter('job', { overlap: '3s' });
      await sleep('100ms');
      leave('job');
    };

  it('is not excused by a disconnect that was over before it entered', async () => {
    expect(await evidenceOf({ ann: worker(1500), ben: intruder(2800) }, 'disconnect: [ben, all]')).toContain(
      'found no disruption that excuses this entry',
    );
  });

  it('is excused by a pause, which may have come between its check and its entry', async () => {
    expect(
      await evidenceOf({ ann: worker(1500), ben: intruder(2800) }, 'pause: ben, for: 1s'),
    ).toBeUndefined();
  });
});
