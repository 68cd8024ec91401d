import type { ClientEvent } from '../../../protocol/client-events.ts';
import { errorName } from '../../../protocol/errors.ts';
import { formatZxid } from '../../../protocol/zxid.ts';
import { CALL_KINDS, callOf } from '../catalogues/call-faults.ts';
import { FAULT_KINDS } from '../catalogues/fault-kinds.ts';
import { counted, dataSize, grouped } from '../../kernel/numbers.ts';
import { errorOfAnswer, outcomeOfAnswer } from './answers.ts';
import {
  config,
  derived,
  flag,
  list,
  number,
  optional,
  party,
  reply,
  request,
  text,
  words,
} from './field-types.ts';
import { packet, packetText, requestText } from './packet-kinds.ts';
import type { PartyNames } from './party.ts';
import type { EventOf, EnvironmentEvent } from './trace-events.ts';
import type { Definitions } from './event-definition.ts';
import { REFUSAL_REASONS, REFUSALS } from '../catalogues/refusals.ts';

export const CLIENT_EVENTS: Definitions<ClientEvent> = {
  invoked: {
    fields: { op: number, body: request },
    kind: 'clients',
    isFrequent: true,
    sentence: ({ op, body }) => `asks for ${requestText(body)} (operation ${op})`,
  },
  answered: {
    fields: {
      op: number,
      xid: number,
      err: number,
      sent: flag,
      zxid: number,
      sessionId: text,
      body: optional(reply),
    },
    kind: 'clients',
    isFrequent: true,
    sentence(event) {
      const answer: EventOf<'answered'> = { type: 'answered', ...event };
      const zxid = outcomeOfAnswer(answer) === 'ok' ? ` at ${formatZxid(event.zxid)}` : '';
      return `gets ${errorName(errorOfAnswer(answer))}${zxid} for operation ${event.op}`;
    },
  },
  watchEvent: {
    fields: {
      eventType: words(['NodeCreated', 'NodeDeleted', 'NodeDataChanged', 'NodeChildrenChanged']),
      path: text,
      zxid: number,
      watches: number,
    },
    kind: 'clients',
    isFrequent: true,
    sentence: ({ eventType, path, watches }) =>
      `${watches === 0 ? 'drops an event without a watch' : 'is notified by a watch'}: ${eventType} ${path}`,
  },
  keeperState: {
    fields: {
      state: words(['SyncConnected', 'ConnectedReadOnly', 'Disconnected', 'Expired', 'Closed', 'AuthFailed']),
      sessionId: text,
      server: text,
      reason: text,
    },
    kind: 'sessions',
    mattersTo: 'process',
    isNarrated: true,
    sentence(event) {
      const connected = `is connected to ${event.server.replace(/:\d+$/, '')} with the session ${event.sessionId}`;
      const sentences = {
        SyncConnected: connected,
        ConnectedReadOnly: `${connected}, but only for reads`,
        Disconnected: `is disconnected: ${event.reason}`,
        Expired: `learns that its session ${event.sessionId} has expired`,
        Closed: `closes its session ${event.sessionId}`,
        AuthFailed: 'stops, because the servers do not accept who it is',
      };
      return sentences[event.state];
    },
  },
};

const FAULT = { kind: words(FAULT_KINDS), text, cause: text, struck: list(number) };
const faultWithTargets = (
  { text, struck }: Pick<EventOf<'fault'>, 'text' | 'struck'>,
  nameOf: PartyNames,
): string => `${text} → ${struck.map(nameOf).join(', ') || 'no target'}`;

/** Describes the speed of the clocks. The size of a jump is left out, because the fault's own line shows it. */
function clockText({
  elapsedRate,
  wallRate,
}: Pick<EventOf<'clockChanged'>, 'elapsedRate' | 'wallRate'>): string {
  if (elapsedRate === 0) return 'clocks are frozen';
  if (wallRate === 0) return 'wall clock is frozen';
  const ppm = Math.round((elapsedRate - 1) * 1_000_000);
  return ppm === 0 ? 'clock set' : `clocks run ${ppm > 0 ? '+' : '−'}${grouped(Math.abs(ppm))} ppm`;
}

