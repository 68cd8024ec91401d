import {
  type ClientFunction,
  constants,
  type RunResult,
  type ZooKeeper,
} from '../../../../../reports/api/index.ts';
import { planOf } from '../../../../support/scenarios/scenario-text.ts';
import { simulateOnce } from '../../../../support/reports/simulate-once.ts';

export type Clients = Readonly<Record<string, ClientFunction>>;

export const run = (clients: Clients, faults = ''): Promise<RunResult> =>
  simulateOnce(
    planOf(`
name: progress
description: One server is enough to wait for.
ensemble: { servers: [zk1], tickTime: 500ms, maxSessionTimeout: 30s }
clients: { alice: { session: 6s }, bob: { session: 6s }, carol: { session: 30s } }
timeline: [${faults}]
duration: 14s`),
    { clients },
  );

export const brokenIn = ({ promises }: RunResult): readonly string[] =>
  promises.filter(({ kept }) => !kept).map(({ name }) => name);
export const evidenceOf = ({ promises }: RunResult): string =>
  promises
    .flatMap(({ evidence = [] }) => evidence)
    .join('\n')
    .replaceAll(/[^\s(]*(?:\.test|waiting-code)\.ts:\d+:\d+/g, 'LINE');

export const ignore = (): undefined => undefined;

/** Resolves when the watch fires, without checking whether the znode exists. */
export const changeOf = (zk: ZooKeeper, path: string): Promise<void> =>
  new Promise((resolve) => {
    zk.w_exists(path, (type) => {
      if (type !== constants.ZOO_SESSION_EVENT) resolve();
    }).catch(ignore);
  });

export const never: ClientFunction = (zk) => changeOf(zk, '/never');

export const later =
  (code: ClientFunction): ClientFunction =>
  async (zk, context) => {
    await context.sleep('1s');
    await code(zk, context);
  };

/** Returns when it leads. It queues again if an answer is lost. */
export const candidate: ClientFunction = async (zk, { sleep }) => {
  await zk.create('/queue', '', 0).catch(ignore);
  await sleep('2s');
  let mine: string | undefined;
  while (mine === undefined)
    mine = await zk.create('/queue/n-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL).catch(ignore);
  for (;;) {
    const paths = (await zk.get_children('/queue', false)).sort().map((name) => `/queue/${name}`);
    const before = paths[paths.indexOf(mine) - 1];
    if (before === undefined) return;
    await changeOf(zk, before);
  }
};
