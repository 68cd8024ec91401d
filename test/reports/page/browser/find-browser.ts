import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];

/** The path of an installed Chromium: ZABSIM_BROWSER, or else what is on the PATH. Throws if there is none. */
export function findBrowser(): string {
  const { ZABSIM_BROWSER: named = '', PATH = '' } = process.env;
  const onPath = NAMES.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)));
  const found = (named === '' ? onPath : [named]).find(existsSync);
  if (found !== undefined) return found;
  throw new Error(
    named === ''
      ? 'There is no Chromium. `apt-get install chromium` gets one, or set ZABSIM_BROWSER to its path.'
      : `ZABSIM_BROWSER is ${named}, but there is no such file`,
  );
}
