/** Makes tables of options and fields from types and their doc comments. */
import ts from 'typescript';
import { defined } from '../../../protocol/assert.ts';
import { code, linked, type Links, table } from './readme-table.ts';

export interface TypeTable {
  /** An exported type. */
  readonly type: string;
  /** The heading of the first column. */
  readonly head: string;
  /** The table leaves out the members that this other type has too. */
  readonly beyond?: string;
  /** The table leaves out these members. */
  readonly without?: readonly string[];
  /** Whether a `?` follows the name of a field that may be missing. */
  readonly marksOptional?: boolean;
  /** Whether a member with a link gets only the first sentence of its comment, because the link leads to the rest. */
  readonly shortensLinked?: boolean;
  readonly links?: Links;
}

/** The sources have the same comments as the built declarations, and `renew` builds no declarations. */
const ENTRY = 'reports/api/index.ts';

const program = ts.createProgram([ENTRY], {
  module: ts.ModuleKind.NodeNext,
  strict: true,
  lib: ['lib.es5.d.ts'],
  types: [],
});
const checker = program.getTypeChecker();
const entry = checker.getSymbolAtLocation(defined(program.getSourceFile(ENTRY), ENTRY));
const EXPORTS = checker.getExportsOfModule(defined(entry, ENTRY));

/** A union has the members of all its alternatives. */
const propertiesOf = (type: ts.Type): readonly ts.Symbol[] =>
  type.isUnion() ? type.types.flatMap(propertiesOf) : type.getProperties();

function membersOf(type: string): readonly ts.Symbol[] {
  const exported = EXPORTS.find(({ name }) => name === type);
  return propertiesOf(checker.getDeclaredTypeOfSymbol(checker.getAliasedSymbol(defined(exported, type))));
}

const memberNames = (type: string): readonly string[] => membersOf(type).map(({ name }) => name);

/** The name of a member, with the parameters of a function: `report(name, value)`. */
function labelOf(member: ts.Symbol, marksOptional: boolean): string {
  const [signature] = checker.getTypeOfSymbol(member).getCallSignatures();
  if (signature !== undefined)
    return `${member.name}(${signature.parameters.map(({ name }) => name).join(', ')})`;
  const isOptional = (member.flags & ts.SymbolFlags.Optional) !== 0;
  return marksOptional && isOptional ? `${member.name}?` : member.name;
}

function commentOf(member: ts.Symbol): string {
  const text = ts.displayPartsToString(member.getDocumentationComment(checker));
  if (text === '') throw new Error(`${member.name} needs a doc comment, because the manual shows it`);
  return text.replaceAll(/\s+/g, ' ').replaceAll('|', '\\|');
}

const firstSentence = (text: string): string => text.replace(/(?<=\.) .*/, '');

export function typeTable({
  type,
  head,
  beyond,
  without = [],
  marksOptional = false,
  shortensLinked = false,
  links = {},
}: TypeTable): string {
  const leftOut = [...without, ...(beyond === undefined ? [] : memberNames(beyond))];
  const unknown = [...without, ...Object.keys(links)].filter((name) => !memberNames(type).includes(name));
  if (unknown.length > 0) throw new Error(`${type} has no member ${unknown.join(', ')}`);
  const rows = membersOf(type)
    .filter(({ name }) => !leftOut.includes(name))
    .map((member) => {
      const link = links[member.name];
      const comment = commentOf(member);
      const meaning = shortensLinked && link !== undefined ? firstSentence(comment) : comment;
      return [linked(code(labelOf(member, marksOptional)), link), meaning];
    });
  return table([head, 'meaning'], rows);
}
