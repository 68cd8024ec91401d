// Mistake: the callback returns on an error, so the chain of one-shot watches ends.
import { Session, publisher, upToDate } from './shared.mjs';

const END = 65_000;

export default {
  calm: '25s',
  make: (right) => {
    const app = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/config');
      const changed = (type) => { if (type > 0) load(); };
      function load() {
        s.zk.aw_get('/config', changed, (rc, _error, stat) => {
          if (rc === 0) ctx.report('applied', stat.version);
          else if (right) setTimeout(load, 1000);
        });
      }
      s.onRenewed = load;
      load();
    };
    const admin = publisher(4000);
    return {
      clients: { app1: app, app2: app, admin },
      endChecks: { upToDate: upToDate(END) },
    };
  },
};
