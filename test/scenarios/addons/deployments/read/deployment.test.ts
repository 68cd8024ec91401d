import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formOf } from '../../../../../scenarios/addons/deployments/read/forms.ts';
import { zooCfgText } from '../../../../../scenarios/addons/deployments/read/zoo-cfgs.ts';
import { HAS_SHARED, SHARED } from '../../../../tools/projects.ts';
import { compose, findingsIn, manifest, read } from './files.ts';

describe('a file that does not tell the settings', () => {
  it.each([
    ['replicaCount: 3\ntickTime: 2000\n', 'Helm values', 'helm template'],
    ['zk:\n  enabled: true\n  image: confluentinc/cp-zookeeper\n', 'Helm values', 'helm template'],
    [
      'apiVersion: v1\nkind: StatefulSet\nspec:\n  replicas: {{ .Values.n }}\n',
      'a template',
      'helm template',
    ],
    ['apiVersion: a/v1\nkind: ZookeeperCluster\n', 'an operator', 'kubectl get'],
    ['#!/bin/bash\ntickTime=2000\n', 'a start script', 'cat PATH/zoo.cfg'],
    ['apiVersion: v1\nkind: Service\n', 'a Kubernetes manifest', 'kubectl exec'],
    ['services:\n  db: { image: postgres }\n', 'a Compose file', 'docker compose exec'],
  ])('is named with the command that gives a better one (%#)', (text, form, command) => {
    expect(findingsIn(text)).toMatchObject([
      {
        message: expect.stringContaining(form) as string,
        expected: expect.stringContaining(command) as string,
      },
    ]);
  });

  it.each(['tickTime: 2000\ndataDir: /data\n', 'name: a\nduration: 1s\nimage: x\n', 'name: a\n', ''])(
    'is not %j',
    (text) => {
      expect(formOf(text)).toBeUndefined();
    },
  );
});

it('the first version of Compose, without `services`, is read', () => {
  expect(read('zk:\n  image: zookeeper:3.4\n')?.zookeeper).toMatchObject({
    mode: 'standalone',
    clientPort: 2181,
  });
});

it('a variable with thousands of servers is refused before they are read', () => {
  const ZOO_SERVERS = Array.from({ length: 3000 }, (_, id) => `server.${id}=a:1:2`).join(' ');
  expect(findingsIn(compose({ ZOO_SERVERS }))).toMatchObject([
    { expected: 'at most 2,000 lines in a zoo.cfg' },
  ]);
});

it('variables that multiply each other become unknown', () => {
  const env = Array.from({ length: 60 }, (_, n) => ({
    name: `A${n}`,
    value: n === 0 ? 'x' : `$(A${n - 1})$(A${n - 1})`,
  }));
  const text = manifest({ env: [...env, { name: 'ZOO_TICK_TIME', value: '$(A59)' }] });
  expect(findingsIn(text)[0]?.message).toContain('are unknown');
});

it('a damaged file gives an ensemble or a problem, and each finding has one of its lines', async () => {
  const pieces = [
    '',
    ' []',
    ' {}',
    ' null',
    ' -1',
    ' ${A}',
    ' *a',
    ' "',
    ' [a, {b: c}]',
    ' |',
    ' __proto__',
    '\n---',
  ];
  const edits = fc.array(fc.tuple(fc.nat(), fc.option(fc.constantFrom(...pieces))), {
    minLength: 1,
    maxLength: 3,
  });
  await fc.assert(
    fc.property(fc.constantFrom(compose(), manifest()), edits, (whole, some) => {
      const lines = whole.split('\n');
      for (const [place, piece] of some) {
        const index = 1 + (place % (lines.length - 1));
        lines[index] = piece === null ? '' : (lines[index] ?? '').replace(/: .*|:$/, () => `:${piece}`);
      }
      const text = lines.join('\n');
      const loaded = read(text);
      expect(loaded?.config === undefined).toBe((loaded?.problems.length ?? 0) > 0);
      for (const { file, line } of findingsIn(text))
        expect([file, line >= 1 && line <= text.split('\n').length]).toEqual(['file', true]);
    }),
    { numRuns: 200 },
  );
});

interface Labels {
  readonly release: string;
  readonly servers: readonly object[];
  readonly settings: Readonly<Record<string, string | number>>;
  readonly heapMiB: number | null;
}

describe.skipIf(!HAS_SHARED)('the files of users', () => {
  const textOf = (name: string): string => readFileSync(`${SHARED}/cases/${name}`, 'utf8');
  const causesIn = (name: string): readonly string[] =>
    findingsIn(textOf(name)).map(({ cause = 'declined' }) => cause);

  it.each([
    ['03-official-swarm-no-datalog.yaml', ['noLastingVolume', 'noPurge']],
    ['05-confluent-compose.yaml', ['noLastingVolume', 'noPurge']],
    [
      '07-statefulset-configmap.yaml',
      ['heapAboveLimit', 'notReadyUnpublished', 'noPurge', 'noDisruptionBudget'],
    ],
  ])('%s has its labelled settings', (name, causes) => {
    const { files } = JSON.parse(textOf('deployments/expected.json')) as { files: Record<string, Labels> };
    const { version, config, deployment } = read(textOf(`deployments/${name}`)) ?? {};
    const [first] = deployment?.servers ?? [];
    const servers = config?.servers.map(
      ({ sid, host, quorumPort, electionPort, clientPort, learnerType }) => ({
        id: sid,
        host,
        quorumPort,
        electionPort,
        clientPort,
        role: learnerType.toLowerCase(),
      }),
    );
    const heapMiB = first?.heap ? first.heap.bytes / 2 ** 20 : null;
    expect(files[name]).toMatchObject({ release: version, servers, heapMiB });
    const lines = [...(first ? zooCfgText(first) : '').split('\n'), `tickTime=${config?.tickTime ?? 0}`];
    for (const [key, value] of Object.entries(files[name]?.settings ?? {}))
      expect(lines).toContain(`${key}=${value}`);
    expect(causesIn(`deployments/${name}`)).toEqual(causes);
  });

  it.each([
    ['deployments/01-bitnami-values-preset.yaml', ['declined']],
    [
      'deployments/08-statefulset-script-weights.yaml',
      ['declined', 'noLastingVolume', 'notReadyUnpublished'],
    ],
    ['deployments/10-pravega-resource.yaml', ['declined']],
    ['deployments/12-stackable-resource.yaml', ['declined']],
  ])('%s gives %j', (name, causes) => {
    expect(causesIn(name)).toEqual(causes);
  });
});

it.each([
  ['sole-quorum.cfg', ['soleQuorum']],
  ['missing-members.yaml', ['missingMembers', 'noPurge']],
])('the case %s gives %j', (name, causes) => {
  const findings = findingsIn(readFileSync(`test/testdata/cases/operators/${name}`, 'utf8'));
  expect(findings.map(({ cause }) => cause)).toEqual(causes);
});
