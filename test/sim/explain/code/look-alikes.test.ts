/** Each mistake in users' code has a twin that looks alike and is right. The history must tell the two apart. */
import { expect, it } from 'vitest';
import { type ClientFunction, constants, simulate } from '../../../../reports/api/index.ts';
import { shownSteps } from '../../../support/sim/check-history.ts';
import { HEAD, planOf } from '../../../support/scenarios/scenario-text.ts';

const { ZOO_EPHEMERAL } = constants;

interface Case {
  readonly alice: ClientFunction;
  readonly bob?: ClientFunction;
  readonly timeline?: string;
  /** The message of a check that fails at the end. Without one, a deadline of the code fails. */
  readonly fails?: string;
}

async function stepsOf({ alice, bob = (_zk, { sleep }) => sleep(1), timeline = '[]', fails }: Case) {
  const znodes = "znodes: { /a: old, /a/x: '', /b: '' }";
  const plan = planOf(
    `${HEAD}  tickTime: 500ms\n${znodes}\nclients: { alice: {}, bob: {} }\ntimeline: ${timeline}`,
  );
  const endChecks = fails === undefined ? {} : { own: () => fails };
  const { promises } = await simulate(plan, { seed: 1, clients: { alice, bob }, endChecks });
  const broken = promises.find(({ kept }) => !kept);
  expect(broken).toBeDefined();
  return shownSteps(broken);
}

const registers = (names: (life: number) => readonly string[]): Case => ({
  alice: async (zk, { sleep }) => {
    const life = (await zk.get_children('/b', false)).length;
    for (const name of names(life)) await zk.create(`/b/${name}`, '', 0);
    await sleep('30s');
  },
  timeline: '[{ at: 4s, crash: alice, restartAfter: 1s }]',
  fails: 'nobody listens at /b/n0',
});

const registersAgain = (onReconnect: boolean): Case => ({
  alice: async (zk, { sleep }) => {
    await zk.create('/b/me', '', ZOO_EPHEMERAL);
    await (onReconnect
      ? new Promise((resolve) => zk.on('connect', resolve))
      : sleep('9s').then(() => zk.get('/b', false)));
    await zk.delete_('/b/me', -1);
    await zk.create('/b/me', '', ZOO_EPHEMERAL);
    await sleep('30s');
  },
  timeline: '[{ at: 4s, disconnect: [alice, all] }]',
  fails: '/b/me was gone',
});

const changesEntry = (replaces: boolean): Case => ({
  alice: async (zk, { sleep }) => {
    await zk.create('/b/me', '', ZOO_EPHEMERAL);
    await sleep('30s');
  },
  bob: async (zk, { sleep }) => {
    await sleep('3s');
    if (replaces) await zk.delete_('/b/me', -1).then(() => zk.create('/b/me', 'new', ZOO_EPHEMERAL));
    else await zk.set('/b/me', 'new', -1);
    await sleep('30s');
  },
  fails: '/b/me is still listed',
});

const keepsLock = (isInSection: boolean): Case => ({
  alice: async (zk, { within, report, enter, leave, sleep }) => {
    within('5s', 'tried');
    await zk.create('/lock', '', ZOO_EPHEMERAL);
    enter('work');
    await sleep('10ms');
    if (!isInSection) leave('work');
    report('tried');
    await sleep('30s');
  },
  bob: async (zk, { within, sleep }) => {
    await sleep('2s');
    within('3s', 'tried');
    while (!(await zk.create('/lock', '', ZOO_EPHEMERAL).catch(() => false))) await sleep('400ms');
  },
});

const pollsChild = (listsAgain: boolean): Case => ({
  alice: async (zk, { within, sleep }) => {
    within('6s', 'got');
    await zk.get_children('/a', false);
    await sleep('3s');
    if (listsAgain) await zk.get_children('/a', false);
    while (!(await zk.get('/a/x', false).catch(() => false))) await sleep('400ms');
  },
  bob: (zk, { sleep }) => sleep('1s').then(() => zk.delete_('/a/x', -1)),
});

const watchesLater = (usesResult: boolean): Case => ({
  alice: async (zk, { report, sleep }) => {
    report('value', String((await zk.get('/a', false))[1]));
    await sleep('3s');
    const [, data] = await zk.w_get('/a', () => undefined);
    if (usesResult) report('value', String(data));
    await sleep('30s');
  },
  bob: (zk, { sleep }) => sleep('1s').then(() => zk.set('/a', 'new', -1).then(() => undefined)),
  fails: '/a is stale',
});

const readsTwice = (usesVersion: boolean): Case => ({
  alice: async (zk, { report, sleep }) => {
    await zk.get('/a/x', false);
    await sleep('3s');
    const [{ version }] = await zk.get('/a/x', false);
    report('seen', usesVersion ? version : 'it');
  },
  bob: async (zk, { sleep }) => {
    await sleep('1s');
    await zk.delete_('/a/x', -1);
    await zk.create('/a/x', '', 0);
  },
  fails: '/a/x has confused alice',
});

it.each([
  [
    'a registration and one of several jobs',
    [registers((life) => [`n${life}`]), registers((life) => [`n${life}`, `m${life}`])],
    /alice#1 created \/b\/n0 \| alice crashed/,
  ],
  [
    'a new registration at a reconnection and a later one',
    [true, false].map(registersAgain),
    /alice connected to [^|]*\| alice deleted \/b\/me/,
  ],
  [
    'replacing the ephemeral of another client and setting it',
    [true, false].map(changesEntry),
    /alice created \/b\/me .*bob deleted \/b\/me/,
  ],
  ['a kept lock and one in use', [false, true].map(keepsLock), /alice created \/lock .*alice left `work`/],
  ['an old list and a fresh one', [false, true].map(pollsChild), /bob deleted \/a\/x(?!.*getChildren)/],
  [
    'an unused result of a watch and a used one',
    [false, true].map(watchesLater),
    /alice got 'new' .* which set a data watch$/,
  ],
  [
    'code that uses a version that began again and code that ignores it',
    [true, false].map(readsTwice),
    /bob deleted \/a\/x.*\(version 0\).*alice reported seen: 0/,
  ],
])('the history tells apart %s', async (_name, cases, sign) => {
  const histories = await Promise.all(cases.map(stepsOf));
  expect(histories).toEqual([expect.stringMatching(sign), expect.not.stringMatching(sign)]);
});
