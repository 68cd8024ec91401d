// Mistake: a master reassigns tasks only of workers that it has seen leave, not of those that left between two
// masters. The twin compares all assignments with the living workers.
import { EPHEMERAL, everySession, retry, showStatus, sleep, survivors, uid } from './helpers.mjs';

const END = 100_000; // the duration of the scenario

function make(right) {
  const TASKS = ['/task-0', '/task-1', '/task-2', '/task-3'];
  const worker = (zk, { name }) =>
    everySession(zk, async (session) => {
      await session.ensure('/workers');
      await session.ensure(`/workers/${name}-${uid()}`, '', EPHEMERAL);
    });
  const master = (zk, { report }) => {
    showStatus(report);
    return everySession(zk, async (session) => {
      for (const path of ['/workers', ...TASKS]) await session.ensure(path);
      await session.acquire('/master', uid());
      const known = new Set();
      for (; ; await sleep(1000)) {
        const living = await session.children('/workers');
        if (living.length === 0) continue;
        for (const id of living) known.add(id);
        for (const [index, task] of TASKS.entries()) {
          const { data: owner } = await session.get(task);
          const gone = !living.includes(owner) && (right || known.has(owner));
          if (!owner || gone) await retry(() => session.set(task, living[index % living.length]));
        }
      }
    });
  };
  const noOrphans = (reports, znodes) => {
    const living = znodes.get('/workers')?.children ?? [];
    if (living.length === 0 || survivors(reports, END).length === 0) return true;
    return TASKS.every((task) => living.includes(znodes.get(task)?.data));
  };
  return {
    clients: { m1: master, m2: master, w1: worker, w2: worker },
    endChecks: { noOrphans },
  };
}

export default { calm: '45s', make };
