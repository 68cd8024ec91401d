// Mistake: if ZooKeeper does not answer within five seconds of the start, the service runs on default flags for good.
// The twin starts with defaults too, but keeps refreshing.
import { withOwnLibrary } from 'zabsim';
import { caughtUp, libraryClient, publisher, showStatus, sleep } from './helpers.mjs';

const END = 90_000; // the duration of the scenario

function make(right) {
  const admin = publisher('/flags', 6000);
  const shop = withOwnLibrary(async ({ connectString, report }) => {
    const client = libraryClient(connectString, 7000);
    let version = -1; // the defaults
    showStatus(report, () => version);
    const refresh = async () => (version = (await client.get('/flags'))?.version ?? version);
    const available = await Promise.race([refresh().then(() => true), sleep(5000)]);
    if (available || right) for (; ; await sleep(1000)) await refresh();
  });
  return {
    clients: { admin, shop },
    endChecks: { current: caughtUp(END) },
  };
}

export default { calm: '45s', make };
