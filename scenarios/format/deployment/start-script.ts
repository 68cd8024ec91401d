/**
 * Follows the few shell commands with which containers compute their id and start a server. Nothing is executed.
 * Unlike `probe-shell.ts`, it decides no condition and reads on after an unknown command, because the id may follow.
 */
import type { Container } from './container.ts';
import { HARMLESS_COMMAND } from './known.ts';
import { boundedValues } from './value.ts';

interface Script {
  /** The variables that it passes on. A part that cannot be computed stays as it is written. */
  readonly exported: ReadonlyMap<string, string>;
  /** What it writes into files called `myid`, by their paths. */
  readonly ids: ReadonlyMap<string, string>;
  readonly isUnderstood: boolean;
}

/** Confluent's chart replaces the server's own name in the list by 0.0.0.0, and changes nothing else. */
export const OWN_NAME_REPLACED =
  /ZOOKEEPER_SERVERS=`echo \$ZOOKEEPER_SERVERS \| sed -e "\$ZK_FIX_HOST_REGEX"`/;
const START =
  /^(exec )?(\/(docker-|opt\/bitnami\/\S+)?entrypoint\.sh ?)?(\S*zkServer\.sh start-foreground( \S+)?|(\/opt\/bitnami\S+)?\/run\.sh|\/etc\/confluent\/docker\/run|\S*zookeeper-server-start\S* \S+)?$/;

/** In the quoted value of an assignment, these private characters stand for a space and a semicolon. */
const [SPACE, SEMICOLON] = ['\uE000', '\uE001'];

const commandsOf = (text: string): readonly string[] =>
  text
    .replace(OWN_NAME_REPLACED, '')
    .replace(/(?<=\w=)("[^"'`(\n]*"|'[^"'$\n]*')/g, (value) =>
      value.replaceAll(' ', SPACE).replaceAll(';', SEMICOLON),
    )
    .replace(/^(\S*\/)?(ba)?sh\s+(-\w+\s+)*|^[ \t]*#.*|\\\n|["']/gm, '')
    .split(/\n|;|&&/)
    .map((command) =>
      command
        .trim()
        .replace(/\s+/g, ' ')
        .replace(/^then /, ''),
    );

export function followScript(text: string, { env, files, hostname }: Container): Script {
  const variables = new Map([...env].map(([name, word]) => [name, word.text]));
  if (hostname !== undefined) variables.set('HOSTNAME', hostname);
  const bounded = boundedValues();
  const [exported, ids] = [new Map<string, string>(), new Map<string, string>()];
  let isUnderstood = true;
  for (const written of commandsOf(text)) {
    // Bitnami's chart takes the id that an earlier start has written, which is the computed one.
    if (/^export \w+=\$\(cat \S+\/myid\)$/.test(written)) continue;
    const command = expanded(written, (name) => bounded(name, variables.get(name)));
    const [, exports, name, value = '', rest = ''] = /^(?:(export )?(\w+)=(\S*) ?)?(.*)/s.exec(command) ?? [];
    if (name !== undefined) variables.set(name, value);
    if (name !== undefined && (exports || rest || env.has(name)))
      exported.set(name, value.replaceAll(SPACE, ' ').replaceAll(SEMICOLON, ';'));
    if (/\$\(|`/.test(value)) isUnderstood = false;
    const [, id = '', path] = /^echo (?:-n )?([^\s>]+) ?> ?(\S+\/myid)$/.exec(rest) ?? [];
    if (path !== undefined) ids.set(path, id);
    else
      isUnderstood &&= START.test(rest) || HARMLESS_COMMAND.test(rest) || files.get(rest)?.isBlock === true;
  }
  return { exported, ids, isUnderstood };
}

/** Fills in variables, the number at the end of a name, and sums. */
function expanded(command: string, valueOf: (name: string) => string): string {
  const numberOf = (term: string): number => Number(/^\d+$/.test(term) ? term : valueOf(term));
  return command
    .replace(/\$\(hostname( -s)?\)|`hostname( -s)?`/g, '${HOSTNAME}')
    .replace('${BASH_REMATCH[2]}', '${HOSTNAME##*-}')
    .replace(/\$\{(\w+)##\*-\}/g, (_, name: string) => valueOf(name).replace(/^.*-/, ''))
    .replace(/\$\{(\w+)\}|\$(\w+)/g, (_, braced?: string, plain = '') => valueOf(braced ?? String(plain)))
    .replace(/\$\(\( ?(\w+) ?\+ ?(\w+) ?\)\)/g, (all, a: string, b: string) =>
      String(numberOf(a) + numberOf(b) || all),
    );
}
