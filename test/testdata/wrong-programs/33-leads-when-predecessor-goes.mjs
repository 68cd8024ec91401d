// Mistake: a candidate leads as soon as its predecessor is gone. The twin lists the candidates again.
import { EPHEMERAL, Lost, NO_NODE, SEQUENCE, everySession, ignore, onReport, sleep, uid } from './helpers.mjs';

function make(right) {
  const rank = (node) => Number(node.slice(-10));
  const candidate = (zk, { report }) =>
    everySession(zk, async (session) => {
      await session.ensure('/election');
      const id = uid();
      const list = async () => (await session.children('/election')).sort((x, y) => rank(x) - rank(y));
      let me;
      while (!me) {
        await session.create(`/election/${id}-`, '', EPHEMERAL | SEQUENCE).catch(ignore(Lost));
        await session.catchUp();
        me = (await list()).find((node) => node.startsWith(id));
      }
      do {
        const predecessor = (await list()).findLast((node) => rank(node) < rank(me));
        if (!predecessor) break;
        while (await session.get(`/election/${predecessor}`)) await sleep(500);
      } while (right);
      for (; ; await sleep(1000)) {
        const from = Date.now();
        const confirmed = await session.set(`/election/${me}`, 'leading').catch(ignore(Lost, NO_NODE));
        if (confirmed) report('led', { term: rank(me), from, to: Date.now() });
      }
    });
  // No leader begins a confirmed action after a later leader has finished one.
  const oneLeader = onReport('led', ({ value }, earlier) =>
    earlier.every((r) => r.value.term <= value.term || r.value.to >= value.from));
  return {
    clients: { a: candidate, b: candidate, c: candidate },
    checks: { oneLeader },
  };
}

export default { make };
