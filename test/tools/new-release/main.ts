/**
 * `npm run tool -- new-release OLD NEW` lists what changed between two ZooKeeper releases, and demands a decision on
 * each known defect that NEW may have fixed. It exits with 1 while a decision is missing or contradicts the recorded
 * ranges, and with 2 if it can't compare the releases. CONTRIBUTING.md has the procedure.
 */
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compareVersions, nearestVersion, VERSIONS } from '../../../protocol/release/versions.ts';
import { Cache } from '../../../sim/addons/java/jvm/cache.ts';
import { whyNoJdk } from '../../../sim/addons/java/jvm/find-jdk.ts';
import { MavenError } from '../../../sim/addons/java/jvm/maven.ts';
import { print } from '../print.ts';
import { type Decisions, DECISIONS_FILE, NO_DECISIONS, parseDecisions } from './decisions.ts';
import { knownDefects } from './defects.ts';
import { ownFiles } from './mentions.ts';
import { fetchRelease, OLDEST_COMPARABLE, readRelease, type ReleaseSource } from './release.ts';
import { review } from './review.ts';

/** The releases can't be compared. The message says why. */
class Refusal extends Error {}

function versionsIn(words: readonly string[]): readonly [string, string] {
  const [older = '', newer = ''] = words;
  if (words.length !== 2 || !words.every((word) => /^\d+\.\d+\.\d+$/.test(word)))
    throw new Refusal('expected two full version numbers, as in: npm run tool -- new-release 3.9.3 3.9.4');
  if (compareVersions(older, newer) >= 0)
    throw new Refusal(`${newer} isn't newer than ${older}; pass the older release first`);
  if (compareVersions(older, OLDEST_COMPARABLE) < 0)
    throw new Refusal(
      `${older} is too old; this tool needs the Maven artifacts of ${OLDEST_COMPARABLE} or later`,
    );
  if (!VERSIONS.includes(older))
    throw new Refusal(
      `Zabsim doesn't know ${older}, or its defects; start from a known release, such as ${nearestVersion(older)}`,
    );
  return [older, newer];
}

function decisionsFor(older: string, newer: string): Decisions {
  try {
    return parseDecisions(readFileSync(DECISIONS_FILE, 'utf8'))[`${older} to ${newer}`] ?? NO_DECISIONS;
  } catch (error) {
    throw new Refusal(`${DECISIONS_FILE}: ${(error as Error).message}`);
  }
}

async function load(version: string): Promise<ReleaseSource> {
  const noJdk = whyNoJdk(process.env);
  if (noJdk !== undefined) throw new Refusal(`this tool needs ${noJdk}`);
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'zabsim-release-'));
  try {
    return readRelease(
      version,
      await fetchRelease(version, { cache: new Cache(temporary.path), env: process.env }),
    );
  } catch (error) {
    if (!(error instanceof MavenError)) throw error;
    const hint = VERSIONS.includes(version) ? '' : ' Has it been released?';
    throw new Refusal(`can't get ZooKeeper ${version}.${hint}\n${error.message}`);
  }
}

try {
  const [older, newer] = versionsIn(process.argv.slice(2));
  const knowledge = { decisions: decisionsFor(older, newer), defects: knownDefects(), own: ownFiles() };
  // NEW is loaded first, because it's the one that may not exist.
  const newSource = await load(newer);
  const { lines, status } = review(await load(older), newSource, knowledge);
  print(lines.join('\n'));
  process.exitCode = status;
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  process.stderr.write(`error: ${error.message}\n`);
  process.exitCode = 2;
}
