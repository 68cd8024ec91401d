import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { loadChange } from '../../../../../scenarios/addons/deployments/change/change.ts';
import { type Review, review } from '../../../../../scenarios/addons/deployments/change/review.ts';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { compose, manifest, POD_LINES, RUOK, serverLines, told } from '../read/files.ts';

const folder = mkdtempSync(join(tmpdir(), 'side-effects-'));
afterAll(() => rmSync(folder, { recursive: true }));

const TRUST = 'snapshot.trust.empty=true';
const METRICS = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider';
const cfg = (lines: string): string =>
  `initLimit=10 syncLimit=5 dataDir=/data clientPort=2181 ${serverLines('')} ${lines}`.replaceAll(' ', '\n');

const reviewOf = (release: string, toRelease: string, before: string, after = before): Review =>
  reviewFiles(cfg(before), cfg(after), { release, toRelease });

function reviewFiles(before: string, after: string, options = {}): Review {
  const [old, next] = [join(folder, 'old'), join(folder, 'new')];
  writeFileSync(old, before);
  writeFileSync(next, after);
  return review(loadChange(old, next, options));
}

describe('another release', () => {
  it.each([
    ['3.4.14', '3.5.5', '', 'four-letter words', '4lw.commands.whitelist=conf'],
    ['3.4.9', '3.4.10', '', 'four-letter words', '4lw.commands.whitelist=*'],
    ['3.4.14', '3.8.4', '', 'port 8080', 'admin.enableServer=false'],
    ['3.5.2', '3.5.5', '', 'reconfig', 'reconfigEnabled=true'],
    ['3.5.3', '3.5.5', '', 'TTL znodes', 'emulate353TTLNodes=true'],
    ['3.8.4', '3.9.3', 'sslQuorum=true', 'FIPS', 'fips-mode=false'],
    [
      '3.9.7',
      '3.10.0',
      'sslQuorum=true fips-mode=false',
      'reverse lookup',
      'ssl.quorum.allowReverseDnsLookup=true',
    ],
    ['3.9.7', '3.10.0', 'ssl.ocsp=true', 'revoked certificates', 'ssl.crl=true'],
    ['3.10.0', '3.9.7', '', 'port 8080', 'admin.enableServer=false'],
  ])('from %s to %s with "%s" leaves a doubt about %s, which %s ends', (from, to, lines, doubt, line) => {
    const { notRehearsed, sideEffects } = reviewOf(from, to, lines);
    expect(notRehearsed.join()).toContain(doubt);
    expect(sideEffects.join()).toContain(line);
    expect(reviewOf(from, to, lines, `${lines} ${line}`).notRehearsed.join()).not.toContain(doubt);
  });

  it.each([
    ['3.5.9', '3.4.14', '', 'operations of 3.5'],
    ['3.6.3', '3.5.9', 'snapshot.compression.method=gz', 'compressed snapshots'],
    ['3.6.3', '3.5.9', METRICS, 'depends on metricsProvider'],
  ])('is doubted from %s down to %s, and not upwards: %#', (from, to, lines, doubt) => {
    expect(reviewOf(from, to, lines).notRehearsed.join()).toContain(doubt);
    expect(reviewOf(to, from, lines).notRehearsed.join()).not.toContain(doubt);
  });

  it.each([
    ['3.5.10', '3.6.0', 'replies of 1 MB'],
    ['3.6.0', '3.5.10', 'persistent watches'],
    ['3.9.3', '3.9.4', 'an old gap'],
    ['3.9.7', '3.10.0', 'Java 17'],
    ['3.9.7', '3.10.0', 'maxNeverUsedIntervalMs=0 keeps them'],
    ['3.9.7', '3.10.0', 'first address of a name'],
    ['3.10.0', '3.9.7', 'are no longer deleted'],
    ['3.7.2', '3.8.99', 'NOAUTH'],
  ])('from %s to %s mentions %s, and the way back does not', (from, to, words) => {
    expect(reviewOf(from, to, '').sideEffects.join()).toContain(words);
    expect(reviewOf(to, from, '').sideEffects.join()).not.toContain(words);
  });

  it.each([
    ['', 'admin.enableServer=true keeps it', 'admin.enableServer=true'],
    ['4lw.commands.whitelist=envi', 'jvm.memory', ''],
    ['client.portUnification=true', 'netty-handler', ''],
    ['kerberos.removeHostFromPrincipal=true', 'Kerberos principal', ''],
    ['audit.enable=true audit.impl.class=my.Audit', 'audit.impl.class exits', 'audit.impl.class=my.Audit'],
  ])('from 3.9.7 to 3.10.0 with "%s" mentions %s, but not with "%s"', (lines, words, others) => {
    expect(reviewOf('3.9.7', '3.10.0', lines).sideEffects.join()).toContain(words);
    expect(reviewOf('3.9.7', '3.10.0', others).sideEffects.join()).not.toContain(words);
  });

  it('is an obstacle if 3.10.0 would stop purging', () => {
    const hurdlesWith = (hours: number) =>
      reviewOf('3.9.7', '3.10.0', `autopurge.purgeInterval=${hours}`).hurdles;
    expect(
      hurdlesWith(720)
        .map(({ message }) => message)
        .join(),
    ).toContain('3.10.0 never purges');
    expect(hurdlesWith(596)).toEqual([]);
  });

  it.each([
    ['3.10.0', '', ';2181;2282', 'the new TLS address 0.0.0.0:2282'],
    ['3.9.7', 'reconfigEnabled=true', ';2181', 'TLS ports in the dynamic configuration'],
  ])(
    'from 3.10.0 with TLS ports in its lines to %s with "%s" and %s leaves a doubt about %s',
    (toRelease, lines, ports, doubt) => {
      const ending = (end: string): string => cfg(lines).replaceAll(':3888', `:3888${end}`);
      const { notRehearsed } = reviewFiles(ending(';2181;2281'), ending(ports), {
        release: '3.10.0',
        toRelease,
      });
      expect(notRehearsed.join()).toContain(doubt);
    },
  );

  it('has no difference that both lines have got', () => {
    expect(reviewOf('3.8.4', '3.9.2', '').sideEffects).toEqual([]);
    expect(reviewOf('3.9.1', '3.9.2', '').sideEffects.join()).toContain('NOAUTH');
  });
});

