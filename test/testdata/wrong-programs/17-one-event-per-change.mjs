// Mistake: a cache expects one watch event for each entry of the change log, and applies only the newest.
// Twin: applies all after its cursor.
import { sleep, app } from './common.mjs';

function make(right) {
  const writer = app(async (db) => {
    await db.ensure('/changes');
    for (let n = (await db.children('/changes')).length; ; n++) {
      await sleep(3000);
      await db.ensure(`/changes/${n}`);
    }
  });
  const cache = app(async (db, { report }) => {
    await db.ensure('/changes');
    let cursor = -1, session;
    await db.follow(async (zk, watcher) => {
      const fresh = (await zk.w_get_children('/changes', watcher)).map(Number).filter((n) => n > cursor).sort((x, y) => x - y);
      for (const entry of right || session !== zk ? fresh : fresh.slice(-1)) {
        report('applied', { entry, after: cursor });
        cursor = entry;
      }
      session = zk;
    });
  });
  const nothingSkipped = (reports) => {
    const { name, value } = reports.at(-1);
    return name !== 'applied' || value.entry === value.after + 1;
  };
  return { clients: { writer, cache }, checks: { nothingSkipped } };
}

export default { make };
