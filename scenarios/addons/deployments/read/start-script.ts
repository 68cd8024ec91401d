/** Works out with which variables and which id the command of a container starts its server. */
import { type Container, type Helper, isIn, type ContainerProcess, textsOf } from './container.ts';
import { type Image, imageNamed } from './images.ts';
import { SETTING_VARIABLE } from './known.ts';
import { UNKNOWN, type Variables } from './shell/system.ts';
import { type Circumstances, followRun, type Launch, type StartRun, STORED_ID } from './start-run.ts';

/** What a command writes into files called `myid`, by their paths. */
type Ids = ReadonlyMap<string, string>;

interface Start {
  /** If not, the variables are right only if the parts that the reader has left out do not change them. */
  readonly isUnderstood: boolean;
  /** All variables of the server. */
  readonly variables: Variables;
  /** The reader has reached one of its limits before the server, so the variables are those of that place. */
  readonly isCutOff?: boolean;
  /** The variables that the command sets, and does not export. */
  readonly unexported?: Variables | undefined;
  /** The variables that the command sets only in some starts. The reader assumes that it sets them. */
  readonly assumed?: readonly string[];
  /** The command that starts the server in the end. Undefined if the reader has left out a part of the script. */
  readonly line?: string | undefined;
  readonly ids?: Ids | undefined;
}

/** The runs of one command under all circumstances that it asks about. The first is that of a first start. */
interface Runs {
  readonly all: readonly [StartRun, ...StartRun[]];
  readonly isUnderstood: boolean;
}

/** Confluent's chart replaces the server's own name in the list by 0.0.0.0, and changes nothing else. */
export const OWN_NAME_REPLACED =
  /ZOOKEEPER_SERVERS=`echo \$ZOOKEEPER_SERVERS \| sed -e "\$ZK_FIX_HOST_REGEX"`/;

const STARTS = new WeakMap<Container, Start>();

export const startOf = (container: Container): Start =>
  STARTS.getOrInsertComputed(container, () => followStart(container));

/** Returns the variables of the server on the assumption that commands such as `read` change no value. */
export const keptVariablesOf = (container: Container): Variables => followStart(container, true).variables;

/** Undefined if the command of this other container is not understood, or fails. */
export function idsOfHelper(helper: Helper): Ids | undefined {
  const { all, isUnderstood } = followTwice(helper, {
    variables: textsOf(helper.env),
    isPrepared: false,
    mounted: helper.sharedFolders,
  });
  const [{ ids }] = all;
  const isShared = (path: string): boolean => helper.sharedFolders.some((folder) => isIn(folder, path));
  return isUnderstood && !all.some(hasServer) && [...ids.keys()].every(isShared) ? ids : undefined;
}

const hasServer = ({ servers }: StartRun): boolean => servers.length > 0;

function followStart(container: Container, keepsValues = false): Start {
  const env = textsOf(container.env);
  if (container.command.length === 0) return { isUnderstood: true, variables: env };
  const { image } = imageNamed(container.image.text);
  const presets = new Map(Object.entries(image?.presets ?? {}));
  const given = {
    variables: new Map([...presets, ...env]),
    isPrepared: image?.preparesAnyCommand === true && container.keepsEntrypoint,
    mounted: [...container.mounts.map(({ path }) => path), ...(image?.volumes ?? [])],
    keepsValues,
  };
  const { all, isUnderstood } = followToServer(container, given);
  const [first] = all;
  const launches = (all.some(hasServer) ? all.filter(hasServer) : all).flatMap((run) =>
    launchesOf(run, given),
  );
  const { variables, assumed } = inEveryStart(launches, given.variables, image);
  const line = all.every(({ servers }) => servers[0]?.line === launches[0]?.line)
    ? launches[0]?.line
    : undefined;
  const isFollowed = isUnderstood && line !== undefined && assumed.length === 0;
  const skipsEntrypoint =
    !first.prepared && image?.start.test(container.script.text) && !image.start.test(line ?? '');
  return {
    isUnderstood: isFollowed && !setsTooLate(first) && !withholdsMembers(first) && !skipsEntrypoint,
    variables: new Map([...variables].filter(([name, text]) => env.has(name) || text !== presets.get(name))),
    isCutOff: first.atLimit !== undefined && !hasServer(first),
    unexported: launches[0]?.unexported,
    assumed: [...new Set([...assumed, ...all.flatMap((run) => [...run.assumed])])],
    ...(isFollowed && { line, ids: first.ids }),
  };
}

/**
 * A command that reaches no server is read once more, as a script without exits. It may rely on a shell or on a
 * variable that the file does not show.
 */
