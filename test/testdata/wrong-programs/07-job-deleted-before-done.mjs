// Mistake: the consumer takes a job off the queue before it has done it.
// Twin: deletes it afterwards (at least once).
import { sleep, uid, app, named } from './common.mjs';

function make(right) {
  const producer = app(async (db, { report }) => {
    await db.ensure('/jobs');
    for (;; await sleep(3000)) {
      const job = uid();
      await db.ensure(`/jobs/${job}`);
      report('queued', job);
    }
  });
  const consumer = app(async (db, { report }) => {
    await db.ensure('/jobs');
    await db.follow(async (zk, watcher) => {
      for (const job of await zk.w_get_children('/jobs', watcher)) {
        if (!right) await db.remove(`/jobs/${job}`);
        await sleep(400);
        report('done', job);
        if (right) await db.remove(`/jobs/${job}`);
      }
    });
  });
  const noJobLost = (reports, znodes) => {
    const done = new Set(named(reports, 'done').map((r) => r.value));
    return named(reports, 'queued').every((r) => r.atMs > (70 - 10) * 1000 || done.has(r.value) || znodes.has(`/jobs/${r.value}`));
  };
  return { clients: { producer, consumer }, endChecks: { noJobLost } };
}

export default { calm: '25s', make };
