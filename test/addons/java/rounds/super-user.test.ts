import { expect, it } from 'vitest';
import { unpackToken } from '../../../../scenarios/explain/replay/token.ts';
import { filesIn, newFolder } from '../../../support/reports/real-command-line.ts';
import { SUPER_DIGEST, SUPER_PASSWORD, superUserFiles } from '../../../support/scenarios/super-user.ts';
import { zabsimIn } from './command.ts';
import { JAVA_25 } from './java-25.ts';

// A placeholder hides the password from the loader, so it reaches the server as that of a program does.
it.each([
  [`super:${SUPER_PASSWORD}`, 'ok'],
  [`{client}:${SUPER_PASSWORD}`, 'ok'],
  ['{client}:guessed', 'NOAUTH'],
] as const)(
  'a real server with the stand-in of a superDigest answers %s with %s',
  async (credentials, answer) => {
    const folder = newFolder(superUserFiles(credentials, answer));
    const { status, stdout } = await zabsimIn(
      { folder, javaHome: JAVA_25 },
      'run super.yaml --real --seed 1',
    );
    expect(status, stdout).toBe(0);
  },
);

it('a failure on real servers has no secret of --property or of the zoo.cfg', async () => {
  const disk = superUserFiles(`super:${SUPER_PASSWORD}`, 'NOAUTH');
  const folder = newFolder(disk);
  const property = `--property acme.password=${SUPER_PASSWORD}`;
  const words = `run super.yaml --real --seed 1 ${property} --report html=a.html --report json=a.json`;
  const { stdout, stderr } = await zabsimIn({ folder, javaHome: JAVA_25 }, words);
  const [token = ''] = /\S+:z[\w-]{24,}/.exec(stdout) ?? [];
  expect(unpackToken(token)).toMatchObject({ real: { properties: ['acme.password=(hidden)'] } });
  const written = [...filesIn(folder)].filter(([name]) => !(name in disk)).map(([, text]) => text);
  for (const text of [stdout, stderr, ...written])
    expect([SUPER_PASSWORD, SUPER_DIGEST].filter((secret) => text.includes(secret))).toEqual([]);
});
