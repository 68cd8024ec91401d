/** The commands of real-servers.md and patches.md in reports/manual, with Java 25, on Debian's ZooKeeper 3.8.0. */
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { RealFuzzJson } from '../../../../reports/addons/java/campaign-parts.ts';
import { REAL_JUDGE } from '../../../../scenarios/addons/java/campaigns/judge.ts';
import { entryIn } from '../../../../scenarios/stored/journal.ts';
import { seedCount } from '../../../support/nightly.ts';
import { type Ended, newFolder } from '../../../support/reports/real-command-line.ts';
import { start } from '../../../scenarios/fuzz/queue/commands.ts';
import { startServer } from '../../../support/scenarios/queue-servers.ts';
import { MAIN, statesIn, zabsimIn } from './command.ts';
import { DEBIANS_JAR, JAVA_25, planted } from './java-25.ts';
import { SHORT_PROFILE, TUNED } from '../../../tools/seeds/tuned.ts';
import { repeatIn } from '../../../support/reports/tokens.ts';

const POWER = `name: power
description: All servers lose power.
ensemble: { servers: [zk1, zk2, zk3], tickTime: 500ms }
clients:
  app: { does: [{ every: 100ms, from: 1s, times: 5, create: /n-, sequential: true }] }
timeline: [{ at: 2s, crash: all, power: lost, lose: all, restartAfter: 500ms }]
duration: 4s
`;

const inNewFolder = (): { folder: string; zabsim: (words: string) => Promise<Ended> } => {
  const folder = newFolder({ 'power.yaml': POWER, 'short.yaml': SHORT_PROFILE });
  return { folder, zabsim: (words) => zabsimIn({ folder, javaHome: JAVA_25 }, words) };
};
const EMPTY_COMMIT = 'persistence/FileTxnLog.commit=return';

/**
 * Shrinking to the end would take minutes, and on a busy machine a short time ends before the first attempt. So the
 * time grows until it has been enough.
 */
async function findAndShrink(words: string, promise: string, seconds = 4) {
  const { folder, zabsim } = inNewFolder();
  const found = await zabsim(
    `fuzz ${words} --profile short.yaml --seed ${TUNED.showsPlantedBugs} --shrink-time ${seconds}s --json`,
  );
  const { failures } = JSON.parse(found.stdout) as RealFuzzJson;
  const { file = '', replay = '' } = failures.find((failure) => failure.promise === promise) ?? {};
  const text = readFileSync(join(folder, file), 'utf8');
  if (text.includes('It was not shrunk') && seconds < 200) return findAndShrink(words, promise, 3 * seconds);
  return { zabsim, found, file, text, replay };
}

