import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { OLDEST_NODE, VERSION } from '../sim/run/version.ts';
import { DOCUMENTS } from './support/manual/examples.ts';
import { type Link, linksOf } from './support/manual/links.ts';
import { repositoryFiles } from './support/repository-files.ts';

/** Rules of this repository that no other tool checks. */
const SOURCES = ['protocol', 'sim', 'scenarios', 'reports'];
const FOLDERS = [...SOURCES, 'test'];
const MAX_LINES = 420;
const MAX_COLUMNS = 120;

const filesBelow = (folder: string, ending: string): readonly string[] =>
  repositoryFiles(folder)
    .filter((path) => path.endsWith(ending))
    .sort((a, b) => (a < b ? -1 : 1));

const linesOf = (file: string): number => readFileSync(file, 'utf8').trimEnd().split('\n').length;

describe('the version in the sources', () => {
  it('is the version in package.json', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    expect(VERSION).toBe(version);
  });

  it('of the oldest supported Node is the one that package.json requires', () => {
    expect(JSON.parse(readFileSync('package.json', 'utf8'))).toHaveProperty(
      'engines.node',
      `>=${OLDEST_NODE}`,
    );
  });
});

describe('a module', () => {
  it('does not export `then`, because Vitest would hang while it imports the module', () => {
    const thenable = FOLDERS.flatMap((folder) => filesBelow(folder, '.ts')).filter((file) =>
      /^export (const|function) then\b/m.test(readFileSync(file, 'utf8')),
    );
    expect(thenable).toEqual([]);
  });
});

/** The headings of a Markdown file, as links name them. */
const headingsOf = (file: string): readonly string[] =>
  [...readFileSync(file, 'utf8').matchAll(/^#+ (.+)$/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** A link may also name an HTML anchor, such as that of an item in a list. */
const hasAnchor = (file: string, name: string): boolean =>
  headingsOf(file).includes(name) || readFileSync(file, 'utf8').includes(`<a id="${name}">`);

const leadsNowhere = ({ path, heading }: Link): boolean =>
  !existsSync(path) || (heading !== undefined && !hasAnchor(path, heading));

describe('the documentation', () => {
  it('has no broken links', () => {
    const broken = DOCUMENTS.flatMap((document) =>
      linksOf(document)
        .filter(leadsNowhere)
        .map(({ path, heading = '' }) => `${document}: ${path}#${heading}`),
    );
    expect(broken).toEqual([]);
  });
});

describe('source files', () => {
  it(`have at most ${MAX_LINES} lines`, () => {
    const long = SOURCES.flatMap((folder) => filesBelow(folder, '.ts')).filter(
      (file) => linesOf(file) > MAX_LINES,
    );
    expect(long).toEqual([]);
  });

  it(`have comments of at most ${MAX_COLUMNS} columns`, () => {
    const isLong = (line: string): boolean => line.length > MAX_COLUMNS && /^\s*(?:\/\/|\/?\*)/.test(line);
    const long = FOLDERS.flatMap((folder) => [...filesBelow(folder, '.ts'), ...filesBelow(folder, '.tsx')])
      .flatMap((file) => readFileSync(file, 'utf8').split('\n').filter(isLong))
      .map((line) => line.trim());
    expect(long).toEqual([]);
  });

  it('of the core declare each variable by itself, and not as in `const [a, b] = [x, y]`', () => {
    const squeezed = SOURCES.flatMap((folder) => [
      ...filesBelow(folder, '.ts'),
      ...filesBelow(folder, '.tsx'),
    ])
      .filter((file) => !file.includes('addons'))
      .filter((file) =>
        /^\s*(const|let) \[[^\]]*\] = \[((?!\.\.\.).)*\];$/m.test(readFileSync(file, 'utf8')),
      );
    expect(squeezed).toEqual([]);
  });

  it('contain no disabled checks and no notes of unfinished work', () => {
    const excuses = new RegExp(
      ['as a' + 'ny\\b(?! \\w)', '@t' + 's-', 'lint-d' + 'isable', 'TO' + 'DO'].join('|'),
    );
    const excused = FOLDERS.flatMap((folder) => filesBelow(folder, '.ts')).filter((file) =>
      excuses.test(readFileSync(file, 'utf8')),
    );
    // TypeScript has no other way to import the types of a package that may not be installed.
    expect(excused).toEqual(['sim/user-code/npm-client/zookeeper.ts']);
  });
});
