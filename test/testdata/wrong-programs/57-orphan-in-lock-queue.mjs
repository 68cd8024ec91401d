// Mistake: a sequential create is retried without looking for the znode of the first attempt.
import { sleep, Session, acquire, stillWorking } from './shared.mjs';

const END = 75_000;

export default {
  calm: '35s',
  make: (right) => {
    const worker = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      for (;;) {
        const path = await acquire(s, '/lock', { sweep: right });
        await sleep(1000);
        ctx.report('worked');
        await s.remove(path);
        await sleep(3000);
      }
    };
    return {
      clients: { worker1: worker, worker2: worker, worker3: worker },
      endChecks: { stillWorking: stillWorking(END) },
    };
  },
};
