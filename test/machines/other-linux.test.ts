/** Runs Java programs on this machine, and with a JVM that has another locale and calls itself macOS. */
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { clientClasses } from '../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../sim/addons/java/clients/client-host.ts';
import { runSimulation } from '../../sim/run/simulation.ts';
import { libraryJars } from '../addons/java/clients/class-paths.ts';
import { newFolder } from '../support/reports/real-command-line.ts';
import { planOf } from '../support/scenarios/scenario-text.ts';

const OBSERVER = resolve('test/machines/Observer.java');
const AS_MAC = ['-Dos.name=Mac OS X', '-Dos.arch=aarch64', '-Dos.version=15.1', '-Djava.library.path=/opt'];
const scenarioOf = (main: string): string =>
  `ensemble: { servers: 1 }\nclients: { app: { java: ${main} } }\nduration: 5s`;

async function run(main: string, classPath: string, options: readonly string[]) {
  const classes = await clientClasses(classPath, newFolder());
  const host = new ClientHost({ ...classes, options: [...options, ...classes.options] }, newFolder());
  onTestFinished(() => host.close());
  const { fingerprint, javaClients } = runSimulation(host.attach(planOf(scenarioOf(main))), '1');
  return { fingerprint, lines: javaClients?.log.map(({ text }) => text) };
}

it('a program sees the same properties and folders, and a Math that is strict', async () => {
  const here = await run('Observer', OBSERVER, []);
  expect(here.lines).toEqual(
    expect.arrayContaining(['strict true', 'version 25+1', 'the process ends with the status 0']),
  );
  expect(await run('Observer', OBSERVER, AS_MAC)).toEqual(here);
});

it('a file can have any name in the locale C', () => {
  const cwd = newFolder({ 'one.yaml': scenarioOf('Observer') });
  const words = [resolve('dist/bin/zabsim.cjs'), 'run', 'one.yaml', '--verbose', '--class-path', OBSERVER];
  const env = { ...process.env, LC_ALL: 'C' };
  expect(spawnSync(process.execPath, words, { cwd, env, encoding: 'utf8' }).stdout).toContain(
    'names [grün-锁.txt]',
  );
});

it('only a jar with native libraries learns the real system', async () => {
  const folder = newFolder({
    'Asks.java': `public class Asks { public static void main(String[] words) {
      System.out.println(System.getProperty("os.name") + " " + org.xerial.snappy.OSInfo.getOSName()); } }`,
  });
  const classPath = `${join(folder, 'Asks.java')}:${libraryJars(/^snappy/)}`;
  expect((await run('Asks', classPath, AS_MAC)).lines?.[0]).toBe('Linux Mac');
});
