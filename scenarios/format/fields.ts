import type { z } from 'zod';
import type { Parameter } from '../../sim/model/catalogues/parameters.ts';
import type { Flow, FlowMap } from '../../sim/model/plan/text/flow.ts';
import type { NameOf } from '../../sim/model/plan/text/names.ts';
import { valueWords } from '../../sim/model/plan/text/parameters.ts';
import { fileKey } from '../../sim/kernel/quantities.ts';
import type { Names } from './names.ts';
import { type Described, schemaOf } from './parameters.ts';
import type { SourceLocation } from './source-location.ts';

/**
 * Describes how one field of a plan appears in a scenario file. This one description serves to validate, read and write
 * the field.
 */
export interface Field<Value> extends Described {
  /** The value in the plan if the key is absent. A plan with this value is written without the key. */
  readonly default?: Parameter<Value>['default'];
  /** The key in the file, if it differs from the name of the field without its unit. */
  readonly key?: string;
  /** The word that stands for an undefined value in the file. Without `none`, such a value is not written. */
  readonly none?: string;
  readonly read?: (written: never, context: Context) => Value;
  readonly write?: (value: Value & {}, nameOf: NameOf, plan: never) => Flow | undefined;
}

/** A description for each field of `Plan`, even the optional ones, so that forgetting a field is a type error. */
export type Fields<Plan> = { readonly [Name in keyof Plan]-?: Field<Plan[Name]> };

export interface Context {
  readonly names: Names;
  /** The source location of the value. */
  readonly location: SourceLocation;
  /** The mapping in the file that contains the value. */
  readonly written: Readonly<Record<string, unknown>>;
}

const entriesOf = (
  fields: object,
): readonly (readonly [name: string, key: string, field: Field<unknown>])[] =>
  Object.entries(fields as Record<string, Field<unknown>>).map(
    ([name, field]) => [name, field.key ?? fileKey(name), field] as const,
  );

export const keysOf = (fields: object): Record<string, z.ZodType> =>
  Object.fromEntries(entriesOf(fields).map(([, key, field]) => [key, schemaOf(field)]));

/** Reads a mapping that the schema has checked. */
export function readFields<Plan>(
  fields: Fields<Plan>,
  mapping: object = {},
  names: Names,
  location: SourceLocation,
): Plan {
  const written = mapping as Context['written'];
  const values = entriesOf(fields).map(([name, key, field]) => {
    const value = written[key];
    if (value === undefined || value === field.none) return [name, field.default];
    if (field.read === undefined) return [name, value];
    return [name, field.read(value as never, { names, location: location.at(key), written })];
  });
  return Object.fromEntries(values) as Plan;
}

export function writeFields<Plan extends object>(fields: Fields<Plan>, plan: Plan, nameOf: NameOf): FlowMap {
  const words = entriesOf(fields).map(([name, key, { type, default: usual, none, write }]) => {
    const wordsOf = (value: unknown): Flow | undefined => {
      if (value === undefined) return none;
      return write === undefined
        ? valueWords(type, value, nameOf)
        : write(value as object, nameOf, plan as never);
    };
    const value = wordsOf((plan as Context['written'])[name]);
    const isUsual = usual !== undefined && JSON.stringify(value) === JSON.stringify(wordsOf(usual));
    return [key, isUsual ? undefined : value];
  });
  return Object.fromEntries(words) as FlowMap;
}
