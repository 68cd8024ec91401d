// Mistake: each progress update is retried on its own, so an old one can overwrite a newer one.
// The twin sends the current value in each attempt.
import { Ended, everySession, ignore, onReport, retry, sleep, uid } from './helpers.mjs';

function make(right) {
  const job = (zk, { report }) =>
    everySession(zk, async (session) => {
      const path = `/progress-${uid()}`;
      await session.ensure(path, 0);
      let done = 0;
      const publish = (step) =>
        retry(async () => {
          const progress = right ? done : step;
          const { version } = await session.set(path, progress);
          report('stored', { path, version, progress });
        }, 3000).catch(ignore(Ended));
      for (; !session.ended; await sleep(2000)) publish(++done);
    });
  const onlyForward = onReport('stored', ({ value: now }, earlier) =>
    earlier.every(({ value: old }) => old.path !== now.path || old.version > now.version || old.progress <= now.progress));
  return {
    clients: { job },
    checks: { onlyForward },
  };
}

export default { make };
