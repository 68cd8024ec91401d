/** The catalogue of programs that probes call: how each one ends while the server is in a given state. */
import { type Container, textsOf } from './container.ts';
import {
  adminAnswerTo,
  answerTo,
  isAbridged,
  KNOWN_LINES,
  refusalOf,
  type ProbedState,
} from './probe-answers.ts';
import { endOfCommand, INHERITED_PATH, LOGIN_PATH } from './shell/programs.ts';
import {
  ANY_CHARACTER,
  ANY_NAME,
  type Call,
  DIAGNOSTICS,
  type Ended,
  ended,
  notUnderstood,
  UNKNOWN,
} from './shell/system.ts';
import { OWN_HOST } from './shell/text-programs.ts';

export interface ProbedServer {
  readonly container: Container;
  readonly clientPort: string;
  /** Undefined unless the file shows that the AdminServer runs. */
  readonly adminPort: string | undefined;
}

/** One call of a probe. */
interface Attempt extends ProbedServer {
  readonly state: ProbedState;
  readonly allowsWords: boolean;
  /** The four-letter words that it has sent. `admin` stands for the AdminServer. */
  readonly asked: Set<string>;
  /** The time limits of its programs, in seconds. */
  readonly limits: number[];
}

interface ProbeCall extends Call {
  readonly attempt: Attempt;
  readonly run: (call: Call) => Ended;
}

/** Throws NotUnderstood. */
export function tryCommand(
  words: readonly string[],
  server: ProbedServer,
  state: ProbedState,
  allowsWords = true,
): Pick<Attempt, 'asked' | 'limits'> & Ended {
  const attempt: Attempt = { ...server, state, allowsWords, asked: new Set(), limits: [] };
  const { env, files, hostname } = server.container;
  const end = endOfCommand(words, textsOf(env), {
    hostname,
    files,
    program(name, call, run) {
      const program = PROGRAMS.get(name) ?? PROGRAMS.get(fileNameOf(name)) ?? notUnderstood();
      if (!call.isCertain || !isFound(name, call, env.get('PATH')?.text ?? INHERITED_PATH)) notUnderstood();
      return program({ ...call, attempt, run });
    },
    hasFile: notUnderstood,
    write: notUnderstood,
    isAbridged: (text) => isAbridged(text, attempt.asked),
    canSearch: (pattern) => KNOWN_LINES.some((line) => pattern.test(line)),
  });
  return end.isUnderstood && end.status !== undefined ? { ...attempt, ...end } : notUnderstood();
}

/** A program is assumed to be in the folder that a probe names, unless that needs a variable which the file lacks. */
const fileNameOf = (path: string): string =>
  [ANY_NAME, ANY_CHARACTER, UNKNOWN]
    .reduce((text, part) => text.replaceAll(part, '*'), path)
    .replace(/^[\w./*-]*\//, '');

/** `zkServer.sh` without a folder needs the PATH of the container. All others need only the folders of the system. */
function isFound(name: string, { variables }: Call, containerPath: string): boolean {
  const has = (folders: string): boolean => `:${variables.get('PATH') ?? ''}:`.includes(`:${folders}:`);
  return (
    has(containerPath) || (name !== 'zkServer.sh' && (has(LOGIN_PATH) || has('/usr/bin') || has('/bin')))
  );
}

const PROGRAMS = new Map(
  Object.entries<(call: ProbeCall) => Ended>({
    pgrep: ({ args }) =>
      ended(/^((-f )?java|-f (zookeeper|QuorumPeerMain))$/.test(args.join(' ')) || notUnderstood(), UNKNOWN),
    timeout,
    nc: netcat,
    ncat: netcat,
    netcat,
    curl: (call) => download(call, 7, /^( -[sSf]+| --silent| --fail| (-m|--max-time) \d+)*$/),
    wget: (call) => download(call, 4, /^( -q)? -q?O ?-( -q)?$/),
    'zkServer.sh': zkServer,
    '/opt/bitnami/scripts/zookeeper/healthcheck.sh': bitnamiHealthcheck,
  }),
);

function timeout({ args: [limit = '', ...args], ...call }: ProbeCall): Ended {
  call.attempt.limits.push(/^\d+s?$/.test(limit) ? Number.parseInt(limit) : notUnderstood());
  return call.run({ ...call, args });
}

const isOwnHost = (host: string, { container }: Attempt): boolean =>
  ['localhost', '127.0.0.1', '0.0.0.0', OWN_HOST, container.hostname].includes(host);

function send(word: string, { state, asked, allowsWords }: Attempt): Ended {
  asked.add(word);
  if (state === 'closed') return ended(false);
  return ended(true, allowsWords || word === 'srvr' ? answerTo(word, state) : refusalOf(word));
}

/** A word with a blank would look like two words in the line. */
const lineOf = (args: readonly string[]): string =>
  args.map((word) => (/^\S+$/.test(word) ? ` ${word}` : notUnderstood())).join('');

function netcat({ args, input, attempt }: ProbeCall): Ended {
  const line = lineOf(args);
  const [host = '', port, ...rest] = line
    .replace(/ -([zvnN4]*[wq] ?\d+|[zvnN4]+)\b/g, '')
    .trim()
    .split(' ');
  if (!isOwnHost(host, attempt) || port !== attempt.clientPort || rest.length > 0) notUnderstood();
  attempt.limits.push(Number(/w ?(\d+)/.exec(line)?.[1]));
  const end = / -\w*z/.test(line) ? ended(attempt.state !== 'closed') : send(input.slice(0, 4), attempt);
  return { ...end, errors: / -\w*v/.test(line) ? DIAGNOSTICS : '' };
}

/** `refused` is the status of the program if the port is closed. */
function download({ args, attempt }: ProbeCall, refused: number, knownOptions: RegExp): Ended {
  const line = lineOf(args);
  const [url, host = '', port, path = ''] =
    / (?:http:\/\/)?([\w.${}-]+):(\d+)(\S*)/.exec(line) ?? notUnderstood();
  const options = line.replace(url, '');
  if (!isOwnHost(host, attempt) || port !== attempt.adminPort || !knownOptions.test(options)) notUnderstood();
  attempt.asked.add('admin');
  attempt.limits.push(Number(/\d+/.exec(options)?.[0]));
  return attempt.state === 'closed'
    ? { status: refused, output: '' }
    : ended(true, adminAnswerTo(path, attempt.state));
}

/** `status` starts a second JVM with JVMFLAGS, which fails if an agent in them opens a port that the server has. */
function zkServer({ args, variables, attempt }: ProbeCall): Ended {
  if (args.join(' ') !== 'status' || /-javaagent|jmxremote\.port/.test(variables.get('JVMFLAGS') ?? ''))
    notUnderstood();
  const mode = /Mode.*/.exec(send('srvr', attempt).output)?.[0];
  const result = mode ?? 'Error contacting service. It is probably not running.';
  return {
    ...ended(mode !== undefined, `Client port found: ${attempt.clientPort}.\n${result}\n`),
    errors: 'ZooKeeper JMX enabled by default\n',
  };
}

/** zookeeper_healthcheck in libzookeeper.sh. */
function bitnamiHealthcheck({ variables, attempt }: ProbeCall): Ended {
  if (!attempt.container.image.text.includes('bitnami')) notUnderstood();
  attempt.limits.push(Number(variables.get('ZOO_HC_TIMEOUT') ?? 5));
  return ended(send('ruok', attempt).output === 'imok');
}
