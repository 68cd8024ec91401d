/** Checks that the servers of a scenario can still read their zoo.cfg after a restart with an older release. */
import { versionIn } from '../../protocol/release/release.ts';
import { compareVersions, DEFAULT_VERSION } from '../../protocol/release/versions.ts';
import type { SourceLocation } from './source-location.ts';
import { type NamedFiles, readZooCfg } from './zoo-cfg-files.ts';
import type { Launch } from './zoo-cfg/zoo-cfg.ts';

/**
 * Refuses a downgrade that keeps a zoo.cfg with syntax that came after the default release, such as a unit in
 * autopurge.purgeInterval. The real server would exit, while a simulated one never reads the file again.
 */
export function checkDowngrades(
  {
    ensemble,
    timeline = [],
  }: { readonly ensemble: object; readonly timeline?: readonly object[] | undefined },
  location: SourceLocation,
  named: NamedFiles,
  { version = DEFAULT_VERSION, jvmFlags }: Launch,
): void {
  const isNewer = (one: string): boolean => compareVersions(one, DEFAULT_VERSION) > 0;
  let paths = isNewer(version) && 'config' in ensemble ? [ensemble.config].flat().map(String) : [];
  for (const [index, entry] of timeline.entries()) {
    const next = 'release' in entry ? versionIn(String(entry.release)) : undefined;
    // `readRestartFiles` checks a new file against the release that comes with it.
    if ('config' in entry) paths = [];
    if (next === undefined || isNewer(next)) continue;
    const problemsOn = (path: string, on: string) => {
      const read = readZooCfg(path, named, { version: on, jvmFlags });
      return 'reason' in read ? [] : read.problems;
    };
    const [first] = paths.flatMap((path) =>
      problemsOn(path, version).length > 0 ? [] : problemsOn(path, next),
    );
    if (first === undefined) continue;
    const message = `ZooKeeper ${next} doesn't start with line ${first.line} of the zoo.cfg: ${first.message}`;
    location.at(index, 'release').problem(message, '`config` with a zoo.cfg for that release');
  }
}
