/** Reports that are easy to get wrong. Each scenario says in its first lines what is right. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectToFitScreen } from '../../support/reports/screen.ts';
import { zabsim } from '../../support/reports/small-scenarios.ts';

async function reportOf(name: string, words: string): Promise<string> {
  const disk = { 'a.yaml': readFileSync(`test/testdata/cases/reasons/${name}.yaml`, 'utf8') };
  const { stdout } = await zabsim(words, { disk });
  if (!words.includes('--seeds')) expectToFitScreen(stdout);
  return stdout.replaceAll(/\s+/g, ' ');
}

const RUN = 'run a.yaml --seed 1';

it.each([
  [
    'stale-election-connection',
    RUN,
    /into a dead election connection.*tcpKeepAlive/,
    /was alone|more than half/,
  ],
  ['wrong-phase', RUN, /32\.1 s There was no quorum/, /viewer was down/],
  ['client-waits-for-dead-machines', RUN, /viewer tried to connect to zk\d, and got no answer/, /5 voters/],
  ['dns-advice', RUN, /could not find zk\d in the DNS.*longer `duration`/, /less load|No voter was left/],
  ['harm-without-clients', RUN, /^[✔?]/, /Harm/],
  ['no-remedy', RUN, /Next Lower syncLimit from 5 to 2 ticks/, /probably/],
  ['features-as-defects', 'replay a.yaml', /was broken by ZOOKEEPER-4712 \(/, /ZOOKEEPER-(1416|3209|2163)/],
  [
    'wrong-story',
    'replay a.yaml',
    /A request got no answer[^✘]*▶ \S+ s Request 2 [^✘]*ZABSIM-29/,
    /A request got no answer[^✘]*currentEpoch/,
  ],
  [
    'wrong-story',
    'replay a.yaml',
    /▶ \S+ s zk1 applied 0x1 \(createSession\), but no leader has proposed/,
    /▶ \S+ s zk2 wrote currentEpoch[^✘]*no leader has proposed/,
  ],
  [
    'shortened-finding',
    RUN,
    /missed `.menu.soup[^✘]*crashed\.[^✘]*It takes these faults/,
    /Why It takes these/,
  ],
  ['all-disks-slow', RUN, /The disks of zk1, zk2 and zk3 \(the leader\) became slow/, /Stop zk/],
  ['rollout-of-heavy-voter', RUN, /The rollout stopped zk1/, /these faults together|stopped zk3/],
  [
    'client-of-old-leader',
    RUN,
    /Phases \S+ s zk\d waited for its silent leader/,
    /s No server in the connect string/,
  ],
  ['shared-epoch', 'replay a.yaml', /as leader of the same epoch/, /but it had flushed/],
  ['folder-summary', 'run a.yaml quiet.yaml --seeds 1..6 --no-causes', /a\.yaml.* 20\.3 s/, /10\.5 s/],
])('the report of %s gives its reason, and no other', async (name, words, right, wrong) => {
  const report = await reportOf(name, words);
  expect(report).toMatch(right);
  expect(report).not.toMatch(wrong);
});

it('the repaired run of a known defect is headed by the promise that it has kept', async () => {
  const { stdout } = await zabsim('run ZABSIM-1 --release repaired --seed 1');
  expect(stdout).toMatch(/^✔ ZABSIM-1 has not struck: nothing-committed-lost was kept/);
});

it('a story calls an observer so, and does not blame it for joining without an fsync', async () => {
  const token = readFileSync('test/testdata/cases/reasons/observer-with-gap.token', 'utf8').trim();
  const { stdout } = await zabsim(`replay ${token} --no-causes`);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /▶ \S+ s zk2, an observer, applied \S+ create \S+ \(0x900000003\)/,
  );
});
