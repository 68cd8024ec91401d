/** The samples of `view`. */
import { readFileSync } from 'node:fs';
import { omit } from 'es-toolkit/object';
import { loadText } from '../../../../scenarios/format/loader.ts';
import { writeScenario } from '../../../../scenarios/format/scenario.ts';
import { NO_FILES } from '../../../../scenarios/io/files.ts';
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

/** A page may hold the user's own text, whose lines differ from those of the written plan. */
function asZabsimWritesIt(text: string): string {
  const loaded = loadText('s.yaml', text, NO_FILES);
  return loaded.ok ? writeScenario(loaded.plan) : text;
}

export const VIEW_WATCH: CommandSample = {
  ...VIEW,
  mode: '--watch',
  onlyPairsOf: ['--watch'],
  readyWhen: /^http:.*\n/,
  // `view --watch` prints the address of the server that it has just started.
  visit: async ({ stdout }) => (await fetch(stdout.trim())).text(),
  plans: ({ visited }) => asZabsimWritesIt(textsIn(visited)),
  // The page names its own address, which is random.
  answer: ({ visited }) => visited.replace(/<meta name="changes".*?>/, ''),
  refuses: ['--swarm', '--real'],
  effects: {
    ...omit(VIEW.effects, ['--swarm']),
    '--watch': { always: true, shows: ({ visited }) => visited !== '' },
  },
};
