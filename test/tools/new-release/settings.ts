/** Finds the keys and system properties of a release, the code that reads each, and their defaults. */
import { settingsIn, type Tokens } from '../java-source.ts';
import { type Change, changesBetween, type Entry, sortedSet } from './changes.ts';
import { type Call, callsIn, endOf, type JavaFile, textOf } from './java-file.ts';
import { fieldsOf, Values } from './values.ts';

/** One place that reads a setting. */
interface Read {
  readonly key: string;
  /** The Java method or field, with its class. */
  readonly place: string;
  /** The statement that reads it, and an `if` right after it, which often supplies the default. */
  readonly code: string;
  /** What the read gives if the setting is missing. Empty for a key that QuorumPeerConfig parses. */
  readonly defaults: readonly string[];
}

const READERS = /^key\.(?:equals|startsWith)$|(?:^|\.)get(?:Property|Boolean|Int|Integer|Long|\w+Prop)$/;

function codeAround(tokens: Tokens, at: number): Tokens {
  const start = tokens.slice(0, at).findLastIndex((token) => /^[;{}]$/.test(token)) + 1;
  const end = endOf(tokens, start);
  return tokens.slice(start, tokens[end] === 'if' ? endOf(tokens, end) : end);
}

function defaultsOf({ callee, args: [, fallback] }: Call, file: JavaFile, values: Values): string[] {
  if (callee.startsWith('key.')) return [];
  if (fallback !== undefined) return values.of(fallback, file);
  return [callee.endsWith('getBoolean') ? 'false' : 'null'];
}

/** A read that only copies a system property into a ZKConfig says nothing about its meaning. */
const isCopy = (code: Tokens): boolean => /^(?:\w+\.put|setProperty)\(/.test(code.join(''));

const readsIn = (file: JavaFile, values: Values): Read[] =>
  file.members.flatMap(({ name, tokens }) =>
    callsIn(tokens, READERS).flatMap((call) => {
      const code = codeAround(tokens, call.at);
      if (isCopy(code)) return [];
      const read = {
        place: `${file.name}.${name}`,
        code: code.join(' '),
        defaults: defaultsOf(call, file, values),
      };
      return values.strings(call.args[0] ?? [], file).map((key) => ({ key, ...read }));
    }),
  );

/** The keys that a file spells out, or that its fields put together from a prefix. */
const namesIn = (file: JavaFile, values: Values): string[] =>
  settingsIn(
    [file.tokens.join(''), ...fieldsOf(file).flatMap(({ value }) => values.of(value, file))].join('\n'),
  );

interface Settings {
  readonly reads: readonly Read[];
  /** Each key with a class that names it. */
  readonly names: readonly Entry[];
  /** The initial value of each field, by its class and name. */
  readonly fields: readonly Entry[];
}

export function settingsOf(files: readonly JavaFile[]): Settings {
  const values = new Values(files);
  return {
    reads: files.flatMap((file) => readsIn(file, values)),
    names: files.flatMap((file) => namesIn(file, values).map((key): Entry => [key, file.name])),
    fields: files.flatMap((file) =>
      fieldsOf(file).map(({ name, value }): Entry => {
        const text = value.includes('(') ? textOf(value) : values.of(value, file).join(' or ');
        return [`${file.name}.${name}`, text];
      }),
    ),
  };
}

export interface KeyChange extends Pick<Change, 'name' | 'kind'> {
  /** Where the code that differs is. */
  readonly places: readonly string[];
  /** The defaults of a new key. */
  readonly defaults: readonly string[];
}

/** The keys that are new, are gone, or are read by different code. Code that has only moved doesn't count. */
export function keyChanges(older: Settings, newer: Settings): KeyChange[] {
  const entries = ({ reads, names }: Settings): Entry[] => [
    ...reads.flatMap(({ key, code }): Entry[] => [
      [key, code],
      [key, ''],
    ]),
    ...names.map(([key]): Entry => [key, '']),
  ];
  return changesBetween(entries(older), entries(newer)).map(({ name, kind, before, after }) => {
    const added = newer.reads.filter(({ key, code }) => key === name && !before.includes(code));
    const gone = older.reads.filter(({ key, code }) => key === name && !after.includes(code));
    const read = (added.length > 0 ? added : gone).map(({ place }) => place);
    const named = [...older.names, ...newer.names].filter(([key]) => key === name).map(([, place]) => place);
    const defaults = kind === 'new' ? sortedSet(added.flatMap((one) => one.defaults)) : [];
    return { name, kind, places: sortedSet(read.length > 0 ? read : named), defaults };
  });
}

/** The keys whose default differs, and the fields whose initial value does. `null` means that the code decides. */
export function defaultChanges(older: Settings, newer: Settings): Change[] {
  const entries = ({ reads, fields }: Settings): Entry[] => [
    ...reads.flatMap(({ key, defaults }) => defaults.map((value): Entry => [key, value])),
    ...fields,
  ];
  return changesBetween(entries(older), entries(newer)).filter(({ kind }) => kind === 'changed');
}