describe('in lockstep', () => {
  it.each([
    [
      'run',
      'preempt: [Leader.lead, Leader.procesAck]',
      /delays Leader.procesAck.*did you mean Leader.processAck\?/s,
    ],
    [
      'fuzz',
      'suspend: [Leader$LearnerCnxAcceptor.run, Nobody.calls]',
      /delays Nobody.calls.*check the spelling/s,
    ],
  ])('%s refuses `%s`, because the servers lack a method', async (command, delays, text) => {
    const folder = newFolder({ 'delays.yaml': POWER + delays });
    const { status, stderr } = await zabsimIn({ folder, javaHome: JAVA_25 }, `${command} delays.yaml --real`);
    expect([status, stderr]).toEqual([2, expect.stringMatching(text)]);
  });

  it('run prints a command that gives the same fingerprint, which doctor confirms', async () => {
    const { zabsim } = inNewFolder();
    const { status, stdout, stderr } = await zabsim('run power.yaml --real --seed 7');
    const [, fingerprint] =
      /npx zabsim run power.yaml --seed 7 --real +# fingerprint (\w+)/.exec(stdout) ?? [];
    expect([status, fingerprint?.length, stderr.includes('note:')]).toEqual([0, 16, false]);
    const doctor = await zabsim('doctor power.yaml --real --seed 7 --runs 2');
    expect(doctor.stdout).toContain(fingerprint);
    expect(doctor.stdout).toContain('The same in a new JVM');
  });

  it('a failed run prints a command that repeats it, and a repaired ZooKeeper does not give the same failure', async () => {
    const real = `--real --zookeeper ${planted(EMPTY_COMMIT)}`;
    const failed = await inNewFolder().zabsim(`run power.yaml --seed 7 ${real}`);
    const { words, fingerprint } = repeatIn(failed.stdout);
    const { status, stdout } = await inNewFolder().zabsim(words.join(' '));
    expect([failed.status, status]).toEqual([1, 1]);
    expect(stdout).toMatch(new RegExp(`the same failure, reproduced bit for bit: .* ${fingerprint}`));
    const repaired = await inNewFolder().zabsim(`replay ${words[1]} --real`);
    expect([repaired.status, repaired.stdout]).toEqual([0, expect.stringMatching(/^fixed: /m)]);
  });

  it('follows an outage that is open at the end, and gives a missed expectation its chain', async () => {
    const text = `${POWER.replace('restartAfter: 500ms', 'restartAfter: 5s')}expect: [{ outage: { atMost: 4s } }, { outage: { atMost: 15s } }]`;
    const folder = newFolder({ 'open.yaml': text });
    const { stdout } = await zabsimIn({ folder, javaHome: JAVA_25 }, 'run open.yaml --real --json');
    expect(JSON.parse(stdout)).toMatchObject({ expectations: [{ met: false }, { met: true }] });
    expect(stdout).toMatch(/"chain":.*"text":"[^"]* lost power\./);
  });

  it('takes no other file of a patch for an epoch', async () => {
    const build = planted('quorum/FastLeaderElection.lookForLeader=storeNumber');
    const { stdout } = await inNewFolder().zabsim(`run power.yaml --real --zookeeper ${build} --json`);
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'kept' });
  });

  it('why and view take real servers', async () => {
    const { zabsim } = inNewFolder();
    const real = `power.yaml --seed 7 --real --zookeeper ${planted(EMPTY_COMMIT)}`;
    expect((await zabsim(`why ${real} --futures 5`)).stdout).toContain('quorum-commits');
    const { status, stdout } = await zabsim(`view ${real} --no-open`);
    expect(status).toBe(0);
    expect(stdout).toMatch(/\.html\n$/);
  });

  // This seed was chosen because its runs agree, so the test only notices a change. Other seeds have differences.
  it('some fixed runs have no stable difference from the simulator', async () => {
    const count = seedCount({ always: 1, nightly: 5 });
    const { stdout } = await inNewFolder().zabsim(
      `fuzz --real --seed ${TUNED.realServersAgree} --runs ${count} --jobs 1 --shrink-time 1ms --json`,
    );
    const { runs, real, failures, troubles } = JSON.parse(stdout) as RealFuzzJson;
    expect([runs, troubles, real?.differences.filter(({ stable }) => stable)]).toEqual([count, [], []]);
    expect(failures.filter(({ standing }) => standing !== 'known')).toEqual([]);
  });

  it('the shards of a campaign, one of them resumed, merge into the whole campaign', async () => {
    const { folder, zabsim } = inNewFolder();
    // --allow-known skips the comparison with the simulator, which takes longer than these runs.
    const fuzz = 'fuzz --real --profile short.yaml --seed 1 --allow-known --shrink-time 1ms --json';
    const totals = ({ stdout }: Ended): readonly unknown[] => {
      const { runs, events, real } = JSON.parse(stdout) as RealFuzzJson;
      return [runs, events, real?.rounds];
    };
    const whole = totals(await zabsim(`${fuzz} --runs 4 --jobs 2`));
    writeFileSync(join(folder, '1.json'), (await zabsim(`${fuzz} --runs 4 --shard 1/2 --jobs 1`)).stdout);
    await zabsim(`${fuzz} --runs 2 --shard 2/2 --jobs 1`);
    writeFileSync(
      join(folder, '2.json'),
      (await zabsim(`${fuzz} --runs 4 --shard 2/2 --jobs 1 --resume`)).stdout,
    );
    expect([whole[0], whole[2]]).toEqual([4, 4]);
    expect(totals(await zabsim('merge 1.json 2.json --json'))).toEqual(whole);
  });

  it.each([
    ['an empty commit()', [EMPTY_COMMIT], 'quorum-commits', '--only 1', /had \w+ on disk|quorum/],
    [
      'a deadlock',
      ['PrepRequestProcessor.pRequest=leftThenRight', 'FinalRequestProcessor.processRequest=rightThenLeft'],
      'liveness',
      '--only 1 --allow-known',
      /A deadlock in .*holds.*Planted\.(leftThenRight|rightThenLeft)/s,
    ],
  ])('%s is found, shrunk and replayed', async (_, changes, promise, flags, evidence) => {
    const real = `--real --zookeeper ${planted(...changes)}`;
    const { zabsim, found, file, text, replay } = await findAndShrink(`${real} ${flags}`, promise);
    expect(text).toMatch(/It was shrunk in .*jars: \w+, jdk: 25/s);
    const { status, stdout } = await zabsim(`replay ${file} ${real}`);
    expect([found.status, status]).toEqual([1, 1]);
    expect(stdout).toContain('reproduced bit for bit');
    expect(stdout).toMatch(evidence);
    expect((await zabsim(`replay ${file}`)).stderr).toContain('add --real');
    const again = await inNewFolder().zabsim(replay.replace('npx zabsim ', ''));
    expect([again.status, again.stdout.split('\n')[0]]).toEqual([1, stdout.split('\n')[0]]);
    expect(again.stdout).toContain('the same failure, reproduced bit for bit');
  });

  it.each(['run long.yaml --real', 'fuzz --real --profile short.yaml --runs 1000 --jobs 1'])(
    'no JVM stays after SIGKILL of %s',
    async (words) => {
      const folder = newFolder({
        'long.yaml': POWER.replace('duration: 4s', 'duration: 1h'),
        'short.yaml': SHORT_PROFILE,
      });
      const env = { ...process.env, TMPDIR: join(folder), JAVA_HOME: JAVA_25 };
      const child = spawn(process.execPath, [MAIN, ...words.split(' ')], {
        cwd: folder,
        env,
        stdio: 'ignore',
      });
      await expect.poll(() => statesIn(join(folder, 'zabsim-lockstep-'))).not.toEqual([]);
      child.kill('SIGKILL');
      await expect.poll(() => statesIn(folder)).toEqual([]);
    },
  );
});

