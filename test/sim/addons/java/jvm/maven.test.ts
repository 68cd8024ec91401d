/** The real Maven, with a home of its own whose settings name a folder as the mirror of all repositories. */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { basename, join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { Cache } from '../../../../../sim/addons/java/jvm/cache.ts';
import { MavenError, mavenJars, pomOf } from '../../../../../sim/addons/java/jvm/maven.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';

const MIRROR = newFolder();
const HOME = newFolder({
  '.m2/settings.xml': `<settings><mirrors><mirror><id>ours</id><mirrorOf>*</mirrorOf><url>file://${MIRROR}</url></mirror></mirrors></settings>`,
});
/** No earlier test run has this group in its cache. */
const GROUP = basename(MIRROR);
const cache = new Cache(newFolder());
const WITH_MIRROR = { ...process.env, MAVEN_OPTS: `-Duser.home=${HOME}` };

const jarsOf = (names: readonly string[], env: NodeJS.ProcessEnv = WITH_MIRROR) =>
  mavenJars(
    names.map((name) => `${GROUP}:${name}:1`),
    { cache, env },
  );

/** `needs` has the scope of each dependency. Returns the path of the jar. */
function publish(name: string, needs: Readonly<Record<string, string>> = {}): string {
  const named = (one: string): string =>
    `<groupId>${GROUP}</groupId><artifactId>${one}</artifactId><version>1</version>`;
  const dependencies = Object.entries(needs).map(
    ([one, scope]) => `<dependency>${named(one)}<scope>${scope}</scope></dependency>`,
  );
  const pom = `<project><modelVersion>4.0.0</modelVersion>${named(name)}<dependencies>${dependencies.join('')}</dependencies></project>`;
  const folder = join(MIRROR, GROUP, name, '1');
  fs.mkdirSync(folder, { recursive: true });
  for (const [type, text] of Object.entries({ pom, jar: name })) {
    fs.writeFileSync(join(folder, `${name}-1.${type}`), text);
    fs.writeFileSync(join(folder, `${name}-1.${type}.sha1`), createHash('sha1').update(text).digest('hex'));
  }
  return join(folder, `${name}-1.jar`);
}

describe('the jars of Maven', () => {
  // The mirror also serves Maven's plugin, from the usual local repository.
  beforeAll(async () => {
    const [jar = ''] = await mavenJars(['org.slf4j:slf4j-api:2.0.17'], { cache, env: process.env });
    const local = jar.slice(0, jar.indexOf('/org/slf4j/'));
    for (const name of fs.readdirSync(local)) fs.symlinkSync(join(local, name), join(MIRROR, name));
  });

  it("come in Maven's order, and need Maven again only when one is gone", async () => {
    publish('web', { log: 'runtime', mock: 'test' });
    for (const name of ['log', 'mock', 'base']) publish(name);
    const jars = await jarsOf(['web', 'base']);
    expect(jars.map((jar) => fs.readFileSync(jar, 'utf8'))).toEqual(['web', 'log', 'base']);
    expect(await jarsOf(['web', 'base'], {})).toEqual(jars);
    fs.rmSync(jars[1] ?? '');
    await expect(jarsOf(['web', 'base'], {})).rejects.toThrow('install Maven');
  });

  it('are refused with the name of a missing one, until the mirror has it', async () => {
    publish('early', { late: 'compile' });
    await expect(jarsOf(['early'])).rejects.toThrow(/check the coordinates[^]*:late:jar:1/);
    publish('late');
    expect(await jarsOf(['early'])).toHaveLength(2);
  });

  it('are refused if a checksum is wrong', async () => {
    fs.appendFileSync(publish('damaged'), '!');
    await expect(jarsOf(['damaged'])).rejects.toThrow('Checksum validation failed');
  });

  it("are refused with the words of Maven's start script", async () => {
    await expect(jarsOf(['any'], { ...WITH_MIRROR, JAVA_HOME: HOME, JAVA_25_HOME: HOME })).rejects.toThrow(
      'JAVA_HOME',
    );
  });
});

describe('without an installed Maven', () => {
  it.each([0o755, 0o644])(
    'the wrapper above the module runs in its own folder, with the mode %d',
    async (mode) => {
      const project = newFolder({
        'my app/mvnw': '#!/bin/sh\nfor last; do :; done; echo "$PWD/a.jar" > "${last#*=}"',
        'my app/a.jar': '',
        'my app/module/pom.xml': '',
      });
      const root = fs.realpathSync(join(project, 'my app'));
      fs.chmodSync(join(root, 'mvnw'), mode);
      const jars = await mavenJars([`${GROUP}:wrapped:${mode}`], {
        cache,
        env: {},
        folder: join(root, 'module'),
      });
      expect(jars).toEqual([join(root, 'a.jar')]);
    },
  );
});

describe('coordinates', () => {
  it.each(['', 'a:b', 'a::1', 'a:b:jar:1', 'a:b:LATEST', 'a:b:[1,2)', 'a:..:1', '-Da:b:1', 'a:b:1\n'])(
    '%j are refused',
    (text) => {
      expect(() => pomOf([text])).toThrow('expected GROUP:ARTIFACT:VERSION');
    },
  );

  it('may be repeated, but not with another version', () => {
    expect(pomOf(['a:b:1', 'a:b:1'])).toBe(pomOf(['a:b:1']));
    expect(() => pomOf(['a:b:1', 'a:b:2'])).toThrow('both a:b:1 and a:b:2');
  });

  it('are refused wherever they have a character that XML, Maven or a path interprets', async () => {
    const right = 'org.a-b:c_2.13:1.0-RC+2';
    expect(pomOf([right])).toContain('<version>1.0-RC+2</version>');
    const special = fc.constantFrom('<', '>', '&', '$', '{', '/', '\\', ' ', ':', '\n');
    await fc.assert(
      fc.property(fc.nat(right.length), special, (at, text) => {
        expect(() => pomOf([right.slice(0, at) + text + right.slice(at)])).toThrow(MavenError);
      }),
    );
  });
});
