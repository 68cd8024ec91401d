import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { behavioursOf, factsOf, releaseWithIssue } from '../../../protocol/release/release.ts';
import { libraryPath, defectNames } from '../../../scenarios/format/library.ts';
import { loadScenario, loadText } from '../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { type DefectRecord, titleOfDefect } from '../../../scenarios/history/catalogue/record.ts';
import { versionsText } from '../../../scenarios/history/defect-releases.ts';
import { loadCatalogue } from '../../../scenarios/history/runs/load-defects.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import type { PromiseResult, RunResult } from '../../../sim/model/trace/result.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { code, withTables, wrapped } from '../../support/manual/readme-table.ts';
import { DISK } from '../../../scenarios/io/files.ts';

const ISSUES = defectNames();
const SEEDS = ['1', '2'];

const README = 'scenarios/history/README.md';
const UPDATE = 'npx vitest run test/scenarios/history/history.test.ts -t "in its README" -u';

const isOurs = (issue: string): boolean => issue.startsWith('ZABSIM-');

/** A defect with a report has its anchor at that report. The site's search takes each other item as a section. */
function itemOf(defect: DefectRecord): string {
  const { id, scenario, versions, onlyWith, of } = defect;
  const title = `${id}: ${titleOfDefect(defect)}.`;
  const head =
    scenario?.report === undefined
      ? `<a id="${id.toLowerCase().replace('/', '-')}"></a>**${title}**`
      : `**[${title}](${scenario.report.replace(README, '')})**`;
  const does = defect.does.join(' ').replace(`${titleOfDefect(defect)}.`, '');
  const releases = of === 'Curator' ? versions.join(', ') : versionsText(versions);
  const setting = onlyWith === undefined ? '' : `, with ${code(onlyWith)}`;
  const otherIds = [scenario?.publishedAs, factsOf(id).alsoReportedAs, factsOf(id).advisory];
  const aliases = otherIds.flatMap((other) => (other === undefined ? [] : `Also known as ${other}.`));
  const sentences = [head, does.trim(), `Releases: ${releases}${setting}.`, ...aliases];
  return wrapped(`- ${sentences.filter((text) => text !== '').join(' ')}`, '  ');
}

function listOf({ id, of }: DefectRecord): string {
  if (of === 'Curator') return 'curator';
  return isOurs(id) ? 'found' : 'published';
}

const runsOf = (plan: RunPlan): readonly RunResult[] =>
  SEEDS.map((seed) => runSimulation(plan, seed, { slices: false }));

