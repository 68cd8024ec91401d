/** Scenarios in which zk1 forwards more than its socket to the leader zk3 can hold, while another client only reads. */
export interface FullSocket {
  readonly ensemble?: string;
  readonly release?: string;
  /** The server of both clients. */
  readonly server?: string;
  readonly writes?: string;
  readonly timeline?: string;
  readonly expect?: string;
}

/** The leader doesn't hear the writes from 2 s to 5.5 s, which is shorter than syncLimit. */
export const fullSocket = ({
  ensemble = 'servers: 3',
  release = '3.9.7',
  server = 'zk1',
  writes = 'times: 6, size: 900KiB',
  timeline = `{ at: 2s, hold: [${server}, zk3], for: 3500ms }`,
  expect = '',
}: FullSocket = {}): string => `
release: '${release}'
ensemble: { ${ensemble}, tickTime: 1s }
firstLeader: zk3
processes: { boot: 100ms }
znodes: { /big: '', /config: a }
clients:
  writer: { servers: [${server}], session: 20s, does: [{ every: 2ms, from: 2100ms, set: /big, ${writes} }] }
  reader: { servers: [${server}], session: 20s, does: [{ every: 250ms, from: 1500ms, get: /config }] }
timeline: [${timeline}]
duration: 16s
expect: [${expect}]
`;

/** The leader's pings still arrive, but nothing gets back to it, so it drops zk1 while zk1 is stuck in its answer. */
export const ONE_WAY = '{ at: 2s, partition: [zk1, zk3], oneWay: true, for: 13s }';