function followToServer(container: Container, given: Circumstances): Runs {
  const runs = followTwice(container, given);
  if (runs.all.some((run) => hasServer(run) || run.atLimit)) return runs;
  const { command, script } = container;
  const text = command.includes(UNKNOWN) ? script.text : command.join(' ');
  const [asGiven, asScript] = [command, ['bash', '-c', text.replace(/^\S*sh -\w+ (?!["'])/, '')]];
  const retry = (words: readonly string[]): StartRun =>
    followRun({ ...container, command: words }, { ...given, ignoresExits: true });
  const [second, third] = [retry(asGiven), retry(asScript)];
  const needsShell = command.includes(UNKNOWN) || (!hasServer(second) && hasServer(third));
  return { all: [needsShell ? third : second], isUnderstood: false };
}

/** The entrypoint keeps the files that it has written, so a variable that is set after it comes too late. */
function setsTooLate({ prepared, servers: [server] }: StartRun): boolean {
  if (!prepared || !server) return false;
  return [...server.variables.keys(), ...prepared.keys()].some(
    (name) => /^ZOO_(?!LOG)/.test(name) && prepared.get(name) !== server.variables.get(name),
  );
}

/** A list of servers without `export` counts only if the image has exported that variable. */
const withholdsMembers = ({ servers: [server] }: StartRun): boolean =>
  [...(server?.unexported?.keys() ?? [])].some((name) => /^ZOO(KEEPER)?_SERVERS$/.test(name));

/**
 * Without a known server, the place where the reader has stopped or the last unknown program stands for it. What the
 * entrypoint was given counts too.
 */
function launchesOf(
  { servers, atLimit, lastUnknown, prepared }: StartRun,
  given: Circumstances,
): readonly Launch[] {
  const written = [...(prepared ?? [])].filter(
    ([name, text]) => /^ZOO_(?!LOG)/.test(name) && text !== given.variables.get(name),
  );
  return (
    servers.length > 0 ? servers : [atLimit ?? lastUnknown ?? { variables: prepared ?? given.variables }]
  ).map((launch) => ({
    ...launch,
    variables: new Map([...launch.variables, ...written]),
  }));
}

/**
 * A variable that the command sets to several values is unknown, and one that it sets only in some starts is assumed.
 * Most images take the id only in the first start.
 */
function inEveryStart(
  launches: readonly Launch[],
  given: Variables,
  image: Image | undefined,
): { variables: Variables; assumed: readonly string[] } {
  const variables = new Map(launches[0]?.variables);
  const assumed: string[] = [];
  for (const name of new Set(launches.flatMap((launch) => [...launch.variables.keys()]))) {
    const values = new Set(launches.map((launch) => launch.variables.get(name)));
    if (values.size === 1 || (name === image?.id[0] && (!image.overwrites || values.has(STORED_ID))))
      continue;
    values.delete(given.get(name));
    const [only] = values.size === 1 && SETTING_VARIABLE.test(name) ? values : [];
    variables.set(name, only ?? `\${${name}}`);
    if (only !== undefined) assumed.push(name);
  }
  return { variables, assumed };
}

/** Follows the first start, and a later one that finds the file myid. */
function followTwice(process: ContainerProcess, given: Circumstances): Runs {
  const first = followAnswers(process, given);
  if (!first.all.some((run) => run.hasLookedForId)) return first;
  const later = followAnswers(process, { ...given, isRestart: true });
  const keepsId = [...later.all[0].ids].every(
    ([path, id]) => id === STORED_ID || id === first.all[0].ids.get(path),
  );
  return {
    all: [...first.all, ...later.all],
    isUnderstood: first.isUnderstood && later.isUnderstood && keepsId,
  };
}

/** A `QUESTION` is assumed to succeed if its failure ends the script. It may decide nothing else. */
function followAnswers(process: ContainerProcess, given: Circumstances): Runs {
  const run = followRun(process, given);
  const denied = run.hasAsked ? followRun(process, { ...given, isDenied: true }) : run;
  const matters = !hasFailed(denied) && resultOf(denied) !== resultOf(run);
  return {
    all: matters ? [run, withValuesOf(run, denied, given)] : [run],
    isUnderstood: run.isUnderstood && denied.isUnderstood && !hasFailed(run) && !matters,
  };
}

/** Where both answers lead to an assignment, the value after a success is assumed. */
function withValuesOf({ servers: [server] }: StartRun, denied: StartRun, given: Circumstances): StartRun {
  const values = [...(server?.variables ?? [])].filter(
    ([name, text]) =>
      text !== given.variables.get(name) &&
      denied.servers.some(({ variables }) => variables.get(name) !== text),
  );
  return {
    ...denied,
    servers: denied.servers.map((launch) => ({
      ...launch,
      variables: new Map([...launch.variables, ...values]),
    })),
    assumed: new Set([...denied.assumed, ...values.map(([name]) => name)]),
  };
}

const hasFailed = (run: StartRun): boolean => run.status !== 0 && !hasServer(run);

const resultOf = ({ ids, prepared, servers: [server] }: StartRun): string =>
  JSON.stringify([[...ids], [...(prepared ?? [])], server?.line, [...(server?.variables ?? [])]]);
