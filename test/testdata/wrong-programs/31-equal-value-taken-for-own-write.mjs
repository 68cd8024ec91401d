// Mistake: after a lost compare-and-set, an id allocator reads the counter, and takes the expected value as proof
// that its own write went through. The twin gives up a block that is in doubt.
import { BAD_VERSION, Lost, ignore, renewing, sleep } from './helpers.mjs';

function make(right) {
  const allocator = async (zk, { once }) => {
    const client = renewing(zk);
    await client.ensure('/ids', 0);
    for (; ; await sleep(4000)) {
      const counter = await client.get('/ids');
      if (!counter) continue;
      const next = Number(counter.data) + 100;
      let mine;
      try {
        mine = await client.set('/ids', next, counter.version).catch(ignore(BAD_VERSION));
      } catch (error) {
        if (!(error instanceof Lost)) throw error;
        mine = !right && (await client.get('/ids'))?.data === String(next);
      }
      if (mine) once('block of ids', next);
    }
  };
  return {
    clients: { a: allocator, b: allocator },
  };
}

export default { make };
