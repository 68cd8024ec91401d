/** Finds the probes and health checks that never pass, and says what the platform does then. */
import { type Problem, toProblem } from '../../../io/problem.ts';
import { risk } from '../../../format/zoo-cfg/risks.ts';
import { FALSE } from './booleans.ts';
import type { HealthCheck } from './health-checks.ts';
import { nameOf } from './objects.ts';
import type { Pods } from './operation.ts';
import { effectOfFailing, hasQuorumWithout, needsQuorumText } from './operation-risks.ts';
import type { Value } from './value.ts';

/** `project` is the whole Compose file. */
export function healthRisks(checks: readonly HealthCheck[], pods: Pods, project?: Value): readonly Problem[] {
  const services = project?.get('services').entries ?? new Map<string, Value>();
  const risksOf = (some: readonly HealthCheck[]): readonly Problem[] => [
    ...some.filter(({ result }) => result === 'fails').map((check) => failing(check, services)),
    ...waitForQuorum(some, pods, services),
  ];
  // A probe that may fail is already reported as not read.
  const uncertain = checks.filter(({ isCertain, kind }) => !isCertain && kind === undefined);
  return [
    ...risksOf(checks.filter(({ isCertain }) => isCertain)),
    ...risksOf(uncertain)
      .filter(({ cause }) => cause)
      .map(asUntested),
  ];
}

/** Something that wasn't read, or another release, may let the check pass. So it's neither a failure nor a pass. */
const asUntested = (found: Problem): Problem => ({
  ...toProblem(
    found,
    `if Zabsim has the right release and settings, ${found.message}`,
    'a check that a healthy server passes, or `--release` if yours is older',
  ),
  objection: { outcome: 'notTested', name: 'healthcheck' },
});

type Services = ReadonlyMap<string, Value>;

/** How a service depends on others. With `required: false`, Compose only warns. */
const dependenciesOf = (service: Value | undefined): readonly (readonly [string, Value])[] =>
  [...(service?.get('depends_on').entries ?? [])].filter(([, how]) => !FALSE.test(how.get('required').text));

const needsHealth = (how: Value): boolean => how.get('condition').text === 'service_healthy';

/** The first service that Compose starts only when this one is healthy (waitDependencies). */
export const waitingFor = (name: string, services: Services): string | undefined =>
  [...services].find(([, service]) =>
    dependenciesOf(service).some(([other, how]) => other === name && needsHealth(how)),
  )?.[0];

/** Compose itself leaves an unhealthy container alone. So without an effect, the warning has no harm. */
function failing(check: HealthCheck, services: Services): Problem {
  const { container } = check.server;
  const owner = container.pod ? nameOf(container.pod.workload) : container.name;
  const because = check.obstacle === undefined ? '' : `, because ${check.obstacle}`;
  const effect = effectOf(check, services);
  return effect === undefined
    ? toProblem(
        check.written.at,
        `the healthcheck always fails${because}`,
        'a check that a healthy server passes',
      )
    : risk(
        'failingCheck',
        check.written.at,
        `the ${check.name} of ${owner} always fails${because}; ${effect}`,
      );
}

function effectOf({ kind, server: { container } }: HealthCheck, services: Services): string | undefined {
  if (kind !== undefined) return `so ${effectOfFailing(kind)}`;
  if (container.isInSwarm) return 'so a swarm replaces the container again and again';
  const waiting = waitingFor(container.name, services);
  return waiting && `${waiting} waits for it, so Compose does not start ${waiting}`;
}

/** Servers may wait for the health of one that needs them for its quorum. A swarm ignores `depends_on`. */
function waitForQuorum(checks: readonly HealthCheck[], pods: Pods, services: Services): readonly Problem[] {
  const slow = checks.filter(({ needsQuorum, server }) => needsQuorum && !server.container.isInSwarm);
  const checkOf = (name: string) => slow.find(({ server }) => server.container.name === name);
  const awaitedBy = (name: string, seen: Set<string>): HealthCheck | undefined => {
    if (seen.has(name)) return undefined;
    seen.add(name);
    return dependenciesOf(services.get(name))
      .map(([other, how]) => (needsHealth(how) ? checkOf(other) : undefined) ?? awaitedBy(other, seen))
      .find(Boolean);
  };
  const waiting = pods.servers.filter(({ container }) => awaitedBy(container.name, new Set()));
  const name = waiting[0]?.container.name ?? '';
  const check = awaitedBy(name, new Set());
  if (check === undefined || hasQuorumWithout(waiting, pods)) return [];
  const message = `the healthcheck of ${check.server.container.name} ${needsQuorumText(pods)}, but Compose starts ${name} only when that has passed`;
  return [risk('failingCheck', check.written.at, message)];
}
