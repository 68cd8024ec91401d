/** Gives servers the zoo.cfg that their team has stated, because their own script or image writes it. */
import { counted } from '../../../../sim/kernel/numbers.ts';
import { toProblem } from '../../../io/problem.ts';
import { isLocal } from '../../../format/zoo-cfg/addresses.ts';
import type { StatedServers } from '../../../format/zoo-cfg/zoo-cfg.ts';
import { hostOf } from './assumed-members.ts';
import { mayHoldData } from './known.ts';
import { isAt, listedServers } from './findings.ts';
import { type DeployedServer, withSecretsHidden } from './server.ts';
import { linesOf, type Word } from './value.ts';

export const lacksZooCfg = ({ declined, hasUnknownMembers }: DeployedServer): boolean =>
  declined !== undefined || hasUnknownMembers === true;

export function withStatedZooCfg(
  servers: readonly DeployedServer[],
  { zooCfg }: StatedServers = {},
): readonly DeployedServer[] {
  if (zooCfg === 'any') return withLines(servers, usualLines(servers));
  if (zooCfg === undefined || !servers.some(lacksZooCfg)) return servers;
  const lines = withSecretsHidden(linesOf(zooCfg));
  const count = Math.max(1, listedServers({ lines }).length);
  if (count === servers.length) return withLines(servers, lines);
  const message = `the stated zoo.cfg has ${counted(count, 'server')}, and this file has ${servers.length}`;
  return servers.map((server) => ({
    ...server,
    declined: toProblem(server.container.countAt, message, 'a server line for each container'),
  }));
}

/** A server has the line with its name, or else the line at its place in the file. */
function withLines(servers: readonly DeployedServer[], stated: readonly Word[]): readonly DeployedServer[] {
  const members = listedServers({ lines: stated });
  const areNamed = members.every(({ host }) => isLocal(host) || servers.some((one) => isAt(one, host)));
  const unnamed = members.find(({ host }) => isLocal(host));
  const ids = servers.map(
    (one, index) =>
      (areNamed ? (members.find(({ host }) => isAt(one, host)) ?? unnamed) : members[index])?.id,
  );
  // The copy from a running server may have 0.0.0.0 in its own line.
  const named = (all: string, start: string, id: string): string => {
    const owner = servers[ids.indexOf(id)];
    return owner ? start + hostOf(owner) : all;
  };
  const lines = stated.map(({ text, at }) => ({
    text: text.replace(/^(\s*server\.(\d+)[\s=:]+)0\.0\.0\.0/, named),
    at,
  }));
  return servers.map(({ container, image, release, statedProbes }, index) => ({
    ...{ container, image, release, statedProbes, lines, isStated: true },
    ...{ jvmFlags: '', ownFile: undefined, unknown: [], ignored: [], declined: undefined },
    myid: { text: ids[index] ?? '1', at: container.image.at, isComputed: true },
  }));
}

function usualLines(servers: readonly DeployedServer[]): readonly Word[] {
  const [first] = servers;
  if (first === undefined) return [];
  const { mounts, image } = first.container;
  const folder = mounts.find(({ path }) => mayHoldData(path))?.path ?? '/data';
  return [
    ...`tickTime=2000 initLimit=10 syncLimit=5 clientPort=2181 4lw.commands.whitelist=*`.split(' '),
    `dataDir=${folder}`,
    ...servers.map((one, index) => `server.${index + 1}=${hostOf(one)}:2888:3888`),
  ].map((text) => ({ text, at: image.at }));
}
