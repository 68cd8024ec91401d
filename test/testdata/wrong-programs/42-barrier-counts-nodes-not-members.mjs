// Mistake: a barrier counts znodes, and a member that comes back while its old session lives has two.
// The twin counts distinct members.
import { EPHEMERAL, everySession, named, onReport, sleep, uid } from './helpers.mjs';

function make(right) {
  const member = (loading) => (zk, { name, report }) =>
    everySession(zk, async (session) => {
      await session.ensure('/barrier');
      await sleep(loading);
      report('loaded');
      await session.ensure(`/barrier/${name}-${uid()}`, '', EPHEMERAL);
      for (; ; await sleep(500)) {
        const nodes = await session.children('/barrier');
        if (new Set(right ? nodes.map((node) => node.split('-')[0]) : nodes).size >= 3) break;
      }
      report('passed');
    });
  const nobodyEarly = onReport('passed', (_last, earlier) => new Set(named(earlier, 'loaded').map((r) => r.client)).size === 3);
  return {
    clients: { a: member(2000), b: member(6000), c: member(25_000) },
    checks: { nobodyEarly },
  };
}

export default { make };
