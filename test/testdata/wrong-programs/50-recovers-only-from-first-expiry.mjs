// Mistake: the listener that replaces an expired client is not put on the replacement. The twin puts it on each.
import { Client, Ended, ignore, registered, reopen, showStatus, uid } from './helpers.mjs';

const END = 100_000; // the duration of the scenario

function make(right) {
  const agent = (zk, { name, report }) => {
    showStatus(report);
    function register(handle) {
      const session = new Client(handle);
      session.ensure('/agents').then(() => session.acquire(`/agents/${name}`, uid())).catch(ignore(Ended));
    }
    function recover() {
      const next = reopen(zk);
      if (right) next.once('close', recover);
      register(next);
    }
    zk.once('close', recover);
    register(zk);
  };
  return {
    clients: { agent },
    endChecks: { listed: registered('/agents', END) },
  };
}

export default { calm: '35s', make };
