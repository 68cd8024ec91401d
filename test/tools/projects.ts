import { existsSync } from 'node:fs';

/** The slow tests of the add-ons and of the measuring tools. */
const BESIDE_THE_CORE = [
  'test/{addons,reports/addons,reports/serve,tools}/**/*.test.ts',
  'test/scenarios/addons/{deployments,java/api-comparison,logs,serve}/**/*.test.ts',
  'test/scenarios/addons/java/{clients/init,patch/{guide,reruns},servers/attribution}.test.ts',
  'test/sim/addons/{serve,java/proxy}/**/*.test.ts',
  'test/sim/addons/java/plan/real-settings.test.ts',
];

/** The folders of the core in which most tests make whole runs or start programs, and its slowest other files. */
const SLOW = [
  'test/changed-protocol.test.ts',
  'test/{reports,support}/**/*.test.ts',
  'test/scenarios/{downtime,explain,format/yaml,fuzz/{added-faults,campaign,generator,queue,shrink},history}/**/*.test.ts',
  'test/sim/{explain,judge/{checkers/{defects,user-code},metrics},user-code,world/{faults,process}}/**/*.test.ts',
  // Outcomes and expectations decide every verdict, so they stay in the quick tier.
  'test/sim/run/!(outcomes*).test.ts',
  'test/sim/judge/checkers/promises/linearizability/check-operations.test.ts',
  'test/sim/{judge/checkers/limits/nothing-given-up,world/network/{dns,messages,streams}}.test.ts',
  'test/protocol/{client/libraries/real-clients,database/fuzzy-snapshot}.test.ts',
  'test/scenarios/{fuzz/around-scenario/fair-limits,fuzz/coverage,fuzz/saved-swarm,fuzz/swarm,io/build-id}.test.ts',
  'test/scenarios/format/{hints/all-mistakes,java-client,loader,other-ensemble/*,tape/code-tape,write,zoo-cfg/secrets}.test.ts',
];

/**
 * The Vitest projects that `npm test` leaves out. A file is in the first one that matches it, or else in the project
 * `node`.
 */
export const OTHER_PROJECTS = [
  {
    name: 'installed',
    needs: "npm's registry, Chromium, Java 25, and Debian's ZooKeeper",
    files: ['test/{installed,package}.test.ts'],
  },
  {
    name: 'package',
    needs: "npm's registry, both servers, Java 25, and Debian's ZooKeeper and Curator",
    files: [
      'test/{build,clean-install,core-alone,published-libraries}.test.ts',
      'test/reports/manual/long-examples.test.ts',
    ],
  },
  {
    name: 'real',
    needs: "Java 25, Debian's JDK, ZooKeeper, Curator and Maven, Gradle, Redis and Chromium",
    files: ['test/addons/java/{rounds,clients}/*.test.ts', 'test/sim/addons/java/jvm/*.test.ts'],
  },
  {
    name: 'machines',
    needs:
      "npm's registry, Wine, Node for Windows, the newest Node, Java 25 and its runtimes for other systems",
    files: ['test/machines/*.test.ts'],
  },
  {
    name: 'queue',
    needs: 'Redis and PostgreSQL',
    files: ['test/scenarios/fuzz/queue/servers.test.ts', 'test/addons/queue-option-pairs.test.ts'],
  },
  {
    name: 'compose',
    needs: 'Docker Compose',
    files: ['test/scenarios/addons/deployments/read/real-compose.test.ts'],
  },
  { name: 'workflows', needs: 'actionlint and a JDK', files: ['test/workflows.test.ts'] },
  {
    name: 'browser',
    needs: "Chromium, Firefox and npm's registry",
    files: ['test/reports/page/browser/*.test.ts', 'test/reports/site/browser.test.ts'],
  },
  { name: 'addons', needs: 'more time', files: BESIDE_THE_CORE },
  { name: 'system', needs: 'more time', files: SLOW },
] as const;

/** Logs and configurations that other people have published are not in the repository, but in this folder. */
export const SHARED = '../shared';
/** The name is common, so the folder counts only if it has one of those files. */
export const HAS_SHARED = existsSync(`${SHARED}/cases/zoo-cfg/expected.json`);