describe('a campaign on a patched ZooKeeper', () => {
  // In this run, the release itself meets none of its known defects.
  const FUZZ = `fuzz --real --profile short.yaml --seed ${TUNED.showsPlantedBugs} --only 0 --jobs 1 --shrink-time 3s`;
  const UNSHRUNK = FUZZ.replace('3s', '1ms');
  const standings = async (words: string, fuzz = FUZZ): Promise<readonly unknown[]> => {
    const { status, stdout } = await inNewFolder().zabsim(`${fuzz} --json ${words}`);
    return [
      status,
      ...new Set((JSON.parse(stdout) as RealFuzzJson).failures.map(({ standing }) => standing)),
    ];
  };

  /** The guide shows the report on another patch, which has the same sentences. */
  const SENTENCES = [
    /In \d+ runs?, the patch breaks [\w-]+\. They reached \d+ of \d+ changed line/,
    /The scenario of its file failed in \d+ of \d+ tries with the patch, 0 of \d+ without it\./,
    /Changed lines that ran before it: FileTxnLog/,
    /npx zabsim replay [\d/]+:z\S+ --real --zookeeper /,
  ];

  it('calls a planted bug new, also when it finds its failure file again', async () => {
    const { folder, zabsim } = inNewFolder();
    const builds = `--zookeeper ${planted(EMPTY_COMMIT)} --baseline ${DEBIANS_JAR}`;
    const found = await zabsim(`${FUZZ} ${builds}`);
    expect(found.stdout).toMatch(/^In 1 run, the patch breaks quorum-commits\. They reached 1 of/);
    expect(found.stdout).toContain('Changed lines that ran before it: FileTxnLog.commit.');
    for (const text of [found.stdout, readFileSync('reports/manual/patches.md', 'utf8')])
      expect(SENTENCES.filter((sentence) => !sentence.test(text.replaceAll(/\s+/g, ' ')))).toEqual([]);
    expect(readdirSync(join(folder, '.zabsim/real/quorum-commits-1'))).toEqual(
      expect.arrayContaining(['page.html', 'trace.txt']),
    );
    expect((await zabsim(repeatIn(found.stdout).words.join(' '))).stdout).toContain('reproduced bit for bit');
    const again = await zabsim(`fuzz --real --profile short.yaml --seed 2 --runs 1 --bail --json ${builds}`);
    expect((JSON.parse(again.stdout) as RealFuzzJson).remembered).toMatchObject([
      { state: 'failing', trial: { patch: { failed: 2 }, baseline: { failed: 0 } } },
    ]);
    expect([found.status, again.status]).toEqual([1, 1]);
  });

  it('shows the exception of a new failure, also without time for shrinking', async () => {
    const builds = `--zookeeper ${planted('ZKDatabase.getData=fail')} --baseline ${DEBIANS_JAR}`;
    const { status, stdout } = await inNewFolder().zabsim(`${UNSHRUNK} ${builds}`);
    expect(stdout).toMatch(/IllegalStateException: planted\n +at org.apache.zookeeper.Planted.fail/);
    expect(status).toBe(1);
  });

  it('does not pass if no run has reached the patch', async () => {
    const builds = `--zookeeper ${planted('ZKDatabase.getACL=fail')} --baseline ${DEBIANS_JAR}`;
    const { status, stdout } = await inNewFolder().zabsim(
      `${FUZZ.replace('--only 0', '--runs 1')} ${builds}`,
    );
    expect(stdout).toMatch(/^The patch is not tested\..* 0 of \d+ changed lines/);
    expect(status).toBe(1);
  });

  it('makes the same runs with any jobs, with --only, and when it is resumed through a queue', async () => {
    const { folder, zabsim } = inNewFolder();
    const builds = `--real --zookeeper ${planted('quorum/QuorumPeer.run=once')} --baseline ${DEBIANS_JAR}`;
    const runsOf = async (words: string): Promise<readonly string[]> => {
      await zabsim(`fuzz --profile short.yaml --seed 1 --journal j.jsonl ${builds} ${words}`);
      const lines = readFileSync(join(folder, 'j.jsonl'), 'utf8')
        .split('\n')
        .map((line) => entryIn(line, REAL_JUDGE.notes));
      return lines
        .flatMap((one) =>
          one?.kind === 'run' ? [[one.outcome.index, one.outcome.seed, one.outcome.events].join()] : [],
        )
        .sort();
    };
    const alone = await runsOf('--runs 20 --jobs 1');
    // A run with an added fault has the seed of an earlier one.
    const [index, , events] = alone.find((run) => !/^(\d+),1\/\1,/.test(run))?.split(',') ?? [];
    const only = await zabsim(`fuzz --profile short.yaml --seed 1 --only ${index} --json ${builds}`);
    expect(JSON.parse(only.stdout)).toMatchObject({ runs: 1, events: Number(events) });
    await runsOf('--runs 9 --jobs 2');
    const server = await startServer('redis');
    onTestFinished(() => server.remove());
    const env = { JAVA_HOME: JAVA_25, TMPDIR: newFolder() };
    start(`zabsim worker --jobs 2 --queue ${server.url} ${builds}`.split(' '), { env, folder: newFolder() });
    expect(await runsOf(`--runs 20 --resume --queue ${server.url}`)).toEqual(alone);
  });

  it('passes a patch that repairs a bug', async () => {
    expect(await standings(`--baseline ${planted(EMPTY_COMMIT)}`)).toEqual([0, 'repaired']);
  });

  it('passes a harmless patch, although both builds fail', async () => {
    const patched = planted(EMPTY_COMMIT, 'quorum/QuorumPeer.run=once');
    expect(await standings(`--zookeeper ${patched} --baseline ${planted(EMPTY_COMMIT)}`)).toEqual([
      0,
      'both',
    ]);
  });

  it('does not take a planted bug for a known defect that violates the same rule', async () => {
    expect(await standings(`--zookeeper ${planted(EMPTY_COMMIT)} --allow-known`, UNSHRUNK)).toEqual([
      1,
      'unexplained',
    ]);
  });

  it('refuses a baseline with the same classes', async () => {
    const { status, stderr } = await inNewFolder().zabsim(`${FUZZ} --baseline ${DEBIANS_JAR}`);
    expect([status, stderr]).toEqual([2, expect.stringContaining('the patched classes must come first')]);
  });
});

it('run --real refuses a JDK whose classes cannot be rewritten, and gives the reason', async () => {
  const folder = newFolder({
    release: 'JAVA_VERSION="25"',
  });
  const failure = 'case "$*" in *JdkRewriter*) echo "this JDK lacks Thread.alive" >&2; exit 1;; esac';
  mkdirSync(join(folder, 'bin'));
  for (const name of ['java', 'javac'])
    writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${failure}\nexec ${JAVA_25}/bin/${name} "$@"\n`, {
      mode: 0o755,
    });
  const { status, stderr } = await zabsimIn({ folder, javaHome: folder }, 'run first --real');
  expect([status, stderr]).toEqual([
    2,
    expect.stringMatching(/error: Zabsim's changes do not fit .*lacks Thread\.alive.*set JAVA_25_HOME/),
  ]);
});

it('in real time too, a server whose commit() is empty loses its writes', async () => {
  const { status, stdout } = await inNewFolder().zabsim(
    `run power.yaml --real-time --zookeeper ${planted(EMPTY_COMMIT)} --json`,
  );
  expect([status, stdout]).toEqual([1, expect.stringMatching(/"nothing-committed-lost","kept":false/)]);
});