describe('snapshot.trust.empty', () => {
  it('ends with a doubt only where followers may lack a snapshot', () => {
    expect(reviewOf('3.6.3', '3.6.3', TRUST, '').notRehearsed.join()).toContain('without a snapshot');
    expect(reviewOf('3.6.4', '3.6.4', TRUST, '').notRehearsed).toEqual([]);
  });

  it('is a mistake in an upgrade to 3.5.6', () => {
    expect(reviewOf('3.4.14', '3.5.6', '', TRUST).mistakes[0]?.message).toContain('ZOOKEEPER-3644');
    expect(reviewOf('3.4.14', '3.5.7', '', TRUST).mistakes).toEqual([]);
  });

  it.each([
    ['3.6.3', '', 1, /^\? Not shown: .*ZOOKEEPER-3781[^]*mayLeaveOut:\s+\[ZOOKEEPER-3781\]/],
    ['3.6.3', 'ZOOKEEPER-3644', 1, /^\? Not shown: .*ZOOKEEPER-3781/],
    ['3.6.3', 'ZOOKEEPER-3781', 0, /^✔ /],
    ['3.6.4', '', 0, /^✔ /],
  ])(
    'is ended in a run of %s that may leave out [%s] with the status %i',
    async (release, issue, status, result) => {
      const scenario = `ensemble: { servers: [zk1, zk2, zk3], release: 3.4.14 }
timeline:
  - { at: 3s, rollout: all, waitFor: serving, release: ${release}, settings: { trustEmptySnapshot: true } }
  - { then: 1s, rollout: all, waitFor: serving, settings: { trustEmptySnapshot: false } }
mayLeaveOut: [${issue}]
duration: 20s`;
      const run = await commandInFolder(['run', 'a.yaml', '--seed', '1'], {
        disk: { 'a.yaml': scenario },
      });
      expect(run.stdout).toMatch(result);
      expect(run.status).toBe(status);
    },
  );
});

it.each([
  ['maxClientCnxns=0', 'maxClientCnxns=100'],
  ['', 'maxClientCnxns=1'],
  ['skipACL=yes', ''],
  ['', 'enforceQuota=true'],
  ['extendedTypesEnabled=true', ''],
  ['reconfigEnabled=true', ''],
  ['DigestAuthenticationProvider.superDigest=super:old', ''],
])('does not know whether clients still work after a change from "%s" to "%s"', (wide, narrow) => {
  expect(reviewOf('3.9.3', '3.9.3', wide, narrow).notRehearsed.join()).toContain('whether your clients need');
  expect(reviewOf('3.9.3', '3.9.3', narrow, wide).notRehearsed).toEqual([]);
});

