/** The kinds of request that must meet every phase: each operation, and each kind of znode and watch that one makes. */
import type { RequestBody } from '../../../protocol/client-packets.ts';
import { definitionOf, OPERATION_KINDS } from '../../../sim/model/catalogues/operations.ts';
import type { OperationPlan } from '../../../sim/model/plan/client-plan.ts';
import { create } from './clients.ts';
import { drawOperation } from './operations.ts';
import { drawLastOperation } from './refusals.ts';
import type { Values } from './values.ts';

export interface RequestKind {
  /** As reports call it. */
  readonly name: string;
  readonly is: (body: RequestBody) => boolean;
  readonly draw: (values: Values) => OperationPlan;
}

const OPERATIONS = OPERATION_KINDS.filter((kind) => !definitionOf(kind).isPart).map((kind): RequestKind => {
  const { word, requests } = definitionOf(kind);
  return {
    name: word,
    is: ({ op }) => requests.includes(op),
    draw: (values) => (kind === 'close' ? drawLastOperation(values.random) : drawOperation(kind, values)),
  };
});

/** `flags`: the values of CreateMode that make such a znode. */
const znode = (name: string, flags: readonly number[], mode: (values: Values) => object): RequestKind => ({
  name: `create of ${name}`,
  is: (body) => 'flags' in body && flags.includes(body.flags),
  draw: (values) => ({ ...create(values.path()), ...mode(values) }),
});

const watch = (name: string, op: 'getData' | 'exists' | 'getChildren'): RequestKind => ({
  name: `new ${name} watch`,
  is: (body) => 'watch' in body && body.watch && definitionOf(op).requests.includes(body.op),
  draw: (values) => ({ op, path: values.path(), watch: true }),
});

const lastingWatch = (name: string, recursive: boolean): RequestKind => ({
  name: `new ${name} watch`,
  is: (body) => body.op === 'addWatch' && body.mode === Number(recursive),
  draw: (values) => ({ op: 'addWatch', path: values.path(), recursive }),
});

export const REQUEST_KINDS: readonly RequestKind[] = [
  ...OPERATIONS.filter(({ name }) => name !== 'addWatch'),
  znode('an ephemeral znode', [1, 3], () => ({ ephemeral: true })),
  znode('a sequential znode', [2, 3, 6], () => ({ sequential: true })),
  znode('a container', [4], () => ({ container: true })),
  znode('a znode with a TTL', [5, 6], (values) => ({ ttlMs: values.ttlMs() })),
  watch('data', 'getData'),
  watch('existence', 'exists'),
  watch('child', 'getChildren'),
  lastingWatch('persistent', false),
  lastingWatch('recursive', true),
];
