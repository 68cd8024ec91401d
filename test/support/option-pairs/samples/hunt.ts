/** The samples of `hunt`, and of `replay` with a program. */
import { resolve } from 'node:path';
import { defined } from '../../../../protocol/assert.ts';
import { commandInFolder } from '../../reports/real-command-line.ts';
import type { CommandSample, Effects, Output } from '../sample.ts';
import { disk, fails, has, JSON_OUTPUT, shownIn, unless, wrote, ZOO_CFG } from './shared.ts';

/** It fails, unless a further word says otherwise. */
const PROGRAM = `-- ${process.execPath} ${resolve('test/testdata/paired-program.mjs')}`;

/** The job of each round that started the program. */
const jobs: Output<readonly string[]> = ({ files }) => files.get('jobs.txt')?.trim().split('\n') ?? [];

const hasRounds = (count: number) => ({
  lastWords: 'passes',
  shows: ((ended) => jobs(ended).length === count) satisfies Output,
});

const failureFile: Output<string> = ({ files }) =>
  files.entries().find(([name]) => /^(\.zabsim|saved)\/.*\.yaml$/.test(name))?.[1] ?? '';

const { '--config': config, ...ofPlans } = shownIn(failureFile);

const OF_ROUNDS = {
  ...ofPlans,
  ...JSON_OUTPUT,
  '--failures': { value: 'saved', shows: wrote('saved') },
  // Without the option, the program that hangs gives up after three seconds.
  '--round-timeout': { value: '2s', lastWords: 'hangs', shows: has(/timeout|hung|not ended/i) },
  '--jobs': {
    value: '2',
    lastWords: 'passes',
    shows: (ended) => jobs(ended).includes('2'),
    partOf: ['--time'],
  },
} satisfies Effects;

export const HUNT: CommandSample = {
  command: 'hunt',
  disk: { 'zoo.cfg': `${ZOO_CFG}snapcount=5000\n` },
  further: (items) => `${unless(items, ['--rounds', '--time'], '--rounds 2')} ${PROGRAM}`,
  effects: {
    ...OF_ROUNDS,
    '--config': config,
    '--servers': { value: '5', shows: has(/zk5/, failureFile) },
    // One round without faults comes first, and at least one with faults follows.
    '--time': { value: '1ms', ...hasRounds(2) },
    '--rounds': { value: '3', ...hasRounds(4) },
    // Only the first round of shrinking can start within that time. More jobs would add rounds that confirm the
    // failure.
    '--shrink-time': {
      value: '1ms',
      lastWords: 'failsSecond',
      shows: (ended) => jobs(ended).length <= 3,
      partOf: ['--jobs'],
    },
    '--strict': { with: ['--config'], lastWords: 'passes', shows: fails },
  },
};

export const REPLAY_PROGRAM: CommandSample = {
  command: 'replay',
  mode: 'with a program',
  argument: 'hunted.yml',
  disk,
  async setUp() {
    const hunted = await commandInFolder(`hunt --seed 1 ${PROGRAM}`.split(' '));
    const [, text] = defined(
      hunted.files.entries().find(([name]) => name.endsWith('.yaml')),
      hunted.stderr,
    );
    return { disk: { 'hunted.yml': text } };
  },
  further: () => PROGRAM,
  refuses: [
    ...['--save saved.yaml', '--timeline', '--verbose', '--junit junit.xml', '--report json=runs.json'],
    ...['--path /', '--trace', '--trace=json', '--trace-only zk1', '--causes', '--no-causes', '--real'],
    '--config zoo.cfg',
  ],
  effects: { ...ofPlans, ...JSON_OUTPUT },
};
