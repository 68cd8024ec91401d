// Mistake: the create of a sequential lock node is retried blindly, so an orphan of a live session blocks the line.
// Twin: removes its own earlier nodes.
import { EPHEMERAL, sleep, app, enqueue, awaitTurn, SEQUENCE } from './common.mjs';

function make(right) {
  const worker = app(async (db, { report, somebodyWithin }) => {
    await db.ensure('/lock');
    for (;; await sleep(500)) {
      somebodyWithin('35s', 'locked');
      const node = right
        ? await enqueue(db, '/lock')
        : await db.call((zk) => zk.create('/lock/n-', '', EPHEMERAL | SEQUENCE));
      if (!(await awaitTurn(db, '/lock', node))) continue;
      report('locked');
      await sleep(1500);
      await db.remove(node);
    }
  });
  return { clients: { a: worker, b: worker } };
}

export default { calm: '45s', make };
