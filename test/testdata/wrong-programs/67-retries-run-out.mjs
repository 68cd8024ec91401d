// Mistake: a background task ends silently when its three attempts are used up in a longer outage.
import { sleep, Session, stillWorking } from './shared.mjs';

const END = 80_000;

export default {
  calm: '35s',
  make: (right) => {
    const exporter = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/checkpoint');
      let failures = 0;
      while (right || failures < 3) {
        try {
          await s.zk.set('/checkpoint', String(Date.now()), -1);
          ctx.report('worked');
          failures = 0;
        } catch {
          failures++;
        }
        await sleep(2000);
      }
    };
    return {
      clients: { exporter },
      endChecks: { stillWorking: stillWorking(END) },
    };
  },
};
