import {
  type ClientContext,
  type ClientFunction,
  constants,
  type ZooKeeper,
} from '../../../../reports/api/index.ts';
import {
  acquire,
  awaitTurn,
  type Blocker,
  byPlace,
  createPlace,
  placesIn,
  predecessor,
  takePlaceAgain,
  takePlaceOnce,
} from './lock.ts';
import { DEADLINE, type Recipe, twice, UNNOTICED, type Version } from './recipe.ts';
import { disconnected, ensure, ignoring, isLost, isMissing, remove, withSessions } from './steady.ts';

/** Does the round again and again. If it fails with a lost connection, the next one begins. */
const inRounds =
  (round: (zk: ZooKeeper, context: ClientContext) => Promise<unknown>): ClientFunction =>
  (first, context) =>
    withSessions(first, async (zk) => {
      await ensure(zk, '/lock');
      for (;;) {
        await round(zk, context).catch(ignoring(isLost));
        await context.sleep('2s');
      }
    });

/** A client that hangs behind its own znode looks like a standby, so it says that it expects to get to work. */
const dueInRounds: typeof inRounds = (round) =>
  inRounds((zk, context) => {
    context.within(DEADLINE, 'work');
    return round(zk, context);
  });

async function work(zk: ZooKeeper, { enter, leave, sleep }: ClientContext, time = '1200ms'): Promise<void> {
  enter('work', UNNOTICED);
  await Promise.race([sleep(time), disconnected(zk)]);
  leave('work');
}

export const pausedHolder: Recipe = {
  name: 'paused holder',
  breaks: 'rising-tokens',
  clients: (version) => {
    // The state of a resource outside of ZooKeeper, such as a storage service.
    let highest = -1;
    const writer = inRounds(async (zk, { sleep, useToken }) => {
      const { token, path } = await acquire(zk, '/lock');
      for (let write = 0; write < 2; write++) {
        highest = Math.max(highest, token);
        if (version === 'wrong' || token === highest) useToken('store', token);
        await sleep('400ms');
      }
      await remove(zk, path);
    });
    return { alice: writer, bob: writer };
  },
  culprit: /(\w+) +lost the ephemeral \/lock\/[^]*\1 +used fencing token/,
};

const LOST_CREATE = /created \/lock\S+ \(ephemeral, sequential\), but never got the answer/;

const repeatedCreate: Recipe = {
  name: 'CURATOR-45',
  breaks: 'deadlines-met',
  clients: twice((version) =>
    dueInRounds(async (zk, { sleep, report }) => {
      const { path } = await acquire(zk, '/lock', version === 'wrong' ? takePlaceAgain : takePlaceOnce);
      report('work');
      await sleep('1200ms');
      await remove(zk, path);
    }),
  ),
  culprit: LOST_CREATE,
};

const failedAttempt: Recipe = {
  name: 'go-zookeeper #229',
  breaks: 'deadlines-met',
  clients: twice((version) =>
    dueInRounds(async (zk, context) => {
      const { path } = await acquire(
        zk,
        '/lock',
        version === 'wrong' ? () => createPlace(zk, '/lock/n-') : takePlaceOnce,
      );
      await work(zk, context);
      await remove(zk, path);
    }),
  ),
  culprit: LOST_CREATE,
};

/** A client that gives up may lose every attempt, so it can promise no deadline. It counts its own znodes instead. */
const timedOut: Recipe = {
  name: 'zk-ruby #49',
  breaks: 'one place each',
  clients: twice((version) =>
    inRounds(async (zk, context) => {
      const session = `${zk.client_id}-`;
      const mine = await takePlaceOnce(zk, '/lock', session);
      let isFirst = false;
      for (let look = 0; look < 3 && !isFirst; look++) {
        const places = await placesIn(zk, '/lock');
        context.report('places', places.filter((name) => name.startsWith(session)).length);
        isFirst = places[0] === mine;
        await (isFirst ? work(zk, context, '1500ms') : context.sleep('350ms'));
      }
      if (isFirst || version === 'right') await remove(zk, `/lock/${mine}`);
    }),
  ),
  checks: {
    'one place each': (reports) =>
      Number(reports.at(-1)?.value) > 1 ? 'a session is in the queue twice' : undefined,
  },
  culprit: /(\w+) +created \/lock\/[^]*\1 +created \/lock\/[^]*\1 +reported places: 2/,
};

