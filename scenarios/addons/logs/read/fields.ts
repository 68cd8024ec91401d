/** Knows what JSON layouts, collectors and exports call the parts of an entry. */
import { jsonIn } from '../../../../sim/kernel/errors.ts';
import { type Stamp, stampAt } from './stamps.ts';

/** The names of each field, the best first. Case and punctuation do not count, and a dot also stands for nesting. */
const KEYS = {
  log: 'message log msg formattedMessage textPayload line _raw logMessage logEntry body content',
  time: 'tsNs timestamp time ts timeMillis instant __REALTIME_TIMESTAMP datetime timeGenerated',
  date: 'date',
  level: 'level log.level severity priority',
  thread: 'thread thread_name process.thread.name',
  logger: 'logger logger_name log.logger class',
  myid: 'myid mdc.myid contextMap.myid',
  pod: 'pod_name pod logStreamName logStream',
  container: 'container_name container',
  host: 'source_host hostname host host.hostname instance node_name agent.hostname instance_id host.ip',
  stack:
    'stack stack_trace exception exception.stacktrace error.stack_trace throwable thrown.extendedStackTrace',
  thrownName: 'thrown.name throwable.className',
  thrownMessage: 'thrown.message throwable.message',
};
export type LogField = keyof typeof KEYS;
export type LogFields = Partial<Record<LogField, string>>;

/** Collectors put fields into objects with these names. In CSV, such an object is the text of one cell. */
const WRAPPERS =
  /^(?:(?:_source|fields|labels|jsonPayload|attributes|resource|result|kubernetes|k8s)(?:[._]|$)|@?message\.(?!keyword))+/i;
const plain = (key: string): string => key.replace(/\.keyword$|[\W_]/g, '').toLowerCase();
const BY_KEY = new Map(
  Object.entries(KEYS).flatMap(([field, keys]) =>
    keys.split(' ').map((key, rank) => [plain(key), { field: field as LogField, rank }] as const),
  ),
);

/** Containers and hosts count as pods, because `fieldsIn` makes one name of all three. */
export function fieldOf(key: string): LogField | undefined {
  const field = BY_KEY.get(plain(key.replace(WRAPPERS, '')))?.field;
  return field === 'container' || field === 'host' ? 'pod' : field;
}

/**
 * A pod with a number is one server. Other names are joined by `@`, because servers may share their host, or the name
 * of their container.
 */
function withOneOrigin({ container, host, ...fields }: LogFields): LogFields {
  const pod = [...new Set([fields.pod, container, host])].filter(Boolean).join('@');
  return pod === '' || /\d/.test(fields.pod ?? '') ? fields : { ...fields, pod };
}

/** Objects below a longer path are not searched, because no key in KEYS is nested that deeply. */
const MAX_KEY_LENGTH = 40;

/** Kibana writes `-` for a missing value. A number is no message, because the frames of a trace have a `line` too. */
export function fieldsIn(record: object): LogFields {
  const fields: LogFields = {};
  const ranks: Partial<Record<LogField, number>> = {};
  const take = (path: string, value: unknown): void => {
    const key = path.replace(WRAPPERS, '');
    // Elasticsearch puts each value of `fields` into an array.
    if (Array.isArray(value) && value.length === 1 && typeof value[0] !== 'object') take(path, value[0]);
    else if (typeof value === 'object' && value !== null) {
      const { epochSecond, nanoOfSecond } = value as Record<string, number | undefined>;
      if (epochSecond !== undefined) take(key, `${epochSecond}.${String(nanoOfSecond).padStart(9, '0')}`);
      else if (path.length < MAX_KEY_LENGTH)
        for (const [name, inner] of Object.entries(value))
          take(path === '' ? name : `${path}.${name}`, inner);
    } else if (key === '' && path !== '' && typeof value === 'string')
      take(path, objectIn(value) ?? pairsIn(value));
    else if (typeof value === 'string' || typeof value === 'number') {
      const { field, rank = 0 } = BY_KEY.get(plain(key)) ?? {};
      if (field === undefined || rank >= (ranks[field] ?? Infinity)) return;
      if (field === 'log' ? typeof value === 'string' : value !== '' && value !== '-')
        [fields[field], ranks[field]] = [String(value), rank];
    }
  };
  take('', record);
  const { date, ...rest } = withOneOrigin(fields);
  if (date === undefined) return rest;
  return { ...rest, time: /^\d\d?:/.test(rest.time ?? '') ? `${date} ${rest.time}` : (rest.time ?? date) };
}

/** Returns undefined if the text is no object of JSON. */
export const objectIn = (json: string): object | undefined =>
  /^\{\s*"/.test(json) ? (jsonIn(json) as object | undefined) : undefined;

/** Reads logfmt, as in `ts=… level=info msg="…"`, and Loki's labels, as in `{pod="zk-0"}`. */
export function pairsIn(text: string): object {
  const pairs = [...text.matchAll(/(?:^|[ ,{])(\w{1,30})=(?:"([^"]*)"|(\S*))/g)];
  return Object.fromEntries(pairs.map(([, key = '', quoted, bare]) => [key, quoted ?? bare]));
}

/** The labels that Loki's `logcli` writes between the time and the line. */
export const LABELS = /\{(?:\w{1,99}="(?:[^"\\]|\\.){0,2000}",? ?){0,99}\}/;

/** Returns the pod or host in the labels. If there is none, all labels but level and stream name the origin. */
export const podIn = (labels: string): string =>
  fieldsIn(pairsIn(labels)).pod ?? labels.replace(/\b(?:(?:detected_)?level|stream)="\w*"|[{}, ]/g, '');

/** A time that is a number counts seconds, ms, µs or ns since 1970. In each case, its first 13 digits are the ms. */
export function stampOf(time: string): Stamp | undefined {
  if (!/^\d{10}\.?\d{0,9}$/.test(time)) return stampAt(time, 0);
  const local = Number(time.replace('.', '').padEnd(13, '0').slice(0, 13));
  return { local, zoneMs: 0, lacks: undefined, end: time.length };
}
