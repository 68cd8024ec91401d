import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { PLAIN } from '../../../reports/text/layout/colours.ts';
import { notesText } from '../../../reports/text/commands/notes-text.ts';
import {
  exceptionsTo,
  NOTES_RELEASE,
  type NotesReport,
  scenarioOf,
  shownBy,
  withExceptions,
} from '../../../scenarios/notes/statements.ts';
import { loadPlanSources } from '../../../scenarios/load/sources.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { lastLine, planOfText, zabsim } from '../../support/reports/small-scenarios.ts';
import { DISK } from '../../../scenarios/io/files.ts';

describe('zabsim notes', () => {
  it.each([
    ['--seed 2', []],
    ['--seed 3 --release repaired', ['hung-candidate', 'failing-candidate', 'left-out']],
  ])('shows the statement of each scenario with %s, except for repaired defects', async (words, repaired) => {
    const { status, stdout, stderr } = await zabsim(`notes --json ${words}`);
    const { statements } = JSON.parse(stdout) as NotesReport;
    const names = withExceptions(statements).map(({ name }) => name);
    expect([status, stderr]).toEqual([0, '']);
    expect(new Set([...names, ...repaired].map((name) => `${name}.yaml`))).toEqual(
      new Set(readdirSync('scenarios/notes').filter((name) => name.endsWith('.yaml'))),
    );
    const refuted = statements.filter(({ simulated }) => simulated.finding === 'refuted');
    expect(refuted.map(({ name }) => name)).toEqual(['lost-answer', 'stale-read', 'child-data']);
  });

  it('shows the exceptions below the statement on the majority', async () => {
    const { stdout } = await zabsim('notes');
    const block = stdout
      .split('\n\n')
      .find((one) => one.includes('More than half of the servers are enough'));
    expect(block?.match(/(?<=^ {2}! Exception, ).+?(?=:)/gm)).toEqual([
      'the defect ZABSIM-49',
      'the defect ZABSIM-50',
      'the defect ZABSIM-51',
      'by design',
    ]);
  });

  it.each(exceptionsTo({ name: 'majority', says: '' }, NOTES_RELEASE).filter(({ defect }) => defect))(
    'blames $defect for $name, which happens with only that defect, and not without it',
    async (exception) => {
      const outcomes = await Array.fromAsync([exception.defect, 'repaired'], async (release) => {
        const { sources } = await loadPlanSources([scenarioOf(exception)], { release, files: DISK });
        return runSimulation(defined(sources[0], 'the scenario').planOf('1').plan, '1', { slices: false })
          .outcome;
      });
      expect(outcomes).toEqual(['held', 'failed']);
    },
  );

  it('fails with a release that has no multi', async () => {
    const { status, stdout } = await zabsim('notes --release 3.3.6');
    expect(status).toBe(1);
    expect(stdout).toContain('? A write takes effect completely');
  });

  it.each([
    ['missed an expectation', '{ event: crashed }'],
    ['did not test one', '{ watch: any, times: 0 }'],
  ])('does not refute a statement if the real run %s', (_, expectation) => {
    const statement = { name: 'a', scenario: 'a.yaml', says: 'Nobody leads.', instead: 'One server leads.' };
    const shownWith = (one: string) =>
      shownBy(
        statement,
        runSimulation(
          planOfText(`{ ensemble: { servers: 3 }, clients: { a: {} }, duration: 3s, expect: [${one}] }`),
          '1',
        ),
      );
    const statements = [
      { ...statement, simulated: shownWith('{ leader: any }'), real: shownWith(expectation) },
    ];
    const text = notesText({ seed: '1', release: '3.4.13', realRelease: '3.4.13', statements }, String, {
      columns: 200,
      palette: PLAIN,
    });
    expect(text).toMatch(/simulator: refuted +real servers: not shown/);
    expect(text).not.toContain(statement.instead);
    expect(lastLine(text)).toMatch(/^✘ .* 0 refuted. Not shown: 1.$/);
  });
});
