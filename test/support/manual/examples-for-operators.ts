import type { Expectations } from './expectations.ts';

/** This test installs Zabsim in these ways before it runs the other commands. */
const INSTALLATION = { testedBy: 'test/clean-install.test.ts' };

const ON_REAL_SERVERS = { testedBy: 'test/real/rounds/commands.test.ts' };

const KEPT = { prints: /^Promises +\d+ tested, .*: all kept/m };

/** The examples of the README, and of the pages for starting, for operators and for reference. */
export const FOR_OPERATORS: Expectations = {
  commands: {
    // README.md
    'npm ci && npm start': INSTALLATION,
    'npm cit': { notRunBecause: 'it runs these tests' },
    'npm pack': INSTALLATION,
    'npm install --save-dev ../zabsim/zabsim-0.2.0.tgz': INSTALLATION,
    'npx zabsim run first --seed 1': { prints: /^Expectations +✔ 16 of 16 met/m },
    'npx zabsim fuzz --runs 4 --seed 20 --release 3.4.13 --junit zabsim.xml': {
      prints: /^npx zabsim replay .zabsim\/failures/m,
      status: 1,
    },
    'npx zabsim replay 20/3 --release 3.4.13': {
      prints: /^reproduced bit for bit/m,
      status: 1,
    },
    // getting-started.md
    'npx zabsim check my-cluster.yaml': { prints: /my-cluster/ },
    'npx zabsim check typo.yaml': { prints: /did you mean any follower\?/, status: 2 },
    'npx zabsim run my-cluster.yaml --seed 1': { prints: /^Expectations +✔ 2 of 2 met/m },
    'npx zabsim run failover.yaml --seeds 1..20': { prints: /missed an expectation/, status: 1 },
    'npx zabsim view failover.yaml --seed 7': { prints: /\.html$/m },
    'npx zabsim run failover.yaml --seed 7 --trace-only alice,5s..9s': { prints: /alice → zk\d/, status: 1 },
    'npx zabsim run scenarios --seeds 1..20': { testedBy: 'test/clean-install.test.ts' },
    'npx vitest run': { testedBy: 'test/clean-install.test.ts' },
    // concepts.md
    'npx zabsim doctor first --seed 1': { prints: /^The same in other processes/m },
    // your-ensemble.md
    'npx zabsim run majority-lost --config zoo.cfg --seeds 1..3': {
      prints: /^Outages +Longest time without a committed write: median [\d.]+ s/m,
    },
    'npx zabsim run majority-lost --config zoo.cfg --seed 18 --release 3.8.4': KEPT,
    // library.md, client-libraries.md, kubernetes.md
    'npx zabsim list': { prints: /^incident-disk-full /m },
    'npx zabsim run paused-leader --seed 1': KEPT,
    'npx zabsim view five-lose-three --seed 1': { prints: /five-lose-three.html$/m },
    'npx zabsim run client-libraries --seed 1': KEPT,
    'npx zabsim run replaced-pod --seed 1': KEPT,
    // known-defects.md, scenarios/history/README.md
    'npx zabsim history': { prints: /^ZOOKEEPER-2845 .* committed-logs-agree$/m },
    'npx zabsim history --release 3.8.4': { prints: /^Of \d+ known defects, 3.8.4 has \d+/m },
    'npx zabsim history 2845': { prints: /^Without it: ✔ every promise is kept/m },
    'npx zabsim run ZOOKEEPER-2845 --release ZOOKEEPER-2845 --seed 1': { prints: /BROKEN/, status: 1 },
    'npx zabsim history --check --seeds 1..100': { prints: /^✔ Every defect breaks its promise/m },
    'npx zabsim history ZABSIM-1': { prints: /^With the defect: ✘ nothing-committed-lost is broken/m },
    'npx zabsim history ZABSIM-1 --real': ON_REAL_SERVERS,
    // real-servers.md
    'npx zabsim run first --real': ON_REAL_SERVERS,
    'npx zabsim history 4643 --real --rounds 3': ON_REAL_SERVERS,
    'npx zabsim fuzz --real --runs 2 --seed 1': ON_REAL_SERVERS,
    // scenario-format.md, output-formats.md
    'npx zabsim run every-part.yaml --seed 1': { prints: /^Expectations +✔ 2 of 2 met/m },
    'npx zabsim view first --seed 1': { prints: /first.html$/m },
    'npx zabsim view ZOOKEEPER-2845': { prints: /zookeeper-2845.html$/m },
    'npx zabsim run first --seed 1 --trace-only election,8s..9s | head -23': {
      prints: /elects slave01 in round 2$/m,
    },
  },
  blocks: [],
  longPages: ['README.md', 'reports/manual/getting-started.md', 'reports/manual/your-ensemble.md'],
};
