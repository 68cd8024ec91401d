// Mistake: an unlock that is still owed is made up for in the next session, and deletes the lock of somebody else.
// The twin forgets its lock with its session.
import { NO_NODE, everySession, ignore, onReport, retry, sleep, uid } from './helpers.mjs';

function make(right) {
  const worker = (zk, { report }) => {
    let holding = false;
    return everySession(zk, async (session) => {
      if (holding && !right) await retry(() => session.delete('/lock')).catch(ignore(NO_NODE));
      holding = false;
      for (; ; await sleep(2000)) {
        const token = uid();
        await session.acquire('/lock', token);
        holding = true;
        await sleep(7000);
        const intact = (await session.get('/lock'))?.data === token;
        await session.catchUp(); // succeeds only if the session was still alive at the read
        report('finished', intact);
        await session.release('/lock', token);
        holding = false;
      }
    });
  };
  const lockNotStolen = onReport('finished', ({ value }) => value);
  return {
    clients: { a: worker, b: worker },
    checks: { lockNotStolen },
  };
}

export default { make };
