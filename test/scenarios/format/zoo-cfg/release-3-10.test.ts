/** The expected values and errors are what QuorumPeerConfig.parse of the real 3.9.7 and 3.10.0 jars gave. */
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { configText } from '../../../../protocol/config.ts';
import { releaseOf } from '../../../../protocol/release/release.ts';
import { purgeIntervalOn } from '../../../../protocol/storage/purge-task.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { defectsShownBy } from '../../../../scenarios/format/zoo-cfg/known-defects.ts';
import { portsOpenedTwice } from '../../../../scenarios/format/zoo-cfg/own-ports.ts';
import { parseZooCfg } from '../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import { planOf, problemsOf } from '../../../support/scenarios/scenario-text.ts';

/** A zoo.cfg of three servers, whose lines end in `ports`. */
const cfg = (lines: string, ports = ';2181'): string =>
  `initLimit=10\nsyncLimit=5\ndataDir=/zk\n${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888${ports}\n`).join('')}${lines}`;

const read = (version: string, text: string, jvmFlags?: string) =>
  parseZooCfg(text, undefined, 'zoo.cfg', { version, jvmFlags });

function fileOf(version: string, text: string) {
  const result = read(version, text);
  return defined(result.ok ? result.own : undefined, 'an accepted file');
}

const messages = (problems: readonly { readonly message: string }[]): string =>
  problems.map(({ message }) => message).join('\n');

describe('autopurge.purgeInterval', () => {
  it.each([
    ['3.10.0', '90MS', 90],
    ['3.10.0', '30m', 1_800_000],
    ['3.10.0', '2H', 7_200_000],
    ['3.10.0', '596', 2_145_600_000],
    ['3.10.0', '597', 0],
    ['3.10.0', '25d', 0],
    ['3.10.0', '1194', 3_432_704],
    ['3.10.0', '-1', 0],
    ['3.10.0', '-597', 2_145_767_296],
    ['3.9.7', '720', 2_592_000_000],
    ['3.9.7', '-597', 0],
  ])('on %s, the value %s purges every %i ms', (version, value, ms) => {
    const { config } = fileOf(version, cfg(`autopurge.purgeInterval=${value}`));
    expect(purgeIntervalOn(releaseOf(version), config.purgeInterval)).toBe(ms);
  });

  it.each([
    ['3.9.7', '30m', 'For input string: "30m"'],
    ['3.10.0', '90Ms', 'For input string: "90M"'],
    ['3.10.0', '1.5h', 'For input string: "1.5"'],
    ['3.10.0', '1w', 'Illegal time interval suffix: 1w'],
  ])('%s refuses the value %s', (version, value, error) => {
    const { zookeeper } = read(version, cfg(`autopurge.purgeInterval=${value}`));
    expect(zookeeper).toEqual({ error: `NumberFormatException: ${error}` });
  });

  it.each([
    ['3.10.0', '720', /3.10.0 never purges.*ZABSIM-60/],
    ['3.10.0', '1194', /3.10.0 purges every .*ZABSIM-60/],
    ['3.10.0', '596', /^$/],
    ['3.9.7', '720', /^$/],
  ])('on %s, the value %s gets the warning %s', (version, value, warning) => {
    const shown = defectsShownBy([fileOf(version, cfg(`autopurge.purgeInterval=${value}`))]);
    expect(messages(shown.map((one) => one.warning))).toMatch(warning);
  });
});

describe('a TLS port in a server line', () => {
  it.each([
    [';2181;2281', ';0.0.0.0:2181;0.0.0.0:2281', 2181],
    [';;2281', ';;0.0.0.0:2281', 2281],
    [';2181;2281;9', ';0.0.0.0:2181', 2181],
  ])('3.10.0 reads %s as %s, and simulated clients dial %i', (ports, published, clientPort) => {
    const { config } = fileOf('3.10.0', cfg('', ports));
    expect(configText(config).split('\n')[0]).toBe(`server.1=zk1:2888:3888:participant${published}`);
    expect(config.servers[0]?.clientPort).toBe(clientPort);
  });

  it.each([';2181;2281', ';;2281'])('3.9.7 refuses %s, and names the release that reads it', (ports) => {
    const result = read('3.9.7', cfg('', ports));
    expect(messages(result.ok ? [] : result.problems)).toContain('needs ZooKeeper 3.10.0');
  });

  it('must agree with secureClientPort', () => {
    expect(read('3.10.0', cfg('secureClientPort=2281', ';2181;2281')).ok).toBe(true);
    expect(read('3.10.0', cfg('secureClientPort=2282', ';2181;2281')).zookeeper).toEqual({
      error: expect.stringMatching(
        /^secure client address .* is 0.0.0.0\/0.0.0.0:2282 is different/,
      ) as unknown,
    });
  });

  it('collides with the AdminServer only if 3.10.0 is told to start that', () => {
    const collisions = (lines: string) =>
      messages(portsOpenedTwice(fileOf('3.10.0', cfg(lines, ';2181;8080'))));
    expect(collisions('')).toBe('');
    expect(collisions('admin.enableServer=true')).toContain('opens port 8080 twice');
  });
});

describe('secureClientPort', () => {
  const factory = (kind: string): string =>
    `serverCnxnFactory=org.apache.zookeeper.server.${kind}ServerCnxnFactory`;

  it.each([
    ['3.9.7', '', '', true],
    ['3.9.7', factory('Netty'), '', false],
    ['3.9.7', '', `-Dzookeeper.${factory('Netty')}`, false],
    ['3.10.0', '', '', false],
    ['3.10.0', factory('NIO'), '', true],
  ])('on %s with the line "%s" and the flags "%s" stops the server: %s', (version, line, flags, stops) => {
    const { warnings } = read(version, cfg(`secureClientPort=2281\n${line}`), flags);
    expect(warnings.map(({ objection }) => objection)).toEqual(
      stops ? [{ outcome: 'failed', name: 'serverCnxnFactory' }] : [],
    );
  });
});

it.each(['ssl.client.keyStore.location', 'ssl.quorum.server.trustStore.location'])(
  '3.9.7 ignores %s, and 3.10.0 knows it',
  (key) => {
    expect(messages(read('3.9.7', cfg(`${key}=/a.p12`)).warnings)).toBe(`ZooKeeper 3.9.7 ignores \`${key}\``);
    expect(read('3.10.0', cfg(`${key}=/a.p12`)).warnings).toEqual([]);
  },
);

