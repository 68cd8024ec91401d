import { mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { RunPlan } from '../../../sim/plan/plan.ts';
import { LockstepHost } from '../../../sim/java-servers/lockstep-host.ts';
import { JudgedRun } from '../../../sim/run/judged-run.ts';
import type { RunResult } from '../../../sim/trace/result.ts';
import { Trace } from '../../../sim/trace/trace.ts';
import { moveContent } from './round-folder.ts';

interface Repetition {
  readonly round?: number;
  /** With a folder, the servers write logs, which cost time, and their files are moved there. */
  readonly folder?: string;
}

/** Makes a round in lockstep again, and returns its fingerprint. */
export function repeatRound(host: LockstepHost, plan: RunPlan, seed: string, how: Repetition): string {
  const [{ round = 1, folder }, trace] = [how, new Trace()];
  const live = host.attach(plan, { round, hasLogs: folder !== undefined });
  new JudgedRun(live, seed, { checkers: false }, trace).runToEnd();
  if (folder !== undefined)
    for (const ofServer of host.serverFolders) {
      mkdirSync(join(folder, basename(ofServer)));
      moveContent(ofServer, join(folder, basename(ofServer)));
    }
  return trace.fingerprint();
}

/** Whether a new JVM makes the same run. The JVM of `host` goes on, because its compiled code is warm. */
export function isRepeatable(
  host: LockstepHost,
  plan: RunPlan,
  { seed, fingerprint }: Pick<RunResult, 'seed' | 'fingerprint'>,
  how: Repetition = {},
): boolean {
  const fresh = new LockstepHost(host.classes, host.forWorkers.folder);
  try {
    return repeatRound(fresh, plan, seed, how) === fingerprint;
  } finally {
    fresh.close();
  }
}
