import * as fc from 'fast-check';
import { parse } from 'yaml';
import { describe, expect, it } from 'vitest';
import { definitionOf, SETTING_NAMES, zooCfgKey } from '../../../protocol/settings.ts';
import { libraryNames } from '../../../scenarios/format/library.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import { parseZooCfg } from '../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { flowText, scalarText } from '../../../sim/model/plan/text/flow.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { arbitraryPlan } from '../../support/scenarios/arbitrary-plan.ts';
import { runPlan } from '../../support/sim/plans.ts';
import { libraryPlan } from '../../support/scenarios/library-plan.ts';
import { memoryFiles } from '../../support/scenarios/scenario-text.ts';

/** The plan without the places of its lines in a file. */
const anywhere = (plan: RunPlan): RunPlan => ({
  ...plan,
  clients: plan.clients.map((client) => ({
    ...client,
    activities: client.activities.map((step) => ({ ...step, source: '' })),
  })),
  timeline: plan.timeline.map((entry) => ({ ...entry, source: '' })),
  expectations: plan.expectations.map((expectation) => ({ ...expectation, source: '' })),
});

function reload(plan: RunPlan): RunPlan {
  const text = writeScenario(plan);
  const result = loadText('written.yaml', text, memoryFiles({}));
  if (!result.ok) throw new Error(`${JSON.stringify(result.problems, undefined, 1)}\n${text}`);
  return anywhere(result.plan);
}

describe('a plan that is written as a scenario file', () => {
  it('is the same after the file is loaded', async () => {
    await fc.assert(
      fc.property(arbitraryPlan, (plan) => {
        const { release = 'repaired' } = plan;
        expect(reload(plan)).toEqual(anywhere({ ...plan, release, ownRelease: release }));
      }),
      { numRuns: 60 },
    );
  });

  it.each(libraryNames())('is the same for %s of the library', (name) => {
    const plan = libraryPlan(name);
    expect(reload(plan)).toEqual(anywhere(plan));
  });
});

describe('the ensemble of a zoo.cfg', () => {
  const ZOO_CFG = 'initLimit=10\nsyncLimit=5\ndataDir=/zk\nclientPort=2181\nserver.1=a:1:2\nserver.2=b:1:2\n';
  const VALUES = ['-5', '-1', '0', '1', '7000', '2147483647', '0.5', 'true', 'yes', 'super:hash', 'x', ''];
  const keys = SETTING_NAMES.flatMap((name) => zooCfgKey(definitionOf(name).inZooKeeper) ?? []);

  it.each(keys)('is the same in a scenario file, whatever it says of %s', (key) => {
    const configs = VALUES.flatMap((value) => {
      const result = parseZooCfg(`${ZOO_CFG}${key}=${value}`);
      return result.ok ? [result.config] : [];
    });
    expect(configs.length).toBeGreaterThan(0);
    for (const config of configs)
      expect(reload(runPlan(config, { description: 'A test.' })).ensemble).toEqual(config);
  });
});

describe('data in a line of YAML', () => {
  it('is read as the same text', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.string({ unit: 'binary' }), fc.string(), fc.stringMatching(/^[-+0-9.exab: ]*$/)),
        (text) => {
          expect(parse(`[ ${scalarText(text)}, { a: ${scalarText(text)} } ]`)).toEqual([text, { a: text }]);
          expect(parse(`a: ${scalarText(text)}`)).toEqual({ a: text });
        },
      ),
      { numRuns: 1000 },
    );
  });

  it.each([
    [['zk1', 'any follower'], '[zk1, any follower]'],
    [{ for: '3s', until: undefined, to: true, n: -1 }, '{ for: 3s, to: true, n: -1 }'],
    [
      ['{n}', "it's", 'true', '12', '1e5', '0x1F', '', 'a: b', '10.0.0.1', 'h:2881'],
      `['{n}', "it's", 'true', '12', '1e5', '0x1F', '', 'a: b', 10.0.0.1, h:2881]`,
    ],
    [[[], {}], '[[], {}]'],
  ])('has quotes only where it needs them: %j', (data, text) => {
    expect(flowText(data)).toBe(text);
  });
});
