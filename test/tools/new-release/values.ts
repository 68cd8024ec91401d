/** Works out what a Java expression stands for, by following constants and simple getters. */
import { isString, type Tokens } from '../java-source.ts';
import { sortedSet } from './changes.ts';
import { findOutside, isName, type JavaFile, lastPart, split, textOf } from './java-file.ts';

interface Definition {
  readonly file: JavaFile;
  /** The name of a field, or that of a getter with `()`. */
  readonly name: string;
  readonly value: Tokens;
}

/** The fields of a file that have an initial value. */
export const fieldsOf = (file: JavaFile): (Definition & { readonly isFinal: boolean })[] =>
  file.members.flatMap(({ name, tokens }) => {
    const at = findOutside(tokens, ['=', '{']);
    const isFinal = tokens.slice(0, at).includes('final') || /^[A-Z\d_]+$/.test(lastPart(name));
    return tokens[at] === '=' ? [{ file, name, value: tokens.slice(at + 1, -1), isFinal }] : [];
  });

/** The methods of a file that take no argument and only return an expression. */
const gettersOf = (file: JavaFile): Definition[] =>
  file.members.flatMap(({ name, tokens }) => {
    const at = findOutside(tokens, ['=', '{']);
    const isGetter = tokens.slice(at - 2, at + 2).join('') === '(){return';
    return isGetter ? [{ file, name: `${name}()`, value: tokens.slice(at + 2, -2) }] : [];
  });

/** Ends the search in definitions that refer to each other. */
const MAX_DEPTH = 6;

export class Values {
  readonly #definitions: ReadonlyMap<string, readonly Definition[]>;

  constructor(files: readonly JavaFile[]) {
    const all = files.flatMap((file) => [
      ...fieldsOf(file).filter(({ isFinal }) => isFinal),
      ...gettersOf(file),
    ]);
    this.#definitions = Map.groupBy(all, ({ name }) => lastPart(name));
  }

  /** The possible values, as Java text. There are several if subclasses implement a getter differently. */
  of(expression: Tokens, file: JavaFile, depth = 0): string[] {
    const terms = split(expression, '+');
    if (terms.length > 1) return terms.map((term) => this.of(term, file, depth)).reduce(concatenated);
    const found = depth < MAX_DEPTH ? this.#definitionsOf(expression, file) : [];
    if (found.length === 0) return [textOf(expression)];
    return sortedSet(found.flatMap((definition) => this.of(definition.value, definition.file, depth + 1)));
  }

  /** The possible values that are fixed strings, without their quotes. */
  strings(expression: Tokens, file: JavaFile): string[] {
    return this.of(expression, file)
      .filter(isOneString)
      .map((text) => text.slice(1, -1));
  }

  /** A name means the definition in the class before its dot, or else in its own file, or else anywhere. */
  #definitionsOf(expression: Tokens, file: JavaFile): readonly Definition[] {
    const [, owner, name = ''] = /^(?:(\w+)\.)*(\w+(?:\(\))?)$/.exec(expression.join('')) ?? [];
    const all = isName(name) && owner !== 'class' ? (this.#definitions.get(name) ?? []) : [];
    const isOfClass = /^[A-Z]/.test(owner ?? '');
    const near = all.filter((one) => one.file.name === (isOfClass ? owner : file.name));
    // A lower-case name that its own file doesn't define is a local variable.
    return near.length > 0 || isOfClass || /^[a-z]\w*$/.test(name) ? near : all;
  }
}

const isOneString = (text: string): boolean => isString(text) && /^"(?:\\.|[^"\\])*"$/.test(text);

const concatenated = (lefts: string[], rights: string[]): string[] =>
  lefts.flatMap((left) =>
    rights.map((right) =>
      isOneString(left) && isOneString(right) ? left.slice(0, -1) + right.slice(1) : `${left} + ${right}`,
    ),
  );
