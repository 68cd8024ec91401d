import {
  definitionOf,
  type ServerSettings,
  SETTING_NAMES,
  type SettingName,
} from '../../../../protocol/settings.ts';
import type { Flow, FlowMap } from './flow.ts';
import { fileKey, sizeText, timeText } from '../../../kernel/quantities.ts';

/** How a scenario leaves a setting to the server's release, for example to unset it at a restart. */
export const RELEASE_DEFAULT = 'default';

/** The value of a setting as a scenario file has it. */
export function settingText(name: SettingName, config: ServerSettings): Flow {
  const { type } = definitionOf(name).value;
  const value = config[name];
  if (value === undefined) return RELEASE_DEFAULT;
  if (type === 'ms') return timeText(Number(value));
  return type === 'bytes' ? sizeText(Number(value)) : value;
}

/** Some settings, in the order of the catalogue. */
export function settingWords(settings: Partial<ServerSettings>): FlowMap {
  const names = SETTING_NAMES.filter(
    (name) =>
      settings[name] !== undefined || (name in settings && 'laterDefaults' in definitionOf(name).value),
  );
  return Object.fromEntries(
    names.map((name) => [fileKey(name), settingText(name, settings as ServerSettings)]),
  );
}
