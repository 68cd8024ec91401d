/** The expected results are those of the real provider for Prometheus in 3.10.0, and of OpenJDK 17.0.15. */
import { describe, expect, it } from 'vitest';
import { droppedKeys } from '../../../../../scenarios/addons/deployments/change/real-runs.ts';
import { review } from '../../../../../scenarios/addons/deployments/change/review.ts';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { compose, type Fields } from '../read/files.ts';
import { cfg, changeOf, gapsOf } from './changes.ts';

/** Runs a command, and returns its exit status and all its output on one line. */
async function zabsim(words: string, disk: Record<string, string>, ...more: string[]): Promise<string> {
  const { status, stdout, stderr } = await commandInFolder([...words.split(' '), ...more], { disk });
  return `status ${status}: ${stderr}${stdout}`.replaceAll(/\s+/g, ' ');
}

const UPGRADE = { release: '3.9.7', toRelease: '3.10.0' };
const ROLLBACK = { release: '3.10.0', toRelease: '3.9.7' };
const on = (tag: string, env: Fields = {}): string => compose(env, { image: `zookeeper:${tag}` });
const alone = (tag: string): string =>
  `services: { zk: { image: 'zookeeper:${tag}', volumes: ['a:/data', 'b:/datalog'] } }`;

/** The lines for Prometheus, with these further ones, which lack their prefix. */
const metrics = (lines = ''): string =>
  `className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider ${lines}`.replaceAll(
    /\S+/g,
    'metricsProvider.$&',
  );
const STORES = 'ssl.keyStore.location=/k ssl.trustStore.location=/t';

describe('the provider for Prometheus', () => {
  it.each([
    ['3.10.0', '', /^status 1.*has neither/],
    ['3.10.0', 'httpPort=-1', /^status 1.*has neither/],
    ['3.10.0', 'httpPort=70000', /^status 1.*exits at its start/],
    ['3.9.7', 'httpPort=x', /^status 1.*exits at its start/],
    ['3.10.0', 'httpsPort=7443', /^status 1.*without metricsProvider.ssl.keyStore/],
    [
      '3.10.0',
      'httpsPort=7443 ssl.keyStore.location=/k',
      /^status 1.*without metricsProvider.ssl.trustStore/,
    ],
    ['3.10.0', 'httpPort=7000 prometheusMetricsSummaryRotateIntervalSeconds=0', /^status 1.*exits at/],
    ['3.10.0', `httpsPort=2181 ${STORES}`, /^status 1.*opens port 2181 twice/],
    ['3.10.0', `httpPort=7000 httpsPort=7443 ${STORES}`, /^status 0.*port 7000 stays closed/],
    ['3.9.7', 'httpsPort=7443', /^status 0.*ignores `metricsProvider.httpsPort`/],
    ['3.10.0', 'httpsPort=7443 ssl.keyStore.location=/k ssl.need.client.auth=false', /^status 0/],
    ['3.9.7', '', /^status 0/],
  ])('on %s with the lines "%s", `check` gives %s', async (release, lines, result) => {
    expect(await zabsim(`check one --release ${release}`, { one: cfg(metrics(lines)) })).toMatch(result);
  });

  it.each([
    ['an upgrade', cfg(metrics()), cfg(metrics()), UPGRADE],
    [
      'an upgrade in Compose',
      on('3.9.7', { ZOO_CFG_EXTRA: metrics() }),
      on('3.10.0', { ZOO_CFG_EXTRA: metrics() }),
      {},
    ],
    ['the removal of the port', cfg(metrics('httpPort=7000')), cfg(metrics()), { release: '3.10.0' }],
  ])('without a port on 3.10.0 makes %s unsafe', (_, old, next, options) => {
    const { mistakes, sideEffects } = review(changeOf(old, next, options));
    expect(mistakes[0]?.message).toContain('has neither');
    expect(sideEffects.join()).not.toContain('port 7000');
  });

  it.each([
    [UPGRADE, /Counters end in _total.*no longer served over plain HTTP/],
    [ROLLBACK, /Counters lose the ending _total.*lose HTTPS/],
  ])('changes its metric names and its protocol with %j', (options, effects) => {
    const file = cfg(metrics(`httpsPort=7443 ${STORES}`));
    expect(review(changeOf(file, file, options)).sideEffects.join()).toMatch(effects);
  });

  it('is among the lines that the report of --real names as withheld', () => {
    const file = cfg(`${metrics()} dataLogDir=/log admin.serverPort=8081 snapCount=50 sslQuorum=false`);
    expect(droppedKeys(changeOf(file, file))).toEqual(['metricsProvider.className', 'admin.serverPort']);
  });
});

