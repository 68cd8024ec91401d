import type { Sid } from '../../../protocol/ids.ts';
import { shownState, type ShownState } from '../../../protocol/quorum-peer-view.ts';
import type { Expectation } from '../../plan/plan.ts';
import type { Server } from '../../process/server.ts';
import {
  outcomeOfPromise,
  type ExpectationResult,
  type Outage,
  type PromiseResult,
} from '../../trace/result.ts';
import type { Liveness } from '../../trace/liveness.ts';

/** The end of a run, as far as expectations can refer to it. */
export interface EndOfRun {
  readonly servers: readonly ServerAtEnd[];
  readonly promises: readonly PromiseResult[];
  readonly liveness: Liveness;
  readonly outages: readonly Outage[];
}

interface ServerAtEnd {
  readonly sid: Sid;
  readonly state: ShownState | 'DOWN';
  /** A znode of this server's tree: its data as UTF-8 text, and the number of its children. */
  readonly znode: (path: string) => Znode | undefined;
}

interface Znode {
  readonly data: string;
  readonly children: number;
}

export const serverAtEnd = ({ sid, peer }: Server): ServerAtEnd => ({
  sid,
  state: peer === undefined ? 'DOWN' : shownState(peer.view),
  znode: (path) => {
    const znode = peer?.znode(path);
    if (znode === undefined) return undefined;
    return { data: new TextDecoder().decode(znode.data ?? new Uint8Array()), children: znode.children };
  },
});

export type FinalExpectation = Extract<
  Expectation,
  { kind: 'znode' | 'state' | 'promise' | 'live' | 'outage' }
>;
type Final<Kind extends FinalExpectation['kind']> = Extract<FinalExpectation, { kind: Kind }>;

export const isFinal = (expectation: Expectation): expectation is FinalExpectation =>
  ['znode', 'state', 'promise', 'live', 'outage'].includes(expectation.kind);

/** Judges an expectation about the end of the run. */
export function judgeFinal(expectation: FinalExpectation, end: EndOfRun): ExpectationResult {
  const { text } = expectation;
  const seen = differenceFrom(expectation, end);
  return seen === undefined ? { text, met: true } : { text, met: false, seen };
}

/** Returns what was seen instead of the expected state, or undefined if the expectation is met. */
function differenceFrom(expectation: FinalExpectation, end: EndOfRun): string | undefined {
  switch (expectation.kind) {
    case 'state':
      return stateDifference(expectation, end);
    case 'znode':
      return znodeDifference(expectation, end);
    case 'promise':
      return promiseDifference(expectation, end);
    case 'live':
      return livenessDifference(expectation, end);
    case 'outage':
      return outageDifference(expectation, end);
  }
}

function outageDifference({ client, maxMs }: Final<'outage'>, { outages }: EndOfRun): string | undefined {
  const own = outages.filter(({ ensemble, clients }) =>
    client === undefined ? ensemble : clients.includes(client),
  );
  const longest = longestOf(own);
  return longest <= maxMs ? undefined : `it was without writes for ${(longest / 1000).toFixed(3)} s`;
}

/** Outages that touch or overlap count as one, because a client's outage may continue that of the ensemble. */
function longestOf(outages: readonly Outage[]): number {
  let longest = 0;
  let fromMs = 0;
  let lastMs = -1;
  for (const outage of outages) {
    if (outage.fromMs > lastMs) ({ fromMs } = outage);
    lastMs = Math.max(lastMs, outage.toMs ?? outage.fromMs + outage.ms);
    longest = Math.max(longest, lastMs - fromMs);
  }
  return longest;
}

function stateDifference({ server, state }: Final<'state'>, { servers }: EndOfRun): string | undefined {
  const seen = servers.find(({ sid }) => sid === server)?.state ?? 'DOWN';
  // A standalone server counts as the leader, as it does in targets.
  return seen === state || (seen === 'STANDALONE' && state === 'LEADING') ? undefined : `it is ${seen}`;
}

function znodeDifference(expectation: Final<'znode'>, { servers }: EndOfRun): string | undefined {
  const running = servers.filter(({ state }) => state !== 'DOWN');
  if (running.length === 0) return 'no server is running';
  const differences = running.flatMap(({ sid, znode }) => {
    const difference = differenceOf(expectation, znode(expectation.path));
    return difference === undefined ? [] : [`server ${String(sid)}: ${difference}`];
  });
  return differences.length === 0 ? undefined : differences.join('; ');
}

function differenceOf(
  { exists, data, children }: Final<'znode'>,
  znode: Znode | undefined,
): string | undefined {
  if (!exists) return znode === undefined ? undefined : 'it exists';
  if (znode === undefined) return 'it does not exist';
  if (data !== undefined && znode.data !== data) return `it holds "${znode.data}"`;
  if (children !== undefined && znode.children !== children)
    return `it has ${String(znode.children)} children`;
  return undefined;
}

function promiseDifference({ promise, is }: Final<'promise'>, { promises }: EndOfRun): string | undefined {
  const result = promises.find(({ name }) => name === promise);
  if (result === undefined) return 'it was not checked';
  const outcome = outcomeOfPromise(result);
  if (outcome === is) return undefined;
  return outcome === 'void' ? `it is void: ${result.voidedBy ?? ''}` : `it is ${outcome}`;
}

function livenessDifference({ live }: Final<'live'>, { liveness }: EndOfRun): string | undefined {
  if (liveness.live === live) return undefined;
  if (liveness.live) return 'a write was answered';
  return liveness.excuse ?? 'no write was answered';
}
