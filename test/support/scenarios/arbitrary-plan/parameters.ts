import * as fc from 'fast-check';
import type { Parameter, ParameterValues, DataPlan } from '../../../../sim/model/catalogues/parameters.ts';
import { bursts, bytes, distribution, share, time, timeAbove } from './amounts.ts';

type Values = { readonly [Type in keyof ParameterValues]: fc.Arbitrary<ParameterValues[Type]> };

const data: fc.Arbitrary<DataPlan> = fc.oneof(
  fc.constant({ kind: 'none' } as const),
  fc.string({ unit: 'binary' }).map((text) => ({ kind: 'text', text }) as const),
  fc.constantFrom('true', '12', '', '- a', '1ms').map((text) => ({ kind: 'text', text }) as const),
  fc.nat({ max: 1_000_000 }).map((bytes) => ({ kind: 'size', bytes }) as const),
);

const acl = fc.array(
  fc.record({
    perms: fc.nat({ max: 31 }),
    scheme: fc.constantFrom('world', 'digest', 'ip', 'auth'),
    id: fc.constantFrom('anyone', 'alice:hash=', '::1/64', ''),
  }),
  { maxLength: 3 },
);

const probe = (mostSuccesses: number) =>
  fc.record({
    ask: fc.constantFrom('tcp', 'ruok', 'serving'),
    word: fc.constantFrom(undefined, 'mntr', 'admin'),
    initialDelayMs: time,
    periodMs: fc.constantFrom(100, 1500, 10_000),
    timeoutMs: timeAbove,
    failureThreshold: fc.integer({ min: 1, max: 4 }),
    successThreshold: fc.integer({ min: 1, max: mostSuccesses }),
  });

const PROBES = {
  startup: probe(1),
  liveness: probe(1),
  readiness: probe(3),
  unread: fc.subarray(['livenessProbe', 'a: b']),
};
const words = fc.subarray(['ruok', 'mntr', '*']);

export const supervisor = fc.record(
  {
    ...PROBES,
    restartAfterMs: time,
    onlyKilled: fc.boolean(),
    start: fc.constantFrom('ordered', 'parallel'),
    minReadyMs: time,
    whitelist: words,
  },
  { requiredKeys: [] },
);

const VALUES: Omit<Values, 'server' | 'members' | 'servers' | 'lines'> = {
  time,
  timeAboveZero: timeAbove,
  signedTime: fc.integer({ min: -9_000_000, max: 9_000_000 }),
  drift: fc.integer({ min: -500_000, max: 500_000 }),
  rate: bytes,
  share,
  factor: fc.constantFrom(0.1, 0.5, 2),
  count: fc.integer({ min: 1, max: 999 }),
  flag: fc.boolean(),
  release: fc.constantFrom('3.4.13', 'ZOOKEEPER-1419'),
  distribution,
  bursts,
  wholeMs: fc.integer({ min: 1, max: 100_000 }),
  path: fc.constantFrom('/a', '/a/b', '/{client}-{n}', "/it's", '/with blank', '/0x10', '/ä: #'),
  data,
  credentials: fc.constantFrom('alice:secret', '{client}:stand-in-3fa1-{n}', ''),
  version: fc.integer({ min: -1, max: 9 }),
  configVersion: fc.constantFrom('100000000', '1e5', '20000000a'),
  acl,
  method: fc.constantFrom('Leader.lead', 'FileTxnLog$FileTxnIterator.init', 'NIOServerCnxn.<init>'),
  probes: fc.record(PROBES, { requiredKeys: [] }),
  words,
  settings: fc.record(
    {
      syncLimit: fc.integer({ min: 1, max: 20 }),
      forceSync: fc.boolean(),
      preAllocSize: fc.nat(),
      observerElectionDelayMs: fc.nat({ max: 9000 }),
    },
    { requiredKeys: [], noNullPrototype: true },
  ),
  text: fc.constantFrom('digest', '3', '1,2', 'server.4=zk4:2888:3888:observer;2181'),
};

/** Any values that a file may give these parameters. */
export function arbitraryFields(
  parameters: Readonly<Record<string, Parameter>>,
  server: Values['server'] = fc.constant({ kind: 'leader' }),
  members: Values['members'] = fc.constant([]),
): Record<string, fc.Arbitrary<unknown>> {
  const servers = members.map((sids) => sids.slice(1));
  const lines = servers.map((sids) => sids.map((sid) => ({ sid, electionPort: 50_000 + sid, weight: sid })));
  const values = { ...VALUES, server, members, servers, lines };
  const fields = Object.entries(parameters).map(([name, { type, is, default: usual }]) => {
    const value: fc.Arbitrary<unknown> = typeof type === 'string' ? values[type] : fc.constantFrom(...type);
    const isAlwaysThere = is === 'required' || usual !== undefined;
    return [name, isAlwaysThere ? value : fc.option(value, { nil: undefined })] as const;
  });
  return Object.fromEntries(fields);
}
