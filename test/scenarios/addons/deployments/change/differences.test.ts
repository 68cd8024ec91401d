import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { ZOO_CFG_KEYS } from '../../../../../protocol/zoo-cfg-keys.ts';
import { risksOf } from '../../../../../scenarios/addons/deployments/change/new-warnings.ts';
import { otherClusters } from '../../../../../scenarios/addons/deployments/change/platform/kubernetes-releases.ts';
import { review } from '../../../../../scenarios/addons/deployments/change/review.ts';
import { givenProcedure } from '../../../../../scenarios/addons/deployments/change/procedures.ts';
import { neededRelease, rulesOf } from '../../../../../scenarios/format/zoo-cfg/rules.ts';
import { BadInput, UsageError } from '../../../../../scenarios/io/errors.ts';
import { compose, manifest, objectsOf, POD_LINES, serverLines } from '../read/files.ts';
import { cfg, cfgs, changeOf, type Files, gapsOf } from './changes.ts';

/** Whether the change is named, or reaches what the simulator is given. Undefined if the new file is refused. */
function isNoticed(before: Files, after: Files): boolean | undefined {
  try {
    const change = changeOf(before, after);
    const { mistakes, hurdles, notRehearsed, sideEffects, moved } = review(change);
    const [old, next] = [change.before, change.after].map(({ ensemble, release, setup }) => {
      const servers = ensemble.servers.map((server) => ({ ...server, clientAddress: undefined }));
      return [{ ...ensemble, servers, otherLines: '' }, release, setup.supervisor, setup.update];
    });
    const told = [mistakes, hurdles, notRehearsed, sideEffects, moved.emptied, risksOf(change)].flat();
    return told.length > 0 || !isDeepStrictEqual(old, next);
  } catch (error) {
    if (error instanceof BadInput || error instanceof UsageError) return undefined;
    throw error;
  }
}

type Path = readonly string[];
const isTree = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

/** Each scalar, and a new key in each mapping. */
function pathsIn(value: unknown): Path[] {
  if (!isTree(value)) return [[]];
  const below = Object.entries(value).flatMap(([key, child]) => pathsIn(child).map((path) => [key, ...path]));
  return Array.isArray(value) ? below : [...below, ['madeUp']];
}

function withValue(tree: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined || !isTree(tree)) return value;
  return Object.assign(structuredClone(tree), { [key]: withValue(tree[key], rest, value) });
}

const textOf = (documents: unknown): string =>
  [documents]
    .flat()
    .map((one) => stringify(one, { lineWidth: 0 }))
    .join('---\n');

describe('the change of any one field of any one server is run, known to be harmless, or named', () => {
  it('in a zoo.cfg', async () => {
    const harmless =
      /^(peerType|version|fsync\.warn|jvm\.pause|leader\.(ackLogging|maxConcurrent)|\w+KeepAlive|4lw|\w+CacheSize|clientPortListenBacklog)/;
    const keys = [...ZOO_CFG_KEYS.keys(), 'madeUp']
      .map((key) => key.replace('*', '3'))
      // The default release ignores the keys of later ones, so they change nothing.
      .filter((key) => !harmless.test(key) && neededRelease(key, rulesOf()) === undefined);
    expect(isNoticed(cfgs(), cfgs())).toBe(false);
    await fc.assert(
      fc.property(fc.constantFrom(...keys), fc.nat(2), (key, server) => {
        const isNoticedWith = (value: string) => isNoticed(cfgs(), cfgs(`${key}=${value}`, server));
        // A flag reads a number as its default, so it needs one of its own words.
        return (
          isNoticedWith('777') === true ||
          ['true', 'false', 'yes', 'no'].some(isNoticedWith) ||
          isNoticedWith('777') === undefined
        );
      }),
      {
        numRuns: 300,
        examples: [
          ['dataDir', 2],
          ['clientPort', 1],
          ['clientPortAddress', 2],
        ],
      },
    );
  });

  const container = { name: 'zk', resources: { limits: { memory: '4Gi' } } };
  const set = {
    minReadySeconds: 5,
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
  };

  it.each([
    ['Compose file', [parse(compose({}, { user: 'zk', mem_limit: '4g', ports: ['2181'] }))], /^$/],
    ['manifest', objectsOf({ container, set }), /^2\.|labels\.madeUp$/],
  ])('in a %s', async (_, documents: readonly unknown[], harmless) => {
    const paths = pathsIn(documents).filter((path) => !harmless.test(path.join('.')));
    expect(isNoticed(textOf(documents), textOf(documents))).toBe(false);
    await fc.assert(
      fc.property(
        fc.constantFrom(...paths),
        fc.constantFrom<unknown>(7, 'other'),
        (path, value) => isNoticed(textOf(documents), textOf(withValue(documents, path, value))) ?? true,
      ),
      { numRuns: 150 },
    );
  });
});