describe('JVM options that Java 17 refuses', () => {
  const IGNORE = '-XX:+IgnoreUnrecognizedVMOptions';

  it.each([
    ['3.10.0', '-XX:+UseConcMarkSweepGC', /^status 1.*start with -XX:\+UseConcMarkSweepGC /],
    ['3.10.0', 'export JVMFLAGS="-XX:MaxPermSize=1g -d64"', /^status 1.*with -XX:MaxPermSize and -d64 /],
    ['3.10.0', `${IGNORE} -XX:-UseParNewGC -XX:-IgnoreUnrecognizedVMOptions`, /^status 1/],
    ['3.10.0', `${IGNORE} -Djava.ext.dirs=/x`, /^status 1.*start with -Djava.ext.dirs /],
    ['3.10.0', `-XX:+UseConcMarkSweepGC ${IGNORE}`, /^status 0/],
    ['3.10.0', '-XX:+UseG1GC -XX:+PrintGCDetails -Xloggc:/tmp/gc', /^status 0/],
    ['3.9.7', '-XX:+UseConcMarkSweepGC', /^status 0/],
  ])('on %s with %s, `check` gives %s', async (release, flags, result) => {
    expect(await zabsim(`check one --release ${release}`, { one: cfg() }, `--jvm-flags=${flags}`)).toMatch(
      result,
    );
  });

  it.each([
    ['-XX:+PrintGCDateStamps', 1],
    [`-XX:+PrintGCDateStamps ${IGNORE}`, 0],
  ])('with JVMFLAGS=%s, an upgrade of the image has %i errors', (JVMFLAGS, errors) => {
    const change = changeOf(on('3.9.7', { JVMFLAGS }), on('3.10.0', { JVMFLAGS }));
    expect(review(change).mistakes).toHaveLength(errors);
  });
});

describe('the release that an answer is about', () => {
  const disk = { old: alone('3.9.7'), next: alone('3.11.0'), four: alone('4') };
  const NOT_THE_IMAGE = "is about ZooKeeper 3.10.0, not about the image's 3.11.0";

  it.each([
    ['downtime old --to next --to-release 3.10.0 --seeds 1..1', NOT_THE_IMAGE],
    ['check next --release 3.10.0', NOT_THE_IMAGE],
    ['check four', "? Not tested: four. Zabsim doesn't know ZooKeeper 4.0.0"],
    ['check next', 'with `run --real` or `downtime --real`'],
    ['downtime old --to-release 3.10.0.1 --seeds 1..1', "takes 3.10.0.1 for a vendor's build of 3.10.0"],
  ])('`%s` says "%s"', async (command, text) => {
    expect(await zabsim(command, disk)).toContain(text);
  });
});

it('warns that a negative purge interval starts purging on 3.10.0, and leaves the upgrade open', async () => {
  const one = cfg('autopurge.purgeInterval=-720');
  expect
    .soft(await zabsim('check one --release 3.10.0', { one }))
    .toMatch(/-720 overflows.*instead of never/);
  expect.soft(gapsOf(changeOf(one, one, UPGRADE))).toContain('txn logs may be deleted');
});

it('blames the release only if the running one accepts the file that a rollback refuses', async () => {
  const disk = { old: cfg('autopurge.purgeInterval=30m'), bad: cfg('autopurge.purgeInterval=x') };
  const rollback = (to: string) =>
    zabsim(`downtime old --to ${to} --release 3.10.0 --to-release 3.9.7`, disk);
  expect(await rollback('old')).toMatch(/^status 2: old: error: .* is unsafe: 3.9.7 refuses this file/);
  expect(await rollback('bad')).not.toContain('unsafe');
});

it("doesn't speak of one more failure when the change has stopped all servers", async () => {
  const text = await zabsim('downtime old --to next --seeds 1..1', { old: on('3.9.6'), next: on('3.9.7') });
  expect(text).toMatch(/For up to [\d.]+ s, the ensemble has no quorum, or no server to spare/);
});
