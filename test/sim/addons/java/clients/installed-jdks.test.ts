/** Imitates the folders of version managers. setup.test.ts has the choice among several JDKs. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findJdk, ownProgram, withJava } from '../../../../../sim/addons/java/jvm/find-jdk.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';

const jdkAt = (path: string, version = 25): Record<string, string> =>
  Object.fromEntries(
    ['release', 'bin/java', 'bin/javac'].map((file) => [`${path}/${file}`, `JAVA_VERSION="${version}"\n`]),
  );

describe('a JDK', () => {
  it.each([
    ['HOME', '.gradle/jdks/eclipse_adoptium-25-aarch64-os_x/jdk-25+36/Contents/Home'],
    ['HOME', '.asdf/installs/java/temurin-25'],
    ['HOME', '.local/share/mise/installs/java/25'],
    ['HOME', '.jenv/versions/25'],
    ['HOME', '.jabba/jdk/zulu@25/Contents/Home'],
    ['HOME', '.jbang/cache/jdks/25'],
    ['HOME', '.m2/jdks/jdk-25'],
    ['HOME', 'scoop/apps/temurin25-jdk/current'],
    ['SDKMAN_DIR', 'candidates/java/25-tem'],
    ['GRADLE_USER_HOME', 'jdks/eclipse_adoptium-25-amd64-linux.2'],
    ['LOCALAPPDATA', 'mise/installs/java/25'],
    ['ProgramFiles', 'Eclipse Adoptium/jdk-25-hotspot'],
  ])('is found below %s in %s', (name, path) => {
    const folder = newFolder(jdkAt(path));
    expect(findJdk({ HOME: newFolder(), [name]: folder })).toBe(join(folder, path));
  });

  it.each([
    ['.m2/toolchains.xml', '<!-- <jdkHome>ALL/a</jdkHome> --><jdkHome>\n  ALL/R&amp;D\n</jdkHome>'],
    ['.m2/toolchains.xml', '<jdkHome>${env.OURS}</jdkHome>'],
    ['.gradle/gradle.properties', 'org.gradle.java.installations.paths = /gone,\\\r\n  ALL/R\\&D\r\n'],
    [
      '.gradle/gradle.properties',
      '#org.gradle.java.home=ALL/a\norg.gradle.java.installations.fromEnv=NONE,OURS',
    ],
  ])('is found through %s with %j', (file, text) => {
    const all = newFolder({ ...jdkAt('a'), ...jdkAt('R&D') });
    const home = newFolder({ [file]: text.replaceAll('ALL', all) });
    expect(findJdk({ HOME: home, OURS: join(all, 'R&D') })).toBe(join(all, 'R&D'));
  });

  it('that runs the test comes first, unless it is too old', () => {
    const all = newFolder({ ...jdkAt('a'), ...jdkAt('new'), ...jdkAt('old', 17) });
    const found = (name: string) => findJdk({ JAVA_HOME: join(all, 'a'), ZABSIM_TEST_JDK: join(all, name) });
    expect([found('new'), found('old')]).toEqual([join(all, 'new'), join(all, 'a')]);
  });
});

describe("macOS's /usr/bin/java", () => {
  function macWith(script: string) {
    const stubs = {
      'usr/bin/java': '',
      'usr/bin/javac': '',
      'usr/libexec/java_home': `#!/bin/sh\n${script}`,
    };
    const root = newFolder({ ...stubs, ...jdkAt('.jdks/new'), ...jdkAt('old', 17) });
    chmodSync(join(root, 'usr/libexec/java_home'), 0o755);
    return { HOME: root, PATH: join(root, 'usr/bin') };
  }

  it('is no Java if the system knows no JDK', () => {
    const env = macWith('exit 1');
    expect(withJava(env).JAVA_HOME).toBe(join(env.HOME, '.jdks/new'));
  });

  it('stands for the JDK that the system knows', () => {
    const env = macWith('echo "$HOME/old"');
    expect([withJava(env), ownProgram('javac', env)]).toEqual([env, join(env.HOME, 'old/bin/javac')]);
  });
});
