// Mistake: consumers of an at-most-once queue claim an item by deleting it, and take "no node" on a retry for their
// own success. The twin acts only on an acknowledged delete.
import { Lost, NO_NODE, SEQUENCE, everySession, ignore, renewing, retry, sleep } from './helpers.mjs';

function make(right) {
  const producer = async (zk) => {
    const client = renewing(zk);
    await client.ensure('/mail');
    for (; ; await sleep(1700)) await client.create('/mail/m-', '', SEQUENCE).catch(ignore(Lost));
  };
  const consumer = (zk, { once }) =>
    everySession(zk, async (session) => {
      await session.ensure('/mail');
      for (; ; await sleep(500 + Math.random() * 500)) {
        const [item] = await session.children('/mail');
        if (!item) continue;
        let attempts = 0;
        const deleted = await retry(() => {
          attempts++;
          return session.delete(`/mail/${item}`).catch(ignore(NO_NODE));
        });
        if (deleted || (!right && attempts > 1)) once('mail sent', item);
      }
    });
  return {
    clients: { producer, a: consumer, b: consumer },
  };
}

export default { make };
