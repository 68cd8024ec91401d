/** Removes secrets from settings before they are read, so that no message can quote one. */
import { standInFor } from '../../../protocol/auth/digest-authentication-provider.ts';
import { ZOO_CFG_KEYS } from '../../../protocol/zoo-cfg-keys.ts';
import { endsInOddBackslashes } from './java-text.ts';

/** These words in the name of a key make its value a secret: in settings, options, variables and logs. */
export const SECRET_NAME =
  /passw(?:or)?d?|passphrase|(?:store|key)pass|[_.]pass\b|pwd|secret|token(?!s|Fill)|superDigest|credential|(?:api|access|private)[._-]?key/i;

export const HIDDEN = '(hidden)';

/** Whether a `superDigest` is written as its stand-in's login, `super:stand-in-3fa1`, as in a variant's name. */
export const isPublicDigest = (digest: string): boolean => /^[^:]+:stand-in-[\da-f]{1,4}$/.test(digest);

/** The stand-in's login for a `superDigest`. A text without a user is invalid, and may be a password. */
export function publicDigest(digest: string): string {
  if (digest === '' || isPublicDigest(digest)) return digest;
  return digest.includes(':') ? standInFor(digest) : '?';
}

const NAME = `(?:${SECRET_NAME.source})[\\w.-]{0,200}["']?`;
/** A secret's name and all text after it. `secret-host:2888` does not match, because a port after `:` marks a host. */
const AFTER_NAME = new RegExp(`(${NAME}(?:\\s*=|\\s*:(?!\\d{1,5}(?:[:;]|$))|\\s(?=\\s*\\S))).*`, 'is');
const AFTER_KEY = new RegExp(`^(\\s*[\\w.-]{0,200}?${NAME}:).*`, 'is');
/** JAAS has the password of a user as `user_NAME="…"`. */
const AFTER_USER = /(\buser_\w{1,200}\s*=).*/s;
const IN_URL = /(\/\/[^\s:/@]{0,200}:)\S{1,200}(?=@)/g;

/** Hides all that follows the name of a secret, because a secret may contain any separator. */
export const withoutSecrets = (setting: string): string =>
  [AFTER_NAME, AFTER_KEY, AFTER_USER, IN_URL].reduce(
    (text, secret) => text.replace(secret, `$1${HIDDEN}`),
    setting,
  );

/** Like `withoutSecrets`, but keeps a well-formed superDigest, of which `readServerSettings` makes a stand-in. */
export const asRead = (setting: string): string =>
  /^[\w.-]*DigestAuthenticationProvider\.superDigest[\s=:]+[^\s:=]+:\S+\s*$/.test(setting)
    ? setting
    : withoutSecrets(setting);

/** Hides the secrets in a file. Continuation lines of a secret, and later lines up to the next setting, are emptied. */
export function linesWithoutSecrets(lines: readonly string[]): readonly string[] {
  let followsSecret = false;
  return entriesOf(lines).flatMap((entry) => {
    const whole = entry.map((line) => line.trimStart().replace(/\\$/, '')).join('');
    if (followsSecret && !isSetting(whole)) return entry.map(() => '');
    const shown = asRead(whole);
    followsSecret = shown !== whole && (!COMMENT.test(whole) || entry[0]?.endsWith('\\') === true);
    return shown === whole ? entry : entry.map((_, index) => (index === 0 ? shown : ''));
  });
}

/** The lines of a file that contain secrets. They can be compared with those of another file, but not printed. */
export class Secrets {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  equals(other: Secrets): boolean {
    return this.#hidden() === other.#hidden();
  }

  #hidden(): string {
    const lines = this.#text.split(/\r\n|\r|\n/);
    const shown = linesWithoutSecrets(lines);
    const hidden = lines.filter((line, index) => line !== shown[index] && !COMMENT.test(line));
    return hidden
      .map((line) => line.trim())
      .filter(Boolean)
      .sort((a, b) => (a < b ? -1 : 1))
      .join('\n');
  }
}

/** Whether a line is a setting, not the rest of a secret. Unknown keys may pass too, so that typos are reported. */
const isSetting = (line: string): boolean =>
  /^$|^([a-z][A-Za-z]+|\w+\.[\w.-]+)\s*=\s*[^\s=]|^\w+\.\d+[\s:]|^\$\{/.test(line) ||
  ZOO_CFG_KEYS.has(line.split(/[\s=:]/, 1)[0] ?? '');

const COMMENT = /^\s*[#!]/;

function entriesOf(lines: readonly string[]): readonly (readonly string[])[] {
  const entries: string[][] = [];
  let goesOn = false;
  for (const line of lines) {
    if (goesOn) entries.at(-1)?.push(line);
    else entries.push([line]);
    goesOn = endsInOddBackslashes(line) && (goesOn || !COMMENT.test(line));
  }
  return entries;
}
