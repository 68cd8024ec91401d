// Mistake: an error of the unlock is swallowed, "since the node is ephemeral anyway", but the session lives on.
// Twin: retries the delete.
import { sleep, uid, app, acquire, named, alive } from './common.mjs';

function make(right) {
  const worker = app(async (db, { report }) => {
    await db.ensure('/lock');
    for (;; await sleep(2000)) {
      if (!right) db.id = uid(); // a new lock object for each use, which knows nothing of earlier nodes
      const node = await acquire(db, '/lock');
      report('working');
      await sleep(1000);
      if (right) await db.remove(node);
      else await db.zk.delete_(node, -1).catch(() => {});
    }
  });
  const lockStillMoves = (reports) => ['a', 'b'].every((name) =>
    !alive(reports, name, 100) || named(reports, 'working', name).some((r) => r.atMs > (100 - 15) * 1000));
  return { clients: { a: worker, b: worker }, endChecks: { lockStillMoves } };
}

export default { calm: '50s', make };
