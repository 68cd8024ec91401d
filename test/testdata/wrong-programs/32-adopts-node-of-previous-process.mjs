// Mistake: a service takes an existing ephemeral znode with its own address for its registration, although it
// belongs to the session of its previous process. The twin waits for a znode of its own.
import { everySession, registered, showStatus, uid } from './helpers.mjs';

const END = 90_000; // the duration of the scenario

function make(right) {
  const service = (zk, { name, report }) => {
    showStatus(report);
    return everySession(zk, async (session) => {
      await session.ensure('/services');
      await session.acquire(`/services/${name}`, right ? `${name}:80#${uid()}` : `${name}:80`);
    });
  };
  return {
    clients: { api: service },
    endChecks: { listed: registered('/services', END) },
  };
}

export default { calm: '45s', make };
