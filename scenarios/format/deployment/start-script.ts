/** Works out with which variables and which id the command of a container starts its server. */
import { type Container, normalPath, type Process, textsOf } from './container.ts';
import { type Image, imageNamed } from './images.ts';
import { HARMLESS_COMMAND } from './known.ts';
import { endOfCommand } from './shell/programs.ts';
import {
  type Call,
  type Ended,
  ended,
  ifUnderstood,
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

/** What one run of a command has done. */
interface Run {
  readonly ids: Map<string, string>;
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
export const idsOfHelper = (helper: Process): Ids | undefined =>
  ifUnderstood(() => {
    const [first, later] = followTwice(helper, undefined);
    return first.server || later.server ? undefined : first.ids;
  });

function followStart(container: Container): Start {
  const env = textsOf(container.env);
  if (container.command.length === 0) return { isUnderstood: true, variables: env };
  const { image } = imageNamed(container.image.text);
  const [{ server, prepared, ids }, later] = followTwice(
    container,
    image?.preparesAnyCommand && container.keepsEntrypoint ? env : undefined,
  );
  if (server === undefined || later.server?.line !== server.line) notUnderstood();
  const { line, variables } = server;
  // The entrypoint keeps the files that it has written, so a variable that is set after it comes too late.
  const isLate = [...variables].some(
    ([name, text]) => prepared && /^ZOO_(?!LOG)/.test(name) && prepared.get(name) !== text,
  );
  const skipsEntrypoint = !prepared && image?.start.test(container.script.text) && !image.start.test(line);
  return {
    isUnderstood: !isLate && !skipsEntrypoint,
    variables: inEveryStart(variables, later.server.variables, image),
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
function followTwice(process: Process, prepared: Variables | undefined): readonly [Run, Run] {
  const [first, later] = [follow(process, prepared, false), follow(process, prepared, true)];
  if ([...later.ids].some(([path, id]) => id !== STORED_ID && id !== first.ids.get(path))) notUnderstood();
  return [first, later];
}

function follow(
  { command, env, files, hostname }: Process,
  prepared: Variables | undefined,
  isRestart: boolean,
): Run {
  const run: Run = { ids: new Map(), prepared };
  const idFile = (path: string): string => (/^\S*\/myid$/.test(path) ? normalPath(path) : notUnderstood());
  const idIn = (path: string): string | undefined =>
    run.ids.get(idFile(path)) ??
    files.get(path)?.text.trim() ??
    (isRestart || run.prepared ? STORED_ID : undefined);
  const { status } = endOfCommand(command, textsOf(env), {
    hostname,
    files,
    program: (name, call) =>
      name === 'cat'
        ? ended(true, `${idIn(call.args.join(' ')) ?? notUnderstood()}\n`)
        : endOfProgram(name, call, run, hostname),
    hasFile: (path) => idIn(path) !== undefined,
    // The server has read its id before the commands after it run.
    write: (path, text) => run.ids.set(run.server ? notUnderstood() : idFile(path), text.replace(/\n$/, '')),
    canSearch: () => true,
  });
  return status === 0 || run.server ? run : notUnderstood();
}

function endOfProgram(name: string, { args, input, variables }: Call, run: Run, hostname = ''): Ended {
  const line = [name, ...args].join(' ');
  // Confluent's chart lets a server listen at 0.0.0.0 instead of its own name. The members stay the same.
  if (line === `sed -e s/${hostname}\\.[^:]*:/0.0.0.0:/g`) return ended(true, input);
  // Quotes around a whole command make it the name of one program.
  const hasBlanks = [name, ...args].some((word) => /\s/.test(word));
  if (line === '/docker-entrypoint.sh') run.prepared ??= variables;
  else if (line.startsWith('sleep inf')) run.isAsleep = true;
  else if (STARTS_SERVER.test(line) && !hasBlanks && !run.server && !run.isAsleep)
    run.server = { line, variables };
  else if (!HARMLESS_COMMAND.test(line) || /\s/.test(name)) notUnderstood();
  return ended(true, UNKNOWN);
}
