import type { Behaviour } from './behaviour.ts';
import { NEWEST, OLDEST } from './versions.ts';

/** When the Java client of a release gives up a session, when it resolves names, and how it handles watches. */
export const CLIENT_BEHAVIOURS = {
  clientsNeverGiveUp: {
    issue: 'ZOOKEEPER-4508',
    does: 'A client that finds no server keeps its session for as long as it takes, and does not give it up after 4/3 of the timeout.',
    in: [{ first: '3.0.0', last: '3.9.2' }],
    reach: 'answers',
    isOfClients: true,
  },
  clientsGiveUpBeforeTheyBegin: {
    issue: 'ZOOKEEPER-4921',
    does: 'A client that never had a session gives up too if it finds no server for 4/3 of the timeout.',
    in: [{ first: '3.9.3', last: '3.9.3' }],
    reach: 'answers',
    isOfClients: true,
  },
  clientsResolveNamesOnce: {
    issue: 'ZOOKEEPER-2184',
    does: 'A client looks up host names only when its handle is created. It never finds a server whose name did not resolve then, or that has got another address since.',
    in: [
      { first: OLDEST, last: '3.4.12' },
      { first: '3.5.0', last: '3.5.4' },
    ],
    reach: 'answers',
    isOfClients: true,
  },
  clientsNeedEveryName: {
    issue: 'ZOOKEEPER-1576',
    does: 'The application cannot create a client if one name of its connect string does not resolve.',
    in: [{ first: OLDEST, last: '3.4.10' }],
    reach: 'answers',
    isOfClients: true,
  },
  clientsRestoreWatchesAtOnce: {
    issue: 'ZOOKEEPER-706',
    does: 'A client that reconnects sends all its watches in one request. If that is longer than jute.maxbuffer, each server closes the connection, again and again.',
    in: [
      { first: OLDEST, last: '3.4.6' },
      { first: '3.5.0', last: '3.5.0' },
    ],
    reach: 'answers',
    isOfClients: true,
    workaround: 'Spread the watches over several clients, or raise jute.maxbuffer on the servers.',
  },
  chrootBreaksRemoveAllWatches: {
    issue: 'ZABSIM-61',
    does: 'With a chroot, removeAllWatches throws NoWatcherException. The server has removed the watches, but the client keeps them, and sets them again when it reconnects.',
    in: [{ first: '3.10.0', last: NEWEST }],
    reach: 'answers',
    isOfClients: true,
    workaround: 'Remove each watcher with removeWatches, or connect without a chroot.',
  },
} as const satisfies Readonly<Record<string, Behaviour>>;
