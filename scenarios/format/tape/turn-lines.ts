/** Writes and reads what the user's client code did between two waits, as one line: `12 [{"do":"submit", … }]`. */
import { orElse } from '../../../sim/kernel/errors.ts';
import type { CodeAction, CodeTurn } from '../../../sim/model/plan/client-plan.ts';
import type { StreamAction } from '../../../sim/model/trace/streams.ts';

/** Two frequent actions of Java code have short forms: an alarm is its time, a socket call a list of these fields. */
const FIELDS_OF_CALL: Readonly<Record<StreamAction['call'], readonly string[]>> = {
  listen: ['port'],
  unlisten: ['port'],
  connect: ['stream', 'to', 'port', 'localPort'],
  send: ['stream', 'length', 'hash'],
  flush: ['stream'],
  full: ['stream'],
  room: ['stream'],
  shutdown: ['stream'],
  close: ['stream'],
  reset: ['stream'],
};

/** No real socket takes more bytes at once. A larger length in a damaged file would be split into packets for ever. */
const LONGEST_WRITE = 2 ** 26;
const BYTES = 'base64';

export const turnText = ({ turn, actions }: CodeTurn): string =>
  `${turn} [${actions.map(actionText).join()}]`;

function actionText(action: CodeAction): string {
  if (action.do === 'setAlarm' && action.ms !== undefined) return JSON.stringify(action.ms);
  if (action.do !== 'stream') return JSON.stringify(action, replace);
  const values: Readonly<Record<string, unknown>> = { ...action };
  return JSON.stringify([action.call, ...FIELDS_OF_CALL[action.call].map((field) => values[field])]);
}

/** Undefined if the line is damaged. */
export function parseTurn(text: string): CodeTurn | undefined {
  const [, turn, json] = /^(\d+) (\[.*\])$/s.exec(text) ?? [];
  if (turn === undefined || json === undefined) return undefined;
  return orElse(undefined, () => {
    const actions = (JSON.parse(json, json.includes(BYTES) ? revive : undefined) as unknown[]).map(actionOf);
    return actions.every((action) => action !== undefined) ? { turn: Number(turn), actions } : undefined;
  });
}

function actionOf(written: unknown): CodeAction | undefined {
  if (typeof written === 'number') return { do: 'setAlarm', ms: written };
  if (Array.isArray(written)) return callOf(written);
  if (typeof written !== 'object' || written === null) return undefined;
  return 'do' in written && written.do !== 'stream' ? (written as CodeAction) : undefined;
}

function callOf([call, ...values]: readonly unknown[]): StreamAction | undefined {
  if (typeof call !== 'string' || !Object.hasOwn(FIELDS_OF_CALL, call)) return undefined;
  const fields = FIELDS_OF_CALL[call as StreamAction['call']];
  if (values.length !== fields.length || !values.every(Number.isSafeInteger)) return undefined;
  const named = Object.fromEntries(fields.map((field, index) => [field, values[index]]));
  const action = { do: 'stream', call, ...named } as StreamAction;
  return action.call === 'send' && action.length > LONGEST_WRITE ? undefined : action;
}

const replace = (_key: string, value: unknown): unknown =>
  value instanceof Uint8Array ? { [BYTES]: value.toBase64() } : value;

const revive = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && BYTES in value
    ? Uint8Array.fromBase64(String(value[BYTES]))
    : value;
