import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { PROFILE } from '../../../../scenarios/fuzz/generator/profiles.ts';
import {
  batchIn,
  batchJob,
  queueName,
  outcomesIn,
  resultMessage,
  type Batch,
} from '../../../../scenarios/fuzz/queue/messages.ts';
import { outcomeOf } from '../../../support/scenarios/campaigns.ts';

const BATCH: Batch = {
  draws: { profile: PROFILE.disk, strategy: 'random', seed: '7', release: '3.4.13' },
  indexes: [3, 5],
  limits: { timeoutMs: 60_000, heapMb: 1024 },
};
const BROKEN = {
  kind: 'broken',
  broken: [{ promise: 'atomicity', evidence: ['half of it'], rule: 'half', shape: 'half' }],
} as const;
const OUTCOMES = [
  outcomeOf(3, { ...BROKEN, coverage: { 'create during the TRUNC': 2 } }),
  outcomeOf(5, { kind: 'hung', error: 'stopped' }),
];

describe('a job', () => {
  const { id, data } = batchJob('campaign-1', BATCH);

  it('brings its batch to the worker, with the weights of the profile in their order', () => {
    expect(JSON.stringify(batchIn(id, data))).toBe(JSON.stringify(BATCH));
  });

  it('is refused if any character of it has changed', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: data.length - 1 }), fc.string({ maxLength: 2 }), (at, other) => {
        fc.pre(other !== data[at]);
        return batchIn(id, data.slice(0, at) + other + data.slice(at + 1)) === undefined;
      }),
    );
  });

  it.each([
    { indexes: [-1] },
    { indexes: Array.from({ length: 1001 }, () => 0) },
    { limits: { timeoutMs: 1, heapMb: 0 } },
  ])('is refused with numbers that no campaign sends (%#)', (changed) => {
    const job = batchJob('campaign-1', { ...BATCH, ...changed });
    expect(batchIn(job.id, job.data)).toBeUndefined();
  });
});

describe('the queue of a campaign on real servers', () => {
  const servers = { zookeeper: '3.9.4', jars: 'a', jdk: '25' };
  const queueOf = (changed: object): string =>
    queueName(JUDGE.codeOf({ ...BATCH.draws, real: { paths: ['here'], servers, ...changed } }));

  it('does not depend on where the jars are', () => {
    expect(queueOf({ paths: ['there'] })).toBe(queueOf({}));
  });

  it('is another one for other jars, another JDK, other properties, another baseline and the simulator', () => {
    const others = [{ jars: 'b' }, { jdk: '26' }, { properties: ['a=b'] }].map((one) => ({
      servers: { ...servers, ...one },
    }));
    const names = [queueName(), ...[{}, ...others, ...others.map((baseline) => ({ baseline }))].map(queueOf)];
    expect(new Set(names).size).toBe(names.length);
  });
});

describe('a result', () => {
  it('brings the outcomes to the campaign', () => {
    expect(outcomesIn(resultMessage(OUTCOMES), BATCH, JUDGE)).toEqual(OUTCOMES);
  });

  it.each<[string, object | undefined]>([
    ['a missing run', undefined],
    ['another run', { index: 4 }],
    ['another seed', { seed: '8/5' }],
    ['a count that is text', { events: '100' }],
    ['an unknown situation', { coverage: { nothing: 1 } }],
    ['a failure without a promise', { kind: 'broken' }],
    ['a path as a promise', { kind: 'broken', broken: [{ promise: '../x', evidence: [], shape: 'x' }] }],
    ['a failure without a shape', { kind: 'broken', broken: [{ promise: 'x', evidence: [] }] }],
  ])('is refused with %s', (_, changed) => {
    const outcomes = [OUTCOMES[0], ...(changed === undefined ? [] : [{ ...OUTCOMES[1], ...changed }])];
    expect(outcomesIn(JSON.stringify(outcomes), BATCH, JUDGE)).toBeUndefined();
  });

  it('is refused if it is anything else', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(fc.json(), fc.jsonValue()),
        (other) => outcomesIn(other, BATCH, JUDGE) === undefined,
      ),
    );
  });
});
