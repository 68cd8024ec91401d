import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import {
  type ClientFunction,
  type EndCheck,
  explain,
  type RunResult,
  simulate,
} from '../../../reports/api/index.ts';
import { bestSteps, SHOWN_STEPS } from '../../../sim/explain/code/history-steps.ts';
import { HEAD, planOf } from '../../support/scenarios/scenario-text.ts';
import { simulateOnce } from '../../support/reports/simulate-once.ts';

const STORY = HEAD.replace('20s', '3s');
const PLAN = planOf(STORY);

const alice: ClientFunction = async (zk, { report }) => {
  await zk.create('/locks', 'für alle', 0);
  report('locked', await zk.create('/locks/n-', '', 3));
};

const checkedBy = (end: EndCheck, plan = PLAN): Promise<RunResult> =>
  simulateOnce(plan, { clients: { alice }, endChecks: { end } });

it('a check of the end runs once, with all reports and the znodes of the clients', async () => {
  const calls: Parameters<EndCheck>[] = [];
  const { verdict, promises } = await checkedBy((...given) => void calls.push(given));
  expect([verdict, promises.at(-1)]).toEqual(['kept', { name: 'end', kept: true, checked: 1 }]);
  expect(calls).toHaveLength(1);
  const [reports, znodes] = defined(calls[0], 'a call');
  expect(reports).toMatchObject([{ client: 'alice', value: '/locks/n-0000000000' }]);
  expect(znodes.get('/')?.children).toEqual(['locks', 'zookeeper']);
  expect(znodes.get('/locks')).toEqual({ data: 'für alle', version: 0, children: ['n-0000000000'] });
  expect(znodes.get('/locks/n-0000000000')?.owner).toBe('alice');
});

it.each(['checks', 'endChecks'])(
  'the evidence of %s shows who wrote the znode that the message names, and where',
  async (kind) => {
    const writer: ClientFunction = async (zk, { report }) => {
      await zk.create('/job', '', 0);
      for (let n = 0; n < 30; n++) await zk.set('/job', `v${n}`, -1);
      for (let n = 0; n < 30; n++) await zk.create(`/other${n}`, '', 0);
      report('done', true);
    };
    const { promises } = await simulateOnce(PLAN, {
      clients: { writer },
      [kind]: { own: () => 'no status in /job.' },
    });
    const steps = promises.find(({ name }) => name === 'own')?.story?.steps ?? [];
    expect(steps[0]).toMatchObject({ who: 'writer', text: 'created /job' });
    expect(steps[0]?.place).toMatch(/end-checks\.test\.ts:\d+/);
    expect(steps.map(({ text }) => text)).toContain("set /job to 'v29' (version 30)");
  },
);

it('a check that fails has evidence, and its failure file repeats the verdict without the test', async () => {
  const result = await checkedBy(() => 'a lock is left:\n"n-0"');
  const text = explain(result, { folder: mkdtempSync(join(tmpdir(), 'zabsim-')) });
  expect(text).toMatch(
    /^✘ a lock is left[^\n]*\(check "end"\)\.\n +Steps .*alice +created \/locks\/n-0.*a lock is left/s,
  );
  const file = defined(/saved {2}(.*)/.exec(text)?.[1], 'a failure file');
  expect(simulate(file)).toMatchObject({ verdict: 'broken', fingerprint: result.fingerprint });
  expect(
    (await simulateOnce(file, { clients: { alice }, endChecks: { end: () => undefined } })).verdict,
  ).toBe('kept');
});

it.each<[string, () => unknown]>([
  ['expected 1 to be 2', () => expect(1).toBe(2)],
  ['the check has returned false', () => false],
  ['the check has returned a Promise', () => Promise.reject(new Error('too late'))],
])('a check fails with "%s"', async (text, check) => {
  const { promises } = await checkedBy(check as EndCheck);
  expect(promises.at(-1)?.evidence?.join()).toContain(text);
});

it('the outcome is unknown if no quorum is left', async () => {
  const plan = planOf(`${STORY}timeline: [{ at: 2s, crash: majority, forGood: true }]`);
  const { verdict, promises } = await checkedBy(() => 'it has run', plan);
  expect([verdict, promises.at(-1)?.unknown]).toEqual(['failed', expect.stringContaining('did not run')]);
});

it('a check needs a name of its own, and `clients`', () => {
  const check = (): undefined => undefined;
  expect(() => simulateOnce(PLAN, { clients: {}, endChecks: { liveness: check } })).toThrow(
    'another promise',
  );
  expect(() => simulateOnce(PLAN, { clients: {}, checks: { a: check }, endChecks: { a: check } })).toThrow(
    '`a`',
  );
  expect(() => simulate(PLAN, { endChecks: { a: check } } as object)).toThrow('`clients: {}`');
});

it('the history quotes the start and the end of long text data', async () => {
  const writer: ClientFunction = (zk) => zk.create('/list', `first,${'item,'.repeat(30)}last`, 0);
  const { promises } = await simulateOnce(PLAN, { clients: { writer }, endChecks: { end: () => 'wrong' } });
  expect(promises.at(-1)?.story?.steps[0]?.text).toMatch(
    /^created \/list with 160 bytes 'first,.*….*,last'$/,
  );
});

it('a busy client that shares no znode and reports nothing appears only in the verbose history', async () => {
  const writer: ClientFunction = async (zk, { report }) => {
    await zk.create('/job', '', 0);
    for (let n = 0; n < 10; n++) await zk.set('/job', `v${n}`, -1);
    report('done', true);
  };
  const metrics: ClientFunction = async (zk) => {
    await zk.create('/metrics', '', 0);
    for (let n = 0; n < 30; n++) await zk.set('/metrics', `${n}`, -1);
  };
  const { promises } = await simulateOnce(PLAN, {
    clients: { writer, metrics },
    endChecks: { end: () => 'wrong' },
  });
  const steps = promises.at(-1)?.story?.steps ?? [];
  const clientsIn = (count: number) => new Set(bestSteps(steps, count).map(({ who }) => who));
  expect([clientsIn(SHOWN_STEPS), clientsIn(Infinity)]).toEqual([
    new Set(['writer']),
    new Set(['writer', 'metrics']),
  ]);
});
