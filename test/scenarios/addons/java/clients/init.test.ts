import { realpathSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import { gradleBuild } from '../../../../../scenarios/addons/java/clients/init/gradle.ts';
import { mavenBuild } from '../../../../../scenarios/addons/java/clients/init/maven.ts';
import { chooseModule, javaSetup } from '../../../../../scenarios/addons/java/clients/init/setup.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';

type Disk = Readonly<Record<string, string>>;

const [OLD, NEW] = ['0.3.0-0123abcd', '0.4.0-4567cdef'];
const jarOf = (version: string): string =>
  `zabsim-repository/zabsim/zabsim-junit/${version}/zabsim-junit-${version}.jar`;

/** What `init --java` would do, with paths from the project's folder. That folder is the user's home too. */
function setupOf(project: Disk | string, at = '.', wantsExample = false) {
  const root = realpathSync(typeof project === 'string' ? project : newFolder(project));
  const folder = join(root, at);
  const build = defined(mavenBuild(folder, root) ?? gradleBuild(folder), 'a build');
  const module = chooseModule(build, folder);
  const { edits, example, needs } = javaSetup(
    build,
    module,
    { version: NEW, files: new Map() },
    wantsExample,
  );
  return {
    jdks: module.jdks,
    bytes: edits[0]?.bytes,
    edited: Object.fromEntries(edits.map(({ path, bytes }) => [relative(root, path), bytes.toString()])),
    example: new Map(example.map(([path, text]) => [relative(root, path), text])),
    needs: needs.join('\n'),
  };
}

/** Nests the content in the elements of a path. */
const xml = (path: string, ...content: string[]): string =>
  path.split('/').reduceRight((inner, name) => `<${name}>${inner}</${name}>`, content.join(''));
const pom = (...parts: string[]): string => xml('project', xml('artifactId', 'shop'), ...parts);
const uses = (...names: string[]): string =>
  xml('dependencies', ...names.map((name) => xml('dependency/artifactId', name)));
const modules = (...names: string[]): string =>
  xml('packaging', 'pom') + xml('modules', ...names.map((name) => xml('module', name)));
const plugin = (name: string, content: string): string =>
  xml('build/plugins/plugin', xml('artifactId', `maven-${name}-plugin`), content);

const PARENT = xml('parent/artifactId', 'shop');
const READY = {
  'pom.xml': pom(uses('curator-recipes', 'junit-jupiter'), plugin('surefire', xml('version', '3.5.0'))),
};
const JAVA = 'plugins { id("java") }\n';

describe('a pom.xml', () => {
  const CHANGES = `<project>
  <name>Müller &oslash;</name>
  <dependencies>
    <!-- </dependencies> -->
+    <dependency>
+      <groupId>zabsim</groupId>
+      <artifactId>zabsim-junit</artifactId>
+      <version>${NEW}</version>
+      <scope>test</scope>
+    </dependency>
  </dependencies>
+  <repositories>
+    <repository>
+      <id>zabsim</id>
+      <url>file://\${project.basedir}/zabsim-repository</url>
+    </repository>
+  </repositories>
</project>
`;

  it.each<[string, (text: string) => Buffer]>([
    ['UTF-8', (text) => Buffer.from(text.replace('ü', '😀'))],
    ['a byte order mark and CRLF', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
    ['tabs', (text) => Buffer.from(text.replaceAll('  ', '\t'))],
    ['Latin-1', (text) => Buffer.from(text, 'latin1')],
    ['UTF-16LE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16BE', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])('with %s gets lines in its own style, and keeps all other bytes', (_, saved) => {
    const folder = newFolder();
    writeFileSync(join(folder, 'pom.xml'), saved(CHANGES.replace(/^\+.*\n/gm, '')));
    expect(setupOf(folder).bytes).toEqual(saved(CHANGES.replace(/^\+/gm, '')));
  });

  it('gets each entry once, in the lists of the project itself, whatever else it has', async () => {
    const others = fc.shuffledSubarray([
      `<!-- 😀 ${uses('zabsim-junit')} </project> -->`,
      xml('description', '<![CDATA[</dependencies>]]>'),
      xml('dependencyManagement', uses('zabsim-junit')),
      xml('profiles/profile', uses('h2'), xml('repositories')),
      plugin('compiler', uses('asm')),
    ]);
    const lists = fc.tuple(
      fc.constantFrom('', '<dependencies/>', '<dependencies ></dependencies\n>', uses('h2')),
      fc.constantFrom('', '<repositories />', xml('repositories/repository/id', 'ours')),
    );
    const gaps = fc.constantFrom('', '\n', '\r\n\t', '\r  ');
    await fc.assert(
      fc.property(others, lists, gaps, fc.boolean(), (kept, own, gap, isReversed) => {
        const parts = isReversed ? [...kept, ...own].reverse() : [...kept, ...own];
        const { edited } = setupOf({ 'pom.xml': pom(parts.join(gap)) });
        const text = edited['pom.xml'] ?? '';
        for (const part of kept) expect(text).toContain(part);
        const rest = kept.reduce((left, part) => left.replace(part, ''), text);
        expect(rest.match(/<dependencies|<repositories|>zabsim-junit<|<id>zabsim</g)).toHaveLength(4);
        expect(setupOf(edited).edited).toEqual({});
      }),
    );
  });

  it.each([
    [['junit'], true],
    [['junit', 'junit-vintage-engine'], false],
    [['junit-jupiter'], false],
  ])('with %j gets the dependency that runs JUnit 4 from seeds: %s', (names, isNeeded) => {
    const { edited } = setupOf({ 'pom.xml': pom(uses(...names)) });
    expect(edited['pom.xml']?.includes('<artifactId>zabsim-seeds</artifactId>')).toBe(isNeeded);
    expect(setupOf(edited).edited).toEqual({});
  });

  it('with JUnit 4 gets an artifact that obeys both the property and the variable for seeds', () => {
    const root = newFolder({ 'pom.xml': pom(uses('junit')) });
    const text = mavenBuild(root, root)?.scripts?.['zabsim/zabsim-seeds/1/zabsim-seeds-1.pom'];
    expect(text?.match(/(?<=<name>)[^<]+/g)).toEqual(['zabsim.seeds', 'env.ZABSIM_SEEDS']);
  });

  it('is refused by name if it is cut off anywhere', async () => {
    await fc.assert(
      fc.property(fc.nat(READY['pom.xml'].length - 1), (end) => {
        expect(() => setupOf({ 'pom.xml': READY['pom.xml'].slice(0, end) })).toThrow(
          /pom.xml is not valid XML.*line 1/,
        );
      }),
    );
  });

  it.each([
    [xml('properties/maven.compiler.source', '1.8'), 8],
    [xml('properties/java.version', '21'), 21],
    [plugin('compiler', xml('configuration/release', '${jdk}')) + xml('properties/jdk', '11'), 11],
    [xml('properties/java.version', '${java.version}'), 25],
  ])('below a parent with %s needs the JDK %i', (part, jdk) => {
    expect(setupOf({ 'pom.xml': pom(modules('app'), part), 'app/pom.xml': pom(PARENT) }).jdks).toEqual([jdk]);
  });

  it.each([
    ['', true],
    [plugin('surefire', xml('version', '2.19.1')), true],
    [plugin('surefire', xml('version', '2.22.2')), false],
    [xml('parent/artifactId', 'spring-boot-starter-parent'), false],
  ])('with %j gets a warning that Surefire may run no test: %s', (part, warns) => {
    expect(setupOf({ 'pom.xml': pom(part) }).needs.includes('surefire')).toBe(warns);
  });

  it.each([
    ['*', /<mirrorOf>\*,!zabsim</],
    ['*,!zabsim', /^$/],
    ['external:*', /^$/],
  ])('beside a mirror of %s gets the advice %s', (names, advice) => {
    expect(
      setupOf({ ...READY, '.m2/settings.xml': xml('settings/mirrors/mirror/mirrorOf', names) }).needs,
    ).toMatch(advice);
  });
});

describe('a script of Gradle', () => {
  it('gets one block at its end, whatever its comments and strings have', async () => {
    const lines = fc.shuffledSubarray([
      'buildscript { dependencies { classpath("a:b:1") } }',
      "// don't use zabsim-junit",
      '/* zabsim-junit " */',
      'exclude("**/*.txt")',
      "exclude '/*'",
      'description = """ " /* """',
    ]);
    await fc.assert(
      fc.property(lines, fc.constantFrom('\n', '\r\n'), (some, end) => {
        const text = [JAVA.trim(), '', ...some].join(end);
        const { edited } = setupOf({ 'build.gradle': text });
        const block = [
          'dependencies {',
          `    testImplementation(files("${jarOf(NEW)}"))`,
          '}',
          'apply from: "zabsim-repository/seeds.gradle"',
          '',
        ];
        expect(edited).toEqual({ 'build.gradle': [text, ...block].join(end) });
        expect(setupOf(edited).edited).toEqual({});
      }),
    );
  });

  it('names the configuration in quotes where Kotlin has no function for it', () => {
    expect(String(setupOf({ 'build.gradle.kts': 'apply(plugin = "java")' }).bytes)).toContain(
      '"testImplementation"(',
    );
  });

  it('is refused if it cannot have tests', () => {
    expect(() => setupOf({ 'build.gradle': '' })).toThrow('applies no plugin');
  });

  it.each([
    ['kotlin { jvmToolchain(11) }', [11, 17]],
    ['sourceCompatibility = JavaVersion.VERSION_21', [21]],
    ["sourceCompatibility = '1.8'", [17]],
    ['options.release.set(25)', [25]],
  ])('with %s needs the JDKs %j', (line, jdks) => {
    expect(setupOf({ 'build.gradle': JAVA + line }).jdks).toEqual(jdks);
  });

  it('has the libraries of its catalog and its conventions', () => {
    const { needs, example } = setupOf({
      'build.gradle': `${JAVA}dependencies { implementation libs.bundles.zk }`,
      'gradle/libs.versions.toml':
        'zk-locks = "org.apache.curator:curator-recipes:5.9.0"\nzk = [\n"zk-locks"]',
      'buildSrc/src/main/groovy/common.gradle': 'useJUnitJupiter()',
    });
    expect([needs, example.size]).toEqual(['', 4]);
    expect(setupOf({ 'build.gradle': JAVA }).needs).toContain('useJUnitPlatform()');
  });
});

describe.each<{ name: string; disk: Disk }>([
  {
    name: 'pom.xml',
    disk: {
      'pom.xml': pom(modules('api', 'services/app/pom.xml', '.'), uses('junit-jupiter')),
      'api/pom.xml': pom(PARENT),
      'services/app/pom.xml': pom(
        xml('parent', xml('artifactId', 'shop'), xml('relativePath', '../..')),
        uses('curator-recipes'),
      ),
    },
  },
  {
    name: 'build.gradle',
    disk: {
      'settings.gradle': 'include "api", ":services:app"',
      'build.gradle':
        'subprojects { apply plugin: "java"; dependencies { testImplementation "a:junit-jupiter" } }',
      'api/src/main/java/Api.java': '',
      'services/app/build.gradle': 'dependencies { implementation "a:curator-recipes" }',
    },
  },
])('of the modules of a $name', ({ name, disk }) => {
  const app = `services/app/${name}`;

  it.each(['.', 'services/app'])('the one with Curator gets the jar and the example, from %j', (at) => {
    const { edited, example } = setupOf(disk, at);
    expect(edited).toEqual({ [app]: expect.stringContaining('../../zabsim-repository') as string });
    expect([...example.keys()]).toContain('services/app/src/test/java/example/BillingTest.java');
  });

  it('the user chooses one if several fit', () => {
    const both = { ...disk, [`api/${name}`]: disk[app] ?? '' };
    expect(() => setupOf(both)).toThrow(/several modules.*api, .*services\/app$/);
    expect(Object.keys(setupOf(disk, 'api').edited)).toEqual([`api/${name}`]);
  });

  it('all are upgraded together', () => {
    const text = setupOf(disk).edited[app] ?? '';
    expect(setupOf({ ...disk, [app]: text.replaceAll(NEW, OLD) }, 'api').edited[app]).toBe(text);
  });
});

it("a folder that Gradle's settings do not name gets the jar only if the user names it", () => {
  const client = `${JAVA}dependencies { implementation 'a:curator-recipes' }`;
  const disk = {
    'settings.gradle': "include 'app'",
    'app/build.gradle': JAVA,
    'vendor/app/build.gradle': client,
  };
  const editedIn = (more: Disk, at?: string) => Object.keys(setupOf({ ...disk, ...more }, at).edited);
  expect(() => editedIn({})).toThrow('could not see which modules');
  expect(editedIn({ 'app/build.gradle': client })).toEqual(['app/build.gradle']);
  expect(editedIn({ 'build.gradle': JAVA, 'src/A.java': '' })).toEqual(['build.gradle']);
  expect(editedIn({}, 'vendor/app')).toEqual(['vendor/app/build.gradle']);
});

describe("if Gradle's settings compute their modules,", () => {
  it('the only module gets the jar', () => {
    const disk = { 'settings.gradle': "plugins { id 'find-modules' }", 'worker/build.gradle': JAVA };
    expect(Object.keys(setupOf(disk).edited)).toEqual(['worker/build.gradle']);
  });

  it.each([
    'rootDir.eachDir { include it.name }',
    'rootDir.eachDir { include(":${it.name}") }',
    "rootDir.eachDir { include ':' + it.name }",
    "apply from: 'modules.gradle'",
  ])('the only module with a client of ZooKeeper gets the jar: %s', (settings) => {
    const { edited } = setupOf({
      'settings.gradle': settings,
      'common/build.gradle': JAVA,
      'worker/build.gradle': `${JAVA}dependencies { implementation 'a:curator-recipes' }`,
    });
    expect(Object.keys(edited)).toEqual(['worker/build.gradle']);
  });
});

describe('an upgrade', () => {
  const withVersion = (version: string): Disk => ({
    'pom.xml': pom(
      xml('properties', xml('simulator', version), xml('other', '1.0.0-0123abcd')),
      uses('zabsim-junit'),
      xml('repositories/repository/id', 'zabsim'),
    ),
  });

  it('finds the version in a property, and says that the old jar stays', () => {
    const { edited, needs } = setupOf({ ...withVersion(OLD), [jarOf(OLD)]: '' });
    expect(edited).toEqual(withVersion(NEW));
    expect(needs).toContain(`${OLD} was kept`);
  });

  it('keeps the old jar if it cannot find the version, and says what to change', () => {
    const { needs } = setupOf({ ...withVersion('${elsewhere}'), [jarOf(OLD)]: '' });
    expect(needs).toContain(`Change it to ${NEW}`);
  });

  it('keeps a jar that an applied script names', () => {
    const dependency = `dependencies { testImplementation(files('../${jarOf(OLD)}')) }`;
    const { edited } = setupOf({
      'settings.gradle': "include 'a', 'b'",
      'a/build.gradle': JAVA + dependency,
      'b/build.gradle': `${JAVA}apply from: '../gradle/sim.gradle'`,
      'gradle/sim.gradle': dependency,
      [jarOf(OLD)]: '',
    });
    expect(Object.keys(edited)).toEqual(['a/build.gradle']);
  });

  it('replaces another build of its release, but no newer release', () => {
    const from = (version: string) => setupOf({ ...withVersion(version), [jarOf(version)]: '' });
    expect(from('0.4.0-ffffffff').edited).toEqual(withVersion(NEW));
    expect(() => from('0.10.0-0123abcd')).toThrow('newer than this Zabsim');
  });

  it.each(['src/test/java/zabsim/Sim.java', 'src/main/java/zabsim/Zabsim.java'])(
    'says that %s hides the jar',
    (path) => {
      const { example, needs } = setupOf({ ...READY, [path]: '' });
      expect([example.size, needs]).toEqual([
        0,
        expect.stringContaining(`${path} hides the class in the jar`),
      ]);
    },
  );
});

describe('the example', () => {
  it('is left out if it may not compile', () => {
    const { example, needs } = setupOf({
      'pom.xml': pom(uses('junit-jupiter'), xml('dependencyManagement', uses('curator-recipes'))),
    });
    expect([example.size, needs]).toEqual([
      0,
      expect.stringContaining('could not see org.apache.curator:curator-recipes among'),
    ]);
  });

  it.each([
    ['api', "implementation project(':common')", 4],
    ['implementation', "implementation project(':common')", 0],
    ['api', "runtimeOnly project(':common')", 0],
    ['api', '', 0],
  ])('with Curator as %s of a sibling, and with %j, has %i files', (configuration, use, files) => {
    const disk = {
      'settings.gradle': "include 'common', 'app'",
      'common/build.gradle': `${JAVA}dependencies { ${configuration} 'org.apache.curator:curator-recipes:5.9.0' }`,
      'app/build.gradle': `${JAVA}dependencies { ${use}; testImplementation 'a:junit-jupiter:5.9.2' }`,
    };
    expect(setupOf(disk, 'app').example.size).toBe(files);
  });

  it('is written on request, and a second request makes no second copy', () => {
    const { example, needs } = setupOf({ 'pom.xml': pom(PARENT) }, '.', true);
    expect([example.size, needs]).toEqual([4, '']);
    expect(setupOf({ ...READY, ...Object.fromEntries(example) }, '.', true).example).toEqual(example);
  });

  it('is left out if a test uses Zabsim already', () => {
    expect(setupOf({ ...READY, 'src/test/kotlin/MyTest.kt': 'import zabsim.Zabsim' }).example.size).toBe(0);
  });

  it('hides no class of the project', () => {
    const { example } = setupOf({ ...READY, 'src/main/java/example/Billing.java': '' });
    expect(example.get('src/test/java/example/invoices/Billing.java')).toMatch(/^package example.invoices;/);
  });
});
