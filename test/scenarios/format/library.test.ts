import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { libraryNames, libraryPath, listLibrary } from '../../../scenarios/format/library.ts';
import { loadScenario, loadText } from '../../../scenarios/format/loader.ts';
import { editorJsonSchema } from '../../../scenarios/format/editor-schema.ts';
import { scenarioJsonSchema } from '../../../scenarios/format/scenario.ts';
import { exampleFiles } from '../../support/manual/examples.ts';
import { DISK } from '../../../scenarios/io/files.ts';

describe('the library', () => {
  it.each(libraryNames())('has %s, which loads without warnings and has expectations', (name) => {
    const result = loadScenario(name, DISK);
    expect(result).toMatchObject({ ok: true, warnings: [] });
    const plan = result.ok ? result.plan : undefined;
    expect(plan?.name).toBe(name);
    expect(plan?.expectations.length).toBeGreaterThan(2);
    expect(plan?.clients.length).toBeGreaterThan(0);
  });

  it('gives each scenario a one-line title', () => {
    for (const { name, title } of listLibrary()) {
      expect(title, name).toMatch(/^[A-Z][^\n]{20,160}[.]$/);
    }
  });

  it('has every scenario that its page in the manual names', () => {
    const page = readFileSync('reports/manual/your-ensemble.md', 'utf8');
    const [section = ''] = /^## The scenario library$[^]*?^## /m.exec(page) ?? [];
    const named = [...section.matchAll(/`([a-z-]+)`/g)].map(([, name]) => name);
    expect(named.length).toBeGreaterThan(20);
    expect(libraryNames()).toEqual(expect.arrayContaining(named));
    expect(named).toEqual(
      expect.arrayContaining(libraryNames().filter((name) => name.startsWith('incident-'))),
    );
  });

  it.each(
    ['getting-started', 'scenario-format'].flatMap((page) => [...exampleFiles(`reports/manual/${page}.md`)]),
  )('can be extended with the example %s of the manual, which loads', (name, text) => {
    expect(loadText(name, text)).toMatchObject({ ok: true, warnings: [] });
  });

  it('starts each file with the schema that editors complete from', () => {
    for (const name of libraryNames()) {
      expect(readFileSync(libraryPath(name), 'utf8')).toMatch(
        /^# yaml-language-server: \$schema=\.\/scenario\.schema\.json\n/,
      );
    }
  });

  it('has a first scenario with a real zoo.cfg and myid files', () => {
    const result = loadScenario('first', DISK);
    expect(result.ok && result.plan.ensemble).toMatchObject({
      tickTime: 2000,
      initLimit: 10,
      syncLimit: 5,
      servers: [
        { sid: 1, host: 'master01', quorumPort: 2888, electionPort: 3888, clientPort: 2181 },
        { sid: 2, host: 'slave01', quorumPort: 2888, electionPort: 3888, clientPort: 2181 },
        { sid: 3, host: 'slave02', quorumPort: 2888, electionPort: 3888, clientPort: 2181 },
      ],
    });
  });
});

describe('scenario.schema.json', () => {
  it('is up to date; the build writes it', () => {
    expect(readFileSync('scenarios/scenario.schema.json', 'utf8')).toBe(editorJsonSchema());
  });

  it('is draft 7 and refuses unknown keys', () => {
    expect(JSON.parse(scenarioJsonSchema())).toMatchObject({
      $schema: 'http://json-schema.org/draft-07/schema#',
      additionalProperties: false,
      required: ['ensemble', 'duration'],
    });
  });
});
