/** Writes expectations of every kind that the facts of a run make just true or just false. */
import { ErrorCode } from '../../../protocol/errors.ts';
import type { Txn } from '../../../protocol/database/txn.ts';
import { epochOf } from '../../../protocol/zxid.ts';
import type { RandomSource } from '../../../scenarios/fuzz/generator/random-source.ts';
import type { Expectation } from '../../../sim/model/plan/plan.ts';
import { clientParty, type Party } from '../../../sim/model/trace/party.ts';
import { type Mapping, ms } from './draw.ts';
import type { Facts, Operation } from './facts.ts';
import { outageBounds, SHORTEST_OUTAGE_MS } from './outage-bounds.ts';

/** `absent` is true because something never happened, or only after healing. It may have held, or be not tested. */
export type Truth = 'true' | 'absent' | 'false' | 'nothing';
type Claim = readonly [truth: Truth, written: Mapping];

interface Context {
  readonly random: RandomSource;
  readonly facts: Facts;
  /** The same file and seed with a longer duration. */
  readonly longer: Facts;
  /** A drawn client. */
  readonly client: string;
  readonly party: Party;
}

const AFTER_THE_END = { from: '10h', times: 0 };
const when = (condition: boolean, ...claims: readonly Claim[]): readonly Claim[] => (condition ? claims : []);
const timesOf = (facts: readonly { readonly atMs: number }[]): number[] => facts.map(({ atMs }) => atMs);

/** Claims about a count that is known to be between two numbers. */
const between = (what: Mapping, least: number, most = least): readonly Claim[] => [
  [
    least > 0 ? 'true' : 'absent',
    { ...what, ...(least === most ? { times: most } : { atLeast: least, atMost: most }) },
  ],
  ['false', { ...what, atLeast: most + 1 }],
  ...when(least > 0, ['false', { ...what, atMost: least - 1 }]),
];

/** What happens after the scenario meets no expectation, except for the answers that were on their way. */
function inScenario(what: Mapping, own: number, all: number): readonly Claim[] {
  if ('answers' in what) return between(what, own, all);
  return [
    [own > 0 ? 'true' : 'absent', { ...what, times: own }],
    [all > own ? 'nothing' : 'false', { ...what, atLeast: own + 1 }],
    ...when(own > 0, ['false', { ...what, atMost: own - 1 }]),
  ];
}

/** Claims about how many of these moments are in the scenario, or in a drawn window. `open` more may be at its end. */
function counted(
  { random, facts }: Context,
  what: Mapping,
  moments: readonly number[],
  open = 0,
): readonly Claim[] {
  const fromMs = random.int(0, facts.plan.durationMs - 1);
  const untilMs = random.int(fromMs + 1, facts.plan.durationMs);
  const inside = moments.filter((atMs) => atMs >= fromMs && atMs < untilMs);
  return [
    ...(random.chance(0.5)
      ? inScenario(what, moments.filter((atMs) => atMs < facts.plan.durationMs).length, moments.length + open)
      : between(
          { ...what, from: ms(fromMs), until: ms(untilMs) },
          inside.length,
          inside.length + (untilMs === facts.plan.durationMs ? open : 0),
        )),
    ...when(random.chance(0.3), ['nothing', { ...what, ...AFTER_THE_END }]),
  ];
}

/** Draws reads or writes, of one client or of all. */
function drawOperations({ random, facts, client, party }: Context): [string, Mapping, Operation[]] {
  const [isWrite, isOfAll] = [random.chance(0.7), random.chance(0.5)];
  const parties = isOfAll ? facts.clients.map((one) => one.party) : [party];
  const operations = [...facts.operations, ...facts.unanswered].filter(
    (one) => one.isWrite === isWrite && parties.includes(one.party),
  );
  return [isWrite ? 'writes' : 'reads', isOfAll ? {} : { client }, operations];
}

/**
 * A session has certainly expired if its client says so, or if a leader has expired it and the txn was committed before
 * the end. It may count if only a part of that has happened.
 */
