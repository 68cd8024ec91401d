import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sendsAsync } from '../../../../protocol/learner/leader-output.ts';
import { DEFAULT_VERSION } from '../../../../protocol/release/versions.ts';
import { rowOf, ZOO_CFG_KEYS } from '../../../../protocol/zoo-cfg-keys.ts';
import { parseZooCfg } from '../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';

const ZOO_CFG = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/zk
clientPort=2181
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`;

/** The settings that ZooKeeper documents or reads: npm run tool -- settings. */
const SETTINGS = readFileSync('test/testdata/zookeeper-settings.txt', 'utf8').trimEnd().split('\n');

function warningsOf(lines: string): readonly string[] {
  const { warnings, notes } = parseZooCfg(`${ZOO_CFG}${lines}`);
  return [...warnings, ...notes].map(({ message }) => message);
}

describe('the table of settings', () => {
  it('has every setting that ZooKeeper documents or reads', () => {
    expect(SETTINGS.length).toBeGreaterThan(200);
    expect(SETTINGS.filter((name) => rowOf(name) === undefined)).toEqual([]);
  });

  it('has no setting that ZooKeeper does not have', () => {
    const isSetting = (name: string): boolean =>
      name.endsWith('*')
        ? SETTINGS.some((setting) => setting.startsWith(name.slice(0, -1)))
        : SETTINGS.includes(name);
    expect([...ZOO_CFG_KEYS.keys()].filter((name) => !isSetting(name))).toEqual([]);
  });

  /** Of these, each setting accepts at least one that is not its default. */
  const VALUES = ['7000', '0.5', 'true', 'false', 'yes', 'no', 'super:hash'];
  const configOf = (line: string): string => {
    // The servers are in one of the two files.
    const here = line.startsWith('dynamicConfigFile') ? ZOO_CFG.replace(/server.*\n/g, '') : ZOO_CFG;
    const result = parseZooCfg(`${here}${line}`, () => ({ ok: true, file: '', text: 'server.1=a:1:2' }));
    if (!result.ok) return configOf('');
    return JSON.stringify({ ...result.config, otherLines: sendsAsync(result.config, DEFAULT_VERSION) });
  };
  const hasEffect = (name: string): boolean =>
    VALUES.some((value) => configOf(`${name}=${value}`) !== configOf(''));

  it('says of exactly those settings that they are simulated that change the ensemble', () => {
    const names = [...ZOO_CFG_KEYS.keys()].filter((name) => !name.endsWith('*'));
    const simulated = names.filter((name) => ZOO_CFG_KEYS.get(name)?.use === 'simulated');
    expect(names.filter(hasEffect)).toEqual(simulated);
  });
});

describe('a setting without effect in the simulation', () => {
  it.each([
    ['leaderServes=no', 'leaderServes=no has no effect in the simulation: the leader has clients too'],
    ['sslQuorum=TRUE', 'sslQuorum=TRUE has no effect in the simulation: connections have no TLS'],
    ['maxTimeToWaitForEpoch=9', 'ZooKeeper ignores `maxTimeToWaitForEpoch` in a zoo.cfg'],
  ])('causes a warning: %s', (line, message) => {
    expect(warningsOf(line)).toEqual([message]);
  });

  it.each([
    [
      'a value that does what the simulation does',
      'leaderServes=yes\nskipACL=no\nmaxCnxns=0\nsslQuorum=False',
    ],
    [
      'a setting that nobody can notice',
      'admin.serverPort=8080\n4lw.commands.whitelist=*\nssl.quorum.crl=true',
    ],
  ])('causes no warning for %s', (_, lines) => {
    expect(warningsOf(lines)).toEqual([]);
  });

  it('is refused if ZooKeeper cannot read its value', () => {
    const result = parseZooCfg(`${ZOO_CFG}sslQuorum=yes\nobserverMasterPort=x`);
    expect(result.ok ? [] : result.problems).toMatchObject([{ line: 9 }, { line: 10 }]);
  });
});
