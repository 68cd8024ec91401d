import { describe, expect, it } from 'vitest';
import { Document } from 'yaml';
import { generateDigest, isSameUser } from '../../../protocol/auth/digest-authentication-provider.ts';
import { loadText } from '../../../scenarios/format/loader.ts';
import { publicValue } from '../../../scenarios/format/public-value.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

const scenario = (keys: object, does: object[] = [{ at: '1s', get: '/' }]): string =>
  JSON.stringify({
    ensemble: { servers: 1 },
    clients: { app: { java: 'App', ...keys }, ann: { does } },
    duration: '2s',
  });
const javaOf = (text: string) => planOf(text).clients[0]?.java;

describe("a Java client's password", () => {
  it.each([
    { args: ['app:hunter2'] },
    { args: ['digest', 'app:hunter'] },
    { args: ['--password', 'hunter'] },
    { args: ['--db-password=hunter'] },
    { args: ['-Dzookeeper.ssl.keyStore.password=hunter'] },
    { properties: { 'zk.auth': 'digest:{name}:hunter' } },
    { properties: { url: 'postgres://app:hunter@db:5432/shop' } },
    { properties: { url: 'jdbc:h2:tcp://db/shop;USER=sa;PASSWORD=hunter;MODE=x' } },
    { env: { DB_PASSWORD: 'a b:hunter{n}' } },
    { env: { API_TOKEN: 'hunter' } },
    {
      files: {
        'jaas.conf': 'S { a.DigestLoginModule required\n user_app="hunter"\n password="a; hunter"; };',
      },
    },
    { files: { 'app.properties': 'id=1\r\ndb.password = a hunter\r\n' } },
    { files: { 'app.json': '{"db":{"password":"a\\"hunter"}}' } },
    { files: { 'app.yaml': "db:\n  secret: 'hunter'\n" } },
    { files: { 'app.xml': '<db><password>hunter</password></db>' } },
    { files: { 'secrets/db_password': 'hunter\n' } },
  ])("in %j gets a warning, isn't saved, and the saved plan starts the program the same way", (keys) => {
    const text = scenario(keys);
    const saved = writeScenario(planOf(text));
    expect(saved).not.toContain('hunter');
    expect(javaOf(saved)).toEqual(javaOf(text));
    expect(loadText('a.yaml', text).warnings?.[0]?.message).toContain('stand-ins');
    expect(JSON.stringify(publicValue('clients.app', new Document().createNode(keys)))).not.toContain(
      'hunter',
    );
  });

  it('is also replaced where no name gives it away', () => {
    const java = javaOf(scenario({ args: ['-phunter2'], env: { DB_PASSWORD: 'hunter2' } }));
    expect(java?.args[0]).toMatch(/^-pstand-in-/);
    expect(java?.args[0]).toBe(`-p${java?.env?.DB_PASSWORD}`);
  });

  it("from a variant's name matches the `auth` with that password, and gets the warning", () => {
    const env = publicValue('clients.app.env', new Document().createNode({ ZK_PASSWORD: 'hunter' }));
    const text = scenario({ env }, [{ auth: 'ann:hunter' }]);
    const { operation } = planOf(text).clients[1]?.activities[0] ?? {};
    expect(operation).toMatchObject({ credentials: `ann:${javaOf(text)?.env?.ZK_PASSWORD}` });
    expect(loadText('a.yaml', text).warnings?.[0]?.message).toContain('`ZK_PASSWORD`');
  });

  it('replaces only itself', () => {
    const files = (password: string) => ({
      a: `user=admin\npassword=${password}\nurl=db?pwd2=1&secret=${password}&b=2\n`,
    });
    const java = javaOf(scenario({ args: ['--user', 'admin'], files: files('admin') }));
    expect(java).toMatchObject({
      args: ['--user', 'admin'],
      files: files(/stand-in-\w+/.exec(java?.files?.a ?? '')?.[0] ?? ''),
    });
  });

  it.each([
    ['in a login', { args: ['ann:hunter'] }, (java: string[]) => java[0]],
    ['apart from its user', { args: ['ann', 'hunter'] }, (java: string[]) => java.join(':')],
    ['after an option', { args: ['--password', 'hunter'] }, (java: string[]) => `ann:${java[1]}`],
  ])('%s still matches an `auth`, an ACL and code that has the real one', (_, keys, loginOf) => {
    const real = generateDigest('ann:hunter');
    const text = scenario(keys, [
      { auth: 'ann:hunter' },
      { at: '1s', create: '/a', acl: [`digest:${real}:r`] },
    ]);
    const login = loginOf([...(javaOf(text)?.args ?? [])]) ?? '';
    const saved = writeScenario(planOf(text));
    expect(saved).not.toContain('hunter');
    expect(saved).toMatch(new RegExp(`auth: .?${login}`));
    expect(saved).toContain(generateDigest(login));
    expect(isSameUser(generateDigest(login), real)).toBe(true);
  });

  it('stays wrong if it shares its 16 bits with the right one', () => {
    const text = scenario({ args: ['ann:hunter82'] }, [{ auth: 'ann:hunter281' }]);
    const { operation } = planOf(text).clients[1]?.activities[0] ?? {};
    expect(operation).toMatchObject({ credentials: `${javaOf(text)?.args[0]}+` });
  });
});

describe("a Java client's other settings", () => {
  it.each([
    { args: ['zk1:2181', 'zk1:2181/app', 'mode:fast', 'wait:5000ms', 'jdbc:h2:mem:a1', 'alice:secret'] },
    { args: ['--no-password', '--verbose', '--token', '17', '{connectString}'] },
    {
      properties: { 'password.file': 'pw.txt', 'token.ttl': '30s', bypass: 'cache', 'use.password': 'true' },
    },
    { env: { PWD: 'work', API_TOKEN: '/run/secrets/token', DB_PASSWORD: '{ZABSIM_SECRET_DB}' } },
    { files: { a: 'password=${DB_PASSWORD}\ntrustStorePassword=changeit\nsecret=\nnext=1\n' } },
  ])('reach the program unchanged: %j', (keys) => {
    expect(javaOf(scenario(keys))).toMatchObject(keys);
    expect(loadText('a.yaml', scenario(keys)).warnings).toEqual([]);
  });
});
