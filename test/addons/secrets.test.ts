/** Plants secrets in all inputs that can have one, and looks for them in all that Zabsim prints and writes. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { generateDigest } from '../../protocol/auth/digest-authentication-provider.ts';
import { repeatCommand } from '../../reports/text/run/reproduce.ts';
import { checkedProperties, shownProperties } from '../../scenarios/addons/java/servers/properties.ts';
import { compose, manifest } from '../scenarios/addons/deployments/read/files.ts';
import { line } from '../scenarios/addons/logs/read/samples.ts';
import { expectNowhere, hex } from '../support/reports/leaks.ts';
import { commandInFolder } from '../support/reports/real-command-line.ts';
import { SUPER_DIGEST, SUPER_PASSWORD, superUserFiles } from '../support/scenarios/super-user.ts';

const SECRET = fc.noShrink(fc.stringMatching(/^[a-z]{4}[A-Z]{4}\d[a-z]{5}$/));

const settings = (secret: string): readonly string[] => [
  `DigestAuthenticationProvider.superDigest=${generateDigest(`super:${secret}`)}`,
  `ssl.keyStore.password=${secret}`,
];
const flags = (secret: string): string =>
  settings(secret)
    .map((one) => `-Dzookeeper.${one}`)
    .join(' ');
const SERVERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`).join('\n');
const CONFIGS = {
  'a zoo.cfg': (secret: string) =>
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${SERVERS}\n${settings(secret).join('\n')}\n`,
  'lines in a Compose file': (secret: string) => compose({ ZOO_CFG_EXTRA: settings(secret).join(' ') }),
  'options of the JVM in a Compose file': (secret: string) => compose({ JVMFLAGS: flags(secret) }),
  'a manifest': (secret: string) => manifest({ env: [{ name: 'SERVER_JVMFLAGS', value: flags(secret) }] }),
};

/** The run fails, so that there are tokens and failure files. Its client is the super user. */
const scenario = (secret: string): string => `ensemble: { config: zk }
clients:
  app: { does: [{ at: 1s, auth: 'super:${secret}' }, { every: 1s, from: 2s, create: '/{n}', acl: ['auth::r'] }] }
timeline: [{ at: 5s, pause: leader, for: 15s }]
duration: 22s
expect: [{ outage: { atMost: 1s } }]
`;
const REPORTS = '--report html=page.html --junit junit.xml';

describe.each(Object.entries(CONFIGS))('no secret of %s', (kind, config) => {
  it.each([
    [kind === 'a zoo.cfg' ? 'check zk' : 'check zk --print', /3 participants|myid 1/],
    ['check zk --json', /"file":"zk"|"servers"/],
    [`run s.yaml --seed 1 --no-causes --trace ${REPORTS} --report json=run.json`, /:z[\w-]{24}/],
    [`fuzz s.yaml --runs 1 --seed 1 --jobs 1 --shrink-time 1ms --json ${REPORTS}`, /superDigest/],
  ])('is in what `%s` prints and writes', async (command, printed) => {
    const property = fc.property(SECRET, async (secret) => {
      const disk = { zk: config(secret), 's.yaml': scenario(secret) };
      const ended = await commandInFolder(command.split(' '), { disk });
      expect(ended.stdout, ended.stderr).toMatch(printed);
      expect(ended.stdout + ended.stderr).not.toMatch(/superDigest\S* has no effect/);
      expectNowhere([secret, generateDigest(`super:${secret}`).slice('super:'.length)], ended, disk);
    });
    await fc.assert(property, { seed: 1, numRuns: 1 });
  });
});