describe('a line', () => {
  it.each([
    ['dataDir=/new', 'the move of the data'],
    ['server.3=zk3:2888:3888;127.0.0.1:2181', 'the new client address 127.0.0.1'],
    ['serverCnxnFactory=my.Factory', 'the change of serverCnxnFactory'],
  ])('such as %s is named, also in the last file', (line, gap) => {
    expect(gapsOf(changeOf(cfgs(), cfgs(line)))).toContain(gap);
  });

  it.each(['clientPortAddress=0.0.0.0', 'leaderServes=yes', 'tcpKeepAlive=true', 'admin.enableServer=false'])(
    'such as %s is harmless',
    (line) => expect(gapsOf(changeOf(cfg(), cfg(line)))).toBe(''),
  );

  it('of the whitelist is missed without a release too', () => {
    expect(gapsOf(changeOf(cfg('4lw.commands.whitelist=ruok'), cfg()))).toContain('four-letter words');
  });

  it('with a secret is compared, although it is hidden', () => {
    const [one, other] = [cfg('ssl.keyStore.password=one'), cfg('ssl.keyStore.password=other')];
    expect([gapsOf(changeOf(one, one)), gapsOf(changeOf(one, other))]).toEqual([
      '',
      'the change of a secret',
    ]);
  });

  it('for Netty is not tested by real servers if clients need it for TLS', () => {
    const netty = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';
    const gapsWith = (line: string): string =>
      gapsOf({ ...changeOf(cfg(`${line} ${netty}`), cfg(line)), lockstep: { credentials: '' } });
    expect([gapsWith(''), gapsWith('secureClientPort=2281')]).toEqual([
      '',
      'the change of serverCnxnFactory',
    ]);
  });

  const TLS = 'sslQuorum=true ssl.quorum.keyStore.location=/key ssl.quorum.trustStore.location=/trust';
  const UPGRADE = { release: '3.9.3', toRelease: '3.9.4' };

  it('that no run has is told, and is a gap with another release or a new server', () => {
    const tls = cfg('sslQuorum=true');
    expect(review(changeOf(tls, tls))).toMatchObject({
      notRehearsed: [],
      sideEffects: [expect.stringContaining('sslQuorum')],
    });
    expect(gapsOf(changeOf(tls, tls, UPGRADE))).toBe('what the new release does with sslQuorum');
    expect(gapsOf(changeOf(tls, `${tls}\nserver.4=zk4:2888:3888`))).toContain('accept a new server');
  });

  it.each([
    [TLS, '', true],
    ['sslQuorum=true', '', false],
    [`${TLS} ssl.quorum.ciphersuites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256`, '', false],
    ['quorum.auth.enableSasl=true', 'mechanism=DIGEST-MD5', true],
    ['quorum.auth.enableSasl=true', 'mechanism=Kerberos', false],
    ['quorum.auth.enableSasl=true', '', false],
    ['secureClientPort=2281', '', false],
    ['maxCnxns=500', '', false],
  ])(
    'such as %s, with the credentials "%s", is tested by real servers: %s',
    (line, credentials, isTested) => {
      const change = { ...changeOf(cfg(line), cfg(line), UPGRADE), lockstep: { credentials } };
      expect(gapsOf(change) === '').toBe(isTested);
    },
  );
});

describe('in a manifest', () => {
  const sized = (memory: string, heap: string): string =>
    manifest({
      env: [{ name: 'JVMFLAGS', value: heap }],
      container: { resources: { requests: { memory: '1Gi' }, limits: { memory } } },
    });

  it.each([
    ['8Gi', '-Xmx1g', true],
    ['3Gi', '-Xmx1g', true],
    ['1100Mi', '-Xmx1g', false],
    ['4Gi', '-Xms2g -Xmx2g', true],
    ['4Gi', '-Xms3g -Xmx2g', false],
    ['4Gi', '-Xmx3900m', false],
    ['4Gi', '-Xmx512m', false],
    ['64Gi', '-Xmx48g', false],
    ['1400Mi', '-Xmx1g', false],
  ])('the step from 4Gi and -Xmx1g to %s and %s is harmless: %s', (memory, heap, isHarmless) => {
    expect(gapsOf(changeOf(sized('4Gi', '-Xmx1g'), sized(memory, heap))) === '').toBe(isHarmless);
  });

  it('the label of a version is harmless unless a selector has it', () => {
    const gapsWith = (selector: object): string => {
      const labelled = (version: string): string =>
        textOf(
          withValue(
            objectsOf({ service: { selector } }),
            '1.spec.template.metadata.labels.version'.split('.'),
            version,
          ),
        );
      return gapsOf(changeOf(labelled('a'), labelled('b')));
    };
    expect(gapsWith({ app: 'zk' })).toBe('');
    expect(gapsWith({ version: 'a' })).toContain('labels.version');
  });

  it.each([
    [4, ['zk-3 is below the partition']],
    [3, []],
  ])('a fourth pod with the partition %i has the mistakes %j', (partition, mistakes) => {
    const grown = manifest({
      set: { replicas: 4, updateStrategy: { rollingUpdate: { partition } } },
    }).replace(POD_LINES.join(' '), '$& server.4=zk-3.peers:2888:3888;2181');
    expect(review(changeOf(manifest(), grown)).mistakes.map(({ message }) => message.split(',')[0])).toEqual(
      mistakes,
    );
  });

  it.each([
    ['Parallel', true],
    ['OrderedReady', false],
  ])('the pause of %s pods needs a new Kubernetes: %s', (podManagementPolicy, needsIt) => {
    const text = manifest({ set: { podManagementPolicy, minReadySeconds: 9 } });
    expect(otherClusters(changeOf(text, text)).some(({ name }) => name.includes('1.34'))).toBe(needsIt);
  });

  it('separate workloads are updated together, and a Deployment may run two pods of one server', () => {
    const workloads = (image: string): string =>
      textOf(
        [1, 2, 3].map((id) => {
          const env = Object.entries({ ZOO_MY_ID: String(id), ZOO_SERVERS: serverLines() }).map(
            ([name, value]) => ({ name, value }),
          );
          const spec = { template: { spec: { containers: [{ image, env }] } } };
          return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: `zk${id}` }, spec };
        }),
      );
    const change = changeOf(workloads('zookeeper:3.9.2'), workloads('zookeeper:3.9.3'));
    expect(givenProcedure(change)).toMatchObject({ id: 'workloads', steps: [{ pace: { atOnce: 3 } }] });
    expect(gapsOf(change)).toContain('side by side');
  });
});
