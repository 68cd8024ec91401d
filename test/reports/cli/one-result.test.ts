/** Every output of a command is a view of one result, so all of them agree with the exit status and with each other. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../protocol/assert.ts';
import {
  type Claim,
  claimOfCsv,
  claimOfGithub,
  claimOfJsonRows,
  claimOfJunit,
  claimOfObject,
  claimOfPage,
  claimOfRuns,
  claimOfText,
} from '../../support/reports/claims.ts';
import { afterSteps, zabsim } from '../../support/reports/small-scenarios.ts';

/** Long ticks and sessions keep `downtime` quick: there are few pings, and no expired sessions to explain. */
const CFG = 'tickTime=10000\ninitLimit=5\nsyncLimit=2\ndataDir=/data\nclientPort=2181\n';
const SCENARIO = `ensemble: { config: zoo.cfg }
clients: { app: { session: 20s, does: [{ every: 5s, from: 2s, set: / }] } }
duration: 60s
`;

/** The lines that give each outcome: in a scenario for `run` and `fuzz`, and in a zoo.cfg for `downtime`. */
const OUTCOMES = {
  'a pass': { status: 0, scenario: '', cfg: '' },
  'a failure': { status: 1, scenario: 'expect: [{ znode: /absent }]\n', cfg: 'forceSync=no\n' },
  'something not tested': {
    status: 1,
    scenario: 'timeline: [{ at: 2s, crash: observers }]\n',
    cfg: 'forceSnapshotSync=true\n',
  },
  'a warning about a file': { status: 'ifStrict', scenario: '', cfg: 'snapcount=5000\n' },
  'a fault that nothing ran into': {
    status: 'ifStrict',
    scenario: 'timeline: [{ at: 3s, stallDisk: all, for: 10ms }]\n',
    cfg: 'snapcount=5000\n',
  },
} as const;

type Outcome = keyof typeof OUTCOMES;

interface Command {
  readonly words: string;
  /** The formats of `--report` that the command has. */
  readonly reports: readonly (keyof typeof FILE_CLAIMS | 'json')[];
  readonly claimOfJson: (json: string) => Claim;
  /** An interrupt comes after at most this many writes and readings of the clock. A whole command has about as many. */
  readonly steps: number;
  /** The number of random cases. Slow commands get few. */
  readonly numRuns: number;
}

const FILE_CLAIMS = { html: claimOfPage, junit: claimOfJunit, text: claimOfText, csv: claimOfCsv };

const RUN = { reports: ['html', 'junit', 'text', 'json'], claimOfJson: claimOfRuns, numRuns: 6 } as const;
const DOWNTIME = 'downtime zoo.cfg --sessions 200s --seeds 1..1';

const COMMANDS: Readonly<Record<string, Command>> = {
  run: { ...RUN, words: 'run s.yaml --seed 1 --no-causes', steps: 6 },
  'run --seeds': { ...RUN, words: 'run s.yaml --seeds 1..3 --no-causes', steps: 12 },
  'run with two scenarios': { ...RUN, words: 'run quiet.yaml s.yaml --seeds 1..2 --no-causes', steps: 16 },
  'run --vary': {
    ...RUN,
    words: 'run s.yaml --vary clients.app.session=20s,21s --seeds 1..2 --jobs 1',
    reports: [...RUN.reports, 'csv'],
    claimOfJson: claimOfJsonRows,
    steps: 6,
  },
  downtime: { words: DOWNTIME, reports: ['html'], claimOfJson: claimOfObject, steps: 12, numRuns: 2 },
  'downtime --vary': {
    words: `${DOWNTIME} --vary ensemble.initLimit=5,6 --jobs 1`,
    reports: ['html'],
    claimOfJson: claimOfJsonRows,
    steps: 12,
    numRuns: 2,
  },
  fuzz: {
    words: 'fuzz s.yaml --seed 1 --runs 2 --jobs 1 --run-timeout 20m --shrink-time 1ms',
    reports: ['html', 'junit'],
    claimOfJson: claimOfObject,
    steps: 6,
    numRuns: 2,
  },
};

interface Case {
  readonly outcome: Outcome;
  readonly isStrict: boolean;
  readonly isJson: boolean;
  readonly interruptAfter: number | undefined;
}

