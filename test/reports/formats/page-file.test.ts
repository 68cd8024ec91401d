import { describe, expect, it } from 'vitest';
import { planAt } from '../../../reports/api/plans.ts';
import { pageWith } from '../../../reports/formats/page-file.ts';
import { pageName, runRequest } from '../../../reports/formats/page-request.ts';
import { Engine } from '../../../reports/page/engine/engine.ts';
import { overrideEdits } from '../../../scenarios/format/edits.ts';
import { loadScenario, loadText } from '../../../scenarios/format/loader.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';
import { DISK } from '../../../scenarios/io/files.ts';

describe('a page with runs', () => {
  it('keeps texts that contain HTML', () => {
    const text = '# </script><!-- $& ';
    const run = { scenario: 'mine', text, seed: '1', faults: [] };
    const page = pageWith('<script type="application/json" id="runs">[]</script>', [run]);
    const [, json = ''] = /^<script [^>]*>([^<]*)<\/script>$/.exec(page) ?? [];
    expect(JSON.parse(json)).toEqual([run]);
  });
});

describe('the request for a run with the ensemble of a zoo.cfg', () => {
  it('gives the same run without that file', () => {
    const loaded = loadScenario('client-cut-off', DISK, overrideEdits({ config: 'scenarios/first/zoo.cfg' }));
    if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
    const { plan } = loaded;
    const { text = '' } = runRequest({ scenario: 'client-cut-off', seed: '1', plan });
    const reloaded = loadText('written.yaml', text);
    if (!reloaded.ok) throw new Error(JSON.stringify(reloaded.problems));
    expect(runSimulation(reloaded.plan, '1').fingerprint).toBe(runSimulation(plan, '1').fingerprint);
  });
});

it('a scenario without a name has that of its file, in the list and in the title', () => {
  const plan = planOf('ensemble: { servers: 3 }\nduration: 2s');
  const request = runRequest({ scenario: 'checks/My file.yaml', seed: '1', plan });
  expect([request.scenario, new Engine().run(request).title]).toEqual(['My file.yaml', 'My file.yaml']);
});

it.each([
  ['unnamed', 'checks/stale-read.yaml', 'stale-read'],
  ['unnamed', 'C:\\checks\\v1.2.yml', 'v1.2'],
  ['mine', 'checks/stale-read.yaml', 'mine'],
])('the page of the scenario %s in %s is called %s', (name, path, page) => {
  expect(pageName({ name }, path)).toBe(page);
});

it('the page gets a scenario of the library by name, but another plan of that name as text', () => {
  const run = { scenario: 'majority-lost', seed: '1', plan: planAt('majority-lost') };
  expect(runRequest(run).text).toBeUndefined();
  expect(runRequest({ ...run, plan: { ...run.plan, durationMs: 99_000 } }).text).toContain('duration: 99s');
});
