import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { EXAMPLE_LOGS, exampleFiles } from '../support/manual/examples.ts';
import { foreignRuntime, withCompiler } from './foreign-jdks.ts';
import { addJavaProject } from './java-project.ts';
import { PROGRAMS } from './programs.ts';
import { windowsPath, WineProject, withoutNpx, ZABSIM } from './wine.ts';

function found(pattern: RegExp, { output }: { readonly output: string }): string {
  expect(output).toMatch(pattern);
  return pattern.exec(output)?.[0] ?? '';
}

const FINGERPRINT = /fingerprint \w{16}/;
const README = readFileSync('README.md', 'utf8');

describe('the package under Wine, in a folder with spaces and parentheses,', () => {
  const project = new WineProject();
  beforeAll(() => project.install({ ...Object.fromEntries(exampleFiles('README.md')), ...PROGRAMS }));
  afterAll(() => project.close());

  it('prints the report of Linux for the command that Linux has printed', () => {
    const linux = project.sh(`${ZABSIM} run paused-leader.yaml --seed "5% (b)"`);
    const windows = project.cmd(
      withoutNpx(found(/npx zabsim --escaped view [^#\n]*/, linux).replace('view', 'run')),
    );
    expect(windows).toEqual(linux);
    expect(project.cmd(withoutNpx(found(/npx zabsim replay .*/, linux))).output).toContain(
      'reproduced bit for bit',
    );
  });

  it('finds the failure that Linux finds, and each system replays the file of the other', () => {
    const fuzz = `${ZABSIM} ${found(/fuzz --runs 4 --seed \d+ --release \S+/, { output: README })}`;
    const replay = /npx zabsim replay \S+/;
    const ofLinux = found(replay, project.sh(`${fuzz} --jobs 1 --failures found/linux`));
    const ofWindows = found(replay, project.cmd(`${fuzz} --jobs 1 --failures found\\windows`));
    expect(ofWindows).toBe(ofLinux);
    const replays = [
      project.sh(withoutNpx(ofWindows)),
      project.cmd(`${ZABSIM} replay "${windowsPath(project.folder)}\\found\\linux\\*.YAML"`),
    ];
    for (const { output } of replays) expect(output).toContain('reproduced bit for bit');
    expect(new Set(replays.map((one) => found(FINGERPRINT, one))).size).toBe(1);
  });

  it('explains the logs that a wildcard names as Linux does', () => {
    const logs = `node_modules/zabsim/${EXAMPLE_LOGS}/*.gz`;
    const windows = project.cmd(`${ZABSIM} logs ${logs.replaceAll('/', '\\')}`);
    expect(windows.output).toContain('No leader from');
    expect(windows).toEqual(project.sh(`${ZABSIM} logs ${logs}`));
  });

  // Wine takes seconds to load the modules of the API, so these tests share one start.
  describe('with the command of a failed property from a Linux with another locale and zone,', () => {
    let [linux, windows] = [{ output: '' }, { output: '' }];
    beforeAll(() => {
      linux = project.sh('node lib/both.mjs', { LC_ALL: 'de_DE.UTF-8', TZ: 'Asia/Tokyo' });
      windows = project.cmd(found(/cmd \/c .*/, linux));
    });

    it.each([
      ["lets code catch a library's assertion", /^kept \w{16}$/m],
      ['repeats the failure', FINGERPRINT],
      ['names its file and line', /my app \(copy\)\/lib\/property\.mjs:6:3/],
      ['saves it under the same name', /saved .*/],
      ['prints the command for Linux', /^ZABSIM_REPEAT=.* TZ=Asia\/Tokyo .*/m],
    ])('%s', (_, pattern) => {
      expect(found(pattern, windows)).toBe(found(pattern, linux));
    });
  });

  describe('with a JDK for Windows,', () => {
    const observe = `${ZABSIM} run observer.yaml --class-path Observer.java`;
    let jdk: string;
    const cmd = (line: string) => project.cmd(line, { JAVA_25_HOME: jdk });
    beforeAll(async () => {
      jdk = windowsPath(withCompiler(foreignRuntime('win_amd64')));
      await addJavaProject(project.folder);
    });

    it('shows a program the machine that Linux shows it, also in a second run', () => {
      const runs = [project.sh(`${observe} --seeds 1..2 --json`), cmd(`${observe} --seeds 1..2 --json`)];
      const [linux, windows] = runs.map(({ output }) => output.match(/"fingerprint":"\w+"/g) ?? output);
      expect(linux).toHaveLength(2);
      expect(windows).toEqual(linux);
    });

    it('repeats the failure of the Java guide from Linux through the jar, and replays its file', () => {
      const linux = project.sh('java -Dzabsim.seed=1 -cp "classes:jars/*" example.Main', {
        LC_ALL: 'C.UTF-8',
      });
      const repeat = found(/-Dzabsim\.repeat=\S+/, linux);
      const windows = cmd(`"${jdk}\\bin\\java" ${repeat} -cp "classes;jars/*" example.Main`);
      for (const pattern of [/invoice \S+ was sent twice/, /Seen .*/, FINGERPRINT])
        expect(found(pattern, windows)).toBe(found(pattern, linux));
      const folder = found(/build\/zabsim\/[^/]+/, linux);
      const replayed = cmd(
        `${ZABSIM} replay ${folder}/failures/*/*-code-survives.yaml --class-path "classes:jars/*:${folder}/classes"`,
      );
      expect(replayed.output).toContain('the same run as recorded');
    });

    it('refuses a private folder in one sentence that names WSL', () => {
      expect(cmd(observe.replace('observer.yaml', 'private.yaml --seed 1'))).toEqual({
        status: 2,
        output: expect.stringMatching(
          /^error: the client app .* private folder; on Windows, run it in WSL\n/,
        ) as string,
      });
    });
  });
});
