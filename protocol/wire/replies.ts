/** The bodies of replies. The operation determines their fields. */
import { type MultiResult, OPERATIONS } from '../client-packets.ts';
import { buffer, int, lengthOf, ustring, vector, type Codec } from './codec.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import type { AnyReplyBody, AnyRequest } from './sasl.ts';
import { multiList } from './multi-list.ts';
import { RecordsByOpCode } from './op-codes.ts';
import { record } from './record.ts';
import { aclList, stat } from './shared-records.ts';

type FieldName = keyof AnyReplyBody;

const fieldsOf = (op: AnyRequest['op']): readonly FieldName[] =>
  op === 'sasl' ? ['token'] : OPERATIONS[op].answer;

const results = new RecordsByOpCode<MultiResult, 'type'>('type', {
  create: { path: ustring },
  create2: { path: ustring, stat },
  setData: { stat },
  delete: {},
  check: {},
  getData: { data: buffer, stat },
  getChildren: { children: vector(ustring) },
  error: { err: int },
});

/** In every reply the fields follow each other in this order. */
const FIELDS: { readonly [Name in FieldName]: Codec<Required<AnyReplyBody>[Name]> } = {
  path: ustring,
  data: buffer,
  acl: aclList,
  children: vector(ustring),
  stat,
  results: multiList(results, (result) => (result.type === 'error' ? result.err : 0)),
  ephemerals: vector(ustring),
  totalNumber: int,
  err: int,
  clientInfo: vector(record<{ scheme: string; id: string }>({ scheme: ustring, id: ustring })),
  token: buffer,
};
const FIELDS_IN_ORDER = Object.entries(FIELDS) as [FieldName, Codec<unknown>][];

export function readReplyBody(from: JuteReader, op: AnyRequest['op']): AnyReplyBody | undefined {
  const names = fieldsOf(op);
  if (names.length === 0) return undefined;
  return Object.fromEntries(names.map((name) => [name, FIELDS[name].read(from)]));
}

export function writeReplyBody(to: JuteWriter, body: AnyReplyBody): void {
  for (const [name, codec] of FIELDS_IN_ORDER) {
    const value = body[name];
    if (value !== undefined) codec.write(to, value);
  }
}

export function replyBodyLength(body: AnyReplyBody): number {
  let sum = 0;
  for (const name of Object.keys(body) as FieldName[]) {
    const value = body[name];
    if (value !== undefined) sum += lengthOf(FIELDS[name] as Codec<unknown>, value);
  }
  return sum;
}
