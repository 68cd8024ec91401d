// Mistake: the leader goes on until it hears that its session has ended, which it cannot while cut off.
import { sleep, Session, acquire, confirmed } from './shared.mjs';

export default {
  make: (right) => {
    const node = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      for (;;) {
        const path = await acquire(s, '/election');
        const client = s.zk;
        if (await confirmed(s, path)) {
          ctx.enter('leader', { overlap: '4s' });
          do await sleep(800);
          while (right ? await confirmed(s, path) : s.zk === client);
          ctx.leave('leader');
        }
        await s.remove(path);
      }
    };
    return {
      clients: { node1: node, node2: node },
    };
  },
};
