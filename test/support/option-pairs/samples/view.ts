/** The samples of `view`. */
import { readFileSync } from 'node:fs';
import { omit } from 'es-toolkit/object';
import type { CommandSample, Output } from '../sample.ts';
import { OF_REAL_ONLY } from './run.ts';
import { disk, has, OF_PLANS, textsIn } from './shared.ts';

export const viewedPage: Output<string> = ({ stdout: path }) => readFileSync(path.trim(), 'utf8');

export const VIEW = {
  command: 'view',
  argument: 's.yaml',
  disk,
  plans: (ended) => textsIn(viewedPage(ended)),
  answer: viewedPage,
  refuses: OF_REAL_ONLY,
  effects: {
    ...OF_PLANS,
    '--swarm': { replacesArgument: true },
    '--strict': {},
    '--no-open': { changes: has(/the browser opens/) },
  },
} satisfies CommandSample;

export const VIEW_WATCH: CommandSample = {
  ...VIEW,
  mode: '--watch',
  onlyPairsOf: ['--watch'],
  readyWhen: /^http:.*\n/,
  // The address is that of the server which this command has just started.
  visit: async ({ stdout }) => (await fetch(stdout.trim())).text(),
  plans: ({ visited }) => textsIn(visited),
  // The page names its own address, which is random.
  answer: ({ visited }) => visited.replace(/<meta name="changes".*?>/, ''),
  refuses: ['--swarm', '--real'],
  effects: {
    ...omit(VIEW.effects, ['--swarm']),
    '--watch': { always: true, shows: ({ visited }) => visited !== '' },
  },
};
