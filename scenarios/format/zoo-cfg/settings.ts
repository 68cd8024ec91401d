import { hasFeature } from '../../../protocol/release/features.ts';
import { nearestWord } from '../../../sim/kernel/nearest-word.ts';
import { javaTrim, mistakeIn, numberError, parseJavaInt, parseJavaLong, quotedKey } from './java-text.ts';
import { type ProblemList, FILE_START, type Position, type ConfigRefusal } from './problem.ts';
import { positionIn, type Property } from './properties.ts';
import type { Rules } from './rules.ts';

/** The flags that must be `true` or `false` since 3.5, with their names in ZooKeeper's error message before 3.7. */
const STRICT_FLAGS = new Map([
  ['standaloneEnabled', 'standalone mode'],
  ['reconfigEnabled', 'reconfigEnabled flag'],
]);

/** The key with which a zoo.cfg sets this system property. Undefined if a zoo.cfg cannot set it. */
const keyOfProperty = (name: string): string | undefined => /^zookeeper\.(.+)/.exec(name)?.[1];

/** The settings of a zoo.cfg by key. If a key is given twice the last one applies, as in java.util.Properties. */
export class Settings {
  readonly rules: Rules;
  /** The Java system properties that options of the JVM set, such as `zookeeper.snapCount`. */
  readonly flags: ReadonlyMap<string, string>;
  readonly #byKey = new Map<string, Property>();
  readonly #problemList: ProblemList;
  /** Keys whose value was refused. One problem for each is enough. */
  readonly #refused = new Set<string>();

  constructor(
    properties: readonly Property[],
    problemList: ProblemList,
    rules: Rules,
    flags: ReadonlyMap<string, string>,
  ) {
    this.#problemList = problemList;
    this.rules = rules;
    this.flags = flags;
    for (const property of properties) this.#add(property);
  }

  has(key: string): boolean {
    return this.#byKey.has(key);
  }

  get keys(): readonly string[] {
    return [...this.#byKey.keys()];
  }

  /** The position of the key, or the start of the file if the key is absent. */
  keyPosition(key: string): Position {
    return this.#byKey.get(key)?.keyAt ?? FILE_START;
  }

  text(key: string): string | undefined {
    const value = this.#byKey.get(key)?.value;
    return value === undefined ? undefined : javaTrim(value);
  }

  /** A Java system property. QuorumPeerConfig turns the keys that it does not know into `zookeeper.KEY`. */
  property(name: string): string | undefined {
    const key = keyOfProperty(name);
    return (key === undefined ? undefined : this.text(key)) ?? this.flags.get(name);
  }

  /** Integer.parseInt or Long.parseLong. Anything else is refused. */
  int(key: string, fallback: number, expected = 'a whole number', type: 'int' | 'long' = 'int'): number {
    const text = this.text(key);
    if (text === undefined) return fallback;
    const value = type === 'int' ? parseJavaInt(text) : parseJavaLong(text);
    if (value === undefined)
      this.refuseValue(key, `${key} is \`${text}\``, expected, { step: 'entries', error: numberError(text) });
    return value ?? fallback;
  }

  /** QuorumPeerConfig.parseBoolean: `true` or `false` in any case. */
  flag(key: string, fallback: boolean): boolean {
    const text = this.text(key)?.toLowerCase();
    if (text === undefined) return fallback;
    const name = this.rules.strictFlags ? key : STRICT_FLAGS.get(key);
    const isStrict = this.rules.dynamicFiles && name !== undefined;
    if (isStrict && text !== 'true' && text !== 'false')
      this.refuseValue(key, `\`${this.text(key) ?? ''}\` is not a boolean`, '`true` or `false`', {
        step: 'entries',
        error: `Invalid option ${this.text(key) ?? ''} for ${name}. Choose 'true' or 'false.'`,
      });
    return text === 'true';
  }

  #add(property: Property): void {
    const earlier = this.#byKey.get(property.key);
    this.#byKey.set(property.key, property);
    if (earlier === undefined) return;
    const message = `\`${property.key}\` is set a second time (first in line ${String(earlier.keyAt.line)}); the last one counts`;
    this.#problemList.warning(property.keyAt, message, 'each key once');
  }

  /** Reports a value with which QuorumPeerConfig throws an exception. */
  refuseValue(key: string, message: string, expected: string, refusal: ConfigRefusal): void {
    if (this.#refused.has(key)) return;
    this.#refused.add(key);
    const nth = this.#byKey.get(key)?.nth ?? 0;
    const problem = this.#problemList.refuse(
      { nth, ...refusal },
      this.#valuePosition(key),
      this.#withCause(key, message),
      expected,
    );
    this.#problemList.blame(this.text(key) ?? '', problem);
  }

  /** Reports a key with which QuorumPeerConfig throws an exception. The message is by default that of ZooKeeper. */
  refuseKey(key: string, expected: string, refusal: ConfigRefusal, message = refusal.error): void {
    this.#problemList.refuse(refusal, this.keyPosition(key), message, expected);
  }

  /** Reports that a required setting is missing. If the file has a similar key, the message points to that key. */
  refuseMissing(key: string, example: string, refusal: ConfigRefusal): void {
    const similar = this.similarTo(key);
    if (similar === undefined) {
      this.#problemList.refuse(refusal, FILE_START, `${key} is not set`, example);
      return;
    }
    this.#refused.add(similar);
    const message = `${key} is not set: ZooKeeper does not know ${quotedKey(similar)}`;
    this.#problemList.refuse(refusal, this.keyPosition(similar), message, example, key);
  }

  /** A key of the file that was probably meant to be this one. */
  similarTo(key: string): string | undefined {
    return this.keys.find((other) => other !== key && nearestWord(other, [key]) === key);
  }

  /** Whether a problem with this key has already been reported. */
  isRefused(key: string): boolean {
    return this.#refused.has(key);
  }

  /** Reports a value that QuorumPeerConfig accepts, but with which the server does not start. */
  problem(key: string, message: string, expected: string): void {
    if (this.#refused.has(key)) return;
    const problem = this.#problemList.problem(
      this.#valuePosition(key),
      this.#withCause(key, message),
      expected,
    );
    this.#problemList.blame(this.text(key) ?? '', problem);
    this.#refused.add(key);
  }

  warn(key: string, message: string, expected: string): void {
    this.#problemList.warning(this.#valuePosition(key), this.#withCause(key, message), expected);
  }

  #withCause(key: string, message: string): string {
    const takesUnits = key === 'autopurge.purgeInterval' && hasFeature(this.rules.version, 'purgeUnits');
    const cause = mistakeIn(this.text(key) ?? '', takesUnits);
    return cause === undefined ? message : `${message}: ${cause}`;
  }

  #valuePosition(key: string): Position {
    const property = this.#byKey.get(key);
    return property === undefined ? FILE_START : positionIn(property, 0);
  }
}
