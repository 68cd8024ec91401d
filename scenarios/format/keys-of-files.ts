/** Completes a scenario with keys that follow from the files which it names. Keys that it has are kept. */
import { PROBE_KINDS } from '../../sim/model/catalogues/health-probes.ts';
import { SETTING_NAMES, type SettingName } from '../../protocol/settings.ts';
import { versionIn } from '../../protocol/release/release.ts';
import { type NamedFiles, reviewZooCfgs } from './zoo-cfg-files.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';

/** The ensemble, or an entry of the timeline. */
interface WithFile {
  readonly config?: string | readonly string[];
  readonly release?: string;
}

/** The keys of a scenario that its files can complete. */
export interface WrittenKeys {
  readonly ensemble: object;
  readonly supervisor?: object | undefined;
  readonly dns?: object | undefined;
  readonly cpu?: object | string | undefined;
  readonly timeline?: readonly object[] | undefined;
}

/**
 * Also returns the release of a deployment's image. This ignores the problems of the files, because `readEnsemble` and
 * `readRestartFiles` report them.
 */
export function withKeysOfFiles<Scenario extends WrittenKeys>(
  written: Scenario,
  named: NamedFiles,
  launch: Launch,
): Scenario & { readonly deployedRelease?: string | undefined } {
  const { config }: WithFile = written.ensemble;
  const read = config === undefined ? undefined : reviewZooCfgs(config, named, launch);
  if (read === undefined || 'reason' in read) return withWhitelists(written, named, launch);
  // Add the deployment's probes first, because only a scenario with probes gets whitelists of four-letter words.
  const probed = withWhitelists(read.hosting?.inScenario(written) ?? written, named, launch);
  // If the scenario has `dns`, an option of the servers' JVM gives the default of `dns.cache`.
  const cache = read.files?.[0].dnsCacheMs;
  const dns = cache !== undefined && probed.dns !== undefined && { dns: { cache, ...probed.dns } };
  return { ...probed, ...dns, deployedRelease: read.hosting?.release };
}

/** The four-letter words that the zoo.cfg of an ensemble or a restart allows. Undefined if it names no file. */
export function fourLetterWordsOf(
  written: object,
  named: NamedFiles,
  launch: Launch,
): readonly string[] | undefined {
  const { config }: WithFile = written;
  const read = config === undefined ? undefined : reviewZooCfgs(config, named, launch);
  return read === undefined || 'reason' in read ? undefined : read.fourLetterWords;
}

/** The settings that an ensemble or its zoo.cfg sets. */
export function statedSettingsOf(written: object, named: NamedFiles, launch: Launch): readonly SettingName[] {
  const { config }: WithFile = written;
  const read = config === undefined ? undefined : reviewZooCfgs(config, named, launch);
  const ofFile = read === undefined || 'reason' in read ? [] : (read.files?.[0].statedSettings ?? []);
  return SETTING_NAMES.filter((name) => launch.settings?.[name] !== undefined || ofFile.includes(name));
}

/** If the scenario has probes, adds the whitelist of four-letter words from each zoo.cfg that it names. */
function withWhitelists<Scenario extends WrittenKeys>(
  written: Scenario,
  named: NamedFiles,
  launch: Launch,
): Scenario {
  const { ensemble, supervisor, timeline = [] } = written;
  const isProbed =
    PROBE_KINDS.some((kind) => kind in (supervisor ?? {})) || timeline.some((entry) => 'probes' in entry);
  if (!isProbed) return written;
  const whitelistOf = ({ config, release }: WithFile): object | undefined => {
    // Only beside a `config` is `release` a version. On its own, it's the fault that lets held packets through.
    if (config === undefined) return undefined;
    const version = release === undefined ? launch.version : versionIn(release);
    const whitelist = fourLetterWordsOf({ config }, named, { ...launch, version });
    return whitelist && { whitelist };
  };
  const first = whitelistOf(ensemble);
  return {
    ...written,
    ...(first && { supervisor: { ...first, ...supervisor } }),
    timeline: timeline.map((entry) => ({ ...whitelistOf(entry), ...entry })),
  };
}
