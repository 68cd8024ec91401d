import { defined } from '../assert.ts';
import { OPERATIONS, type OpName } from '../client-packets.ts';
import type { Member } from '../union-member.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import { constant, lengthOf, type Codec } from './codec.ts';
import { record, type FieldCodecs } from './record.ts';
import { WireError } from './wire-error.ts';

export type OpCodeName = OpName | 'sasl' | 'error';

/** ZooDefs.OpCode. Requests, txns and the results of a multi have these types. */
export const OpCode = {
  ...Object.fromEntries(Object.entries(OPERATIONS).map(([name, { code }]) => [name, code])),
  sasl: 102,
  error: -1,
} as Readonly<Record<OpCodeName, number>>;

/** The records of a union. An opcode, which is not a part of the record, says which one follows. */
export class RecordsByOpCode<Union extends Readonly<Record<Key, OpCodeName>>, Key extends 'op' | 'type'> {
  readonly #key: Key;
  readonly #byName = new Map<OpCodeName, Codec<Union>>();
  readonly #byCode = new Map<number, Codec<Union>>();

  constructor(key: Key, members: { readonly [Name in Union[Key]]: FieldCodecs<Member<Union, Key, Name>> }) {
    this.#key = key;
    for (const name of Object.keys(members) as Union[Key][]) {
      const codec = record({ [key]: constant(name), ...members[name] } as unknown as FieldCodecs<Union>);
      this.#byName.set(name, codec);
      this.#byCode.set(OpCode[name], codec);
    }
  }

  has(code: number): boolean {
    return this.#byCode.has(code);
  }

  codeOf(value: Union): number {
    return OpCode[value[this.#key]];
  }

  read(code: number, from: JuteReader): Union {
    const codec = this.#byCode.get(code);
    if (codec === undefined) throw new WireError(`unexpected opcode ${code}`);
    return codec.read(from);
  }

  write(to: JuteWriter, value: Union): void {
    this.#codecOf(value).write(to, value);
  }

  lengthOf(value: Union): number {
    return lengthOf(this.#codecOf(value), value);
  }

  #codecOf(value: Union): Codec<Union> {
    return defined(this.#byName.get(value[this.#key]), 'an opcode');
  }
}
