/**
 * `node test/addons/java/zabsim/random-requests.ts COUNT SEED`: prints random writes, one a line, as hexadecimal
 * digits of what follows the xid. Many fail.
 */
import * as fc from 'fast-check';
import type { MultiOp, RequestBody } from '../../../../protocol/client-packets.ts';
import type { Acl } from '../../../../protocol/database/txn.ts';
import { JuteWriter } from '../../../../protocol/wire/jute-writer.ts';
import { request } from '../../../../protocol/wire/requests.ts';

const path = fc.constantFrom(
  ...['/a', '/b', '/a/x', '/b/x', '/a/x/z', '/c/d', '/é'],
  ...['', 'a', '/a/', '//a', '/a/../b', '/zookeeper', '/zookeeper/config'],
);
const data = fc.option(fc.uint8Array({ maxLength: 40 }));
const version = fc.constantFrom(-1, -1, -1, 0, 1, 2);
const everybody = (perms: number): Acl => ({ perms, scheme: 'world', id: 'anyone' });
const acl = fc.constantFrom<readonly Acl[]>(
  [everybody(31)],
  [everybody(31)],
  [everybody(27)],
  [everybody(31), everybody(1)],
  [],
  [{ perms: 31, scheme: 'auth', id: '' }],
  [{ perms: 31, scheme: 'ip', id: '127.0.0.1' }],
  [{ perms: 31, scheme: 'unknown', id: 'x' }],
);

const node = { path, data, acl };
const create = fc.record({ op: fc.constant('create' as const), ...node, flags: fc.nat(3) });
const operation: fc.Arbitrary<MultiOp> = fc.oneof(
  create,
  fc.record({ op: fc.constant('createContainer' as const), ...node, flags: fc.constant(4) }),
  fc.record({
    op: fc.constant('createTTL' as const),
    ...node,
    flags: fc.constantFrom(5, 6),
    ttl: fc.integer({ min: 10 ** 7, max: 10 ** 9 }),
  }),
  fc.record({ op: fc.constant('delete' as const), path, version }),
  fc.record({ op: fc.constant('setData' as const), path, data, version }),
);
const check = fc.record({ op: fc.constant('check' as const), path, version });
const body: fc.Arbitrary<RequestBody> = fc.oneof(
  { weight: 6, arbitrary: operation },
  // 3.8.0 cannot apply a multi with a create2 (ZOOKEEPER-4026).
  { weight: 1, arbitrary: create.map((one) => ({ ...one, op: 'create2' as const })) },
  { weight: 1, arbitrary: fc.record({ op: fc.constant('setACL' as const), path, acl, version }) },
  {
    weight: 3,
    arbitrary: fc.record({
      op: fc.constant('multi' as const),
      ops: fc.array(fc.oneof(operation, check), { maxLength: 4 }),
    }),
  },
);

const [, , count, seed] = process.argv.map(Number);
const to = new JuteWriter();
for (const one of await fc.sample(body, { numRuns: count ?? 1, seed: seed ?? 1 })) {
  request.write(to, one);
  process.stdout.write(`${Buffer.from(to.take()).toString('hex')}\n`);
}
