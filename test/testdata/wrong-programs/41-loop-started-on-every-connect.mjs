// Mistake: a rate-limited crawler starts its loop in the listener of `connected`, which also fires on reconnects.
// The twin starts it once.
import { withOwnLibrary } from 'zabsim';
import { libraryClient, onReport, sleep, uid } from './helpers.mjs';

function make(right) {
  const crawler = withOwnLibrary(({ connectString, report }) => {
    const pid = uid();
    let started = false;
    const client = libraryClient(connectString, 9000, () => {
      if (right && started) return;
      started = true;
      crawl();
    });
    async function crawl() {
      await client.ensure('/target', 'catalogue');
      for (; ; await sleep(2000)) if (await client.get('/target')) report('fetched', pid);
    }
  });
  const rateLimit = onReport('fetched', ({ atMs, value }, earlier) =>
    earlier.every((r) => r.value !== value || atMs - r.atMs > 1500));
  return {
    clients: { crawler },
    checks: { rateLimit },
  };
}

export default { make };
