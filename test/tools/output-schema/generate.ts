/** Makes `reports/output.schema.json` from the types in this folder and the doc comments of their fields. */
import {
  createFormatter,
  createParser,
  createProgram,
  DEFAULT_CONFIG,
  type NodeParser,
  SchemaGenerator,
} from 'ts-json-schema-generator';
import { ComputedTypes } from './computed-types.ts';

const CONFIG = {
  ...DEFAULT_CONFIG,
  path: 'test/tools/output-schema/output.ts',
  tsconfig: 'tsconfig.json',
  type: 'Output',
  topRef: false,
  skipTypeCheck: true,
  // Later versions may add fields, so a program that validates with an older schema must accept them.
  additionalProperties: true,
};

/** Joins the lines of a comment, apart from those that begin an item of a list. */
const unwrapped = (key: string, value: unknown): unknown =>
  key === 'description' && typeof value === 'string' ? value.replaceAll(/\s*\n(?!- ) */g, ' ') : value;

/** Like the schema of scenarios, it is one line, because indentation would be two fifths of its size. */
export function outputSchemaText(): string {
  const program = createProgram(CONFIG);
  const parser = createParser(program, CONFIG, (chain) => {
    chain.addNodeParser(new ComputedTypes(program.getTypeChecker(), chain as typeof chain & NodeParser));
  });
  const generator = new SchemaGenerator(program, parser, createFormatter(CONFIG), CONFIG);
  return `${JSON.stringify(generator.createSchema(CONFIG.type), unwrapped)}\n`;
}
