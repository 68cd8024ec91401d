// Mistake: the set-up is skipped if the root exists, though it may have been interrupted.
import { sleep, Session, named } from './shared.mjs';

export default {
  make: (right) => {
    const broker = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      const isNew = await s.ensure('/topic');
      if (right || isNew) {
        for (let n = 0; n < 4; n++) {
          await sleep(500); // prepares the partition's folder
          await s.ensure(`/topic/p${n}`);
        }
      }
      ctx.report('ready');
    };
    return {
      clients: { broker },
      endChecks: { complete: (reports, znodes) => !named(reports, 'ready').length || znodes.get('/topic')?.children.length === 4 },
    };
  },
};
