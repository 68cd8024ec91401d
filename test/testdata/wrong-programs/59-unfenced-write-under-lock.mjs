// Mistake: the holder of a lock writes without a version, though it may have lost the lock.
import { sleep, Session, acquire } from './shared.mjs';

export default {
  make: (right) => {
    const biller = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      for (;;) {
        const lock = await acquire(s, '/lock');
        const node = await s.readOrCreate('/invoice-number', '0');
        const number = Number(node.text) + 1;
        await sleep(1200); // renders the invoice
        if (await s.write('/invoice-number', number, right ? node.version : -1)) ctx.once('invoice', number);
        await s.remove(lock);
        await sleep(2000);
      }
    };
    return {
      clients: { biller1: biller, biller2: biller },
    };
  },
};
