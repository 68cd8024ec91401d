/** The catalogue of programs that probes call: how each one ends while the server is in a given state. */
import { isAllowed } from '../../../../sim/model/catalogues/health-probes.ts';
import { textsOf } from './container.ts';
import { connect, type ProbedServer } from './listeners.ts';
import {
  adminAnswerTo,
  answerTo,
  FOUR_LETTER_WORDS,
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

/** One call of a probe. */
interface Attempt extends ProbedServer {
  readonly state: ProbedState;
  readonly whitelist: readonly string[];
  /** The four-letter words that it has sent. `admin` stands for the AdminServer. */
  readonly asked: Set<string>;
  /** The time limits of its programs, in seconds. */
  readonly limits: number[];
  /** What has kept it from getting an answer, in words. */
  readonly obstacles: string[];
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
  whitelist: readonly string[] = ['*'],
): Pick<Attempt, 'asked' | 'limits' | 'obstacles'> & Ended {
  const attempt: Attempt = { ...server, state, whitelist, asked: new Set(), limits: [], obstacles: [] };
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

/** Notes why a program gets no answer, and returns its end. */
function hindered({ obstacles }: Attempt, why: string, end: Ended): Ended {
  obstacles.push(why);
  return end;
}

const closedText = (port: string, { listeners, adminOptIn }: Attempt): string =>
  listeners.some((one) => one.port === port)
    ? `port ${port} is bound to another address`
    : `nothing listens at port ${port}${adminOptIn?.port === port ? ` (${adminOptIn.hint})` : ''}`;

function send(word: string, attempt: Attempt): Ended {
  const { state, asked, whitelist, isMuteWithoutQuorum } = attempt;
  asked.add(word);
  if (state === 'closed') return ended(false);
  if (state === 'looking' && isMuteWithoutQuorum) return ended(true);
  if (isAllowed({ ask: 'ruok', word }, whitelist)) return ended(true, answerTo(word, state));
  // A server takes any other four bytes for the length of a request.
  if (!FOUR_LETTER_WORDS.includes(word)) notUnderstood();
  return hindered(attempt, `4lw.commands.whitelist lacks \`${word}\``, ended(true, refusalOf(word)));
}

/** A word with a blank would look like two words in the line. */
const lineOf = (args: readonly string[]): string =>
  args.map((word) => (/^\S+$/.test(word) ? ` ${word}` : notUnderstood())).join('');

function netcat({ args, input, attempt }: ProbeCall): Ended {
  const line = lineOf(args);
  const [host = '', port = '', ...rest] = line
    .replace(/ -([zvnN4]*[wq] ?\d+|[zvnN4]+)\b/g, '')
    .trim()
    .split(' ');
  if (rest.length > 0) notUnderstood();
  attempt.limits.push(Number(/w ?(\d+)/.exec(line)?.[1]));
  const end = talk(host, port, / -\w*z/.test(line) ? undefined : input.slice(0, 4), attempt);
  return { ...end, errors: / -\w*v/.test(line) ? DIAGNOSTICS : '' };
}

/** Without a word, the connection is only opened. At a port with TLS, netcats differ in their status. */
function talk(host: string, port: string, word: string | undefined, attempt: Attempt): Ended {
  const speaks = connect(host, port, attempt);
  if (speaks === undefined) return hindered(attempt, closedText(port, attempt), ended(false));
  if (speaks === 'http') notUnderstood();
  if (word === undefined) return ended(attempt.state !== 'closed');
  return speaks === 'tls'
    ? hindered(attempt, `port ${port} needs TLS`, ended(undefined))
    : send(word, attempt);
}

/** `refused` is the status of the program if the port is closed. Other options may print something even then. */
function download({ args, attempt }: ProbeCall, refused: number, knownOptions: RegExp): Ended {
  const line = lineOf(args);
  const [url, host = '', port = '', path = ''] =
    / (?:http:\/\/)?([\w.${}-]+):(\d+)(\S*)/.exec(line) ?? notUnderstood();
  const options = line.replace(url, '');
  const [speaks, areKnown] = [connect(host, port, attempt), knownOptions.test(options)];
  if (speaks === undefined && !options.includes(':'))
    return hindered(attempt, closedText(port, attempt), { status: refused, output: areKnown ? '' : UNKNOWN });
  if (speaks !== 'http' || !areKnown) notUnderstood();
  attempt.asked.add('admin');
  attempt.limits.push(Number(/\d+/.exec(options)?.[0]));
  return attempt.state === 'closed'
    ? { status: refused, output: '' }
    : ended(true, adminAnswerTo(path, attempt.state));
}

/**
 * `status` takes its port from the zoo.cfg, and the one with TLS only if there is no other. That needs a trust store
 * among the options of the client.
 */
function portOfStatus({ variables, attempt: { listeners } }: ProbeCall): string {
  const flags = ['CLIENT_JVMFLAGS', 'JVMFLAGS'].map((name) => variables.get(name) ?? '').join();
  const usable = flags.includes('ssl.trustStore') ? ['client', 'tls'] : ['client'];
  return listeners.find(({ speaks }) => usable.includes(speaks))?.port ?? notUnderstood();
}

/** `status` starts a second JVM with JVMFLAGS, which fails if an agent in them opens a port that the server has. */
function zkServer(call: ProbeCall): Ended {
  const { args, variables, attempt } = call;
  if (args.join(' ') !== 'status' || /-javaagent|jmxremote\.port/.test(variables.get('JVMFLAGS') ?? ''))
    notUnderstood();
  const mode = /Mode.*/.exec(send('srvr', attempt).output)?.[0];
  const result = mode ?? 'Error contacting service. It is probably not running.';
  return {
    ...ended(mode !== undefined, `Client port found: ${portOfStatus(call)}.\n${result}\n`),
    errors: 'ZooKeeper JMX enabled by default\n',
  };
}

/** zookeeper_healthcheck in libzookeeper.sh. */
function bitnamiHealthcheck({ variables, attempt }: ProbeCall): Ended {
  if (!attempt.container.image.text.includes('bitnami')) notUnderstood();
  attempt.limits.push(Number(variables.get('ZOO_HC_TIMEOUT') ?? 5));
  return ended(send('ruok', attempt).output === 'imok');
}
