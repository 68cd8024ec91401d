/** Holds the reader against bash and dash. They find only the programs in a temporary folder, which open no socket. */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '../../../../../../protocol/assert.ts';
import { answerTo } from '../../../../../../scenarios/addons/deployments/read/probe-answers.ts';
import { tryCommand } from '../../../../../../scenarios/addons/deployments/read/probe-programs.ts';
import { ifUnderstood, isKnown } from '../../../../../../scenarios/addons/deployments/read/shell/system.ts';
import { startOf } from '../../../../../../scenarios/addons/deployments/read/start-script.ts';
import { newFolder } from '../../../../../support/reports/real-command-line.ts';
import { manifest, read } from '../files.ts';
import { scripts } from './scripts.ts';
import { seedCount } from '../../../../../support/nightly.ts';

const SCRIPTS = await fc.sample(scripts, { seed: 1, numRuns: seedCount({ always: 1000, nightly: 5000 }) });
const VARIABLES = { A: 'imok', B: ' b  c', N: '1', EMPTY: '' };
const env = Object.entries(VARIABLES).map(([name, value]) => ({ name, value }));
const { container } = defined(read(manifest({ env }))?.deployment?.servers[2], 'a server');

const answers = ['ruok', 'isro', 'srvr', 'mntr'].map(
  (word) => `${word}*) printf '${answerTo(word, 'leader')}';;`,
);
const STAND_INS = {
  nc: `#!/bin/dash\nread -r word; case $word in ${answers.join(' ')} esac`,
  hostname: '#!/bin/dash\necho zk-2',
  'zkServer.sh': '#!/bin/dash\nprintf "started with %s" "$A§$B§$C§$N§"',
};
const PROGRAMS = {
  sh: '/bin/dash',
  ...Object.fromEntries(
    'cat cut env expr grep seq true'.split(' ').map((name) => [name, `/usr/bin/${name}`]),
  ),
};

/** Returns the output and the status of each script. One shell starts them all, which is much quicker than Node. */
function realEnds(shell: string, texts: readonly string[]): readonly { output: string; status: number }[] {
  const folder = newFolder(STAND_INS);
  for (const name of Object.keys(STAND_INS)) chmodSync(join(folder, name), 0o755);
  for (const [name, path] of Object.entries(PROGRAMS)) symlinkSync(path, join(folder, name));
  const loop = `for script; do /bin/${shell} -c "$script"; printf '\\0%s\\0' $?; done`;
  const printed = execFileSync('/bin/dash', ['-c', loop, 'loop', ...texts], {
    cwd: folder,
    env: { ...VARIABLES, HOSTNAME: 'zk-2', PATH: folder },
    stdio: ['ignore', 'pipe', 'ignore'],
    encoding: 'utf8',
    // This limit only ends a loop that hangs.
    timeout: 20 * 60_000,
  }).split('\0');
  return texts.map((_, index) => ({
    output: printed[2 * index] ?? '',
    status: Number(printed[2 * index + 1]),
  }));
}

describe.skipIf(!['/bin/bash', ...Object.values(PROGRAMS)].every((path) => existsSync(path))).each([
  ['bash', 'bash'],
  ['sh', 'dash'],
  ['sh', 'bash --posix'],
])('a script for %s that the reader understands, in %s,', (dialect, shell) => {
  it('has the same status and output as a probe', () => {
    const server = { container, listeners: [{ speaks: 'client', port: '2181' }] } as const;
    const understood = SCRIPTS.flatMap((script) => {
      const end = ifUnderstood(() => tryCommand([dialect, '-c', script], server, 'leader'));
      return end ? [{ script, status: end.status, output: end.output }] : [];
    });
    const ends = realEnds(
      shell,
      understood.map(({ script }) => script),
    );
    const wrong = understood
      .map((ours, index) => ({ ...ours, real: ends[index] }))
      .filter(
        ({ status, output, real }) =>
          status !== real?.status || (output !== real?.output && !output.includes('${')),
      );
    expect(wrong.slice(0, 5)).toEqual([]);
    expect(understood.length).toBeGreaterThan(SCRIPTS.length / 8);
  });

  it('starts a server with the same variables', () => {
    const understood = SCRIPTS.flatMap((text) => {
      const script = `${text}\nexec zkServer.sh start-foreground`;
      const { variables, line } = startOf({ ...container, command: [dialect, '-c', script] });
      const values = ['A', 'B', 'C', 'N'].map((name) => variables.get(name) ?? '');
      return line ? [{ script, values }] : [];
    });
    const ends = realEnds(
      shell,
      understood.map(({ script }) => script),
    );
    const wrong = understood
      .map((ours, index) => ({ ...ours, real: ends[index]?.output.split('started with ')[1]?.split('§') }))
      .filter(
        ({ values, real }) => !real || values.some((value, index) => isKnown(value) && value !== real[index]),
      );
    expect(wrong.slice(0, 5)).toEqual([]);
    expect(understood.length).toBeGreaterThan(SCRIPTS.length / 10);
  });
});
