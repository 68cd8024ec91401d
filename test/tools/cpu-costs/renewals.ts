/** Measures how the CPU time of renewing a session grows with a real server's open connections (ZOOKEEPER-1669). */
import { many, RawClient } from './real-clients.ts';
import { type RealServer, threadTimes } from './real-servers.ts';

/** The first rounds only warm the JVM up. */
const WARMING = 2;
const ROUNDS = 5;
const RENEWALS = 300;
/** Old releases have a listen backlog of 50, so clients connect in groups that fit into it. */
const GROUP = 25;

/** Connects more clients until there are `count`. */
export async function fillUp(clients: RawClient[], { port }: RealServer, count: number): Promise<void> {
  while (clients.length < count) clients.push(...(await many(GROUP, () => new RawClient(port).connect())));
}

/** Returns the server's CPU time per renewal in each round, in µs, while all these clients are connected to it. */
export async function renewalCosts(clients: readonly RawClient[], server: RealServer): Promise<number[]> {
  const costs: number[] = [];
  for (let round = 0; round < WARMING + ROUNDS; round++) {
    // The clients don't ping by themselves.
    await Promise.all(clients.map((client) => client.call({ op: 'exists', path: '/', watch: false })));
    const before = threadTimes(server).all;
    const renewing = clients.filter((_, index) => (index + round) % (clients.length / RENEWALS) === 0);
    for (let first = 0; first < RENEWALS; first += GROUP)
      await Promise.all(renewing.slice(first, first + GROUP).map((client) => client.connect()));
    costs.push((threadTimes(server).all - before) / RENEWALS);
  }
  return costs.slice(WARMING);
}
