/** Sums up what the data folders show. `--json` prints the report. */
import { epochOf, formatZxid, type Zxid } from '../../../../protocol/zxid.ts';
import { counted, sum } from '../../../../sim/kernel/numbers.ts';
import type { Examined } from './examine.ts';
import type { Folder, ServerData } from './folders.ts';
import { type HistoryDifference, txnCountOf, type Stretch } from './histories.ts';
import type { Workload } from './workload.ts';
import type { Write } from './write-gaps.ts';

export type YesNoUnknown = 'yes' | 'no' | 'unknown';

export interface DataReport extends Workload {
  readonly sameHistory: YesNoUnknown;
  /** Whether txns are lost that a quorum had. */
  readonly lost: YesNoUnknown;
  /** The number of txns that at least two servers have logged. */
  readonly comparedTxns: number;
  readonly servers: readonly ServerReport[];
  readonly differences: readonly DifferenceReport[];
  /** What could not be read or compared. */
  readonly problems: readonly string[];
  readonly writeGaps: readonly {
    readonly lastBefore: WriteReport;
    readonly firstAfter: WriteReport;
    readonly seconds: number;
    /** The index of the gap's outage in `outages`. */
    readonly outage: number | undefined;
  }[];
  /** The time at which `sessions` and `load` were measured. */
  readonly measuredAt: string | undefined;
}

interface ServerReport extends Pick<Folder, 'sid' | 'currentEpoch' | 'acceptedEpoch'> {
  readonly name: string;
  readonly folders: readonly string[];
  readonly snapshot: string | undefined;
  readonly txns: number;
  readonly lastZxid: string;
  /** How many later txns other servers have. */
  readonly behind: number;
}

export interface DifferenceReport extends Pick<HistoryDifference, 'kind' | 'txns'> {
  readonly first: string;
  readonly last: string;
  readonly holders: readonly string[];
  readonly others: readonly string[];
}

export interface WriteReport {
  readonly zxid: string;
  readonly at: string;
}

/** Times are clamped to years of four digits, because a damaged file may hold any number. */
const LATEST_MS = Date.UTC(9999, 0);
const isoOf = (at: number): string => new Date(Math.max(0, Math.min(LATEST_MS, at))).toISOString();
const writeOf = ({ zxid, time }: Write): WriteReport => ({ zxid: formatZxid(zxid), at: isoOf(time) });
const txnsOf = (stretches: readonly Stretch[]): number => sum(stretches, txnCountOf);

/** The highest zxid that a server has, in its newest snapshot or in its log. */
function lastZxidOf({ servers, stretches }: Examined, index: number): Zxid {
  const logged = stretches.findLast(({ holders }) => holders.includes(index))?.last;
  return Math.max(servers[index]?.snapshots.at(-1)?.zxid ?? 0, logged ?? 0) as Zxid;
}

export function reportOf(examined: Examined): DataReport {
  const { stretches, differences, gaps, workload, workloadAt } = examined;
  const servers = examined.servers.map((server, index) => serverOf(server, index, examined));
  const namesOf = (indexes: readonly number[]): string[] =>
    indexes.flatMap((index) => servers[index]?.name ?? []);
  const has = (...kinds: readonly HistoryDifference['kind'][]): boolean =>
    differences.some(({ kind }) => kinds.includes(kind));
  const uncompared = uncomparedOf(examined, servers);
  const isWhole =
    uncompared.length === 0 && examined.servers.every(({ damagedAfter }) => damagedAfter.size === 0);
  // Skipped txns make the histories differ only while a holder is still in their epoch. A holder that has synchronized
  // since then has given them up.
  const isStillHeld = ({ kind, last, holders }: HistoryDifference): boolean =>
    kind !== 'dropped' && holders.some((holder) => epochOf(lastZxidOf(examined, holder)) === epochOf(last));
  const differs = has('conflict', 'diverged', 'hole') || differences.some(isStillHeld);
  const isUnsure =
    !isWhole ||
    has('conflict', 'diverged', 'doubtful') ||
    differences.some(({ holders }) => holders.length === 0);
  const unless = (isUnknown: boolean, answer: YesNoUnknown): YesNoUnknown => (isUnknown ? 'unknown' : answer);
  return {
    sameHistory: differs ? 'no' : unless(!isWhole, 'yes'),
    lost: has('lost') ? 'yes' : unless(isUnsure, 'no'),
    comparedTxns: txnsOf(stretches.filter(({ holders }) => holders.length > 1)),
    servers,
    differences: differences.map(({ first, last, holders, others, ...rest }) => ({
      ...rest,
      first: formatZxid(first),
      last: formatZxid(last),
      holders: namesOf(holders),
      others: namesOf(others),
    })),
    problems: [
      ...uncompared,
      ...examined.servers.flatMap((server, index) => problemsOf(server, lastZxidOf(examined, index))),
    ],
    writeGaps: gaps.map(({ before, after, outage }) => ({
      lastBefore: writeOf(before),
      firstAfter: writeOf(after),
      seconds: (after.time - before.time) / 1000,
      outage,
    })),
    measuredAt: workloadAt === undefined ? undefined : isoOf(workloadAt),
    ...workload,
  };
}

function serverOf({ main, paths, snapshots }: ServerData, index: number, examined: Examined): ServerReport {
  const { servers, stretches } = examined;
  const { sid, currentEpoch, acceptedEpoch } = main;
  const own = stretches.filter(({ holders }) => holders.includes(index));
  const snapshot = snapshots.at(-1)?.zxid;
  const last = lastZxidOf(examined, index);
  const isUnique = sid !== undefined && servers.filter((other) => other.main.sid === sid).length === 1;
  return {
    name: isUnique ? `server ${sid}` : main.path,
    sid,
    folders: paths,
    currentEpoch,
    acceptedEpoch,
    snapshot: snapshot === undefined ? undefined : formatZxid(snapshot),
    txns: txnsOf(own),
    lastZxid: formatZxid(last),
    behind: txnsOf(stretches.filter(({ first }) => first > last)),
  };
}

/** Lists why the comparison is incomplete. With any such reason, a good answer becomes `unknown`. */
function uncomparedOf({ absent, stretches }: Examined, servers: readonly ServerReport[]): string[] {
  const ofServers = servers.flatMap(({ name, txns, snapshot }, index) => {
    if (txns === 0) return [`${name} has no logged txn; if it has a dataLogDir, give that too`];
    if (snapshot === undefined)
      return [`${name} has no readable snapshot, so gaps in its log cannot be judged`];
    const isCompared = stretches.some(({ holders }) => holders.length > 1 && holders.includes(index));
    return isCompared ? [] : [`${name} has no logged txn in common with another server`];
  });
  return [...(absent > 0 ? [`the data of ${counted(absent, 'voter')} is not given`] : []), ...ofServers];
}

/** Lists the damaged files of a server, and checks its epochs as QuorumPeer.loadDataBase does. */
function problemsOf({ problems, main }: ServerData, lastZxid: Zxid): string[] {
  const { path, currentEpoch, acceptedEpoch = Infinity } = main;

  const found = [...problems].map(([file, problem]) => `${file} ${problem}`);
  if (currentEpoch !== undefined && currentEpoch < epochOf(lastZxid))
    found.push(`${path}/currentEpoch is older than the last zxid, so the server may refuse to start`);
  if (currentEpoch !== undefined && acceptedEpoch < currentEpoch)
    found.push(`${path}/acceptedEpoch is less than currentEpoch, so the server refuses to start`);
  return found;
}
