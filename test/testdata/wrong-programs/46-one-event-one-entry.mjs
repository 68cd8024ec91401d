// Mistake: a replica takes each watch event for exactly one new entry, and applies only the newest.
// The twin applies all that it has not seen.
import { Lost, SEQUENCE, everySession, ignore, onReport, renewing, sleep } from './helpers.mjs';

function make(right) {
  const writer = async (zk) => {
    const client = renewing(zk);
    await client.ensure('/log');
    for (; ; await sleep(3000)) await client.create('/log/e-', '', SEQUENCE).catch(ignore(Lost));
  };
  const replica = (zk, { report }) => {
    const applied = [];
    return everySession(zk, async (session) => {
      await session.ensure('/log');
      const watcher = (type) => type > 0 && read(right);
      function read(everything) {
        if (session.ended) return;
        session.zk.aw_get_children('/log', watcher, (rc, _error, entries) => {
          if (rc !== 0) return void setTimeout(() => read(true), 500);
          const unseen = entries.filter((entry) => entry > (applied.at(-1) ?? '')).sort();
          applied.push(...(everything ? unseen : unseen.slice(-1)));
          report('missing', entries.filter((entry) => !applied.includes(entry)));
        });
      }
      read(true);
    });
  };
  const noGaps = onReport('missing', ({ value }) => value.length === 0);
  return {
    clients: { writer, replica },
    checks: { noGaps },
  };
}

export default { make };
