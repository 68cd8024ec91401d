/** Works out with which variables and which id the command of a container starts its server. */
import { type Container, type Helper, isIn, normalPath, type Process, textsOf } from './container.ts';
import { type Image, imageNamed } from './images.ts';
import { HARMLESS_COMMAND } from './known.ts';
import { endOfCommand } from './shell/programs.ts';
import {
  type Call,
  type Ended,
  ended,
  ifUnderstood,
  inherited,
  known,
  notUnderstood,
  UNKNOWN,
  type Variables,
} from './shell/system.ts';

/** What a command writes into files called `myid`, by their paths. */
type Ids = ReadonlyMap<string, string>;

interface Start {
  readonly isUnderstood: boolean;
  /** All variables of the server. Undefined if the reader cannot follow the command. */
  readonly variables?: Variables;
  /** The command that starts the server in the end. */
  readonly line?: string;
  readonly ids?: Ids;
}

/** What a run of a command begins with. */
interface Circumstances {
  readonly variables: Variables;
  /** The official entrypoint has run before the command. */
  readonly isPrepared: boolean;
  /** It finds the file myid of an earlier start. */
  readonly isRestart?: boolean;
  /** Each `QUESTION` fails. */
  readonly isDenied?: boolean;
}

/** What one run of a command has done. */
interface Run {
  readonly ids: Map<string, string>;
  /** It has ended with an error, and without a server. */
  readonly hasFailed?: boolean;
  /** The variables with which the official entrypoint has written its files, if it has run before the server. */
  prepared?: Variables | undefined;
  /** It waits for good, which only a helper may do. */
  isAsleep?: boolean;
  server?: { readonly line: string; readonly variables: Variables };
}

/** Confluent's chart replaces the server's own name in the list by 0.0.0.0, and changes nothing else. */
export const OWN_NAME_REPLACED =
  /ZOOKEEPER_SERVERS=`echo \$ZOOKEEPER_SERVERS \| sed -e "\$ZK_FIX_HOST_REGEX"`/;

const STARTS_SERVER =
  /^(\/(docker-|opt\/bitnami\/\S+)?entrypoint\.sh )?(\S*zkServer\.sh start-foreground( \S+)?|(\/opt\/bitnami\S+)?\/run\.sh|\/etc\/confluent\/docker\/run|\S*zookeeper-server-start\S* \S+)$/;

/** A longer command starts no server. The limit keeps the search with `STARTS_SERVER` short. */
const LONGEST_START = 1000;

/** The status of these harmless commands tells whether a file or a user exists, which the reader does not know. */
const QUESTION = /^(ls|id)$/;

/** This stands for the id that an earlier start has written. */
const STORED_ID = '${myid}';

const STARTS = new WeakMap<Container, Start>();

export function startOf(container: Container): Start {
  const start = STARTS.get(container) ??
    ifUnderstood(() => followStart(container)) ?? { isUnderstood: false };
  STARTS.set(container, start);
  return start;
}

/** Undefined if the command of this other container is not understood, or fails. */
export const idsOfHelper = (helper: Helper): Ids | undefined =>
  ifUnderstood(() => {
    const [first, later] = followTwice(helper, { variables: textsOf(helper.env), isPrepared: false });
    const isShared = (path: string): boolean => helper.sharedFolders.some((folder) => isIn(folder, path));
    return first.server || later.server || ![...first.ids.keys()].every(isShared) ? undefined : first.ids;
  });

function followStart(container: Container): Start {
  const env = textsOf(container.env);
  if (container.command.length === 0) return { isUnderstood: true, variables: env };
  const { image } = imageNamed(container.image.text);
  const presets = new Map(image?.presets?.map((name) => [name, inherited(name)]));
  const [{ server, prepared, ids }, later] = followTwice(container, {
    variables: new Map([...presets, ...env]),
    isPrepared: image?.preparesAnyCommand === true && container.keepsEntrypoint,
  });
  if (server === undefined || later.server?.line !== server.line) notUnderstood();
  const { line, variables } = server;
  // The entrypoint keeps the files that it has written, so a variable that is set after it comes too late.
  const isLate = [...variables.keys(), ...(prepared?.keys() ?? [])].some(
    (name) => prepared && /^ZOO_(?!LOG)/.test(name) && prepared.get(name) !== variables.get(name),
  );
  const lasting = [...inEveryStart(variables, later.server.variables, image)];
  const skipsEntrypoint = !prepared && image?.start.test(container.script.text) && !image.start.test(line);
  return {
    isUnderstood: !isLate && !skipsEntrypoint,
    variables: new Map(lasting.filter(([name, text]) => text !== presets.get(name))),
    line,
    ids,
  };
}

