/** Finds the passwords in a Java client's `args`, `properties`, `env` and `files`. */
import { mapValues } from 'es-toolkit/object';
import type { JavaMain } from '../../sim/model/plan/client-plan.ts';
import { SETUP_MAIN } from '../../sim/model/plan/java-clients.ts';

/** Returns the text to put in place of a password. `user` is set if the password is part of `user:password`. */
export type Replace = (password: string, user?: string) => string;

/**
 * A name whose value is a password. This is stricter than `SECRET_NAME`, because the program reads the replaced value:
 * `password.file` and `token.ttl` must stay as they are.
 */
const PASSWORD =
  /(?:passw(?:or)?d|passphrase|(?:\b|_|store|key)pass|\wpwd|[.-]pwd|secret|(?:api|access|private|secret)[._-]?key)$/i;
/** A name whose value is a password unless it's a number, such as a fencing token. */
const TOKEN = /token$/i;
/** A name whose value is `user:password`. `digest` is the argument before a login, as in zkCli.sh's `addauth`. */
const LOGIN = /(?:auth|auth[._-]?info|login|credentials?|digest)$/i;

/** `user:password`, but not a URL, `host:port` or a digest. */
const USER_AND_PASSWORD = /^((?:digest:)?)([\w.@{}-]+):(?!\/\/|\d{1,5}(?:$|[,/])|[A-Za-z\d+/]{27}=)(.+)$/s;
/** Without a telling name, `a:b` is only a login if `b` looks like `hunter2`. So `mode:fast` stays. */
const LOOKS_SECRET = /^(?=.*\d)(?=.*[a-z])[^\d\s:/,][^\s:/,]{5,}$/;

/** A flag, YAML syntax, a path, a reference such as `${PASSWORD}`, or the public password of the JDK's trust store. */
const NO_PASSWORD =
  /^(?:|true|false|null|[|>][+-]?|changeit|\.?(?:\/[\w.-]+){2,}|\$\{.*\})$|\{ZABSIM_SECRET_\w+\}/is;

/** Each has the groups: the text before the value, the value's name, and the value. */
const SETTINGS = [
  /(?<![\w.-])(([\w.-]+)["']?[ \t]*[=:][ \t]*")((?:[^"\\\n]|\\.)*)(?=")/g,
  /(?<![\w.-])(([\w.-]+)["']?[ \t]*[=:][ \t]*')([^'\n]*)(?=')/g,
  /^([ \t]*([\w.-]+)[ \t]*[=:][ \t]*)([^\s"'](?:.*\S)?)/gm,
  /(?<=[\s;&?,])(([\w.-]+)=)([^\s"';&,]+)/g,
  /(<([\w.-]+)>)([^<\n]+)(?=<\/)/g,
];
/** JAAS has the password of a user as `user_NAME="…"`. */
const IN_JAAS = /(\buser_([\w.-]+)\s*=\s*")([^"\n]*)/g;
const IN_URL = /(\/\/([^\s:/@]*):)([^\s/]+)(?=@)/g;

/** Replaces the passwords in a value that has this name. */
export function withPasswordsIn(name: string, text: string, replace: Replace): string {
  const checked: Replace = (password, user) =>
    NO_PASSWORD.test(password) ? password : replace(password, user);
  const inValue = (key: string, value: string): string => {
    const [, scheme, user, password = ''] = USER_AND_PASSWORD.exec(value) ?? [];
    if (PASSWORD.test(key) || (TOKEN.test(key) && /\D/.test(value))) return checked(value);
    const isLogin = user !== undefined && (LOGIN.test(key) || LOOKS_SECRET.test(password));
    return isLogin ? `${scheme}${user}:${checked(password, user)}` : value;
  };
  const whole = text.replace(/\S(?:.*\S)?/s, (value) => inValue(name, value));
  const named = SETTINGS.reduce(
    (all, setting) =>
      all.replace(setting, (_, before: string, key: string, value: string) => before + inValue(key, value)),
    whole,
  );
  const inJaas = named.includes('LoginModule') ? [IN_JAAS] : [];
  return [...inJaas, IN_URL].reduce(
    (all, login) =>
      all.replace(login, (_, before: string, user: string, value: string) => before + checked(value, user)),
    named,
  );
}

/** Applies `change` to a Java client's args, properties, env and files. In `--password x`, x's name is the flag. */
export function withJavaTexts(java: JavaMain, change: (name: string, text: string) => string): JavaMain {
  if (java.main === SETUP_MAIN) return java;
  const { args, properties, env, files } = java;
  const changed = (texts: Record<string, string>) => mapValues(texts, (text, name) => change(name, text));
  return {
    ...java,
    args: args.map((text, at) => change(nameOfArgument(args[at - 1], text), text)),
    ...(properties && { properties: changed(properties) }),
    ...(env && { env: changed(env) }),
    ...(files && { files: changed(files) }),
  };
}

export const nameOfArgument = (before: string | undefined, argument: string): string =>
  before !== undefined && /^(?:-[\w.-]+|digest)$/.test(before) && !argument.startsWith('-') ? before : '';
