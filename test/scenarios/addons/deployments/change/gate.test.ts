/** `downtime --to` with a statement, from the files to the exit status. */
import { describe, expect, it } from 'vitest';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { type Changes, compose, manifest, SERVING } from '../read/files.ts';
import { cfg } from './changes.ts';

interface Answer {
  readonly status: number;
  readonly verdict: string;
  readonly toState: readonly string[];
  readonly given?: { readonly troubles: readonly string[] };
  readonly offered?: { readonly id: string };
}

async function gate(old: string, next: string, ...lines: readonly string[]): Promise<Answer> {
  const words = 'downtime old --to next --seeds 1..1 --json'.split(' ');
  const { status, stdout } = await commandInFolder(
    [...words, ...(lines.length > 0 ? ['--statement', 'ours'] : [])],
    {
      disk: { old, next, ours: lines.join('\n') },
    },
  );
  return { ...(JSON.parse(stdout) as Answer), status };
}

const pods = (memory: string, set: Changes['set'] = {}): string =>
  manifest({
    container: { resources: { limits: { memory } }, readinessProbe: { ...SERVING, timeoutSeconds: 5 } },
    set: { podManagementPolicy: 'Parallel', minReadySeconds: 40, ...set },
  });
const ON_DELETE = { minReadySeconds: 0, updateStrategy: { type: 'OnDelete' } };
const WIDE = { updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } };
const MORE = { ZOO_MAX_CLIENT_CNXNS: 200 };

it('a change that stops no server passes without a run', async () => {
  const answer = await gate(compose(), `# Ours.\n${compose()}`);
  expect([answer.status, answer.verdict]).toEqual([0, 'safe']);
  expect(answer.given).toMatchObject({ steps: [], everybodyMs: 0, troubles: [], leaders: [] });
});

describe('a change passes with the lines that its report prints', () => {
  it.each([
    ['in Compose', compose(), compose(MORE), 'unsafe'],
    ['for pods that are deleted by hand', pods('2Gi', ON_DELETE), pods('3Gi', ON_DELETE), 'unsafe'],
    ['for the pause of parallel pods', pods('2Gi'), pods('3Gi'), 'unknown'],
    ['for maxUnavailable', pods('2Gi', WIDE), pods('3Gi', WIDE), 'unknown'],
    ['for a server that leaves', cfg('server.4=zk4:2888:3888'), cfg(), 'unsafe'],
    [
      'for a field that nobody judges',
      compose(),
      compose({}, (id) => (id === 1 ? { user: 'a' } : {})),
      'unknown',
    ],
  ])('%s', async (_, old, next, verdict) => {
    const first = await gate(old, next);
    expect([first.status, first.verdict]).toEqual([1, verdict]);
    expect(await gate(old, next, ...first.toState)).toMatchObject({
      status: 0,
      verdict: 'safe',
      toState: [],
    });
  });
});

it('each step passes if Compose changes one server in each', async () => {
  const upTo = (last: number): string =>
    compose({}, (id) => (id <= last ? { image: 'zookeeper:3.9.4' } : {}));
  for (const step of [1, 2, 3]) expect((await gate(upTo(step - 1), upTo(step))).verdict).toBe('safe');
});

it('each step passes if the ensemble grows by one voter in each', async () => {
  const [four, five] = ['server.4=zk4:2888:3888', 'server.5=zk5:2888:3888'];
  expect((await gate(cfg(), cfg(four), 'restarts: leaderLast')).verdict).toBe('safe');
  expect((await gate(cfg(four), cfg(`${four} ${five}`), 'restarts: leaderLast')).verdict).toBe('safe');
});

it('a rollback and the repair of a broken file pass', async () => {
  for (const old of [compose({ ZOO_MAX_CLIENT_CNXNS: 60 }), compose({ ZOO_MAX_CLIENT_CNXNS: 'many' })])
    expect((await gate(old, compose(MORE), 'restarts: oneAtATime')).verdict).toBe('safe');
});

describe('a statement excuses no real problem', () => {
  const inContainer = (env = {}): string =>
    compose(env, { volumes: undefined, tmpfs: ['/data', '/datalog'] });

  it.each([
    ['unacceptedOutage', compose(), compose(MORE), ['outage: 100ms']],
    ['lostWrites', inContainer(), inContainer(MORE), ['outage: 1m', 'sessionsMayEnd: true']],
    ['endedSessions', pods('2Gi'), pods('3Gi'), ['kubernetes: 1.33', 'restarts: oneAtATime']],
    ['noQuorum', pods('2Gi', WIDE), pods('3Gi', WIDE), ['kubernetes: 1.37']],
  ])('%s', async (trouble, old, next, lines) => {
    const { verdict, given } = await gate(old, next, ...lines);
    expect([verdict, given?.troubles]).toEqual(['unsafe', expect.arrayContaining([trouble])]);
  });

  it('but it accepts a short loss of the quorum', async () => {
    expect((await gate(compose(), compose(MORE), 'outage: 5s')).verdict).toBe('safe');
  });
});
