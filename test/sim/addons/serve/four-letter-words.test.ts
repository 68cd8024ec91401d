import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { defined } from '../../../../protocol/assert.ts';
import { NO_PASSWORD } from '../../../../protocol/client-packets.ts';
import { NO_SESSION } from '../../../../protocol/ids.ts';
import { connectRequest } from '../../../../protocol/wire/client-codec.ts';
import { JuteWriter } from '../../../../protocol/wire/jute-writer.ts';
import { NO_TXNS } from '../../../../protocol/zxid.ts';
import { quickScenario, servedPlan } from '../../../../scenarios/addons/serve/served-plan.ts';
import { parseZooCfg } from '../../../../scenarios/format/zoo-cfg/zoo-cfg.ts';
import { ServedEnsemble } from '../../../../sim/addons/serve/served-ensemble.ts';
import { isSettled } from '../../../../sim/run/settling.ts';
import { planOf, requested, STARTED_MS } from '../../../support/addons/serve/external-bench.ts';
import { type Answers, answersIn, ask, askEverything } from '../../../support/sim/four-letter-words.ts';

const recorded = (mode: string): Answers =>
  answersIn(readFileSync(`test/testdata/four-letter-words/${mode}.txt`, 'utf8'));

/** An answer without what differs between two real servers: versions, addresses, times and numbers. */
const shapeOf = (answer: string): string =>
  answer
    // The recordings leave out what `envi` says about the machine.
    .replace(/^os\.memory.*\n/gm, '')
    .replace(/3\.8\.0-[^,]*/g, 'VERSION')
    .replace(/\b\w{3} \w{3} \d\d \d\d:\d\d:\d\d UTC \d{4}/g, 'DATE')
    .replace(/=(127\.0\.0\.1|zk\d|localhost)/g, '=HOST')
    .replace(/-?\b(0x[0-9a-f]+|[0-9][0-9.]*)/g, '0');

/** The order of connections, and the number of sets of the same time, are chance. */
const sorted = (lines: readonly string[]): readonly string[] => [...new Set(lines)].sort();
const linesOf = (answer = ''): readonly string[] => sorted(shapeOf(answer).split('\n'));

