/** Checks that the hooks fit new jars. A hook that the code passes by would make the checkers accuse a sound server. */
import { readFileSync } from 'node:fs';
import { assert } from '../../../../protocol/assert.ts';
import type { RunPlan } from '../../../../sim/model/plan/plan.ts';
import type { AskServer } from '../../../../sim/model/plan/real-recording.ts';
import { RealServersError } from '../../../../sim/addons/java/servers/errors.ts';
import { type Jars, javaSources } from '../../../../sim/addons/java/servers/installation.ts';
import type { Launcher } from '../../../../sim/addons/java/servers/launcher.ts';
import { Cache, stampsOf } from '../../../../sim/addons/java/jvm/cache.ts';
import { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { runRound } from '../../../../sim/addons/java/servers/round.ts';
import { JudgedRun } from '../../../../sim/run/judged-run.ts';
import { loadText } from '../../../format/loader.ts';
import { shownProperties } from './properties.ts';
import { DUTIES, HookDuties } from './hook-duties.ts';
import { inRoundFolder } from './round-folder.ts';

const SEED = '1';
/** A standalone server has hooks of its own. */
const SCENARIOS = ['zk1, zk2', 'zk1'].map(
  (servers) => `name: fit
description: A client watches a znode, and creates, changes and deletes it.
ensemble: { servers: [${servers}], tickTime: 500ms }
processes: { boot: 10ms }
clients:
  app:
    does:
      - { every: 100ms, exists: /a, watch: true }
      - { every: 300ms, from: 50ms, create: /a }
      - { every: 300ms, from: 150ms, set: /a, data: b }
      - { every: 300ms, from: 250ms, delete: /a }
duration: 3s
settling: 5s
`,
);

type Runner = LockstepHost | Launcher;

interface Build {
  readonly jars: Jars;
  /** As plans name it. */
  readonly release: string;
}

/** Throws RealServersError if a hook does not fit. An empty folder in the cache says that all do. */
export async function checkFit(
  runner: Runner,
  { jars, release }: Build,
  temporary: string,
  signal: AbortSignal,
): Promise<void> {
  const hooks = javaSources('hooks', 'weaver').map((file) => readFileSync(file, 'utf8'));
  const key = [...hooks, ...DUTIES.flat(), ...SCENARIOS, ...jars.entries.flatMap(stampsOf)];
  // A property can switch on code that passes the hooks by.
  const build = [jars.path, ...shownProperties(runner.properties)].join(' with ');
  await new Cache(temporary).folder([...key, ...runner.properties], async () => {
    for (const scenario of SCENARIOS) {
      const misfit = await misfitIn(planOf(scenario, release), runner, signal);
      if (misfit !== undefined)
        throw new RealServersError(
          `Zabsim does not fit this build, ${build}: in a run without faults, ${misfit}.`,
        );
    }
  });
}

function planOf(scenario: string, release: string): RunPlan {
  const loaded = loadText('fit.yaml', scenario);
  assert(loaded.ok, 'the scenario that checks the hooks is valid');
  const { plan } = loaded;
  return { ...plan, release, serverReleases: plan.ensemble.servers.map(({ sid }) => ({ sid, release })) };
}

async function misfitIn(plan: RunPlan, runner: Runner, signal: AbortSignal): Promise<string | undefined> {
  const duties = new HookDuties();
  const real =
    runner instanceof LockstepHost
      ? overheard(runner.attach(plan), duties)
      : await inRoundFolder('fit', signal, (folder) =>
          runRound(plan, SEED, { launcher: runner, folder, signal }),
        );
  for (const [, sid, line] of real.real?.reports ?? []) duties.onReport(sid, line);
  new JudgedRun(real, SEED, { checkers: false, sinks: [duties] }).runToEnd();
  return duties.misfit;
}

/** The same plan in lockstep, but `duties` gets each report. */
function overheard(plan: RunPlan, duties: HookDuties): RunPlan {
  const { real } = plan;
  assert(real?.lockstep !== undefined && 'open' in real.lockstep, 'the servers are at hand');
  const ask = real.lockstep.open(plan);
  const overhear: AskServer = (sid, request) => {
    const answer = ask(sid, request);
    for (const line of answer.split('\n')) if (line.startsWith('{')) duties.onReport(sid, line);
    return answer;
  };
  return { ...plan, real: { ...real, lockstep: { round: 1, open: () => overhear } } };
}