function expiries({ facts, party }: Context): [least: number, most: number] {
  const states = facts.of(['keeperState'], party).map(({ event }) => event);
  const idsOf = (wanted: string) =>
    states.filter(({ state }) => state === wanted).map(({ sessionId }) => sessionId);
  const heard = idsOf('Expired');
  const unheard = [...new Set(idsOf('SyncConnected'))].filter((id) => !heard.includes(id));
  const expired = new Set(facts.of(['sessionExpired']).map(({ event }) => event.sessionId));
  const closes = facts.of(['applied']).filter(({ event }) => event.txn.body.type === 'closeSession');
  const inTime = closes.filter(({ atMs, event }) => event.cause === 'commit' && atMs < facts.plan.durationMs);
  const heardInTime = facts
    .of(['keeperState'], party)
    .filter(({ atMs, event }) => event.state === 'Expired' && atMs < facts.plan.durationMs);
  const certain = unheard.filter(
    (id) => expired.has(id) && inTime.some(({ event }) => event.txn.sessionId === id),
  );
  const possible = unheard.filter(
    (id) => expired.has(id) || closes.some(({ event }) => event.txn.sessionId === id),
  );
  return [
    new Set(heardInTime.map(({ event }) => event.sessionId)).size + certain.length,
    heard.length + possible.length,
  ];
}

/** The data that `/a` has had in the history of the last leader. Each leader continues that of an earlier one. */
function valuesOfZnode(facts: Facts): string[] {
  const histories = new Map<number, Txn[]>();
  const upTo = (last: Txn['zxid']): Txn[] =>
    histories.get(epochOf(last))?.filter(({ zxid }) => zxid <= last) ?? [];
  for (const { event } of facts.of(['established', 'proposed'])) {
    if (event.type === 'established') histories.set(event.epoch, upTo(event.lastZxid));
    else histories.get(event.epoch)?.push(event.txn);
  }
  // A run may end between the commit of a txn and its effect on the trees.
  const history = facts
    .of(['applied'], facts.of(['committed']).at(-1)?.party)
    .slice(-1)
    .flatMap(({ event }) => upTo(event.txn.zxid));
  return history.flatMap(({ body }) =>
    body.type === 'setData' ? [Buffer.from(body.data ?? []).toString()] : [],
  );
}

/** An ensemble that has settled without damage to its data has one tree, and owes every promise. */
const isIntact = (facts: Facts): boolean =>
  facts.of(['dataDamaged']).length === 0 && facts.of(['settlingReached']).length > 0;

function hasLostCommit(facts: Facts): boolean {
  const commits = facts.of(['committed']);
  return facts
    .of(['established'])
    .some((leader) =>
      commits.some(
        ({ atMs, event }) =>
          atMs < leader.atMs && event.epoch < leader.event.epoch && event.zxid > leader.event.lastZxid,
      ),
    );
}

/**
 * Bounds on the staleness of a client's reads of `/a`, in µs, from the `mzxid` in each reply. A write is committed no
 * earlier than it's proposed, and no later than its `committed` event.
 */
function stalenessBounds({ facts, party }: Context): [least: number, most: number] {
  const sets = facts.of(['proposed']).filter(({ event }) => /^(setData|create)/.test(event.txn.body.type));
  const ofZnode = sets.filter(({ event: { txn } }) => 'path' in txn.body && txn.body.path === '/a');
  const commits = new Map(facts.of(['committed']).map(({ atMs, event }) => [event.zxid, atMs]));
  const invoked = facts.of(['invoked'], party);
  let [least, most] = [0, 0];
  for (const { atMs, event } of facts.of(['answered'], party)) {
    const request = invoked.findLast((one) => one.event.op === event.op && one.atMs <= atMs);
    if (request?.event.body.op !== 'getData' || (event.body === undefined && event.err !== ErrorCode.NONODE))
      continue;
    for (const write of ofZnode.filter((one) => one.event.txn.zxid > (event.body?.stat?.mzxid ?? 0))) {
      const committedMs = atMs < facts.plan.durationMs ? commits.get(write.event.txn.zxid) : undefined;
      least = Math.max(least, request.atMs - (committedMs ?? Infinity));
      most = Math.max(most, request.atMs - write.atMs);
    }
  }
  return [Math.round(least * 1000), Math.round(most * 1000)];
}

