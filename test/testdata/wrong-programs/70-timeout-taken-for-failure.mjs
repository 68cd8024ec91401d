// Mistake: a request that misses the application's own timeout is reported as rejected, but is not cancelled.
import { sleep, uniqueId, Session, named } from './shared.mjs';

export default {
  make: (right) => {
    const shop = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/orders');
      for (;;) {
        const path = `/orders/${uniqueId()}`;
        const stored = s.zk.create(path, 'one book', 0).then(() => 'accepted', () => 'unknown');
        const late = sleep(2500).then(() => (right ? 'unknown' : 'rejected'));
        ctx.report(await Promise.race([stored, late]), path);
        await sleep(1500);
      }
    };
    return {
      clients: { shop },
      endChecks: { rejectedIsAbsent: (reports, znodes) => named(reports, 'rejected').every((r) => !znodes.has(r.value)) },
    };
  },
};