describe('the library of known defects', () => {
  it('is not empty', () => {
    expect(ISSUES.length).toBeGreaterThan(0);
  });

  it.each(ISSUES)('has a scenario for %s that loads', (issue) => {
    const loaded = loadScenario(issue, DISK);
    expect(loaded).toMatchObject({ ok: true, plan: { release: issue } });
    expect(loaded).not.toHaveProperty('namedRelease');
    const { name, description, history } = libraryPlan(issue);
    expect({ name, issue: history?.issue }).toEqual({ name: issue.toLowerCase(), issue });
    expect(description.length).toBeGreaterThan(100);
    expect(history?.title).toMatch(/^[A-Z].{10,79}[^.]$/);
    expect(behavioursOf(releaseWithIssue(issue))).not.toEqual([]);
  });

  it('names scripts for real servers, and reports, that exist', () => {
    const histories = ISSUES.map((issue) => libraryPlan(issue).history);
    const files = histories.flatMap((history) =>
      [history?.reproduced?.script ?? [], history?.report ?? []].flat(),
    );
    expect(files.length).toBeGreaterThan(0);
    const exists = (link: string): boolean => {
      const [file = '', anchor = ''] = link.split('#');
      return existsSync(file) && readFileSync(file, 'utf8').toLowerCase().includes(`\n## ${anchor}\n`);
    };
    expect(files.filter((file) => (file.includes('#') ? !exists(file) : !existsSync(file)))).toEqual([]);
  });

  it(`has each defect with a title and an anchor in its README (otherwise run: ${UPDATE})`, async () => {
    const defects = loadCatalogue().toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
    const lists = ['found', 'published', 'curator'].map((name) => ({
      name,
      update: UPDATE,
      rows: defects.filter((defect) => listOf(defect) === name).map(itemOf),
    }));
    const expected = await withTables(README, lists);
    await expect(expected).toMatchFileSnapshot(join(process.cwd(), README));
  });

  it.each(ISSUES.filter(isOurs))(
    'says either where real servers have shown %s, or why they have not',
    (issue) => {
      const { reproduced, notShown } = libraryPlan(issue).history ?? {};
      expect([reproduced, notShown].filter((one) => one !== undefined)).toHaveLength(1);
    },
  );

  it('has only own defects that real servers have shown, as the manual says', () => {
    expect(
      ISSUES.filter(isOurs).filter((issue) => libraryPlan(issue).history?.reproduced === undefined),
    ).toEqual([]);
  });

  it.each(ISSUES)('keeps every promise without the defect of %s', (issue) => {
    for (const { seed, verdict, outsideModel } of runsOf(libraryPlan(issue)))
      expect({ seed, verdict, outsideModel }).toEqual({ seed, verdict: 'kept', outsideModel: [] });
  });

  it.each(ISSUES)('has the same plan for %s after writing and loading it', (issue) => {
    const plan = libraryPlan(issue);
    const again = loadText('again.yaml', writeScenario(plan));
    expect(again.ok && again.plan.history).toEqual(plan.history);
  });

  it.each(ISSUES)('finds a scenario by its issue, with and without the folder: %s', (issue) => {
    expect(loadScenario(`history/${issue}`, DISK)).toEqual(loadScenario(issue, DISK));
  });

  it('starts each file with the schema that editors complete from', () => {
    for (const issue of ISSUES) {
      expect(readFileSync(libraryPath(`history/${issue}`), 'utf8'), issue).toMatch(
        /^# yaml-language-server: \$schema=\.\.\/scenario\.schema\.json\n/,
      );
    }
  });

  it('suggests the nearest name for an unknown one', () => {
    const [issue = ''] = ISSUES;
    expect(loadScenario(`${issue.slice(0, 4)}${issue.slice(5)}`, DISK)).toMatchObject({
      ok: false,
      problems: [{ suggestion: issue }],
    });
  });

  it('is part of the package', () => {
    const { files } = JSON.parse(readFileSync('package.json', 'utf8')) as { files: readonly string[] };
    expect(files).toContain('scenarios/history');
  });
});

describe('a known defect', () => {
  const known = new Map<string, readonly (PromiseResult | undefined)[]>();
  /** The verdicts of three seeds on the promise that the scenario names. The tests share these runs. */
  const verdictsOf = (issue: string) =>
    known.getOrInsertComputed(issue, () => {
      const plan = { ...libraryPlan(issue), release: issue };
      return [...SEEDS, 'three'].map((seed) =>
        runSimulation(plan, seed, { slices: false }).promises.find(
          ({ name }) => name === plan.history?.breaks,
        ),
      );
    });

  it.each(ISSUES)(
    'breaks the promise that its scenario names, and does the harm that it states: %s',
    (issue) => {
      for (const named of verdictsOf(issue).slice(0, SEEDS.length)) {
        expect([named?.kept, named?.voidedBy, named?.unknown]).toEqual([false, undefined, undefined]);
        expect(named?.evidence?.length).toBeGreaterThan(1);
      }
      expect(verdictsOf(issue)[0]?.harm ?? 'not broken').toBe(libraryPlan(issue).history?.harm);
    },
  );

  it.each(ISSUES)('has the same shape with every seed: %s', (issue) => {
    const shapes = [...new Set(verdictsOf(issue).flatMap((named) => named?.shape ?? []))];
    expect(shapes).toHaveLength(1);
  });

  it('has another shape than a defect with other evidence', () => {
    const apart = [1366, 1496, 1412, 1667, 4394, 4685, 1419, 1277, 790];
    const shapes = apart.map((number) => verdictsOf(`ZOOKEEPER-${number}`)[0]?.shape);
    expect(new Set(shapes).size).toBe(apart.length);
  });
});
