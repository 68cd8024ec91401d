/** Finds what a release offers to operators: its ports, metrics and commands. */
import { isString } from '../java-source.ts';
import type { Entry } from './changes.ts';
import { callsIn, isField, type JavaFile, lastPart } from './java-file.ts';
import { Values } from './values.ts';

/** Matches a name or a string that's about a port, but not `support` or `report`. */
export const PORT = /(?<![a-zA-Z])ports?(?![a-z])|Ports?(?![a-z])|(?<![A-Z])PORTS?(?![A-Z])/;

/** Matches the names with which code listens on a port. */
const LISTENING = /^(?:bind|\w*ServerSocket(?:Channel)?|ServerConnector)$/;

const ofServer = (files: readonly JavaFile[]): JavaFile[] =>
  files.filter(({ path }) => path.startsWith('server.'));

/** Each member of the server with the words in it that name a port, listen on one, or declare an address field. */
export const portsOf = (files: readonly JavaFile[]): Entry[] =>
  ofServer(files).flatMap((file) =>
    file.members.flatMap(({ name, tokens }) =>
      tokens
        // A string with a space is a message, which the log lines cover.
        .filter((token) => !token.includes(' '))
        .filter(
          (token) =>
            PORT.test(token) || LISTENING.test(token) || (token === 'InetSocketAddress' && isField(tokens)),
        )
        .map((token): Entry => [`${file.name}.${name}`, token]),
    ),
  );

/** The members that name another class which listens on a port. A key that they read may open or close that port. */
export function portOpeners(files: readonly JavaFile[]): ReadonlySet<string> {
  const listeners = ofServer(files).filter(({ tokens }) => tokens.some((token) => LISTENING.test(token)));
  const names = new Set(listeners.map(({ name }) => name));
  // A factory may name the class in a string, to load it by reflection.
  const classIn = (token: string): string => lastPart(token.replaceAll('"', ''));
  return new Set(
    ofServer(files).flatMap((file) =>
      file.members
        .filter(({ tokens }) => tokens.map(classIn).some((name) => name !== file.name && names.has(name)))
        .map(({ name }) => `${file.name}.${name}`),
    ),
  );
}

const METRIC = /\.(get(?:Counter|Summary)(?:Set)?|registerGauge(?:Set)?)$/;

/** Each metric with its type. */
export function metricsOf(files: readonly JavaFile[]): Entry[] {
  const values = new Values(files);
  return files.flatMap((file) =>
    callsIn(file.tokens, METRIC).flatMap(({ callee, args: [name = []] }) =>
      values.strings(name, file).map((metric): Entry => [metric, callee.replace(/.*\.(?:get|register)/, '')]),
    ),
  );
}

/** Commands pass their names to the constructor of their base class. Four-letter words are compared as bytes. */
function commandsIn({ path, tokens }: JavaFile): Entry[] {
  const named = (callee: RegExp, kind: string): Entry[] =>
    callsIn(tokens, callee)
      .flatMap(({ args: [first = []] }) => first.filter(isString))
      .map((name) => [name.slice(1, -1), kind]);
  if (path.startsWith('server.admin.') && path.includes('Command')) return named(/^super$/, 'admin server');
  if (path.startsWith('server.command.')) return named(/^ByteBuffer\.wrap$/, 'four-letter word');
  return path.startsWith('cli.') && path.endsWith('Command') ? named(/^super$/, 'zkCli.sh') : [];
}

/** Each command with the interface that takes it. */
export const commandsOf = (files: readonly JavaFile[]): Entry[] => files.flatMap(commandsIn);
