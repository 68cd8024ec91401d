/** The reports of failed checks: which call `Where` names, which steps are shown, and that nothing else is claimed. */
import { tmpdir } from 'node:os';
import { describe, expect, it, vi } from 'vitest';
import {
  check,
  type ClientFunction,
  constants,
  explain,
  planAt,
  simulate,
  type SimulateCodeOptions,
} from '../../../reports/api/index.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const { ZOO_EPHEMERAL, ZOO_EPHEMERAL_SEQUENTIAL } = constants;

interface Setting extends Omit<SimulateCodeOptions, 'clients'> {
  readonly znodes?: Record<string, string>;
  readonly timeline?: readonly object[];
  /** Clients of the scenario that have no code. */
  readonly others?: object;
}

async function run(
  clients: Record<string, ClientFunction>,
  { znodes, timeline, others, ...options }: Setting = {},
) {
  const own = Object.fromEntries(Object.keys(clients).map((name) => [name, { session: '4s' }]));
  const ensemble = { servers: 3, tickTime: '500ms' };
  const scenario = { ensemble, duration: '20s', clients: { ...own, ...others }, znodes, timeline };
  const result = await simulate(planOf(JSON.stringify(scenario)), {
    seed: 1,
    controls: false,
    clients,
    ...options,
  });
  expect(result.promises.filter(({ kept }) => !kept)).not.toEqual([]);
  return result;
}

const reportOf = async (...given: Parameters<typeof run>): Promise<string> =>
  explain(await run(...given), { folder: tmpdir() });

/** The source text that `Where` quotes. */
const whereIn = (report: string): string | undefined =>
  /^ {2}Where {2}test\/reports\/api\/check-reports\.test\.ts:\d+:\d+ {2}(.*)/m.exec(report)?.[1];

const ownLock: ClientFunction = async (zk, { name, sleep, enter }) => {
  await zk.create(`/${name}`, '', ZOO_EPHEMERAL);
  enter('job');
  await sleep('12s');
};

describe('`Where`', () => {
  it("is the `enter`, and not the create before it, and the history has each client's lock", async () => {
    const report = await reportOf({ ann: ownLock, ben: ownLock });
    expect(whereIn(report)).toBe("enter('job');");
    expect(report).toMatch(/ann +created \/ann \(ephemeral\) · line \d+\n/);
    expect(report).toMatch(/ben +created \/ben \(ephemeral\) · line \d+\n/);
  });

  it('is the `once`, and not the read before it', async () => {
    const consumer: ClientFunction = async (zk, { sleep, once }) => {
      const [job = ''] = await zk.get_children('/jobs', false);
      await zk.get(`/jobs/${job}`, false);
      once('mail sent', job);
      await sleep('200ms');
      await zk.delete_(`/jobs/${job}`, -1).catch(() => undefined);
    };
    const report = await reportOf({ ann: consumer, ben: consumer }, { znodes: { '/jobs/a': '1' } });
    expect(whereIn(report)).toBe("once('mail sent', job);");
    expect(report).not.toMatch(/deleted|test-data/);
  });

  it('is the `within` of a missed deadline, and polls are one step', async () => {
    const member: ClientFunction = async (zk, { name, sleep, within, report }) => {
      await sleep(name === 'cy' ? '2s' : 0);
      within('8s', 'passed');
      await zk.create(`/barrier/${name}`, '', 0);
      while ((await zk.get_children('/barrier', false)).length !== 2) await sleep('500ms');
      report('passed');
    };
    const report = await reportOf({ ann: member, ben: member, cy: member }, { znodes: { '/barrier': '' } });
    expect(whereIn(report)).toBe("within('8s', 'passed');");
    expect(report).toMatch(/cy +got \[\w+, \w+, \w+\] from getChildren \/barrier, \d+ times until/);
    expect(report).not.toContain('would end');
  });

  it('is the line that threw, and the session that expires afterwards is not mentioned', async () => {
    const writer: ClientFunction = async (zk, { sleep }) => {
      await zk.create('/ready', '', 0);
      await sleep('700ms');
      await zk.set('/data', '{"port":80}', -1);
    };
    const reader: ClientFunction = async (zk, { sleep }) => {
      while (!(await zk.pathExists('/ready', false))) await sleep('300ms');
      const [, data] = await zk.get('/data', false);
      JSON.parse(String(data));
    };
    const report = await reportOf({ writer, reader }, { znodes: { '/data': '' } });
    expect(whereIn(report)).toBe('JSON.parse(String(data));');
    expect(report).toMatch(/writer +created \/ready[^]*reader +got .* from getData \/data/);
    expect(report).not.toMatch(/Also|lost its session|set \/data/);
  });

  it('is the `useToken` or the `report` that failed, also among other calls in the same turn', async () => {
    const ann: ClientFunction = (_zk, { useToken, report }) => {
      useToken('store', 2);
      useToken('store', 1);
      useToken('store', 3);
      report('size', 1);
      report('size', 2);
      report('size', 3);
    };
    const { promises } = await run(
      { ann },
      { checks: { small: (reports) => reports.length < 2 }, mayBreak: ['small', 'rising-tokens'] },
    );
    const judged = promises.flatMap(({ story }) => {
      const last = story?.steps.at(-1);
      return last?.place !== undefined && story?.place?.endsWith(last.place) ? last.text : [];
    });
    expect(judged).toEqual(['used fencing token 1 for `store`', 'reported size: 2']);
  });

  it('comes from the failure file too, and is left out if an older file has only the lines of requests', async () => {
    const file = /saved +(\S+)/.exec(await reportOf({ ann: ownLock, ben: ownLock }))?.[1] ?? '';
    const plan = planAt(file);
    const placeIn = (places: typeof plan.places) =>
      simulate({ ...plan, places }).promises.find(({ kept }) => !kept)?.story?.place;
    const ofRequests = Object.entries(plan.places ?? {}).map(([client, lines]) => [
      client,
      Object.fromEntries(Object.entries(lines).filter(([, [number = 0]]) => number > 0)),
    ]);
    expect(placeIn(plan.places)).toMatch(/^test\/reports\/api\/check-reports\.test\.ts:\d+:3$/);
    expect(placeIn(Object.fromEntries(ofRequests) as typeof plan.places)).toBeUndefined();
  });
});

