import * as fc from 'fast-check';
import { expect } from 'vitest';
import { commandInFolder } from '../reports/real-command-line.ts';

/** The least that a zoo.cfg needs. */
export const START = 'dataDir=/data\nclientPort=2181\n';
const MARK = 'Qz7';

/** Each of `files` makes the text of a file with a secret in it. No command may print that secret. */
export async function expectNoSecretShown(
  files: readonly ((key: string, secret: string) => string)[],
): Promise<void> {
  const keys = fc.constantFrom(
    'ssl.keyStore.password',
    'DigestAuthenticationProvider.superDigest',
    'API_TOKEN',
    'user_admin_secret',
  );
  const secrets = fc
    .constantFrom('', ',', ' ', ';', ':', '=', '@', '/', '\\u')
    .map((between) => MARK + between + MARK);
  const commands = fc.constantFrom(
    'check zk',
    'check zk --json',
    'check zk --print',
    'check first --config zk',
    'run zk',
  );
  await fc.assert(
    fc.property(fc.constantFrom(...files), keys, secrets, commands, async (file, key, secret, line) => {
      const { stdout, stderr } = await commandInFolder(line.split(' '), { disk: { zk: file(key, secret) } });
      expect(stdout + stderr).not.toContain(MARK);
    }),
    { seed: 1, numRuns: 200 },
  );
}
