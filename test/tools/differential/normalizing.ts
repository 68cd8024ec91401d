/**
 * All that the comparison leaves out, with the reasons. `Transcript` has already replaced zxids, times and session ids
 * by the requests and clients that they are from, and the zxid in the header of a reply is not compared, because it
 * depends on how far the server has come.
 */
import { omit } from 'es-toolkit/object';
import { CONFIG_NODE } from '../../../protocol/database/path.ts';
import { releaseOf } from '../../../protocol/release/release.ts';
import type { OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import type { Move, Program } from './program.ts';
import type { Difference, Sighting } from './sightings.ts';

/** What one client has seen in the last of these moves. */
type Normalize = (seen: readonly Sighting[], moves: readonly Move[]) => readonly Sighting[];

const without = (field: string, seen: readonly Sighting[]): readonly Sighting[] =>
  seen.map(({ of, fields }) => ({ of, fields: omit(fields, [field]) }));

const operationsIn = (moves: readonly Move[]): readonly OperationPlan[] =>
  moves.flatMap(({ calls }) =>
    calls.flatMap(({ operation }) => (operation.op === 'multi' ? operation.ops : operation)),
  );

const hasOperation = (moves: readonly Move[], kind: OperationPlan['op']): boolean =>
  operationsIn(moves).some(({ op }) => op === kind);

const hasRestart = (moves: readonly Move[]): boolean => moves.some(({ restartsAll }) => restartsAll);

/** Each rule by its reason. */
const RULES: Readonly<Record<string, Normalize>> = {
  'After a restart, the order of children depends on when the server took its snapshots.': (seen, moves) =>
    hasRestart(moves) ? without('order of children', seen) : seen,

  "The order of a session's ephemerals depends on the JDK, which sizes the copy of their set.": (seen) =>
    without('order of ephemerals', seen),

  'So does the order of the events that the end of a session fires.': (seen, moves) => {
    if (!hasOperation(moves.slice(-1), 'close')) return seen;
    return seen.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  },

  'A client reports each failed attempt to connect, and their number depends on how long an election takes.':
    (seen) =>
      seen.filter(
        ({ fields }, at) => fields.state === undefined || fields.state !== seen[at - 1]?.fields.state,
      ),

  'With the scheme ip, a real server also takes the loopback address that stands in for the client.': (
    seen,
  ) =>
    seen.map(({ of, fields }) => {
      if (typeof fields.identities !== 'string') return { of, fields };
      return { of, fields: { ...fields, identities: fields.identities.replace(/, ip:127[\d.]+/, '') } };
    }),
};

export const normalized: Normalize = (seen, moves) =>
  Object.values(RULES).reduce((left, rule) => rule(left, moves), seen);

/** Whether a program, which ends with the move of the difference, explains it. */
type Explains = (difference: Difference, program: Program, release: string) => boolean;

const writes = (moves: readonly Move[], fits: (path: string) => boolean): boolean =>
  operationsIn(moves).some((one) => /^(create|set)/.test(one.op) && 'path' in one && fits(one.path));

/** The differences that `protocol/` marks with `Differs:`, by their files. The comparison of a program ends there. */
export const MARKED: Readonly<Record<string, Explains>> = {
  'server-context.ts: a real leader keeps what a client has written to /zookeeper/config': (
    { of },
    { moves },
  ) => of.includes(CONFIG_NODE) && hasRestart(moves) && writes(moves, (path) => path === CONFIG_NODE),
  'prepare-op.ts: with skipACL, 3.4 stores an ACL as it comes': (
    { field, own, other },
    { settings },
    release,
  ) =>
    release.startsWith('3.4.') &&
    settings.includes('skipACL: true') &&
    (field === 'acl' || [own, other].includes('INVALIDACL')),
  'data-tree.ts: a reconfig fires the watches on /zookeeper/config twice': ({ of }, { moves }) =>
    of === 'event' && hasOperation(moves.slice(-1), 'reconfig') && hasOperation(moves, 'addWatch'),
  // After the clock jumps ahead, a real leader deletes a znode and then its emptied parent in the same move.
  'timers.ts: a check of containers runs once for each turn that it has missed': ({ of, other }, { moves }) =>
    of === 'event' && other === 'nothing' && (moves.at(-1)?.clock?.stepMs ?? 0) > 0,
  'quotas.ts: unreadable data of a quota stop older servers': ({ own, of }, { moves }, release) =>
    releaseOf(release).rootQuotaIsFatal &&
    (own === 'CONNECTIONLOSS' || [own, of].includes('state')) &&
    writes(moves, (path) => /zookeeper_(limits|stats)$/.test(path)),
};
