import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The path of an installed Chromium: ZABSIM_BROWSER, or else what is on the PATH. Throws if there is none. */
export const findBrowser = (): string =>
  find('Chromium', 'ZABSIM_BROWSER', ['chromium', 'chromium-browser', 'google-chrome']);

export const findFirefox = (): string => find('Firefox', 'ZABSIM_FIREFOX', ['firefox-esr', 'firefox']);

/** The first of the `names` is also that of Debian's package. */
function find(browser: string, variable: string, names: readonly string[]): string {
  const { [variable]: named = '', PATH = '' } = process.env;
  const onPath = names.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)));
  const found = (named === '' ? onPath : [named]).find(existsSync);
  if (found !== undefined) return found;
  throw new Error(
    named === ''
      ? `There is no ${browser}. \`apt-get install ${names[0]}\` gets one, or set ${variable} to its path.`
      : `${variable} is ${named}, but there is no such file`,
  );
}
