/** What programs of users can rely on in a built Zabsim of any release, with one fact in each line. */
import { spawn, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import ts from 'typescript';
import { defined } from '../../../protocol/assert.ts';
import { packedFiles } from '../../support/packed-files.ts';

const MAIN = 'dist/reports/cli/main.js';
const TESTDATA = resolve('test/testdata');

/** These commands are started with `--json` in a copy of the stored files. A release may not have all of them. */
const JSON_COMMANDS = {
  run: 'run first --seed 1',
  real: 'run ZABSIM-1 --seed 1 --real --rounds 1',
  replay: 'replay 457be05/failure-of-code.yaml',
  fuzz: 'fuzz --profile quick --seed 6 --runs 6 --release ZOOKEEPER-4685 --jobs 1 --shrink-time 1ms --run-timeout 20m',
  'fuzz-scenario':
    'fuzz ZOOKEEPER-4685 --release ZOOKEEPER-4685 --seed 1 --runs 3 --jobs 1 --shrink-time 1ms --run-timeout 20m',
  merge: 'merge 457be05/report.json',
  why: 'why ZOOKEEPER-4685 --release ZOOKEEPER-4685 --seed 1 --futures 5',
  check: 'check TESTDATA/zoo-cfg/five-servers.cfg',
  downtime: 'downtime TESTDATA/zoo-cfg/five-servers.cfg --seeds 1..1',
  'downtime-to':
    'downtime TESTDATA/operators/four-servers.cfg --to TESTDATA/operators/three-servers.cfg --seeds 1..1',
  'downtime-unchanged':
    'downtime TESTDATA/operators/three-containers.yaml --to TESTDATA/operators/three-containers-commented.yaml --seeds 1..1',
  logs: 'logs TESTDATA/logs/recorded/leader-paused',
  history: 'history',
  hunt: 'hunt --repeat 9105d272/hunt.yaml -- node TESTDATA/hunted-program.mjs',
};

/** A job in CI may be green with one of these commands, and must stay green. */
const STRICT_COMMANDS = {
  run: 'run first --seed 1 --strict',
  'fuzz-without-faults':
    'fuzz --profile TESTDATA/profile-without-faults.yaml --runs 2 --seed 1 --jobs 1 --strict',
  'downtime-unchanged': `${JSON_COMMANDS['downtime-unchanged']} --strict`,
};

const wordsOf = (line: string): readonly string[] =>
  line.split(' ').map((word) => word.replace('TESTDATA', TESTDATA));

const readJson = (...path: string[]): unknown => JSON.parse(readFileSync(join(...path), 'utf8'));

function call(root: string, words: readonly string[], cwd?: string): SpawnSyncReturns<string> {
  // With Java 25, real servers make the same run each time.
  const env = { ...process.env, JAVA_HOME: defined(process.env.JAVA_25_HOME, 'JAVA_25_HOME') };
  return spawnSync(process.execPath, [join(root, MAIN), ...words], { cwd, env, encoding: 'utf8' });
}

const outputOf = (root: string, words: readonly string[], cwd?: string): string =>
  call(root, words, cwd).stdout;

/** This field tells workers of the same build how to draw runs. It is private, and may change in any release. */
const PRIVATE_FIELD = 'fuzz-scenario.around.draws';

/** The keys of this field are the faults that were drawn. They share one path, because a release may draw others. */
const DRAWN_FAULTS = 'fuzz-scenario.tested.faults';

/** The path and the type of each value. The elements of an array share one path. */
function fieldsOf(value: unknown, path: string): readonly string[] {
  if (value === null || path === PRIVATE_FIELD) return [];
  if (Array.isArray(value)) return value.flatMap((one) => fieldsOf(one, `${path}[]`));
  if (typeof value !== 'object') return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, one]) =>
    fieldsOf(one, `${path}.${path === DRAWN_FAULTS ? '*' : key}`),
  );
}

