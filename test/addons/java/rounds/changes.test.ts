import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { changesBetween } from '../../../../sim/addons/java/jvm/changes.ts';
import { prepareJdk, prepareProgram } from '../../../../sim/addons/java/jvm/prepare.ts';
import { SealedJvm } from '../../../../sim/addons/java/jvm/sealed-jvm.ts';
import { changeCoverage, type ChangedLine } from '../../../../sim/addons/java/jvm/changed-lines.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { runJdk } from './java-25.ts';

const twice = (code: string) => [code, code] as const;

/** Each `|` begins a line of a method, `!` marks those that count as changed, and `~` those beside a deletion. */
const CASES = [
  ['another constant', 'f(1);|f(2);|f(3);', 'f(1);|!f(7);|f(3);'],
  ['another comparison', 'if (a < b)|f(1);', '!if (a <= b)|f(1);'],
  ['another variable', 'f(1);|f(a);', 'f(1);|!f(b);'],
  ['a new variable before others', 'int d = a * a;|f(d);', '!long c = 5;|int d = a * a;|f(d);'],
  ['a deleted line', 'f(1);|f(2);|f(3);|f(4);|f(5);', 'f(1);|~f(2);|~f(4);|f(5);'],
  ['a moved brace', 'if (a < b) {|f(1);|}|f(2);', '!if (a < b) {|f(1);|f(2);|}'],
  ['a new lambda before another', 'run(() ->|f(1));', '!run(() -> f(a));|run(() ->|f(1));'],
  [
    'another caught type',
    'try {|f(1);|} catch (Error e) {|f(2);|}',
    'try {|f(1);|!} catch (Exception e) {|f(2);|}',
  ],
  ['a field that became volatile', 'f(1);|f(shared);', 'f(1);|!f(shared);'],
  ['only comments', 'f(1);|f(2);', '// One.|f(1);||f(2);'],
  ['another text', 'g("a" + a);|g("b" + b);', 'g("a" + a);|!g("c" + b);'],
  ['another order in a text', 'g("a" + a);', '!g(a + "a");'],
  ['another private field', 'f(new Inner().x);', '!f(new Inner().y);'],
  ['a concatenation for another target', ...twice('g("a" + a|+ Thread.currentThread() + \'c\');')],
  ['private members for another target', ...twice('Inner c = new Inner();|c.x = c.y;')],
  ['a buffer for another target', ...twice('java.nio.ByteBuffer.allocate(a).flip();')],
] as const;

const sourceOf = (side: 1 | 2): readonly string[] => [
  `public class Main { static ${side === 2 ? 'volatile' : ''} int shared;`,
  'static void f(int a) {} static void run(Runnable code) {}',
  'static void g(String a) {} private static class Inner { private int x, y; }',
  'public static void main(String[] words) throws Exception { m0(1, 2); m1(1, 2); m5(1, 2); m5(2, 1); Thread.sleep(1); }',
  ...CASES.flatMap((one, at) => [`static void m${at}(int a, int b) {`, ...one[side].split('|'), '}']),
  side === 2 ? 'static void more() { f(1); }' : '',
  '}',
  `class Library { int version() { return ${side}; } }`,
];

describe('the changed lines of a build', () => {
  let [lines, answer] = [[] as readonly ChangedLine[], ''];
  beforeAll(async () => {
    const jdk = await prepareJdk(new Cache(newFolder()));
    const programOf = (side: 1 | 2) => {
      const folder = newFolder({ 'Main.java': sourceOf(side).join('\n').replaceAll(/[!~]/g, '') });
      runJdk('javac', '--release', side === 1 ? '8' : '25', join(folder, 'Main.java'));
      return prepareProgram(jdk, [folder]);
    };
    const now = await programOf(2);
    const found = await changesBetween([now, await programOf(1)], { ...jdk, preferred: /Main.*/ });
    const jvm = new SealedJvm(jdk.options, [{ ...now, folder: found.folder }], newFolder());
    jvm.beginRun();
    jvm.start(0, 0, ['Main']);
    [lines, answer] = [found.lines, jvm.turn(0, [0, 0, 1, 0])];
    jvm.close();
  });

  it.each(CASES.map(([name, , now], at) => ({ name, now, at })))('are right for $name', ({ now, at }) => {
    const texts = lines
      .filter(({ method }) => method === `Main.m${at}`)
      .map(({ line, isNeighbour }) => `${isNeighbour ? '~' : '!'}${sourceOf(2)[line - 1]?.slice(1)}`);
    expect(texts).toEqual(now.split('|').filter((line) => /^[!~]/.test(line)));
  });

  it('are only those of the preferred classes', () => {
    expect(lines.filter(({ method }) => !method.startsWith('Main.m'))).toEqual([]);
  });

  it('say which of them are in a new method', () => {
    expect(lines.filter(({ isInNewMethod }) => isInNewMethod).map(({ method }) => method)).toEqual([
      'Main.more',
    ]);
  });

  it('are reported with their branches when a thread reaches them', () => {
    const lineOf = (text: string): number => sourceOf(2).indexOf(text) + 1;
    const coverage = changeCoverage(lines, answer.split('~').slice(1, -1).map(Number));
    const partly = [`Main.java:${lineOf('!if (a <= b)')}`];
    expect(coverage).toMatchObject({
      lines: 12,
      neighbours: 2,
      reachedLines: 3,
      branches: 4,
      reachedBranches: 3,
      partly,
    });
    expect(coverage.never).toContain(`the deletion at Main.java:${lineOf('~f(2);')}-${lineOf('~f(4);')}`);
  });
});
