/** `npm test` leaves out the thorough tests of commands and of planted defects, so it has one of each here. */
import { expect, it } from 'vitest';
import { defined } from '../protocol/assert.ts';
import { EXAMPLE_LOGS } from './support/manual/examples.ts';
import { commandInFolder, realCommandLine } from './support/reports/real-command-line.ts';
import { PLANTED } from './support/sim/planted/index.ts';
import { brokenOnes, promisesOf, runPlanted, SEEDS } from './support/sim/planted/planted.ts';
import { TUNED } from './tools/seeds/tuned.ts';

const zabsim = (line: string, options = {}) => commandInFolder(line.split(' '), options);

it('`init` writes a scenario whose leader crashes, and `run` passes it', async () => {
  const { folder } = await zabsim('init');
  const { status, stdout } = await zabsim('run scenarios --seed 1 --strict --json', { folder });
  expect([status, JSON.parse(stdout)]).toMatchObject([0, { verdict: 'kept', faults: [{ kind: 'crash' }] }]);
});

it('`fuzz` finds a known defect, and `replay` repeats it from its file', async () => {
  const { status, folder, files } = await zabsim(
    `fuzz --profile quick --seed ${TUNED.failsAtOnce} --runs 1 --release ZOOKEEPER-4685 --jobs 1 --shrink-time 1ms --run-timeout 20m`,
  );
  expect(status).toBe(1);
  const file = [...files.keys()].find((name) => name.endsWith('legal-packets.yaml'));
  const again = await zabsim(`replay ${file}`, { folder });
  expect([again.status, again.stdout]).toEqual([1, expect.stringContaining('reproduced bit for bit')]);
});

it('`view` opens a page', async () => {
  const { status, stderr } = await zabsim('view first');
  expect([status, stderr]).toEqual([0, expect.stringMatching(/the browser opens .*\.html/)]);
});

it('`check` names the line of a mistake', async () => {
  const disk = {
    'typo.yaml': 'ensemble: { servers: 3 }\nduration: 2s\ntimeline: [{ at: 1s, crash: leeder }]',
  };
  const { status, stderr } = await zabsim('check typo.yaml', { disk });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/^typo.yaml:3:.*leeder/)]);
});

it('`logs` finds the pause of a real leader', async () => {
  const { stdout } = await realCommandLine(['logs', EXAMPLE_LOGS, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ outages: [{ causes: ['pause'] }] });
});

it('`history` shows the promise that a known defect breaks', async () => {
  const { status, stdout } = await zabsim('history ZOOKEEPER-4685');
  expect([status, stdout]).toEqual([0, expect.stringContaining('legal-packets')]);
});

it('a planted defect breaks a promise that the same run keeps without it', () => {
  const defect = defined(
    PLANTED.find(({ breaks }) => breaks === 'quorum-commits'),
    'a defect of quorums',
  );
  expect(brokenOnes(runPlanted(defect, SEEDS.other))).toContain('quorum-commits');
  expect(brokenOnes(promisesOf(defect.plan, SEEDS.other))).toEqual([]);
});
