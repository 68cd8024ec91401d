/** Judges the expectations about the end of the run. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { parentOf } from '../../checkers/state/model/argument-rules.ts';
import { counted } from '../../kernel/numbers.ts';
import { failed, held, notTested } from '../../trace/outcome.ts';
import { stateOfPromise } from '../../trace/result.ts';
import { decideKept, recovered } from '../outcomes.ts';
import type { EndOfRun, ExpectationOf, Judge } from './judge.ts';
import type { RunObserver, ServerState, Znode } from './run-observer.ts';

/** Returns a function that tells later what `look` saw when the scenario ended. */
function atEndOfScenario<Seen>(run: RunObserver, look: () => Seen): () => Seen | undefined {
  let seen: Seen | undefined;
  run.on('settlingBegan', undefined, () => (seen = look()));
  return () => seen;
}

const ONLY_HEALED = 'that came about only when Zabsim healed all faults; let them end in the timeline';

export const judgeState: Judge<'state'> = ({ server, state }, run) => {
  const find = (): ServerState | undefined => run.servers().find(({ sid }) => sid === server);
  const look = (): ServerState['state'] => find()?.state ?? 'DOWN';
  const before = atEndOfScenario(run, () => (find()?.isUnready === true ? undefined : look()));
  // A standalone server counts as the leader, as it does in targets.
  const accepted: readonly unknown[] = state === 'LEADING' ? [state, 'STANDALONE'] : [state];
  return () => {
    const seen = `it is ${look()}`;
    const wasSo = accepted.includes(before());
    if (!accepted.includes(look()))
      return failed(wasSo ? `${seen}, since Zabsim has healed all faults after the scenario` : seen);
    if (run.hasHealed && !wasSo) return notTested(ONLY_HEALED);
    return held(seen, { count: 1 });
  };
};

export const judgeZnode: Judge<'znode'> = (expectation, run) => {
  const { path } = expectation;
  const running = (): readonly ServerState[] => run.servers().filter(({ state }) => state !== 'DOWN');
  const differences = (): readonly string[] =>
    running().flatMap(({ sid, znode }) => {
      const difference = differenceOf(expectation, znode(path));
      return difference === undefined ? [] : [`server ${sid}: ${difference}`];
    });
  // Healing may spread what one server had, and may start servers that had it on their disks.
  const wasNowhere = atEndOfScenario(run, () => differences().length >= Math.max(1, running().length));
  let attempts = 0;
  const absent = absentIn(expectation);
  if (absent !== undefined)
    run.onClient('invoked', undefined, ({ body }) => (attempts += Number(absent.isMadeBy(body))));
  return (end) => {
    const count = running().length;
    if (count === 0) return failed('no server is running');
    if (differences().length > 0) return failed(differences().join('; '));
    if (wasNowhere() === true && hadOpenOutage(end)) return notTested(ONLY_HEALED);
    const where = `checked on ${counted(count, 'server')}`;
    if (absent === undefined) return held(where, { count });
    if (attempts === 0) return notTested(`no client tried to create ${absent.what}`);
    return held(`${where}, after ${counted(attempts, 'attempt')} to create ${absent.what}`, { count });
  };
};

/** What the expectation says is not there. That is no news unless somebody has tried to create it. */
function absentIn({
  path,
  exists,
  data,
  children,
}: ExpectationOf<'znode'>):
  { readonly what: string; readonly isMadeBy: (body: RequestBody) => boolean } | undefined {
  if (!exists) return { what: 'it', isMadeBy: (body) => mayCreate(body, path) };
  if (children !== 0 || data !== undefined) return undefined;
  return { what: 'a child', isMadeBy: (body) => createdBy(body).some((child) => parentOf(child) === path) };
}

const createdBy = (body: RequestBody): readonly string[] =>
  (body.op === 'multi' ? body.ops : [body]).filter((one) => 'flags' in one).map(({ path }) => path);

/** Without an outage, a write that was on its way at the end of the scenario needs no healing. */
const hadOpenOutage = ({ outages }: EndOfRun): boolean => outages.some(({ toMs }) => toMs === undefined);

function differenceOf(
  { exists, data, children }: ExpectationOf<'znode'>,
  znode: Znode | undefined,
): string | undefined {
  if (!exists) return znode === undefined ? undefined : 'it exists';
  if (znode === undefined) return 'it does not exist';
  if (znode.data !== (data ?? znode.data)) return `it holds "${znode.data}"`;
  if (znode.children !== (children ?? znode.children))
    return `it has ${counted(znode.children, 'child', 'children')}`;
  return undefined;
}

/** A sequential znode has ten digits after the path of its request. */
export function mayCreate(body: RequestBody, path: string): boolean {
  const paths = [path, path.replace(/\d{10}$/, '')];
  return createdBy(body).some((created) => paths.includes(created));
}

export const judgePromise: Judge<'promise'> =
  ({ promise, is }) =>
  ({ promises, liveness }) => {
    const result = promises.find(({ name }) => name === promise);
    if (result === undefined) return failed('it was not checked');
    const state = stateOfPromise(result);
    const seen = state === 'void' ? `it is void: ${result.voidedBy}` : `it is ${state}`;
    if (state !== is) return failed(seen);
    if (state === 'kept') return decideKept(result, liveness);
    return held(result.evidence?.[0] ?? seen, { count: 1 });
  };

export const judgeLive: Judge<'live'> =
  ({ live }) =>
  ({ liveness }) => {
    if (liveness.live) return live ? recovered(liveness) : failed('a write was answered');
    const seen = liveness.excuse ?? 'no write was answered';
    return live ? failed(seen) : held(seen, { count: 1 });
  };
