import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../../../../reports/text/layout/colours.ts';
import { roundsReporter } from '../../../../../reports/addons/java/text/rounds-text.ts';
import { RunsTally } from '../../../../../reports/text/run/runs-result.ts';
import { compare } from '../../../../../scenarios/addons/java/servers/comparison.ts';
import { observeAtOnce } from '../../../../../scenarios/addons/java/servers/observation.ts';
import { recordOf } from '../../../../support/reports/report-runs.ts';
import { planOfText } from '../../../../support/reports/small-scenarios.ts';
import { roundsOf } from '../observations.ts';
import { reportedRound } from '../../../../../reports/addons/java/reported-round.ts';

/** A simulated release stands in for the real servers. */
function compared(client: string, release: string, more = '') {
  const plan = planOfText(
    `ensemble: { servers: 3 }\nclients: { alice: { ${client} } }\nduration: 6s\n${more}`,
  );
  const real = observeAtOnce({ ...plan, release }, '1');
  const { agrees, differences } = compare(plan, real, [observeAtOnce(plan, '2')]);
  return { agrees, plan, real, differences: differences.filter(({ kind }) => kind === 'answer') };
}

const MULTI = 'does: [{ at: 5s, multi: [{ create: /a }] }]';

describe('the answers of a round', () => {
  it.each(['ZOOKEEPER-4026', '3.4.14'])('differ if a result lacks its Stat, as in %s', (release) => {
    const subject = 'request 1 of alice, multi (create /a), result 1 type';
    expect(compared(MULTI, release)).toMatchObject({
      agrees: false,
      differences: [{ subject, real: 'create', simulated: ['create2'] }],
    });
  });

  it('are not called right if one differs', () => {
    const { plan, real, ...comparison } = compared(
      'does: [{ at: 4s, addWatch: /a }, { at: 5s, removeWatches: /a, type: persistent }]',
      'ZOOKEEPER-4472',
    );
    let text = '';
    const rounds = roundsReporter((piece) => (text += piece), { columns: 160, palette: PLAIN });
    const reporter = new RunsTally((tell) => tell(rounds));
    for (const round of roundsOf([real], [real]))
      reporter.onRun({
        ...recordOf([], plan, real.result),
        real: reportedRound({ ...round, ...comparison }, { command: '' }),
      });
    reporter.endScenario({ untested: [] });
    expect(text).toMatch(/^! Caution: Real servers and the simulator differ in an answer/);
    expect(text).not.toContain('wrong answer');
  });

  it('differ if a watch event is missing', () => {
    const steps =
      '{ at: 3s, addWatch: /a }, { at: 3500ms, exists: /a, watch: true }, { at: 4s, create: /a }, { at: 5s, set: /a }';
    expect(compared(`does: [${steps}]`, 'ZOOKEEPER-4466').differences).toMatchObject([
      { real: 'none', simulated: ['NodeDataChanged /a'] },
    ]);
  });

  it('do not differ because another client has won a race', () => {
    expect(
      compared('count: 5, does: [{ every: 100ms, from: 4s, create: /n-, sequential: true }]', 'repaired')
        .differences,
    ).toEqual([]);
  });

  it('are not compared after a fault', () => {
    expect(
      compared(MULTI, 'ZOOKEEPER-4026', 'timeline: [{ at: 4s, pause: leader, for: 1ms }]').differences,
    ).toEqual([]);
  });
});