export const ENVIRONMENT_EVENTS: Definitions<EnvironmentEvent> = {
  // ------------------------------------------------------------------------------------------------ network
  delivered: {
    fields: { from: party, connection: derived, packet },
    // `--trace-only` uses the kind of the delivered packet instead of this kind.
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: (event, nameOf) => `receives from ${nameOf(event.from)}: ${packetText(event.packet, nameOf)}`,
  },
  dialling: {
    fields: { address: text },
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ address }) => `tries to connect to ${address}`,
  },
  connected: {
    fields: { to: party },
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ to }, nameOf) => `is connected to ${nameOf(to)}`,
  },
  connectFailed: {
    fields: { address: text, reason: words(['refused', 'timeout', 'unresolved', 'oldAddress']) },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ address, reason }) =>
      `cannot connect to ${address}: ${reason === 'oldAddress' ? 'timeout at its old IP address' : reason}`,
  },
  lookedUp: {
    fields: { found: text },
    kind: 'connections',
    sentence: ({ found }) => `has looked up its servers, and keeps the addresses of ${found}`,
  },
  disconnected: {
    fields: { from: party, reset: flag },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ from, reset }, nameOf) =>
      reset
        ? `loses its connection to ${nameOf(from)}`
        : `sees that ${nameOf(from)} has closed the connection`,
  },
  socketFull: {
    fields: { to: party },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ to }, nameOf) => `has filled its socket to ${nameOf(to)}`,
  },
  socketDrained: {
    fields: { to: party },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ to }, nameOf) => `has room again in its socket to ${nameOf(to)}`,
  },

  // ------------------------------------------------------------------------------------------------ processes
  started: {
    fields: { incarnation: number, zooCfg: derived, version: derived },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ incarnation }) => (incarnation === 1 ? 'starts' : 'restarts'),
    note: ({ incarnation }) => (incarnation === 1 ? 'starts' : 'restarts'),
  },
  crashed: {
    fields: {
      lost: number,
      durableZxid: number,
      cutAfterZxid: optional(number),
      isExit: derived,
      isAbnormal: derived,
      hasLostPower: derived,
    },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ lost, isExit }) =>
      lost > 0 ? `crashes and loses ${counted(lost, 'unflushed txn')}` : isExit ? 'exits' : 'crashes',
    note: ({ lost }) => (lost > 0 ? `CRASHED, ${counted(lost, 'txn')} lost` : 'CRASHED'),
  },
  exited: {
    fields: { code: number, reason: text, cutAfterZxid: optional(number) },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ reason }) => `ends its process: ${reason}`,
    note: ({ code, reason }) => `EXITED ${code}: ${reason}`,
  },
  paused: {
    fields: {},
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'is paused',
    note: () => 'paused',
  },
  resumed: {
    fields: {},
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'continues',
    note: () => 'resumed',
  },
  clockChanged: {
    fields: { elapsedMs: number, wallMs: number, elapsedRate: number, wallRate: number },
    kind: 'faults',
    mattersTo: 'process',
    sentence: (event) => `gets other clocks: ${clockText(event)}`,
    note: clockText,
  },

  // ------------------------------------------------------------------------------------------------ disks
  loadingData: {
    fields: { bytes: number, znodes: number, txns: number },
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ bytes, znodes, txns }) =>
      `loads ${dataSize(bytes)} from its disk: ${counted(znodes, 'znode')} and ${counted(txns, 'txn')}`,
    note: ({ bytes }) => `loads ${dataSize(bytes)}`,
  },
  deadlock: {
    fields: { threads: text },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ threads }) => `is in a deadlock: ${threads}`,
  },
  handshakeRefused: {
    fields: { reason: words(REFUSAL_REASONS) },
    kind: 'connections',
    mattersTo: 'process',
    sentence: ({ reason }) => `refuses ${REFUSALS[reason].what}`,
  },
  dataLoaded: {
    fields: {},
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'has loaded its data',
    note: () => 'has loaded its data',
  },
  logFlushed: {
    fields: { zxid: number },
    kind: 'disk',
    isFrequent: true,
    sentence: ({ zxid }) => `has its log on the disk up to ${formatZxid(zxid)}`,
  },
  logTruncated: {
    fields: { zxid: number },
    kind: 'disk',
    mattersTo: 'process',
    sentence: ({ zxid }) => `has a log that ends at ${formatZxid(zxid)} now`,
  },
  logsDeleted: {
    fields: {},
    kind: 'disk',
    mattersTo: 'process',
    sentence: () => 'deletes its logs',
  },
  epochWritten: {
    fields: { file: words(['acceptedEpoch', 'currentEpoch']), epoch: number },
    kind: 'disk',
    mattersTo: 'process',
    sentence: ({ file, epoch }) => `writes ${file} ${epoch} to its disk`,
  },
  snapshotWritten: {
    fields: { zxid: number, durable: flag },
    kind: 'disk',
    sentence: ({ zxid }) => `writes a snapshot up to ${formatZxid(zxid)} to its disk`,
  },
  configurationWritten: {
    fields: { current: config, next: config },
    kind: 'disk',
    sentence: ({ next }) =>
      `writes ${next === undefined ? 'the new' : 'a proposed'} configuration to its disk`,
  },
  callStruck: {
    fields: { call: words(CALL_KINDS), hangs: flag, method: text, callers: list(text), aim: number },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ call, hangs, method }) =>
      hangs
        ? `hangs as it tries to ${callOf(call).does}, in ${method}`
        : `fails to ${callOf(call).does}, in ${method}: ${callOf(call).error}`,
    note: ({ call, hangs }) => `${call} ${hangs ? 'hangs' : 'fails'}`,
  },
  writeFailed: {
    fields: { write: words(['log', 'truncation', 'epoch', 'snapshot']) },
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ write }) => `cannot write its ${write}`,
    note: ({ write }) => ({ text: `cannot write its ${write}`, shorter: ['cannot write'] }),
  },
  dataDamaged: {
    fields: {
      what: text,
      before: number,
      lastZxid: number,
      beforeEpoch: number,
      epoch: number,
      refuses: flag,
      hasHole: flag,
    },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ what }) => `has damaged data: ${what}`,
    note: ({ what, before, lastZxid, refuses }) =>
      refuses
        ? `DATA: ${what}, unreadable`
        : {
            text: `DATA: ${what}, ${formatZxid(before)} → ${formatZxid(lastZxid)}`,
            shorter: [`DATA: ${what}`],
          },
  },

  // ------------------------------------------------------------------------------------------------ the whole ensemble
  fault: {
    fields: FAULT,
    kind: 'faults',
    isNarrated: true,
    sentence: (event, nameOf) => `Fault: ${faultWithTargets(event, nameOf)}`,
  },
  faultEnded: {
    fields: FAULT,
    kind: 'faults',
    isNarrated: true,
    sentence: (event, nameOf) => `The fault ends: ${faultWithTargets(event, nameOf)}`,
  },
  settlingBegan: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'The fault phase ends. All faults are healed.',
  },
  settlingReached: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'All running servers of the ensemble serve the same tree.',
  },
  endChecked: {
    fields: { check: text, because: optional(text) },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ check, because }) =>
      because === undefined
        ? `The end of the run passes \`${check}\`.`
        : `The end of the run breaks \`${check}\`: ${because}`,
  },
};
