/**
 * Reads a Gradle build. Its scripts are programs, so they are only searched for words, and the dependency goes into a
 * block of its own at the end, which means the same in Groovy and Kotlin.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { orElse } from '../../../../../sim/kernel/errors.ts';
import { UsageError } from '../../../../io/errors.ts';
import { findFiles } from '../../../../io/find-files.ts';
import {
  type Build,
  type BuildFile,
  type Module,
  REPOSITORY,
  VERSIONS,
  isFile,
  lineEndOf,
  programIn,
  readBuildFile,
} from './build.ts';
import { shown, pathFrom, upwardsFrom, upwardsTo } from '../../../../io/checkout.ts';
import { SEEDS_SCRIPT, SEEDS_SCRIPT_TEXT } from './seeds.ts';

const CATALOG = 'gradle/libs.versions.toml';
/** These files are the plugins in which a build states what its modules share. */
const CONVENTIONS = '{buildSrc,build-logic}/src/main/{groovy,kotlin}/*';
const NO_MODULE = /^(?:\..*|src|build|buildSrc|target|node_modules)$/;

/** The build that this folder belongs to. As for Gradle, the nearest settings file marks its root. */
export function gradleBuild(folder: string): Build | undefined {
  const root = upwardsFrom(folder).find((above) => scriptIn(above, 'settings') !== undefined) ?? folder;
  const settings = scriptIn(root, 'settings');
  const listed = settings === undefined ? '' : codeOf(settings);
  const projects = settings === undefined ? [] : projectsBelow(root, listed);
  if (buildScriptIn(root) !== undefined) projects.unshift(root);
  if (!projects.some((project) => upwardsFrom(project).includes(folder))) return undefined;
  const isParent = (one: string): boolean => projects.some((other) => upwardsFrom(other).includes(one, 1));
  const scripts = [...projects.flatMap((one) => buildScriptIn(one) ?? []), ...conventionsOf(root)];
  return {
    root,
    command: `${programIn(root, 'gradle')} test`,
    modules: projects
      .filter((one) => hasSources(one) || !isParent(one))
      .map((one) => moduleOf(one, root, listed)),
    files: [...scripts, join(root, CATALOG), join(root, 'gradle.properties')].map(readBuildFile),
    scripts: { [SEEDS_SCRIPT]: SEEDS_SCRIPT_TEXT },
  };
}

const scriptIn = (folder: string, name: string): string | undefined =>
  [`${name}.gradle`, `${name}.gradle.kts`].map((file) => join(folder, file)).find(isFile);

/** Some builds name each script after its module. */
const buildScriptIn = (folder: string): string | undefined =>
  scriptIn(folder, 'build') ?? scriptIn(folder, basename(folder));

const hasSources = (folder: string): boolean => existsSync(join(folder, 'src'));

/** A project may have a folder of another user, such as the volume of a container. */
const foldersIn = (parent: string): readonly string[] =>
  orElse([], () => readdirSync(parent, { withFileTypes: true }))
    .flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
    .sort();

