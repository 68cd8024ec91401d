/** Small Java programs in the sealed JVM, without ZooKeeper. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import { Cache, REWRITTEN } from '../../../../../sim/addons/java/jvm/cache.ts';
import { javaFiles, runJava } from '../../../../../sim/addons/java/jvm/jdk.ts';
import {
  compileFor,
  prepareJdk,
  prepareProgram,
  type PreparedProgram,
  type SealedJdk,
} from '../../../../../sim/addons/java/jvm/prepare.ts';
import { SealedJvm } from '../../../../../sim/addons/java/jvm/sealed-jvm.ts';
import { runJdk } from '../../../../addons/java/rounds/java-25.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';

const SOURCES = new URL('programs/', import.meta.url);
const START_MS = 1_000_000_000_000;
/** Each race shows with one of the seeds from 1 to this. */
const SEEDS = 50;
const MAX_TURNS = 2000;

const programsOf = (type: string): string[] =>
  fs.readFileSync(new URL(`${type}.java`, SOURCES), 'utf8').match(/(?<=public static Object )\w+/g) ?? [];

let jdk: SealedJdk;
let classes: string;
let program: PreparedProgram;
let jvms: readonly [SealedJvm, SealedJvm];

function newJvm(of: PreparedProgram): SealedJvm {
  const folder = join(newFolder({ foreign: 'text' }), 'work');
  fs.mkdirSync(folder);
  return new SealedJvm(jdk.options, [of], folder);
}

beforeAll(async () => {
  jdk = await prepareJdk(new Cache(newFolder()));
  classes = await compileFor(jdk, javaFiles(SOURCES));
  program = await prepareProgram(jdk, [classes]);
  jvms = [newJvm(program), newJvm(program)];
  return () => jvms.forEach((jvm) => jvm.close());
});

/** What each of two processes of one run says. They take turns, with the same seeds. */
function run(jvm: SealedJvm, name: string, seed: number): string[] {
  jvm.beginRun();
  const processes = [1, 2].map((id) => ({ id, at: 0, said: '' }));
  for (const { id } of processes) jvm.start(id, 0, ['programs.Sealed', ...name.split('.')]);
  for (let turn = 0; processes.some(({ at }) => at >= 0); turn++)
    for (const one of processes.filter(({ at }) => at >= 0)) {
      if (turn > MAX_TURNS) throw new Error(`${name} does not end`);
      const lines = jvm.turn(one.id, [one.at, 1000 * START_MS + one.at, 1e6 * seed + turn, 100]).split('\n');
      one.at = Number.parseInt(lines.pop() ?? '');
      one.said += lines.map((line) => `${line}\n`).join('');
    }
  return processes.map(({ said }) => said.trim());
}

/** Also checks that the answer is the same in both processes, in a later run, and in another JVM. */
function answerOf(name: string, seed = 1): string {
  const [first = '', ...others] = [jvms[0], ...jvms].flatMap((jvm) => run(jvm, name, seed));
  expect(first).not.toContain('uncaught');
  expect(others).toEqual(others.map(() => first));
  return first;
}

describe('the seed', () => {
  it.each(programsOf('Draws'))('decides the draw %s', (name) => {
    expect(answerOf(`Draws.${name}`, 1)).not.toBe(answerOf(`Draws.${name}`, 2));
  });

  it.each(programsOf('Races'))(`shows the race %s within ${SEEDS} tries, but not in each`, (name) => {
    const answers = Array.from({ length: SEEDS }, (_, index) => answerOf(`Races.${name}`, index + 1));
    expect(new Set(answers)).toEqual(new Set(['true', name.startsWith('orderOf') ? 'deadlock' : 'false']));
  });
});

describe('a correct program', () => {
  const names = programsOf('Correct');
  let plain: readonly string[];
  beforeAll(async () => {
    plain = (await runJava(['-cp', classes, 'programs.Correct', ...names])).split('\n');
  });

  it.each(names)('gives what a plain JVM gives: %s', (name) => {
    for (const seed of [1, 2, 3, 4, 5])
      expect(answerOf(`Correct.${name}`, seed)).toBe(plain[names.indexOf(name)]);
  });
});

