/** Decides what `init --java` changes in a project. It writes nothing, so an error leaves the project as it was. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { withoutMark } from '../../../io/decode-text.ts';
import { UsageError } from '../../../io/errors.ts';
import { reading } from '../../../io/node-files.ts';
import { type Build, type Module, REPOSITORY, VERSIONS, readBuildFile, shown, upwardsFrom } from './build.ts';

interface Jar {
  readonly version: string;
  readonly files: ReadonlyMap<string, Buffer>;
}

interface Edit {
  readonly path: string;
  readonly bytes: Buffer;
  /** The lines that are new or changed. */
  readonly lines: readonly string[];
}

export interface JavaSetup {
  /** The files of the repository that are missing or differ, by their paths. */
  readonly repository: readonly (readonly [path: string, bytes: Buffer])[];
  readonly edits: readonly Edit[];
  /** Zabsim has written these files and folders earlier, and the jar replaces them. */
  readonly obsolete: readonly string[];
  readonly example: readonly (readonly [path: string, text: string, purpose: string])[];
  /** What the user has yet to do, as sentences. */
  readonly needs: readonly string[];
}

/** Of the modules in this folder or below it, returns the one that the user must mean. */
export function chooseModule({ modules }: Build, folder: string): Module {
  const below = modules.filter((module) => upwardsFrom(module.folder).includes(folder));
  const clients = below.filter(({ dependencies }) => /curator|zookeeper/i.test(dependencies));
  const candidates = clients.length > 0 ? clients : below;
  const chosen =
    below.find(({ hasJar }) => hasJar) ??
    candidates.find((module) => module.folder === folder || candidates.length === 1);
  if (chosen !== undefined) return chosen;
  const names = candidates.map((module) => shown(module.folder)).join(', ');
  throw new UsageError(
    names === ''
      ? `the build in ${shown(folder)} has no module with code; add one, and run \`init\` again`
      : `the test could go into several modules; write one of these folders after \`init --java\`: ${names}`,
  );
}

export function javaSetup(build: Build, module: Module, jar: Jar): JavaSetup {
  const older = versionsIn(build).filter((version) => version !== jar.version);
  const edits = editsOf(build, module, jar.version, older);
  const texts = [...build.files.map(({ text }) => text), ...edits.flatMap(({ lines }) => lines)];
  const isNamed = texts.some((text) => text.includes(jar.version));
  const [copies, example] = [copiesIn(module), exampleFor(module)];
  const oldJars = older.map((version) => join(build.root, VERSIONS, version)).filter(hasOnlyJarFiles);
  return {
    repository: repositoryOf(build, jar),
    edits,
    obsolete: [...oldJars, ...copies.obsolete],
    example: copies.needs.length === 0 ? example.example : [],
    needs: [
      ...(isNamed ? [] : [`Your build names another version of zabsim-junit. Change it to ${jar.version}.`]),
      ...copies.needs,
      ...example.needs,
      ...module.obstacles,
    ],
  };
}

/** Many projects ignore `*.jar`, and a checkout that changed the line ends of the pom would break its checksum. */
const FOR_GIT = { '.gitignore': '!*\n', '.gitattributes': '* -text\n' };

const repositoryOf = ({ root, scripts }: Build, { version, files }: Jar): JavaSetup['repository'] =>
  [
    ...[...files].map(([name, bytes]) => [join(root, VERSIONS, version, name), bytes] as const),
    ...Object.entries({ ...FOR_GIT, ...scripts }).map(
      ([name, text]) => [join(root, REPOSITORY, name), Buffer.from(text)] as const,
    ),
  ].filter(([path, bytes]) => !existsSync(path) || !reading(path, () => readFileSync(path)).equals(bytes));

/** A version ends with a hash, so its text can be replaced wherever it stands: also in a property or a catalog. */
const VERSION = /\b\d+\.\d+\.\d+-[\da-f]{8,}\b/g;
const AFTER_OUR_NAME = new RegExp(`zabsim(?:\\W|junit|artifactId|[vV]ersion){1,80}(${VERSION.source})`, 'g');

/** The versions of the jar that the build names. */
const versionsIn = ({ root, files }: Build): readonly string[] => [
  ...new Set(
    files.flatMap(({ text }) => [
      ...(text.match(VERSION) ?? []).filter((version) => existsSync(join(root, VERSIONS, version))),
      ...[...text.matchAll(AFTER_OUR_NAME)].flatMap(([, version]) => version ?? []),
    ]),
  ),
];

const pathsBelow = (folder: string): readonly string[] =>
  existsSync(folder) ? reading(folder, () => readdirSync(folder, { recursive: true, encoding: 'utf8' })) : [];

const hasOnlyJarFiles = (folder: string): boolean =>
  existsSync(folder) && pathsBelow(folder).every((name) => name.startsWith('zabsim-junit-'));

