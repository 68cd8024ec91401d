// Mistake: the end of a block of ids is saved after the ids were handed out.
import { sleep, Session } from './shared.mjs';

export default {
  make: (right) => {
    const issuer = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      for (;;) {
        const node = await s.readOrCreate('/next-id', '0');
        const first = Number(node.text);
        const save = () => s.write('/next-id', first + 5, node.version);
        if (right && !(await save())) continue;
        for (let id = first; id < first + 5; id++) {
          await sleep(1000);
          ctx.once('id', id);
        }
        if (!right) await save();
      }
    };
    return {
      clients: { issuer },
    };
  },
};
