import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadScenario } from '../../../../scenarios/format/loader.ts';
import { serve } from '../../../../scenarios/addons/serve/serve.ts';
import { quickPlan } from '../../../../scenarios/addons/serve/served-plan.ts';
import { fileTape } from '../../../../scenarios/addons/serve/tape.ts';
import { listen } from '../../../../sim/addons/serve/listen.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { temporaryFolder } from '../../../addons/serve/temporary.ts';
import { DISK } from '../../../../scenarios/io/files.ts';

const OPTIONS = { plan: quickPlan({ servers: 1 }), seed: '1', formatProblems: () => '' };

describe('serve', () => {
  it('completes its tape when it is aborted, and the tape replays as the same run', async () => {
    const path = join(temporaryFolder(), 'a.tape');
    const user = new AbortController();
    const tape = fileTape(path);
    await serve({ ...OPTIONS, tape }, user.signal, ({ recorded }) => {
      recorded.inject({ crash: 'zk1' });
      user.abort();
    });
    const loaded = loadScenario(path, DISK);
    if (!loaded.ok) return expect.unreachable('the tape cannot be loaded');
    expect(runSimulation(loaded.plan, '1')).toMatchObject({
      fingerprint: loaded.plan.recorded?.fingerprint,
      faults: [{ kind: 'crash' }],
    });
  });

  it.each(['clientPort', 'adminPort', 'controlPort'])('names %s if that port is in use', async (option) => {
    const other = createServer();
    onTestFinished(() => void other.close());
    const options = { ...OPTIONS, [option]: await listen(other, '127.0.0.1', 0) };
    await expect(serve(options, AbortSignal.abort(), () => undefined)).rejects.toMatchObject({ option });
  });
});