/** All modules are upgraded together, because they share the repository. */
function editsOf(build: Build, module: Module, version: string, older: readonly string[]): readonly Edit[] {
  const upgraded = (text: string): string =>
    text.replace(VERSION, (one) => (older.includes(one) ? version : one));
  const linesOf = (text: string): readonly string[] => text.match(/.+/g) ?? [];
  return [module.file, ...build.files.filter(({ path }) => path !== module.file.path)].flatMap((file) => {
    const additions = file === module.file ? module.additions(version) : [];
    const extended = additions.reduceRight(
      (whole, { start, end, text }) => whole.slice(0, start) + text + whole.slice(end),
      file.text,
    );
    const changed = linesOf(file.text).filter((line) => upgraded(line) !== line);
    const lines = [...changed.map(upgraded), ...additions.flatMap(({ text }) => linesOf(text))];
    return lines.length === 0 ? [] : [{ path: file.path, bytes: file.encode(upgraded(extended)), lines }];
  });
}

/** The text of a file of sim/java-clients. */
export const javaSource = (path: string): string =>
  readFileSync(new URL(`../../../../sim/java-clients/${path}`, import.meta.url), 'utf8');

/** These are the SHA-256 of Sim.java and Zabsim.java, as Zabsim 0.3.0 wrote them into projects. */
const RELEASED_COPIES = new Set([
  '5dff027e7b2fe3d5d6c8e48a492566c9002aeb3a85c4344b7b7857cc31ceacbd',
  '4e7d18fb77cb6ad3a322f28391fb1b5ead0f0e22f85e6dff703b6e5a72ac1f38',
]);

function isUnchanged(copy: string): boolean {
  const text = withoutMark(readBuildFile(copy).text).replaceAll('\r\n', '\n');
  return (
    text === javaSource('Sim.java') || RELEASED_COPIES.has(createHash('sha256').update(text).digest('hex'))
  );
}

/** A copy hides the class in the jar. It must stay if the user has changed it, or if production code may need it. */
function copiesIn({ folder }: Module): Pick<JavaSetup, 'obsolete' | 'needs'> {
  const copies = (sources: string): readonly string[] =>
    ['Sim.java', 'Zabsim.java']
      .map((name) => join(folder, 'src', sources, 'java/zabsim', name))
      .filter(existsSync);
  const obsolete = copies('test').filter(isUnchanged);
  const kept = [...copies('main'), ...copies('test')].filter((path) => !obsolete.includes(path));
  return {
    obsolete,
    needs: kept.map(
      (path) =>
        `${shown(path)} was kept, because you have changed or moved it. It hides the newer class in the jar, so delete it when you can.`,
    ),
  };
}

const EXAMPLE = Object.entries({
  'Billing.java': 'a program with a lock',
  'Mailer.java': 'the service that it calls',
  'FakeMailer.java': 'the fake that all processes share',
  'BillingTest.java': 'the test',
});

/** The example needs these libraries. Each pattern also matches the usual dependencies that bring its library. */
const LIBRARIES = Object.entries({
  'org.apache.curator:curator-recipes':
    /curator-(?:recipes|x-discovery)|spring-(?:cloud-starter|integration)-zookeeper/,
  'org.junit.jupiter:junit-jupiter':
    /junit-?jupiter|spring-boot-starter-(?:\w+-)*test|junit5|kotlin\("test"\)/i,
});

/** An example that does not compile would break all tests of the module. One that the user has replaced stays away. */
function exampleFor({ folder, dependencies }: Module): Pick<JavaSetup, 'example' | 'needs'> {
  const sources = pathsBelow(join(folder, 'src'))
    .filter((path) => /\.(?:java|kt|groovy|scala)$/.test(path))
    .map((path) => join(folder, 'src', path));
  if (sources.some((path) => /\bzabsim\.(?:Zabsim|\*)/.test(readBuildFile(path).text)))
    return { example: [], needs: [] };
  const missing = LIBRARIES.flatMap(([name, pattern]) => (pattern.test(dependencies) ? [] : [name]));
  if (missing.length > 0) {
    const need = `The example needs ${missing.join(' and ')} among your dependencies. To get it, add that and run \`init\` again.`;
    return { example: [], needs: [need] };
  }
  const isTaken = sources.some(
    (path) => basename(dirname(path)) === 'example' && EXAMPLE.some(([name]) => name === basename(path)),
  );
  const names = isTaken ? ['example', 'invoices'] : ['example'];
  return {
    example: EXAMPLE.map(([name, purpose]) => [
      join(folder, 'src/test/java', ...names, name),
      javaSource(`project/${name}`).replace('package example', `package ${names.join('.')}`),
      purpose,
    ]),
    needs: [],
  };
}
