import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { clientClasses } from '../../../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import type { JavaLogEntry } from '../../../../sim/model/trace/java-evidence.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { planOf } from '../../../support/scenarios/scenario-text.ts';
import { runJdk } from '../rounds/java-25.ts';
import { libraryJars } from './class-paths.ts';

const LIBRARIES = ['slf4j-api', 'jul-to-slf4j', 'log4j-1.2', 'logback-classic', 'logback-core']
  .map((name) => `/usr/share/java/${name}.jar`)
  .concat(libraryJars(/^log4j-(api|core)-/))
  .join(':');

let host: ClientHost;
beforeAll(async () => {
  const folder = newFolder();
  runJdk('javac', '-nowarn', '-cp', LIBRARIES, '-d', folder, 'test/addons/java/clients/Logs.java');
  host = new ClientHost(await clientClasses(`${folder}:${LIBRARIES}`, folder), newFolder());
});
afterAll(() => host.close());

/** Leaves out the last entry, which is about the end of the process. */
function logOf(...args: readonly string[]): readonly JavaLogEntry[] {
  const scenario = { ensemble: { servers: 1 }, clients: { a: { java: 'Logs', args } }, duration: '2s' };
  return (
    runSimulation(host.attach(planOf(JSON.stringify(scenario))), '1').javaClients?.log.slice(0, -1) ?? []
  );
}

it.each(['bridge', 'jdk', 'log4j1', 'log4j2', 'logback', 'slf4j1.6'])(
  'each entry of %s from INFO on reaches the log once, with its level',
  (library) => {
    expect(logOf(library)).toMatchObject([
      { level: 'INFO', logger: 'shop', text: '1 2' },
      { level: 'WARN', logger: 'shop', text: 'late' },
      {
        level: 'ERROR',
        text: expect.stringMatching(/^failed\n/) as string,
        error: 'java.lang.Exception: why',
      },
      { text: 'done' },
    ]);
  },
);

it('any pattern gives the text that SLF4J makes of it', async () => {
  const pattern = fc.string({ unit: fc.constantFrom('{}', '{', '}', '\\', '.'), minLength: 1 });
  await fc.assert(
    fc.property(fc.array(pattern, { minLength: 30, maxLength: 30 }), (patterns) => {
      const log = logOf(...patterns);
      const textsAt = (wanted?: string): string[] =>
        log.filter(({ level }) => level === wanted).map(({ text }) => text);
      expect([...textsAt('INFO'), 'done']).toEqual(textsAt());
    }),
    { numRuns: 10 },
  );
});
