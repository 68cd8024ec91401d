// Mistake: a balancer moves a shard by a delete and a create, both retried, but not atomic. The twin uses a multi.
import { withOwnLibrary } from 'zabsim';
import { Lost, NODE_EXISTS, NO_NODE, ignore, libraryClient, retry, sleep } from './helpers.mjs';

function make(right) {
  const balancer = withOwnLibrary(async ({ connectString, report }) => {
    const { call, get, ensure } = libraryClient(connectString, 6000);
    await retry(() => call((c, done) => c.transaction().create('/ready').create('/shard-east').commit(done)))
      .catch(ignore(NODE_EXISTS));
    for (let round = 0; round < 12; round++) {
      await sleep(3000);
      const [from, to] = (await get('/shard-east')) ? ['/shard-east', '/shard-west'] : ['/shard-west', '/shard-east'];
      if (!(await get(from))) continue;
      if (right) {
        await call((c, done) => c.transaction().remove(from, -1).create(to).commit(done)).catch(ignore(Lost, NO_NODE, NODE_EXISTS));
      } else {
        await retry(() => call((c, done) => c.remove(from, -1, done))).catch(ignore(NO_NODE));
        await ensure(to, 'shard');
      }
      report('moved', to);
    }
  });
  const oneHome = (_reports, znodes) => !znodes.has('/ready') || znodes.has('/shard-east') !== znodes.has('/shard-west');
  return {
    clients: { balancer },
    endChecks: { oneHome },
  };
}

export default { calm: '20s', make };
