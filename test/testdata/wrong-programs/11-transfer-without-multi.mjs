// Mistake: quota moves between two znodes in two separate writes.
// Twin: one transaction.
import { NONODE, sleep, libraryApp, ask } from './common.mjs';

function make(right) {
  const bytes = (number) => Buffer.from(String(number));
  const balancer = libraryApp({ sessionTimeout: 7000 }, async (client, { report }, isOpen) => {
    for (; isOpen(); await sleep(2000)) {
      const east = await ask(client, 'getData', '/east');
      if (east.code === NONODE) await ask(client.transaction().create('/east', bytes(100)).create('/west', bytes(100)), 'commit');
      const west = await ask(client, 'getData', '/west');
      const again = await ask(client, 'getData', '/east');
      if (east.code || west.code || again.code || again.stat.version !== east.stat.version) continue;
      const from = Number(String(east.value)), to = Number(String(west.value));
      report('sum', from + to);
      const debit = ['/east', bytes(from - 1), east.stat.version], credit = ['/west', bytes(to + 1), west.stat.version];
      if (right) await ask(client.transaction().setData(...debit).setData(...credit), 'commit');
      else if (!(await ask(client, 'setData', ...debit)).code) await ask(client, 'setData', ...credit);
    }
  });
  return { clients: { balancer }, checks: { quotaConserved: (reports) => reports.at(-1).value === 200 } };
}

export default { make };
