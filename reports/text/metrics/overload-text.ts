/** Says which server had more work than its cores could do, and what that work was. */
import { counted, cutList, duration, grouped, latencyText, listed } from '../../../sim/kernel/numbers.ts';
import type { WorkKind } from '../../../sim/model/catalogues/cpu-costs.ts';
import type { Overload, Sender, ServerWork } from '../../../sim/model/trace/load.ts';
import { endOf } from '../../../sim/model/trace/result.ts';
import { editWords, WITHOUT_FAULTS } from '../../../sim/model/trace/trial.ts';

const MAX_NAMES = 3;

const megabytes = (bytes: number): string => `${grouped(Math.ceil(bytes / 1e6))} MB`;

const WORDS: Readonly<Record<WorkKind, (times: number, units: number) => string>> = {
  accept: (times) => `accepted ${counted(times, 'connection')}`,
  close: (times) => `closed ${counted(times, 'connection')}`,
  session: (times) => `opened ${counted(times, 'session')}`,
  request: (times) => `read ${counted(times, 'request')}`,
  reply: (times) => `answered ${counted(times, 'request')}`,
  clientByte: (_, bytes) => `exchanged ${megabytes(bytes)} with clients`,
  child: (times, names) => `sent ${counted(times, 'list')} of ${grouped(Math.round(names / times))} children`,
  watchEvent: (times) => `sent ${counted(times, 'watch event')}`,
  restoredWatch: (_, paths) => `restored ${grouped(paths)} watches`,
  proposal: (times) => `proposed ${counted(times, 'txn')}`,
  append: (times) => `logged ${counted(times, 'txn')}`,
  loggedByte: (_, bytes) => `logged ${megabytes(bytes)}`,
  flush: (times) => `flushed its log ${counted(times, 'time')}`,
  apply: (times) => `applied ${counted(times, 'txn')}`,
  serverPacket: (times) => `exchanged ${counted(times, 'packet')} with other servers`,
  serverByte: (_, bytes) => `exchanged ${megabytes(bytes)} with other servers`,
  wake: (times) => `woke its threads ${counted(times, 'time')}`,
};

/** `sent 1,500 lists of 3,000 children`. */
export const workText = (work: ServerWork | undefined): string =>
  work === undefined ? 'finished earlier work' : WORDS[work.kind](work.times, work.units);

/** Names the clients behind a queue, as a sentence with a leading space. Empty without senders. */
export function sendersText(senders: readonly Sender[] = []): string {
  const loads = senders.map(({ clients, op, times, bytes }) => {
    const what = counted(times, op === 'connect' ? 'new connection' : `open ${op} request`);
    return `${what}${bytes < 1e6 ? '' : ` (${megabytes(bytes)})`} from ${cutList(clients, 2)}`;
  });
  return loads.length === 0 ? '' : ` Most of the load was ${listed(loads)}.`;
}

/** The worst overload, and the other servers that had one. Empty if there was none. */
export function overloadText(overloads: readonly Overload[] = []): string[] {
  const worst = overloads.find(({ feedsItself }) => feedsItself) ?? overloads[0];
  if (worst === undefined) return [];
  const { server, fromMs, toMs, longestWaitMs, work } = worst;
  const until = toMs === undefined ? 'until the end' : `to ${duration(toMs)}`;
  const sentences = [
    `${server} was saturated from ${duration(fromMs)} ${until}, and ${workText(work)}.${sendersText(worst.senders)}`,
    `Work waited up to ${latencyText(longestWaitMs)} for one of its threads.`,
    ...othersText(worst, overloads),
  ];
  return [sentences.join(' '), ...(worst.feedsItself ? [stormText(worst)] : [])];
}

/** The other servers that were saturated at the same time, or else those that were at all. */
function othersText(worst: Overload, overloads: readonly Overload[]): string[] {
  const others = overloads.filter(({ server }) => server !== worst.server);
  const meanwhile = others.filter((one) => one.fromMs < endOf(worst) && worst.fromMs < endOf(one));
  const [named, when] = meanwhile.length > 0 ? [meanwhile, 'too'] : [others, 'at other times'];
  const names = [...new Set(named.map(({ server }) => server))].toSorted();
  const verb = names.length === 1 ? 'was' : 'were';
  return names.length === 0 ? [] : [`${cutList(names, MAX_NAMES)} ${verb} saturated ${when}.`];
}

/** The evidence that a storm feeds itself. */
const stormText = ({ server, lateConnections }: Overload): string =>
  `The storm feeds itself. The faults were over, but clients still gave up and connected to ${server} ${counted(lateConnections, 'time')}. With \`${editWords(WITHOUT_FAULTS).join(' ')}\`, the same seed ends with no server saturated.`;