describe('the stand-in of a superDigest', () => {
  it.each([
    [`super:${SUPER_PASSWORD}`, 'ok'],
    [`{client}:${SUPER_PASSWORD}`, 'ok'],
    ['super:guessed', 'NOAUTH'],
    [SUPER_DIGEST, 'NOAUTH'],
  ] as const)('answers %s with %s, as the digest does', async (credentials, answer) => {
    const disk = superUserFiles(credentials, answer);
    const { status, stdout } = await commandInFolder(['run', 'super.yaml', '--seed', '1'], { disk });
    expect(status, stdout).toBe(0);
  });

  it('gives the same run in a saved file, which has no secret', async () => {
    const disk = superUserFiles(`super:${SUPER_PASSWORD}`, 'NOAUTH');
    const { folder, stdout } = await commandInFolder(['run', 'super.yaml', '--seed', '1'], { disk });
    const [token = ''] = /\S+:z[\w-]{24,}/.exec(stdout) ?? [];
    const saved = await commandInFolder(['replay', token, '--save', 'saved.yaml'], { folder });
    expectNowhere([SUPER_PASSWORD, SUPER_DIGEST], saved, disk);
    const alone = { 'saved.yaml': saved.files.get('saved.yaml') ?? '' };
    expect((await commandInFolder(['replay', 'saved.yaml'], { disk: alone })).stdout).toContain(
      'bit for bit',
    );
  });
});

describe('a secret of --property', () => {
  const PROPERTY = fc.constantFrom(
    (secret: string) => `zookeeper.ssl.keyStore.password=${secret}`,
    (secret: string) => `acme.apiKey=a b ${secret}`,
    (secret: string) => `acme.url=https://bob:${secret}@example.com`,
  );

  it('is neither recorded nor in a printed command, which asks for it', async () => {
    const property = fc.property(SECRET, PROPERTY, (secret, written) => {
      const given = checkedProperties([written(secret), 'acme.feature=on']);
      const recorded = shownProperties(given);
      const command = repeatCommand('run', { scenario: 'a.yaml', real: { property: given } });
      for (const text of [recorded.join(), command]) {
        expect(text).not.toContain(secret);
        expect(text).toContain('acme.feature=on');
      }
      expect(() => checkedProperties(recorded)).toThrow('put the secret in place of (hidden)');
    });
    await fc.assert(property, { seed: 1 });
  });
});

describe('data in a log', () => {
  const DUMPS: readonly ((secret: string) => string)[] = [
    (secret) => `0x0000000f${hex(secret)}ffffffff`,
    (secret) => `'/a,#${hex(secret)},v{s{31}}`,
    (secret) => hex(secret).replace(/../g, '$& '),
    (secret) => `[${[...Buffer.from(secret)].join(', ')}]`,
    (secret) => Buffer.from(`db.user=${secret}`).toString('base64'),
  ];
  const PLACES: readonly ((data: string) => string)[] = [
    (data) => `Dumping request buffer for request type setData: ${data}`,
    (data) => `Unexpected exception\njava.io.IOException: Unreasonable length = 5 in ${data}`,
    (data) => `Cannot open channel to 2 at election address ${data}`,
    (data) => `Exception when following the leader\n${data}\n\tat ${data}`,
  ];
  const FORMS: readonly ((entry: string) => string)[] = [
    (entry) => entry,
    (entry) => entry.replace(/.+/g, (text) => `zk1 | ${text}`),
    (entry) => JSON.stringify({ log: entry }),
  ];

  it.each([
    ['of a dump is in no report', DUMPS, []],
    ['of any form is in no anonymized copy, nor in its report', [...DUMPS, String], ['--neutral', 'out']],
  ])('%s', async (_, dumps, words) => {
    const choices = [dumps, PLACES, FORMS].map((one) => fc.constantFrom(...one));
    const property = fc.property(
      SECRET,
      fc.tuple(...choices),
      fc.boolean(),
      async (secret, steps, isJson) => {
        const [dump = String, place = String, form = String] = steps;
        const disk = { 'zk1.log': form(line(1, place(dump(secret))).replace('INFO ', 'ERROR')) };
        const ended = await commandInFolder(['logs', 'zk1.log', ...words, isJson ? '--json' : '--verbose'], {
          disk,
        });
        expect(ended.status, ended.stderr).toBe(0);
        expectNowhere([secret], ended, disk);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 150 });
  });
});
