import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sameAcl } from '../../../../../../sim/judge/checkers/state/model/compare.ts';
import * as servers from '../../../../../../protocol/auth/acl.ts';
import { generateDigest } from '../../../../../../protocol/auth/digest-authentication-provider.ts';
import type { Id } from '../../../../../../protocol/database/txn.ts';
import {
  permits,
  storedAcl,
  withIdentity,
  withoutHashes,
} from '../../../../../../sim/judge/checkers/state/model/acl-rules.ts';
import { bytes } from '../../../../../support/protocol/tree.ts';

const remoteHost = '10.0.0.1';
const superDigest = generateDigest('super:s');
const ADDRESS: readonly Id[] = [{ scheme: 'ip', id: remoteHost }];

const auths = fc.array(
  fc.record({
    scheme: fc.constantFrom('digest', 'ip'),
    auth: fc.constantFrom('alice:a', 'bob:b', 'super:s').map(bytes),
  }),
  { maxLength: 3 },
);
const IDS = {
  world: ['anyone', 'somebody'],
  auth: [''],
  digest: [generateDigest('alice:a'), 'bob:wrong', 'bob', 'bob:', ':b', 'a:b::', 'a::b'],
  ip: [remoteHost, '10.0.0.0/8', '11.0.0.0/8', '10.0.0.0/31', '10.0.0.2/31', '0.0.0.0/0', '::/0', 'host'],
  super: [''],
};
const ids = fc.constantFrom(
  ...Object.entries(IDS).flatMap(([scheme, all]) => all.map((id) => ({ scheme, id }))),
);
const acls = fc.array(
  fc.tuple(fc.constantFrom(1, 6, 31), ids).map(([perms, id]) => ({ perms, ...id })),
  { maxLength: 3 },
);

describe("the checkers' own rules for ACLs", () => {
  it('agree with those of the servers', async () => {
    await fc.assert(
      fc.property(auths, acls, fc.constantFrom(1, 2, 17), (requests, acl, perms) => {
        const own = requests.reduce((known, request) => withIdentity(known, request, superDigest), ADDRESS);
        const theirs = requests.reduce(
          (known, { scheme, auth }) =>
            servers.union(known, servers.authenticate(scheme, auth, { remoteHost, superDigest }) ?? []),
          ADDRESS,
        );
        expect([own, permits(acl, perms, own), storedAcl(acl, own), withoutHashes(acl)]).toEqual([
          theirs,
          servers.permits(acl, perms, theirs),
          servers.fixupAcl(acl, theirs),
          servers.withoutDigests(acl),
        ]);
      }),
      { numRuns: 300 },
    );
  });
});

describe('two ACLs', () => {
  const of = (...users: readonly string[]) => users.map((id) => ({ perms: 1, scheme: 'digest', id }));

  it.each([
    [of('ann', 'ben'), of('ben', 'ann'), true],
    [of('ann', 'ann'), of('ann', 'ben'), false],
    [of('ann', 'ben'), of('ann', 'ann'), false],
    [of('ann'), of('ann', 'ann'), false],
  ])('are the same if they have the same entries in any order: %j and %j', (one, other, isSame) => {
    expect(sameAcl(one, other)).toBe(isSame);
  });
});
