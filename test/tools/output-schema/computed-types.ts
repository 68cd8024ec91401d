/**
 * ts-json-schema-generator reads the syntax of types, so it fails on those that only the compiler can work out, such as
 * the keys of a catalogue or the type of a zod schema. This parser asks the compiler, and hands each named type back.
 */
import { sortBy } from 'es-toolkit';
import {
  AnnotatedType,
  AnyType,
  ArrayType,
  type BaseType,
  BooleanType,
  Context,
  LiteralType,
  type NodeParser,
  NullType,
  NumberType,
  ObjectProperty,
  ObjectType,
  StringType,
  type SubNodeParser,
  UndefinedType,
  UnionType,
} from 'ts-json-schema-generator';
import ts from 'typescript';

const { TypeFlags } = ts;

const PRIMITIVES: readonly (readonly [ts.TypeFlags, BaseType])[] = [
  [TypeFlags.StringLike, new StringType()],
  [TypeFlags.NumberLike, new NumberType()],
  [TypeFlags.Boolean, new BooleanType()],
  [TypeFlags.Null, new NullType()],
  [TypeFlags.Undefined | TypeFlags.Never, new UndefinedType()],
  [TypeFlags.Unknown | TypeFlags.NonPrimitive, new AnyType()],
];

/** A branded number, such as `Sid`, is an intersection of which only the number is printed. */
function primitiveOf(type: ts.Type): BaseType | undefined {
  const parts = type.isIntersection() ? type.types : [type];
  return PRIMITIVES.find(([flags]) => parts.some((part) => (part.flags & flags) !== 0))?.[1];
}

/** The interface or the alias that declares the type, unless it is generic. */
function declarationOf(type: ts.Type): ts.Node | undefined {
  const node = (type.aliasSymbol ?? type.getSymbol())?.declarations?.[0];
  if (node === undefined || !(ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node)))
    return undefined;
  return node.typeParameters === undefined ? node : undefined;
}

/** Fields and alternatives are sorted, because the compiler's own order changes with unrelated code. */
const fileOf = ({ declarations }: ts.Symbol): string => declarations?.[0]?.getSourceFile().fileName ?? '';
const positionOf = ({ declarations }: ts.Symbol): number => declarations?.[0]?.pos ?? 0;

export class ComputedTypes implements SubNodeParser {
  readonly #checker: ts.TypeChecker;
  readonly #library: NodeParser;
  #objects = 0;

  constructor(checker: ts.TypeChecker, library: NodeParser) {
    this.#checker = checker;
    this.#library = library;
  }

  supportsNode(node: ts.Node): boolean {
    if (ts.isTypeOperatorNode(node)) return node.operator === ts.SyntaxKind.KeyOfKeyword;
    if (ts.isTypeReferenceNode(node) || ts.isExpressionWithTypeArguments(node))
      return node.typeArguments !== undefined;
    return ts.isIndexedAccessTypeNode(node) || ts.isIntersectionTypeNode(node) || ts.isMappedTypeNode(node);
  }

  createType(node: ts.Node): BaseType {
    return this.#expanded(this.#checker.getTypeAtLocation(node));
  }

  #named(type: ts.Type): BaseType {
    const node = declarationOf(type);
    return node === undefined ? this.#expanded(type) : this.#library.createType(node, new Context());
  }

  #expanded(type: ts.Type): BaseType {
    if (type.isStringLiteral() || type.isNumberLiteral()) return new LiteralType(type.value);
    if ((type.flags & TypeFlags.BooleanLiteral) !== 0)
      return new LiteralType(this.#checker.typeToString(type) === 'true');
    const primitive = primitiveOf(type);
    if (primitive !== undefined) return primitive;
    if (type.isUnion()) return this.#union(type);
    const item = type.getNumberIndexType();
    if (item !== undefined && this.#checker.isArrayLikeType(type)) return new ArrayType(this.#named(item));
    const others = type.getStringIndexType() ?? item;
    const fields = sortBy(type.getProperties(), [fileOf, positionOf]).map((field) => this.#field(field));
    return new ObjectType(`computed-${this.#objects++}`, [], fields, others ? this.#named(others) : true);
  }

  #union({ types }: ts.UnionType): BaseType {
    const sorted = sortBy(types, [(type) => this.#checker.typeToString(type)]);
    return new UnionType(sorted.map((type) => this.#named(type)));
  }

  #field(field: ts.Symbol): ObjectProperty {
    const declared = this.#checker.getTypeOfSymbol(field);
    const isOptional = (field.flags & ts.SymbolFlags.Optional) !== 0;
    const type = this.#named(isOptional ? declared.getNonNullableType() : declared);
    const description = ts.displayPartsToString(field.getDocumentationComment(this.#checker));
    const described = description === '' ? type : new AnnotatedType(type, { description }, false);
    return new ObjectProperty(field.name, described, !isOptional);
  }
}
