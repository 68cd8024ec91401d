import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../protocol/assert.ts';
import { tryCommand } from '../../../../../scenarios/addons/deployments/read/probe-programs.ts';
import { NotUnderstood } from '../../../../../scenarios/addons/deployments/read/shell/system.ts';
import {
  BUDGET,
  type Changes,
  compose,
  exec,
  type Fields,
  inBash,
  manifest,
  objectOf,
  read,
  RUOK,
  SERVING,
  told,
} from './files.ts';

const ALL_WORDS = { name: 'ZOO_4LW_COMMANDS_WHITELIST', value: '*' };
const PARALLEL = { podManagementPolicy: 'Parallel' };
const READY_SCRIPT = `#!/usr/bin/env bash
# It's ready if it answers.
set -eu
port=\${1:-1}
answer=$(echo ruok | nc 127.0.0.1 "$port" 2>/dev/null)
if [ "$answer" != "imok" ]; then
  echo "no answer" >&2
  exit 1
fi
`;

const operationIn = (changes: Changes) => read(manifest(changes))?.deployment?.operation;

function asked(readinessProbe: Fields, env: readonly Fields[] = []): string {
  const { readiness, unread } = defined(
    operationIn({
      env: [ALL_WORDS, { name: 'ZK_PORT', value: '2181' }, ...env],
      container: {
        readinessProbe,
        ports: [{ name: 'client', containerPort: 2181 }],
        volumeMounts: [{ name: 'probes', mountPath: '/probes' }],
      },
      pod: { volumes: [{ name: 'probes', configMap: { name: 'probes' } }] },
      others: [
        objectOf('ConfigMap', 'probes', { data: { ready: READY_SCRIPT, loop: '#!/bin/sh\n/probes/loop\n' } }),
      ],
    }),
    'an operation',
  ).supervisor;
  return [readiness?.ask, readiness?.word, unread].filter(Boolean).join(' ');
}

