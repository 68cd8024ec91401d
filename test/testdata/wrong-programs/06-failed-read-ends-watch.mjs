// Mistake: a failed read of the configuration is only logged, so no watch is set again.
// Twin: tries again.
import { sleep, uid, app, named, alive } from './common.mjs';

function make(right) {
  const admin = app(async (db, { report }) => {
    await db.ensure('/config');
    for (;; await sleep(4000)) report('published', (await db.write('/config', uid())).version);
  });
  const web = app(async (db, { report }) => {
    await db.ensure('/config');
    let latest = 0;
    function load() {
      const attempt = ++latest;
      const again = () => { if (attempt === latest) load(); };
      db.zk.aw_get('/config', (type) => { if (type !== -1) again(); }, (rc, error, stat) => {
        if (rc === 0) report('loaded', stat.version);
        else if (right) setTimeout(again, 500);
      });
    }
    db.onNewSession.add(() => db.zk.once('connect', load));
    load();
  });
  const upToDate = (reports) => {
    const due = named(reports, 'published').findLast((r) => r.atMs < (80 - 5) * 1000);
    return !due || !alive(reports, 'web', 80) || named(reports, 'loaded').at(-1)?.value >= due.value;
  };
  return { clients: { admin, web }, endChecks: { upToDate } };
}

export default { calm: '35s', make };
