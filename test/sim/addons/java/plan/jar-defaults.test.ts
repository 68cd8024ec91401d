import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import { definitionOf, SETTING_NAMES } from '../../../../../protocol/settings.ts';
import { DEFAULT_CONFIG } from '../../../../../protocol/config.ts';
import { DISK } from '../../../../../scenarios/io/files.ts';
import { loadPlanSources } from '../../../../../scenarios/load/sources.ts';
import { withDefaultsOfJars } from '../../../../../sim/addons/java/plan/jar-defaults.ts';
import { systemProperties } from '../../../../../sim/addons/java/servers/server-files.ts';
import { fileKey } from '../../../../../sim/kernel/quantities.ts';
import { valuesOf } from '../../../../../sim/model/plan/plan-settings.ts';
import type { RunPlan } from '../../../../../sim/model/plan/plan.ts';
import { flowText } from '../../../../../sim/model/plan/text/flow.ts';
import { settingText } from '../../../../../sim/model/plan/text/settings.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';

const ZOO_CFG = 'tickTime=2000\ndataDir=/data\nclientPort=2181\nsnapCount=100000\n';

/** Loads a scenario as a command with `--real` does. */
async function realPlan(text: string, config?: string): Promise<RunPlan> {
  const folder = newFolder({ 'a.yaml': `${text}\nduration: 9s`, 'zoo.cfg': ZOO_CFG });
  const options = { files: DISK, areServersReal: true, ...(config && { config: join(folder, config) }) };
  const { sources } = await loadPlanSources([join(folder, 'a.yaml')], options);
  return defined(sources[0], 'the scenario').planOf('1').plan;
}

const passedBy = ({ ensemble, statedSettings }: RunPlan): string =>
  systemProperties(ensemble, statedSettings).join(' ');

describe('a real server', () => {
  const PROPERTIES = SETTING_NAMES.flatMap((name) => {
    const {
      value,
      inZooKeeper: { property },
    } = definitionOf(name);
    return property === undefined || value.type === 'text' ? [] : [{ name, property }];
  });

  it.each(PROPERTIES)(
    'gets $property if the scenario states its default, and otherwise not',
    async ({ name, property }) => {
      const usual = flowText(settingText(name, { ...DEFAULT_CONFIG, [name]: DEFAULT_CONFIG[name] ?? 0 }));
      expect(passedBy(await realPlan(`ensemble: { servers: 3, ${fileKey(name)}: ${usual} }`))).toContain(
        `${property}=`,
      );
      expect(passedBy(await realPlan('ensemble: { servers: 3 }'))).not.toContain(`${property}=`);
    },
  );

  it.each([
    ['its zoo.cfg', 'ensemble: { config: zoo.cfg }', undefined, 'zookeeper.snapCount=100000'],
    ['--config', 'ensemble: { servers: 1 }', 'zoo.cfg', 'zookeeper.snapCount=100000'],
    [
      'jvmFlags',
      'ensemble: { config: zoo.cfg, jvmFlags: -Djute.maxbuffer=1048575 }',
      undefined,
      'jute.maxbuffer=1048575',
    ],
  ])('gets a default that a scenario states in %s', async (_, text, config, property) => {
    expect(passedBy(await realPlan(text, config))).toContain(property);
  });
});

describe('a changed default of unknown jars', () => {
  const NEW = { snapCount: 5000 };
  const ONLY_NEW = { releases: ['3.11.0'], defaults: [NEW] };

  it.each([
    ['applies if the scenario leaves the setting open', '', 5000],
    ["gives way to the scenario's value", 'snapCount: 70', 70],
    ['gives way to the old default if the scenario states it', 'snapCount: 100000', 100_000],
  ])('%s', async (_, setting, snapCount) => {
    const plan = withDefaultsOfJars(await realPlan(`ensemble: { servers: 3, ${setting} }`), ONLY_NEW);
    expect(plan.ensemble.snapCount).toBe(snapCount);
    expect(passedBy(plan)).toContain(`zookeeper.snapCount=${snapCount}`);
    expect(withDefaultsOfJars(plan, ONLY_NEW)).toEqual(plan);
  });

  it.each([
    ['an upgrade', ['3.10.0', '3.11.0'], [{}, NEW], [100_000, 5000]],
    ['a downgrade', ['3.11.0', '3.10.0'], [NEW, {}], [5000, 100_000]],
  ])('applies only while a server runs those jars in %s', async (_, releases, defaults, values) => {
    const plan = await realPlan(
      `ensemble: { servers: 3 }\ntimeline: [{ at: 2s, rollout: all, release: ${releases[1]} }]`,
    );
    expect([...valuesOf(withDefaultsOfJars(plan, { releases, defaults }), 'snapCount')]).toEqual(values);
  });
});