describe('the history', () => {
  it('has the delete of a third client that let the second one in', async () => {
    const worker: ClientFunction = async (zk, { name, sleep, enter }) => {
      await sleep({ ann: 0, ben: 1500, cy: 5000 }[name] ?? 0);
      if (await zk.create('/lock', name, ZOO_EPHEMERAL).catch(() => false)) {
        enter('job');
        await sleep('12s');
      }
      await zk.delete_('/lock', -1).catch(() => undefined);
    };
    const report = await reportOf({ ann: worker, ben: worker, cy: worker });
    expect(whereIn(report)).toBe("enter('job');");
    expect(report).toMatch(/ben +got NODEEXISTS.*\n.*ben +deleted \/lock · line/);
  });

  it('shows an exit as an exit, with its line', async () => {
    const worker: ClientFunction = async (zk, { sleep, enter }) => {
      while (!(await zk.create('/lock', '', ZOO_EPHEMERAL).catch(() => false))) await sleep('500ms');
      zk.on('close', () => process.exit(1));
      enter('job', { overlap: '3s' });
      await sleep('15s');
    };
    const ben: ClientFunction = (zk, context) => context.sleep('1s').then(() => worker(zk, context));
    const report = await reportOf(
      { ann: worker, ben },
      { timeline: [{ at: '2s', isolate: 'ann', for: '9s' }] },
    );
    expect(report).toMatch(
      /ann was cut off[^]*ann +lost the ephemeral[^]*ann +exited with an error · line \d+\n/,
    );
    expect(report).not.toMatch(/ann +finished/);
  });

  it('has the creates and lists of a lock that is downgraded in the wrong place', async () => {
    const editor: ClientFunction = async (zk, { sleep, enter }) => {
      const path = await zk.create('/rw/write-', '', ZOO_EPHEMERAL_SEQUENTIAL);
      const isAhead = (name: string): boolean => name.slice(-10) < path.slice(-10);
      while ((await zk.get_children('/rw', false)).some(isAhead)) await sleep('300ms');
      enter('document');
      await sleep('2s');
      await zk.create('/rw/read-', '', ZOO_EPHEMERAL_SEQUENTIAL);
      await zk.delete_(path, -1);
      await sleep('8s');
    };
    expect(await reportOf({ ann: editor, ben: editor }, { znodes: { '/rw': '' } })).toMatch(
      /created \/rw\/read-0+2 .*\n.*deleted \/rw\/write-0+ .*\n.*got \[.*read-0+2.*\] from getChildren/,
    );
  });

  it('has the steps of a watcher whose function has returned, and an end check has no `Where`', async () => {
    const cache: ClientFunction = async (zk, { sleep, report }) => {
      const reload = async (): Promise<void> => {
        const [, data] = await zk.get('/config', false);
        await sleep('400ms');
        report('applied', String(data));
        await zk.w_exists('/config', () => void reload());
      };
      await reload();
    };
    const does = [
      { at: '3s', set: '/config', data: 'v1' },
      { at: '3200ms', set: '/config', data: 'v2' },
    ];
    const report = await reportOf(
      { cache },
      {
        znodes: { '/config': 'v0' },
        others: { admin: { does } },
        endChecks: { fresh: () => '/config is stale' },
      },
    );
    expect(report).toMatch(/cache +got 'v1'[^]*admin +set \/config to 'v2'[^]*cache +got OK \(version 2\)/);
    expect(report).not.toMatch(/^ +Where|nothing more to do/m);
  });

  const beating: ClientFunction = async (zk, { name, sleep }) => {
    for (let round = 0; round < 100; round++) {
      await zk.set('/seen', name, -1).catch(() => undefined);
      await sleep('100ms');
      if (name !== 'ann' || round !== 20) continue;
      const add = async () => zk.set('/total', `${String((await zk.get('/total', false))[1])}1`, -1);
      await add().catch(() => sleep('500ms').then(add));
    }
  };
  const withLostAnswer: Setting = {
    znodes: { '/total': '0', '/seen': '' },
    timeline: [
      {
        when: { event: 'invoked', with: { operation: 'set', path: '/total' } },
        hold: ['all', 'ann'],
        oneWay: true,
        until: 'next',
      },
      { then: '100ms', disconnect: ['ann', 'all'] },
    ],
    endChecks: { small: () => 'the total is wrong' },
  };

  it('keeps a lost answer and its retry among 200 heartbeats, on one screen, and counts the rest', async () => {
    const result = await run({ ann: beating, ben: beating }, withLostAnswer);
    const report = explain(result, { folder: tmpdir() });
    expect(report).toMatch(
      /set \/total to '01' \(version 1\), but never got the answer[^]*set \/total to '011'/,
    );
    expect(report).not.toMatch(/Next|Write with the version/);
    expect(report.split('\n').length).toBeLessThanOrEqual(30);
    const stepsIn = (text: string) => text.match(/^.{9}(?:\+\d+)? *[\d.]+ s /gm)?.length;
    const [, shown, total] = /(\d+) of (\d+) steps/.exec(report) ?? [];
    expect(Number(total)).toBeGreaterThan(200);
    expect(stepsIn(report)).toBe(Number(shown));
    expect(stepsIn(explain(result, { folder: tmpdir(), verbose: true }))).toBe(Number(total));
  });

  it('says that nothing restarts a client that exited with an error', async () => {
    const ann: ClientFunction = () => process.exit(1);
    const ben: ClientFunction = (_zk, { somebodyWithin }) => somebodyWithin('5s', 'ready');
    expect(await reportOf({ ann, ben })).toMatch(
      /ann had been down since [\d.]+ s, and has no `restartAfterExit`/,
    );
  });

  it('has the write of the scenario that a fault made fail', async () => {
    const reader: ClientFunction = (zk, { sleep }) => sleep('9s').then(() => zk.get('/config', false));
    const timeline = [
      { at: '3s', hold: ['admin', 'all'], for: '2s' },
      { at: '4900ms', disconnect: ['admin', 'all'] },
    ];
    const others = { admin: { does: [{ at: '4s', create: '/config' }] } };
    expect(await reportOf({ reader }, { timeline, others })).toMatch(
      /admin +got CONNECTIONLOSS from create \/config, which committed no change[^]*reader +got NONODE/,
    );
  });
});

