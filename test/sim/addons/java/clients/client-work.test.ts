import { describe, expect, it } from 'vitest';
import { CONFIG_NODE } from '../../../../../protocol/database/path.ts';
import { ClientWork } from '../../../../../sim/addons/java/clients/client-work.ts';

const read = (path: string, methods: string) => (work: ClientWork) =>
  work.onRequest({ op: 'getData', path, watch: false }, methods);
const exit = (status: number) => (work: ClientWork) => work.onExit(status);

const STEPS = {
  handle: (work) => work.onHandle(),
  peer: (work) => work.onPeer(),
  fault: (work) => work.onFault(),
  logOfClient: (work) => work.onLog({ logger: 'org.apache.zookeeper.ClientCnxn', error: 'Unresolved\nat' }),
  logOfOther: (work) => work.onLog({ logger: 'Shop', error: 'Timeout' }),
  restart: (work) => work.onStarted(),
  connect: (work) => work.onState('SyncConnected'),
  lose: (work) => work.onState('Disconnected'),
  close: (work) => {
    work.onRequest({ op: 'closeSession' }, '');
    work.onState('Closed');
  },
  read: read('/a', 'GetDataBuilderImpl.forPath '),
  readConfig: read(CONFIG_NODE, ''),
  trackConfig: read(CONFIG_NODE, 'EnsembleTracker.reset '),
  check: (work) => work.onCheck(),
  exit0: exit(0),
  exit1: exit(1),
  end: (work) => work.onEnded(),
  fail: (work) => work.onEnded('an error'),
} satisfies Record<string, (work: ClientWork) => void>;
type Step = keyof typeof STEPS;

function after(steps: readonly Step[], main = 'Worker'): ClientWork {
  const work = new ClientWork({ main, args: [] });
  for (const step of steps) STEPS[step](work);
  return work;
}

const IDLE = 'it made no request, and came to no check of Sim';

describe('the code of a Java client', () => {
  it.each<[Step[], string | undefined]>([
    [['handle', 'check', 'peer'], 'it never had a session'],
    [['handle', 'logOfClient', 'logOfOther'], 'it never had a session; its log has Unresolved'],
    [['end'], 'it had no connection to ZooKeeper or another process, and came to no check of Sim'],
    [['check'], undefined],
    [['peer'], undefined],
    [['connect', 'check'], undefined],
    [['connect', 'fail'], undefined],
    [['connect', 'end'], IDLE],
    [['connect', 'close'], IDLE],
    [['connect', 'trackConfig'], IDLE],
    [['connect', 'readConfig'], undefined],
  ])('after %j has this reason to be not tested: %s', (steps, why) => {
    const work = after(steps);
    expect(work.whyIdle([work])).toBe(why);
  });

  it.each<[Step[], number | undefined]>([
    [['peer', 'exit1', 'end'], 1],
    [['peer', 'fault', 'exit1', 'end'], undefined],
    [['connect', 'peer', 'exit1', 'end'], 1],
    [['connect', 'peer', 'fault', 'exit1', 'end'], undefined],
    [['connect', 'read', 'fault', 'exit1', 'end'], 1],
    [['connect', 'read', 'logOfClient', 'exit1', 'end'], undefined],
    [['connect', 'read', 'logOfOther', 'exit1', 'end'], 1],
    [['connect', 'read', 'exit0', 'end'], undefined],
    [['connect', 'read', 'exit1', 'end'], 1],
    [['connect', 'read', 'close', 'exit1', 'end'], 1],
    [['connect', 'read', 'exit1', 'lose', 'end'], undefined],
    [['connect', 'read', 'lose', 'connect', 'exit1', 'end'], undefined],
    [['connect', 'read', 'restart', 'exit1', 'end'], undefined],
    [['connect', 'read', 'lose', 'restart', 'connect', 'exit1', 'end'], 1],
  ])('after %j has exited with this status for no cause: %s', (steps, status) => {
    const work = after(steps);
    expect([work.failedExit, work.whyIdle([work])]).toEqual([status, undefined]);
  });

  it('may stand by while a client of the same class works, but not one of another class', () => {
    const idle = after(['connect']);
    const reasons = ['Worker', 'Other'].map((main) => idle.whyIdle([idle, after(['connect', 'read'], main)]));
    expect(reasons).toEqual([undefined, IDLE]);
  });
});
