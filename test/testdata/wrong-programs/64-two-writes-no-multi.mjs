// Mistake: a record and its index entry are created one after the other instead of in a multi.
import { withOwnLibrary } from 'zabsim';
import { uniqueId, ownClient } from './shared.mjs';

export default {
  calm: '15s',
  make: (right) => {
    const catalog = withOwnLibrary((ctx) => {
      const zk = ownClient(ctx, 8000);
      let left = 16;
      const timer = setInterval(() => {
        if (--left === 0) clearInterval(timer);
        const id = uniqueId();
        const done = (error) => ctx.report(error ? 'failed' : 'stored', id);
        if (right) zk.client.transaction().create(`/record-${id}`).create(`/index-${id}`).commit(done);
        else zk.client.create(`/record-${id}`, (error) => (error ? done(error) : zk.client.create(`/index-${id}`, done)));
      }, 2000);
    });
    return {
      clients: { catalog },
      endChecks: { indexed: (_reports, znodes) => [...znodes.keys()].every((path) => znodes.has(path.replace('/record-', '/index-'))) },
    };
  },
};
