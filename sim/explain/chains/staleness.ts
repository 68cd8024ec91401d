/** Starts the chain of a missed limit on staleness. */
import { type Micros, toMs } from '../../kernel/time.ts';
import { countWhile, readsIn, type View, viewsChangedAt } from '../../model/expectations/committed-writes.ts';
import { showsZnode, type StalenessLimit } from '../../model/expectations/kinds/staleness.ts';
import { isInWindow } from '../../model/expectations/window.ts';
import type { ClientCall, ZnodeChange } from '../code/znode-history.ts';
import type { RunHistory } from '../history.ts';
import type { Answer } from '../question.ts';
import { readBefore } from './copy.ts';

/** Explains the stalest of these calls: why its server lacked the oldest write that the read missed. */
export function whyStale(
  history: RunHistory,
  limit: StalenessLimit,
  calls: readonly ClientCall[],
): readonly [at: Micros, answer: Answer | undefined] | undefined {
  const changesOf = changesByView(history);
  let stalest: { call: ClientCall; change: ZnodeChange; age: number } | undefined;
  for (const call of calls) {
    const { answer, body, invokedAt } = call;
    if (answer === undefined || !showsZnode(answer.err) || !isInWindow(limit, toMs(invokedAt))) continue;
    for (const { view } of readsIn(body, limit.path)) {
      const changes = changesOf.get(view) ?? [];
      const change = changes[countWhile(changes, ({ zxid }) => zxid <= answer.zxid)];
      if (change !== undefined && invokedAt - change.at > (stalest?.age ?? 0))
        stalest = { call, change, age: invokedAt - change.at };
    }
  }
  if (stalest === undefined) return undefined;
  const { call, change } = stalest;
  return [call.endedAt ?? call.invokedAt, readBefore(history, call, change)];
}

function changesByView({ changes }: RunHistory): ReadonlyMap<View, readonly ZnodeChange[]> {
  const byView = new Map<View, ZnodeChange[]>();
  for (const change of changes)
    for (const view of viewsChangedAt(change.path, change.verb === 'changed'))
      byView.getOrInsertComputed(view, () => []).push(change);
  return byView;
}
