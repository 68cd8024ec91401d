import { UsageError } from '../../../scenarios/io/errors.ts';
import {
  type ControlAddress,
  type ControlRequest,
  sendControlRequest,
} from '../../../scenarios/addons/serve/control-client.ts';
import type { ServedVerdict } from '../../../scenarios/addons/serve/verdicts.ts';
import { orElse } from '../../../sim/kernel/errors.ts';
import type { CommandLineDeps } from '../../cli/deps.ts';
import { ExitStatus } from '../../cli/exit-status.ts';
import { DEFAULT_CONTROL_PORT, DEFAULT_HOST } from '../../cli/option-values.ts';
import { servedStatus } from './served-status.ts';

interface ControlFlags {
  readonly controlPort?: number;
  readonly host?: string;
  readonly strict?: boolean;
}

/** `zabsim control`: sends one command to a running `zabsim serve`, and prints the response. */
export async function control(
  deps: CommandLineDeps,
  words: readonly string[],
  flags: ControlFlags,
): Promise<ExitStatus> {
  const request = requestFor(words);
  const isJudging = request.path === '/promises';
  if (flags.strict && !isJudging) throw new UsageError('--strict can only be used with `control promises`');
  const response = await sendControlRequest(addressOf(deps, flags), request);
  deps.stdout.write(`${JSON.stringify(response, undefined, 2)}\n`);
  return isJudging ? servedStatus(deps, response as readonly ServedVerdict[], flags) : ExitStatus.PASSED;
}

/** `zabsim hunt` gives its program the address in ZABSIM_CONTROL. Each flag replaces its own part of that address. */
function addressOf({ env }: CommandLineDeps, flags: ControlFlags): ControlAddress {
  const { ZABSIM_CONTROL: url = '', ZABSIM_CONTROL_TOKEN: token } = env;
  if (url === '' || (flags.host !== undefined && flags.controlPort !== undefined))
    return { host: flags.host ?? DEFAULT_HOST, port: flags.controlPort ?? DEFAULT_CONTROL_PORT, token };
  const [, host, port] = /^http:\/\/([^/]+):(\d+)\/?$/.exec(url) ?? [];
  if (host === undefined)
    throw new UsageError('ZABSIM_CONTROL: expected an address such as http://127.0.0.1:2180');
  return { host: flags.host ?? host, port: flags.controlPort ?? Number(port), token };
}

/** The fields of each assertion, in the order of its words. A field in brackets is optional. */
const ASSERTION_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['enter', ['client', 'section', '[overlap]']],
  ['leave', ['client', 'section']],
  ['useToken', ['client', 'resource', 'token']],
  ['report', ['client', 'name', '[value]']],
  ['within', ['client', 'time', 'name']],
  ['somebodyWithin', ['client', 'time', 'name']],
  ['once', ['client', 'name', 'value']],
]);

function assertionRequest(
  command: string,
  fields: readonly string[],
  words: readonly string[],
): ControlRequest {
  if (words.length > fields.length || fields[words.length]?.startsWith('[') === false)
    throw new UsageError(`expected: zabsim control ${command} ${fields.join(' ').toUpperCase()}`);
  const entries = words.map((word, index) => {
    const field = fields[index]?.replace(/\W/g, '');
    // The value of `once` stays a text, because JSON would round a long number.
    const isJson = field === 'token' || (field === 'value' && command === 'report');
    return [field, isJson ? jsonOrText(word) : word];
  });
  return { method: 'POST', path: `/${command}`, body: JSON.stringify(Object.fromEntries(entries)) };
}

/** The number of a sequential znode begins with zeros, which JSON does not allow. */
const jsonOrText = (word: string): unknown =>
  orElse<unknown>(word, () => JSON.parse(word.replace(/^0+(?=\d+$)/, '')));

/** Words that are no other command are a fault: `crash leader`, or `crash: leader, restartAfter: 3s`. */
export function requestFor(words: readonly string[]): ControlRequest {
  const [command = '', ...rest] = words;
  const [first = '', second = '30s'] = rest;
  const fields = ASSERTION_FIELDS.get(command);
  if (fields !== undefined) return assertionRequest(command, fields, rest);
  switch (command) {
    case 'state':
    case 'sessions':
    case 'promises':
      return { method: 'GET', path: `/${command}` };
    case 'heal':
      return { method: 'DELETE', path: '/faults' };
    case 'advance':
      return { method: 'POST', path: '/advance', body: JSON.stringify({ time: first }) };
    case 'wait':
      return {
        method: 'POST',
        path: '/wait',
        body: JSON.stringify({ until: untilOf(first), within: second }),
      };
    case 'expire':
    case 'disconnect':
      if (isSession(first)) return { method: 'POST', path: `/sessions/${first}/${command}` };
  }
  const fault =
    command.endsWith(':') || rest.length === 0 ? words.join(' ') : `${command}: ${rest.join(' ')}`;
  return { method: 'POST', path: '/faults', body: `{ ${fault} }` };
}

const isSession = (word: string): boolean => word.startsWith('0x');
const untilOf = (word: string): unknown => (isSession(word) ? { sessionGone: word } : word);
