import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { currentShape, shapeOfStoredEvidence } from '../../../sim/evidence/stored-shapes.ts';
import { ALL_RULES, STORED_EVIDENCE } from '../../support/sim/planted/rules.ts';

const LOST = 'nothing-committed-lost/lost-in-synchronization';
const EARLY_ACK = 'legal-packets/unhandled-packet(leader, reason=ACK of # from #, and not of NEWLEADER)';

/** The values of all fields with this name, at any depth of a journal or a report. */
function fieldsIn(file: string, name: string): readonly unknown[] {
  const found: unknown[] = [];
  for (const line of readFileSync(`test/testdata/version-1/${file}`, 'utf8').trim().split('\n'))
    JSON.parse(line, (key, value: unknown) => {
      if (key === name) found.push(value);
      return value;
    });
  return found;
}

describe('a failure that Zabsim 0.1.0 has stored', () => {
  it.each([
    ['finished.jsonl', 'nothing-committed-lost', LOST],
    ['457be05/campaign.jsonl', 'nothing-committed-lost', LOST],
    ['457be05/report.json', 'nothing-committed-lost', LOST],
    ['9105d272/campaign.jsonl', 'legal-packets', EARLY_ACK],
    ['9105d272/report.json', 'legal-packets', EARLY_ACK],
  ])('has the shape of this version, from its shape and from its evidence: %s', (file, promise, shape) => {
    const shapes = fieldsIn(file, 'shape') as readonly string[];
    const evidence = fieldsIn(file, 'evidence') as readonly string[][];
    expect(new Set(shapes.map(currentShape))).toEqual(new Set([shape]));
    expect(new Set(evidence.map((lines) => shapeOfStoredEvidence(promise, lines)))).toEqual(new Set([shape]));
  });

  it('has the shape that its rule gives, for each kind of evidence', () => {
    const translated = STORED_EVIDENCE.map(({ promise, evidence }) =>
      shapeOfStoredEvidence(promise, evidence),
    );
    expect(translated).toEqual(STORED_EVIDENCE.map(({ shape }) => shape));
  });

  it('is translated only into rules that exist, or that no checker uses any more', () => {
    const known = new Set(ALL_RULES.map(({ id }) => id));
    const named = STORED_EVIDENCE.flatMap(
      ({ shape }) => shape.match(/(?<=^[a-z-]+\/|difference=)[a-z-]+/g) ?? [],
    );
    expect(named.filter((id) => !known.has(id))).toEqual(['late-recovery', 'late-vote']);
  });

  it('keeps its shape if no rule is known for it', () => {
    expect(currentShape('watches | it was so')).toBe('watches | it was so');
    expect(currentShape('my check | it was so')).toBe('my check | it was so');
    expect(currentShape('')).toBe('');
  });
});

describe('a shape of this version', () => {
  it('stays as it is', () => {
    const shapes = STORED_EVIDENCE.map(({ shape }) => shape);
    expect(shapes.map(currentShape)).toEqual(shapes);
  });
});

describe('the shape of stored evidence', () => {
  it.each([
    ['times and zxids', 'committed 0x300000001 at 4.500 ms', 'committed 0x1ffffffff at 17000.123 ms'],
    [
      'servers',
      'server 1 (zk1) did, server 3 (zk3) did not',
      'server 12 (a.b-c) did, server 1 (zk1) did not',
    ],
    [
      'clients',
      "client alice's operation 3 (sync /a) was late",
      "client b_2's operation 40 (exists /) was late",
    ],
    ['sessions', 'session 0x100090c00330000 had been closed', 'session 0x3000e1fd3ce0000 had been closed'],
    ['paths', 'it creates /a/b-0000000001, which exists', 'it creates /x, which exists'],
    ['digests', 'had faf7db7f after the same txn', 'had abcdefabc after the same txn'],
    ['how many voters there are', 'none of {1, 2, 3}; ends at 1: 0x1, 2: 0x2', 'none of {4}; ends at 4: 0x7'],
    [
      'the states of the servers',
      'the servers at the end: 1 DOWN, 2 LOOKING for 2 at 0x0',
      'the servers at the end: 1 LOOKING for 3 at 0x5, 2 FOLLOWING in DISCOVERY at 0x0',
    ],
  ])('does not depend on %s', (_what, one, other) => {
    expect(shapeOfStoredEvidence('liveness', [one])).toBe(shapeOfStoredEvidence('liveness', [other]));
  });

  it.each([
    [
      'the promise',
      shapeOfStoredEvidence('atomicity', ['it was so']),
      shapeOfStoredEvidence('watches', ['it was so']),
    ],
    [
      'an error',
      shapeOfStoredEvidence('watches', ['told NONODE']),
      shapeOfStoredEvidence('watches', ['told NODEEXISTS']),
    ],
    [
      'whether two lines are about the same server',
      shapeOfStoredEvidence('watches', ['server 1 (zk1) lost it', 'server 1 (zk1) had it']),
      shapeOfStoredEvidence('watches', ['server 1 (zk1) lost it', 'server 2 (zk2) had it']),
    ],
    [
      'whether there was a leader',
      shapeOfStoredEvidence('liveness', ['the servers at the end: 1 LOOKING for 2 at 0x0']),
      shapeOfStoredEvidence('liveness', ['the servers at the end: 1 LEADING in BROADCAST at 0x0']),
    ],
  ])('depends on %s', (_what, one, other) => {
    expect(one).not.toBe(other);
  });
});
