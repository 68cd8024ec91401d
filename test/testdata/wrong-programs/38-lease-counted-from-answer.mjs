// Mistake: a holder counts its lease from the answer to its renewal. The twin counts from before the request.
import { BAD_VERSION, Lost, ignore, onReport, renewing, sleep, uid } from './helpers.mjs';

function make(right) {
  const LEASE = 3000;
  const node = async (zk, { report }) => {
    const client = renewing(zk);
    const me = uid();
    let validUntil = 0;
    let term;
    let seen = { version: -1 };
    setInterval(() => Date.now() < validUntil && report('served', term), 400);
    await client.ensure('/lease');
    for (; ; await sleep(500)) {
      const lease = await client.get('/lease');
      if (!lease) continue;
      if (lease.version !== seen.version) seen = { version: lease.version, at: Date.now() };
      if (lease.data && lease.data !== me && Date.now() < seen.at + LEASE + 300) continue;
      const asked = Date.now();
      const stat = await client.set('/lease', me, lease.version).catch(ignore(Lost, BAD_VERSION));
      if (!stat) continue;
      term = stat.version;
      validUntil = (right ? asked : Date.now()) + LEASE;
    }
  };
  const noOldHolder = onReport('served', ({ value }, earlier) => earlier.every((r) => r.value <= value));
  return {
    clients: { a: node, b: node },
    checks: { noOldHolder },
  };
}

export default { make };