function commands(root: string): readonly string[] {
  const names = outputOf(root, ['--help']).match(/(?<=^ {2})[a-z]+/gm) ?? [];
  return names.flatMap((name) => {
    const flags = outputOf(root, [name, '--help']).match(/(?<=^ {2})--\S+( [<[])?/gm) ?? [];
    // A flag whose value is optional has both forms.
    const forms = flags.flatMap((flag) => [flag, flag.replace(' [', '')]);
    return forms.map((flag) => `${name} ${flag.replace(/[<[]/, 'VALUE')}`);
  });
}

/** The entries of the package, each with the file of its declarations if it has one. */
function entriesOf(root: string): readonly (readonly [entry: string, file: string | undefined])[] {
  const { exports } = readJson(root, 'package.json') as { exports: Record<string, { types?: string }> };
  return Object.entries(exports).map(([entry, { types }]) => [entry, types && join(root, types)]);
}

const exported = (root: string): readonly string[] =>
  entriesOf(root).flatMap(([entry, file]) => [
    entry,
    ...(file === undefined ? [] : declaredIn(file).symbols.map(({ name }) => `${entry} ${name}`)),
  ]);

function declaredIn(file: string): { checker: ts.TypeChecker; symbols: readonly ts.Symbol[] } {
  const options = { module: ts.ModuleKind.NodeNext, lib: ['lib.es2023.d.ts'], strict: true, types: [] };
  const program = ts.createProgram([file], options);
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(defined(program.getSourceFile(file), file));
  return { checker, symbols: checker.getExportsOfModule(defined(module, file)) };
}

/** For each exported type of objects, the members that a value must have, as `ENTRY TYPE: MEMBER MEMBER`. */
const requiredMembers = (root: string): readonly string[] =>
  entriesOf(root).flatMap(([entry, file]) => {
    if (file === undefined) return [];
    const { checker, symbols } = declaredIn(file);
    return symbols.flatMap((symbol) => {
      const members = requiredIn(symbol, checker);
      return members === undefined ? [] : [`${entry} ${symbol.name}:`, ...members].join(' ');
    });
  });

/**
 * Undefined if the export is no type that users can write an object for. Only Zabsim makes the instances of a class.
 */
function requiredIn(exportedAs: ts.Symbol, checker: ts.TypeChecker): readonly string[] | undefined {
  const symbol = exportedAs.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exportedAs) : exportedAs;
  if (!(symbol.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias))) return undefined;
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  if (type.isClass() || !(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return undefined;
  const required = type.getProperties().filter(({ flags }) => !(flags & ts.SymbolFlags.Optional));
  return required
    .filter((member) => !isOfLanguage(member))
    .map(({ name }) => name)
    .sort();
}

/** The members of a type such as Uint8Array change with TypeScript, and not with Zabsim. */
const isOfLanguage = ({ declarations = [] }: ts.Symbol): boolean =>
  declarations.some((one) => one.getSourceFile().fileName.includes('/node_modules/typescript/'));

function passingCommands(root: string): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-interface-'));
  const passing = Object.entries(STRICT_COMMANDS).filter(
    ([, line]) => call(root, wordsOf(line), folder).status === 0,
  );
  rmSync(folder, { recursive: true });
  return passing.map(([name]) => name);
}

function jsonFields(root: string): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-interface-'));
  cpSync(join(TESTDATA, 'version-1'), folder, { recursive: true });
  const fields = Object.entries(JSON_COMMANDS).flatMap(([name, line]) => {
    const output = outputOf(root, wordsOf(line).toSpliced(1, 0, '--json'), folder);
    return output === '' ? [] : fieldsOf(JSON.parse(output), name);
  });
  rmSync(folder, { recursive: true });
  return fields;
}

/** The routes that the release describes, and the fields with which its server answers the queries among them. */
async function routes(root: string): Promise<readonly string[]> {
  const { paths } = readJson(root, 'reports/serve/openapi.json') as { paths: Record<string, object> };
  const facts: string[] = [];
  const words = [join(root, MAIN), 'serve', '--client-port', '0', '--control-port', '0'];
  const server = spawn(process.execPath, words, { stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = once(server, 'exit');
  try {
    const url = await controlUrl(server.stderr);
    for (const [path, methods] of Object.entries(paths)) {
      facts.push(...Object.keys(methods).map((method) => `${method} ${path}`));
      if ('get' in methods) facts.push(...fieldsOf(await (await fetch(url + path)).json(), `get ${path} `));
    }
    return facts;
  } finally {
    server.kill();
    await ended;
  }
}

async function controlUrl(input: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface({ input })) {
    const [url] = /http:\/\/127\.0\.0\.1:\d+/.exec(line) ?? [];
    if (url !== undefined) return url;
  }
  throw new Error('`zabsim serve` has printed no address');
}

/** Documents, pictures and code may move. */
const dataFiles = (root: string): readonly string[] =>
  packedFiles(root).flatMap(({ path }) => (/^dist\/|\.(md|png|ts)$/.test(path) ? [] : [path]));

/** Each reader takes the absolute path of the folder with package.json. */
export const READERS = {
  command: commands,
  export: exported,
  required: requiredMembers,
  passes: passingCommands,
  json: jsonFields,
  http: routes,
  file: dataFiles,
};

/**
 * Returns a function that says whether a fact of a release holds among those of today. A type may require fewer members
 * than it did, but no others. Each other fact must still be there as it was.
 */
export function holdsAmong(today: readonly string[]): (released: string) => boolean {
  const facts = new Set(today);
  return (released) => {
    if (!released.startsWith('required ')) return facts.has(released);
    const type = released.slice(0, released.indexOf(':') + 1);
    const words = today.find((fact) => fact.startsWith(type))?.split(' ');
    return words?.every((word) => released.split(' ').includes(word)) ?? false;
  };
}

export const RECORDINGS = join(TESTDATA, 'interfaces');

/** The facts of all recorded releases. Each line begins with the name of its reader. */
export const recordedFacts = (): readonly string[] =>
  readdirSync(RECORDINGS).flatMap((name) => readFileSync(join(RECORDINGS, name), 'utf8').trim().split('\n'));
