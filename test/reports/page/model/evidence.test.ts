import { describe, expect, it } from 'vitest';
import { differentSteps, evidenceOf, type EvidenceStep } from '../../../../reports/page/model/evidence.ts';
import { recordedRun, request } from '../../../support/reports/recorded-run.ts';

describe('the evidence of a broken promise', () => {
  const run = recordedRun(request('ZOOKEEPER-2845', { release: 'ZOOKEEPER-2845' }));
  const [first] = evidenceOf(run);

  it('contains its decisive events, numbered, as sentences', () => {
    expect(first?.promise?.name).toBe('committed-logs-agree');
    expect(first?.steps.map(({ number }) => number)).toEqual(first?.steps.map((_, index) => index + 1));
    expect(first?.steps.map(({ who, text }) => `${who ?? ''} ${text}`.trim())).toMatchInlineSnapshot(`
      [
        "zk2 becomes a follower",
        "zk3 leads epoch 1, because a quorum has acknowledged its history: zk3 and zk2",
        "Fault: zk3 was cut off from everybody",
        "zk2 leads epoch 2, because a quorum has acknowledged its history: zk1 and zk2",
        "Fault: zk3 crashed, and restarted 100ms later",
        "zk3 crashes",
        "zk3 reads its log up to 0x200000001, with acceptedEpoch 2 and currentEpoch 2",
        "zk3 notices that its tree differs from the leader's after 0x200000002",
        "zk3 applies 0x200000002 create2 /new",
        "zk3 has its log on the disk up to 0x200000002",
        "zk3 writes currentEpoch 2 to its disk",
        "zk3 serves clients in epoch 2",
      ]
    `);
  });

  it('ends at the moment at which the promise was broken', () => {
    expect(first?.steps.at(-1)?.at).toBe((first?.promise?.atMs ?? 0) * 1000);
  });
});

it('a run that keeps its promises has no evidence', () => {
  expect(evidenceOf(recordedRun(request('ZOOKEEPER-2845')))).toEqual([]);
});

it('two runs differ in the steps that read differently', () => {
  const step = (number: number, text: string): EvidenceStep => ({
    number,
    at: number,
    party: 1,
    who: 'zk1',
    text,
  });
  const [own, others] = differentSteps(
    [step(1, 'crashes'), step(2, 'votes for itself')],
    [step(1, 'votes for itself'), step(2, 'is elected')],
  );
  expect(own).toEqual([step(1, 'crashes')]);
  expect(others).toEqual([{ ...step(2, 'is elected'), number: 1 }]);
});
