import { expect, it } from 'vitest';
import { zabsim } from '../../../support/reports/small-scenarios.ts';

const UNTESTED = 'No write was acknowledged, so the loss of writes was not tested.';
const doing = (step: string): string => `clients: { app: { does: [{ at: 3s, ${step} }] } }`;
const NO_CLIENT = 'expect: [{ leader: any }]';
const FAILING_WRITE = `${doing('delete: /none')}\nexpect: [{ answers: NONODE, to: delete }]`;

async function reportOf(clients: string, seeds: string): Promise<string> {
  const disk = { 'mine.yaml': `ensemble: { servers: 3 }\nduration: 5s\n${clients}` };
  const { status, stdout } = await zabsim(`run mine.yaml ${seeds}`, { disk });
  expect(status).toBe(0);
  return stdout.replaceAll(/\s+/g, ' ');
}

it.each([
  ['no client', NO_CLIENT, 'No promise was broken.'],
  ['a reader', doing('get: /'), 'No client got a wrong answer.'],
  ['a write that fails', FAILING_WRITE, `No promise was broken. ${UNTESTED}`],
  ['a write', doing('create: /a'), 'No lost writes or wrong answers.'],
])('a run with %s claims only what it has tested', async (_title, clients, claim) => {
  expect(await reportOf(clients, '--seed 1')).toMatch(new RegExp(`(✔|met\\.) ${claim} Story`));
});

it.each([
  ['no client', NO_CLIENT, ' 6 promises kept, 1 not tested.'],
  ['a reader', doing('get: /'), ' 9 promises kept, 3 not tested.'],
  ['a write', doing('create: /a'), ' 12 promises kept, 3 not tested.'],
])(
  'a run with %s counts no promise about clients or writes that it lacks',
  async (_title, clients, count) => {
    expect(await reportOf(clients, '--seed 1')).toContain(count);
  },
);

it('many seeds without a write do not claim that none was lost', async () => {
  expect(await reportOf(FAILING_WRITE, '--seeds 1..2')).toContain(UNTESTED);
});
