// Mistake: the go znode of a barrier is cleaned up after 3 s, when "everybody must have seen it".
// Twin: leaves it.
import { NONODE, sleep, ignore, app, named, alive } from './common.mjs';

function make(right) {
  const reached = async (db, name) =>
    Math.max(0, ...((await db.children(`/arrived-${name}`).catch(ignore(NONODE))) ?? []).map(Number));
  const boss = app(async (db) => {
    for (let opened = 0; ; await sleep(500)) {
      const round = Math.min(await reached(db, 'a'), await reached(db, 'b'));
      if (round <= opened) continue;
      await db.ensure(`/go-${round}`);
      opened = round;
      if (!right) setTimeout(() => db.remove(`/go-${round}`), 3000);
    }
  });
  const worker = (stepMs) => app(async (db, { name, report }) => {
    await db.ensure(`/arrived-${name}`);
    for (let round = (await reached(db, name)) || 1; ; round++) {
      await db.ensure(`/arrived-${name}/${round}`);
      while (!(await db.exists(`/go-${round}`))) await sleep(500);
      report('passed', round);
      await sleep(stepMs);
    }
  });
  const roundsGoOn = (reports) =>
    !['boss', 'a', 'b'].every((name) => alive(reports, name, 90)) || named(reports, 'passed').some((r) => r.atMs > (90 - 15) * 1000);
  return { clients: { boss, a: worker(3000), b: worker(4500) }, endChecks: { roundsGoOn } };
}

export default { calm: '40s', make };
