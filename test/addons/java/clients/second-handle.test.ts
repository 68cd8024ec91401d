import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import type { RunResult } from '../../../../sim/model/trace/result.ts';
import { commandInFolder } from '../../../support/reports/real-command-line.ts';

const CLASS_PATH = `${resolve('test/addons/java/clients/SecondHandle.java')}:/usr/share/java/zookeeper.jar`;

it.each([
  [0, true],
  [1500, false],
])(
  "a Java lock on a process's second handle, left %i ms after it notices `expire`, keeps mutual-exclusion: %s",
  async (ms, kept) => {
    const program = `java: SecondHandle, args: ['{connectString}', '${ms}']`;
    const scenario = `ensemble: { servers: 3, tickTime: 500ms }
clients: { ann: { ${program}, start: 1s }, ben: { ${program}, start: 3s } }
timeline: [{ at: 5s, isolate: ann, for: 9s }, { at: 5100ms, expire: ann }]
duration: 25s`;
    const words = ['run', 's.yaml', '--seed', '1', '--no-causes', '--json', '--class-path', CLASS_PATH];
    const { stdout, stderr } = await commandInFolder(words, { disk: { 's.yaml': scenario } });
    expect(stdout, stderr).not.toBe('');
    const { promises } = JSON.parse(stdout) as RunResult;
    expect(promises.find(({ name }) => name === 'mutual-exclusion')?.kept).toBe(kept);
  },
);
