// Mistake: a write of one session is expected to be visible in another session of the pool.
import { ZooKeeper } from 'zabsim';
import { sleep, uniqueId, Session, named } from './shared.mjs';

export default {
  make: (right) => {
    const gateway = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      const pool = [1, 2, 3].map(() => new Session(new ZooKeeper(zk.config).init({})));
      await s.ensure('/route');
      for (;;) {
        await sleep(1000);
        const { version } = await s.write('/route', uniqueId(), -1);
        await sleep(500);
        for (const reader of pool) {
          const look = async () => (await reader.read('/route'))?.version ?? -1;
          let seen = await look();
          while (right && seen < version) seen = await sleep(500).then(look);
          ctx.report('served', { version, seen });
        }
      }
    };
    return {
      clients: { gateway },
      checks: { fresh: (reports) => named(reports, 'served').every(({ value }) => value.seen >= value.version) },
    };
  },
};
