import { type EnsembleConfig, quorumAddress, type ServerSpec } from '../../protocol/config.ts';
import { defined } from '../../protocol/assert.ts';
import { besideFile, type FileText } from '../io/files.ts';
import {
  clientPortDifferences,
  memberDifferences,
  mergedConfig,
  settingDifferences,
} from './zoo-cfg/compare-files.ts';
import { conflictsOf } from './zoo-cfg/conflicts.ts';
import { failing } from './zoo-cfg/objections.ts';
import { risksOfSettings } from './zoo-cfg/risks.ts';
import { type OwnFile, type OwnFiles, withOwners } from './zoo-cfg/own-file.ts';
import { portsOpenedTwice } from './zoo-cfg/own-ports.ts';
import { nearestWord } from '../../sim/kernel/nearest-word.ts';
import { type Problem, toProblem } from '../io/problem.ts';
import type { FileEnsemble } from './ensemble.ts';
import { type Launch, parseMyid, parseZooCfg, type ZooCfgResult } from './zoo-cfg/zoo-cfg.ts';
import { namesOfHost } from './names.ts';
import { whyJavaCannotRead, javaTextOf } from './zoo-cfg/java-text.ts';
import type { SourceLocation } from './source-location.ts';
import { deploymentKind, type EnsembleReader, type Hosting } from './ensemble-reader.ts';

/** Reads a file that the scenario names. `path` is as the scenario has it, `file` as messages call it. */
export type OpenFile = (path: string) => FileText & { readonly file: string };

/** The files that a scenario or a command names. */
export interface NamedFiles {
  readonly open: OpenFile;
  readonly readers: readonly EnsembleReader[];
}

/**
 * Reads the ensemble from a zoo.cfg. If the scenario names myid files, there must be one for each server: a real server
 * without its myid file would not start, and one with another server's would start as that server.
 */
export function readEnsembleFile(
  written: FileEnsemble,
  location: SourceLocation,
  named: NamedFiles,
  launch?: Launch,
): EnsembleConfig | undefined {
  const read = reviewZooCfgs(written.config, named, launch);
  if ('reason' in read) {
    const message = `can't read the zoo.cfg \`${read.file}\`: ${read.reason}`;
    location.at('config').problem(message, 'the path of a zoo.cfg, relative to this file');
    return undefined;
  }
  location.warnings.push(
    ...(read.assumed ?? []),
    ...read.conflicts,
    ...read.warnings,
    ...(read.config === undefined ? [] : read.notes),
  );
  location.problems.push(...read.problems);
  if (read.config !== undefined && written.myid !== undefined)
    checkMyids(written.myid, read.config.servers, location, named.open);
  return read.config;
}

type ReadZooCfg = Pick<
  ZooCfgResult,
  'version' | 'missingFlag' | 'dataDir' | 'fourLetterWords' | 'zookeeper' | 'warnings' | 'notes'
> & {
  /** Undefined if there are problems. */
  readonly config: EnsembleConfig | undefined;
  readonly own?: OwnFile;
  readonly problems: readonly Problem[];
};

interface Unreadable {
  readonly file: string;
  readonly reason: string;
}

/** Reads a zoo.cfg, and any dynamic configuration file that it names, as a ZooKeeper started with `launch` does. */
export function readZooCfg(path: string, named: NamedFiles, launch?: Launch): ReadZooCfg | Unreadable {
  const { open } = named;
  const opened = open(path);
  if (!opened.ok) return opened;
  const [unsuitable] = whyJavaCannotRead(opened) ?? [];
  const kind = /^ensemble:/m.test(opened.text) ? 'a scenario' : deploymentKind(opened.text, named);
  const reason = kind === undefined ? unsuitable : `this is ${kind}`;
  if (reason !== undefined) return { file: opened.file, reason };
  const openDynamicFile = (dynamicFile: string): ReturnType<OpenFile> => {
    const there = open(besideFile(path, dynamicFile));
    // The zoo.cfg has the path on the server. If no file is there, look for a copy in the folder of the zoo.cfg.
    return there.ok ? there : open(besideFile(path, dynamicFile.replace(/^.*[/\\]/, '')));
  };
  const { text, isLatin } = javaTextOf(opened);
  return {
    config: undefined,
    problems: [],
    ...parseZooCfg(text, openDynamicFile, opened.file, launch, isLatin),
  };
}

/** The result of reading all zoo.cfg files of an ensemble. `files` is missing if one file has a problem. */
export type ReadFiles = Omit<ReadZooCfg, 'own'> & {
  readonly files?: OwnFiles;
  /** Clashes of folders and ports that would keep some real servers from running. Simulated servers still run. */
  readonly conflicts: readonly Problem[];
  /** Present if a deployment stands for the files. */
  readonly hosting?: Hosting;
  /** What a simulation of that deployment takes for granted. */
  readonly assumed?: readonly Problem[];
};

/** Reads one zoo.cfg for all servers, a list with one per server (`zk1.cfg,zk2.cfg,zk3.cfg`), or a deployment. */
export function reviewZooCfgs(
  path: string | readonly string[],
  named: NamedFiles,
  launch?: Launch,
): ReadFiles | Unreadable {
  const isOne = typeof path === 'string' && (!path.includes(',') || named.open(path).ok);
  const paths = isOne ? [path] : typeof path === 'string' ? path.split(',') : path;
  for (const reader of named.readers) {
    const deployed = reader.read(paths, named.open, launch ?? {});
    if (deployed !== undefined) return deployed;
  }
  const all: ReadZooCfg[] = [];
  for (const one of paths) {
    const read = readZooCfg(one, named, { ...launch, hasOtherFiles: paths.length > 1 });
    if ('reason' in read) return read;
    all.push(read);
  }
  return asWhole(all, launch?.version, conflictsOf);
}

