/** Finds the settings whose defaults have changed in jars that Zabsim doesn't know. */
import { readFileSync } from 'node:fs';
import { assert } from '../../../../protocol/assert.ts';
import { DEFAULT_CONFIG } from '../../../../protocol/config.ts';
import { unknownVersionsIn } from '../../../../protocol/release/unknown-releases.ts';
import {
  definitionOf,
  type ServerSettings,
  SETTING_NAMES,
  settingOn,
} from '../../../../protocol/settings.ts';
import type { Cache } from '../../../../sim/addons/java/jvm/cache.ts';
import { compile, runJava } from '../../../../sim/addons/java/jvm/jdk.ts';
import { type Jars, javaSources } from '../../../../sim/addons/java/servers/installation.ts';
import { parseZooCfg } from '../../../format/zoo-cfg/zoo-cfg.ts';

/** Only system properties matter here, because real servers always get a line for each key of a zoo.cfg. */
const PROPERTIES = SETTING_NAMES.flatMap((name) => {
  const { property } = definitionOf(name).inZooKeeper;
  return property === undefined ? [] : [{ name, property }];
});

/** The defaults in which these jars differ from the nearest known release. Empty for a release that Zabsim knows. */
export async function changedDefaults(
  { entries }: Jars,
  release: string,
  cache: Cache,
  signal: AbortSignal,
): Promise<Partial<ServerSettings>> {
  const [unknown] = unknownVersionsIn([release]);
  if (unknown === undefined) return {};
  const sources = javaSources('defaults');
  const texts = sources.map((file) => readFileSync(file, 'utf8'));
  const classes = await cache.folder(texts, async (to) => {
    await compile(['-d', to, ...sources], signal);
  });
  const lines = (await runJava(['-cp', classes, 'PropertyDefaults', ...entries], signal)).split('\n');
  const found = PROPERTIES.filter(({ property }) => lines.some((line) => line.startsWith(`${property}=`)));
  const flags = lines.filter((line) => found.some(({ property }) => line.startsWith(`${property}=`)));
  const settings = settingsWith(flags, unknown.nearest);
  const changed = found.filter(
    ({ name }) =>
      settingOn(unknown.nearest, settings, name) !== settingOn(unknown.nearest, DEFAULT_CONFIG, name),
  );
  return Object.fromEntries(changed.map(({ name }) => [name, settings[name]]));
}

/** Reads the values as options of the JVM, which handles their units and words such as `-1` for "no limit". */
function settingsWith(properties: readonly string[], version: string): ServerSettings {
  const jvmFlags = properties.map((property) => `-D${property}`).join(' ');
  const read = parseZooCfg('dataDir=/data\nclientPort=2181', undefined, 'the defaults', {
    version,
    jvmFlags,
  });
  assert(read.ok, `a server starts with its own defaults: ${jvmFlags}`);
  return read.config;
}
