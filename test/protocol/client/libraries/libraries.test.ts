import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { LibraryFacts } from '../../../../protocol/client/libraries/client-library.ts';
import { CLIENT_LIBRARIES, type LibraryName } from '../../../../protocol/client/libraries/libraries.ts';
import { ErrorCode } from '../../../../protocol/errors.ts';
import { releaseOf } from '../../../../protocol/release/release.ts';
import { ClientDriver, SMALLEST_DRAWS } from '../../../support/protocol/client-driver.ts';
import { merged, table, withTables } from '../../../support/manual/readme-table.ts';

const PAGE = 'reports/manual/client-libraries.md';
const UPDATE = 'npx vitest run test/protocol/client/libraries/libraries.test.ts -u';

const QUESTIONS: Readonly<Record<keyof LibraryFacts, string>> = {
  leaves: 'leaves a silent server',
  connects: 'waits for a connection',
  handshake: 'then waits for its session',
  order: 'order of the servers',
  pauses: 'pauses between attempts',
  resolves: 'resolves names',
  unresolved: 'if a name does not resolve',
  pings: 'pings',
  givesUp: 'gives up its session',
  afterExpiry: 'after the session has expired',
  watches: 'watches after a reconnection',
  requests: 'requests without a connection',
};

/** Connected, with a session timeout of 9 s, and then without any server. */
const disconnected = (name: LibraryName, release = '3.9.5'): ClientDriver =>
  new ClientDriver({ library: CLIENT_LIBRARIES[name], random: SMALLEST_DRAWS, release: releaseOf(release) })
    .establish()
    .drop()
    .advance(100);

describe('a request that is submitted while there is no connection', () => {
  it.each([
    ['java', 1],
    ['curator', 1],
    ['c', 1],
    ['go', 2],
    ['kazoo', undefined],
  ] as const)('fails in %s after %s failed attempts', (library, attempts) => {
    const driver = disconnected(library).submit({ op: 'sync', path: '/' });
    driver.take();
    const answers = Array.from({ length: 10 }, () => {
      driver.refuse().advance(5000);
      const answer = driver.answers;
      driver.take();
      return answer;
    });
    const failed = answers.findIndex((answer) => answer.length > 0);
    expect(failed === -1 ? undefined : failed + 1).toBe(attempts);
    if (attempts !== undefined) expect(answers[failed]).toEqual([[1, ErrorCode.CONNECTIONLOSS, false]]);
  });
});

describe('a session without any server', () => {
  it.each([
    ['java', '3.8.4', undefined],
    ['java', '3.9.5', 12_000],
    ['curator', '3.8.4', 9000],
    ['curator', '3.9.5', 9000],
    ['c', '3.9.5', undefined],
    ['kazoo', '3.9.5', undefined],
    ['go', '3.9.5', undefined],
  ] as const)('is given up by %s of %s after %s ms', (library, release, expectedMs) => {
    const driver = disconnected(library, release);
    while (driver.client.isOpen && driver.host.elapsedMs < 60_000) {
      driver.refuse().advance(100);
    }
    expect(driver.client.isOpen).toBe(expectedMs === undefined);
    if (expectedMs === undefined) return;
    expect(driver.host.elapsedMs).toBeGreaterThanOrEqual(expectedMs);
    expect(driver.host.elapsedMs).toBeLessThan(expectedMs + 1500);
  });
});

it(`the documentation compares the libraries (otherwise run: ${UPDATE})`, async () => {
  const names = Object.keys(QUESTIONS) as (keyof LibraryFacts)[];
  const rows = names.flatMap((name) => {
    const answers = merged(
      Object.values(CLIENT_LIBRARIES).map(({ title, facts }) => [
        title.replace("ZooKeeper's ", ''),
        facts[name],
      ]),
    );
    return answers.map((answer, index) => [index === 0 ? QUESTIONS[name] : ''].concat(answer));
  });
  const expected = await withTables(PAGE, [
    { name: 'libraries', update: UPDATE, rows: [table(['topic', 'libraries', 'behaviour'], rows)] },
  ]);
  await expect(expected).toMatchFileSnapshot(join(process.cwd(), PAGE));
});
