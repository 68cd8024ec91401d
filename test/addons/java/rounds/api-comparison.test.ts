/** The comparison of answers, and of what real servers do. */
import { expect, it } from 'vitest';
import { hostOf, withRealServers } from '../../../../scenarios/addons/java/servers/servers.ts';
import { stopsFor } from '../../../../scenarios/addons/java/api-comparison/request-list.ts';
import { compareApi } from '../../../../scenarios/addons/java/api-comparison/compare.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { compare } from '../../../tools/differential/compare.ts';
import { drawProgram } from '../../../tools/differential/draw-program.ts';
import { SHORT_PROFILE } from '../../../tools/seeds/tuned.ts';
import { zabsimIn } from './command.ts';
import { DEBIANS_JAR, JAVA_25, planted } from './java-25.ts';

// Debian's 3.8.0 has the fix of ZOOKEEPER-4799, so it differs from the model of that release.
it('the model answers as real servers do at a sample of the stops', async () => {
  const { signal } = new AbortController();
  const comparison = await withRealServers({ zookeeper: ['3.9.4'] }, signal, (servers) => {
    const releases = [servers.simulatedRelease];
    const stops = stopsFor(releases).filter((_, at) => at % 5 === 0);
    return compareApi({
      own: (plan) => hostOf(servers).attach(plan),
      other: (plan) => plan,
      releases,
      stops,
      signal,
    });
  });
  expect([comparison?.differences, comparison?.incomplete]).toEqual([[], undefined]);
});

it.each(['3.9.7', '3.4.13'])(
  'clients of drawn programs see in the model what they see on real %s',
  async (release) => {
    const results = await withRealServers(
      { zookeeper: [release] },
      new AbortController().signal,
      (servers) => {
        const sides = { release, own: (plan: RunPlan) => hostOf(servers).attach(plan) };
        return Promise.resolve(
          Array.from({ length: 12 }, (_, seed) => compare(drawProgram(seed + 1, release), sides)),
        );
      },
    );
    expect(results?.filter((result) => typeof result === 'object')).toEqual([]);
    expect(results?.filter((result) => result === 'equal').length).toBeGreaterThanOrEqual(10);
  },
);

it('a campaign begins with the answer that a patch changes, and its command shows that answer', async () => {
  const place = { folder: newFolder(), javaHome: JAVA_25 };
  // No promise says which reconfigs a leader must accept, so only the comparison shows this patch.
  const builds = `--zookeeper ${planted('quorum/Leader.isQuorumSynced=fail')} --baseline ${DEBIANS_JAR}`;
  const { status, stdout } = await zabsimIn(place, `fuzz --real --runs 1 --seed 1 --jobs 1 ${builds}`);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /^The patch behaves differently.* They reached [1-9].*`reconfig: .*MARSHALLINGERROR with the patch, but OK without it/,
  );
  expect(status).toBe(0);
  const [, command = ''] = /^npx zabsim (run .*)/m.exec(stdout) ?? [];
  const round = (await zabsimIn(place, command)).stdout.replaceAll(/\s+/g, ' ');
  expect(round).toContain('MARSHALLINGERROR on real servers, but OK in the simulator');
  expect(round).not.toContain('wrong answer');
});

it('a difference in the API comparison that breaks a promise is a new failure of the first run, also with --only', async () => {
  const place = { folder: newFolder(), javaHome: JAVA_25 };
  const builds = `--zookeeper ${planted('ZKDatabase.getAllChildrenNumber=fail')} --baseline ${DEBIANS_JAR}`;
  const words = `fuzz --real --only 0 --seed 1 --shrink-time 1s --json ${builds}`;
  const { status, stdout } = await zabsimIn(place, words);
  expect(JSON.parse(stdout)).toMatchObject({ failures: [{ standing: 'new', index: 0 }] });
  expect(status).toBe(1);
});

it('a campaign shows what a patch does more often, although no promise or answer tells', async () => {
  const place = { folder: newFolder({ 'short.yaml': SHORT_PROFILE }), javaHome: JAVA_25 };
  const patched = planted('quorum/Follower.followLeader=storeEpochAgain');
  const words = `fuzz --real --profile short.yaml --runs 40 --seed 1 --jobs 1 --zookeeper ${patched} --baseline ${DEBIANS_JAR}`;
  const { status, stdout } = await zabsimIn(place, words);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /^The patch behaves differently.* ≠ acceptedEpoch written: more often in \d+ runs/,
  );
  expect(status).toBe(0);
  const [, command = ''] = /^npx zabsim (run .*)/m.exec(stdout) ?? [];
  expect(JSON.parse((await zabsimIn(place, `${command} --json`)).stdout)).toMatchObject({
    seed: expect.stringMatching(/^1\/\d+$/) as string,
  });
});

it('servers whose closeSession txns have no paths keep their promises, also over a restart', async () => {
  const folder = newFolder({
    'close.yaml': `ensemble: { servers: 3, tickTime: 500ms }
clients:
  alice: { does: [{ at: 2s, create: /e, ephemeral: true }, { at: 3s, close: session }] }
  bob: { does: [{ at: 2500ms, exists: /e, watch: true }] }
timeline: [{ at: 4s, crash: all, restartAfter: 100ms }]
duration: 7s
expect: [{ watch: NodeDeleted }]`,
  });
  const words = 'run close.yaml --real --property zookeeper.closeSessionTxn.enabled=false --json';
  const { stdout } = await zabsimIn({ folder, javaHome: JAVA_25 }, words);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'kept' });
});
