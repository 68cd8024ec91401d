// Mistake: a waiter takes the lock when its predecessor goes, though that may have been only a waiter.
// Twin: lists the line again.
import { sleep, bySequence, app, change, enqueue, awaitTurn, workOnLease } from './common.mjs';

function make(right) {
  const worker = app(async (db, context) => {
    await db.ensure('/lock');
    for (;; await sleep(500)) {
      const node = await enqueue(db, '/lock');
      if (right) {
        if (!(await awaitTurn(db, '/lock', node))) continue;
      } else {
        const line = bySequence(await db.children('/lock')).map((name) => `/lock/${name}`);
        const before = line[line.indexOf(node) - 1];
        while (before && (await db.exists(before))) await db.call((zk) => change(zk, before));
      }
      await workOnLease(db, node, context, 'compaction', 12000);
      await db.remove(node);
    }
  });
  return { clients: { a: worker, b: worker, c: worker } };
}

export default { make };
