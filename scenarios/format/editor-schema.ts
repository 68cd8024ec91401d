/** The JSON Schema that editors use (scenario.schema.json). It accepts the partial files that `extends:` allows. */
import { mapValues, omit } from 'es-toolkit/object';
import { defined } from '../../protocol/assert.ts';
import type { Schema } from './editing/completion.ts';
import { scenarioJsonSchema } from './scenario.ts';

const PARTIAL = '-partial';

/** A file with faults and without a base has to be a whole scenario. Any other file may be a base, or have one. */
const IS_WHOLE = { required: ['timeline'], not: { required: ['extends'] } };

export function editorJsonSchema(): string {
  const written = JSON.parse(scenarioJsonSchema()) as Schema & Record<'$schema' | 'title', string>;
  const { $schema, title, description, definitions = {}, ...whole } = written;
  const partials = new Partials(definitions);
  const branches = new Map<string, object>([
    ['if', IS_WHOLE],
    ['then', whole],
    ['else', partials.of(whole)],
  ]);
  const head = { $schema, title, description, type: 'object' };
  const all = { ...definitions, ...Object.fromEntries(partials.definitions) };
  return `${JSON.stringify({ ...head, ...Object.fromEntries(branches), definitions: all })}\n`;
}

/** Mappings merge by key, so each of their keys may be missing, or `null` to remove it. List items stay whole. */
class Partials {
  /** The partial forms of the definitions that a mapping refers to. */
  readonly definitions = new Map<string, Schema>();
  readonly #wholes: Readonly<Record<string, Schema>>;

  constructor(wholes: Readonly<Record<string, Schema>>) {
    this.#wholes = wholes;
  }

  of(schema: Schema): Schema {
    const { $ref, allOf, anyOf = schema.oneOf, properties, additionalProperties } = schema;
    return {
      ...omit(schema, ['required', 'oneOf']),
      ...($ref !== undefined && { $ref: this.#referenceTo($ref) }),
      ...(allOf && { allOf: allOf.map((one) => this.of(one)) }),
      ...(anyOf && { anyOf: anyOf.map((one) => this.of(one)) }),
      ...(properties && { properties: mapValues(properties, (one) => this.#removable(one)) }),
      ...(typeof additionalProperties === 'object' && {
        additionalProperties: this.#removable(additionalProperties),
      }),
    };
  }

  #removable({ description, ...schema }: Schema): Schema {
    return { ...(description !== undefined && { description }), anyOf: [this.of(schema), { type: 'null' }] };
  }

  #referenceTo(whole: string): string {
    const name = whole.slice(whole.lastIndexOf('/') + 1);
    if (!this.definitions.has(name + PARTIAL)) {
      // A distribution contains itself, so its name must be taken before its contents are converted.
      this.definitions.set(name + PARTIAL, {});
      this.definitions.set(name + PARTIAL, this.of(defined(this.#wholes[name], name)));
    }
    return whole + PARTIAL;
  }
}
