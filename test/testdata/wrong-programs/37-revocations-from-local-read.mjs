// Mistake: a gateway promises that revocations apply within two seconds, but trusts a local read.
// The twin makes a quorum write before it reads.
import { everySession, named, onReport, publisher, sleep } from './helpers.mjs';

function make(right) {
  const admin = publisher('/revoked', 1500);
  const gateway = (zk, { report }) =>
    everySession(zk, async (session) => {
      for (; ; await sleep(1000)) {
        const from = Date.now();
        if (right) await session.catchUp();
        const list = await session.get('/revoked');
        report('authorized', { version: list?.version ?? 0, took: Date.now() - from });
      }
    });
  const fresh = onReport('authorized', ({ atMs, value }, earlier) =>
    named(earlier, 'published').every((r) => r.value <= value.version || r.atMs > atMs - value.took - 2000));
  return {
    clients: { admin, a: gateway, b: gateway, c: gateway },
    checks: { fresh },
  };
}

export default { make };
