import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { logsOf } from '../logs-of.ts';
import { commandInFolder } from '../../../../support/reports/real-command-line.ts';
import { line } from './samples.ts';

/** Each word of a secret has this mark, so that a part of one is found too. No page has it by chance. */
const MARK = 'Qz7Kw4Xj9';
const SECRET = fc
  .array(fc.constantFrom(' ', ', ', ';', '"', "'", '=', ':', ' #', ']', '\\', ' | '), { maxLength: 3 })
  .map((gaps) => MARK + gaps.map((gap) => gap + MARK).join(''));
const quoted = (text: string) => JSON.stringify(text);

const SETTINGS: readonly ((secret: string) => string)[] = [
  (secret) => `ssl.keyStore.password=${secret}`,
  (secret) => `ssl.trustStore.password  =  ${secret}\\\n  ${secret}\\\n${secret}`,
  (secret) => `DigestAuthenticationProvider.superDigest=super:${secret}`,
];
const PLACES: typeof SETTINGS = [
  ...SETTINGS,
  (secret) => `Server { user_admin=${quoted(secret)}\n  user_bob=\n  ${quoted(secret)}; };`,
  (secret) => `password=${quoted(secret).slice(0, -1)}\n${MARK}\n${MARK}"`,
  (secret) => `[-Xmx1g, -Dzookeeper.ssl.keyStore.password=${secret}]`,
  (secret) => `ZOO_SERVER_PASSWORDS:\n- ${secret}\n- ${secret}`,
  (secret) => JSON.stringify({ passwords: [secret, secret] }, null, 1),
  (secret) => `keytool -storepass ${secret}`,
  (secret) => `addauth digest bob:${secret}`,
  () => `bob:${MARK.repeat(3)}= at https://bob:${MARK}@example.com`,
];
const FORMS: readonly ((entry: string) => string)[] = [
  (entry) => entry,
  (entry) => `Mar 05 12:00:00 zk1 java[7]: ${entry.replaceAll('\n', '\n    ')}`,
  (entry) => entry.replace(/.+/g, (text) => `zk1 | ${text}\nzk2 | ${line(0, 'LOOKING', 2).trim()}`),
  (entry) => entry.replace(/.+/g, (log) => JSON.stringify({ log })),
  (entry) => JSON.stringify([{ message: entry }]),
  (entry) => `pod,message\nzk1,"${entry.replaceAll('"', '""')}"`,
];
const error = (text: string) => line(1, text).replace('INFO ', 'ERROR');

async function copyOf(config: string): Promise<string | undefined> {
  const disk = { 'zk1.log': error('Odd'), 'zoo.cfg': config };
  const { files, stdout, stderr } = await commandInFolder(['logs', '.', '--neutral', 'out'], { disk });
  expect(stdout + stderr).not.toContain(MARK);
  return files.get('out/zoo.cfg');
}

it('no report, JSON, page or anonymized copy has a part of a secret', async () => {
  const property = fc.property(
    SECRET,
    fc.constantFrom(...PLACES),
    fc.constantFrom(...FORMS),
    fc.subarray(['--json', '--report=html=page.html', '--neutral=out']),
    async (secret, place, form, flags) => {
      const disk = {
        'zk1.log': form(error(`Failed ${place(secret)}\njava.io.IOException: ${place(secret)}`)),
      };
      const { stdout, stderr, files } = await commandInFolder(['logs', 'zk1.log', ...flags], { disk });
      for (const text of [stdout, files.get('out/zk1.log') ?? stdout, files.get('page.html') ?? stdout])
        expect(text).toContain('Failed');
      expect([stdout, stderr, files.get('out/zk1.log')].join()).not.toContain(MARK);
      expect(files.get('page.html')?.includes(MARK)).not.toBe(true);
    },
  );
  await fc.assert(property, { numRuns: 150 });
});

it('the copy of a zoo.cfg has no part of a secret, and keeps the next setting', async () => {
  const settings = fc.constantFrom(
    ...SETTINGS,
    (secret: string) => `ssl.keyStore.password ${secret}`,
    (secret: string) => `sslQuorum=true \\\n ssl.keyStore.password=${secret}`,
  );
  await fc.assert(
    fc.property(SECRET, settings, async (secret, setting) => {
      const copy = await copyOf(`dataDir=/data\n${setting(secret)}\ntickTime=500\n`);
      expect(copy).not.toContain(MARK);
      expect(copy).toContain('\ntickTime=500');
    }),
  );
});

it('a secret keeps its key', async () => {
  expect(await copyOf('tickTime=500\nssl.keyStore.password=swordfish')).toContain(
    '\nssl.keyStore.password=hidden\n',
  );
});

it.each([
  'Cannot list /etc/secrets: odd',
  'BadCredentialsException: odd',
  'user_id=5 is odd',
  'Odd digest: 123, zxid: 5',
])('%j is no secret', (quote) => {
  expect(logsOf({ log: error(quote) }).unknownErrors).toMatchObject([{ quote }]);
});

it.each([
  ['text', error],
  ['JSON', (message: string) => `${JSON.stringify({ level: 'ERROR', thread: 'SyncThread:1', message })}\n`],
])('a quotation mark that is never closed hides no further entry of %s', (_, write) => {
  expect(logsOf({ log: write('password="a') + write('Odd') }).unknownErrors).toMatchObject([
    { quote: 'password=hidden' },
    { quote: 'Odd' },
  ]);
});
