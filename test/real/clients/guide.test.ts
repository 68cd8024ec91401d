/** Follows reports/manual/java.md with Debian's Maven, Surefire, JUnit 5 and Curator. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { defined } from '../../../protocol/assert.ts';
import { blocksOf, exampleCommands, exampleFiles } from '../../support/manual/examples.ts';
import { filesIn, newFolder } from '../../support/reports/real-command-line.ts';
import { CURATOR } from './class-paths.ts';

const GUIDE = 'reports/manual/java.md';
const block = (has: string): string =>
  defined(
    blocksOf(GUIDE).find(({ text }) => text.includes(has)),
    has,
  ).text.trim();

const PROJECT = newFolder({
  ...Object.fromEntries(exampleFiles(GUIDE)),
  'pom.xml': block('<project').replace('5.9.0', 'debian').replace('2.22.2', '2.22.3'),
  '.mvn/maven.config': '-o -q -B -Dmaven.repo.local=/usr/share/maven-repo',
  '.mvn/jvm.config': '-XX:TieredStopAtLevel=1',
});

function shell(command: string, cwd = PROJECT): { readonly status: number | null; readonly output: string } {
  const env = { ...process.env, LC_ALL: 'C.UTF-8', npm_config_offline: 'true' };
  const { status, stdout, stderr } = spawnSync(command, { cwd, env, shell: true, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

function link(target: string, path: string): void {
  fs.mkdirSync(dirname(join(PROJECT, path)), { recursive: true });
  fs.symlinkSync(resolve(target), join(PROJECT, path));
}

let asWritten: ReturnType<typeof shell>;

beforeAll(() => {
  link('dist/reports/cli/main.js', 'node_modules/.bin/zabsim');
  for (const jar of CURATOR['5.9.0'].split(':')) link(jar, `lib/${basename(jar)}`);
  asWritten = shell(`${block('init --java')} -Dzabsim.seed=1`);
});

describe('the reader of the guide', () => {
  it('gets a test that passes as written', () => {
    expect(asWritten.output).toContain('✔ Every promise was kept in all 100 runs');
    expect(asWritten.status).toBe(0);
    expect(filesIn(join(PROJECT, 'src/test/java/example')).get('WorkerTest.java')).toContain(
      block('.check()'),
    );
  });

  it('finds a bug, repeats it without any file, and repairs it', () => {
    const path = join(PROJECT, 'src/test/java/example/Worker.java');
    const right = fs.readFileSync(path, 'utf8');
    const wrong = right.replace(block('System.exit'), '');
    const testWith = (source: string, flag: string) => {
      fs.writeFileSync(path, source);
      fs.rmSync(join(PROJECT, 'target'), { recursive: true });
      return shell(`mvn test ${flag}`);
    };
    const found = testWith(wrong, '-Dzabsim.seed=1');
    for (const piece of block('Added faults').split(/…|\n/)) expect(found.output).toContain(piece);
    const [flag = '', file = '?'] = [/-Dzabsim\.repeat=\S+/, /\w+-mutual-exclusion\.yaml/].map(
      (one) => one.exec(found.output)?.[0],
    );
    const repeated = testWith(wrong, flag);
    expect(repeated.output).toMatch(new RegExp(`AssertionError[^]*in 1 run of 1,[^]*${file}`));
    expect([found.status, repeated.status, testWith(right, flag).status]).toEqual([1, 1, 0]);
  });

  it.each(exampleCommands(GUIDE).filter((one) => one.includes('locks.yaml')))('runs %s', (command) => {
    expect(shell(`ZABSIM_SEED=1 ${command}`)).toEqual({
      status: 0,
      output: expect.stringContaining('✔') as string,
    });
  });
});

describe('Zabsim.java', () => {
  const WORKER = 'clients(1, example.Worker.class).runs(2).seed(5)';
  const JAVA = shell('command -v java').output.trim();

  /** Calls `check` without Maven. `before` stands in front of the command. */
  function check(call: string, before = '', cwd = PROJECT, jars = `${PROJECT}/lib/*`): string {
    const main = `class Main { public static void main(String[] args) { zabsim.Zabsim.${call}.check(); } }`;
    const classPath = `${PROJECT}/target/test-classes:${jars}`;
    return shell(`${before} ${JAVA} -cp '${classPath}' ${newFolder({ 'Main.java': main })}/Main.java`, cwd)
      .output;
  }

  it('is strict, and ignores the repetition of another test', () => {
    const output = check(`${WORKER}.duration(java.time.Duration.ofSeconds(9))`, 'ZABSIM_REPEAT=00000000:7/3');
    expect(output).toMatch(/AssertionError[^]*not tested in any of 2 runs[^]*-Dzabsim\.seed=5/);
  });

  it('fails a test that passes even in a control run, and says what to change', () => {
    const source = resolve('test/real/clients/TimeSlots.java');
    shell(`javac -cp 'target/test-classes:lib/*' -d target/test-classes '${source}'`);
    const output = check(
      'clients(2, TimeSlots.class).runs(2).seed(5).duration(java.time.Duration.ofSeconds(30))',
    );
    expect(output.replaceAll(/\s+/g, ' ')).toMatch(
      /AssertionError.*did not fail even in a control run.*let the clients.*-Dzabsim\.seed=5/,
    );
  });

  it('passes a scenario file and the options on', () => {
    const call = 'scenario("locks.yaml").allowKnown().calm(java.time.Duration.ofMinutes(3))';
    expect(check(call)).toContain('IllegalStateException: locks.yaml lasts');
  });

  it('says in one sentence what is missing', () => {
    const onlyNode = newFolder();
    fs.symlinkSync(process.execPath, join(onlyNode, 'node'));
    expect(check(WORKER, 'JAVA_25_HOME=/nowhere')).toContain('Exception: Java clients need a JDK 25');
    expect(check(WORKER, 'PATH=/nowhere')).toContain('Exception: Zabsim needs Node');
    expect(check(WORKER, `PATH=${onlyNode}`, onlyNode)).toContain('Exception: Zabsim is neither in');
    expect(check(WORKER, '', PROJECT, '/nowhere')).toMatch(/Exception: .*curator.* is missing; add its jar/);
  });

  it('writes any arguments into the scenario as they are', () => {
    const args = ['"] }\n#\\', ...fc.sample(fc.oneof(fc.string(), fc.string({ unit: 'binary' })), 100)];
    const inJava = args.map(
      (text) =>
        `java.net.URLDecoder.decode("${encodeURIComponent(text)}", java.nio.charset.StandardCharsets.UTF_8)`,
    );
    const folder = newFolder();
    check(`clients(1, Main.class, ${inJava.join()})`, 'PATH=/nowhere', folder);
    const [, text = ''] = [...filesIn(folder)].find(([name]) => name.endsWith('.yaml')) ?? [];
    expect(parse(text)).toHaveProperty('clients.worker.args', args);
  });
});
