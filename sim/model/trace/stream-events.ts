import { counted } from '../../kernel/numbers.ts';
import type { Definitions } from './event-definition.ts';
import { flag, number, party, words } from './field-types.ts';
import type { StreamEvent } from './trace-events.ts';

const OF_STREAMS = { kind: 'streams', mattersTo: 'nothing', isFrequent: true } as const;

export const STREAM_EVENTS: Definitions<StreamEvent> = {
  streamOpened: {
    ...OF_STREAMS,
    fields: { to: party, port: number },
    sentence: ({ to, port }, { nameOf }) => `connected to ${nameOf(to)}:${port}`,
  },
  streamFailed: {
    ...OF_STREAMS,
    fields: { to: party, port: number, reason: words(['refused', 'timeout']) },
    sentence: ({ to, port, reason }, { nameOf }) => `couldn't connect to ${nameOf(to)}:${port}: ${reason}`,
  },
  streamEnded: {
    ...OF_STREAMS,
    fields: { from: party, port: number, reset: flag },
    sentence: ({ from, port, reset }, { nameOf }) =>
      reset
        ? `lost its connection to ${nameOf(from)} (port ${port})`
        : `saw that ${nameOf(from)} had closed the connection (port ${port})`,
  },
  bytesSent: {
    ...OF_STREAMS,
    fields: { to: party, port: number, length: number, hash: number },
    sentence: ({ to, port, length }, { nameOf }) =>
      `sent ${counted(length, 'byte')} to ${nameOf(to)} (port ${port})`,
  },
};
