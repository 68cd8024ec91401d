/**
 * `npm run tool -- real-defects [ISSUE…]`: runs the scenario of each known defect on the releases at both sides of each
 * of its boundaries, and on the newest of each line. It saves each result at once, and goes on where it has stopped.
 *
 * - `--zookeeper 3.8.4`: only this release. Repeat it for several.
 * - `--most 30`: how many seeds a release with the defect gets.
 * - `--again`: forgets the results of these issues and releases first, as after a change of a scenario.
 *
 * `npx vitest run test/tools/real-defects -u` then updates the picture and the figures in the manual.
 */
import { parseArgs } from 'node:util';
import { assert, defined } from '../../../protocol/assert.ts';
import { hostOf, withRealServers } from '../../../scenarios/addons/java/servers/servers.ts';
import { type Measurement, measuredFile } from '../../../scenarios/history/catalogue/measured.ts';
import { type DefectRecord, serversFor } from '../../../scenarios/history/catalogue/record.ts';
import { findDefect, loadCatalogue } from '../../../scenarios/history/runs/load-defects.ts';
import { writeWhole } from '../../../scenarios/io/whole-file.ts';
import { messageOf } from '../../../sim/kernel/errors.ts';
import { print } from '../print.ts';
import { claimedReleases, isNewestOfLine, RUNNABLE, seedsForAbsence } from './claims.ts';
import { measure, obstacleOn } from './measure.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    zookeeper: { type: 'string', multiple: true },
    most: { type: 'string', default: '30' },
    again: { type: 'boolean', default: false },
  },
});
// The releases with the most claims come first, so that an interrupted measurement has the most results.
const releases =
  values.zookeeper ?? RUNNABLE.toSorted((a, b) => Number(isNewestOfLine(b)) - Number(isNewestOfLine(a)));
assert(
  releases.every((release) => RUNNABLE.includes(release)),
  `--zookeeper takes ${RUNNABLE.join(', ')}`,
);
assert(/^[1-9]\d*$/.test(values.most), '--most takes a number of seeds');

const catalogue = loadCatalogue();
const issues = positionals.map((word) => findDefect(catalogue, word).id);
const results = new Map(catalogue.map((record) => [record, new Map(Object.entries(record.measured))]));
const records = catalogue.filter(({ id }) => issues.length === 0 || issues.includes(id));

/** The file has one line for each result, so that a change is easy to read. */
function save(record: DefectRecord, release: string, measurement: Measurement): void {
  results.get(record)?.set(release, measurement);
  const blocks = [...results].flatMap(([{ id }, measured]) => {
    const lines = RUNNABLE.filter((version) => measured.has(version)).map(
      (version) => `    "${version}": ${JSON.stringify(measured.get(version))}`,
    );
    return lines.length === 0 ? [] : `  "${id}": {\n${lines.join(',\n')}\n  }`;
  });
  writeWhole(measuredFile(), `{\n${blocks.join(',\n')}\n}\n`);
  print(`${release} ${record.id} ${JSON.stringify(measurement)}`);
}

/** The seeds that this claim still needs. */
function seedsLeft(record: DefectRecord, release: string): Record<'first' | 'last', number> | undefined {
  const measured = results.get(record) ?? new Map<string, Measurement>();
  const earlier = measured.get(release) ?? { result: 'notShown', seeds: 0 };
  const last = record.versions.includes(release)
    ? Number(values.most)
    : seedsForAbsence([...measured.values()]);
  return earlier.result === 'notShown' && earlier.seeds < last
    ? { first: earlier.seeds + 1, last }
    : undefined;
}

/** An error leaves its claims unmeasured, and the others go on. */
function complain(subject: string, error: unknown): void {
  print(`${subject} is not measured: ${messageOf(error)}`);
  process.exitCode = 1;
}

async function measureOn(release: string): Promise<void> {
  const open = records.flatMap((record) => {
    const seeds = claimedReleases(record).includes(release) ? seedsLeft(record, release) : undefined;
    return seeds === undefined ? [] : { record, seeds, why: obstacleOn(record, release) };
  });
  for (const { record, why } of open)
    if (why !== undefined) save(record, release, { result: 'undecided', why });
  const possible = open.filter(({ why }) => why === undefined);
  const keyOf = ({ record }: OpenClaim): string => JSON.stringify(serversFor(record, release));
  for (const key of new Set(possible.map(keyOf)))
    await measureInOneJvm(
      release,
      possible.filter((claim) => keyOf(claim) === key),
    );
}

interface OpenClaim {
  readonly record: DefectRecord;
  readonly seeds: Record<'first' | 'last', number>;
}

async function measureInOneJvm(release: string, claims: readonly OpenClaim[]): Promise<void> {
  const options = serversFor(defined(claims[0], 'a claim').record, release);
  await withRealServers(options, new AbortController().signal, (servers) => {
    for (const { record, seeds } of claims)
      try {
        save(record, release, measure(record, { host: hostOf(servers), release }, seeds));
      } catch (error) {
        complain(`${release} ${record.id}`, error);
      }
    return Promise.resolve();
  });
}

if (values.again)
  for (const record of records) for (const release of releases) results.get(record)?.delete(release);
for (const release of releases) await measureOn(release).catch((error: unknown) => complain(release, error));