describe('four-letter words', () => {
  let ensemble: ServedEnsemble | undefined;
  afterEach(() => {
    ensemble?.throwIfFailed();
    ensemble?.stop();
  });

  async function start(
    servers: number,
    { release = '3.8.0', ...options }: { release?: string; fourLetterWords?: readonly string[] } = {},
  ): Promise<ServedEnsemble> {
    const plan = servedPlan({ ...planOf(quickScenario(servers)), release }, STARTED_MS);
    ensemble = await ServedEnsemble.start({ plan, seed: 'words', ...options });
    return ensemble;
  }

  const portIn = async (served: ServedEnsemble, mode: string): Promise<number> => {
    for (const { port } of served.servers)
      if ((await ask(port, 'srvr')).includes(`Mode: ${mode}\n`)) return port;
    throw new Error(`no server is ${mode}`);
  };

  it('count a connection whose client has hung up while it waited for its session', async () => {
    const served = await start(1);
    const { port } = defined(served.servers[0], 'the server');
    const { network } = served.cluster;
    const before = network.delivered;
    const counts = async (): Promise<unknown> => [
      /^Connections: (\d+)/m.exec(await ask(port, 'srvr'))?.[1],
      /^zk_num_alive_connections\t(\d+)/m.exec(await ask(port, 'mntr'))?.[1],
    ];
    served.perform(requested(served.cluster.plan, 'stallDisk: all'));
    const bytes = new JuteWriter();
    const request = { lastZxidSeen: NO_TXNS, timeOut: 30_000, sessionId: NO_SESSION, passwd: NO_PASSWORD };
    bytes.withLength(() =>
      connectRequest.write(bytes, { type: 'connectRequest', readOnly: false, ...request }),
    );
    const socket = connect(port, '127.0.0.1');
    socket.write(bytes.take());
    await expect.poll(() => network.delivered).toBeGreaterThan(before);
    await once(socket.end(), 'close');
    await expect.poll(counts).toEqual(['2', '2']);
  });

  describe.each([
    ['standalone', 1],
    ['leader', 3],
    ['follower', 3],
  ])('have the form of a real server: %s', (mode, servers) => {
    it('in every answer, with fewer lines only where the simulation knows nothing', async () => {
      const served = await start(servers);
      const answers = await askEverything(await portIn(served, mode), `/${mode}`);
      const real = recorded(mode);
      expect(Object.keys(answers).toSorted()).toEqual(Object.keys(real).toSorted());
      for (const [word, answer] of Object.entries(answers)) {
        const missing = linesOf(real[word]).filter((line) => !linesOf(answer).includes(line));
        const more = linesOf(answer).filter((line) => !linesOf(real[word]).includes(line));
        expect({ word, more }).toEqual({ word, more: [] });
        // Paths, and the metrics of threads and queues.
        if (word === 'conf')
          expect(missing.map((line) => line.split('=')[0])).toEqual(['dataDir', 'dataLogDir']);
        else if (word !== 'mntr') expect({ word, missing }).toEqual({ word, missing: [] });
      }
      const gauges =
        defined(real.mntr, 'mntr')
          .split('zk_proposal_count')[0]
          ?.match(/^zk_\w+/gm) ?? [];
      expect(gauges.filter((key) => !answers.mntr?.includes(`${key}\t`)).toSorted()).toEqual([
        'zk_max_file_descriptor_count',
        'zk_open_file_descriptor_count',
      ]);
    });
  });

  it('are answered after a pause of the server', async () => {
    const served = await start(3);
    served.perform(requested(served.plan, 'pause: zk1'));
    const answer = ask(defined(served.servers[0], 'zk1').port, 'ruok');
    expect(await Promise.race([answer, served.waitFor(() => false, 300)])).toBe(false);
    served.perform({ kind: 'heal' });
    expect(await answer).toBe('imok');
  });

  it('set a trace mask, which is the argument of `stmk`', async () => {
    const { port } = defined((await start(1)).servers[0], 'zk1');
    const mask = Uint8Array.from([0, 0, 0, 0, 0, 0, 0, 2]);
    expect(await ask(port, Buffer.concat([Buffer.from('stmk'), mask]))).toBe('2');
    expect(await ask(port, 'gtmk')).toBe('2');
  });

  it('say the version and the numbers as the simulated release does', async () => {
    const { port } = defined((await start(1, { release: '3.4.14' })).servers[0], 'zk1');
    expect(await ask(port, 'srvr')).toMatch(
      /^Zookeeper version: 3\.4\.14-\S+, built on \d\d\/\d\d\/\d{4} \d\d:\d\d GMT\nLatency min\/avg\/max: 0\/0\/0\n/,
    );
    expect(await ask(port, 'mntr')).not.toContain('zk_uptime');
    expect(await ask(port, 'dirs')).toBe('');
  });

  it.each([
    ['3.4.14', undefined, false],
    ['3.9.7', 'os', false],
    ['3.10.0', 'jvm', true],
  ])('of %s have the memory under %s, and counters of operations: %s', async (release, prefix, counts) => {
    const { port } = defined((await start(1, { release })).servers[0], 'zk1');
    const environment = await ask(port, 'envi');
    expect(environment).toContain(`zookeeper.version=${release}-`);
    expect(/^(\w+)\.memory\.max=\d+MB$/m.exec(environment)?.[1]).toBe(prefix);
    expect((await ask(port, 'mntr')).includes('zk_op_count_total\t0\n')).toBe(counts);
  });

  it('say the new version after an upgrade', async () => {
    const served = await start(3);
    served.perform(requested(served.plan, 'crash: zk1'));
    served.perform(requested(served.plan, 'restart: zk1, release: 3.9.4'));
    await served.waitFor(() => isSettled(served.cluster.processes), 60_000);
    expect(await ask(defined(served.servers[0], 'zk1').port, 'srvr')).toContain('version: 3.9.4-');
  });

  const ZOO_CFG = 'dataDir=/data\nclientPort=2181\n';
  const REFUSED = (word: string): string => `${word} is not executed because it is not in the whitelist.\n`;

  it.each([
    ['3.8.0', '', ['srvr']],
    ['3.8.0', '4lw.commands.whitelist=ruok, mntr', ['ruok', 'mntr', 'srvr']],
    ['3.8.0', '4lw.commands.whitelist=*', ['*', 'srvr']],
    ['3.5.2', '4lw.commands.whitelist=ruok', ['*']],
    ['3.4.9', '4lw.commands.whitelist=ruok', ['*']],
    ['3.4.14', '4lw.commands.whitelist=ruok', ['ruok', 'srvr']],
  ])('are allowed by a zoo.cfg: %s with `%s`', (version, line, words) => {
    const { fourLetterWords } = parseZooCfg(`${ZOO_CFG}${line}\n`, undefined, undefined, { version });
    expect(fourLetterWords).toEqual(words);
  });

  it('include `isro` if the servers have a read-only mode', () => {
    const read = parseZooCfg(ZOO_CFG, undefined, undefined, { jvmFlags: '-Dreadonlymode.enabled=true' });
    expect(read.fourLetterWords).toEqual(['isro', 'srvr']);
  });

  it('are refused if the zoo.cfg does not allow them', async () => {
    const { port } = defined((await start(1, { fourLetterWords: ['srvr'] })).servers[0], 'zk1');
    expect(await ask(port, 'ruok')).toBe(REFUSED('ruok'));
    expect(await ask(port, 'srvr')).toContain('Mode: standalone\n');
  });
});
