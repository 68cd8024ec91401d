import { execSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { scenarioJsonSchema } from '../../../scenarios/format/scenario.ts';
import { definitionOf, OPERATION_KINDS } from '../../../sim/plan/operations.ts';
import { MANUAL, MANUAL_PAGES, USER_PAGES } from '../../support/manual/examples.ts';
import { PROSE_COLUMNS } from '../../support/manual/readme-table.ts';

const INDEX = join(MANUAL, 'README.md');
const read = (path: string): string => readFileSync(path, 'utf8');

/** A page without its fenced blocks. */
const proseOf = (page: string): string => read(page).replaceAll(/^```[^]*?^```$/gm, '');

/** A row of a table, a comment, and a link or image with nothing but punctuation beside it cannot be wrapped. */
const CANNOT_WRAP = /^\||^<!--.*-->$|^\W*\[[^\]]*\]\(\S*\)\W*$/;

describe.each(USER_PAGES)('%s', (page) => {
  it(`wraps its prose at ${PROSE_COLUMNS} columns`, () => {
    const lines = proseOf(page).split('\n');
    expect(lines.filter((line) => line.length > PROSE_COLUMNS && !CANNOT_WRAP.test(line))).toEqual([]);
  });

  it('begins with its title', () => {
    expect(read(page)).toMatch(/^# \S/);
  });
});

/** The reports in scenarios/history/ are left out, because they name the commit of ZooKeeper that was examined. */
it.each(['README.md', ...MANUAL_PAGES])('%s names no commit', (page) => {
  // Builds have 8 digits and fingerprints 16. A commit may too, but then the word stands before it.
  const hash =
    /(?<![\w/-])(?=\d*[a-f])(?=[a-f]*\d)(?:[\da-f]{7}|[\da-f]{40})(?![\w-])|\bcommit `?[\da-f]{7,}\b/g;
  expect(proseOf(page).match(hash) ?? []).toEqual([]);
});

it.each([INDEX, 'README.md'])('%s links to every page of the manual', (index) => {
  const linked = [...read(index).matchAll(/\]\((?:reports\/manual\/)?([\w-]+\.md)\)/g)].map(
    ([, name]) => name,
  );
  const pages = MANUAL_PAGES.filter((page) => page !== INDEX).map((page) => basename(page));
  expect(pages.filter((page) => !linked.includes(page))).toEqual([]);
});

it('the page of the scenario format has every top-level key, every key of a client, and every operation', () => {
  interface Mapping {
    readonly properties: object;
  }
  const schema = JSON.parse(scenarioJsonSchema()) as Mapping & { readonly definitions: { client: Mapping } };
  const keys = [
    ...Object.keys(schema.properties),
    ...Object.keys(schema.definitions.client.properties),
    ...OPERATION_KINDS.map((kind) => definitionOf(kind).word),
  ];
  const page = read(join(MANUAL, 'scenario-format.md'));
  expect(keys.filter((key) => !new RegExp(`\`${key}[\`:]`).test(page))).toEqual([]);
});

it('the manual has the outage that was measured on real servers', () => {
  const measured = /^\| leader killed +\| ([\d.]+ s) +\| [^|]+\| ([\d.]+ s) /m;
  const [, real = '?', simulated = '?'] = measured.exec(read('test/real/README.md')) ?? [];
  const paragraphs = read(join(MANUAL, 'measurements.md')).split(/\n\n|\n(?=\|)/);
  expect(paragraphs.filter((text) => text.includes(real) && text.includes(simulated))).toHaveLength(1);
});

it('each figure in the README stands in the section of the measurements that it links to', () => {
  const sections = read(join(MANUAL, 'measurements.md')).replaceAll('`', '').split(/^## /m);
  const links = [...read('README.md').matchAll(/\[([^\]]*\d[^\]]*)\]\(\S*measurements\.md#([\w-]+)\)/g)];
  const missing = links.flatMap(([, text = '', anchor = '']) => {
    const section = sections.find((one) => one.toLowerCase().startsWith(`${anchor.replaceAll('-', ' ')}\n`));
    const figures = text.split(' to ');
    return figures.filter((figure) => section?.replaceAll('\n', ' ').includes(figure) !== true);
  });
  expect(links.length).toBeGreaterThan(2);
  expect(missing).toEqual([]);
});

describe('the package', () => {
  const packed = execSync('npm pack --dry-run --json --ignore-scripts', { encoding: 'utf8' });
  const [{ files }] = JSON.parse(packed) as [{ files: readonly { path: string }[] }];
  const isPacked = (wanted: string): boolean =>
    files.some(({ path }) => path === wanted || path.startsWith(`${wanted}/`));

  const copies = JSON.parse(read(join(MANUAL, 'old-paths.json'))) as Readonly<Record<string, string>>;

  it('has every page of the manual', () => {
    expect(USER_PAGES.filter((page) => !isPacked(page))).toEqual([]);
  });

  it('has a file at each old path', () => {
    expect(Object.keys(copies).filter((path) => !isPacked(path))).toEqual([]);
  });

  /** These were pages for users, and are now the READMEs of source folders. */
  it.each(['reports/README.md', 'scenarios/README.md', 'scenarios/fuzz/README.md', 'sim/README.md'])(
    'leads from %s to the manual',
    (old) => {
      expect(isPacked(old)).toBe(true);
      expect(read(old)).toMatch(/\]\([./\w]*manual\/[\w-]+\.md/);
    },
  );

  it('has every page that a message or a scenario names', () => {
    const sources = ['protocol', 'sim', 'scenarios', 'reports']
      .flatMap((folder) =>
        readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
      )
      .filter((path) => /\.(tsx?|yaml)$/.test(path));
    const named = sources.flatMap((source) => {
      const withoutComments = read(source).replaceAll(/\/\*\*[^]*?\*\/|(?:^|\s)\/\/ .*/gm, '');
      return withoutComments.match(/\b(?:[\w-]+\/)+[\w-]+\.md\b/g) ?? [];
    });
    expect(named).not.toEqual([]);
    expect(named.filter((path) => !isPacked(path.replace('node_modules/zabsim/', '')))).toEqual([]);
  });
});
