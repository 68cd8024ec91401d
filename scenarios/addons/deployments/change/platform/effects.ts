/** The side effects that depend on the platform or on the image. */
import type { Sid } from '../../../../../protocol/ids.ts';
import type { DeployedServer } from '../../read/server.ts';
import { type Change, deployedAs, serversOf, sidsOf, type Version } from '../change.ts';
import type { SideEffect } from '../side-effect.ts';
import { portsBeside } from './obstacles.ts';
import { stoppedIn } from './stops.ts';

export const platformEffects = (change: Change): readonly SideEffect[] => [
  ...ofRepair(change),
  ...olderCompose(change),
];

/** The runs cannot have the old settings, because no server starts with them. */
const ofRepair = ({ repaired: [error] = [], before }: Change): readonly SideEffect[] =>
  error === undefined
    ? []
    : [
        {
          text: `${before.path} has an error in line ${error.line}: ${error.message}. The runs assume that the servers which it has not reached run as the new file says, and restart each one that the new file changes.`,
        },
      ];

/** Compose stopped them from its commit 1076f1d9a until 342a2a9e7. */
function olderCompose(change: Change): readonly SideEffect[] {
  const containersOf = (sids: readonly Sid[]) =>
    sids.flatMap((sid) => deployedAs(change.after, sid)?.container ?? []);
  const stopped = containersOf(stoppedIn(change));
  const isDependent = containersOf(sidsOf(change.after.ensemble)).some(
    (one) =>
      !stopped.includes(one) &&
      stopped.some(({ name }) => one.definition.get('depends_on').entries.has(name)),
  );
  return isDependent && change.statement.restarts === undefined
    ? [
        {
          text: 'From 2.29.4 until before 2.35.0, Compose also stops the servers that depend on a replaced one, unless it gets --no-deps.',
        },
      ]
    : [];
}

export const ADMIN_PORT_QUESTION = 'whether port 8080 is free';

/** A container has ports of its own, and its file tells who else has them. Confluent's image has Kafka's jars. */
export function inContainers(effect: SideEffect, version: Version): readonly SideEffect[] {
  const servers = serversOf(version);
  if (effect.isOfApacheJars && servers.some(({ image }) => image && !image.hasPrometheus)) return [];
  const isFree = (server: DeployedServer): boolean =>
    server.image !== undefined && !server.container.usesHostNetwork && !portsBeside(server).has('8080');
  const isKnown = servers.length > 0 && servers.every(isFree);
  return [effect.question === ADMIN_PORT_QUESTION && isKnown ? { text: effect.text } : effect];
}