const cleanedParent: Recipe = {
  name: 'kazoo #563',
  breaks: 'code-survives',
  clients: twice((version) =>
    inRounds(async (zk, { sleep }) => {
      await ensure(zk, '/lock/a');
      const lock = await acquire(zk, '/lock/a').catch(
        ignoring((error) => version === 'right' && isMissing(error)),
      );
      if (lock === undefined) return;
      await remove(zk, lock.path);
      await zk.delete_('/lock/a', -1).catch(() => undefined); // Fails if others wait.
      await sleep(1000 + 20 * Math.random());
    }),
  ),
  culprit: /deleted \/lock\/a .*\n.*got NONODE from create \/lock\/a\//,
};

const oneZnode: Recipe = {
  name: 'lock of one znode',
  breaks: 'deadlines-met',
  clients: twice(
    (version) => (first, context) =>
      withSessions(first, async (zk) => {
        context.within(DEADLINE, 'work');
        const isCreated = await zk.create('/lock', '', constants.ZOO_EPHEMERAL).then(
          () => true,
          () => false,
        );
        const isOwn = (): Promise<boolean> =>
          zk.exists('/lock').then(
            (stat) => stat.createdInThisSession,
            () => false,
          );
        if (isCreated || (version === 'right' && (await isOwn()))) {
          await work(zk, context);
          // Not repeated: by then the znode may be that of another client.
          await zk.delete_('/lock', -1).catch(() => undefined);
        }
        await context.sleep('1s');
      }),
  ),
  culprit:
    /(\w+) +created \/lock \(ephemeral\)(, but never got the answer|[^]*\1 +got CONNECTIONLOSS from delete \/lock)/,
};

const failedRelease: Recipe = {
  name: 'Curator 6584f51f',
  breaks: 'deadlines-met',
  clients: twice((version) =>
    dueInRounds(async (zk, context) => {
      const { path } = await acquire(zk, '/lock');
      await work(zk, context);
      await (version === 'wrong' ? zk.delete_(path, -1) : remove(zk, path));
    }),
  ),
  culprit: /got CONNECTIONLOSS from delete \/lock\S+, which committed no change/,
};

/** A semaphore with one lease. */
const orphanedLease: Recipe = {
  name: 'Curator 8dc0283e',
  breaks: 'deadlines-met',
  clients: twice((version) =>
    dueInRounds(async (zk, context) => {
      const mine = await takePlaceOnce(zk, '/lock');
      try {
        while ((await zk.get_children('/lock')).sort(byPlace)[0] !== mine) await context.sleep('300ms');
      } catch (error) {
        if (version === 'right') await remove(zk, `/lock/${mine}`);
        throw error;
      }
      await work(zk, context);
      await remove(zk, `/lock/${mine}`);
    }),
  ),
  culprit: /(\w+) +got CONNECTIONLOSS from getChildren \/lock[^]*\1 +created \/lock\//,
};

const byName: Blocker = (places, mine) => places.toSorted().findLast((name) => name < mine);

const sortedByName: Recipe = {
  name: 'ZOOKEEPER-2931',
  breaks: 'mutual-exclusion',
  clients: twice((version) =>
    inRounds(async (zk, context) => {
      const mine = await takePlaceOnce(zk, '/lock', `x-${zk.client_id}-`);
      await awaitTurn(zk, '/lock', mine, version === 'wrong' ? byName : predecessor);
      await work(zk, context, '5s');
      await remove(zk, `/lock/${mine}`);
    }),
  ),
  culprit: /(\w+) +got \[\S+, \S+\] from getChildren \/lock.*\n.*\1 +entered `work`/,
};

const sharing = (prefix: string, blockerOf: Blocker): ClientFunction =>
  inRounds(async (zk, { sleep, within, report }) => {
    within(DEADLINE, 'locked');
    const mine = await takePlaceOnce(zk, '/lock', prefix);
    await awaitTurn(zk, '/lock', mine, blockerOf);
    report('locked');
    await sleep('1200ms');
    await remove(zk, `/lock/${mine}`);
  });

const lastWriter =
  (version: Version): Blocker =>
  (places, mine) => {
    const writers = places.filter((name) => name.startsWith('write-'));
    return version === 'wrong' ? writers.at(-1) : predecessor(writers, mine);
  };

const laterWriter: Recipe = {
  name: 'kazoo #650',
  breaks: 'deadlines-met',
  clients: (version) => ({
    alice: sharing('read-', lastWriter(version)),
    bob: sharing('write-', predecessor),
  }),
  culprit:
    /alice has waited .* for its watch on \/lock\/write-.*\n.*bob has waited .* for its watch on \/lock\/read-/,
};

export const LOCK_BUGS: readonly Recipe[] = [
  pausedHolder,
  oneZnode,
  repeatedCreate,
  failedAttempt,
  timedOut,
  cleanedParent,
  laterWriter,
  sortedByName,
  failedRelease,
  orphanedLease,
];
