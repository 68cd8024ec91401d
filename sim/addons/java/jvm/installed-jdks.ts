/** Where installers, version managers and build tools keep their JDKs. */
import * as fs from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { orElse } from '../../../kernel/errors.ts';
import { type Environment, IS_WINDOWS, variable } from './environment.ts';

/** On Windows, the installer of each vendor has a folder in `Program Files`. */
const VENDORS = ['Eclipse Adoptium', 'Java', 'Microsoft', 'Amazon Corretto', 'Zulu', 'BellSoft'];

/** On Windows, any user may create a folder such as /opt, so no program in it is trusted. */
const SYSTEM_FOLDERS = IS_WINDOWS
  ? []
  : [
      '/usr/lib/jvm',
      '/usr/lib64/jvm',
      '/usr/java',
      '/opt/java',
      '/Library/Java/JavaVirtualMachines',
      '/opt/homebrew/opt',
      '/usr/local/opt',
    ];

/** The folders that may have a JDK. Those that the user has named as toolchains come first. */
export function installedJdks(env: Environment): readonly string[] {
  const home = variable(env, IS_WINDOWS ? 'USERPROFILE' : 'HOME') ?? homedir();
  const folder = (name: string, usual: string): string => variable(env, name) ?? join(home, usual);
  const gradle = folder('GRADLE_USER_HOME', '.gradle');
  const data = variable(env, 'XDG_DATA_HOME') ?? folder('LOCALAPPDATA', '.local/share');
  const programs = variable(env, 'ProgramFiles');
  const parents = [
    join(folder('SDKMAN_DIR', '.sdkman'), 'candidates/java'),
    // IntelliJ downloads into these two.
    join(home, '.jdks'),
    join(home, 'Library/Java/JavaVirtualMachines'),
    join(gradle, 'jdks'),
    // Gradle may keep the top folder of the vendor's archive.
    ...foldersIn(join(gradle, 'jdks')),
    join(home, '.m2/jdks'),
    join(folder('ASDF_DATA_DIR', '.asdf'), 'installs/java'),
    join(variable(env, 'MISE_DATA_DIR') ?? join(data, 'mise'), 'installs/java'),
    join(folder('JENV_ROOT', '.jenv'), 'versions'),
    join(folder('JABBA_HOME', '.jabba'), 'jdk'),
    join(folder('JBANG_DIR', '.jbang'), 'cache/jdks'),
    ...foldersIn(join(folder('SCOOP', 'scoop'), 'apps')),
    ...(programs === undefined ? [] : VENDORS.map((vendor) => join(programs, vendor))),
    ...SYSTEM_FOLDERS,
  ];
  return [...mavenToolchains(home, env), ...gradleToolchains(gradle, env), ...parents.flatMap(foldersIn)];
}

function mavenToolchains(home: string, env: Environment): readonly string[] {
  const text = textOf(join(home, '.m2/toolchains.xml')).replace(/<!--[^]*?-->/g, '');
  return (text.match(/(?<=<jdkHome>)[^<]+/g) ?? []).map((path) =>
    path
      .trim()
      .replaceAll('&amp;', '&')
      .replaceAll('${user.home}', () => home)
      .replace(/\$\{env\.(\w+)\}/g, (whole, name: string) => variable(env, name) ?? whole),
  );
}

function gradleToolchains(gradle: string, env: Environment): readonly string[] {
  const text = textOf(join(gradle, 'gradle.properties')).replace(/\\(?:\r?\n|(.))/g, '$1');
  const listed = (key: string): readonly string[] =>
    new RegExp(`^[ \\t]*org.gradle.java.${key}[ \\t]*[=:](.*)`, 'm')
      .exec(text)?.[1]
      ?.trim()
      .split(/\s*,\s*/) ?? [];
  return [
    ...listed('home'),
    ...listed('installations.paths'),
    ...listed('installations.fromEnv').flatMap((name) => variable(env, name) ?? []),
  ];
}

export const foldersIn = (parent: string): readonly string[] =>
  orElse([], () => fs.readdirSync(parent).sort()).map((name) => join(parent, name));

/** The text is empty if the file cannot be read. */
export const textOf = (file: string): string => orElse('', () => fs.readFileSync(file, 'utf8'));
