// Mistake: shards are assigned anew only if the number of workers differs, so a replacement is missed.
import { EPHEMERAL, NO_NODE, sleep, uniqueId, ignore, Session, named, survivors } from './shared.mjs';

const END = 70_000;

export default {
  calm: '30s',
  make: (right) => {
    const master = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      let known = [];
      for (;;) {
        const workers = ((await s.list('/workers').catch(ignore(NO_NODE))) ?? []).sort();
        if (right || workers.length !== known.length) known = workers;
        ctx.report('assigned', known);
        await sleep(2000);
      }
    };
    const worker = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      await s.ensure('/workers');
      s.onRenewed = () => s.ensure(`/workers/${uniqueId()}`, ctx.name, EPHEMERAL);
      await s.onRenewed();
    };
    return {
      clients: { master, worker1: worker, worker2: worker, worker3: worker },
      endChecks: {
        assignedToTheLiving: (reports, znodes) => !survivors(reports, END, 'master').length ||
          (named(reports, 'assigned').at(-1)?.value ?? []).every((id) => znodes.has(`/workers/${id}`)),
      },
    };
  },
};
