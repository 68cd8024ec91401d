/** The one printer of spans. It names each part of a wait after the timer or queue that the time went into. */
import { type LibraryName, CLIENT_LIBRARIES } from '../../../protocol/client/libraries/libraries.ts';
import { causeClause } from '../../../sim/model/catalogues/cause-clause.ts';
import { counted, cutList, duration, latencyText, sum } from '../../../sim/kernel/numbers.ts';
import { timeText } from '../../../sim/kernel/quantities.ts';
import type { Missing, Wait, WaitPart, WaitReason } from '../../../sim/model/trace/wait.ts';
import { sendersText, workText } from '../metrics/overload-text.ts';

const MAX_NAMES = 4;

function missingText({ why, who }: Missing): string {
  const names = cutList(who, MAX_NAMES);
  const was = who.length === 1 ? 'was' : 'were';
  return {
    down: `${names} ${was} down`,
    paused: `${names} ${was} paused`,
    cutOff: `${names} could not be reached`,
    diskStuck: `${names} could not write to disk`,
    portClosed: `${names} accepted no connections`,
    noQuorum: `${names} had no quorum`,
  }[why];
}

interface Words {
  readonly who: string;
  readonly peer: string;
  readonly missing: string;
  readonly cause: string;
  readonly timer: string;
  readonly work: string;
  readonly ofVoters: string;
}

const SENTENCES: Readonly<Record<WaitReason, (words: Words) => string>> = {
  noQuorum: ({ missing, ofVoters }) => `There was no quorum${ofVoters}: ${missing}`,
  noServer: ({ who, missing }) => `No server in the connect string of ${who} could serve it: ${missing}`,
  stopped: ({ missing }) => missing,
  fault: ({ cause }) => `A fault was in effect (${cause})`,
  untilFault: ({ cause }) => `Time passed until the next fault: ${cause}`,
  probes: ({ who }) => `${who}'s health probes waited for their next check`,
  start: ({ who }) => `${who} was down, or starting`,
  loading: ({ who }) => `${who} loaded its data`,
  snapshot: ({ who }) => `${who} wrote a snapshot of all data`,
  disk: ({ who }) => `${who}'s disk was busy`,
  threads: ({ who }) => `Work waited for ${who}'s threads`,
  cores: ({ who, work }) => `${who}'s CPU was busy${work}`,
  link: ({ who, peer }) => `Packets travelled between ${who} and ${peer}`,
  retransmission: ({ who, peer }) => `TCP waited to retransmit from ${who} to ${peer}`,
  leaderSilent: ({ who, peer }) => `${who} waited to hear from its leader ${peer}`,
  learnerSilent: ({ who, peer }) => `The leader ${who} waited to hear from ${peer}`,
  followersSilent: ({ who }) => `The leader ${who} waited for its next checks of its followers`,
  learnersJoin: ({ who }) => `The new leader ${who} waited for a quorum to join it`,
  votes: ({ who }) => `${who} waited to resend its vote`,
  betterVote: ({ who }) => `${who} waited for a better vote (finalizeWait)`,
  electionHandshake: ({ who }) => `${who} waited for the first message on an election connection`,
  leaderRetry: ({ who }) => `${who} paused between its attempts to reach the leader`,
  readOnlyDelay: ({ who }) => `${who} looked for a leader before it began read-only mode`,
  timer: ({ who, timer }) => `${who} waited for its timer ${timer}`,
  connect: ({ who, peer }) => `${who} waited for a connection to ${peer}`,
  sinceLastSign: ({ who }) => `${who} was still connected; the timeout counts from its last packet`,
  serverSilent: ({ who, peer }) => `${who} waited to hear from ${peer}`,
  nextPing: ({ who, peer }) => `${who} waited to send its next ping to ${peer}`,
  handshake: ({ who, peer }) => `${who} had reached ${peer}, and waited for its session`,
  refused: ({ who, peer }) => `${who} kept trying ${peer}, which refused it`,
  reconnectPause: ({ who }) => `${who} paused between its attempts to connect`,
  givingUp: ({ who }) => `${who} went on trying until it gave its session up`,
  sampling: () => 'Zabsim waited for its next sample of the service',
  other: () => 'Zabsim has no name for this wait',
};