export const CLAIMS: Readonly<Partial<Record<Expectation['kind'], (context: Context) => readonly Claim[]>>> =
  {
    leader(context) {
      const sid = context.random.oneOf([undefined, 2, 3]);
      return counted(context, { leader: sid ?? 'any' }, timesOf(context.facts.of(['established'], sid)));
    },
    event(context) {
      const event = context.random.oneOf([
        'committed',
        'crashed',
        'state',
        'serving',
        'sessionExpired',
      ] as const);
      const on = context.random.oneOf([undefined, 1, 3]);
      return counted(context, { event, on }, timesOf(context.facts.of([event], on)));
    },
    answers(context) {
      const answers = context.random.oneOf(['ok', 'unknown', 'failed']);
      const [to, who, operations] = drawOperations(context);
      const moments = operations.filter(({ outcome }) => outcome === answers).map(({ toMs }) => toMs);
      return [
        ...counted(
          context,
          { answers, to, ...who },
          moments.filter(Number.isFinite),
          moments.filter((atMs) => atMs === Infinity).length,
        ),
        ['nothing', { answers, to: 'delete', times: 0 }],
      ];
    },
    watch(context) {
      const { facts, client, party } = context;
      return [
        ...counted(context, { watch: 'any', path: '/a', client }, timesOf(facts.of(['watchEvent'], party))),
        ['nothing', { watch: 'any', path: '/unwatched', times: 0 }],
      ];
    },
    session(context) {
      const { random, facts, client, party } = context;
      const session = random.oneOf(['SyncConnected', 'Disconnected']);
      const changes = facts.of(['keeperState'], party).filter(({ event }) => event.state === session);
      return [
        ...counted(context, { session, client }, timesOf(changes)),
        ...between({ session: 'Expired', client, heard: false }, ...expiries(context)),
      ];
    },
    latency(context) {
      const [latency, who, operations] = drawOperations(context);
      const percent = context.random.oneOf([100, 75, 50]);
      const micros = operations
        .filter(({ hasReply }) => hasReply)
        .map(({ fromMs, toMs }) => Math.round((toMs - fromMs) * 1000));
      const limit = micros.toSorted((a, b) => a - b)[Math.ceil((micros.length * percent) / 100) - 1] ?? 0;
      const hasEnded = operations.every(({ toMs }) => toMs < context.facts.plan.durationMs);
      const [faultMs = 0] = timesOf(context.facts.of(['fault']));
      const hasMetFault = operations.some(({ hasReply, toMs }) => hasReply && toMs >= faultMs);
      const what = { latency, ...who, share: `${percent}%` };
      return when(
        operations.some(({ outcome }) => outcome === 'ok'),
        [hasEnded && hasMetFault ? 'true' : 'absent', { ...what, atMost: `${limit}us` }],
        ['false', { ...what, atMost: `${limit - 1}us` }],
        ['nothing', { ...what, atMost: '1h', from: AFTER_THE_END.from }],
      );
    },
    znode({ random, facts }) {
      const values = valuesOfZnode(facts);
      const data = values.at(-1);
      const isWrittenLate = facts
        .of(['applied', 'established'])
        .some(
          ({ atMs, event }) =>
            atMs >= facts.plan.durationMs &&
            (event.type === 'established' || event.txn.body.type === 'setData'),
        );
      const older = values.findLast((value) => value !== data) ?? 'new';
      return when(
        isIntact(facts) && data !== undefined,
        [isWrittenLate ? 'absent' : 'true', { znode: '/a', data, children: 0 }],
        ['false', { znode: '/a', ...random.oneOf([{ data: older }, { children: 1 }, { exists: false }]) }],
      );
    },
    read({ facts, client, party }) {
      const replies = facts.of(['answered'], party).filter(({ event }) => event.body?.data !== undefined);
      const last = replies.findLast(({ atMs }) => atMs < facts.plan.durationMs)?.event;
      const invoked = facts.of(['invoked'], party).filter(({ event }) => event.body.op === 'getData');
      const askedMs = invoked.find(({ event }) => event.op === last?.op)?.atMs ?? 0;
      const data = Buffer.from(last?.body?.data ?? []).toString();
      const what = { read: '/a', client, at: `${Math.round(askedMs * 1000)}us` };
      return [
        ...when(
          invoked.filter(({ atMs }) => atMs === askedMs).length === 1,
          ['true', { ...what, data }],
          ['false', { ...what, data: `${data}0` }],
        ),
        ['nothing', { read: '/unread', data }],
      ];
    },
    staleness(context) {
      const { facts, client } = context;
      const [least, most] = stalenessBounds(context);
      const limit = (micros: number): Mapping => ({
        staleness: { atMost: `${micros}us` },
        path: '/a',
        client,
      });
      return [
        ['absent', limit(most)],
        ...when(least > 0 && isIntact(facts) && !hasLostCommit(facts), ['false', limit(least - 1)]),
        ['nothing', { ...limit(0), path: '/unread' }],
        ['nothing', limit(1000 * facts.plan.durationMs)],
      ];
    },
    state({ random, facts }) {
      const server = random.int(1, 3);
      const changes = facts.of(['state', 'started', 'crashed', 'exited'], server);
      const states = changes.map(({ event }) =>
        event.type === 'state' ? event.to : event.type === 'started' ? 'LOOKING' : 'DOWN',
      );
      const wasReady = [...changes, ...facts.of(['serving', 'resumed'], server)].every(
        ({ atMs }) => atMs < facts.plan.durationMs,
      );
      const state = states.at(-1);
      const thenMs = facts.plan.durationMs - 200;
      const stateThen = states[changes.findLastIndex(({ atMs }) => atMs <= thenMs)];
      const earlier = random.anyOf(states.filter((one) => one !== state)) ?? 'LEADING';
      return [
        [wasReady ? 'true' : 'absent', { server, state }],
        ['false', { server, state: earlier }],
        ['true', { server, state: stateThen, at: ms(thenMs) }],
        ...when(stateThen !== state, ['false', { server, state, at: ms(thenMs) }]),
      ];
    },
    promise({ random, facts }) {
      const promise = random.oneOf(['one-leader-per-epoch', 'quorum-commits', 'servers-equal']);
      const hasWatch = facts.of(['invoked']).some(({ event: { body } }) => 'watch' in body && body.watch);
      return [
        ...when(
          isIntact(facts),
          ['true', { promise, is: 'kept' }],
          ['false', { promise, is: random.oneOf(['broken', 'void']) }],
        ),
        ...when(hasLostCommit(facts), ['false', { promise: 'nothing-committed-lost', is: 'kept' }]),
        ...when(!hasWatch, ['nothing', { promise: 'watches', is: 'kept' }]),
      ];
    },
    live({ facts }) {
      const probe = clientParty(facts.clients.length);
      const live = facts.operations.some(
        ({ party, isWrite, hasReply }) => party === probe && isWrite && hasReply,
      );
      return [
        ['true', { live }],
        ['false', { live: !live }],
      ];
    },
    outage: ({ facts, longer }) =>
      [undefined, ...facts.clients].flatMap((who) => {
        const { aboveMs, atMostMs } = outageBounds(longer, facts.plan.durationMs, who?.party);
        const limit = (limitMs: number): Mapping => ({
          outage: { atMost: ms(limitMs) },
          client: who?.client,
        });
        return [
          ...when(atMostMs < Infinity, ['true', limit(atMostMs)]),
          ...when(aboveMs >= SHORTEST_OUTAGE_MS, ['false', limit(aboveMs)]),
        ];
      }),
  };
