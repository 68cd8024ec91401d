import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  check,
  type CheckOptions,
  type ClientFunction,
  constants,
  type EndCheck,
  planAt,
} from '../../../reports/api/index.ts';
import { exampleProject, nodeIn } from '../../support/manual/example-project.ts';
import { warningsOf } from '../../support/reports/warnings.ts';

const FEW: CheckOptions = { runs: 12, seed: 1 };

/** Relies on a supervisor: it ends its process at any trouble. */
const member: ClientFunction = async (zk) => {
  zk.on('close', () => process.exit(1));
  await zk
    .create('/member-', '', constants.ZOO_EPHEMERAL | constants.ZOO_SEQUENCE)
    .catch(() => process.exit(1));
};
const listed: EndCheck = (_, znodes) =>
  [...znodes.keys()].some((path) => path.startsWith('/member-')) || 'not listed';

describe('check', () => {
  it('restarts a process that exits, and leaves it time to recover', async () => {
    await expect(check({ alice: member }, { ...FEW, endChecks: { listed } })).resolves.toBeUndefined();
  });

  it('has the test data in place before any fault', async () => {
    const reader: ClientFunction = async (zk, { report }) => {
      const [, data] = await zk.get('/app/config', false).catch(() => process.exit(1));
      report('saw', String(data));
    };
    const sawIt: EndCheck = (reports) => reports.at(-1)?.value === 'old' || 'it has not read the data';
    const options = { ...FEW, znodes: { '/app/config': 'old' }, endChecks: { sawIt } };
    await expect(check({ reader }, options)).resolves.toBeUndefined();
  });

  it('rejects a test that cannot fail', async () => {
    const endChecks = { always: () => true };
    await expect(check({ alice: member }, { ...FEW, endChecks })).rejects.toThrow(/noticed|cannot fail/);
  });

  it('warns of a check that cannot fail beside one that can', async () => {
    const warned = warningsOf(() =>
      check({ alice: member }, { ...FEW, endChecks: { listed, idle: () => true } }),
    );
    expect(await warned).toContainEqual(expect.stringContaining('has not seen that `idle` can fail'));
  });

  it('warns of a test that trusts a report, and never looks at the ephemeral znode', async () => {
    const alice: ClientFunction = async (zk, { report }) => {
      const create = zk.create('/alice', '', constants.ZOO_EPHEMERAL);
      await create.catch(() => process.exit(1));
      report('listed');
    };
    const endChecks: Record<string, EndCheck> = { said: (reports) => reports.length > 0 };
    const warnings = await warningsOf(() => check({ alice }, { ...FEW, endChecks }));
    expect(warnings).toEqual([
      expect.stringMatching(/no check failed with vanished ephemerals.*add an end check that they exist/),
    ]);
  });

  it('tries the usual sabotages after a replayed failure has passed', async () => {
    const joining =
      (isFixed: boolean): ClientFunction =>
      async (zk) => {
        zk.on('close', () => process.exit(1));
        while (!(await zk.create('/member-', '', constants.ZOO_EPHEMERAL_SEQUENTIAL).catch(() => false))) {
          if (!isFixed) return;
          await zk.create('/retry-', '', constants.ZOO_SEQUENCE).catch(() => undefined);
        }
      };
    const options = { seed: 1, endChecks: { listed }, verbose: true };
    const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => void (stderr.mockRestore(), vi.unstubAllEnvs()));
    vi.stubEnv('ZABSIM_REGRESSIONS', '0');
    const report = await check({ alice: joining(false) }, options).catch(String);
    vi.stubEnv('ZABSIM_REPEAT', /ZABSIM_REPEAT=([\w:-]+)/.exec(report ?? '')?.[1]);
    await check({ alice: joining(true) }, { ...options, runs: 4 });
    expect(stderr.mock.calls.join()).toMatch(/no longer fails[^]*noticed: vanished ephemerals \(`listed`\)/);
  });

  it('holds the runs against the expectations of a scenario', async () => {
    const scenario = join(mkdtempSync(join(tmpdir(), 'check-')), 'a.yaml');
    writeFileSync(
      scenario,
      '{ ensemble: { servers: 1 }, duration: 30s, expect: [{ znode: /other, exists: true }] }',
    );
    await expect(check({ alice: member }, { ...FEW, scenario })).rejects.toThrow('/other');
  });

  it('names the option that leaves out a known defect of ZooKeeper', async () => {
    const scenario = { ...planAt('ZOOKEEPER-1653'), release: '3.9.7', expectations: [] };
    const idle: ClientFunction = (zk) => zk.sync('/').catch(() => undefined);
    await expect(check({ idle }, { ...FEW, scenario })).rejects.toThrow("release: '3.9.7,-ZOOKEEPER-1653'");
  });

  describe('of a lock', () => {
    const holder =
      (work: string, delay = '0s'): ClientFunction =>
      async (zk, { sleep, enter, leave }) => {
        zk.on('connecting', () => process.exit(1));
        await sleep(delay);
        const tryLock = () =>
          zk
            .create('/lock', '', constants.ZOO_EPHEMERAL)
            .catch((error: unknown) => parseInt((error as Error).message));
        let answer;
        while ((answer = await tryLock()) === constants.ZNODEEXISTS) await sleep('500ms');
        if (answer !== '/lock') process.exit(1);
        enter('job', { overlap: '3s' });
        await sleep(work);
        leave('job');
        zk.close();
      };
    const both = (code: ClientFunction) => ({ alice: code, bob: code });
    const SOME = { runs: 4, seed: 1 };

    const saying = (names: string, code: ClientFunction) =>
      both((zk, context) => (context.mayBeShort(names), code(zk, context)));

    it('fails short work without any lock, even with mayBeShort', async () => {
      const unlocked: ClientFunction = async (_, { enter, sleep, leave }) => {
        enter('job', { overlap: '3s' });
        await sleep('1s');
        leave('job');
      };
      await expect(check(saying('job', unlocked), SOME)).rejects.toThrow('mutual-exclusion is broken');
    });

    it('lengthens its default duration if a session could not expire in it', async () => {
      await expect(check(both(holder('10s', '15s')), SOME)).resolves.toBeUndefined();
    });

    it('rejects a given duration that is too short, and names one that will do', async () => {
      const lasting = (duration: string) => check(both(holder('10s', '15s')), { ...SOME, duration });
      const message = await lasting('30s').catch(String);
      const [, longer = ''] = /too short.*A duration of (\d+s) would do/.exec(String(message)) ?? [];
      await expect(lasting(longer)).resolves.toBeUndefined();
    });
  });

  it.each([
    ['a function in place of the clients', member, {}, 'expected the clients by name'],
    ['no clients', {}, {}, 'expected the clients by name'],
    ['an option of fast-check', { member }, { numRuns: 3 }, 'numRuns'],
    ['no runs', { member }, { runs: 0 }, 'runs: expected a whole number'],
    ['a relative path', { member }, { znodes: { config: '' } }, 'no path of a znode'],
    ['a duration beside a scenario', { member }, { scenario: 'first', duration: '5s' }, 'in that scenario'],
  ])('refuses %s', async (_, clients, options, message) => {
    await expect(check(clients as never, options as never)).rejects.toThrow(message);
  });
});

it('under node:test, check fails with the shrunk run, and its command repeats that', () => {
  const test = `import { test } from 'node:test';
import { check, constants } from 'zabsim';
const worker = async (zk, { sleep, enter, leave }) => {
  while (!(await zk.create('/lock', '', constants.ZOO_EPHEMERAL).catch(() => false))) await sleep('500ms');
  enter('job');
  await sleep('12s');
  leave('job');
  zk.close();
};
test('lock', () => check({ alice: worker, bob: worker }, { runs: 10 }));`;
  const folder = exampleProject([['lock.test.mjs', test]]);
  const { status, output } = nodeIn(folder, resolve(folder, 'lock.test.mjs'));
  expect([status, output]).toEqual([1, expect.stringContaining('mutual-exclusion is broken')]);
  const token = /ZABSIM_REPEAT=(\S+)/.exec(output)?.[1];
  const again = `process.env.ZABSIM_REPEAT = ${JSON.stringify(token)}; await import('./lock.test.mjs');`;
  expect(nodeIn(folder, '--input-type=module', '-e', again).output).toContain('the same failure');
});
