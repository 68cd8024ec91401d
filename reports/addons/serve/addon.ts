/** Real programs use a simulated ensemble: `serve`, `control` and `hunt`. */
import type { Addon } from '../../cli/addon.ts';
import * as options from './command-options.ts';

export const serve: Addon = {
  groups: [
    {
      job: 'Test programs that use ZooKeeper',
      commands: [
        {
          name: 'serve',
          summary: 'start a simulated ensemble for real clients',
          description:
            'Starts a simulated ensemble on real ports, until you stop it. The first line of the output is the connect string.',
          page: 'other-languages.md',
          addOptions: options.serve,
          load: async () => (await import('./serve.ts')).serve,
        },
        {
          name: 'control',
          summary: 'inject a fault into a running ensemble, or query it',
          description:
            'Sends one command to the ensemble of a running `zabsim serve` or `zabsim hunt`, and prints the answer as JSON.',
          page: 'other-languages.md',
          addOptions: options.control,
          load: async () => (await import('./control.ts')).control,
        },
        {
          name: 'hunt',
          summary: 'search for faults that make your program fail',
          description:
            'Runs a test program in any language again and again, each round against a new ensemble with random faults. If a round fails, its faults are shrunk and written to a file.',
          page: 'other-languages.md',
          addOptions: options.hunt,
          load: async () => (await import('./hunt.ts')).hunt,
        },
      ],
    },
  ],
  codeFor({ name, words: [word, program] }) {
    // `zabsim replay FILE -- PROGRAM` repeats a failure of `hunt`.
    if (name !== 'replay' || !Array.isArray(program) || program.length === 0) return undefined;
    return import('../../../scenarios/explain/replay/pasted-token.ts').then(async ({ splitToken }) =>
      splitToken(String(word), program) === undefined
        ? (await import('./hunt.ts')).replayHunt
        : (await import('../../cli/replay.ts')).replayScenario,
    );
  },
};
