import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { causeClause } from '../../../../sim/model/catalogues/cause-clause.ts';
import { CAUSES } from '../../../../sim/model/catalogues/causes.ts';
import { HARMS } from '../../../../sim/model/catalogues/harm.ts';
import { PROCEDURES } from '../../../../sim/model/catalogues/procedures.ts';
import { REMEDIES } from '../../../../sim/model/catalogues/remedies.ts';
import { code, table, withTables } from '../../../support/manual/readme-table.ts';

const PAGE = 'reports/manual/causes.md';
const UPDATE = 'npx vitest run test/sim/model/catalogues/causes.test.ts -u';

const CAUSES_BY_HARM = Object.entries(HARMS).flatMap(([harm, words]) => {
  const rows = Object.entries(CAUSES)
    .filter(([, cause]) => cause.harm === harm)
    .map(([id, { meaning, helps }]) => [code(id), meaning, helps.map(code).join(', ')]);
  return rows.length === 0
    ? []
    : [`### At worst: ${words}\n\n${table(['cause', 'meaning', 'what may help'], rows)}\n`];
});

const REMEDY_ROWS = Object.entries(REMEDIES).map(([id, { action, procedure }]) => {
  const steps = procedure === undefined ? undefined : '**Follow [its procedure](#procedures).**';
  return [code(id), [`${action}.`, steps].filter((sentence) => sentence !== undefined).join(' ')];
});

const PROCEDURE_ROWS = Object.entries(PROCEDURES).flatMap(([procedure, steps]) => {
  const remedies = Object.entries(REMEDIES).filter(([, remedy]) => remedy.procedure === procedure);
  return remedies.length === 0
    ? []
    : [[remedies.map(([id]) => code(id)).join(', '), steps.replaceAll('*', '\\*')]];
});

describe('the catalogues of causes and remedies', () => {
  it(`stand in the manual (otherwise run: ${UPDATE})`, async () => {
    const expected = await withTables(PAGE, [
      { name: 'causes', update: UPDATE, rows: CAUSES_BY_HARM },
      { name: 'remedies', update: UPDATE, rows: [table(['remedy', 'what to do'], REMEDY_ROWS)] },
      { name: 'procedures', update: UPDATE, rows: [table(['remedies', 'steps'], PROCEDURE_ROWS)] },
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
});