async function claimsOf(command: Command, { outcome, isStrict, isJson, interruptAfter }: Case) {
  const { scenario, cfg } = OUTCOMES[outcome];
  const isOfFile = command.words.startsWith('downtime') || outcome === 'a warning about a file';
  const flags = [
    ...command.reports.map((format) =>
      format === 'junit' ? '--junit r.junit' : `--report ${format}=r.${format}`,
    ),
    ...(isStrict ? ['--strict'] : []),
    ...(isJson ? ['--json'] : []),
  ];
  const { status, stdout, stderr, files } = await zabsim(`${command.words} ${flags.join(' ')}`, {
    disk: { 's.yaml': SCENARIO + scenario, 'zoo.cfg': CFG + (isOfFile ? cfg : ''), 'summary.md': '' },
    env: { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' },
    ...(interruptAfter !== undefined && { interruptWhen: afterSteps(interruptAfter) }),
  });
  const textOf = (name: string): string => files.get(name) ?? expect.fail(`${name} is missing: ${stderr}`);
  const ofFiles = command.reports.map((format): [string, Claim] => {
    const claim = (format === 'json' ? command.claimOfJson : FILE_CLAIMS[format])(textOf(`r.${format}`));
    // If the interrupt comes after the last run, only the terminal has a line about it.
    return [format, format === 'text' && !claim.isInterrupted ? { isRed: claim.isRed } : claim];
  });
  const terminal = `${stdout}\n${stderr.replace(/^::.*/gm, '')}`;
  const claims: readonly [string, Claim][] = [
    isJson ? ['--json', command.claimOfJson(stdout)] : ['terminal', claimOfText(terminal)],
    ['GitHub', claimOfGithub(stderr, textOf('summary.md'))],
    ...ofFiles,
  ];
  return { status, claims };
}

async function checkAgreement(command: Command, one: Case): Promise<void> {
  const { status, claims } = await claimsOf(command, one);
  const expected = OUTCOMES[one.outcome].status;
  const whole = expected === 'ifStrict' ? Number(one.isStrict) : expected;
  expect(one.interruptAfter === undefined ? [whole] : [whole, 130]).toContain(status);
  const ofStatus: Claim = { isInterrupted: status === 130, isRed: status === 130 ? undefined : status === 1 };
  for (const field of ['isRed', 'isInterrupted', 'runs'] as const) {
    const said = [['exit status', ofStatus] as const, ...claims].filter(
      ([, claim]) => claim[field] !== undefined,
    );
    const values = new Set(said.map(([, claim]) => claim[field]));
    const table = said.map(([name, claim]) => `${name}: ${claim[field]}`).join(', ');
    expect(values.size, `${field}: ${table}`).toBeLessThanOrEqual(1);
  }
}

describe('all outputs agree with the exit status and with each other', () => {
  it.each(Object.entries(COMMANDS))(
    'for `%s`, whatever its outcome and whenever it is interrupted',
    async (_, command) => {
      const outcomes = Object.keys(OUTCOMES) as Outcome[];
      const cases = fc.record({
        outcome: fc.constantFrom(...outcomes),
        isStrict: fc.boolean(),
        isJson: fc.boolean(),
        interruptAfter: fc.option(fc.nat(command.steps), { nil: undefined, freq: 3 }),
      });
      // Each outcome comes at least once without an interrupt, and the warning with --strict.
      const examples = outcomes
        .slice(0, command.numRuns < RUN.numRuns ? 4 : undefined)
        .map((outcome, index): [Case] => [
          { outcome, isStrict: index >= 3, isJson: index % 2 === 1, interruptAfter: undefined },
        ]);
      await fc.assert(
        fc.property(cases, (one) => checkAgreement(command, one)),
        { examples, numRuns: examples.length + command.numRuns, endOnFailure: true },
      );
    },
  );
});

it('`fuzz FILE` writes its reports if it is interrupted before the first run', async () => {
  const one = { outcome: 'a pass', isStrict: false, isJson: true, interruptAfter: 0 } as const;
  const { status, claims } = await claimsOf(defined(COMMANDS.fuzz, 'fuzz'), one);
  expect([status, ...claims.map(([, claim]) => claim.isInterrupted)]).toEqual([130, true, true, true, true]);
});
