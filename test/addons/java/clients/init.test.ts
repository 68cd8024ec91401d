/**
 * Runs `init --java` with the real jar. test/scenarios/addons/java/clients/init.test.ts has the forms of build files.
 */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { commandInFolder, filesIn, type InFolder } from '../../../support/reports/real-command-line.ts';

const WORKFLOW = '.github/workflows/zabsim-java.yml';
const SCRIPT = `plugins { id 'java' }
java { toolchain { languageVersion = JavaLanguageVersion.of(21) } }
`;

const init = (options: InFolder, folder = '.') => commandInFolder(['init', '--java', folder], options);

describe('zabsim init --java', () => {
  it.each(['.', 'app'])('in %j names the module, and puts the workflow at the root', async (at) => {
    const disk = Object.fromEntries(filesIn('test/testdata/cases/java-projects/init-modules'));
    const { stdout, files } = await init({ disk }, at);
    expect(stdout).toMatch(
      /^New in app\/pom.xml:\n\+ {5}<dependency>[^!]+The module app has the dependency/m,
    );
    expect(files.get('pom.xml')).toBe(disk['pom.xml']);
    expect([...files.keys()]).toEqual(
      expect.arrayContaining([WORKFLOW, 'app/src/test/java/example/BillingTest.java']),
    );
  });

  it('writes a workflow with the JDK, the wrapper and the folder of the build, and without npm', async () => {
    const { files } = await init(
      { disk: { '.git': '', 'shop/build.gradle': SCRIPT, 'shop/gradlew': '' } },
      'shop',
    );
    expect(files.get(WORKFLOW)).not.toContain('npm');
    const steps = [
      {},
      {},
      { with: { 'java-version': '25\n21\n' } },
      { run: './gradlew test', 'working-directory': 'shop' },
    ];
    expect(parse(files.get(WORKFLOW) ?? '')).toMatchObject({ jobs: { zabsim: { steps } } });
  });

  it('writes a jar that Git takes although the project ignores jars', async () => {
    const { folder } = await init({ disk: { 'build.gradle': SCRIPT, '.gitignore': '*.jar\nzabsim/\n' } });
    const git = (...words: string[]): string => execFileSync('git', words, { cwd: folder, encoding: 'utf8' });
    git('init', '--quiet');
    expect(git('ls-files', '--others', '--exclude-standard').match(/\.jar$/gm)).toHaveLength(3);
  });

  it('writes the example on request', async () => {
    const { files } = await commandInFolder(['init', '--example'], { disk: { 'build.gradle': SCRIPT } });
    expect([...files.keys()]).toContain('src/test/java/example/BillingTest.java');
  });

  it('changes nothing the second time, and brings back no deleted workflow', async () => {
    const { folder } = await init({ disk: { 'build.gradle': SCRIPT } });
    rmSync(join(folder, WORKFLOW));
    const before = filesIn(folder);
    const { stdout, files } = await init({ folder });
    expect(stdout).not.toMatch(/^(?:wrote|changed|removed)/m);
    expect([...files.keys()].filter((name) => files.get(name) !== before.get(name))).toEqual([]);
  });

  it('adds its jar beside an older one, and deletes no source of the user', async () => {
    const old = 'zabsim-repository/zabsim/zabsim-junit/0.2.9-0123abcd/zabsim-junit-0.2.9-0123abcd.jar';
    const copy = 'src/test/java/zabsim/Zabsim.java';
    const { files } = await init({
      disk: {
        'build.gradle': `${SCRIPT}dependencies { testImplementation files("${old}") }`,
        [old]: '',
        [copy]: 'package zabsim;',
      },
    });
    const [named = ''] = /zabsim-repository.*\.jar/.exec(files.get('build.gradle') ?? '') ?? [];
    expect([named, old, copy].map((path) => files.has(path))).toEqual([true, true, true]);
    expect(named).not.toBe(old);
  });

  it.each([
    [{ 'pom.xml': '<project>\n<dependencies>\n</project>' }, /pom.xml is not valid XML: .*line 3/],
    [{ 'build.gradle': SCRIPT, 'zabsim-repository': 'a file' }, /cannot write zabsim-repository/],
  ])('leaves %j as it is, and says why', async (disk, message) => {
    const { status, stderr, files } = await init({ disk });
    expect([status, stderr, Object.fromEntries(files)]).toEqual([2, expect.stringMatching(message), disk]);
  });
});
