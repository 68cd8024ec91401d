// Mistake: the library's option `retries` repeats a sequential create.
// Twin: names the znode after the order.
import { uid, libraryApp, SEQUENCE, NODEEXISTS } from './common.mjs';

function make(right) {
  const checkout = libraryApp({ sessionTimeout: 14000, retries: 3 }, (client, { report }, isOpen) => {
    const later = (step, ms) => setTimeout(() => isOpen() && step(), ms);
    function submit() {
      const order = uid();
      const [path, mode] = right ? [`/orders/${order}`, 0] : ['/orders/o-', SEQUENCE];
      client.create(path, Buffer.from(order), mode, (error) => {
        if (!error || error.code === NODEEXISTS) report('accepted', order);
        later(submit, 2500);
      });
    }
    const prepare = () => client.mkdirp('/orders', (error) => later(error ? prepare : submit, 300));
    prepare();
  });
  const eachOrderOnce = (reports, znodes) => {
    const orders = (znodes.get('/orders')?.children ?? []).map((name) => znodes.get(`/orders/${name}`).data);
    return new Set(orders).size === orders.length && reports.every((r) => orders.includes(r.value));
  };
  return { clients: { checkout }, endChecks: { eachOrderOnce } };
}

export default { make };
