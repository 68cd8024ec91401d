// Mistake: a consumer takes a job off the queue before it has done it.
import { sleep, Session, line, named, SEQUENCE } from './shared.mjs';

const END = 60_000;

export default {
  calm: '20s',
  make: (right) => {
    const consumer = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      for (;;) {
        await sleep(1000);
        const [job] = await line(s, '/jobs');
        if (!job) continue;
        if (!right) await s.remove(`/jobs/${job}`);
        await sleep(800);
        ctx.report('done', `/jobs/${job}`);
        if (right) await s.remove(`/jobs/${job}`);
      }
    };
    const producer = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/jobs');
      for (let n = 0; n < 12; n++) {
        ctx.report('queued', await s.retry((client) => client.create('/jobs/job-', 'resize', SEQUENCE)));
        await sleep(3000);
      }
    };
    return {
      clients: { consumer, producer },
      endChecks: {
        noneLost: (reports, znodes) => named(reports, 'queued').every((job) =>
          job.atMs > END - 15000 || znodes.has(job.value) || named(reports, 'done').some((r) => r.value === job.value)),
      },
    };
  },
};
