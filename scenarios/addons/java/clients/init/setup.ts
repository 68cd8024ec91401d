/** Decides what `init --java` changes in a project. It writes nothing, so an error leaves the project as it was. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../../../io/errors.ts';
import { findFiles } from '../../../../io/find-files.ts';
import { reading } from '../../../../io/node-files.ts';
import { type Build, type Module, REPOSITORY, VERSIONS, readBuildFile } from './build.ts';
import { shown, pathFrom, upwardsFrom } from '../../../../io/checkout.ts';
import type { JunitJar } from '../junit-jar.ts';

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
  readonly example: readonly (readonly [path: string, text: string, purpose: string])[];
  /** What the user has yet to do, as sentences. */
  readonly needs: readonly string[];
}

/** Of the modules in this folder or below it, returns the one that the user must mean. */
export function chooseModule({ modules }: Build, folder: string): Module {
  const below = modules.filter((module) => upwardsFrom(module.folder).includes(folder));
  const clients = below.filter(({ dependencies }) => /curator|zookeeper/i.test(dependencies));
  const candidates = clients.length > 0 ? clients : below;
  const listed = candidates.filter(({ isUnlisted }) => isUnlisted !== true);
  const choices = listed.length > 0 ? listed : below;
  const chosen =
    below.find(({ hasJar }) => hasJar) ??
    choices.find((module) => module.folder === folder || choices.length === 1);
  if (chosen !== undefined) return chosen;
  if (choices.length === 0)
    throw new UsageError(
      `the build in ${shown(folder)} has no module with code; add one, and run \`init\` again`,
    );
  const reason =
    listed.length > 0
      ? 'the test could go into several modules'
      : 'could not see which modules the settings include';
  const names = choices.map((module) => shown(module.folder)).join(', ');
  throw new UsageError(`${reason}; write one of these folders after \`init --java\`: ${names}`);
}

export function javaSetup(build: Build, module: Module, jar: JunitJar, wantsExample = false): JavaSetup {
  const others = versionsIn(build).filter((version) => version !== jar.version);
  refuseDowngrade(others, jar);
  const edits = editsOf(build, module, jar.version, others);
  const texts = [...build.files.map(({ text }) => text), ...edits.flatMap(({ lines }) => lines)];
  const isNamed = texts.some((text) => text.includes(jar.version));
  const [copies, sources] = [hidingCopies(module), sourcesOf(module)];
  // An example that the user has replaced stays away.
  const isOffered = !wantsExample && !sources.some(usesZabsim);
  const cautions = isOffered ? unseenLibraries(build, module) : [];
  const fits = isOffered && cautions.length === 0 && copies.length === 0;
  return {
    repository: repositoryOf(build, jar),
    edits,
    example: wantsExample || fits ? exampleFor(module, sources) : [],
    needs: [
      ...(isNamed
        ? []
        : [
            `Zabsim could not see which version of zabsim-junit your build names. Change it to ${jar.version}.`,
          ]),
      ...keptJars(build, others),
      ...copies,
      ...cautions,
      ...module.obstacles,
    ],
  };
}

/** The tests of the project may use what only the newer jar has. The hashes of one release have no order. */
function refuseDowngrade(named: readonly string[], { version }: JunitJar): void {
  const release = (one: string): string => one.replace(/-.*/, '');
  const newer = named.find(
    (one) => release(one).localeCompare(release(version), 'en', { numeric: true }) > 0,
  );
  if (newer !== undefined)
    throw new UsageError(
      `the build has zabsim-junit ${newer}, which is newer than this Zabsim; upgrade Zabsim, or write ${version} in its place and run \`init\` again`,
    );
}

/** No jar is deleted: a build may name it in any file, also outside of the project, or compute its name. */
const keptJars = ({ root }: Build, replaced: readonly string[]): readonly string[] =>
  replaced
    .map((version) => join(root, VERSIONS, version))
    .filter(existsSync)
    .map(
      (folder) =>
        `${shown(folder)} was kept, because a script that Zabsim could not see may name it. Search your build for ${basename(folder)}, and then delete the folder.`,
    );

/** Many projects ignore `*.jar`, and a checkout that changed the line ends of the pom would break its checksum. */
const FOR_GIT = { '.gitignore': '!*\n', '.gitattributes': '* -text\n' };

const repositoryOf = ({ root, scripts }: Build, { version, files }: JunitJar): JavaSetup['repository'] =>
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

/** The text of a file of sim/addons/java/clients. */
export const javaSource = (path: string): string =>
  readFileSync(new URL(`../../../../../sim/addons/java/clients/${path}`, import.meta.url), 'utf8');

/** A project without a build gets Sim.java as a source. Once it has the jar, that copy hides the newer class. */
const hidingCopies = ({ folder }: Module): readonly string[] =>
  findFiles(folder, 'src/*/java/zabsim/{Sim,Zabsim}.java').map(
    (path) => `${shown(join(folder, path))} hides the class in the jar, so delete it.`,
  );

const TESTS = 'src/test/java';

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

/** An example that does not compile would break all tests of the module, so in doubt the user decides. */
function unseenLibraries(build: Build, module: Module): readonly string[] {
  const seen = [module.dependencies, ...fromSiblings(build, module)].join('\n');
  const unseen = LIBRARIES.flatMap(([name, pattern]) => (pattern.test(seen) ? [] : [name]));
  if (unseen.length === 0) return [];
  return [
    `Zabsim could not see ${unseen.join(' and ')} among your dependencies, so it wrote no example. If your tests have what it needs, run \`init\` again with --example.`,
  ];
}

/** In Gradle, a module also gets what the modules that it uses declare with `api`. */
const fromSiblings = ({ root, modules }: Build, { dependencies }: Module): readonly string[] =>
  [...dependencies.matchAll(/\b(?:api|implementation|testImplementation)\W+project\(['"]:([^'"]+)/g)]
    .flatMap(([, name]) =>
      modules.filter(({ folder }) => pathFrom(root, folder).replaceAll('/', ':') === name),
    )
    .flatMap((sibling) => sibling.dependencies.match(/\bapi[ (]+['"][^'"]+/g) ?? []);

const sourcesOf = ({ folder }: Module): readonly string[] =>
  findFiles(folder, 'src/**/*.{java,kt,groovy,scala}').map((path) => join(folder, path));

const usesZabsim = (path: string): boolean => /\bzabsim\.(?:Zabsim|\*)/.test(readBuildFile(path).text);

/** The example gives way to classes of the project with its names, but not to an earlier copy of itself. */
function exampleFor({ folder }: Module, sources: readonly string[]): JavaSetup['example'] {
  const namesakes = sources.filter(
    (path) => basename(dirname(path)) === 'example' && EXAMPLE.some(([name]) => name === basename(path)),
  );
  const isCopy =
    namesakes.some(usesZabsim) && namesakes.every((path) => path.startsWith(join(folder, TESTS)));
  const names = namesakes.length === 0 || isCopy ? ['example'] : ['example', 'invoices'];
  return EXAMPLE.map(([name, purpose]) => [
    join(folder, TESTS, ...names, name),
    javaSource(`project/${name}`).replace('package example', `package ${names.join('.')}`),
    purpose,
  ]);
}