it('doubts a lower jute.maxbuffer, and no higher one', () => {
  const limited = (bytes: number): string => compose({ JVMFLAGS: `-Djute.maxbuffer=${bytes}` });
  expect(reviewFiles(limited(9000), limited(8999)).notRehearsed.join()).toContain('jute.maxbuffer=8999');
  expect(reviewFiles(limited(8999), limited(9000)).notRehearsed).toEqual([]);
});

it('doubts the end of read-only mode, whose option it does not read in a deployment', () => {
  const { notRehearsed } = reviewFiles(compose({ JVMFLAGS: '-Dreadonlymode.enabled=true' }), compose());
  expect(notRehearsed).toContain('the change of the variable JVMFLAGS');
});

it('advises a whitelist with the old words and the new ones, each once', () => {
  const key = '4lw.commands.whitelist';
  expect(reviewOf('3.9.3', '3.9.3', `${key}=srvr,ruok`, `${key}=mntr`).sideEffects.join()).toMatch(
    /=srvr,ruok,mntr$/,
  );
});

it('says what a kept volume does to a new member', () => {
  const dynamic = 'reconfigEnabled=true';
  const { sideEffects } = reviewOf('3.9.3', '3.9.3', dynamic, `${dynamic} server.4=zk4:2888:3888`);
  expect(sideEffects.join()).toMatch(/empty folders.*not in the peer list/);
});

describe('a port that one server opens twice', () => {
  it.each([
    ['secureClientPort=2181', /^sharedPort.*server line and as secureClientPort/],
    ['observerMasterPort=2181', /^sharedPort/],
    ['admin.serverPort=3888', /^sharedPort.*election port/],
    [`${METRICS} metricsProvider.httpPort=2181`, /^sharedPort/],
    [`${METRICS} metricsProvider.httpPort=8080`, /^-.*without the AdminServer/],
    ['metricsProvider.httpPort=2181', /^$/],
    ['observerMasterPort=2888', /^$/],
    ['secureClientPort=8080 admin.enableServer=false', /^$/],
  ])('is looked for with %s', (ZOO_CFG_EXTRA, finding) => {
    expect(
      told(compose({ ZOO_CFG_EXTRA }))
        .filter((one) => one.includes('opens port'))
        .join(),
    ).toMatch(finding);
  });

  it('is a mistake of the new file', () => {
    expect(reviewOf('3.9.3', '3.9.3', '', 'observerMasterPort=2181').mistakes).toMatchObject([
      { cause: 'sharedPort' },
    ]);
  });
});

describe('a change of pods', () => {
  const pods = manifest({
    env: [{ name: 'ZOO_CFG_EXTRA', value: 'reconfigEnabled=true' }],
    container: { livenessProbe: RUOK, lifecycle: { preStop: RUOK } },
  });

  it.each([
    [
      "Istio's sidecar",
      pods.replace(/template:\s+metadata:/, '$&\n      annotations: { sidecar.istio.io/inject: "true" }'),
    ],
    ['preStop hook', pods.replace('replicas: 3', 'replicas: 2').replace(` ${POD_LINES[2]}`, '')],
    ['programs of the new image', pods.replace('3.8.4', '3.8.4-jre-17')],
  ])('leaves a doubt: %s', (doubt, after) => {
    expect(reviewFiles(pods, after).notRehearsed.join()).toContain(doubt);
    expect(reviewFiles(after, after).notRehearsed.join()).not.toContain(doubt);
  });
});

it('explains why a returning member does not start, and what a quiet liveness probe has not shown', async () => {
  const scenario = `ensemble: { config: zoo.cfg }
supervisor: { liveness: { ask: serving } }
clients:
  operator:
    servers: [zk2]
    does:
      - { at: 4s, reconfig: { remove: '1' } }
      - { at: 10s, reconfig: { add: 'server.1=zk1:2888:3888;2181' } }
timeline: [{ at: 8s, crash: zk1, restartAfter: 1s }]
duration: 12s`;
  const disk = { 'a.yaml': scenario, 'zoo.cfg': cfg('reconfigEnabled=true skipACL=yes') };
  const { stdout, stderr } = await commandInFolder(['run', 'a.yaml', '--seed', '1', '--verbose'], { disk });
  expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(
    /longer election.*not in the peer list.*dynamic configuration file/,
  );
});
