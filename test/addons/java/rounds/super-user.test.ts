import { expect, it } from 'vitest';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { SUPER_PASSWORD, superUserFiles } from '../../../support/scenarios/super-user.ts';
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
