import type { ClientFunction, ZooKeeper } from '../../../../reports/api/index.ts';
import { type Candidate, stand } from './leader.ts';
import { acquire, awaitTurn, byPlace, placesIn, takePlaceOnce } from './lock.ts';
import { DEADLINE, type Recipe, twice, UNNOTICED } from './recipe.ts';
import {
  connected,
  eachSession,
  ensure,
  ignoring,
  inBackground,
  insist,
  isMissing,
  onChange,
  remove,
  withSessions,
} from './steady.ts';

const candidate =
  (care?: Candidate): ClientFunction =>
  (first, { enter, leave }) =>
    withSessions(first, async (zk) => {
      await ensure(zk, '/leader');
      const office = {
        begin: () => enter('leader', UNNOTICED),
        end: () => leave('leader'),
      };
      await stand(zk, '/leader', office, care);
    });

const reconnected: Recipe = {
  name: 'CURATOR-696',
  breaks: 'mutual-exclusion',
  clients: twice((version) => candidate({ checksOwner: version === 'right', watchesItself: false })),
  culprit: /(\w+) +entered `leader`[^]*\1#1 +lost the ephemeral \/leader\/\S+ when its session expired/,
};

/** Replaces the leader now and then, by deleting its znode. */
const operator: ClientFunction = async (given, { sleep }) => {
  for (let zk = given; ; zk = await connected(zk)) {
    await sleep(3000 + 4000 * Math.random());
    const [first] = (await zk.get_children('/leader').catch(() => [])).sort(byPlace);
    if (first !== undefined) await zk.delete_(`/leader/${first}`).catch(() => undefined);
  }
};

const deposed: Recipe = {
  name: 'deposed leader',
  breaks: 'mutual-exclusion',
  clients: (version) => {
    const code = candidate({ checksOwner: true, watchesItself: version === 'right' });
    return { alice: code, bob: code, carol: operator };
  },
  culprit: /\w+ +entered `leader`[^]*carol +deleted \/leader\//,
};

type LatchFlaw = 'keeps the lead' | 'resets when it is next';

/** After Curator's LeaderLatch, which replaced its znode after each reconnect. */
const latch =
  (flaw?: LatchFlaw): ClientFunction =>
  (first, { enter, leave, report }) =>
    eachSession(first, (zk) => {
      let mine: string | undefined;
      let leads = false;
      // Two resets at once would delete each other's znodes without end.
      let isResetting = false;
      const lead = (now: boolean): void => {
        if (now && !leads) enter('leader', UNNOTICED);
        if (leads && !now) leave('leader');
        leads = now;
      };
      const look = async (): Promise<void> => {
        const places = await placesIn(zk, '/latch');
        // During a reset, the answer may still list the znode that this client is deleting.
        if (mine === undefined || (isResetting && flaw === undefined)) return;
        const place = places.indexOf(mine);
        if (place < 0) return reset();
        if (place === 0) {
          lead(true);
          return;
        }
        if (flaw !== 'keeps the lead') lead(false);
        const read = await zk.w_get(`/latch/${places[place - 1]}`, watcher).catch(ignoring(isMissing));
        if (read === undefined) await (flaw === 'resets when it is next' ? reset() : look());
      };
      const reset = async (): Promise<void> => {
        lead(false);
        if (isResetting) return;
        isResetting = true;
        await ensure(zk, '/latch');
        if (mine !== undefined) await remove(zk, `/latch/${mine}`);
        mine = await takePlaceOnce(zk, '/latch');
        isResetting = false;
        report('takes a place');
        await look();
      };
      const watcher = onChange(flaw === 'resets when it is next' ? reset : look);
      zk.on('connecting', () => lead(false)).on('close', () => lead(false));
      zk.on('connect', () => inBackground(reset()));
      inBackground(reset());
    });

const racingReset: Recipe = {
  name: 'CURATOR-653',
  breaks: 'mutual-exclusion',
  clients: twice((version) => latch(version === 'wrong' ? 'keeps the lead' : undefined)),
  culprit: /(\w+) +entered `leader`[^]*\1 +deleted \/latch\//,
};

const endlessReset: Recipe = {
  name: 'CURATOR-645',
  breaks: 'no storm',
  clients: twice((version) => latch(version === 'wrong' ? 'resets when it is next' : undefined)),
  checks: {
    'no storm': (reports) =>
      (reports.at(-1)?.atMs ?? 0) - (reports.at(-50)?.atMs ?? -Infinity) < 1000
        ? '50 new places in a second'
        : undefined,
  },
  culprit: /(\w+) +deleted \/latch\/[^]*\1 +created \/latch\/\S+ \(ephemeral/,
};

/** Leads for a while, and then lets the next one lead. */
const takingTurns: ClientFunction = (first, { sleep, report, within }) =>
  withSessions(first, async (zk) => {
    within(DEADLINE, 'leader');
    await ensure(zk, '/leader');
    const { path } = await acquire(zk, '/leader');
    report('leader');
    await sleep('2s');
    await remove(zk, path);
  });

const vanishedLeader: Recipe = {
  name: 'CURATOR-358',
  breaks: 'code-survives',
  clients: (version) => ({
    alice: takingTurns,
    bob: (first, { sleep }) =>
      withSessions(first, async (zk) => {
        for (const name of (await placesIn(zk, '/leader').catch(ignoring(isMissing))) ?? []) {
          const leader = insist(() => zk.get(`/leader/${name}`));
          if (await (version === 'wrong' ? leader : leader.catch(ignoring(isMissing)))) break;
        }
        await sleep(1000 * Math.random());
      }),
  }),
  culprit: /alice +deleted (\/leader\/\S+) [^]*bob +got NONODE from getData \1/,
};

/** Returns the function that closes the latch. */
function startLatch(zk: ZooKeeper, tidiesLate: boolean): () => Promise<unknown> {
  let mine: string | undefined;
  let isClosed = false;
  const close = async (): Promise<void> => {
    isClosed = true;
    if (mine !== undefined) await remove(zk, `/leader/${mine}`);
  };
  inBackground(
    takePlaceOnce(zk, '/leader').then((name) => {
      mine = name;
      return isClosed && tidiesLate ? close() : awaitTurn(zk, '/leader', name);
    }),
  );
  return close;
}

const closedEarly: Recipe = {
  name: 'CURATOR-18',
  breaks: 'deadlines-met',
  clients: (version) => ({
    alice: takingTurns,
    bob: (first, { sleep }) =>
      withSessions(first, async (zk) => {
        await ensure(zk, '/leader');
        const close = startLatch(zk, version === 'right');
        await sleep('50ms');
        await close();
        await sleep('2s');
      }),
  }),
  culprit: /bob +created (\/leader\/\S+) [^]*bob +created \/leader\/[^]*bob +got OK .* from exists \1/,
};

export const ELECTION_BUGS: readonly Recipe[] = [
  deposed,
  reconnected,
  racingReset,
  endlessReset,
  vanishedLeader,
  closedEarly,
];
