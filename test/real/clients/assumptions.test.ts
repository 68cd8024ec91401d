import { resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { commandInFolder } from '../../support/reports/real-command-line.ts';

let log: string;

beforeAll(async () => {
  const source = resolve('test/real/clients/Assumptions.java');
  const disk = {
    'app.yaml': 'ensemble: { servers: 1 }\nclients: { app: { java: Assumptions } }\nduration: 2s\n',
  };
  log = (await commandInFolder(['run', 'app.yaml', '--verbose', '--class-path', source], { disk })).stdout;
});

it.each([
  ['can reflect on java.base, as Ignite does', 'java.nio.Buffer is open: true'],
  ['can reflect on packages that are not exported', 'sun.nio.ch.Net is open: true'],
  ['can reflect on other modules', 'java.sql.Timestamp is open: true'],
  ['cannot reflect on jdk.internal', 'jdk.internal.misc.VM is open: false'],
  ['trusts no certificate of the JDK', 'trusted: 0'],
  ['is told of no trust store, which Solr would open', 'trust store: null'],
  ['has the same user on every machine', 'user: zabsim'],
])('a process %s', (_, line) => {
  expect(log).toContain(line);
});
