// Mistake: a configuration watcher ignores a failed re-read, which has set no watch. The twin reads again.
import { caughtUp, everySession, publisher, showStatus } from './helpers.mjs';

const END = 90_000; // the duration of the scenario

function make(right) {
  const admin = publisher('/config', 5000);
  const app = (zk, { report }) => {
    let version = -1;
    showStatus(report, () => version);
    return everySession(zk, async (session) => {
      await session.ensure('/config');
      const watcher = (type) => type > 0 && load();
      function load() {
        if (session.ended) return;
        session.zk.aw_get('/config', watcher, (rc, _error, stat) => {
          if (rc === 0) version = stat.version;
          else if (right) setTimeout(load, 500);
        });
      }
      load();
    });
  };
  return {
    clients: { admin, app },
    endChecks: { current: caughtUp(END) },
  };
}

export default { calm: '40s', make };
