/**
 * Matches the server lines of a stated zoo.cfg to the containers. `serverIn` has already read that file like a mounted
 * one, so this adds only what a statement can't say: which container has which id.
 */
import { counted } from '../../../../sim/kernel/numbers.ts';
import { toProblem } from '../../../io/problem.ts';
import { isLocal } from '../../../format/zoo-cfg/addresses.ts';
import type { Launch } from '../../../format/zoo-cfg/zoo-cfg.ts';
import { hostOf } from './assumed-members.ts';
import { mayHoldData } from './known.ts';
import { isAt, knownId, listedServers } from './findings.ts';
import { type DeployedServer, serverWith } from './server.ts';
import type { Word } from './value.ts';

/** A statement must have a server line for each container, or it's out of date. */
export function withStatedIds(servers: readonly DeployedServer[]): readonly DeployedServer[] {
  const stated = servers.find(({ isStated, declined }) => isStated && !declined);
  if (stated === undefined) return servers;
  const count = Math.max(1, listedServers(stated).length);
  if (count === servers.length) return withIds(servers, stated.lines);
  const message = `the stated zoo.cfg has ${counted(count, 'server')}, and this file has ${servers.length}`;
  return servers.map((server) => ({
    ...server,
    declined: toProblem(server.container.countAt, message, 'a server line for each container'),
  }));
}

/** Unless the files give a server its id, it gets the line with its name, or else the line at its place in the file. */
function withIds(servers: readonly DeployedServer[], stated: readonly Word[]): readonly DeployedServer[] {
  const members = listedServers({ lines: stated });
  const areNamed = members.every(({ host }) => isLocal(host) || servers.some((one) => isAt(one, host)));
  const unnamed = members.find(({ host }) => isLocal(host));
  const ids = servers.map(
    (one, index) =>
      knownId(one) ??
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
  return servers.map((server, index) => {
    const myid = server.myid ?? { text: ids[index] ?? '1', at: server.container.image.at, isComputed: true };
    return server.isStated ? { ...server, lines, myid } : server;
  });
}

/** Gives all servers a typical zoo.cfg and new ids, for a caller that needs only their containers. */
export function withAnyZooCfg(servers: readonly DeployedServer[], launch: Launch): readonly DeployedServer[] {
  const lines = usualLines(servers);
  return servers.map(({ container }) => ({
    ...serverWith(container, launch, lines),
    myid: undefined,
  }));
}

function usualLines(servers: readonly DeployedServer[]): readonly Word[] {
  const [first] = servers;
  if (first === undefined) return [];
  const { mounts, image } = first.container;
  const folder = mounts.find(({ path }) => mayHoldData(path) && !path.includes('${'))?.path ?? '/data';
  return [
    ...`tickTime=2000 initLimit=10 syncLimit=5 clientPort=2181 4lw.commands.whitelist=*`.split(' '),
    `dataDir=${folder}`,
    ...servers.map((one, index) => `server.${index + 1}=${hostOf(one)}:2888:3888`),
  ].map((text) => ({ text, at: image.at }));
}
