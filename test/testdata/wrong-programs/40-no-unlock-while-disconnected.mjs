// Mistake: a holder skips the unlock while it is disconnected, since "the ephemeral goes away anyway".
// The twin unlocks until it has worked or the session is over.
import { everySession, named, showStatus, sleep, survivors, uid } from './helpers.mjs';

const END = 110_000; // the duration of the scenario

function make(right) {
  const worker = (zk, { report }) => {
    showStatus(report);
    return everySession(zk, async (session) => {
      let connected = true;
      session.zk.on('connecting', () => (connected = false));
      session.zk.on('connect', () => (connected = true));
      for (; ; await sleep(1500)) {
        const token = uid();
        await session.acquire('/lock', token);
        report('locked');
        await sleep(2000);
        if (right || connected) await session.release('/lock', token);
      }
    });
  };
  const workGoesOn = (reports) =>
    survivors(reports, END).length === 0 || named(reports, 'locked').some((r) => r.atMs > END - 20_000);
  return {
    clients: { a: worker, b: worker },
    endChecks: { workGoesOn },
  };
}

export default { calm: '55s', make };
