/** Parses the values of `--what-if`. */
import { exactName, releaseNamed } from '../../../../protocol/release/release.ts';
import {
  definitionOf,
  type ServerSettings,
  isSimulated,
  SETTING_NAMES,
  type SettingName,
  zooCfgKey,
} from '../../../../protocol/settings.ts';
import { settingText } from '../../../../sim/model/plan/text/settings.ts';
import { settingSchema, settingsIn } from '../../../format/settings.ts';
import { DEFAULT_CONFIG } from '../../../../protocol/config.ts';
import { expectedRelease } from '../../../format/release.ts';
import { nearestWord } from '../../../../sim/kernel/nearest-word.ts';
import { fileKey } from '../../../../sim/kernel/quantities.ts';
import { UsageError } from '../../../io/errors.ts';

export interface WhatIfOptions {
  readonly settings: Partial<ServerSettings>;
  readonly release?: string;
  /** The session timeout of all clients. */
  readonly sessionMs?: number | undefined;
}

type Parsed = WhatIfOptions | { readonly problem: string };

/** A setting may be called as in a scenario, as in a zoo.cfg, or as a Java property. */
const NAMES: ReadonlyMap<string, SettingName> = new Map(
  SETTING_NAMES.filter(isSimulated).flatMap((name) => {
    const { inZooKeeper } = definitionOf(name);
    const words = [fileKey(name), zooCfgKey(inZooKeeper), inZooKeeper.property];
    return words.flatMap((word) => (word === undefined ? [] : [[word, name] as const]));
  }),
);

/** Parses `syncLimit=2`, `release=3.9.5`, or several such changes with commas, which then apply together. */
export function parseWhatIf(text: string): Parsed {
  let all: WhatIfOptions = { settings: {} };
  // A comma separates changes only if a `=` follows, because the name of a release may have commas too.
  for (const part of text.split(/,(?=[^,=]*=)/)) {
    const one = parsePart(part.trim());
    if ('problem' in one) return one;
    all = { ...all, ...one, settings: { ...all.settings, ...one.settings } };
  }
  return all;
}

/** Like `parseWhatIf`, but throws a UsageError. The check needs no logs, so a command can make it first. */
export function checkedWhatIf(text: string): WhatIfOptions {
  const change = parseWhatIf(text);
  if ('problem' in change) throw wrongWhatIf(text, change.problem);
  return change;
}

export const wrongWhatIf = (text: string, problem: string): UsageError =>
  new UsageError(`--what-if ${text}: ${problem}`);

function parsePart(text: string): Parsed {
  if (/^\d+\.\d/.test(text)) return parseRelease(text);
  const [, key = '', value = ''] = /^(?:-D)?([^=]*)=(.*)$/.exec(text)?.map((word) => word.trim()) ?? [];
  if (key === '' || value === '')
    return { problem: 'expected SETTING=VALUE, such as syncLimit=2 or release=3.9.5' };
  if (key === 'release') return parseRelease(value);
  if (key === 'sessionTimeout') {
    // A session timeout is written like maxSessionTimeout.
    const bound = parseSetting('maxSessionTimeout', key, value);
    return 'problem' in bound ? bound : { settings: {}, sessionMs: bound.settings.maxSessionTimeout };
  }
  const name = NAMES.get(key);
  if (name !== undefined) return parseSetting(name, key, value);
  const nearest = nearestWord(key, ['release', 'sessionTimeout', ...NAMES.keys()]);
  const hint = nearest === undefined ? 'reports/manual/settings.md lists them' : `did you mean ${nearest}?`;
  return { problem: `${key} is not one of the settings that Zabsim simulates; ${hint}` };
}

function parseRelease(name: string): Parsed {
  const found = releaseNamed(name);
  if ('unknown' in found) return { problem: `expected ${expectedRelease(found.unknown)}` };
  return { settings: {}, release: exactName(name) };
}

function parseSetting(name: SettingName, key: string, text: string): Parsed {
  // This text replaces zod's own words where a schema has no message, as for counts and shares.
  const error = (): string => `a number such as ${JSON.stringify(settingText(name, DEFAULT_CONFIG))}`;
  const parsed = settingSchema(name).safeParse(asInScenario(name, text), { error });
  if (parsed.success) return { settings: settingsIn({ [fileKey(name)]: parsed.data }) };
  return { problem: `${key} must be ${parsed.error.issues[0]?.message ?? error()}` };
}

/** A number without a unit means what it means in a zoo.cfg. */
function asInScenario(name: SettingName, text: string): string | number | boolean {
  const { value, inZooKeeper } = definitionOf(name);
  if (value.type === 'flag' && /^(true|yes|false|no)$/i.test(text)) return /^(true|yes)$/i.test(text);
  if (value.type === 'text' || Number.isNaN(Number(text))) return text;
  if (value.type === 'ms') return `${Number(text)}${inZooKeeper.unit === 'hours' ? 'h' : 'ms'}`;
  return inZooKeeper.unit === 'KiB' ? `${Number(text)}KiB` : Number(text);
}
