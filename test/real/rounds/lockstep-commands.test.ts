/** The commands of reports/manual/real-servers.md with Java 25, on Debian's ZooKeeper 3.8.0. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { FuzzJson } from '../../../reports/formats/fuzz-formats.ts';
import { type Ended, newFolder } from '../../support/reports/real-command-line.ts';
import { MAIN, statesIn, zabsimIn } from './command.ts';
import { JAVA_25, planted } from './java-25.ts';

const POWER = `name: power
description: All servers lose power.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients:
  app: { does: [{ every: 100ms, from: 1s, times: 5, create: /n-, sequential: true }] }
timeline: [{ at: 2s, crash: all, power: lost, lose: all, restartAfter: 500ms }]
duration: 4s
`;
/** Short runs without much load. */
const PROFILE =
  'participants: { 3: 1 }\nduration: 2s..3s\nclients: 3\nworkloads: [registers]\nfaults: { isolate: 1 }\nactions: 1\n';

const inNewFolder = (): { folder: string; zabsim: (words: string) => Promise<Ended> } => {
  const folder = newFolder({ 'power.yaml': POWER, 'short.yaml': PROFILE });
  return { folder, zabsim: (words) => zabsimIn({ folder, javaHome: JAVA_25 }, words) };
};
const EMPTY_COMMIT = 'persistence/FileTxnLog.commit=return';

describe('in lockstep', () => {
  it('run prints a command that gives the same fingerprint, which doctor confirms', async () => {
    const { zabsim } = inNewFolder();
    const { status, stdout, stderr } = await zabsim('run power.yaml --real --seed 7');
    const [, fingerprint] =
      /npx zabsim run power.yaml --real --seed 7 +# fingerprint (\w+)/.exec(stdout) ?? [];
    expect([status, fingerprint?.length, stderr.includes('note:')]).toEqual([0, 16, false]);
    const doctor = await zabsim('doctor power.yaml --real --seed 7 --runs 2');
    expect(doctor.stdout).toContain(fingerprint);
    expect(doctor.stdout).toContain('The same in a new JVM');
  });

  it('why and view take real servers', async () => {
    const { zabsim } = inNewFolder();
    const real = `power.yaml --seed 7 --real --zookeeper ${planted(EMPTY_COMMIT)}`;
    expect((await zabsim(`why ${real} --futures 5`)).stdout).toContain('quorum-commits');
    const { status, stdout } = await zabsim(`view ${real} --no-open`);
    expect(status).toBe(0);
    expect(stdout).toMatch(/\.html\n$/);
  });

  it('the shards of a campaign, one of them resumed, add up to the whole campaign', async () => {
    const { zabsim } = inNewFolder();
    const fuzz = 'fuzz --real --profile short.yaml --seed 1 --rounds 1 --shrink-time 1ms --json';
    const totals = async (words: string): Promise<readonly number[]> => {
      const { runs, events, virtualMs } = JSON.parse((await zabsim(`${fuzz} ${words}`)).stdout) as FuzzJson;
      return [runs, events, Math.round(virtualMs)];
    };
    const whole = await totals('--runs 4 --jobs 2');
    const first = await totals('--runs 4 --shard 1/2 --jobs 1');
    await totals('--runs 2 --shard 2/2 --jobs 1');
    const second = await totals('--runs 4 --shard 2/2 --jobs 1 --resume');
    expect(whole[0]).toBe(4);
    for (const at of [0, 1]) expect((first[at] ?? 0) + (second[at] ?? 0)).toBe(whole[at]);
  });

  it.each([
    ['an empty commit()', [EMPTY_COMMIT], 'quorum-commits', 1, /had \w+ on disk|quorum/],
    [
      'a deadlock',
      ['PrepRequestProcessor.pRequest=leftThenRight', 'FinalRequestProcessor.processRequest=rightThenLeft'],
      'liveness',
      1,
      /A deadlock in .*holds.*Planted\.(leftThenRight|rightThenLeft)/s,
    ],
  ])('%s is found, shrunk and replayed', async (_, changes, promise, only, evidence) => {
    const { folder, zabsim } = inNewFolder();
    const real = `--real --zookeeper ${planted(...changes)}`;
    const found = await zabsim(
      `fuzz ${real} --profile short.yaml --seed 1 --only ${only} --shrink-time 10s --json`,
    );
    const { file = '' } =
      (JSON.parse(found.stdout) as FuzzJson).failures.find((one) => one.promise === promise) ?? {};
    expect(readFileSync(join(folder, file), 'utf8')).toMatch(/It was shrunk in .*jars: \w+, jdk: 25/s);
    const { status, stdout } = await zabsim(`replay ${file} ${real}`);
    expect([found.status, status]).toEqual([1, 1]);
    expect(stdout).toContain('reproduced bit for bit');
    expect(stdout).toMatch(evidence);
    expect((await zabsim(`replay ${file}`)).stderr).toContain('add --real');
  });

  it('no JVM stays after SIGKILL of Zabsim', async () => {
    const folder = newFolder({ 'long.yaml': POWER.replace('duration: 4s', 'duration: 1h') });
    const env = { ...process.env, TMPDIR: join(folder), JAVA_HOME: JAVA_25 };
    const child = spawn(process.execPath, [MAIN, 'run', 'long.yaml', '--real'], {
      cwd: folder,
      env,
      stdio: 'ignore',
    });
    await expect.poll(() => statesIn(join(folder, 'zabsim-lockstep-'))).not.toEqual([]);
    child.kill('SIGKILL');
    await expect.poll(() => statesIn(folder)).toEqual([]);
  });
});

it('in real time too, a server whose commit() is empty loses its writes', async () => {
  const { status, stdout } = await inNewFolder().zabsim(
    `run power.yaml --real-time --zookeeper ${planted(EMPTY_COMMIT)} --json`,
  );
  expect([status, stdout]).toEqual([1, expect.stringMatching(/"nothing-committed-lost","kept":false/)]);
});
