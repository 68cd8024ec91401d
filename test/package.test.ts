import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { USER_PAGES } from './support/manual/examples.ts';
import { linksOf } from './support/manual/links.ts';
import { packedFiles } from './support/packed-files.ts';
import { repositoryFiles } from './support/repository-files.ts';

const read = (path: string): string => readFileSync(path, 'utf8');

describe('the package', () => {
  const files = packedFiles();
  const paths = new Set(files.map(({ path }) => path));
  const isPacked = (wanted: string): boolean =>
    paths.has(wanted) || files.some(({ path }) => path.startsWith(`${wanted}/`));

  it('has at most 12 MB', () => {
    expect(files.reduce((bytes, { size }) => bytes + size, 0)).toBeLessThanOrEqual(12_000_000);
  });

  it('has the simulator once for Node, and no source map', () => {
    const scripts = [...paths].filter((path) => /\.([cm]?js|map)$/.test(path));
    expect(scripts.filter((path) => !/^dist\/(bin|bundle)\/.*js$/.test(path))).toEqual([]);
    expect(scripts.filter((path) => /\bQuorumPeer = class\b/.test(read(path)))).toHaveLength(1);
  });

  it('has declarations that need no package that users lack', () => {
    const declarations = [...paths].filter((path) => path.endsWith('.d.ts')).map(read);
    const imported = declarations.join('').match(/(?<=(?:from |import\()['"])(?!\.|node:)[^'"]+/g);
    expect(new Set(imported)).toEqual(new Set(['fast-check', 'zookeeper']));
  });

  it('contains the schema of scenarios, which is not in Git, and that of the output', () => {
    expect(paths).toContain('scenarios/scenario.schema.json');
    expect(paths).toContain('reports/output.schema.json');
  });

  it('contains every file that its documentation links to', () => {
    const documents = [...paths].filter((path) => path.endsWith('.md'));
    expect(documents).toContain('reports/manual/fuzzing.md');
    expect(documents.flatMap(linksOf).filter(({ path }) => !paths.has(path))).toEqual([]);
  });

  it('has every page of the manual', () => {
    expect(USER_PAGES.filter((page) => !isPacked(page))).toEqual([]);
  });

  it('has every page that a message or a scenario names', () => {
    const sources = ['protocol', 'sim', 'scenarios', 'reports']
      .flatMap(repositoryFiles)
      .filter((path) => /\.(tsx?|yaml)$/.test(path));
    const named = sources.flatMap((source) => {
      const withoutComments = read(source).replaceAll(/\/\*\*[^]*?\*\/|(?:^|\s)\/\/ .*/gm, '');
      return withoutComments.match(/\b(?:[\w-]+\/)+[\w-]+\.md\b/g) ?? [];
    });
    expect(named).not.toEqual([]);
    expect(named.filter((path) => !isPacked(path.replace('node_modules/zabsim/', '')))).toEqual([]);
  });
});
