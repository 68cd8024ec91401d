/** hunt.test.ts has the tokens of programs, and test/addons/java those of Java and of real servers. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import { writeToken } from '../../../scenarios/explain/replay/token.ts';
import { type Token, readToken } from '../../../scenarios/stored/token.ts';
import { seedCount } from '../../support/nightly.ts';
import { commandInFolder, type EndedInFolder } from '../../support/reports/real-command-line.ts';
import { lastLine, QUIET, UNLUCKY, unluckySeeds } from '../../support/reports/small-scenarios.ts';
import { repeatIn, repeatsIn, tokenIn } from '../../support/reports/tokens.ts';
import { DEFECT } from '../../tools/seeds/tuned.ts';
import { readFileSync } from 'node:fs';

const FAILOVER = `ensemble: { servers: 3, tickTime: 600ms }
clients: { app: { session: 2s, does: [{ every: 200ms, set: /, data: a }] } }
timeline: [{ at: 2s, pause: leader, for: 4s }]
duration: 8s
expect: [{ outage: { atMost: 2500ms } }]
`;
const ZOO_CFG = `tickTime=300\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181
${[1, 2, 3, 4, 5].map((id) => `server.${id}=zk${id}:2888:3888`).join('\n')}\n`;

/** All that the user has. A replay gets these files, and nothing that the failed job has written. */
const INPUTS = {
  'failover.yaml': FAILOVER,
  'calm.yaml': FAILOVER.replace(/timeline.*\n/, '').replace('2500ms', '500ms'),
  'wiped.yaml': `${QUIET.replace('duration: 2s', 'duration: 6s')}timeline: [{ at: 2s, wipe: all, restartAfter: 1s }]\n`,
  'unlucky.yaml': UNLUCKY,
  'zoo.cfg': ZOO_CFG,
};

type Disk = Readonly<Record<string, string>>;
const zabsim = (words: string | readonly string[], disk: Disk = {}): Promise<EndedInFolder> =>
  commandInFolder(typeof words === 'string' ? words.split(' ') : words, { disk: { ...INPUTS, ...disk } });

const CAMPAIGN = `--profile quick --release ${DEFECT} --runs 12 --jobs 1`;

async function merged(seed: number): Promise<EndedInFolder> {
  const shard = async (part: number): Promise<string> =>
    (await zabsim(`fuzz ${CAMPAIGN} --seed ${seed} --shard ${part}/2 --json`)).stdout;
  return zabsim('merge 1.json 2.json', { '1.json': await shard(1), '2.json': await shard(2) });
}

const ROUTES: Readonly<Record<string, (seed: number) => Promise<EndedInFolder>>> = {
  'run FILE': (seed) => zabsim(`run failover.yaml --seed ${seed} --release 3.6.3`),
  'run --seeds': (seed) => zabsim(`run unlucky.yaml --seeds ${seed}..${seed + 3}`),
  'run --config': (seed) => zabsim(`run failover.yaml --seed ${seed} --config zoo.cfg`),
  'run --strict': (seed) => zabsim(`run wiped.yaml --seed ${seed} --strict`),
  'run --swarm': (seed) => zabsim(`run --swarm --seeds ${seed}..${seed + 9} --release 3.4.13`),
  fuzz: (seed) => zabsim(`fuzz ${CAMPAIGN} --seed ${seed} --bail`),
  'fuzz FILE': (seed) => zabsim(`fuzz calm.yaml --seed ${seed} --runs 20 --jobs 1 --bail`),
  merge: merged,
};