/** A variable that has another value in later starts is unknown. Most images take the id only in the first start. */
function inEveryStart(first: Variables, later: Variables, image: Image | undefined): Variables {
  const variables = new Map(first);
  for (const name of [...first.keys(), ...later.keys()]) {
    const isKept = name === image?.id[0] && (!image.overwrites || later.get(name) === STORED_ID);
    if (!isKept && first.get(name) !== later.get(name)) variables.set(name, `\${${name}}`);
  }
  return variables;
}

/** Follows the first start, and a later one that finds the file myid. */
function followTwice(process: Process, given: Circumstances): readonly [Run, Run] {
  const first = followAnswers(process, given);
  const later = followAnswers(process, { ...given, isRestart: true });
  if ([...later.ids].some(([path, id]) => id !== STORED_ID && id !== first.ids.get(path))) notUnderstood();
  return [first, later];
}

/** A `QUESTION` is assumed to succeed if its failure ends the script. It may decide nothing else. */
function followAnswers(process: Process, given: Circumstances): Run {
  const [run, denied] = [follow(process, given), follow(process, { ...given, isDenied: true })];
  const resultOf = ({ ids, prepared, server }: Run): string =>
    JSON.stringify([[...ids], [...(prepared ?? [])], server?.line, [...(server?.variables ?? [])]]);
  return run.hasFailed || (!denied.hasFailed && resultOf(denied) !== resultOf(run)) ? notUnderstood() : run;
}

function follow(
  { command, files, hostname }: Process,
  { variables, isPrepared, isRestart, isDenied }: Circumstances,
): Run {
  const run: Run = { ids: new Map(), prepared: isPrepared ? variables : undefined };
  const idFile = (path: string): string => (/^\S*\/myid$/.test(path) ? normalPath(path) : notUnderstood());
  const idIn = (path: string): string | undefined =>
    run.ids.get(idFile(path)) ??
    files.get(path)?.text.trim() ??
    (isRestart || run.prepared ? STORED_ID : undefined);
  const { status } = endOfCommand(command, variables, {
    hostname,
    files,
    program(name, call) {
      if (name === 'cat') return ended(true, `${idIn(call.args.join(' ')) ?? notUnderstood()}\n`);
      return isDenied && QUESTION.test(name)
        ? ended(false, UNKNOWN)
        : endOfProgram(name, call, run, hostname);
    },
    hasFile: (path) => idIn(path) !== undefined,
    write(path, text) {
      // The server has read its id before the commands after it run. The working directory is unknown.
      if (run.server || !known(path).startsWith('/')) notUnderstood();
      run.ids.set(idFile(path), text.replace(/\n$/, ''));
    },
    canSearch: () => true,
  });
  return { ...run, hasFailed: status !== 0 && !run.server };
}

function endOfProgram(name: string, { args, input, variables }: Call, run: Run, hostname = ''): Ended {
  const line = [name, ...args].join(' ');
  // Confluent's chart lets a server listen at 0.0.0.0 instead of its own name. The members stay the same.
  if (line === `sed -e s/${hostname}\\.[^:]*:/0.0.0.0:/g`) return ended(true, input);
  // Quotes around a whole command make it the name of one program.
  const hasBlanks = [name, ...args].some((word) => /\s/.test(word));
  const isStart = !hasBlanks && line.length <= LONGEST_START && STARTS_SERVER.test(line);
  if (line === '/docker-entrypoint.sh') run.prepared ??= variables;
  else if (line.startsWith('sleep inf')) run.isAsleep = true;
  else if (isStart && !run.server && !run.isAsleep) run.server = { line, variables };
  else if (!HARMLESS_COMMAND.test(line) || /\s/.test(name)) notUnderstood();
  return ended(true, UNKNOWN);
}
