import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { causeClause } from '../../../sim/catalogues/cause-clause.ts';
import { CAUSES } from '../../../sim/catalogues/causes.ts';
import { HARMS } from '../../../sim/catalogues/harm.ts';
import { REMEDIES, remedyAction, remedyAdvice, type RemedyId } from '../../../sim/catalogues/remedies.ts';
import { code, table, withTables } from '../../support/manual/readme-table.ts';

const PAGE = 'reports/manual/causes.md';
const UPDATE = 'npx vitest run test/sim/catalogues/causes.test.ts -u';

describe('the catalogues of causes and remedies', () => {
  it(`stand in the manual (otherwise run: ${UPDATE})`, async () => {
    const causes = Object.entries(CAUSES).map(([id, { meaning, harm, helps }]) => [
      code(id),
      meaning,
      HARMS[harm],
      helps.map(code).join(', '),
    ]);
    const remedies = Object.entries(REMEDIES).map(([id, { price = '' }]) => [
      code(id),
      `${remedyAdvice(id as RemedyId).replaceAll('*', '\\*')} ${price}`,
    ]);
    const expected = await withTables(PAGE, [
      {
        name: 'causes',
        update: UPDATE,
        rows: [table(['cause', 'meaning', 'harm', 'what may help'], causes)],
      },
      { name: 'remedies', update: UPDATE, rows: [table(['remedy', 'what to do'], remedies)] },
    ]);
    await expect(expected).toMatchFileSnapshot(join(process.cwd(), PAGE));
  });

  it.each([
    [['zk3'], undefined, 'zk3 (the leader) was cut off from the others'],
    [['zk1', 'alice'], ['zk3'], 'zk1 and alice were cut off from zk3 (the leader)'],
    [['a', 'b', 'c', 'd', 'e'], ['zk1'], 'a, b, c and 2 more were cut off from zk1'],
  ])('give a clause about %j and %j', (who, others, clause) => {
    expect(causeClause({ id: 'partition', who, others, leader: 'zk3' })).toBe(clause);
  });

  it('give a remedy with the value in use', () => {
    expect(remedyAction({ id: 'raiseInitLimit', from: 10, to: 20 })).toBe(
      'Raise initLimit from 10 to 20 ticks',
    );
  });
});
