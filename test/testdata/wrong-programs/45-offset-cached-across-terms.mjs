// Mistake: a consumer loads its offset only when it first leads, and goes on from memory when it leads again.
// The twin loads it in each term.
import { everySession, retry, sleep, uid } from './helpers.mjs';

function make(right) {
  const consumer = (zk, { once }) => {
    let offset;
    return everySession(zk, async (session) => {
      await session.ensure('/offset', 0);
      await session.acquire('/owner', uid());
      if (right || offset === undefined) offset = Number((await session.get('/offset')).data);
      for (; ; await sleep(1000)) {
        // The write is fenced: it is of the session that owns /owner.
        await retry(() => session.set('/offset', offset + 1));
        once('message delivered', ++offset);
      }
    });
  };
  return {
    clients: { a: consumer, b: consumer },
  };
}

export default { make };