describe('a probe of a manifest', () => {
  it.each([
    ['tcp', { tcpSocket: { port: 'client' } }],
    ['tcp', exec('nc', '-zv', 'localhost', '$(ZK_PORT)')],
    ['tcp', exec('pgrep', '-f', 'zookeeper')],
    ['tcp', exec(...'echo ruok | nc localhost 2181 | grep imok'.split(' '))],
    ['tcp', inBash('zkServer.sh status || true')],
    ['tcp', inBash('zkServer.sh status; echo done')],
    ['tcp', inBash('echo | grep -v imok')],
    ['ruok', RUOK],
    ['ruok', inBash('echo ruok | nc $(hostname -f) 2181 | grep imok && nc -z $HOSTNAME 2181')],
    ['ruok', inBash('echo "ruok" | timeout 2 nc -w 2 localhost $ZK_PORT | grep -q imok || exit 1')],
    ['ruok', exec('sh', '-c', '[ "imok" = "$(echo ruok | nc -w1 127.0.0.1 2181)" ]')],
    ['ruok', inBash('[[ `nc localhost 2181 <<< ruok` == *imok* ]]')],
    ['ruok', exec('/probes/ready', '2181')],
    ['ruok', inBash('bash /probes/ready 2181 > /dev/null')],
    ['ruok srvr', inBash('echo ruok | nc localhost 2181')],
    ['ruok srvr', inBash('echo srvr | nc localhost 2181 | grep -i zookeeper')],
    ['ruok admin', { httpGet: { path: '/commands/stat', port: 8080 } }],
    ['ruok admin', inBash('curl -s -m 2 http://localhost:8080/commands/ruok | grep ruok')],
    ['serving admin', inBash('wget -qO- localhost:8080/commands/ruok | grep error | grep null')],
    ['ruok', inBash('ask() { echo "$@" | nc localhost 2181; }; [ "$(ask ruok)" = imok ] || { exit -1; }')],
    ['ruok', exec('bash', '-lc', 'echo ruok | nc -v localhost 2181 2>&1 | grep imok')],
    ['serving', SERVING],
    ['serving', inBash('PATH=/bin ~/bin/zkServer.sh status')],
    ['serving', inBash('/apache-zookeeper-*/bin/zkServer.sh status')],
    ['serving', inBash('case $(echo srvr | nc localhost 2181) in *leader*|*follower*) ;; *) exit 1;; esac')],
    ['serving', inBash('set -e; bin/zkServer.sh status; echo done')],
    [
      'serving',
      inBash('zkServer.sh status; if [ $? -eq 0 ]; then exit 0; elif false; then exit 0; else exit 2; fi'),
    ],
    ['serving', inBash('echo srvr | nc localhost 2181 | grep Zookeeper')],
    ['serving stat', inBash('echo stat | nc localhost 2181 | grep "leader\\|follower"')],
    [
      'serving mntr',
      inBash("printf mntr | nc localhost 2181 | grep -E 'zk_server_state\\s+(leader|follower)'"),
    ],
    ['serving isro', inBash('echo isro | nc localhost 2181 | grep -x rw')],
  ])('asks %s with %j', (question, probe) => {
    expect(asked(probe)).toBe(question);
  });

  it.each([
    { tcpSocket: { port: 2888 } },
    { tcpSocket: { port: 2181, host: 'other' } },
    { tcpSocket: { port: 2181 }, periodSeconds: 'often' },
    { httpGet: { path: '/health', port: 8080 } },
    { grpc: { port: 2181 } },
    exec('/usr/bin/own-check'),
    exec('/probes/loop'),
    exec('/probes/ready'),
    exec('sh', '-c', '[[ $(echo ruok | nc localhost 2181) == imok ]]'),
    inBash('echo ruok | nc zk-0.peers 2181 | grep imok'),
    inBash('echo ruok | nc localhost $UNSET | grep imok'),
    inBash('echo srvr | nc localhost 2181 | grep leader'),
    inBash('echo mntr | nc localhost 2181 | grep zk_synced_followers'),
    inBash('zkServer.sh status && ! echo srvr | nc localhost 2181 | grep -q Outstanding'),
    inBash('zkServer.sh status && [ -f /tmp/ready ]'),
    inBash('zkServer.sh status || own-check'),
    inBash('[ "$(echo ruok | nc localhost 2181)" -eq imok ]'),
    inBash('[[ $(echo ruok | nc localhost 2181) == "*imok*" ]]'),
    inBash('zkServer.sh status;; true'),
    inBash('echo ruok | nc "localhost 2181" | grep imok'),
    inBash('[[ $(zkServer.sh status) == Mode* ]]'),
    inBash('A=$(echo srvr | nc localhost 2181); [ ${#A} -lt 99 ]'),
    inBash('case $(echo srvr | nc localhost 2181) in *Outstanding*) exit 1;; esac'),
    inBash('PATH=/none; zkServer.sh status'),
  ])('is not read with %j', (probe) => {
    expect(asked(probe)).toBe('the readinessProbe');
  });

  it('is not read if it asks an AdminServer that is switched off', () => {
    const off = { name: 'ZOO_ADMINSERVER_ENABLED', value: 'false' };
    expect(asked({ httpGet: { path: '/commands/ruok', port: 8080 } }, [off])).toBe('the readinessProbe');
  });

  it("has its times, or Kubernetes' defaults, and the shorter timeout of Bitnami's script", () => {
    const script = inBash('ZOO_HC_TIMEOUT=2 /opt/bitnami/scripts/zookeeper/healthcheck.sh');
    const livenessProbe = {
      ...script,
      initialDelaySeconds: 30,
      timeoutSeconds: 5,
      periodSeconds: 0,
      failureThreshold: 6,
    };
    const container = {
      image: 'bitnami/zookeeper:3.9.3',
      command: undefined,
      env: [ALL_WORDS],
      livenessProbe,
    };
    expect(operationIn({ container, set: { replicas: 1 } })?.supervisor.liveness).toEqual({
      ask: 'ruok',
      initialDelayMs: 30_000,
      periodMs: 10_000,
      timeoutMs: 2000,
      failureThreshold: 6,
      successThreshold: 1,
    });
  });

  it.each<[string, Changes]>([
    ['the startupProbe', { container: { startupProbe: exec('own-check') } }],
    [
      'in no whitelist of the file',
      { container: { livenessProbe: RUOK, envFrom: [{ secretRef: { name: 'a' } }] } },
    ],
    ['a readiness gate', { pod: { readinessGates: [{ conditionType: 'a' }] } }],
    ['another container', { pod: { initContainers: [{ name: 'proxy', readinessProbe: RUOK }] } }],
  ])('is named as not read, and not accused: %s', (words, changes) => {
    expect(read(manifest(changes))?.deployment?.notRead.at(-1)?.message).toContain(words);
    expect(told(manifest(changes))).toEqual([]);
  });

  it('ends or is not understood, whatever its script is', async () => {
    const { container } = defined(read(manifest())?.deployment?.servers[0], 'a server');
    const pieces = `if then elif else fi ! | && || ; " ' \` $( ) \${A:-1} A=$A$A [ ] [[ ]] =~ = grep -E '(' 'a**' '^*' '(a|' echo exit sh -c <<< while do done for in case esac ;; f() f { } ( (( )) <<E &`;
    const scripts = fc.array(fc.constantFrom(...pieces.split(' '), 'nc localhost 2181'), { maxLength: 8 });
    const endOf = (script: string): unknown => {
      try {
        return (
          tryCommand(
            ['bash', '-c', script],
            { container, listeners: [{ speaks: 'client', port: '2181' }] },
            'leader',
          ).status === 0
        );
      } catch (error) {
        return error instanceof NotUnderstood || error;
      }
    };
    await fc.assert(
      fc.property(scripts, (words) => {
        expect(endOf(words.join(' '))).toBeTypeOf('boolean');
      }),
      { seed: 1, numRuns: 2000 },
    );
    for (const piece of ['"$(', 'if ', '"$(a)', 'A=x$A$A;', '${'])
      expect(endOf(`A=x;${piece.repeat(3900 / piece.length)}`)).toBeTypeOf('boolean');
  });
});

