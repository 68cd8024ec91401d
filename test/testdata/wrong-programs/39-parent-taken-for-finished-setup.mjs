// Mistake: only the creator of the root creates the rest of the layout; "node exists" is taken for a finished setup.
// The twin ensures each znode.
import { renewing, showStatus, sleep, survivors } from './helpers.mjs';

const END = 60_000; // the duration of the scenario

function make(right) {
  const member = async (zk, { report }) => {
    const client = renewing(zk);
    let ready = false;
    showStatus(report, () => ready);
    const created = await client.ensure('/app');
    if (created || right) for (const part of ['locks', 'members', 'settings']) await client.ensure(`/app/${part}`);
    while (!(await client.get('/app/settings'))) await sleep(1000);
    ready = true;
  };
  const allReady = (reports) => survivors(reports, END).every((r) => r.value);
  return {
    clients: { a: member, b: member },
    endChecks: { allReady },
  };
}

export default { calm: '35s', make };
