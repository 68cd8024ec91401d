import { EXAMPLE_LOGS, MANUAL } from './examples.ts';
import type { Expectations } from './expectations.ts';

const ON_REAL_SERVERS = { testedBy: 'test/addons/java/rounds/commands.test.ts' };

/** The examples of the pages for operators. */
export const FOR_OPERATORS: Expectations = {
  commands: {
    // your-ensemble.md
    'npx zabsim run majority-lost --config zoo.cfg --seeds 1..3': {
      prints: /^Outages +Longest time without a committed write: median [\d.]+ s/m,
    },
    // logs.md
    [`npx zabsim logs ${EXAMPLE_LOGS} --neutral for-the-issue`]: { prints: /^Wrote \d+ anonymized files/m },
    // real-servers.md
    'npx zabsim run first --real': ON_REAL_SERVERS,
    'npx zabsim run first --real --zookeeper 3.4.13': { testedBy: 'test/addons/java/rounds/numbers.test.ts' },
    'npx zabsim history 4643 --real --rounds 3': ON_REAL_SERVERS,
    'npx zabsim fuzz --real --runs 2 --seed 1': ON_REAL_SERVERS,
    'npx zabsim fuzz --real --zookeeper patched:released --baseline released --seed 1 --bail': {
      testedBy: 'test/addons/java/rounds/lockstep-commands.test.ts',
    },
    'npx zabsim fuzz --real --zookeeper 3.9.6 --profile calls --allow-known --runs 550': {
      testedBy: 'test/addons/java/rounds/calls.test.ts',
    },
    'npx zabsim history --release 3.8.4': { prints: /^Of \d+ known defects, 3.8.4 has \d+/m },
    'npx zabsim notes': { prints: /statements are confirmed, and 3 refuted/ },
    'npx zabsim notes --real': { testedBy: 'test/addons/java/rounds/notes.test.ts' },
    'npx zabsim history ZABSIM-42': { prints: /Shown on real servers of/ },
    'npx zabsim history CVE-2026-100235': { prints: /ZABSIM-11/ },
    'npx zabsim history curator/null-path': { prints: /Workaround +If acquire throws/ },
    'npx zabsim history curator/lock-of-old-session': { prints: /^npx zabsim run curator/m },
    'npx zabsim history 2845': { prints: /^Without it: ✔ every promise is kept/m },
    // scenarios/history/README.md
    'npx zabsim history ZABSIM-1': { prints: /^With the defect: ✘ nothing-committed-lost is broken/m },
    'npx zabsim history ZABSIM-1 --real': ON_REAL_SERVERS,
  },
  blocks: [
    {
      page: `${MANUAL}/changes.md`,
      has: 'docker compose -p PROJECT',
      testedBy: 'test/scenarios/addons/deployments/read/real-compose.test.ts',
    },
    {
      page: `${MANUAL}/changes.md`,
      has: '-f old/manifests',
      testedBy: 'test/scenarios/addons/deployments/change/platforms.test.ts',
    },
    {
      page: `${MANUAL}/patches.md`,
      has: 'the patch breaks',
      testedBy: 'test/addons/java/rounds/lockstep-commands.test.ts',
    },
    {
      page: `${MANUAL}/logs.md`,
      has: 'txns compared',
      testedBy: 'test/scenarios/addons/logs/data/data-folders.test.ts',
    },
  ],
  longPages: [`${MANUAL}/your-ensemble.md`, `${MANUAL}/compare.md`, `${MANUAL}/logs.md`],
};