describe('a StatefulSet', () => {
  const rolling = (rollingUpdate: Fields): Changes => ({ set: { updateStrategy: { rollingUpdate } } });
  const readinessProbe = SERVING;

  it.each<[RegExp, Changes]>([
    [/^orderedStart: the readinessProbe .* zk-1 is created/, { container: { readinessProbe } }],
    [/^orderedStart: the startupProbe/, { container: { startupProbe: SERVING } }],
    [
      /^unpublished/,
      { container: { readinessProbe }, set: PARALLEL, service: { publishNotReadyAddresses: false } },
    ],
    [/^refusedProbe: the livenessProbe asks `ruok`.* killed/, { container: { livenessProbe: RUOK } }],
    [/^refusedProbe: .* no pod is ever ready/, { container: { readinessProbe: RUOK } }],
    [/^probeKill: .* 20.0 s/, { container: { livenessProbe: SERVING } }],
    [/^probeKill: .* only the leader/, { container: { livenessProbe: { tcpSocket: { port: 2888 } } } }],
    [/^wideRollout: .* 2 of the 3 .* @ maxUnavailable: 67%/, rolling({ maxUnavailable: '67%' })],
  ])('has the finding %s', (finding, changes) => {
    expect(told(manifest(changes))).toEqual([expect.stringMatching(finding)]);
  });

  const flag = { name: 'JVMFLAGS', value: '-Dzookeeper.4lw.commands.whitelist=ruok' };
  it.each<[string, Changes]>([
    ['pods that start together', { container: { readinessProbe }, set: PARALLEL }],
    [
      'a single server',
      { container: { readinessProbe }, set: { replicas: 1 }, env: [{ name: 'ZOO_SERVERS', value: '' }] },
    ],
    ['a whitelist in an option of the JVM', { container: { livenessProbe: RUOK }, env: [flag] }],
    [
      'a release that allows `ruok` by default',
      {
        container: {
          livenessProbe: RUOK,
          image: 'zookeeper:3.4.14',
          env: [{ name: 'ZOO_AUTOPURGE_PURGEINTERVAL', value: '1' }],
        },
        set: { replicas: 1 },
      },
    ],
    ['a percentage that is rounded down', rolling({ maxUnavailable: '66%' })],
    ['a partition that leaves one pod to replace', rolling({ maxUnavailable: 2, partition: 2 })],
  ])('has no finding with %s', (_, changes) => {
    expect([told(manifest(changes)), operationIn(changes)?.unreadProbes]).toEqual([[], []]);
  });

  it('tells how its pods start, and how they are replaced', () => {
    expect(operationIn({ set: { minReadySeconds: 7, updateStrategy: { type: 'OnDelete' } } })).toMatchObject({
      supervisor: { start: 'ordered', minReadyMs: 7000, whitelist: ['srvr'] },
      onlyReady: false,
      update: { atOnce: 1, minReadyMs: 7000, partition: 0, onDelete: true },
    });
  });

  it('gets another revision only with another template', () => {
    const revisionOf = (changes: Changes) =>
      read(manifest(changes))?.deployment?.servers[0]?.container.revision;
    expect(revisionOf({ set: { replicas: 2 }, others: [] })).toBe(revisionOf({ others: [BUDGET] }));
    expect(revisionOf({ env: [flag] })).not.toBe(revisionOf({}));
  });
});

it('the healthcheck of a Compose file kills nothing, so its failure is a warning without a harm', () => {
  const text = compose({}, { healthcheck: { test: 'echo ruok | nc localhost 2181 | grep imok' } });
  expect([read(text)?.deployment?.operation, told(text)]).toEqual([
    undefined,
    [expect.stringMatching(/^-: the healthcheck always fails/)],
  ]);
});
