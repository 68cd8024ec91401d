import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { Selectors } from '../../../../scenarios/fuzz/added-faults/selectors.ts';
import { stepName } from '../../../../scenarios/fuzz/added-faults/steps.ts';
import { matchesFields } from '../../../../sim/model/trace/event-fields.ts';
import type { TraceEvent } from '../../../../sim/model/trace/trace-events.ts';

const create = (path: string, flags = 0): TraceEvent => ({
  type: 'invoked',
  op: 1,
  body: { op: 'create2', path, flags, data: null, acl: [] },
});

it.each<[string, TraceEvent]>([
  ['create /app/config', create('/app/config')],
  ['create /lock/*', create('/lock/n-', 3)],
  ['create /jobs/*/owner', create('/jobs/job-17/owner')],
  ['create /members/*', create('/members/host-alice')],
  ['entering `billing`', { type: 'entered', section: 'billing', overlapMs: 0 }],
  ['entering a section', { type: 'entered', section: 'job 17', overlapMs: 0 }],
  ['the call of Mailer.send', { type: 'fakeCalling', method: 'Mailer.send', args: '17' }],
])('the step "%s" leaves out what may differ with another seed', (name, event) => {
  expect(stepName(defined(new Selectors(['alice']).of(event), 'a step'))).toBe(name);
});

it('many names below one znode give few steps', () => {
  const selectors = new Selectors([]);
  const paths = 'abcdefghij'.split('').map((name) => selectors.of(create(`/jobs/${name}`))?.fields.path);
  expect(new Set(paths).size).toBe(6);
});

it('a selector finds the request that it was made from, whatever its path is', async () => {
  const paths = fc.string({ unit: fc.constantFrom('/', 'a', '1', '*', '-', 'ä') });
  const finds = fc.property(paths, fc.nat(3), (path, flags) => {
    const event = create(path, flags);
    return matchesFields(event, defined(new Selectors(['a']).of(event), 'a step').fields);
  });
  await fc.assert(finds, { seed: 1, numRuns: 500 });
});
