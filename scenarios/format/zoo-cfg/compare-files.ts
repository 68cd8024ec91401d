import type { EnsembleConfig, ServerSpec } from '../../../protocol/config.ts';
import { definitionOf, SETTING_NAMES, zooCfgKey } from '../../../protocol/settings.ts';
import { type Problem, sortProblems, toProblem } from '../../io/problem.ts';
import { isWildcard } from './addresses.ts';
import { failing } from './objections.ts';
import {
  clientPortOf,
  hostOf,
  membersOf,
  type OwnFile,
  type OwnFiles,
  ownerOf,
  placeOf,
  wildcardOwner,
} from './own-file.ts';
import { SECRET_NAME } from './secrets.ts';

/**
 * The simulation has one configuration: that of the first file, with the host and the client port of each server. A
 * server without a file is taken to write its own address as the first file does.
 */
export function mergedConfig(files: OwnFiles): EnsembleConfig {
  const [{ config }] = files;
  const servers = config.servers.map((server): ServerSpec => {
    const own = files.find((file) => ownerOf(file) === server.sid);
    const port = own && files.length > 1 ? clientPortOf(own) : undefined;
    return {
      ...server,
      ...(isWildcard(server.host) && { host: hostOf(server.sid, files) ?? server.host }),
      ...(wildcardOwner(own ?? files[0], files) !== undefined && { wildcard: true as const }),
      ...(port !== undefined && { clientPort: port }),
    };
  });
  return { ...config, servers: withFreePorts(servers) };
}

/** Containers on one machine can have the same client port, which simulated servers cannot. */
function withFreePorts(servers: readonly ServerSpec[]): readonly ServerSpec[] {
  const taken = new Set<string>();
  return servers.map((server) => {
    let { clientPort } = server;
    while (clientPort > 0 && taken.has(`${server.host}:${clientPort}`)) clientPort++;
    taken.add(`${server.host}:${clientPort}`);
    return { ...server, clientPort };
  });
}

/** The lines of servers, groups and weights in which the other files differ from the first one. */
export function memberDifferences(files: OwnFiles): readonly Problem[] {
  const [first, ...others] = files;
  const expected = membersOf(first, files);
  return others.flatMap((other) => {
    const members = membersOf(other, files);
    const keys = [...new Set([...expected.keys(), ...members.keys()])];
    const differing = keys.filter((key) => members.get(key) !== expected.get(key));
    // Lines with the same text can differ by a local address. They are skipped here, because they get another warning.
    const problems = differing.flatMap(difference(first, other));
    return problems.map((one): Problem => ({ ...one, expected: '', cause: 'membersDiffer' }));
  });
}

/** Finds a wrong client port in another server's line. No server uses it, but clients see it in /zookeeper/config. */
export function clientPortDifferences(files: OwnFiles): readonly Problem[] {
  const found = files.flatMap((file) =>
    file.config.servers.flatMap(({ sid, clientAddress, clientPort }) => {
      const own = files.find((other) => ownerOf(other) === sid);
      const port = own && clientPortOf(own);
      if (clientAddress === undefined || port === undefined || port === clientPort) return [];
      const message = `the server lines differ: here server ${sid} has the client port ${clientPort}, but it listens at ${port}`;
      return toProblem(
        placeOf(file, `server.${sid}`),
        message,
        'the same lines in all files, because clients can read them',
      );
    }),
  );
  return found.slice(0, 1);
}

/** The simulation ignores these settings, but real servers that disagree about them cannot talk to each other. */
const AGREED_KEYS = ['sslQuorum', 'quorum.auth.serverRequireSasl'];

/** The lines of settings in which the other files differ from the first one. */
export function settingDifferences([first, ...others]: OwnFiles): readonly Problem[] {
  return others.flatMap((other) => {
    const simulated = SETTING_NAMES.filter((name) => other.config[name] !== first.config[name]).flatMap(
      (name) => zooCfgKey(definitionOf(name).inZooKeeper) ?? [],
    );
    const isOn = ({ lines }: OwnFile, key: string): boolean => lines.get(key)?.value.toLowerCase() === 'true';
    const agreed = AGREED_KEYS.filter((key) => isOn(first, key) !== isOn(other, key));
    const unequal = simulated.flatMap((setting) =>
      difference(
        first,
        other,
      )(setting).map((one): Problem => ({ ...one, isOfUnequalServers: true, setting })),
    );
    const apart = agreed.flatMap((key) => difference(first, other)(key).map((one) => failing(key, one)));
    return sortProblems([...unequal, ...apart]);
  });
}

/** Reports a key whose lines differ. If neither file has the key, only the line that it follows from is reported. */
const difference =
  (first: OwnFile, other: OwnFile) =>
  (key: string): readonly Problem[] => {
    const [here, there] = [other, first].map(({ lines }) => lines.get(key)?.value);
    if (here === there) return [];
    const shown = (value?: string): string =>
      value && SECRET_NAME.test(key) ? '(hidden)' : (value ?? 'not set');
    const message = `${key} is ${shown(here)} here and ${shown(there)} in ${placeOf(first, key).file}`;
    return [toProblem(placeOf(other, key), message, 'the same in all files; runs use the first one')];
  };
