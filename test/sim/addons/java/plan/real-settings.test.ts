import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { assert } from '../../../../../protocol/assert.ts';
import { inLockstep, otherLinesOf, pairsIn } from '../../../../../protocol/other-lines.ts';
import { tlsNames } from '../../../../../scenarios/format/library.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import { parseZooCfg } from '../../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import { refusalIn } from '../../../../../sim/model/catalogues/refusals.ts';
import { LockstepSettings } from '../../../../../sim/addons/java/plan/real-settings.ts';
import { runSimulation } from '../../../../../sim/run/simulation.ts';
import { libraryPlan } from '../../../../support/scenarios/library-plan.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';
import { DEMAND, NETTY, planWith, SASL, SECURE_PORT, TLS } from '../../../../support/sim/other-lines.ts';

describe('a line of a zoo.cfg', () => {
  it.each([
    ['tickTime', '100', 'passedOn'],
    ['leaderServes', 'no', 'passedOn'],
    ['ssl.quorum.keyStore.location', '/etc/key.jks', 'replaced'],
    ['serverCnxnFactory', 'org.apache.zookeeper.server.Other', 'withheld'],
    ['authProvider.1', 'com.example.Provider', 'withheld'],
    ['ssl.quorum.context.supplier.class', 'com.example.Supplier', 'withheld'],
    ['ssl.quorum.ocsp', 'true', 'withheld'],
    ['ssl.quorum.ciphersuites', 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256', 'withheld'],
    ['ssl.quorum.protocol', 'TLSv1.3\ndataDir=a', 'withheld'],
    ['snapshot.compression.method', 'snappy', 'withheld'],
    ['sessionRequireClientSASLAuth', 'true', 'passedOn'],
    ['secureClientPort', '2281', 'passedOn'],
    ['ssl.keyStore.location', '/etc/key.jks', 'replaced'],
    ['ssl.authProvider', 'own', 'withheld'],
    ['ssl.crl', 'true', 'withheld'],
    ['client.certReload', 'true', 'withheld'],
    ['enforce.auth.schemes', 'sasl,own', 'withheld'],
    ['unknown', '1', 'withheld'],
  ])('with %s=%j is %s', (key, value, fate) => {
    expect(inLockstep(key, value, '3.9.6')).toBe(fate);
  });

  it('joins the options of the JVM and the lines of the scenario, without secrets and foreign classes', () => {
    const text =
      'dataDir=/zk\nclientPort=2181\nmaxCnxns=5\nauthProvider.1=a.B\nssl.quorum.keyStore.password=secret';
    const jvmFlags = '-Dzookeeper.fips-mode=false -Dzookeeper.maxCnxns=9 -Dzookeeper.sslQuorum=true';
    const read = parseZooCfg(text, undefined, 'zoo.cfg', {
      jvmFlags,
      settings: { otherLines: 'leaderServes=no' },
    });
    assert(read.ok, 'the file is valid');
    expect(read.config.otherLines).toBe('authProvider.1=? fips-mode=false leaderServes=no maxCnxns=5');
  });

  it('stays one line that a scenario can hold, whatever its value is', async () => {
    const key = 'ssl.quorum.protocol';
    const values = fc.string({ unit: fc.constantFrom('TLSv1.3', 'a', '=', ' ', '\n', '\\', ',', '/') });
    const property = fc.property(values, (value) => {
      const { otherLines } = planWith({ otherLines: otherLinesOf([[key, value]]) }).ensemble;
      expect([...pairsIn(otherLines).keys()]).toEqual([key]);
    });
    await fc.assert(property, { seed: 1, numRuns: 50 });
  });
});

describe('the real servers of a run', () => {
  it.each([
    [SASL, '', '3.9.3', true],
    [SASL, '', '3.9.3,3.9.4', false],
    [`${SASL} fips-mode=false`, '', '3.9.4', true],
    [SASL, 'mechanism=DIGEST-MD5', '3.9.4', true],
    [SASL, 'mechanism=Kerberos', '3.9.3', false],
    ['quorum.auth.serverRequireSasl=true', '', '3.9.3', false],
    [NETTY, '', '3.5.10', false],
    [TLS, '', '3.5.10,3.4.14', false],
    ['dataDir=elsewhere', '', '3.9.6', false],
  ])('get `%s` with the credentials `%s` on %s: %s', (otherLines, credentials, releases, isRun) => {
    const builds = releases.split(',').map((release) => ({ release, hasNetty: true }));
    const { passedOn, withheld } = new LockstepSettings(planWith({ otherLines, credentials }), builds)
      .summary;
    expect([passedOn.length > 0, withheld.length === 0]).toEqual([isRun, isRun]);
  });

  it.each([[undefined], [[{ release: '3.9.6', hasNetty: false }]]])(
    'get no TLS with the builds %j',
    (builds) => {
      expect(new LockstepSettings(planWith({ otherLines: TLS }), builds).summary.passedOn).toEqual([]);
    },
  );

  it('assume only what is not stated', () => {
    const plan = planWith({ otherLines: TLS, credentials: 'names=hosts issuer=B' });
    expect(new LockstepSettings(plan, [{ release: '3.9.6', hasNetty: true }]).summary.assumed).toEqual([
      'no expiry',
    ]);
  });

  it('have refused nobody if a connection between servers with TLS has ended before its first byte', () => {
    const text = 'java.io.IOException: Blocked insecure connection attempt';
    expect([refusalIn(text, () => false), refusalIn(text, () => true)]).toEqual([undefined, 'noTls']);
  });
});

describe('the lines for clients', () => {
  const DEMANDS = 'sessionRequireClientSASLAuth';
  const withClient = (otherLines: string, keys: object) =>
    planWith({ otherLines }, { clients: { app: { java: 'App', ...keys } } });
  const settingsWith = (otherLines: string, keys: object) =>
    new LockstepSettings(withClient(otherLines, keys), [{ release: '3.9.6', hasNetty: true }]);

  it('are left out without a doubt if no Java client has `tls` or `sasl`', () => {
    expect(settingsWith(`${SECURE_PORT} ${DEMAND}`, {}).summary).toMatchObject({
      withheld: [],
      unused: ['secureClientPort', DEMANDS],
      assumed: [],
    });
  });

  it.each([
    [`${SECURE_PORT} ${DEMAND}`, { tls: true, sasl: 'alice' }, [], []],
    ['secureClientPort=2281', { tls: true }, ['secureClientPort'], ['tls']],
    [DEMAND, { tls: true, sasl: 'alice' }, [DEMANDS], ['tls']],
    [DEMAND, { sasl: 'alice', credentials: 'mechanism=Kerberos' }, [DEMANDS], ['sasl']],
    [`${DEMANDS}=true`, { sasl: 'alice' }, [DEMANDS], []],
    [
      'enforce.auth.enabled=true enforce.auth.schemes=x509',
      { sasl: 'alice' },
      ['enforce.auth.enabled', 'enforce.auth.schemes'],
      [],
    ],
  ])('`%s` with the client %j: %j is withheld, and it runs without %j', (lines, keys, withheld, unmet) => {
    const { summary, unmetSettings } = settingsWith(lines, keys);
    expect([summary.withheld.map(({ key }) => key), [...unmetSettings.keys()]]).toEqual([withheld, unmet]);
  });

  it.each([
    ['secureClientPort=2281', '3.10.0', true],
    ['secureClientPort=2281', '3.10.0,3.9.7', false],
    [`secureClientPort=2281 ${NETTY.replace('Netty', 'NIO')}`, '3.10.0', false],
    ['client.portUnification=true', '3.10.0', false],
  ])("`%s` on %s gives a client TLS without naming Netty's factory: %s", (lines, releases, hasTls) => {
    const builds = releases.split(',').map((release) => ({ release, hasNetty: true }));
    const { unmetSettings } = new LockstepSettings(withClient(lines, { tls: true }), builds);
    expect(!unmetSettings.has('tls')).toBe(hasTls);
  });

  it('give no client a login on a release before 3.6', () => {
    const { users, unmetSettings } = new LockstepSettings(withClient('', { sasl: 'alice' }), [
      { release: '3.5.10', hasNetty: true },
    ]);
    expect([users, [...unmetSettings.keys()]]).toEqual([[], ['sasl']]);
  });

  it('assume only what neither side states', () => {
    const keys = { tls: true, sasl: 'alice', credentials: 'expires=1h login=B' };
    expect(settingsWith(SECURE_PORT, keys).summary.assumed).toEqual([
      'both host name and address in each certificate',
      'one trusted authority',
      'DIGEST-MD5 for clients',
      'clients without FIPS mode',
    ]);
  });

  it('have keys of the client that survive in a written scenario', () => {
    const keys = { tls: true, sasl: 'alice', credentials: 'issuer=B login=C' };
    expect(planOf(writeScenario(withClient('', keys))).clients[0]?.java).toMatchObject(keys);
  });

  it.each([
    [{ credentials: 'login=B', tls: true }, '`login` has no effect'],
    [{ credentials: 'issuer=B', sasl: 'alice' }, '`issuer` has no effect'],
    [{ sasl: 'a" password="b' }, 'the name of a user'],
  ])('refuse the client %j', (keys, message) => {
    expect(() => withClient('', keys)).toThrow(message);
  });
});

describe('the simulator', () => {
  it('does not test stated credentials, and makes the same run with them', () => {
    const plain = runSimulation(planWith({}), '1');
    const stated = runSimulation(planWith({ otherLines: TLS, credentials: 'expires=1s' }), '1');
    expect([plain.outcome, stated.outcome, stated.fingerprint]).toEqual([
      'held',
      'notTested',
      plain.fingerprint,
    ]);
  });

  it.each(tlsNames())('tests no expectation of %s', (name) => {
    const parts = runSimulation(libraryPlan(name), '1').outcomes.filter(({ kind }) => kind === 'expectation');
    expect(new Set(parts.map(({ outcome }) => outcome))).toEqual(new Set(['notTested']));
  });
});
