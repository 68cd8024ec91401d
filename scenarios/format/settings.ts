/** The keys for server settings, which occur under `ensemble` and in the `settings` of a restart. */
import { z } from 'zod';
import { generateDigest } from '../../protocol/auth/digest-authentication-provider.ts';
import { otherLinesOf } from '../../protocol/other-lines.ts';
import type { NumberValue, SettingDefinition } from '../../protocol/setting-definition.ts';
import {
  definitionOf,
  type ServerSettings,
  SETTING_NAMES,
  type SettingName,
} from '../../protocol/settings.ts';
import { fileKey, sizeText, timeText } from '../../sim/kernel/quantities.ts';
import { RELEASE_DEFAULT } from '../../sim/model/plan/text/settings.ts';
import { isPublicDigest, SECRET_NAME } from './zoo-cfg/secrets.ts';
import { size, wholeMs, wholeMsOrNone } from './yaml/quantities.ts';

export function settingSchema(name: SettingName): z.ZodType {
  const { value, description } = definitionOf(name);
  const schema = valueSchema(value);
  const error = `a time such as 5m, or \`${RELEASE_DEFAULT}\``;
  const all = 'laterDefaults' in value ? z.union([schema, z.literal(RELEASE_DEFAULT)], { error }) : schema;
  return all.optional().describe(description);
}

/** No real server gets a secret from `otherLines`, so dropping it changes no run: `ssl.keyStore.password=?`. */
const withoutSecretValues = (lines: string): string =>
  lines.replace(/(?<!\S)([\w.-]+)=(\S*)/g, (line, key: string, value: string) =>
    SECRET_NAME.test(key) ? otherLinesOf([[key, value]]) : line,
  );

/** A variant's name has `super:stand-in-3fa1` in place of a `superDigest`. */
const asDigest = (text: string): string => (isPublicDigest(text) ? generateDigest(text) : text);

function valueSchema(value: SettingDefinition['value']): z.ZodType {
  switch (value.type) {
    case 'flag':
      // A zoo.cfg has `forceSync=no`, and YAML 1.2 reads that word as text.
      return z.union([z.boolean(), z.enum(['yes', 'no']).transform((word) => word === 'yes')], {
        error: '`true` or `false`',
      });
    case 'text':
      return z
        .string()
        .overwrite(withoutSecretValues)
        .overwrite(asDigest)
        .regex(value.pattern, { error: value.expected });
    case 'ms':
      return value.min === 0
        ? within(wholeMsOrNone, 0, value, timeText)
        : within(wholeMs, 1, value, timeText);
    case 'bytes':
      return z.union([within(size, 0, value, sizeText), z.int().min(value.min ?? 0)], {
        error: 'a size with its unit, such as 64KiB, or a number of bytes',
      });
    case 'ticks':
      return numberWithin(z.int({ error: 'a number of ticks' }), value);
    case 'count':
      return numberWithin(z.int(), value);
    case 'share':
      return numberWithin(z.number(), value);
  }
}

function numberWithin(schema: z.ZodNumber, { min, max }: NumberValue): z.ZodType {
  const bounded = min === undefined ? schema : schema.min(min, { error: `at least ${min}` });
  return max === undefined ? bounded : bounded.max(max, { error: `at most ${max}` });
}

/** Limits a quantity with a unit to `min` and `max`. `least` is the minimum that `schema` already enforces. */
function within(
  schema: z.ZodType<number>,
  least: number,
  { min = 0, max }: NumberValue,
  textOf: (value: number) => string,
): z.ZodType {
  if (min <= least && max === undefined) return schema;
  const error = max === undefined ? `at least ${textOf(min)}` : `${textOf(min)} to ${textOf(max)}`;
  return schema.refine((value) => value >= min && value <= (max ?? Infinity), { error });
}

export const settingKeys = Object.fromEntries(
  SETTING_NAMES.map((name) => [fileKey(name), settingSchema(name)]),
);

/** Picks the server settings out of a mapping of the file, and names them as a plan does. */
export function settingsIn(written: object): Partial<ServerSettings> {
  const values = new Map<string, unknown>(Object.entries(written));
  const set = SETTING_NAMES.map((name) => [name, values.get(fileKey(name))] as const);
  return Object.fromEntries(
    set
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name, value === RELEASE_DEFAULT ? undefined : value]),
  );
}
