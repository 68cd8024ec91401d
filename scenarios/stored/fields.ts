/** The parts from which the schemas of stored JSON are made. Each schema is also the type of its data. */
import { z } from 'zod';

export const text = z.string();
export const optionalText = text.optional();
export const count = z.int().nonnegative();
export const duration = z.number().nonnegative();
export const flag = z.boolean().exactOptional();
/** A field that is `true` or missing. */
export const mark = z.literal(true).exactOptional();
export const counts = z.record(text, count);

export const listOf = <Item extends z.ZodType>(item: Item): z.ZodReadonly<z.ZodArray<Item>> =>
  z.array(item).readonly();

export const texts = listOf(text);

/** An object of a type that another module defines. `fields` are those on which the readers of stored data rely. */
export const objectOf = <Type>(fields: z.ZodRawShape = {}): z.ZodType<Type> =>
  z.object(fields) as z.ZodType as z.ZodType<Type>;

export type TypeOf<Schema extends z.ZodType> = Readonly<z.output<Schema>>;

/** Unlike `parse`, this keeps the value as it is, with the fields that add-ons or later builds have given it. */
export const fits = <Type>(schema: z.ZodType<Type>, value: unknown): value is Type =>
  schema.safeParse(value).success;
