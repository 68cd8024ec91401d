import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { assert } from '../../protocol/assert.ts';
import { DEFAULT_CONFIG } from '../../protocol/config.ts';
import {
  definitionOf,
  isSimulated,
  SETTING_NAMES,
  type SettingName,
  zooCfgKey,
} from '../../protocol/settings.ts';
import { settingText } from '../../sim/model/plan/text/settings.ts';
import { fileKey, sizeText, timeText } from '../../sim/kernel/quantities.ts';
import { code, table, withTables } from '../support/manual/readme-table.ts';

const PAGE = 'reports/manual/settings.md';
const UPDATE = 'npx vitest run test/protocol/settings.test.ts -u';

/** The code of the servers, without comments. Their disk obeys forceSync, because it serves real servers too. */
const CODE = readdirSync('protocol', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !['settings.ts', 'zoo-cfg-keys.ts'].includes(file))
  .map((file) => join('protocol', file))
  .concat('sim/world/disk/device.ts')
  .map((path) => readFileSync(path, 'utf8').replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, ''))
  .join('\n');

function rowOf(name: SettingName): readonly string[] {
  const { inZooKeeper, description } = definitionOf(name);
  const { property = '', since, unit, on, off } = inZooKeeper;
  const word = on ?? off;
  const key = `${zooCfgKey(inZooKeeper) ?? `-D${property}`}${word === undefined ? '' : `=${word}`}`;
  const inZooCfg = unit === undefined ? code(key) : `${code(key)} in ${unit}`;
  const setting = code(fileKey(name));
  const names = inZooCfg === setting || !isSimulated(name) ? setting : `${setting} (${inZooCfg})`;
  return [names, defaultText(name), boundsText(name), since, description];
}

function defaultText(name: SettingName): string {
  const { value } = definitionOf(name);
  const textOf = (ms: unknown): string => code(timeText(Number(ms)));
  if ('laterDefaults' in value) {
    const later = (value.laterDefaults ?? []).map((one) => `since ${one.since} ${textOf(one.value)}`);
    return [textOf(value.default), ...later].join('; ');
  }
  const text = settingText(name, DEFAULT_CONFIG);
  const { default: inZooCfg } = definitionOf(name).inZooKeeper;
  if (text === '') return 'none';
  assert(typeof text !== 'object', 'a setting has a single value');
  if (inZooCfg === undefined) return code(String(text));
  return `${code(String(text))}; in a \`zoo.cfg\` ${inZooCfg === 0 ? 'required' : String(inZooCfg)}`;
}

function boundsText(name: SettingName): string {
  const { value } = definitionOf(name);
  if (value.type === 'flag' || value.type === 'text') return '';
  const { type, min = 0, max } = value;
  const atLeast = type === 'ms' ? `${min}ms` : type === 'bytes' ? sizeText(min) : min;
  return [min > 0 ? `at least ${atLeast}` : [], max === undefined ? [] : `at most ${max}`].flat().join(', ');
}

describe('a setting of the catalogue', () => {
  it.each(SETTING_NAMES.filter(isSimulated))('is obeyed by the servers: %s', (name) => {
    expect(CODE).toMatch(new RegExp(`\\b${name}\\b`));
  });

  it(`stands in the documentation (otherwise run: ${UPDATE})`, async () => {
    const rows = [table(['setting', 'default', 'bounds', 'since', 'meaning'], SETTING_NAMES.map(rowOf))];
    const expected = await withTables(PAGE, [{ name: 'settings', update: UPDATE, rows }]);
    await expect(expected).toMatchFileSnapshot(join(process.cwd(), PAGE));
  });
});