describe('a process', () => {
  it.each(programsOf('Clocks'))('reads the virtual time through %s', (name) => {
    expect(answerOf(`Clocks.${name}`)).toBe(String(START_MS));
  });

  it.each([
    ['threadIds', '1 Thread[#2,Thread-0,5,main]'],
    ['nameOfAPool', 'ForkJoinPool-1-worker-1'],
    ['pidAndMemory', `1 ${2 ** 29}`],
    ['properties', 'null UTC'],
    ['weakReference', 'kept'],
    ['beans', 'true'],
    ['uptime', '5'],
    ['threads', '1'],
    ['standardInput', '-1'],
    ['textOfANullPointer', 'null'],
    ['orderOfMethods', '[absent, run, wake]'],
    ['orderOfFiles', '[a, b, c, d, e]'],
    ['shutdownHook', 'main\nhook'],
  ])('has its own %s, whatever the machine is', (name, answer) => {
    expect(answerOf(`Surroundings.${name}`)).toBe(answer);
  });

  it('fails for a whole batch within a second, and is slowed down only if it goes on failing', () => {
    const [batch, further] = answerOf('Surroundings.failingLoop').split(' ').map(Number);
    expect(batch).toBe(0);
    expect(further).toBeGreaterThan(30);
  });

  const placeOf = (name: string): string => `at programs.Surroundings.${name}\\(Surroundings.java:\\d+\\)`;

  it.each([
    ['environment', 'java.lang.System.getenv'],
    ['realThreads', 'java.lang.management.ThreadMXBean.getPeakThreadCount'],
    ['collector', 'java.lang.ref.PhantomReference.<init>'],
    ['nativeCode', 'java.lang.System.load'],
    ['process', 'java.lang.ProcessBuilder.start'],
    ['foreignFile', 'the file ../foreign'],
  ])('names the uncontrolled call of %s with its place, and goes on', (name, call) => {
    expect(answerOf(`Surroundings.${name}`)).toMatch(new RegExp(`^${call} ${placeOf(name)}\n\\w+$`));
  });
});

describe('a class path', () => {
  it('is rewritten again where its cache is damaged', () => {
    const folder = newFolder();
    const file = (name: string): string => join(folder, REWRITTEN, `programs.${name}`);
    fs.mkdirSync(join(folder, REWRITTEN));
    const jvm = newJvm({ ...program, folder });
    const first = run(jvm, 'Draws.uuid', 1);
    jvm.close();
    const whole = fs.readFileSync(file('Draws'));
    fs.truncateSync(file('Draws'), 100);
    fs.truncateSync(file('Sealed'), 0);
    expect(run(jvm, 'Draws.uuid', 1)).toEqual(first);
    jvm.close();
    expect(fs.readFileSync(file('Draws'))).toEqual(whole);
  });

  it('takes a rewritten class of a jar from another one, unless a class that it uses differs', async () => {
    const withSetting = (field: string): Promise<string> => {
      const folder = newFolder({
        'Setting.java': `package programs; class Setting { ${field} }`,
        'Library.java':
          'package programs; public class Library { public static Object read() { return Setting.value; } }',
      });
      return compileFor(jdk, [join(folder, 'Setting.java'), join(folder, 'Library.java')]);
    };
    // A field moves into the state of its process, and a constant does not.
    const ofField = await withSetting('static int value = 1;');
    const ofConstant = await withSetting('static final int value = 2;');
    const jar = join(newFolder(), 'library.jar');
    runJdk('jar', 'cf', jar, '-C', ofField, 'programs/Library.class');
    const shared = join(jdk.folder, REWRITTEN);
    const readWith = (setting: string) => {
      const folder = newFolder();
      const jvm = newJvm({ ...program, folder, classPath: [jar, setting, classes] });
      const [answer] = run(jvm, 'Library.read', 1);
      jvm.close();
      const file = fs.readdirSync(shared).find((name) => name.startsWith('programs.Library-'));
      return { answer, writtenAt: fs.statSync(join(shared, defined(file, 'the shared class'))).mtimeMs };
    };
    const first = readWith(ofField);
    expect(readWith(ofField)).toEqual(first);
    expect([first.answer, readWith(ofConstant).answer]).toEqual(['1', '2']);
  });

  it.each([
    ['app.properties', true],
    ['git.properties', false],
  ])('has another hash after a change of %s: %s', async (name, differs) => {
    const folder = newFolder({ [name]: 'a=1' });
    const { hash } = await prepareProgram(jdk, [folder]);
    fs.writeFileSync(join(folder, name), 'a=22');
    expect((await prepareProgram(jdk, [folder])).hash !== hash).toBe(differs);
  });

  it('has a hash of all its classes, also of those that only a manifest names', async () => {
    const folder = newFolder({ manifest: 'Class-Path: vendor/\n' });
    const jar = join(folder, 'main.jar');
    fs.cpSync(classes, join(folder, 'vendor'), { recursive: true });
    runJdk('jar', '-c', '-f', jar, '-m', join(folder, 'manifest'));
    expect((await prepareProgram(jdk, [jar])).hash).toBe(program.hash);
    fs.appendFileSync(join(folder, 'vendor/programs/Draws.class'), 'changed');
    expect((await prepareProgram(jdk, [jar])).hash).not.toBe(program.hash);
  });
});
