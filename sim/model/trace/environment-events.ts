import { formatZxid } from '../../../protocol/zxid.ts';
import { CALL_KINDS, callOf } from '../catalogues/call-faults.ts';
import { FAULT_KINDS } from '../catalogues/fault-kinds.ts';
import { counted, dataSize, grouped } from '../../kernel/numbers.ts';
import { membersText, packetName } from './event-words.ts';
import { config, derived, flag, list, number, optional, party, text, words } from './field-types.ts';
import { packet } from './packet-kinds.ts';
import { withReason } from './reason-words.ts';
import type { PartyNames } from './party.ts';
import type { EventOf, EnvironmentEvent } from './trace-events.ts';
import type { Definitions } from './event-definition.ts';
import { REFUSAL_REASONS, REFUSALS } from '../catalogues/refusals.ts';

const CONNECT_FAILURES = {
  refused: 'connection refused',
  timeout: 'timeout',
  unresolved: "the name didn't resolve",
  oldAddress: 'timeout at its old IP address',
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
    sentence: (event, naming) => `got ${packetName(naming, event.packet)} from ${naming.nameOf(event.from)}`,
  },
  dialling: {
    fields: { address: text },
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ address }) => `began to connect to ${address}`,
  },
  connected: {
    fields: { to: party },
    kind: 'connections',
    mattersTo: 'nothing',
    isFrequent: true,
    sentence: ({ to }, { nameOf }) => `opened a connection to ${nameOf(to)}`,
  },
  connectFailed: {
    fields: { address: text, reason: words(['refused', 'timeout', 'unresolved', 'oldAddress']) },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ address, reason }) => `couldn't connect to ${address}: ${CONNECT_FAILURES[reason]}`,
  },
  lookedUp: {
    fields: { found: text },
    kind: 'connections',
    sentence: ({ found }) => `looked up its servers, and cached the addresses of ${found}`,
  },
  disconnected: {
    fields: { from: party, reset: flag },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ from, reset }, { nameOf }) =>
      reset ? `lost its connection to ${nameOf(from)}` : `saw that ${nameOf(from)} had closed the connection`,
  },
  socketFull: {
    fields: { to: party },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ to }, { nameOf }) => `filled its socket to ${nameOf(to)}`,
  },
  socketDrained: {
    fields: { to: party },
    kind: 'connections',
    isFrequent: true,
    sentence: ({ to }, { nameOf }) => `had room again in its socket to ${nameOf(to)}`,
  },

  // ------------------------------------------------------------------------------------------------ processes
  started: {
    fields: { incarnation: number, zooCfg: derived, version: derived },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ incarnation }) => (incarnation === 1 ? 'started' : 'restarted'),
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
    // Restarts, rollouts and probes end a process with this event too, so it doesn't say "crashed".
    sentence({ lost, isExit, isAbnormal, hasLostPower }) {
      if (isExit) return isAbnormal ? 'exited with an error' : 'exited';
      return `${hasLostPower ? 'lost power' : 'went down'}${lost > 0 ? `, and lost ${counted(lost, 'unflushed txn')}` : ''}`;
    },
    note: ({ lost }) => (lost > 0 ? `CRASHED, ${counted(lost, 'txn')} lost` : 'CRASHED'),
  },
  exited: {
    fields: { code: number, reason: text, cutAfterZxid: optional(number) },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ reason }) => `exited${withReason(reason)}`,
    note: ({ code, reason }) => `EXITED ${code}: ${reason}`,
  },
  paused: {
    fields: {},
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'was paused',
    note: () => 'paused',
  },
  resumed: {
    fields: {},
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'resumed',
    note: () => 'resumed',
  },
  clockChanged: {
    fields: { elapsedMs: number, wallMs: number, elapsedRate: number, wallRate: number },
    kind: 'faults',
    mattersTo: 'process',
    sentence: (event) => `had its clocks changed: ${clockText(event)}`,
    note: clockText,
  },

  // ------------------------------------------------------------------------------------------------ disks
  loadingData: {
    fields: { bytes: number, znodes: number, txns: number },
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ bytes, znodes, txns }) =>
      `began to load ${dataSize(bytes)} from disk: ${counted(znodes, 'znode')} and ${counted(txns, 'txn')}`,
    note: ({ bytes }) => `loads ${dataSize(bytes)}`,
  },
  deadlock: {
    fields: { threads: text },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ threads }) => `deadlocked: ${threads}`,
  },
  handshakeRefused: {
    fields: { reason: words(REFUSAL_REASONS) },
    kind: 'connections',
    mattersTo: 'process',
    sentence: ({ reason }) => `refused ${REFUSALS[reason].what}`,
  },
  dataLoaded: {
    fields: {},
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: true,
    sentence: () => 'finished loading its data',
    note: () => 'has loaded its data',
  },
  logFlushed: {
    fields: { zxid: number, isUnsynced: derived },
    kind: 'disk',
    isFrequent: true,
    sentence: ({ zxid, isUnsynced }) =>
      `flushed its log up to ${formatZxid(zxid)}${isUnsynced ? ' without an fsync' : ''}`,
  },
  logTruncated: {
    fields: { zxid: number },
    kind: 'disk',
    mattersTo: 'process',
    sentence: ({ zxid }) => `cut its log back to ${formatZxid(zxid)}`,
  },
  logsDeleted: {
    fields: {},
    kind: 'disk',
    mattersTo: 'process',
    sentence: () => 'deleted its logs',
  },
  epochWritten: {
    fields: { file: words(['acceptedEpoch', 'currentEpoch']), epoch: number },
    kind: 'disk',
    mattersTo: 'process',
    sentence: ({ file, epoch }) => `wrote ${file} ${epoch}`,
  },
  snapshotWritten: {
    fields: { zxid: number, durable: flag },
    kind: 'disk',
    sentence: ({ zxid, durable }) =>
      `wrote snapshot ${formatZxid(zxid)}${durable ? '' : ' without an fsync'}`,
  },
  configurationWritten: {
    fields: { current: config, next: config },
    kind: 'disk',
    sentence: ({ current, next }, naming) =>
      `saved ${next === undefined ? 'the' : 'a proposed'} configuration with ${membersText(naming, next ?? current)}`,
  },
  callStruck: {
    fields: { call: words(CALL_KINDS), hangs: flag, method: text, callers: list(text), aim: number },
    kind: 'faults',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ call, hangs, method }) =>
      hangs
        ? `hung while trying to ${callOf(call).does}, in ${method}`
        : `failed to ${callOf(call).does}, in ${method}: ${callOf(call).error}`,
    note: ({ call, hangs }) => `${call} ${hangs ? 'hangs' : 'fails'}`,
  },
  writeFailed: {
    fields: { write: words(['log', 'truncation', 'epoch', 'snapshot']) },
    kind: 'disk',
    mattersTo: 'process',
    isNarrated: true,
    sentence: ({ write }) =>
      write === 'truncation' ? 'failed to truncate its log' : `failed to write its ${write}`,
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
    sentence: ({ what }) => `had its data files changed by a fault: ${what}`,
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
    sentence: (event, { nameOf }) => `Fault: ${faultWithTargets(event, nameOf)}`,
  },
  faultEnded: {
    fields: FAULT,
    kind: 'faults',
    isNarrated: true,
    sentence: (event, { nameOf }) => `Fault ended: ${faultWithTargets(event, nameOf)}`,
  },
  settlingBegan: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'The fault phase ended, and Zabsim began to heal the faults.',
  },
  settlingReached: {
    fields: {},
    kind: 'faults',
    isNarrated: true,
    sentence: () => 'The ensemble settled: a write completed, and the serving servers had the same tree.',
  },
  endChecked: {
    fields: { check: text, because: optional(text) },
    kind: 'clients',
    isNarrated: true,
    sentence: ({ check, because }) =>
      because === undefined
        ? `The final check \`${check}\` passed.`
        : `The final check \`${check}\` failed: ${because}`,
  },
};
