/** Plants passwords in the settings of Java clients, which print them and log in with them. */
import { resolve } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { generateDigest } from '../../../../protocol/auth/digest-authentication-provider.ts';
import { expectNowhere } from '../../../support/reports/leaks.ts';
import { commandInFolder, filesIn } from '../../../support/reports/real-command-line.ts';

const CLASS_PATH = `${resolve('test/addons/java/clients/Login.java')}:/usr/share/java/zookeeper.jar`;
const DIGEST = generateDigest('app:pwOfTheApp1');

const scenario = (clients: string, expected = '[]') => ({
  's.yaml': `ensemble: { servers: 1 }
clients:
  owner: { does: [{ auth: 'app:pwOfTheApp1' }, { at: 1s, create: /vault, acl: ['digest:${DIGEST}:r'] }] }
${clients}
duration: 5s
expect: ${expected}
`,
});
const login = (name: string, credentials: string, answer: string, more = ''): string =>
  `  ${name}: { java: Login, start: 2s, args: ['{connectString}', '${credentials}', ${answer}]${more} }`;

/** Each program gets its expected answer. The run fails because nobody creates /missing. */
const FAILING = scenario(
  [
    login('whole', 'app:pwOfTheApp1', 'OK', ', properties: { zookeeper.ssl.keyStore.password: pwOfAStore }'),
    login('joined', 'app', 'OK', ', env: { ZK_PASSWORD: pwOfTheApp1, DB_PASSWORD: pwOfTheDb }'),
    login('wrong', 'app:pwOfAGuess1', 'NOAUTH', `, files: { jaas.conf: 'C { password="pwOfJaas"; };' }`),
  ].join('\n'),
  '[{ znode: /missing, exists: true }]',
);
const SECRETS = [...new Set(FAILING['s.yaml'].match(/pwOf\w+/g)), DIGEST.slice('app:'.length)];
const REPORTS = '--report html=page.html --junit junit.xml';

const zabsim = (words: string, disk: Record<string, string>) =>
  commandInFolder([...words.split(' '), '--class-path', CLASS_PATH], { disk });

describe('the passwords of Java clients', () => {
  it("aren't in anything that a failed run writes, and its token reproduces it", async () => {
    const ended = await zabsim(
      `run s.yaml --seed 1 --no-causes --trace --report json=r.json ${REPORTS}`,
      FAILING,
    );
    expect(ended.status, ended.stderr).toBe(1);
    expect(ended.stdout).not.toContain('the answer is');
    expect(ended.files.get('page.html')).toContain('\\ncode:');
    expectNowhere(SECRETS, ended, FAILING);
    const replayed = await zabsim(`replay ${/\S+:z[\w-]{24,}/.exec(ended.stdout)?.[0]} --no-causes`, FAILING);
    expect(replayed.stdout, replayed.stderr).toContain('bit for bit');
  });

  it("aren't in anything that a campaign writes, and its failure file reproduces without the scenario", async () => {
    const disk = { 's.yaml': FAILING['s.yaml'].replace('NOAUTH', 'OK').replace('5s', '20s') };
    const ended = await zabsim(`fuzz s.yaml --runs 1 --seed 1 --jobs 1 --shrink-time 1ms ${REPORTS}`, disk);
    expectNowhere(SECRETS, ended, disk);
    const [, saved = ''] = [...ended.files].find(([name]) => /failures.*\.yaml$/.test(name)) ?? [];
    const replayed = await zabsim('replay saved.yaml --no-causes', { 'saved.yaml': saved });
    expect(replayed.stdout, replayed.stderr).toMatch(/the answer is NOAUTH[^]*bit for bit/);
  });

  it.each(['', ' --real'])(
    'match a real one from the environment in `run%s`, unless it is wrong',
    async (real) => {
      onTestFinished(() => void vi.unstubAllEnvs());
      vi.stubEnv('ZABSIM_SECRET_RIGHT', 'pwOfTheApp1');
      vi.stubEnv('ZABSIM_SECRET_WRONG', 'pwOfAGuess1');
      const clients = [
        login('right', 'app:{ZABSIM_SECRET_RIGHT}', 'OK'),
        login('wrong', 'app:{ZABSIM_SECRET_WRONG}', 'NOAUTH'),
      ];
      const ended = await zabsim(`run s.yaml --seed 1 --no-causes${real}`, scenario(clients.join('\n')));
      expect(ended.status, ended.stdout + ended.stderr).toBe(0);
    },
  );

  it.each([
    [`run s.yaml --seed 1 --no-causes --trace --report json=r.json ${REPORTS}`],
    [`run s.yaml --seed 1 --no-causes --trace --real ${REPORTS}`],
    [`fuzz s.yaml --runs 3 --seed 1 --jobs 1 --shrink-time 1ms ${REPORTS}`],
  ])("that are compiled into a Curator program aren't in the output of `%s`", async (command) => {
    const disk = {
      's.yaml': `ensemble: { servers: 1 }\nclients: { svc: { java: CuratorLogin, args: ['{connectString}'] } }\nduration: 20s`,
    };
    const classPath = `${resolve('test/addons/java/clients/CuratorLogin.java')}:/usr/share/java/curator-recipes.jar`;
    const ended = await commandInFolder([...command.split(' '), '--class-path', classPath], { disk });
    expect(ended.stdout, ended.stderr).toContain('svc:stand-in-0-1 reads its ACL back: true');
    expectNowhere(['pwOfTheClass1', generateDigest('svc:pwOfTheClass1').slice('svc:'.length)], ended, disk);
    const [, failure] = [...ended.files].find(([name]) => /failures.*\.yaml$/.test(name)) ?? [];
    const given = failure === undefined ? (/\S+:z[\w-]{24,}/.exec(ended.stdout)?.[0] ?? '') : 'saved.yaml';
    const replay = ['replay', given, '--no-causes', '--class-path', classPath];
    const replayed = await commandInFolder([...replay, ...(/--real/.exec(command) ?? [])], {
      disk: { ...disk, 'saved.yaml': failure ?? '' },
    });
    expect(replayed.stdout, replayed.stderr).toContain('bit for bit');
  });

  it("aren't in the reports as a digest that only an ACL of the scenario has", async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('ZABSIM_SECRET_RIGHT', 'pwOfTheApp1');
    const text = scenario(
      login('app', 'app:{ZABSIM_SECRET_RIGHT}', 'OK'),
      '[{ znode: /missing, exists: true }]',
    );
    const disk = { 's.yaml': text['s.yaml'].replace("{ auth: 'app:pwOfTheApp1' }, ", '') };
    const ended = await zabsim(
      `run s.yaml --seed 1 --no-causes --trace --report json=r.json ${REPORTS}`,
      disk,
    );
    expect(ended.status, ended.stderr).toBe(1);
    expect(ended.stdout).not.toContain('the answer is');
    expectNowhere(SECRETS, ended, disk);
  });

  it('are asked for by name if the environment lacks one', async () => {
    const ended = await zabsim(
      'run s.yaml --seed 1',
      scenario(login('app', 'app:{ZABSIM_SECRET_APP}', 'OK')),
    );
    expect(ended.stderr).toContain('set the environment variable ZABSIM_SECRET_APP');
  });

  it('in a failure file of 0.8.0 still reproduce it, and stay out of the new reports', async () => {
    const disk = Object.fromEntries(filesIn('test/testdata/version-1/passwords'));
    const ended = await zabsim(`replay java-failure.yaml --no-causes ${REPORTS}`, disk);
    expect(ended.stdout, ended.stderr).toContain('the same failure');
    expectNowhere(SECRETS, ended, disk);
  });
});
