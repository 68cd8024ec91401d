import { existsSync } from 'node:fs';

/** The folders in which most tests make whole runs or start programs, and the slowest files of other folders. */
const SLOW = [
  'test/{real,support,tools}/**/*.test.ts',
  'test/reports/{api,cli,manual,page/engine,serve}/**/*.test.ts',
  'test/scenarios/{downtime,fuzz/*,history,incidents/clients,incidents/diagnose}/**/*.test.ts',
  'test/sim/{checkers/defects,checkers/user-code,faults,metrics,process,run,user-code}/**/*.test.ts',
  'test/reports/text/outages.test.ts',
  'test/scenarios/format/{loader,write}.test.ts',
];

/**
 * The Vitest projects that `npm test` leaves out. A file is in the first one that matches it, or else in the project
 * `node`.
 */
export const OTHER_PROJECTS = [
  {
    name: 'package',
    needs: "npm's registry and both servers",
    files: ['test/clean-install.test.ts', 'test/reports/manual/long-examples.test.ts'],
  },
  { name: 'real', needs: "a JDK, Debian's ZooKeeper and Chromium", files: ['test/real/rounds/*.test.ts'] },
  { name: 'queue', needs: 'Redis and PostgreSQL', files: ['test/scenarios/fuzz/queue/servers.test.ts'] },
  { name: 'browser', needs: 'Chromium', files: ['test/reports/page/browser/*.test.ts'] },
  { name: 'system', needs: 'more time', files: SLOW },
] as const;

/** Logs and configurations that other people have published are not in the repository, but in this folder. */
export const SHARED = '../shared';
export const HAS_SHARED = existsSync(SHARED);
