// Mistake: a compare-and-set increment starts over after a connection loss, though it may have been applied.
// Twin: recognises its own increment in the value.
import { sleep, ignore, app, named, BADVERSION } from './common.mjs';

function make(right) {
  const meter = app(async (db, { report }) => {
    await db.ensure('/usage', JSON.stringify({ total: 0, last: {} }));
    for (let n = 1; ; n++) {
      report('used');
      for (;; await sleep(200)) {
        const { data, version } = await db.read('/usage');
        const { total, last } = JSON.parse(data);
        if (right && last[db.id] >= n) break;
        const next = JSON.stringify({ total: total + 1, last: { ...last, [db.id]: n } });
        if (await db.write('/usage', next, version).catch(ignore(BADVERSION))) {
          report('total', total + 1);
          break;
        }
      }
      await sleep(1500 + Math.random() * 1500);
    }
  });
  const notOvercharged = (reports) => reports.at(-1).name !== 'total' || reports.at(-1).value <= named(reports, 'used').length;
  return { clients: { a: meter, b: meter }, checks: { notOvercharged } };
}

export default { make };