describe('a scenario with a zoo.cfg that only 3.10.0 reads', () => {
  const FILES = {
    'old.cfg': cfg(''),
    'unit.cfg': cfg('autopurge.purgeInterval=30m'),
    'tls.cfg': cfg('', ';2181;2281'),
  };
  const scenario = (release: string, file: string, restart: string): string =>
    `duration: 9s\nrelease: ${release}\nensemble: { config: ${file} }\ntimeline: [{ at: 5s, restart: zk1, ${restart} }]`;

  it.each(['unit.cfg', 'tls.cfg'])('upgrades to %s, but does not downgrade with it', (file) => {
    expect(problemsOf(scenario('3.9.7', 'old.cfg', `release: 3.10.0, config: ${file}`), FILES)).toEqual([]);
    expect(problemsOf(scenario('3.10.0', file, 'release: 3.9.7, config: old.cfg'), FILES)).toEqual([]);
    expect(messages(problemsOf(scenario('3.10.0', file, 'release: 3.9.7'), FILES))).toContain(
      "3.9.7 doesn't start",
    );
  });

  it('keeps the TLS ports when it is written and read again', () => {
    const plan = planOf(scenario('3.10.0', 'tls.cfg', 'release: 3.10.0'), FILES);
    expect(configText(planOf(writeScenario(plan)).ensemble)).toContain(';0.0.0.0:2181;0.0.0.0:2281');
  });
});