/** For each reason to wait, a verb and the column in the table of client libraries that completes the sentence. */
const LIBRARY_RULES = {
  connect: ['waits up to', 'connects'],
  handshake: ['waits up to', 'handshake'],
  serverSilent: ['leaves', 'leaves'],
  refused: ['takes the servers in this order:', 'order'],
  nextPing: ['pings', 'pings'],
  reconnectPause: ['pauses', 'pauses'],
  givingUp: ['gives up', 'givesUp'],
} as const;

/** `kazoo waits up to T; T is the session timeout of 20s`. The facts are formulas with the variables T and H. */
function libraryText(library: LibraryName, { why, setting }: WaitPart): string | undefined {
  if (!(why in LIBRARY_RULES)) return undefined;
  const [verb, column] = LIBRARY_RULES[why as keyof typeof LIBRARY_RULES];
  const { title, facts } = CLIENT_LIBRARIES[library];
  const fact = facts[column].replaceAll('**', '');
  const timeout = `T is the session timeout${setting ? ` of ${timeText(setting.ms)}` : ''}`;
  const legend = fact.includes('H')
    ? `; ${timeout}, and H the number of servers`
    : fact.includes('T')
      ? `; ${timeout}`
      : '';
  return `${title} ${verb} ${fact}${legend}`;
}

function settingText({ name, ms }: NonNullable<WaitPart['setting']>): string {
  if (name === 'maxNotificationInterval') return `up to ${name}, ${timeText(ms)}`;
  return `${name}${name === 'syncLimit' || name === 'initLimit' ? ' × tickTime' : ''}: ${timeText(ms)}`;
}

function partText(part: WaitPart): string {
  const {
    why,
    who = '',
    peer = 'a server',
    missing = [],
    cause,
    timer = '',
    library,
    setting,
    voters,
  } = part;
  const words = {
    who,
    peer,
    timer,
    ofVoters:
      voters === undefined
        ? ''
        : ` of the ${counted(voters, 'voter')}${part.hasGroups ? ', by their groups and weights' : ''}`,
    work: part.work ? `: it ${workText(part.work)} in ${duration(part.work.inMs)}` : '',
    missing: missing.map(missingText).join(', and '),
    cause: cause ? causeClause(cause) : '',
  };
  const limit = library === undefined ? setting && settingText(setting) : libraryText(library, part);
  const sentence = `${SENTENCES[why](words)}${limit === undefined ? '' : ` (${limit})`}`;
  return `${sentence}${part.isCutShort ? ', until the measurement ended' : ''}.${sendersText(part.senders)}`;
}

/** A part with a smaller share gets no row of its own. */
const MIN_SHARE = 0.05;
const MAX_ROWS = 5;

export interface WaitRow {
  readonly ms: number;
  readonly text: string;
}

/** The long parts in the order of time, and one row for the others if they matter together. */
export function waitRows({ parts, ms }: Wait): WaitRow[] {
  const long = parts
    .filter((part) => part.ms >= MIN_SHARE * ms)
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, MAX_ROWS);
  const rows = parts
    .filter((part) => long.includes(part))
    .map((part) => ({ ms: part.ms, text: partText(part) }));
  const restMs = ms - sum(long, (part) => part.ms);
  return restMs < MIN_SHARE * ms ? rows : [...rows, { ms: restMs, text: 'Shorter phases (see --json).' }];
}

export const lengthText = (ms: number, { ms: wholeMs }: Wait): string =>
  (wholeMs < 1000 ? latencyText : duration)(ms);

/** The line above the rows, with the whole length. `lack` is a more exact start, such as `No write was committed`. */
export function waitTitle(wait: Wait, lack?: string): string {
  const { client = 'The clients', fromMs, ms } = wait;
  const length = lengthText(ms, wait);
  // The client may have been silent for longer: sessions expire only at a tick, and a new leader resets their timers.
  if (wait.for === 'session') return `The last ${length} before ${client}'s session ended:`;
  const what =
    wait.for === 'answer' ? `${client} waited for that answer` : (lack ?? `${client} waited for service`);
  return `${what} for ${wait.isCutShort ? 'at least ' : ''}${length}, starting at ${duration(fromMs)}:`;
}

/** The rows as running text, for a report that has named the wait already. */
export const waitSentences = (wait: Wait): string[] =>
  waitRows(wait).map(({ ms, text }) => `For ${lengthText(ms, wait)}: ${text}`);
