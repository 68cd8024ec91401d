// Mistake: the holder trusts its lock and writes without a version, through a wrapper that retries in a new session.
// Twin: writes with the version that it has read.
import { sleep, ignore, app, acquire, BADVERSION } from './common.mjs';

function make(right) {
  const biller = app(async (db, { once }) => {
    await db.ensure('/lock');
    await db.ensure('/invoice', '0');
    for (;; await sleep(2000)) {
      const node = await acquire(db, '/lock');
      const { data, version } = await db.read('/invoice');
      const number = Number(data) + 1;
      await sleep(600); // renders the invoice
      if (await db.write('/invoice', number, right ? version : -1).catch(ignore(BADVERSION))) once('invoice', number);
      await db.remove(node);
    }
  });
  return { clients: { a: biller, b: biller } };
}

export default { make };