/** Settings may compute their modules, so each script counts. A module without a script must be named in them. */
const projectsBelow = (parent: string, settings: string): string[] =>
  foldersIn(parent).flatMap((name) => {
    const folder = join(parent, name);
    if (NO_MODULE.test(name) || scriptIn(folder, 'settings') !== undefined) return [];
    const isNamed = hasSources(folder) && settings.split(/['":]/).includes(name);
    return [
      ...(isNamed || buildScriptIn(folder) !== undefined ? [folder] : []),
      ...projectsBelow(folder, settings),
    ];
  });

const conventionsOf = (root: string): readonly string[] =>
  findFiles(root, CONVENTIONS).map((path) => join(root, path));

/** Strings are matched too, because an address or a pattern of files looks like the start of a comment. */
const STRING_OR_COMMENT =
  /("""[^]*?"""|'''[^]*?'''|"(?:\\.|[^"\\\r\n])*"|'(?:\\.|[^'\\\r\n])*')|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

const codeOf = (path: string): string => readBuildFile(path).text.replace(STRING_OR_COMMENT, '$1');

/** Settings may include any folder if `include` gets an expression, or if they apply another script. */
const COMPUTES_MODULES = /\binclude\b(?:[\s(]*[^\s('"]|.*[$+])|\bapply[\s(]+from\b/;

function moduleOf(folder: string, root: string, settings: string): Module {
  const file = readBuildFile(buildScriptIn(folder) ?? join(folder, 'build.gradle'));
  const parents = upwardsTo(root, folder)
    .slice(1)
    .flatMap((above) => buildScriptIn(above) ?? [])
    .map(codeOf)
    .filter((one) => /\b(?:subprojects|allprojects|project\s*\(.*\)\s*\{)/.test(one));
  const own = codeOf(file.path);
  const code = [own, ...parents, ...conventionsOf(root).map(codeOf)].join('\n');
  const hasJar = withCatalog(own, root).includes('zabsim-junit');
  return {
    folder,
    file,
    dependencies: withCatalog(code, root),
    isUnlisted:
      folder !== root &&
      !COMPUTES_MODULES.test(settings) &&
      !pathFrom(root, folder)
        .split('/')
        .every((name) => settings.includes(name)),
    hasJar,
    jdks: jdksOf(code),
    obstacles: /useJUnit(?:Platform|Jupiter)/.test(code)
      ? []
      : ['Zabsim could not see `tasks.test { useJUnitPlatform() }`. Gradle needs it for tests of JUnit 5.'],
    additions(version) {
      if (!/\b(?:plugins|apply)\b/.test(code))
        throw new UsageError(
          `${shown(file.path)} applies no plugin; begin it with \`plugins { id("java") }\``,
        );
      const jar = join(root, VERSIONS, version, `zabsim-junit-${version}.jar`);
      const script = pathFrom(folder, join(root, REPOSITORY, SEEDS_SCRIPT));
      const lines = [
        ...(hasJar ? [] : dependencyOn(pathFrom(folder, jar), file)),
        ...(own.includes(script)
          ? []
          : [file.path.endsWith('.kts') ? `apply(from = "${script}")` : `apply from: "${script}"`]),
      ];
      const end = file.text.length;
      return lines.length === 0
        ? []
        : [{ start: end, end, text: ['', ...lines, ''].join(lineEndOf(file.text)) }];
    },
  };
}

/** Adds the entries of the version catalog that the code uses, directly or through a bundle. */
function withCatalog(code: string, root: string): string {
  const entries = [
    ...readBuildFile(join(root, CATALOG)).text.matchAll(/^[ \t]*([\w.-]+)\s*=\s*(\[[^\]]*|.*)/gm),
  ];
  const dotted = (name = ''): string => name.replace(/[-_]/g, '.');
  const valuesOf = (names: readonly string[] | null): string =>
    entries
      .flatMap(([, key, value]) => (names?.map(dotted).includes(dotted(key)) === true ? [value] : []))
      .join();
  const bundles = valuesOf(code.match(/(?<=\blibs\.bundles\.)[\w.]+/g));
  return [code, valuesOf(code.match(/(?<=\blibs\.)[\w.]+/g)), valuesOf(bundles.match(/[\w.-]+/g))].join('\n');
}

const TOOLCHAIN = /(?:JavaLanguageVersion\.of|jvmToolchain)\W+(\d+)/;
const LEVEL =
  /(?:Compatibility|\.release(?:\.set)?)\W+(?:JavaVersion\.(?:VERSION_|toVersion\W+))?(?:1[._])?(\d+)/;

/** Gradle 9 needs at least this version, and Gradle 8 does not start on Java 25. */
const JDK_OF_GRADLE = 17;

/** A toolchain needs exactly its version, and Gradle itself may need a newer one. */
function jdksOf(code: string): readonly number[] {
  const toolchain = TOOLCHAIN.exec(code)?.[1];
  const ofGradle = Math.max(JDK_OF_GRADLE, Number(toolchain ?? LEVEL.exec(code)?.[1] ?? 0));
  return toolchain === undefined ? [ofGradle] : [Number(toolchain), ofGradle];
}

/**
 * The jar is named as a file. A repository in a module would hide those of the settings, or be forbidden by them, and
 * coordinates would need entries in lock files.
 */
function dependencyOn(jar: string, { path, text }: BuildFile): readonly string[] {
  // Kotlin has no function for the configuration if the script itself applies the plugin with `apply`.
  const needsQuotes =
    path.endsWith('.kts') && /\bapply\b/.test(text) && !/\btestImplementation\(/.test(codeOf(path));
  const configuration = needsQuotes ? '"testImplementation"' : 'testImplementation';
  const step = /^[ \t]+(?=\w)/m.exec(text)?.[0] ?? '    ';
  return ['dependencies {', `${step}${configuration}(files("${jar}"))`, '}'];
}
