import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { downtimeText } from '../../support/reports/downtime-text.ts';
import { downtimeResult } from '../../../reports/text/downtime/downtime-verdict.ts';
import type { Figures } from '../../../scenarios/downtime/measure.ts';
import { loadSetup } from '../../../scenarios/downtime/setup.ts';
import type { Row } from '../../../scenarios/downtime/table.ts';
import { DISK } from '../../../scenarios/io/files.ts';
import { parseSeedRange } from '../../../scenarios/io/seeds.ts';
import { newFolder } from '../../support/reports/real-command-line.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

const SEEDS = defined(parseSeedRange('1..3'), 'seeds');

const IDLE_PAUSE = `ensemble: { servers: 1 }
clients: { ann: { does: [{ every: 200ms, create: "/a{n}" }] } }
timeline: [{ at: 1s, pause: leader, for: 15ms }]
duration: 2s
`;

describe('`zabsim run`', () => {
  it('gives JUnit a command with --strict if the seeds fail only together', async () => {
    const { status, files } = await zabsim('run a.yaml --seeds 1..2 --strict --report junit=j.xml', {
      disk: { 'a.yaml': `${IDLE_PAUSE}expect: [{ live: true }]\n` },
    });
    expect(status).toBe(1);
    expect(files.get('j.xml')).toMatch(/\(all runs\)[^]*zabsim run a\.yaml --seed 1 --strict</);
  });

  it('advises a later expectation if all of them end before the first fault', async () => {
    const { stdout } = await zabsim('run a.yaml --seed 1', {
      disk: { 'a.yaml': `${IDLE_PAUSE}expect: [{ leader: any, until: 900ms }]\n` },
    });
    expect(stdout).toContain('Expect something of the time after the fault');
  });
});

describe('the report of `zabsim downtime`', () => {
  const figures = (runsWithLostWrites: number): Figures => ({
    runs: 1,
    everybodyMs: { median: 400, worst: 400 },
    clients: [],
    runsWithLostWrites,
  });

  function reportOf(line: string, measured: Pick<Row, 'figures' | 'real'>, accepts: string[] = []): string {
    const folder = newFolder({ 'zoo.cfg': `tickTime=500\ndataDir=/d\nclientPort=2181\n${line}\n` });
    const loaded = loadSetup(`${folder}/zoo.cfg`, {}, DISK);
    const rows = loaded.failures
      .filter(({ id }) => id === 'power-failure')
      .map((failure) => ({
        failure,
        plan: loaded.setup.plan,
        waitsMs: [400],
        worstSeed: '1',
        decidedBy: [],
        ...measured,
      }));
    const table = { ...loaded, file: 'zoo.cfg', seeds: SEEDS, rows };
    const result = downtimeResult(table, { exceptions: { accepts } }, false);
    return downtimeText(result);
  }

  it("gives the reason for the failure as its verdict, and not a loss that the user's statement accepts", () => {
    expect(reportOf('forceSync=no', { figures: figures(1) }, ['power-failure'])).toMatch(
      /^✘ zoo\.cfg fails: noFsync\.\n\nAcknowledged writes are lost: power failure/m,
    );
  });

  it('says that writes are lost if only the real servers lost them', () => {
    expect(reportOf('', { figures: figures(0), real: figures(1) })).toMatch(
      /^✘ zoo\.cfg fails\. Acknowledged writes are lost: power failure/m,
    );
  });
});
