/**
 * Hides the passwords in a value of `vary`. The value becomes part of a variant's name, which ends up in tables, CSV
 * files and tokens. Zabsim treats the hidden value like the real one, so the name still reproduces the run.
 */
import { isScalar, type Node } from 'yaml';
import { publicCredentials } from './stand-ins.ts';
import { leavesOf } from './yaml/tree-edits.ts';
import { SECRET_NAME } from './zoo-cfg/secrets.ts';

/** A setting such as `-Dzookeeper.ssl.keyStore.password="a b"`. */
const SETTING = /([\w.-]+)=("[^"]*"|'[^']*'|[^\s"']*)/g;

/** A `superDigest` is a hash, and runs depend on it. No run depends on the other secret settings. */
const withoutSecretSettings = (text: string): string =>
  text.replace(SETTING, (setting, name: string) =>
    SECRET_NAME.test(name) && !name.endsWith('superDigest') ? `${name}=?` : setting,
  );

const HIDE_BY_KEY = new Map([
  ['auth', publicCredentials],
  ['jvmFlags', withoutSecretSettings],
  ['otherLines', withoutSecretSettings],
]);

/** A copy of the value of `key` without passwords, at any depth. */
export function publicValue(key: string, value: Node): Node {
  const copy = value.clone() as Node;
  for (const { steps, node } of leavesOf(copy, key.split('.'))) {
    const hide = HIDE_BY_KEY.get(steps.at(-1) ?? '');
    if (hide === undefined || !isScalar(node) || typeof node.value !== 'string') continue;
    node.source = hide(node.value);
    node.value = node.source;
  }
  return copy;
}
