// Mistake: a whole read-modify-write is retried after a connection loss, though it may have been applied.
import { sleep, uniqueId, ignore, Session, named, BAD_VERSION } from './shared.mjs';

export default {
  make: (right) => {
    const meter = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      const me = uniqueId();
      for (let n = 1; ; n++) {
        await s.retry(async (client) => {
          for (;;) {
            const node = await s.readOrCreate('/usage', '{"total":0,"last":{}}');
            const usage = JSON.parse(node.text);
            if (right && usage.last[me] >= n) return;
            usage.total++;
            usage.last[me] = n;
            if (await client.set('/usage', JSON.stringify(usage), node.version).catch(ignore(BAD_VERSION))) return ctx.report('usage', usage);
          }
        });
        await sleep(2000);
      }
    };
    return {
      clients: { meter1: meter, meter2: meter },
      checks: { exact: (reports) => named(reports, 'usage').every(({ value }) => value.total === Object.values(value.last).reduce((a, b) => a + b)) },
    };
  },
};