it('a failed `check` ends with one command, and its stack has only the frames of the test', async () => {
  vi.stubEnv('ZABSIM_REGRESSIONS', '0');
  const failed = check({ ann: ownLock, ben: ownLock }, { seed: 1, runs: 2 });
  const { message, stack = '' } = (await failed.catch((error: unknown) => error)) as Error;
  vi.unstubAllEnvs();
  expect(message).toMatch(/\nTo repeat this run .*\n.*ZABSIM_REPEAT=.*$/);
  expect(message.match(/ZABSIM_REPEAT/g)).toHaveLength(1);
  expect(stack.slice(stack.indexOf(message) + message.length)).toMatch(/^\n +at .*check-reports\.test\.ts/);
});

it('the command of a failed test on Windows sets its variable through cmd.exe', async () => {
  const result = await run({ ann: ownLock, ben: ownLock });
  const own = Object.getOwnPropertyDescriptor(process, 'platform') ?? {};
  Object.defineProperty(process, 'platform', { value: 'win32' });
  const report = explain(result, { folder: tmpdir(), test: 'stays whole' });
  Object.defineProperty(process, 'platform', own);
  expect(report).toMatch(/\ncmd \/c "set ZABSIM_REPEAT=\S+&& .* -t stays\.whole"$/);
});
