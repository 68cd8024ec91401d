import type { Behaviour } from './behaviour.ts';
import { OLDEST } from './versions.ts';

/** The unsimulated defects that only show with many clients, many requests, or limits for very large ones. */
export const LOAD_DEFECTS: readonly Behaviour[] = [
  {
    issue: 'ZOOKEEPER-1669',
    does: 'A server searches all its connections whenever a session reconnects or ends. If thousands do so at once, requests time out and more sessions expire.',
    in: [{ first: OLDEST, last: '3.4.10' }],
    reach: 'delay',
    workaround: 'Spread the clients over more servers or observers.',
  },
  {
    issue: 'ZOOKEEPER-3793',
    does: 'A server goes on reading requests above globalOutstandingLimit.',
    in: [{ first: '3.6.0', last: '3.6.0' }],
  },
  {
    issue: 'ZOOKEEPER-4843',
    does: 'With a jute.maxbuffer of 1 GiB or more, the limit overflows, and every length counts as unreasonable.',
    in: [
      { first: '3.5.7', last: '3.8.4' },
      { first: '3.9.0', last: '3.9.2' },
    ],
  },
];
