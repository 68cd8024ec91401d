// Mistake: a new session is opened after an expiry, but the watch is not set again.
import { NO_NODE, ignore, Session, publisher, upToDate } from './shared.mjs';

const END = 75_000;

export default {
  calm: '30s',
  make: (right) => {
    const app = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/config');
      const changed = (type) => { if (type > 0) load(); };
      async function load() {
        const node = await s.retry((client) => client.w_get('/config', changed)).catch(ignore(NO_NODE));
        if (node) ctx.report('applied', node[0].version);
        else setTimeout(load, 1000);
      }
      if (right) s.onRenewed = load;
      await load();
    };
    const admin = publisher(5000);
    return {
      clients: { app, admin },
      endChecks: { upToDate: upToDate(END) },
    };
  },
};
