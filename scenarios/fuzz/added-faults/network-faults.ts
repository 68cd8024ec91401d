/** Partitions, packet loss and the loss of a site, as faults that are added to a user's scenario. */
import type { Target } from '../../../sim/model/catalogues/targets.ts';
import type { Fault } from '../../../sim/model/plan/fault-plan.ts';
import { ALL_SERVERS, crashOf, cutOff } from '../generator/builders.ts';
import type { FaultBuilder } from '../generator/client-faults.ts';
import type { RandomSource } from '../generator/random-source.ts';
import type { Setting } from './setting.ts';

export type Injection = readonly [FaultBuilder, Target];

const LOSSES = [0.05, 0.2, 0.2, 0.4];

const lossOf =
  (loss: number): FaultBuilder =>
  (target): Fault => ({ kind: 'link', between: [target, ALL_SERVERS], oneWay: false, loss });

export function networkFault({ plan, targets, habits = [] }: Setting, random: RandomSource): Injection {
  const { servers } = plan.ensemble;
  const side: Target = {
    kind: random.oneOf(['minority', 'minorityWithLeader', 'minorityWithLeader'] as const),
  };
  const server: Target = { kind: random.oneOf(['leader', 'anyServer'] as const) };
  const client = random.anyOf(
    targets.filter((name) => !habits.some((one) => one.name === name && !one.usesZooKeeper)),
  );
  const site = random.anyOf(plan.sites ?? []);
  const lossy = lossOf(random.oneOf(LOSSES));
  // With fewer than three servers, there is no minority, and no server between two others.
  const ofMany = servers.length < 3 ? 0 : 1;
  return random.weighted<Injection>([
    [4 * ofMany, [cutOff, side]],
    [ofMany, [(target) => ({ ...cutOff(target), oneWay: true }), side]],
    [ofMany, [(target) => ({ kind: 'partition', groups: [[{ kind: 'rest' }], target], oneWay: true }), side]],
    [ofMany, [(target) => ({ kind: 'bridge', target }), server]],
    [servers.length < 2 ? 0 : 1, [lossy, server]],
    [client === undefined ? 0 : 3, [lossy, { kind: 'client', name: client ?? '' }]],
    [site === undefined ? 0 : 3, [siteLoss, { kind: 'site', name: site?.name ?? '' }]],
    [0.1, [lossy, { kind: 'allServers' }]],
  ]);
}

const siteLoss: FaultBuilder = (target, ms) =>
  crashOf(target, { power: 'lost', lose: 'some', restartAfterMs: ms });
