/**
 * Gives a service of Compose one spelling for all files that Compose reads alike, and takes the short one where there
 * is one. So a file and the output of `docker compose config` are equal. test/testdata/platforms has the reactions of
 * the real program.
 */
import { FALSE, TRUE } from './booleans.ts';
import { composeWords } from './command-words.ts';
import { type Container, memoryLimitOf, normalPath } from './container.ts';
import { UNKNOWN } from './shell/system.ts';
import { Value, type Word } from './value.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';

type Filled = (word: Word) => Word;
type Entries = readonly (readonly [string, Value])[];

const mappingOf = (entries: Entries, { at }: Value): Value => Value.of(new Map(entries), at);
const textOf = (text: string | number, { at }: Pick<Word, 'at'>): Value => Value.of(String(text), at);
const listOf = (value: Value, each: (item: Value) => Value): Value =>
  Value.of(value.items.map(each), value.at);

/** Replaces the variables in all texts. A key without a value gets an empty text. */
export function withVariables(value: Value, filled: Filled): Value {
  if (value.isList) return listOf(value, (item) => withVariables(item, filled));
  if (!value.isMapping) return textOf(filled(value).text, value);
  return mappingOf(
    [...value.entries].map(([key, child]) => [key, withVariables(child, filled)]),
    value,
  );
}

/** A mapping may be written as a list of `KEY=VALUE`. */
const pairsOf =
  (separator: RegExp) =>
  (value: Value): Value => {
    if (!value.isList) return value;
    const pairOf = (item: Value): Entries[number] => {
      const [key = ''] = item.text.split(separator, 1);
      return [key, textOf(item.text.slice(key.length + 1), item)];
    };
    return mappingOf(value.items.map(pairOf), value);
  };

const hasOnly = ({ entries }: Value, keys: RegExp): boolean =>
  [...entries.keys()].every((key) => keys.test(key));

function normalPort(port: Value): Value {
  if (!port.isMapping) return textOf(port.text.replace(/\/tcp$/i, ''), port);
  if (!hasOnly(port, /^(host_ip|published|target|protocol|mode)$/) || port.get('mode').text === 'host')
    return port;
  const numbers = ['host_ip', 'published', 'target'].map((key) => port.get(key).text).join(':');
  return normalPort(textOf(`${numbers.replace(/^:+/, '')}/${port.get('protocol').text || 'tcp'}`, port));
}

/** The short form stands for a long one with an empty `volume` or `bind`, which is hashed too. */
function normalVolume(volume: Value): Value {
  if (!volume.isMapping)
    return textOf(volume.text.replace(/:rw$/, '').split(':').map(normalPath).join(':'), volume);
  const options = volume.get(volume.get('type').text);
  const isShort =
    hasOnly(volume, /^(type|source|target|read_only|bind|volume)$/) &&
    /^\{("create_host_path":"true")?\}$/.test(options.canonical);
  if (!isShort) return volume;
  const mode = TRUE.test(volume.get('read_only').text) ? 'ro' : '';
  const parts = [volume.get('source').text, volume.get('target').text, mode];
  return normalVolume(textOf(parts.filter(Boolean).join(':'), volume));
}

const SECONDS: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1, ms: 0.001 };

function normalTime(time: Value): Value {
  if (!/^([\d.]{1,20}(ms|[hms])){1,4}$/.test(time.text)) return time;
  const parts = [...time.text.matchAll(/([\d.]+)(ms|[hms])/g)];
  const ms = Math.round(sum(parts, ([, count, unit = '']) => Number(count) * (SECONDS[unit] ?? 0)) * 1000);
  return textOf(ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`, time);
}

const namesOf = (value: Value): Value =>
  value.isList
    ? mappingOf(
        value.items.map((item) => [item.text, textOf('', item)]),
        value,
      )
    : value;

/** The spellings, by the path in the service. */
const SPELLINGS: readonly (readonly [path: RegExp, normal: (value: Value) => Value])[] = [
  [/^(labels|annotations|sysctls|deploy\.labels)$/, pairsOf(/=/)],
  [/^extra_hosts$/, pairsOf(/[=:]/)],
  [/^(networks|depends_on)$/, namesOf],
  [/^ports$/, (ports) => listOf(ports, normalPort)],
  [/^volumes$/, (volumes) => listOf(volumes, normalVolume)],
  [/^(dns|dns_search|tmpfs)$/, (value) => listOf(value, (item) => item)],
  [
    /^healthcheck\.test$/,
    (test) => (test.isList ? test : Value.of([textOf('CMD-SHELL', test), test], test.at)),
  ],
  [/^(stop_grace_period|healthcheck\.(interval|timeout|start_\w+))$/, normalTime],
  [
    /^(mem_limit|mem_reservation|memswap_limit|shm_size|deploy\.resources\.\w+\.memory)$/,
    (size) => textOf(memoryLimitOf(size)?.bytes ?? size.text, size),
  ],
  [/^(deploy\.resources\.\w+\.)?cpus$/, (count) => textOf(Number(count.text) || count.text, count)],
  [
    /^(init|privileged|read_only|stdin_open|tty)$/,
    (flag) =>
      TRUE.test(flag.text) || FALSE.test(flag.text) ? textOf(String(TRUE.test(flag.text)), flag) : flag,
  ],
];

function respelled(value: Value, path: string): Value {
  const spelled = SPELLINGS.find(([paths]) => paths.test(path))?.[1](value) ?? value;
  if (!spelled.isMapping) return spelled;
  return mappingOf(
    [...spelled.entries].map(([key, child]) => [key, respelled(child, `${path}.${key}`)]),
    spelled,
  );
}

/** An empty command replaces that of the image, but any other empty value is none. */
function isLeftOut([key, { canonical }]: Entries[number]): boolean {
  if (/^(x-|env_file$)/.test(key) || canonical === '{}' || canonical === '""') return true;
  if (/^(privileged|read_only|stdin_open|tty)$/.test(key)) return canonical === '"false"';
  if (key === 'networks') return canonical === '{"default":""}';
  return canonical === '[]' && !/^(command|entrypoint)$/.test(key);
}

function commandOf(command: Value, filled: Filled): Value {
  const words = composeWords(command, filled);
  return !command.exists || words.includes(UNKNOWN)
    ? withVariables(command, filled)
    : Value.of(
        words.map((word) => textOf(word, command)),
        command.at,
      );
}

/** `env` has the variables of `environment` and of each `env_file`. */
export function normalService(service: Value, env: Container['env'], filled: Filled): Value {
  const entries = [...service.entries].map(([key, value]): Entries[number] => [
    key,
    /^(command|entrypoint)$/.test(key)
      ? commandOf(value, filled)
      : respelled(withVariables(value, filled), key),
  ]);
  const variables = [...env].map(([name, word]) => [name, textOf(word.text, word)] as const);
  const all = new Map([...entries, ['environment', mappingOf(variables, service)]]);
  return mappingOf(
    [...all].filter((entry) => !isLeftOut(entry)),
    service,
  );
}

/** Returns a text that is equal if ServiceHash is. That leaves out what concerns no container that exists. */
export function hashedPartOf(service: Value): string {
  const without = (value: Value, keys: RegExp): Value =>
    mappingOf(
      [...value.entries].flatMap(([key, child]): Entries =>
        keys.test(key) ? [] : [[key, key === 'deploy' ? without(child, /^replicas$/) : child]],
      ),
      value,
    );
  return without(service, /^(build|pull_policy|scale|depends_on|profiles)$/).canonical;
}
