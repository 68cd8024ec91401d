import { expect, it } from 'vitest';
import { findingLines } from '../../../../reports/text/findings/findings-text.ts';
import { UNWRAPPED } from '../../../../reports/text/explanations/znode-history-text.ts';

const FRAME = 'app.Mailer.send(Mailer.java:27)';

it.for([
  ['lock.ts:31:15', 'lock.ts:22:3', 'line 22'],
  ['lock.ts:31:15', 'src/other.ts:22:3', 'other.ts:22:3'],
  ['Lock.java:31', 'Lock.java:22', 'line 22'],
  [FRAME, FRAME, 'line 27'],
  [FRAME, 'Billing.java:49', 'Billing.java:49'],
  ['app.Mailer.send(Unknown Source)', 'app.Mailer.send(Unknown Source)', 'app.Mailer.send(Unknown Source)'],
  ['Lock.java', 'Lock.java:22', 'Lock.java:22'],
] as const)('a finding at %s shows a link at %s as "%s"', ([own, place, shown]) => {
  const link = {
    atMs: 1000,
    text: 'It happened.',
    place,
    proof: { event: 'invoked', atMs: 1000, index: 0 },
  } as const;
  const finding = { kind: 'failed', subject: '', what: '', place: own, links: [link] } as const;
  expect(findingLines(finding, UNWRAPPED).at(-1)?.split('It happened.')[1]?.trim()).toBe(shown);
});