/** Compares the files of all servers, and joins them into one ensemble. */
export function asWhole(
  all: readonly ReadZooCfg[],
  version: string | undefined,
  conflictsIn: typeof conflictsOf,
): ReadFiles {
  const read = {
    ...defined(all[0], 'a zoo.cfg'),
    problems: all.flatMap(({ problems }) => problems),
    conflicts: [],
    warnings: all.flatMap(({ warnings }) => warnings),
  };
  const [first, ...others] = all.flatMap(({ own }) => own ?? []);
  if (first === undefined || read.problems.length > 0) return { ...read, config: undefined };
  const files = withOwners([first, ...others]);
  const { problems, warnings } = conflictsIn(files);
  const config = mergedConfig(files);
  const isUnreachable = config.servers.every(({ clientPort }) => clientPort === 0);
  return {
    ...read,
    files,
    config,
    conflicts: problems,
    warnings: [
      ...(problems.some(({ cause }) => cause === 'sharedPort') ? [] : files.flatMap(portsOpenedTwice)),
      ...risksOfSettings(files, version),
      ...warnings,
      ...memberDifferences(files),
      ...clientPortDifferences(files),
      ...settingDifferences(files),
      ...read.warnings.map((one) =>
        isUnreachable && one.cause === 'noClientPort' ? failing(one.cause, one) : one,
      ),
    ],
  };
}

/** Like `reviewZooCfgs`, but requires a client port, because a scenario's clients are to run on this ensemble. */
export function readZooCfgs(...given: Parameters<typeof reviewZooCfgs>): ReadFiles | Unreadable {
  const read = reviewZooCfgs(...given);
  if ('reason' in read) return read;
  if (read.config?.servers.some(({ clientPort }) => clientPort > 0) !== false)
    return { ...read, warnings: [...(read.assumed ?? []), ...read.conflicts, ...read.warnings] };
  const unreachable = toProblem(
    read.hosting?.place ?? { file: read.files?.[0].file ?? '', line: 1, column: 1 },
    'no server has a client port, so no client could notice what happens',
    '`clientPort=2181`, also if it is usually set when the server is started',
  );
  return { ...read, config: undefined, problems: [{ ...unreachable, lacks: 'clientPort' }] };
}

function checkMyids(
  files: NonNullable<FileEnsemble['myid']>,
  servers: readonly ServerSpec[],
  location: SourceLocation,
  open: OpenFile,
): void {
  const named = new Set<ServerSpec>();
  for (const [host, file] of Object.entries(files)) {
    const at = location.at('myid', host);
    const server = serverCalled(host, servers);
    if (server === undefined) {
      reportUnknownHost(host, servers, at);
    } else {
      checkMyid(server, file, servers, at, open);
      named.add(server);
    }
  }
  for (const server of servers) {
    if (named.has(server)) continue;
    const message = `myid file is missing for ${server.host} (server.${server.sid})`;
    location.at('myid').keyProblem(message, `\`${server.host}:\` and the path of its myid file`);
  }
}

/** A server is called by its host, or by `host:quorumPort` if several share the host. */
function serverCalled(name: string, servers: readonly ServerSpec[]): ServerSpec | undefined {
  const hosts = servers.map(({ host }) => host);
  const onHost = servers.filter(({ host }) => namesOfHost(host, hosts).includes(name));
  return onHost.length === 1 ? onHost[0] : servers.find((server) => quorumAddress(server) === name);
}

function reportUnknownHost(host: string, servers: readonly ServerSpec[], location: SourceLocation): void {
  const onHost = servers.filter((server) => server.host === host);
  const isShared = onHost.length > 1;
  const names = isShared ? onHost.map(quorumAddress) : servers.map((server) => server.host);
  const message = isShared
    ? `several servers are on \`${host}\``
    : `no server.N line of the zoo.cfg has the host \`${host}\``;
  location.keyProblem(message, `one of ${names.join(', ')}`, nearestWord(host, names));
}

function checkMyid(
  { host, sid }: ServerSpec,
  path: string,
  servers: readonly ServerSpec[],
  location: SourceLocation,
  open: OpenFile,
): void {
  const opened = open(path);
  if (!opened.ok) {
    const message = `myid file is missing for ${host}: can't read \`${opened.file}\`: ${opened.reason}`;
    location.problem(message, `a file that says ${sid}`);
    return;
  }
  const { file } = opened;
  const unsuitable = whyJavaCannotRead(opened);
  if (unsuitable !== undefined) {
    location.problems.push(toProblem({ file, line: 1, column: 1 }, ...unsuitable));
    return;
  }
  const result = parseMyid(
    javaTextOf(opened).text,
    servers.map((server) => server.sid),
    file,
  );
  if (!result.ok) {
    location.problems.push(result.problem);
  } else if (result.sid !== sid) {
    const message = `myid of ${host} is ${result.sid}, but the zoo.cfg has it as server.${sid}`;
    location.problems.push(toProblem({ file, line: 1, column: 1 }, message, String(sid), String(sid)));
  }
}
