/** Compares the API reference with the type declarations of the built package. */
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { matchers } from '../../../reports/api/index.ts';
import { compileIn, exampleProject } from '../../support/manual/example-project.ts';
import { codeBlocks } from '../../support/manual/examples.ts';

const PAGE = readFileSync('reports/manual/api.md', 'utf8');

const DECLARATIONS = {
  zabsim: 'dist/reports/api/index.d.ts',
  'zabsim/fast-check': 'dist/reports/api/fast-check.d.ts',
  'zabsim/vitest': 'dist/reports/api/vitest.d.ts',
};

const program = ts.createProgram(Object.values(DECLARATIONS), {
  module: ts.ModuleKind.NodeNext,
  lib: ['lib.es5.d.ts'],
  types: [],
});
const checker = program.getTypeChecker();

const EXPORTS = Object.entries(DECLARATIONS).flatMap(([module, path]) => {
  const file = defined(program.getSourceFile(path), path);
  const symbols = checker.getExportsOfModule(defined(checker.getSymbolAtLocation(file), module));
  return symbols.map((symbol) => ({ module, name: symbol.name, symbol }));
});

/** The names that a text has as code: `name`, `name(…)` or `name[]`. */
const namesIn = (text: string): readonly string[] =>
  [...text.matchAll(/`(\w+)[`([]/g)].map(([, name = '']) => name);

/** The part of the page from where a type is introduced to the next heading. */
function sectionOf(type: string): string {
  const begin = PAGE.search(
    new RegExp(`^(?:### \`${type}\`$|\`${type}\`(?::| adds:| has )|.*\`${type}\`:$)`, 'm'),
  );
  return begin < 0 ? '' : (PAGE.slice(begin).split('\n#')[0] ?? '');
}

function membersOf(type: string): readonly string[] {
  const { symbol } = defined(
    EXPORTS.find(({ name }) => name === type),
    `the export ${type}`,
  );
  const members = checker.getDeclaredTypeOfSymbol(checker.getAliasedSymbol(symbol)).getProperties();
  return members.map(({ name }) => name);
}

const SIGNATURES = codeBlocks(PAGE)
  .filter(({ text }) => /^(?:function|type) /.test(text))
  .map(({ text }) => text)
  .join('');

const DECLARED = [...SIGNATURES.matchAll(/^(function|type) (\w+)/gm)].map(([, kind, name = '']) => ({
  kind,
  name,
}));

it('the API reference names every export', () => {
  const documented = [...namesIn(PAGE), ...DECLARED.map(({ name }) => name)];
  expect(EXPORTS.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['simulate', 'Time', 'faultsAround']),
  );
  expect(EXPORTS.map(({ name }) => name).filter((name) => !documented.includes(name))).toEqual([]);
});

it('the API reference has a row for every matcher', () => {
  expect(Object.keys(matchers).filter((name) => !PAGE.includes(`\n| \`${name}(`))).toEqual([]);
});

it.each([
  // `clients` belongs to the second table of `simulate`, and `SimulateCodeOptions` inherits from the first.
  ['SimulateOptions', 'simulate'],
  ['SimulateCodeOptions', 'simulate'],
  ...[
    'ExplainOptions',
    'SimulationOptions',
    'ClientContext',
    'Report',
    'Znode',
    'ZooKeeperConfig',
    'StartOptions',
    'RunningEnsemble',
    'ClientStatements',
    'Problem',
  ].map((type) => [type, type]),
])('the API reference describes every member of %s', (type, section) => {
  const documented = namesIn(sectionOf(section));
  expect(membersOf(type)).not.toEqual([]);
  expect(membersOf(type).filter((name) => !documented.includes(name))).toEqual([]);
});

it.each(['ScenarioError', 'ClientCodeError', 'ZooKeeperError', 'SimulationFailure'])(
  'the API reference describes every field of %s',
  (type) => {
    const documented = ['name', 'message', 'stack', ...namesIn(sectionOf(type))];
    expect(membersOf(type).filter((name) => !documented.includes(name))).toEqual([]);
  },
);

it('the API reference has the real signature of every function', () => {
  const isFunction = (symbol: ts.Symbol): boolean =>
    checker.getTypeOfSymbol(symbol).getCallSignatures().length > 0;
  const functions = EXPORTS.filter(({ symbol }) => isFunction(symbol)).map(({ name }) => name);
  const shown = DECLARED.filter(({ kind }) => kind === 'function').map(({ name }) => name);
  expect(new Set(shown)).toEqual(new Set(functions));

  const comparisons = DECLARED.map(({ kind, name }) => {
    const [real, onPage] = [name, `Page.${name}`].map((one) => (kind === 'function' ? `typeof ${one}` : one));
    return `{ const ${name}OnPage: Same<${real}, ${onPage}> = true; }`;
  });
  const source = [
    ...EXPORTS.map(({ module, name }) => `import type { ${name} } from '${module}';`),
    `declare namespace Page {\n${SIGNATURES}}`,
    'type Same<A, B> = [A, B] extends [B, A] ? true : false;',
    ...comparisons,
  ].join('\n');
  expect(compileIn(exampleProject([['signatures.ts', source]]), ['signatures.ts'])).toBe('');
});
