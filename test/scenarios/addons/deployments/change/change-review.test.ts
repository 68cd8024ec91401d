import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadChange } from '../../../../../scenarios/addons/deployments/change/change.ts';
import { type Review, review } from '../../../../../scenarios/addons/deployments/change/review.ts';
import { newFolder } from '../../../../support/reports/real-command-line.ts';
import { BUDGET, type Changes, compose, manifest, objectOf } from '../read/files.ts';

function reviewOf(before: string, after: string): Review {
  const folder = newFolder({ before, after });
  return review(loadChange(join(folder, 'before'), join(folder, 'after'), {}));
}

const variable = (name: string, value: string): Changes => ({ env: [{ name, value }] });

describe('a difference between two files', () => {
  it.each<[string, Changes]>([
    ['resources.limits.cpu', { container: { resources: { limits: { cpu: '1m' } } } }],
    ['nodeSelector.disk', { pod: { nodeSelector: { disk: 'ssd' } } }],
    ['securityContext.runAsUser', { pod: { securityContext: { runAsUser: 7 } } }],
    ['args', { container: { args: ['more'] } }],
    ['the image', { container: { image: 'zookeeper:3.8.4-jre-17' } }],
    ['the size of the heap', variable('JVMFLAGS', '-Xmx8m')],
    ['the variable JVMFLAGS', variable('JVMFLAGS', '-Xss1k')],
    ['madeUp', variable('ZOO_CFG_EXTRA', 'madeUp=1')],
    ['admin.serverPort', variable('ZOO_CFG_EXTRA', 'admin.serverPort=80')],
    ['selector.app of the Service', { service: { selector: { app: 'other' } } }],
    ['the NetworkPolicy deny', { others: [BUDGET, objectOf('NetworkPolicy', 'deny', {})] }],
  ])('is named if no run has it: %s', (part, changes) => {
    expect(reviewOf(manifest(), manifest(changes)).notRehearsed.join()).toContain(`the change of ${part}`);
  });

  it.each<Changes>([
    variable('ZOO_TICK_TIME', '3000'),
    variable('JVMFLAGS', '-Djute.maxbuffer=2000000'),
    variable('ZOO_CFG_EXTRA', 'learner.asyncSending=true'),
    variable('TZ', 'UTC'),
    { container: { image: 'zookeeper:3.9.3' }, set: { minReadySeconds: 9 } },
  ])('is no gap if it is run or harmless: %j', (changes) => {
    expect(reviewOf(manifest(), manifest(changes)).notRehearsed).toEqual([]);
  });

  it('is no gap in a ConfigMap that gives a simulated setting', () => {
    const withTick = (tick: string): string =>
      manifest({
        container: { envFrom: [{ configMapRef: { name: 'env' } }] },
        others: [objectOf('ConfigMap', 'env', { data: { ZOO_TICK_TIME: tick } })],
      });
    expect(reviewOf(withTick('1000'), withTick('2000')).notRehearsed).toEqual([]);
  });

  it('is named without its value, also in a single service of Compose', () => {
    const withUser = (user: string): string =>
      compose({ ZOO_CFG_EXTRA: `ssl.keyStore.password=${user}` }, (id) => (id === 3 ? { user } : {}));
    expect(reviewOf(withUser('one'), withUser('two')).notRehearsed).toEqual([
      'the change of the variable ZOO_CFG_EXTRA',
      'the change of user of a server',
    ]);
  });

  it('has its own line if Kubernetes refuses it', () => {
    const after = manifest({ set: { podManagementPolicy: 'Parallel' } });
    const lines = reviewOf(manifest(), after).hurdles.map(({ line }) => after.split('\n')[line - 1]);
    expect(lines).toEqual(['  podManagementPolicy: Parallel']);
  });
});

describe('a server', () => {
  const moved = compose().replace('data3', 'one').replace('log3', 'two');

  it.each([
    ['starts empty on volumes that Compose creates', compose(), `${moved}volumes: { one, two }`, [3], false],
    [
      'may find data on an external volume',
      compose(),
      `${moved}volumes: { one: { external: true }, two }`,
      [],
      true,
    ],
    [
      'may miss only its logs',
      compose(),
      `${compose().replace('log3', 'two')}volumes: { data3, two }`,
      [],
      true,
    ],
    [
      'starts empty on new claims',
      manifest(),
      manifest().replaceAll('name: data', 'name: new'),
      [1, 2, 3],
      false,
    ],
    [
      'keeps a volume at another path',
      compose(),
      compose({ ZOO_DATA_LOG_DIR: '/txns' }).replaceAll(':/datalog', ':/txns'),
      [],
      false,
    ],
  ])('%s', (_, before, after, emptied, isUnknown) => {
    expect(reviewOf(before, after).moved).toEqual({ emptied, isUnknown });
  });
});
