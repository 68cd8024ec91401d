// Mistake: an error of the unlock is ignored "because the znode is ephemeral", but the session lives on.
import { EPHEMERAL, sleep, uniqueId, Session, stillWorking } from './shared.mjs';

const END = 80_000;

export default {
  calm: '40s',
  make: (right) => {
    const cron = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      const me = uniqueId();
      for (let round = 0; ; round++) {
        // The lock only saves effort: the work is idempotent. The tag finds a create whose answer was lost.
        const tag = `${me}:${round}`;
        for (;;) {
          await s.ensure('/lock', tag, EPHEMERAL);
          const holder = (await s.read('/lock'))?.text;
          if (holder === tag || (right && holder?.startsWith(me))) break;
          await sleep(1000);
        }
        await sleep(2000);
        ctx.report('worked');
        await s.zk.delete_('/lock', -1).catch(() => {}); // the twin takes a leftover up in its next round
        await sleep(3000);
      }
    };
    return {
      clients: { cron1: cron, cron2: cron },
      endChecks: { stillWorking: stillWorking(END) },
    };
  },
};
