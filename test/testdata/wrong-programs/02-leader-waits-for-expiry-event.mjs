// Mistake: the leader steps down only when it is told that its session has expired.
// Twin: leads on a short lease that writes renew.
import { sleep, app, acquire, workOnLease } from './common.mjs';

function make(right) {
  const candidate = app(async (db, context) => {
    await db.ensure('/election');
    for (;; await sleep(500)) {
      const node = await acquire(db, '/election');
      if (right) await workOnLease(db, node, context, 'leader', Infinity);
      else {
        context.enter('leader', { overlap: '3s' });
        await new Promise((resolve) => db.zk.once('close', () => resolve()));
        context.leave('leader');
      }
      await db.remove(node);
    }
  });
  return { clients: { a: candidate, b: candidate, c: candidate } };
}

export default { make };
