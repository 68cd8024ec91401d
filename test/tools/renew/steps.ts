import { recordingFiles, type RecordingKind } from './recordings.ts';

export interface Step {
  readonly writes: string;
  /** A step that needs more than Node runs only if it is named. */
  readonly needs?: string;
  /** The arguments for Node. */
  readonly command: () => readonly string[];
}

const tool =
  (...words: readonly string[]): Step['command'] =>
  () => ['test/tools/main.ts', ...words];

/** The files run one after the other, because two tests that write to the same page would undo each other's work. */
const testsOf =
  (wanted: RecordingKind): Step['command'] =>
  () => [
    'node_modules/vitest/vitest.mjs',
    'run',
    ...recordingFiles().flatMap(({ path, kind }) => (kind === wanted ? [path] : [])),
    ...['--maxWorkers=1', '--update'],
  ];

/** The steps run in this order. Seeds come first, because tests and examples use them. */
export const STEPS: Readonly<Record<RecordingKind | 'seeds' | 'real-seeds' | 'screenshots', Step>> = {
  seeds: { writes: 'the tuned seeds', command: tool('seeds') },
  'real-seeds': {
    writes: 'also the tuned seeds for real servers',
    needs: 'Java 25',
    command: tool('seeds', '--real'),
  },
  traces: { writes: 'test/testdata/traces', command: testsOf('traces') },
  tables: {
    writes: 'the generated tables in documents, and the schema of --json',
    command: testsOf('tables'),
  },
  snapshots: {
    writes: 'test/golden, the page of commands, and all other snapshots of tests',
    command: testsOf('snapshots'),
  },
  examples: { writes: 'the output of commands in documents', command: testsOf('examples') },
  screenshots: { writes: 'the pictures of the page', needs: 'Chromium', command: tool('screenshots') },
};

export const chosenSteps = (names: readonly string[]): readonly (readonly [string, Step])[] =>
  Object.entries(STEPS).filter(([name, { needs }]) =>
    names.length === 0 ? needs === undefined : names.includes(name),
  );
