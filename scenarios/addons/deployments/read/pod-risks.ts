/** Finds what can take several pods away at once, or keep them from finding each other. */
import type { Problem } from '../../../io/problem.ts';
import { risk } from '../../../format/zoo-cfg/risks.ts';
import { containersIn, type Manifest, nameOf, publishesUnready, selects, templateOf } from './objects.ts';
import type { Value } from './value.ts';

/** How many of the pods a budget lets go at once. Kubernetes rounds a percentage up. */
function allowedBy(budget: Value, pods: number): number {
  const countOf = ({ text }: Value): number =>
    text.endsWith('%') ? Math.ceil((Number.parseInt(text) * pods) / 100) : Number(text);
  const least = budget.get('spec.minAvailable');
  return least.exists ? pods - countOf(least) : countOf(budget.get('spec.maxUnavailable'));
}

/** Two servers need each other, so no budget that lets a drain go on can help them. */
function budgetRisks(workload: Value, { all }: Manifest, members: number): readonly Problem[] {
  if (members < 3) return [];
  const budget = all('PodDisruptionBudget').find((one) => selects(one.get('spec.selector'), workload));
  if (budget === undefined)
    return [
      risk('noDisruptionBudget', workload.at, 'no PodDisruptionBudget in this file covers the servers'),
    ];
  const allowed = allowedBy(budget, members);
  return allowed >= members / 2
    ? [
        risk(
          'noDisruptionBudget',
          budget.at,
          `the budget lets ${allowed} of the ${members} servers go at once`,
        ),
      ]
    : [];
}

/** A rule keeps replicas apart only if it selects them. A single pod may name its peers, or its node. */
function isSpread(workload: Value): boolean {
  const pod = templateOf(workload).get('spec');
  const rules = [
    ...pod.get('affinity.podAntiAffinity').entries.values(),
    pod.get('topologySpreadConstraints'),
  ]
    .flatMap(({ items }) => items)
    .map((rule) => rule.entries.get('podAffinityTerm') ?? rule);
  return Number(workload.get('spec.replicas').text) > 1
    ? rules.some((rule) => selects(rule.get('labelSelector'), workload))
    : rules.length > 0 ||
        ['nodeName', 'nodeSelector', 'affinity.nodeAffinity'].some((key) => pod.get(key).exists);
}

export function risksOf(workload: Value, manifest: Manifest, members: number): readonly Problem[] {
  const pod = templateOf(workload).get('spec');
  const service = manifest
    .all('Service')
    .find((one) => nameOf(one) === workload.get('spec.serviceName').text);
  const hasProbe = containersIn(workload).some((one) => one.get('readinessProbe').exists);
  return [
    ...budgetRisks(workload, manifest, members),
    ...(isSpread(workload) ? [] : [risk('mayShareNode', pod.at, 'the pods have no anti-affinity')]),
    ...(service && hasProbe && !publishesUnready(service)
      ? [
          risk(
            'notReadyUnpublished',
            service.get('spec').at,
            `the service ${nameOf(service)} lacks publishNotReadyAddresses`,
          ),
        ]
      : []),
  ];
}
