/** `--maven`, and `.java` files in `--class-path`. */
import { describe, expect, it } from 'vitest';
import { commandInFolder, newFolder } from '../../../support/reports/real-command-line.ts';

const H2 = '--maven com.h2database:h2:2.3.232';

const scenario = (client: string): string =>
  `ensemble: { servers: 1 }\nclients: { app: { ${client} } }\nduration: 60s\n`;

describe('sources in the class path', () => {
  const folder = newFolder({
    'app.yaml': scenario('java: App'),
    'App.java':
      'public class App { public static void main(String[] args) { assert false : Words.text(); } }',
  });
  const runWith = (text: string) =>
    commandInFolder('run app.yaml --class-path App.java:Words.java'.split(' '), {
      folder,
      disk: { 'Words.java': `class Words {\nstatic String text() { return ${text}; } }` },
    });

  it('are compiled together with Sim, and again after a change', async () => {
    expect((await runWith('"hello " + zabsim.Sim.name()')).stdout).toContain('hello app');
    expect((await runWith('"goodbye"')).stdout).toContain('goodbye');
  });

  it('are refused with the place of a mistake', async () => {
    const { status, stderr } = await runWith('1');
    expect(stderr).toMatch(/^error: --class-path: .*Words\.java:2: error: incompatible types.*\n.+\n *\^/);
    expect(status).toBe(2);
  });
});

describe('--maven', () => {
  const disk = { 'app.yaml': scenario('java: org.h2.tools.Server, args: [-noSuchOption]') };

  it.each(['run app.yaml', 'run app.yaml --seeds 1..2', 'fuzz app.yaml --runs 1 --jobs 1'])(
    'is enough for `%s`, and stands in each printed command',
    async (command) => {
      const { status, stdout } = await commandInFolder(`${command} ${H2}`.split(' '), { disk });
      const printed = stdout.match(/npx zabsim .*/g) ?? [];
      expect(printed).not.toEqual([]);
      expect(printed.filter((line) => !line.includes(H2) || line.includes('--class-path'))).toEqual([]);
      expect(status).toBe(1);
    },
  );

  it.each(['run', 'view', 'replay', 'why', 'doctor', 'fuzz', 'merge', 'worker --queue'])(
    'is refused by `%s` if it names no version',
    async (command) => {
      const { status, stderr } = await commandInFolder(`${command} app.yaml --maven a:b`.split(' '), {
        disk,
      });
      expect(stderr).toContain('error: --maven: expected GROUP:ARTIFACT:VERSION');
      expect(status).toBe(2);
    },
  );
});

describe('a program that never reaches its peer', () => {
  it.each([
    ['run --seed 1', /^! Caution: app could not reach app:81/m],
    ['run --seeds 1..2', /^! Caution: app could not reach app:81[^]*Runs +2 of 2/m],
    ['fuzz --seed 1 --runs 2 --jobs 1 --no-controls', /^! Every promise was kept/m],
  ])('gets a warning in place of the tick from %s', async (command, verdict) => {
    const disk = {
      'app.yaml': 'ensemble: { servers: 3 }\nclients: { app: { java: WrongPort } }\nduration: 40s',
    };
    const words = [
      ...command.split(' '),
      'app.yaml',
      '--class-path',
      `${import.meta.dirname}/WrongPort.java`,
    ];
    const { status, stdout } = await commandInFolder(words, { disk });
    expect([status, stdout]).toEqual([0, expect.stringMatching(verdict)]);
  });
});