/** The first sentences of the first failure, which may take several lines. A campaign has no note after them. */
const headlineIn = (log: string): string =>
  defined(/^✘ .*(\n {2}(?![A-Z][a-z]+ {2}|Phases ).*)*/m.exec(log)?.[0], log)
    .replace(/\s{2,}\(?(promises?|expectation at) .*$/, '')
    .replace(/\s+/g, ' ');

/** When the first violation happened, by the story or else by the evidence. Shrinking changes that time. */
function timeSeenIn(log: string): string | undefined {
  const [first = ''] = log.split('To repeat');
  return (/▶ +([\d.]+) s\b/.exec(first) ??
    /^ {2}(?:Why(?= .* is broken: )|Seen) [^]*?at\s+([\d.]+)\s+s\b/m.exec(first))?.[1];
}

/** A report of many runs ends with the command for its first failure, and any other has it first. */
const firstRepeatIn = (log: string) =>
  defined(repeatsIn(log).at(log.includes(' seeds (') ? -1 : 0), `a repeat in:\n${log}`);

/** Each changes the run, and keeps the failure possible. */
const CHANGES = [
  { words: ['--release', '3.4.6'], disk: {} },
  {
    words: [],
    disk: Object.fromEntries(
      Object.entries(INPUTS).map(([name, text]) => [
        name,
        name.endsWith('.yaml') ? `${text}network: { latency: 3ms }\n` : text,
      ]),
    ),
  },
] as const;

describe.each(Object.entries(ROUTES))('a failure of `%s`', (_, fail) => {
  it('is repeated from its log alone, and a changed run is never called the same', async () => {
    const holds = fc.property(fc.integer({ min: 1, max: 100_000 }), async (seed) => {
      const failed = await fail(seed);
      fc.pre(failed.status === 1);
      const { words, fingerprint } = firstRepeatIn(failed.stdout);
      const again = await zabsim(words);
      expect(lastLine(again.stdout)).toMatch(new RegExp(`^the same failure, .* fingerprint ${fingerprint}$`));
      expect([again.status, headlineIn(again.stdout)]).toEqual([1, headlineIn(failed.stdout)]);
      expect(timeSeenIn(again.stdout)).toBe(timeSeenIn(failed.stdout));
      for (const change of CHANGES) {
        const { stdout, stderr } = await zabsim([...words, ...change.words, '--json'], change.disk);
        // An old release may lack what the scenario needs, and then there is no run.
        const isSameRun = stdout.includes(`"fingerprint":"${fingerprint}"`);
        expect(/^the same/m.test(stderr), stderr).toBe(isSameRun);
      }
    });
    await fc.assert(holds, { numRuns: seedCount({ always: 2, nightly: 10 }), endOnFailure: true });
  });
});

describe('the answer of `replay` after a change of the scenario', () => {
  const PAUSED = `ensemble: { servers: 3, tickTime: 500ms }
clients: { app: { session: 2s, does: [{ every: 200ms, set: /, data: a }] } }
timeline: [{ at: 3s, pause: app, for: 4s }]
duration: 9s
expect: [{ session: Expired, client: app, times: 0 }]
`;

  it.each([
    ['a comment', `# mine\n${PAUSED}`, 1, /^the same failure, reproduced bit for bit/m],
    [
      'a change that repairs nothing',
      PAUSED.replace('session: 2s', 'session: 3s'),
      1,
      /^not fixed: .*\nanother run than recorded.*\n.* with a changed paused\.yaml$/m,
    ],
    [
      'a repair',
      PAUSED.replace('session: 2s', 'session: 10s'),
      0,
      /^fixed: .*\n\d+ of these 101 runs have tested it, with the recorded faults/m,
    ],
    [
      'the removal of its fault',
      PAUSED.replace(/timeline.*\n/, ''),
      3,
      /^not shown to be fixed\. The recorded faults did not/m,
    ],
    [
      'the removal of its expectation',
      PAUSED.replace(/expect.*\n/, ''),
      3,
      /^not shown to be fixed\. None of the 101 runs has tested the recorded expectation/m,
    ],
  ])('tells what %s has done', async (_, text, expected, says) => {
    const { words } = repeatIn((await zabsim('run paused.yaml --seed 1', { 'paused.yaml': PAUSED })).stdout);
    const { status, stdout } = await zabsim(words, { 'paused.yaml': text });
    expect([status, stdout]).toEqual([expected, expect.stringMatching(says)]);
  });
});

it('a release whose repair leaves nothing to check has fixed the failure, but such an edit has not', async () => {
  const token = tokenIn((await zabsim(`run unlucky.yaml --seed ${unluckySeeds(9)[0]}`)).stdout);
  // No server of this scenario restarts.
  const recorded = { ...token.recorded, promise: 'crash-recovery', rule: undefined };
  const replay = ['replay', writeToken({ ...token, recorded }), '--release', '3.9.7'];
  const { status, stdout } = await zabsim(replay);
  expect([status, stdout]).toEqual([0, expect.stringContaining('nothing was left that could break it')]);
  expect((await zabsim(replay, CHANGES[1].disk)).status).toBe(3);
});

describe('the answer of `replay` with another build', () => {
  const ofOtherBuild = async (change: Partial<Token['recorded']>) => {
    const token = tokenIn((await zabsim(`run unlucky.yaml --seed ${unluckySeeds(9)[0]}`)).stdout);
    return zabsim([
      'replay',
      writeToken({ ...token, recorded: { ...token.recorded, build: '0', ...change } }),
    ]);
  };

  it.each([
    ['the same run', {}, 1, /^the same failure, not fixed: watches is still broken/m],
    ['another run', { fingerprint: '0'.repeat(16) }, 1, /^not fixed: .*\nanother run than recorded/m],
    [
      'another rule',
      { rule: 'other' },
      3,
      /^not shown to be fixed\. The seed \d+ breaks another rule of watches/m,
    ],
  ])('tells that it has made %s', async (_, change, expected, says) => {
    const { status, stdout } = await ofOtherBuild(change);
    expect([status, stdout]).toEqual([expected, expect.stringMatching(says)]);
  });
});

describe('a failure that only the repaired model has lost', () => {
  const RESTART = `ensemble: { servers: 3, tickTime: 200ms, initLimit: 6, syncLimit: 3 }
clients: { app: { servers: [zk1, zk3], does: [{ every: 1s, set: /, data: a }] } }
timeline: [{ at: 2s, partition: [[zk1], [zk2]] }, { at: 2s, restart: zk1 }]
duration: 10s
expect: [{ server: zk1, state: FOLLOWING, at: 9s }]
`;
  const disk = { 'restart.yaml': RESTART };
  const FUZZ = 'fuzz restart.yaml --runs 1 --seed 1 --jobs 1 --release repaired';
  const NAMED = /The newest\s+release,\s+3\.10\.\d+,\s+still\s+has\s+this\s+failure\.[^]*ZABSIM-51/;

  it('is not called fixed by `replay`, which names the release and the defect', async () => {
    const { words } = repeatIn((await zabsim('run restart.yaml --seed 1 --release 3.9.7', disk)).stdout);
    const { status, stdout } = await zabsim([...words, '--release', 'repaired'], disk);
    expect([status, stdout]).toEqual([3, expect.stringMatching(NAMED)]);
  });

  it('keeps its file in a campaign, which names both and still passes', async () => {
    const folder = `.zabsim/failures/${defined(/"hash":"(\w+)"/.exec((await zabsim(`${FUZZ} --json`, disk)).stdout)?.[1], 'a hash')}`;
    const saved = {
      ...disk,
      [`${folder}/old.yaml`]: `${RESTART}recorded: { seed: '1', promise: expectation, version: 0.5.0, build: '0', fingerprint: '${'1'.repeat(16)}' }\n`,
    };
    const { status, stdout, files } = await zabsim(FUZZ, saved);
    expect([status, stdout, files.has(`${folder}/old.yaml`)]).toEqual([
      0,
      expect.stringMatching(NAMED),
      true,
    ]);
    expect(JSON.parse((await zabsim(`${FUZZ} --json`, saved)).stdout)).toMatchObject({
      remembered: [{ state: 'repairedByDefault', release: '3.10.0', defects: ['ZABSIM-51'] }],
    });
  });
});

describe('a token', () => {
  const ofCampaign = async (): Promise<string> =>
    defined(
      repeatIn((await zabsim('fuzz calm.yaml --seed 1 --runs 20 --jobs 1 --bail')).stdout).words[1],
      'a token',
    );

  it('is shown by `view`, and saved as a file that repeats its run', async () => {
    const token = await ofCampaign();
    const { fingerprint = '' } = readToken(token).recorded;
    const viewed = await zabsim(['view', token, '--no-open']);
    expect([viewed.status, viewed.stderr]).toEqual([0, '']);
    expect(readFileSync(viewed.stdout.trim(), 'utf8')).toContain(readToken(token).added?.[0]);
    const { files } = await zabsim(['replay', token, '--save', 'kept.yaml']);
    const kept = await commandInFolder(['replay', 'kept.yaml'], {
      disk: { 'kept.yaml': files.get('kept.yaml') ?? '' },
    });
    expect(lastLine(kept.stdout)).toMatch(new RegExp(`^the same failure, .* ${fingerprint}$`));
  });

  it('is explained by `why`', async () => {
    const [, token = ''] = repeatIn(
      (await zabsim(`run unlucky.yaml --seed ${unluckySeeds(9)[0]}`)).stdout,
    ).words;
    const { status, stdout } = await zabsim(['why', token, '--futures', '10']);
    expect([status, stdout]).toEqual([0, expect.stringContaining('breaks watches')]);
  });

  it('makes `view` warn if its scenario now gives another run', async () => {
    const { stderr } = await zabsim(['view', await ofCampaign(), '--no-open'], CHANGES[1].disk);
    expect(stderr).toContain('another run than recorded');
  });

  it.each([
    ['is cut off', (token: string) => token.slice(0, -5), 'copy the whole line from the log'],
    ['names a missing file', (token: string) => `other-${token}`, 'there is no such file'],
  ])('that %s is refused', async (_, damage, message) => {
    const { status, stderr } = await zabsim(['replay', damage(await ofCampaign())]);
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

it('`replay FILE --seed` has no fingerprint, says so, and keeps its status', async () => {
  const { status, stdout } = await zabsim('replay failover.yaml --seed 1');
  expect([status, lastLine(stdout)]).toEqual([
    1,
    expect.stringMatching(/^cannot tell whether this is the run/),
  ]);
});
