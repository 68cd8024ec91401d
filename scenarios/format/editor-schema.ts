/** The JSON Schema that editors use (scenario.schema.json). It accepts the partial files that `extends:` allows. */
import { mapValues, omit } from 'es-toolkit/object';
import type { Schema } from './editing/completion.ts';
import { scenarioJsonSchema } from './scenario.ts';

const PARTIAL = '-partial';

/** A file with faults and without a base has to be a whole scenario. Any other file may be a base, or have one. */
const IS_WHOLE = { required: ['timeline'], not: { required: ['extends'] } };

export function editorJsonSchema(): string {
  const { $schema, title, description, definitions, ...whole } = JSON.parse(scenarioJsonSchema()) as Schema &
    Record<'$schema' | 'title', string>;
  const partials = Object.entries(definitions ?? {}).map(
    ([name, one]) => [name + PARTIAL, partial(one)] as const,
  );
  const branches = new Map<string, object>([
    ['if', IS_WHOLE],
    ['then', whole],
    ['else', partial(whole)],
  ]);
  const all = { ...definitions, ...Object.fromEntries(partials) };
  const schema = {
    $schema,
    title,
    description,
    type: 'object',
    ...Object.fromEntries(branches),
    definitions: all,
  };
  return `${JSON.stringify(schema)}\n`;
}

/** Mappings merge by key, so each of their keys may be missing, or `null` to remove it. List items stay whole. */
function partial(schema: Schema): Schema {
  const { $ref, allOf, anyOf = schema.oneOf, properties, additionalProperties } = schema;
  return {
    ...omit(schema, ['required', 'oneOf']),
    ...($ref !== undefined && { $ref: $ref + PARTIAL }),
    ...(allOf && { allOf: allOf.map(partial) }),
    ...(anyOf && { anyOf: anyOf.map(partial) }),
    ...(properties && { properties: mapValues(properties, removable) }),
    ...(typeof additionalProperties === 'object' && {
      additionalProperties: removable(additionalProperties),
    }),
  };
}

const removable = ({ description, ...schema }: Schema): Schema => ({
  ...(description !== undefined && { description }),
  anyOf: [partial(schema), { type: 'null' }],
});
