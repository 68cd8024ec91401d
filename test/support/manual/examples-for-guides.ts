import { MANUAL } from './examples.ts';
import type { Expectations } from './expectations.ts';
import { TUNED } from '../../tools/seeds/tuned.ts';

/** This test installs Zabsim in these ways, and runs the steps of the workflow that `init` writes. */
const INSTALLATION = { testedBy: 'test/clean-install.test.ts' };

const IN_A_CHANGED_CLONE = { testedBy: 'test/build.test.ts' };

const WITH_MAVEN = { testedBy: 'test/addons/java/clients/guide.test.ts' };

const WITH_SEEDS = { testedBy: 'test/addons/java/clients/seeded-builds.test.ts' };

const WITH_JAVA = { testedBy: 'test/addons/java/clients/readme.test.ts' };

const keptIn = (runs: number) => ({
  prints: new RegExp(`^✔ Every promise was kept in all ${runs} runs`, 'm'),
});

const block = (page: string, has: string, testedBy: string) => ({ page: `${MANUAL}/${page}`, has, testedBy });

/** The examples of the README, the guides and the concepts. */
export const FOR_GUIDES: Expectations = {
  commands: {
    // README.md
    'npm ci && npm start': INSTALLATION,
    'npm cit': { notRunBecause: 'it runs these tests' },
    'mkdir ../try-zabsim && cd ../try-zabsim && npm init -y': INSTALLATION,
    'npm install --save-dev ./zabsim-0.8.0.tgz vitest @types/node': INSTALLATION,
    'npx zabsim init': INSTALLATION,
    'npx zabsim run ZABSIM-1 --real --zookeeper 3.9.4 --seed 1': WITH_JAVA,
    // getting-started.md
    'npm pack ../zabsim': INSTALLATION,
    'npm install --save-dev ./zabsim-0.8.0.tgz': INSTALLATION,
    'npx zabsim check typo.yaml': { prints: /did you mean any follower\?/, status: 2 },
    // ci.md
    'npx zabsim run scenarios --seeds 1..20': INSTALLATION,
    'npx vitest run': INSTALLATION,
    // fuzzing.md
    'npx zabsim fuzz --runs 50 --seed ${{ github.run_number }} --junit zabsim.xml --report html=zabsim.html':
      keptIn(50),
    [`npx zabsim fuzz --runs 4 --seed ${TUNED.acceptedDefect} --release 3.5.9 --allow-known ZABSIM-24`]: {
      prints: /Allowed: ZABSIM-24 in/,
    },
    // repeat-a-failure.md
    'npx zabsim view failover.yaml --seed 7': { prints: /\.html$/m },
    'npx zabsim run failover.yaml --seed 7 --trace-only alice,5s..9s': { prints: /alice → zk\d/, status: 1 },
    'npx zabsim replay found.yaml': { prints: /✘/, status: 1 },
    'npx zabsim why found.yaml': { prints: /^It jumps from \d+ %/m },
    'npx zabsim run first --seed 1 --path /members': { prints: /creates \/members/ },
    // change-the-protocol.md
    'npm run build': IN_A_CHANGED_CLONE,
    [`npx zabsim fuzz --runs 10 --seed ${TUNED.changedProtocol} --bail`]: IN_A_CHANGED_CLONE,
    'npx zabsim fuzz --runs 10 --seed 1 --profile steps.yaml': keptIn(10),
    // existing-tests.md
    'mvn test -Dtest=LeaderTest -Dzabsim.seeds=1..100': WITH_SEEDS,
    'gradle test --tests LeaderTest -Dzabsim.seeds=1..100': WITH_SEEDS,
    // java.md
    'npx zabsim init --java ../billing': WITH_MAVEN,
    'mvn test': WITH_MAVEN,
    "npx zabsim run locks.yaml --class-path 'src/test/java/example/Worker.java:lib/*' --seed 7": WITH_MAVEN,
    "npx zabsim fuzz locks.yaml --class-path 'src/test/java/example/Worker.java:lib/*' --runs 5": WITH_MAVEN,
    // concepts.md
    'npx zabsim doctor first --seed 1': { prints: /^The same in other processes/m },
  },
  blocks: [
    { page: 'README.md', has: 'await check(', testedBy: 'test/reports/manual/safety-lines.test.ts' },
    ...['first.close()', 'LeaderTest.leadsAlone'].map((has) =>
      block('existing-tests.md', has, WITH_SEEDS.testedBy),
    ),
    block('properties.md', '// lock.ts', 'test/reports/manual/code-examples.test.ts'),
    block('properties.md', 'To repeat this run (', 'test/reports/api/log-of-a-test.test.ts'),
    block('repeat-reference.md', 'code-survives is broken', 'test/reports/api/explain.test.ts'),
    block('change-the-protocol.md', 'return voters', IN_A_CHANGED_CLONE.testedBy),
    block('change-the-protocol.md', 'broken in', IN_A_CHANGED_CLONE.testedBy),
    ...['Zabsim.test', 'mailer.fence', 'sent twice', '<project', 'plugins {'].map((has) =>
      block('java.md', has, WITH_MAVEN.testedBy),
    ),
    ...['shop-unfenced.yaml', 'sent twice', 'kafka-acks-1.yaml', 'has lost'].map((has) =>
      block('services.md', has, 'test/addons/java/clients/services.test.ts'),
    ),
  ],
  longPages: ['README.md', `${MANUAL}/getting-started.md`, `${MANUAL}/repeat-a-failure.md`],
};
