// Mistake: a master moves only the shards of workers that it has seen leave, not of those that left before it took over.
// Twin: compares the assignment with the live workers.
import { sleep, ignore, app, acquire, alive, BADVERSION } from './common.mjs';

function make(right) {
  const worker = app(async (db) => {
    await db.ensure('/workers');
    await db.stayRegistered(`/workers/${db.id}`);
  });
  const master = app(async (db) => {
    await db.ensure('/workers');
    await db.ensure('/masters');
    await db.ensure('/shards', '[null,null,null,null]');
    for (;;) {
      const node = await acquire(db, '/masters');
      const seen = new Set();
      do {
        await sleep(1500);
        const { data, version } = await db.read('/shards');
        const workers = await db.children('/workers');
        for (const id of workers) seen.add(id);
        const orphaned = (owner) => !owner || (!workers.includes(owner) && (right || seen.has(owner)));
        const next = JSON.stringify(JSON.parse(data).map((owner, n) => (orphaned(owner) ? workers[n % workers.length] ?? null : owner)));
        if (next !== data) await db.write('/shards', next, version).catch(ignore(BADVERSION));
      } while (await db.exists(node));
    }
  });
  const allShardsServed = (reports, znodes) => {
    const any = (...names) => names.some((name) => alive(reports, name, 80));
    return !any('m1', 'm2') || !any('w1', 'w2') || JSON.parse(znodes.get('/shards').data).every((id) => znodes.has(`/workers/${id}`));
  };
  return { clients: { m1: master, m2: master, w1: worker, w2: worker }, endChecks: { allShardsServed } };
}

export default { calm: '35s', make };
