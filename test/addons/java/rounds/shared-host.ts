import { beforeAll } from 'vitest';
import { hostOf, withRealServers } from '../../../../scenarios/addons/java/servers/servers.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';

/** Opens these releases in lockstep for `work`. Without any, Zabsim finds Debian's. */
export function withHost<Result>(
  zookeeper: readonly string[],
  work: (host: LockstepHost) => Result | Promise<Result>,
): Promise<Result | undefined> {
  return withRealServers({ zookeeper }, new AbortController().signal, async (servers) => {
    return work(hostOf(servers));
  });
}

/** The tests of a suite share one JVM, because its start takes longer than most runs. `take` gets it before them. */
export function shareHost(zookeeper: readonly string[], take: (host: LockstepHost) => unknown): void {
  beforeAll(async () => {
    let release = (): void => undefined;
    let ended: Promise<unknown> | undefined;
    const host = await new Promise<LockstepHost>((resolve, reject) => {
      ended = withHost(zookeeper, (opened) => {
        resolve(opened);
        return new Promise<void>((done) => (release = done));
      }).catch(reject);
    });
    take(host);
    return () => {
      release();
      return ended;
    };
  });
}
