/** `extends:` builds a scenario on other files, its bases. Each file becomes an edit of the bases before it. */
import { isMap, isScalar, type YAMLMap } from 'yaml';
import { z } from 'zod';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { BadInput } from '../io/errors.ts';
import { besideFile, displayPath, type FileReader, relativeTo } from '../io/files.ts';
import { migrateScenario } from '../stored/scenario.ts';
import { type Edit, editDocument } from './edits.ts';
import { libraryNames, namedPath } from './library.ts';
import { leavesOf, removeAt } from './yaml/tree-edits.ts';
import { validate } from './yaml/validate.ts';
import { type Path, YamlSource } from './yaml/yaml-source.ts';

const EXPECTED = 'the path of a scenario file, relative to this one, or a name that `zabsim list` shows';
const base = z.string({ error: EXPECTED }).min(1, { error: EXPECTED });

export const extendsKey = z
  .union([base, z.array(base).min(1, { error: 'at least one file' })], {
    error: `${EXPECTED}, or a list of them`,
  })
  .optional()
  .describe(
    'The file or built-in scenario to build on, or a list of them. Mappings merge by key, `timeline` and `expect` append, `null` removes a key, and other values replace.',
  );

/** Real suites have two or three levels. The limit also ends a cycle that symbolic links hide. */
const MAX_BASES = 32;
/** These keys describe one file or its recorded run, so other files don't inherit them. */
const NOT_INHERITED = ['name', 'description', 'recorded'];
/** Matches the keys whose values are paths, such as `ensemble.config`. It matches them inside a variant too. */
const PATH_KEY = /^vary$|^(vary\.(.+\.)?)?(ensemble\.myid\..+|(ensemble|timeline\.[\d*]+)\.config(\.\d+)*)$/;

/** A scenario file merged with its bases. */
export interface ScenarioDocument {
  readonly source: YamlSource;
  /** The paths of all bases, direct or not, in the order in which they were applied. */
  readonly bases: readonly string[];
}

/** Parses a scenario and merges its bases. Throws BadInput if one of the files can't be read. */
export function readDocument(path: string, text: string, files: FileReader): ScenarioDocument {
  const own = parsed(path, text);
  if (own.at(['extends']) === undefined) return { source: own, bases: [] };
  const bases = new Map<string, YamlSource>();
  collectBases(own, [displayPath(path)], bases, files);
  const edits = [...bases.values(), own].map((source): Edit => {
    const keys = source.portable(source.root as YAMLMap);
    for (const key of ['extends', ...(source === own ? [] : NOT_INHERITED)]) removeAt(keys, [key]);
    if (source !== own) rebasePaths(keys, source.file, path);
    return { kind: 'merge', keys, origin: { ...source.location(0), by: 'file' } };
  });
  return { source: orThrow(editDocument(parsed(path, '{}'), edits)), bases: [...bases.keys()] };
}

function orThrow<Value>(result: Value | BadInput['problems'][number][]): Value {
  if (Array.isArray(result)) throw new BadInput(result);
  return result;
}

const parsed = (path: string, text: string): YamlSource =>
  orThrow(YamlSource.parse(path, text, { migrate: migrateScenario }));

/** Adds the bases of `source` to `found`, each after its own bases. A base that two files share is applied once. */
function collectBases(
  source: YamlSource,
  chain: readonly string[],
  found: Map<string, YamlSource>,
  files: FileReader,
): void {
  const { extends: written = [] } = orThrow(validate(source, z.looseObject({ extends: extendsKey })));
  for (const [index, name] of [written].flat().entries()) {
    const at: Path = typeof written === 'string' ? ['extends'] : ['extends', index];
    const refusal = (...words: [string, string, (string | undefined)?]): BadInput =>
      new BadInput([source.problem(at, ...words)]);
    const path = namedPath(name, files) ?? displayPath(besideFile(source.file, name));
    if (chain.includes(path))
      throw refusal(`these files extend each other: ${[...chain, path].join(' → ')}`, 'no cycle');
    if (found.has(path)) continue;
    if (found.size + chain.length > MAX_BASES)
      throw refusal('there are too many bases', `at most ${MAX_BASES}`);
    const file = files.read(path);
    if (!file.ok)
      throw refusal(
        `can't read the base \`${path}\`: ${file.reason}`,
        EXPECTED,
        similarName(name, source, files),
      );
    const next = parsed(path, file.text);
    if (!isMap(next.root)) throw refusal(`\`${path}\` has no scenario keys`, EXPECTED);
    collectBases(next, [...chain, path], found, files);
    found.set(path, next);
  }
}

function similarName(name: string, { file }: YamlSource, files: FileReader): string | undefined {
  const neighbours = files.list(besideFile(file, besideFile(name, '.'))).map((one) => besideFile(name, one));
  const known = [...neighbours, ...libraryNames(files)].filter((one) => one !== name);
  return known.find((one) => one === `${name}.yaml`) ?? nearestWord(name, known);
}

/** A path in a base is relative to that base. This rewrites it to be relative to the scenario that's being loaded. */
function rebasePaths(keys: YAMLMap, base: string, scenario: string): void {
  for (const { steps, node } of leavesOf(keys)) {
    if (!isScalar(node) || typeof node.value !== 'string' || !PATH_KEY.test(steps.join('.'))) continue;
    // `config` may list the file of each server: `zk1.cfg,zk2.cfg,zk3.cfg`.
    const paths = node.value.split(',').map((path) => relativeTo(scenario, besideFile(base, path)));
    node.value = paths.join();
    node.source = paths.join();
  }
}
