/**
 * Measures `fuzz --real --baseline` on commits of ZooKeeper. It needs Java 25, Maven and a clone with the release tags.
 *
 * `CLONE [ISSUE…]` judges the commits of `--list held-out`, each with one job for `--minutes 10` of CPU time.
 *
 * `--seed 1` is that of the campaigns, and `--program` the command line of another build of Zabsim. Linux only.
 * README.md says how the commits were chosen.
 */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { defined } from '../../../protocol/assert.ts';
import type { RealFuzzJson } from '../../../reports/addons/java/campaign-parts.ts';
import { Cache } from '../../../sim/addons/java/jvm/cache.ts';
import { compile } from '../../../sim/addons/java/jvm/jdk.ts';
import { mavenJars } from '../../../sim/addons/java/jvm/maven.ts';
import { releasedJars } from '../../../sim/addons/java/servers/released-jars.ts';
import { print } from '../print.ts';
import { undo } from './clone.ts';
import { withCpuLimit } from './cpu-limit.ts';

type Kind = 'fix' | 'harmless';

interface Entry {
  readonly kind: Kind;
  readonly issue: string;
  readonly hash: string;
  readonly release: string;
  /** The test of ZooKeeper that passes on the release, and fails without the fix. */
  readonly test?: string;
  /** These files stay as the release has them. */
  readonly keeps?: readonly string[];
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    list: { type: 'string', default: 'held-out' },
    seed: { type: 'string', default: '1' },
    minutes: { type: 'string', default: '10' },
    program: { type: 'string', default: 'dist/bin/zabsim.cjs' },
  },
});
const [clone = '.', ...issues] = positionals;
const WORK = mkdtempSync(join(tmpdir(), 'zabsim-patches-'));
const ONLY_FOR_COMPILER = [
  'com.github.spotbugs:spotbugs-annotations:3.1.9',
  'javax.servlet:javax.servlet-api:3.1.0',
];
const LISTS = 'test/tools/patches';

const listIn = (file: string) => JSON.parse(readFileSync(join(LISTS, file), 'utf8')) as readonly Entry[];

/** Returns the folders of the classes with and without the commit. Both have the same compiler. */
async function build({ issue, hash, release, keeps = [] }: Entry) {
  const folder = join(WORK, `${issue}-${release}`);
  const names = undo(clone, `release-${release}`, hash, folder)?.filter((name) => !keeps.includes(name));
  if (names === undefined) return undefined;
  const maven = { cache: new Cache(WORK), env: process.env };
  const jars = [...(await releasedJars(release, maven)), ...(await mavenJars(ONLY_FOR_COMPILER, maven))].join(
    delimiter,
  );
  const classesOf = async (side: string): Promise<string> => {
    const [to, sources] = [join(folder, `${side}-classes`), names.map((name) => join(folder, side, name))];
    await compile(['--release', '8', '-cp', jars, '-d', to, ...sources]);
    return to;
  };
  return { folder, without: await classesOf('without'), with: await classesOf('with') };
}

/** The patch undoes a fix, or adds a harmless commit. Returns whether it fails anew or behaves differently. */
async function judge(entry: Entry): Promise<boolean> {
  const { kind, issue, release } = entry;
  const built = defined(await build(entry), `${release} without ${issue}`);
  const [patch, baseline] = kind === 'fix' ? [built.without, built.with] : [built.with, built.without];
  const builds = ['--zookeeper', patch + delimiter + release, '--baseline', baseline + delimiter + release];
  const words = ['fuzz', '--real', ...builds, '--seed', values.seed, '--bail', '--json'];
  const command = [resolve(values.program), ...words, '--jobs', '1', '--runs', '100000'];
  const { status, stdout } = await withCpuLimit(command, built.folder, Number(values.minutes) * 60);
  writeFileSync(join(built.folder, 'campaign.json'), stdout);
  const { runs = 0, seconds = 0, failures = [], real } = JSON.parse(stdout || '{}') as Partial<RealFuzzJson>;
  const shapes = failures.flatMap(({ standing, shape }) => (standing === 'new' ? shape : []));
  const shifts = (real?.shifts ?? []).map(
    ({ situation, more, fewer }) => `${situation} ${more.length}:${fewer.length}`,
  );
  const findings = [...(real?.tour?.differences.length ? ['differs on the tour'] : []), ...shapes, ...shifts];
  const verdict = findings.join(', ') || (runs === 0 ? 'not tested' : 'nothing new');
  print(`${issue} (${kind}): ${verdict}; ${runs} runs, ${Math.round(seconds)} s, status ${status}`);
  return findings.length > 0;
}

async function run(): Promise<void> {
  const entries = listIn(`${values.list}.json`).filter(
    ({ issue }) => issues.length === 0 || issues.includes(issue),
  );
  const accused: Entry[] = [];
  for (const entry of entries) if (await judge(entry)) accused.push(entry);
  const shareOf = (kind: Kind): string =>
    [accused, entries].map((some) => some.filter((one) => one.kind === kind).length).join(' of ');
  print(`Found ${shareOf('fix')} undone fixes, and accused ${shareOf('harmless')} harmless commits.`);
  print(`The builds and failure files are in ${WORK}.`);
}

await run();
