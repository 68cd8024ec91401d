// Mistake: "node exists" counts as registered, though the znode belongs to the previous process.
import { EPHEMERAL, sleep, Session, survivors } from './shared.mjs';

const END = 80_000;

export default {
  calm: '40s',
  make: (right) => {
    const api = async (zk, ctx) => {
      const s = new Session(zk, ctx);
      const path = `/service-${ctx.name}`;
      const register = () => s.ensure(path, 'host:8080', EPHEMERAL);
      s.onRenewed = register;
      await register();
      while (right) {
        await sleep(2000);
        if (!(await s.read(path))) await register();
      }
    };
    return {
      clients: { api1: api, api2: api },
      endChecks: { listed: (reports, znodes) => survivors(reports, END).every((name) => znodes.has(`/service-${name}`)) },
    };
  },
};
