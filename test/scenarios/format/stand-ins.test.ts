import { describe, expect, it } from 'vitest';
import { permits, Perms } from '../../../protocol/auth/acl.ts';
import { generateDigest, standInFor } from '../../../protocol/auth/digest-authentication-provider.ts';
import { writeScenario } from '../../../scenarios/format/scenario.ts';
import { CREDENTIALS } from '../../../scenarios/fuzz/generator/operations.ts';
import * as checkers from '../../../sim/judge/checkers/state/model/acl-rules.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { planOf } from '../../support/scenarios/scenario-text.ts';

/** The client `ann` logs in with `steps`, and then reads a znode that only `owner` may read. */
const scenario = (owner: string, steps: string, answer = 'ok'): string => `ensemble: { servers: 1 }
clients:
  ann:
    does: [${steps}, { at: 2s, create: /a, acl: ['digest:${generateDigest(owner)}:r'] }, { at: 3s, get: /a }]
  ben: { does: [{ at: 1s, auth: '${owner}' }] }
duration: 4s
expect: [{ answers: ${answer}, to: get }]
`;
const login = (credentials: string): string => `{ at: 1s, auth: '${credentials}' }`;

describe('stand-ins for passwords', () => {
  it.each([
    ['the right password', 'ann:hunter', login('ann:hunter'), 'ok'],
    ['a wrong password', 'ann:hunter', login('ann:hunted'), 'NOAUTH'],
    ["another user's password", 'ben:hunter', login('ann:hunter'), 'NOAUTH'],
    ['a password with colons', 'ann:a:hunter', login('ann:a:hunter'), 'ok'],
    ['credentials with {client}', 'ann:hunter-ann', login('{client}:hunter-{client}'), 'ok'],
    [
      'a password with {n}',
      'ann:hunter2',
      "{ every: 300ms, from: 1s, times: 2, auth: 'ann:hunter{n}' }",
      'ok',
    ],
    ['a user with {n}', 'u2:hunter', "{ every: 300ms, from: 1s, times: 2, auth: 'u{n}:hunter' }", 'ok'],
    [
      'too few repetitions',
      'ann:hunter3',
      "{ every: 300ms, from: 1s, times: 2, auth: 'ann:hunter{n}' }",
      'NOAUTH',
    ],
  ])('keep the answer to %s, and survive saving', (_, owner, steps, answer) => {
    const plan = planOf(scenario(owner, steps, answer));
    const saved = writeScenario(plan);
    const { verdict, fingerprint } = runSimulation(plan, '1');
    expect(verdict).toBe('kept');
    expect(saved).not.toContain('hunte');
    expect(runSimulation(planOf(saved), '1').fingerprint).toBe(fingerprint);
  });

  it('differ for two passwords with the same 16 bits', () => {
    const pair = ['ann:hunter82', 'ann:hunter281'];
    expect(new Set(pair.map((one) => standInFor(generateDigest(one)))).size).toBe(1);
    const [right = '', wrong = ''] = pair;
    const plan = planOf(scenario(right, login(wrong), 'NOAUTH'));
    expect(runSimulation(plan, '1').verdict).toBe('kept');
  });

  it.each(CREDENTIALS)("don't replace the fuzzer's %s, so its saved plans keep their runs", (credentials) => {
    expect(writeScenario(planOf(scenario(credentials, login(credentials))))).not.toContain('stand-in');
  });

  it.each([
    ['servers', permits],
    ['checkers', checkers.permits],
  ])('match the real password that client code sends, for %s', (_, isPermitted) => {
    const real = generateDigest('ann:hunter');
    const standIn = generateDigest(standInFor(real));
    const mayRead = (id: string, owner: string): boolean =>
      isPermitted([{ scheme: 'digest', id: owner, perms: Perms.READ }], Perms.READ, [
        { scheme: 'digest', id },
      ]);
    expect([mayRead(real, standIn), mayRead(standIn, real)]).toEqual([true, true]);
    expect(mayRead(generateDigest('ann:hunted'), standIn)).toBe(false);
  });
});
