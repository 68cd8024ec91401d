// Mistake: members remove their barrier znodes after their own work, so a slow one never sees it full.
import { sleep, Session, line, named, survivors } from './shared.mjs';

const END = 75_000;

export default {
  calm: '35s',
  make: (right) => {
    const task = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/barrier');
      await sleep(4000 * Number(ctx.name.at(-1))); // the first phase
      await s.ensure(`/barrier/${ctx.name}`);
      while ((await line(s, '/barrier')).length < 3) await sleep(1000);
      ctx.report('passed');
      await sleep(3000); // the second phase
      if (!right) await s.remove(`/barrier/${ctx.name}`);
    };
    return {
      clients: { task1: task, task2: task, task3: task },
      endChecks: {
        allOrNone: (reports) => !named(reports, 'passed').some((r) => r.atMs < END - 10000) ||
          survivors(reports, END).every((name) => named(reports, 'passed', name).length > 0),
      },
    };
  },
};
