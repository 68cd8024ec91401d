// Mistake: after five failures in a row the background task ends for good, while the process lives on.
// Twin: caps the back-off and goes on.
import { app, named, alive } from './common.mjs';

function make(right) {
  const agent = app(async (db, { report }) => {
    await db.ensure('/status');
    let failures = 0;
    function publish() {
      db.zk.set('/status', 'ok', -1).then(
        () => {
          failures = 0;
          report('published');
          setTimeout(publish, 2000);
        },
        () => {
          if (++failures < 5 || right) setTimeout(publish, Math.min(500 * 2 ** failures, 4000));
        },
      );
    }
    publish();
  });
  const statusFresh = (reports) => !alive(reports, 'agent', 100) || named(reports, 'published').some((r) => r.atMs > (100 - 10) * 1000);
  return { clients: { agent }, endChecks: { statusFresh } };
}

export default { calm: '35s', make };
