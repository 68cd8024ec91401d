/**
 * Hides the passwords in a value of `vary`. The value becomes part of a variant's name, which ends up in tables, CSV
 * files and tokens. Zabsim treats the hidden value like the real one, so the name still reproduces the run.
 */
import { isScalar, type Node } from 'yaml';
import { nameOfArgument, withPasswordsIn } from './java-passwords.ts';
import { publicCredentials, publicPassword } from './stand-ins.ts';
import { leavesOf, type Steps } from './yaml/tree-edits.ts';
import { publicDigest, SECRET_NAME } from './zoo-cfg/secrets.ts';

/** A setting such as `-Dzookeeper.ssl.keyStore.password="a b"`. */
const SETTING = /([\w.-]+)=("[^"]*"|'[^']*'|[^\s"']*)/g;

/** Runs depend on a `superDigest`, but on no other secret setting. */
const withoutSecretSettings = (text: string): string =>
  text.replace(SETTING, (setting, name: string, value: string) => {
    if (name.endsWith('superDigest')) return `${name}=${value.replace(/[^"']+/, publicDigest)}`;
    return SECRET_NAME.test(name) ? `${name}=?` : setting;
  });

const HIDE_BY_KEY = new Map([
  ['auth', publicCredentials],
  ['superDigest', publicDigest],
  ['jvmFlags', withoutSecretSettings],
  ['otherLines', withoutSecretSettings],
]);

/** The text at these steps of a scenario, without passwords. `before` is the previous item of its list. */
export function publicText(steps: Steps, text: string, before?: string): string {
  const [section, , key = '', ...name] = steps;
  if (section === 'clients' && ['args', 'properties', 'env', 'files'].includes(key))
    return withPasswordsIn(
      key === 'args' ? nameOfArgument(before, text) : name.join('.'),
      text,
      publicPassword,
    );
  return HIDE_BY_KEY.get(steps.at(-1) ?? '')?.(text) ?? text;
}

/** A copy of the value of `key` without passwords, at any depth. */
export function publicValue(key: string, value: Node): Node {
  const copy = value.clone() as Node;
  let before: string | undefined;
  for (const { steps, node } of leavesOf(copy, key.split('.'))) {
    if (!isScalar<string | number | boolean | null>(node) || node.value === null) continue;
    const text = String(node.value);
    const hidden = publicText(steps, text, before);
    before = text;
    if (hidden !== text) Object.assign(node, { source: hidden, value: hidden });
  }
  return copy;
}
