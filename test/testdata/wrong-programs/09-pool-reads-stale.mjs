// Mistake: a pool of sessions expects to read in one what it has written in another.
// Twin: first sends a write through the reading session (a sync is no quorum operation).
import { ZooKeeper } from 'zabsim';
import { NONODE, sleep, ignore, Keeper, app } from './common.mjs';

function make(right) {
  const shop = app(async (db, { report }) => {
    await db.ensure('/cart');
    await db.ensure('/flush');
    const readers = [1, 2, 3].map(() => new Keeper(new ZooKeeper(db.zk.config).init({})));
    for (let n = 0; ; n++) {
      const written = (await db.write('/cart', n)).version;
      await sleep(700); // the browser follows a redirect
      const stat = await readers[n % readers.length].call(async (zk) => {
        if (right) await zk.set('/flush', '', -1);
        return zk.exists('/cart', false).catch(ignore(NONODE));
      });
      report('shown', { written, read: stat?.version ?? -1 });
    }
  });
  const readsItsWrites = (reports) => {
    const { name, value } = reports.at(-1);
    return name !== 'shown' || value.read >= value.written;
  };
  return { clients: { shop }, checks: { readsItsWrites } };
}

export default { make };
