// Mistake: a candidate leads as soon as its predecessor is gone, without looking at the others.
import { sleep, Session, acquire, confirmed } from './shared.mjs';

export default {
  make: (right) => {
    const node = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      const mayGo = (now, mine, atFirst) => (right ? now[0] === mine : !now.includes(atFirst[atFirst.indexOf(mine) - 1]));
      for (;;) {
        const path = await acquire(s, '/election', { mayGo });
        if (await confirmed(s, path)) {
          ctx.enter('leader', { overlap: '4s' });
          do await sleep(800);
          while (await confirmed(s, path));
          ctx.leave('leader');
        }
        await s.remove(path);
      }
    };
    return {
      clients: { node1: node, node2: node, node3: node },
    };
  },
};
