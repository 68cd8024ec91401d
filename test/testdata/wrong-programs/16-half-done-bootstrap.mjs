// Mistake: an existing root counts as proof that the first start has created the whole layout.
// Twin: ensures every znode at each start.
import { sleep, app } from './common.mjs';

function make(right) {
  const store = app(async (db, { report }) => {
    if (right || !(await db.exists('/topic'))) {
      await db.ensure('/topic');
      for (let n = 0; n < 6; n++) await db.ensure(`/topic/p${n}`);
    }
    for (;; await sleep(3000)) report('partitions', (await db.children('/topic')).length);
  });
  const layoutComplete = (reports) => reports.at(-1).name !== 'partitions' || reports.at(-1).value === 6;
  return { clients: { store }, checks: { layoutComplete } };
}

export default { make };
