// Mistake: a router fetches addresses only for names that are new to it, and misses an instance that was replaced
// between two listings. The twin reads all addresses again.
import { NO_NODE, everySession, ignore, renewing, showStatus, sleep, survivors, uid } from './helpers.mjs';

const END = 90_000; // the duration of the scenario

function make(right) {
  const backend = (zk, { name }) => {
    const address = `${name}:${30000 + Math.floor(Math.random() * 30000)}`;
    return everySession(zk, async (session) => {
      await session.ensure('/backends');
      await session.acquire(`/backends/${name}`, `${address}#${uid()}`);
    });
  };
  const addressOf = (node) => node?.data.split('#')[0];
  const router = async (zk, { report }) => {
    const client = renewing(zk);
    let routes = {};
    showStatus(report, () => routes);
    for (; ; await sleep(400)) {
      const next = {};
      for (const name of (await client.children('/backends').catch(ignore(NO_NODE))) ?? []) {
        next[name] = (!right && routes[name]) || addressOf(await client.get(`/backends/${name}`));
      }
      routes = next;
    }
  };
  const routesTrue = (reports, znodes) =>
    survivors(reports, END).every((r) => ['a', 'b'].every((name) => r.value[name] === addressOf(znodes.get(`/backends/${name}`))));
  return {
    clients: { a: backend, b: backend, router },
    endChecks: { routesTrue },
  };
}

export default { calm: '40s', make };
