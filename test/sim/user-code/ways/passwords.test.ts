/** Client code logs in with a secret password. Nothing that's saved or printed may have it, and the run must replay. */
import { describe, expect, it } from 'vitest';
import { generateDigest } from '../../../../protocol/auth/digest-authentication-provider.ts';
import { type ClientFunction, type RunResult, writeScenario } from '../../../../reports/api/index.ts';
import { originOf } from '../../../../reports/api/origin.ts';
import { defined } from '../../../../protocol/assert.ts';
import { expectNowhere } from '../../../support/reports/leaks.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';
import { simulateOnce } from '../../../support/reports/simulate-once.ts';
import { planOf } from '../plans.ts';
import { codeOf, type Program, type Way, WAYS } from './ways.ts';

const [RIGHT, WRONG, OF_SUPER] = ['Qz7-right-one', 'Qz7-wrong-one', 'Qz7-super-one'];
const LOGINS = [`app:${RIGHT}`, `app:${WRONG}`, `super:${OF_SUPER}`];
const SECRETS = [RIGHT, WRONG, OF_SUPER, ...LOGINS.map((login) => generateDigest(login).replace(/.*:/, ''))];
const DIGEST = generateDigest(`app:${RIGHT}`);
const [OK, NOAUTH] = [0, -102];

const WITH_DIGESTS = `
ensemble: { servers: 1, superDigest: '${generateDigest(`super:${OF_SUPER}`)}' }
clients: { setup: { does: [{ at: 1s, create: /given, acl: ['digest:${DIGEST}:cdrwa'] }] } }
duration: 6s`;
const WITHOUT_DIGESTS = 'ensemble: { servers: 1 }\nduration: 6s';

const savedText = (result: RunResult): string => writeScenario(defined(originOf(result), 'an origin').plan);

const answerTo = (request: Promise<unknown>): Promise<number> => request.then(() => OK, codeOf);

/** The owner protects two znodes. Then everybody tries to write all of them, and the owner's code fails. */
async function runWith(way: Way, scenario: string, [right = '', ...others] = LOGINS) {
  const seen: Record<string, unknown> = {};
  const paths = ['/by-auth', '/by-digest', ...(scenario.includes('/given') ? ['/given'] : [])];
  const writes =
    (login: string): Program =>
    async (session, { name, sleep }) => {
      await session.logIn(login);
      await sleep('2s');
      seen[name] = await Promise.all(paths.map((path) => answerTo(session.set(path, -1))));
    };
  const owner: Program = async (session, context) => {
    await Promise.all(['/by-auth', '/by-digest'].map((path) => session.create(path)));
    await session.protect('/by-digest', { scheme: 'digest', id: generateDigest(right) });
    await session.logIn(right);
    await session.protect('/by-auth', { scheme: 'auth', id: right });
    await writes(right)(session, context);
    seen.acls = (await Promise.all(paths.map((path) => session.acl(path)))).flat().map(({ id }) => id);
    context.report('config', { login: right, acls: seen.acls });
    throw new Error(`can't work as ${right} with ${generateDigest(right)}`);
  };
  const [guesser, admin] = others.map((login) => WAYS[way](writes(login))) as [
    ClientFunction,
    ClientFunction,
  ];
  const clients = { owner: WAYS[way](owner), guesser, admin };
  const endChecks = { quotes: () => `no access with the password ${right.replace(/.*:/, '')}` };
  return { seen, result: await simulateOnce(planOf(scenario), { seed: 1, clients, endChecks }) };
}

const FOUR_WAYS: readonly Way[] = ['the given zk', 'new ZooKeeper', 'asProcess', 'node-zookeeper-client'];

describe.each(FOUR_WAYS)('a password that code sends through %s', (way) => {
  it('opens the same znodes as on a real server, and the code reads its own digest back', async () => {
    expect((await runWith(way, WITH_DIGESTS)).seen).toEqual({
      owner: [OK, OK, OK],
      guesser: [NOAUTH, NOAUTH, NOAUTH],
      admin: [OK, OK, OK],
      acls: [DIGEST, DIGEST, DIGEST],
    });
  });

  it('is in no failure file, result, trace or page, and the file replays with the same fingerprint', async () => {
    const { result } = await runWith(way, WITH_DIGESTS);
    const disk = { 'failure.yaml': savedText(result), 'result.json': JSON.stringify(result) };
    const reports = '--trace --report html=page.html --report json=run.json --junit junit.xml';
    const ended = await commandInFolder(`run failure.yaml --seed 1 ${reports}`.split(' '), { disk });
    expect(ended.stdout, ended.stderr).toContain("can't work as app:stand-in-");
    expect(JSON.parse(ended.files.get('run.json') ?? '')).toMatchObject({ fingerprint: result.fingerprint });
    expectNowhere(SECRETS, ended, {});
  });

  it("doesn't affect the saved run at all if the scenario has no digest of it", async () => {
    const first = await runWith(way, WITHOUT_DIGESTS);
    const second = await runWith(way, WITHOUT_DIGESTS, ['app:another-password', 'app:guess', 'super:x']);
    expect(first.seen).toMatchObject({ owner: [OK, OK], guesser: [NOAUTH, NOAUTH] });
    expect(savedText(second.result)).toBe(savedText(first.result));
    expect(second.result.fingerprint).toBe(first.result.fingerprint);
  });
});

it('code with the real password makes the same run from a failure file that has stand-ins', async () => {
  const first = await runWith('the given zk', WITH_DIGESTS);
  const saved = savedText(first.result).replace(/^(?:name|description):.*\n/gm, '');
  const again = await runWith('the given zk', saved);
  expect(again.seen).toEqual(first.seen);
  expect(savedText(again.result).match(/superDigest.*|digest:app\S*/g)).toEqual(
    saved.match(/superDigest.*|digest:app\S*/g),
  );
});

it.each([
  ['a login without a user', 'digest', RIGHT, ''],
  ['a token of another scheme', 'bearer', RIGHT, ''],
  ['a login in place of a digest', 'digest', 'ann:secret', `app:${RIGHT}`],
  ['an invalid id with two colons', 'digest', 'ann:secret', `app:${RIGHT}:x`],
])('%s is not in the saved run', async (_, scheme, login, id) => {
  const answers: number[] = [];
  const ann: ClientFunction = async (zk) => {
    await new Promise((resolve) => void zk.add_auth(scheme, login, resolve));
    if (scheme !== 'digest') return;
    await zk.create('/a', '', 0);
    answers.push(
      await answerTo(zk.set_acl('/a', -1, [{ perms: 31, scheme, auth: id || generateDigest(login) }])),
    );
    answers.push(await answerTo(zk.set('/a', '', -1)));
  };
  const result = await simulateOnce(planOf(WITHOUT_DIGESTS), { seed: 1, clients: { ann } });
  const expected = { '': [OK, OK], [`app:${RIGHT}`]: [OK, NOAUTH] }[id] ?? [-114, OK];
  expect(answers).toEqual(scheme === 'digest' ? expected : []);
  const disk = { 'failure.yaml': savedText(result) };
  expectNowhere([RIGHT], await commandInFolder(['run', 'failure.yaml', '--trace'], { disk }), {});
});
