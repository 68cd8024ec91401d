/** Turns the containers' limits into the cores of a run, and names the limits that no run has. */
import { type Problem, toProblem } from '../../io/problem.ts';
import { grouped } from '../../../sim/kernel/numbers.ts';
import { dataSizeText } from '../../../sim/kernel/quantities.ts';
import type { RunPlan } from '../../../sim/model/plan/plan.ts';
import { USUAL_CPU } from '../../../sim/model/plan/plan-defaults.ts';
import type { WrittenKeys } from '../../format/keys-of-files.ts';
import type { CpuLimit } from './read/container.ts';
import type { Deployment } from './read/deployment.ts';
import { mebibytes } from './read/findings.ts';
import type { DeployedServer } from './read/server.ts';
import { mergedByMessage } from './read/zoo-cfgs.ts';

/** All servers of a run have the same cores, so they get the lowest limit. */
const lowestLimit = ({ servers }: Deployment): CpuLimit | undefined =>
  servers.flatMap(({ container }) => container.cpuLimit ?? []).toSorted((a, b) => a.cores - b.cores)[0];

/** The CPU limit that runs give each server, within the range that a scenario's `cpu.cores` accepts. */
export function coresOf(deployment: Deployment): number | undefined {
  const limit = lowestLimit(deployment);
  return limit && Math.min(Math.max(limit.cores, 0.001), 1000);
}

/** For `ensemble.config`. A scenario's own `cpu.cores` or `cpu: unlimited` overrides the limit, like any other key. */
export function withCpuKey<Scenario extends WrittenKeys>(
  written: Scenario,
  deployment: Deployment,
): Scenario {
  const cores = coresOf(deployment);
  const { cpu } = written;
  return cores === undefined || typeof cpu === 'string' ? written : { ...written, cpu: { cores, ...cpu } };
}

/**
 * For `--config` and `downtime`. The limit replaces the default cores. A scenario that chose fewer cores keeps them,
 * because that's how it provokes an overload.
 */
export function withCpuLimit(plan: RunPlan, deployment: Deployment): RunPlan {
  const limit = coresOf(deployment);
  if (limit === undefined) return plan;
  const { cores, speed } = plan.cpu ?? USUAL_CPU;
  return { ...plan, cpu: { cores: cores === USUAL_CPU.cores ? limit : Math.min(cores, limit), speed } };
}

const notTested = (name: string, warning: Problem): Problem => ({
  ...warning,
  objection: { outcome: 'notTested', name },
});

/** The limits that can change how long clients wait, and that no run has. `check` runs nothing, so it accepts them. */
export const unsimulatedLimits = ({ servers }: Deployment, dataBytes = 0): readonly Problem[] =>
  mergedByMessage([
    ...servers
      .flatMap(({ container }) => container.unsimulated)
      .map(({ text, at }) => notTested(text, toProblem(at, `Zabsim doesn't simulate \`${text}\``, ''))),
    ...servers.flatMap((server) => dataAboveMemory(server, dataBytes)),
  ]);

/** A real server keeps all data on its heap, while a simulated one never runs out of memory. */
function dataAboveMemory({ heap, container }: DeployedServer, dataBytes: number): readonly Problem[] {
  const [what, memory] =
    heap && heap.bytes <= dataBytes
      ? (['heap', heap] as const)
      : (['memory limit', container.memoryLimit] as const);
  if (memory === undefined || memory.bytes > dataBytes) return [];
  const message = `${dataSizeText(dataBytes)} of data won't fit in the ${what} of ${grouped(mebibytes(memory.bytes))} MiB, and Zabsim doesn't simulate running out of memory`;
  return [notTested('memory', toProblem(memory.at, message, `a ${what} well above the size of the data`))];
}

export function unequalCpuLimits(deployment: Deployment): readonly Problem[] {
  const lowest = lowestLimit(deployment);
  if (!lowest || deployment.servers.every(({ container }) => container.cpuLimit?.cores === lowest.cores))
    return [];
  const message = `the servers have different CPU limits, and Zabsim gives all of them the lowest (${lowest.cores})`;
  return [notTested('cpuLimits', toProblem(lowest.at, message, 'the same limit for every server'))];
}
