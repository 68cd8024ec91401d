/**
 * Compares the model with real servers on the API comparison. It needs Java 25 and Maven. The arguments are values of
 * `--zookeeper`, by default the newest release of each line. The status is 1 if anything differs.
 */
import { apiDifferenceText } from '../../reports/addons/java/text/behaviour-text.ts';
import { hostOf, withRealServers } from '../../scenarios/addons/java/servers/servers.ts';
import { compareApi } from '../../scenarios/addons/java/api-comparison/compare.ts';
import { counted } from '../../sim/kernel/numbers.ts';
import { print } from './print.ts';

const LINES = ['3.4', '3.5', '3.6', '3.7', '3.8', '3.9'];
const { signal } = new AbortController();

for (const build of process.argv.length > 2 ? process.argv.slice(2) : LINES)
  await withRealServers({ zookeeper: [build] }, signal, async (servers) => {
    const { requests, differences, incomplete } = await compareApi({
      own: (plan) => hostOf(servers).attach(plan),
      other: (plan) => plan,
      releases: [servers.simulatedRelease],
      signal,
    });
    print(
      `${servers.release}: ${counted(differences.length, 'difference')} in ${counted(requests, 'request')}`,
    );
    for (const one of differences) print(`  ${apiDifferenceText(one, ['on real servers', 'in the model'])}`);
    if (incomplete !== undefined) print(`  The API comparison is incomplete: ${incomplete}.`);
    if (differences.length > 0 || incomplete !== undefined) process.exitCode = 1;
  });
