/** Finds the folders and ports that two servers on one machine both claim. Such servers cannot both run. */
import type { Sid } from '../../../protocol/ids.ts';
import { type Problem, toProblem } from '../../io/problem.ts';
import { addressOf, isWildcard } from './addresses.ts';
import { hostOf, type OwnFile, type OwnFiles, placeOf, shareMachine } from './own-file.ts';

/** A shared folder with a relative path is only a warning, because each server may start in another directory. */
export function conflictsOf(files: OwnFiles): Record<'problems' | 'warnings', readonly Problem[]> {
  const folders = files.flatMap((file) => sharedFolder(file, earlierNeighbours(file, files)));
  const ports = files.flatMap((file) => CLIENT_PORTS.flatMap((key) => sharedPort(file, key, files)));
  return {
    problems: [...folders.filter(({ isCertain }) => isCertain).map(({ problem }) => problem), ...ports],
    warnings: folders
      .filter(({ isCertain }) => !isCertain)
      .map(({ problem }) => ({ ...problem, objection: { outcome: 'notTested', name: problem.cause ?? '' } })),
  };
}

/** The files before `file` whose servers certainly run on the same machine as the server of `file`. */
const earlierNeighbours = (file: OwnFile, files: OwnFiles): readonly OwnFile[] =>
  files
    .slice(0, files.indexOf(file))
    .filter(({ owners }) => owners.length > 0 && file.owners.length > 0)
    .filter(({ owners }) => owners.every((one) => file.owners.every((sid) => shareMachine(one, sid, files))));

export const FOLDERS = ['dataDir', 'dataLogDir'] as const;

/** The path under `key`, normalized so that two spellings of it compare equal. */
export const folderOf = ({ lines }: OwnFile, key: (typeof FOLDERS)[number]): string | undefined =>
  lines
    .get(key)
    ?.value.replace(/[/\\](\.?[/\\])*(\.$)?/g, '/')
    .replace(/^\.\/|(?<=.)\/$/g, '');

function sharedFolder(
  file: OwnFile,
  neighbours: readonly OwnFile[],
): readonly { readonly problem: Problem; readonly isCertain: boolean }[] {
  return FOLDERS.flatMap((key) => {
    const path = folderOf(file, key);
    const other = neighbours.find((one) => FOLDERS.some((its) => folderOf(one, its) === path));
    if (path === undefined || other === undefined) return [];
    const isCertain = /^([a-z]:)?\//i.test(path);
    const condition = isCertain ? '' : ', if both are started in the same folder';
    const message = `the server of ${other.file} on the same machine uses the folder \`${path}\` too${condition}`;
    const cause = key === 'dataDir' && folderOf(other, key) === path ? 'sharedDataDir' : 'sharedLogDir';
    return [{ problem: { ...toProblem(placeOf(file, key), message, ''), cause }, isCertain } as const];
  }).slice(0, 1);
}

const CLIENT_PORTS = ['clientPort', 'secureClientPort'] as const;

export interface Socket {
  readonly port: number;
  /** Undefined stands for all addresses of the machine. */
  readonly host: string | undefined;
  /** The name of the port in messages, such as `the quorum port of server 1`. */
  readonly name: string;
}

function socketOf({ lines, file }: OwnFile, key: (typeof CLIENT_PORTS)[number]): Socket {
  const port = Number(lines.get(key)?.value ?? 0);
  return { port, host: lines.get(`${key}Address`)?.value, name: `the ${key} of ${file}` };
}

export const overlap = (one: Socket, other: Socket): boolean =>
  one.port === other.port &&
  (one.host === undefined ||
    other.host === undefined ||
    isWildcard(one.host) ||
    isWildcard(other.host) ||
    addressOf(one.host) === addressOf(other.host));

/** Reports a client port that is already in use. If the file's server is unknown, that must hold for each candidate. */
function sharedPort(file: OwnFile, key: (typeof CLIENT_PORTS)[number], files: OwnFiles): readonly Problem[] {
  const socket = socketOf(file, key);
  const ofFiles = [
    ...(key === 'secureClientPort' ? [socketOf(file, 'clientPort')] : []),
    ...earlierNeighbours(file, files).flatMap((other) => CLIENT_PORTS.map((its) => socketOf(other, its))),
  ];
  const taken = file.owners.map((owner) =>
    [...ofFiles, ...socketsOfLines(owner, file, files)].find((other) => overlap(socket, other)),
  );
  const [first] = taken;
  if (socket.port === 0 || first === undefined || taken.includes(undefined)) return [];
  const message = `${key} ${socket.port} is also ${first.name}, on the same machine`;
  return [{ ...toProblem(placeOf(file, key), message, ''), cause: 'sharedPort' }];
}

/** The sockets of the server lines on the machine of `owner`, apart from its own client port. */
function socketsOfLines(owner: Sid, { config, isDistributed }: OwnFile, files: OwnFiles): readonly Socket[] {
  const neighbours = isDistributed ? config.servers.filter(({ sid }) => shareMachine(owner, sid, files)) : [];
  return neighbours.flatMap(({ sid, quorumPort, electionPort, clientPort, clientAddress }) => {
    const host = hostOf(sid, files);
    const client = { port: clientPort, host: clientAddress?.replace(/:\d+$/, '') };
    return [
      { port: quorumPort, host, name: `the quorum port of server ${sid}` },
      { port: electionPort, host, name: `the election port of server ${sid}` },
      ...(sid === owner || clientAddress === undefined
        ? []
        : [{ ...client, name: `the client port of server ${sid}` }]),
    ];
  });
}
