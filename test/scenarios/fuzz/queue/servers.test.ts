import { once } from 'node:events';
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { pipeline } from 'node:stream';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { JUDGE } from '../../../../scenarios/fuzz/kinds/judge.ts';
import { sum } from '../../../../sim/kernel/numbers.ts';
import { BUILD_ID } from '../../../../scenarios/io/build-id.ts';
import { queueAddress } from '../../../../reports/cli/fuzz/queue-option.ts';
import { QueueServer, type BatchQueue } from '../../../../scenarios/fuzz/queue/queue-server.ts';
import { runQueueWorker } from '../../../../scenarios/fuzz/queue/queue-worker.ts';
import type { FuzzJson } from '../../../../reports/formats/fuzz-formats.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { JOURNAL, timeless, upTo } from '../../../support/scenarios/campaigns.ts';
import { PASSWORD, startServer, type TestServer } from '../../../support/scenarios/queue-servers.ts';
import { start, until, type StartOptions, type Started } from './commands.ts';
import { containerOf } from './manifests.ts';
import type { CreateWorker } from '../../../../scenarios/fuzz/queue/worker-pool.ts';
import { ProcessWorker } from '../../../../scenarios/fuzz/campaign/process-worker.ts';
import { OWN_PROFILE, TUNED } from '../../../tools/seeds/tuned.ts';
import { itFor } from '../../../support/nightly.ts';

const RUNS = 24;
const PLAIN = `--runs ${RUNS} --seed 6 --profile quick`;
// The defect shows in several runs and is quickly shrunk.
const FAILING = `--runs ${RUNS} --seed ${TUNED.failsWithOwnProfile} --profile mine.yaml --release ZOOKEEPER-4685 --shrink-time 10m`;

function fuzz(words: string, { folder = newFolder(), ...options }: StartOptions = {}): Started {
  writeFileSync(join(folder, 'mine.yaml'), OWN_PROFILE);
  return start(`zabsim fuzz --json --jobs 1 ${words}`.split(' '), { folder, ...options });
}

const textsIn = (folder: string): readonly string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8')) : [];

/** Everything that a campaign gives its user, apart from the time that it took. */
async function resultOf(campaign: Started) {
  const status = await campaign.status;
  expect(campaign.stdout, campaign.stderr).not.toBe('');
  const report = timeless(JSON.parse(campaign.stdout) as FuzzJson);
  return { status, report, files: textsIn(join(campaign.folder, '.zabsim/failures')) };
}

const RESULTS = new Map<string, ReturnType<typeof resultOf>>();

function onOneMachine(words: string): ReturnType<typeof resultOf> {
  const result = RESULTS.get(words) ?? resultOf(fuzz(words));
  RESULTS.set(words, result);
  return result;
}

/** The numbers of the runs in the journal, in ascending order. */
function runsIn({ folder }: Started): readonly number[] {
  const text = existsSync(join(folder, JOURNAL)) ? readFileSync(join(folder, JOURNAL), 'utf8') : '';
  return [...text.matchAll(/"outcome":\{"index":(\d+)/g)]
    .map(([, index]) => Number(index))
    .sort((a, b) => a - b);
}

/** The URL of a proxy for a server. It shows each answer to `onAnswer` before the client gets it. */
async function proxyFor(serverUrl: string, onAnswer: (bytes: Buffer) => void): Promise<string> {
  const url = new URL(serverUrl);
  const { hostname, port } = url;
  const proxy = createServer((client) => {
    const server = connect(Number(port), hostname).on('data', onAnswer);
    pipeline(client, server, client, () => undefined);
  });
  await once(proxy.listen(0, hostname), 'listening');
  url.port = String((proxy.address() as AddressInfo).port);
  onTestFinished(() => void proxy.close());
  return url.href;
}

describe.each(['redis', 'postgres'] as const)('a queue in %s', (kind) => {
  const itWith = itFor(kind);
  let server: TestServer;
  beforeAll(async () => {
    server = await startServer(kind);
  });
  afterAll(() => server.remove());

  const env = (): Record<string, string> => ({ ZABSIM_QUEUE: server.url });
  const worker = (options: StartOptions = {}): Started =>
    start(['zabsim', 'worker', '--jobs', '1'], { env: env(), ...options });
  const queued = (words: string, options: StartOptions = {}): Started =>
    fuzz(`${words} --queue`, { env: env(), ...options });
  const ownServer = (): QueueServer => new QueueServer(queueAddress(server.url, {}));

  async function inspect(): Promise<BatchQueue> {
    const { client, close } = await ownServer().queue();
    onTestFinished(close);
    return client;
  }

  const jobsIn = async (queue: BatchQueue): Promise<readonly string[]> =>
    queue.getRanges(['waiting', 'active', 'completed', 'failed'], 0, -1);

  /** A campaign that cannot end, because the process of its only worker is paused with a batch. */
  async function heldCampaign(
    words: string,
  ): Promise<{ campaign: Started; holder: Started; isOwn: (id: string) => boolean }> {
    const holder = worker();
    expect(await queued('--runs 1 --seed 1 --profile quick').status).toBe(0);
    holder.signalChildren('SIGSTOP');
    const queue = await inspect();
    // An earlier test may have left a job that counts as active until its lock has expired.
    const earlier = await jobsIn(queue);
    const campaign = queued(words);
    const isOwn = (id: string): boolean => !earlier.includes(id);
    await until(async () => (await queue.getRanges(['active'], 0, -1)).some(isOwn));
    return { campaign, holder, isOwn };
  }

  it('gets a batch back from a worker that is stopped while it fetches the batch', async () => {
    const campaign = queued(PLAIN);
    const stop = new AbortController();
    // Only the answer that brings a job has the limits of its batch.
    const url = await proxyFor(server.url, (bytes) => bytes.includes('heapMb') && stop.abort());
    const createWorker: CreateWorker = (limits) => new ProcessWorker(limits);
    expect(
      await runQueueWorker(
        { address: queueAddress(url, {}), jobs: 1, judge: JUDGE, workersFor: () => createWorker },
        stop.signal,
      ),
    ).toEqual({
      runs: 0,
    });
    expect(await (await inspect()).getActiveCount()).toBe(0);
    campaign.signal('SIGINT');
    expect(await campaign.status).toBe(130);
  });

  itWith(
    'postgres',
    'gives a campaign around a scenario the result of one machine, although the worker lacks the file',
    async () => {
      const disk = { 'own.yaml': 'ensemble: { servers: 3 }\nduration: 9s' };
      const words = 'own.yaml --runs 6 --seed 1';
      const started = worker();
      const result = await resultOf(queued(words, { folder: newFolder(disk) }));
      expect(result).toEqual(await resultOf(fuzz(words, { folder: newFolder(disk) })));
      started.signal('SIGTERM');
      await started.says('Stopped after 6 runs');
    },
  );

  itWith(
    'redis',
    'gives two campaigns at once the results of one machine, tells of a failure at once, and keeps no job',
    async () => {
      const { command } = containerOf('workers.yaml');
      const workers = [start(command, { env: env() }), worker()];
      const [failing, plain] = [queued(FAILING), fuzz(`${PLAIN} --queue ${server.url}`)];
      const expected = await onOneMachine(FAILING);
      expect(expected.files).not.toEqual([]);
      expect(await resultOf(failing)).toEqual(expected);
      expect(await resultOf(plain)).toEqual(await onOneMachine(PLAIN));
      expect(failing.stderr.match(/^Run .*/gm)?.toSorted()).toEqual(
        expected.report.failures
          .map((one) => `Run ${one.seed} breaks ${one.promise}: ${one.replay}`)
          .toSorted(),
      );
      expect(await jobsIn(await inspect())).toEqual([]);
      for (const one of workers) one.signal('SIGTERM');
      expect(await Promise.all(workers.map(({ status }) => status))).toEqual([0, 0]);
      const made = workers.map(({ stderr }) => Number(/Stopped after (\d+) run/.exec(stderr)?.[1]));
      expect(sum(made)).toBe(2 * RUNS);
      const printed = [failing, plain, ...workers].flatMap(({ stdout, stderr }) => [stdout, stderr]);
      const stored = [failing, plain].map(({ folder }) => readFileSync(join(folder, JOURNAL), 'utf8'));
      expect([...printed, ...stored, ...expected.files].join()).not.toMatch(/tell(\/|%2F)nobody/);
    },
  );

  it('gives the batch of a killed worker to another one', async () => {
    const { campaign, holder } = await heldCampaign(PLAIN);
    holder.signal('SIGKILL');
    worker();
    expect(await resultOf(campaign)).toEqual(await onOneMachine(PLAIN));
    expect(runsIn(campaign)).toEqual(upTo(RUNS));
  });

  it.each(['kept', 'lost'] as const)('goes on after a restart in which its data are %s', async (data) => {
    const { campaign, holder } = await heldCampaign(PLAIN);
    const other = worker();
    await until(() => runsIn(campaign).length > 0);
    await server.kill();
    for (const one of [campaign, holder, other]) await one.says('Connecting again.');
    await server.start(data);
    holder.signalChildren('SIGCONT');
    for (const one of [campaign, holder, other]) await one.says('answers again.');
    expect(await resultOf(campaign)).toEqual(await onOneMachine(PLAIN));
    expect(runsIn(campaign)).toEqual(upTo(RUNS));
  });

  itWith('postgres', 'takes the batches back after Ctrl-C, and the campaign is resumed', async () => {
    const { campaign, holder, isOwn } = await heldCampaign(PLAIN);
    const queue = await inspect();
    const other = worker();
    await until(() => runsIn(campaign).length > 0);
    for (const one of [other, holder]) {
      one.signal('SIGINT');
      expect(await one.status).toBe(130);
    }
    expect((await queue.getRanges(['active'], 0, -1)).filter(isOwn)).toEqual([]);
    campaign.signal('SIGINT');
    expect(await resultOf(campaign)).toMatchObject({
      status: 130,
      report: { interrupted: true, troubles: [] },
    });
    expect((await jobsIn(queue)).filter(isOwn)).toEqual([]);
    worker();
    const resumed = queued('--resume', { folder: campaign.folder });
    expect(await resultOf(resumed)).toEqual(await onOneMachine(PLAIN));
    expect(runsIn(resumed)).toEqual(upTo(RUNS));
  });

  itWith('redis', 'leaves no gaps after --time, and names each run that hangs', async () => {
    worker();
    // No run is that quick in a new process.
    const hanging = await resultOf(queued('--runs 2 --seed 6 --run-timeout 1ms'));
    expect(hanging).toMatchObject({
      status: 70,
      report: { troubles: [0, 1].map((index) => ({ index, kind: 'hung', seed: `6/${index}` })) },
    });
    const timed = queued('--time 2s --seed 6 --profile quick');
    const { status, report } = await resultOf(timed);
    expect([status, report.interrupted, report.runs > 0]).toEqual([0, false, true]);
    expect(runsIn(timed)).toEqual(upTo(report.runs));
    await (await inspect()).obliterate({ force: true });
  });

  itWith('postgres', 'gives nothing to a worker of another build, and says so', async () => {
    const other = newFolder();
    cpSync('dist', join(other, 'dist'), { recursive: true, filter: (path) => !/\.(map|ts)$/.test(path) });
    for (const name of ['package.json', 'node_modules']) symlinkSync(resolve(name), join(other, name));
    const bundle = join(other, 'dist/bundle/build-id.cjs');
    writeFileSync(bundle, readFileSync(bundle, 'utf8').replaceAll(BUILD_ID, '0badc0de'));
    await worker({ main: join(other, 'dist/bin/zabsim.cjs') }).says('build 0badc0de, takes batches');
    const campaign = queued(PLAIN);
    await campaign.says(`Waiting for a worker of build ${BUILD_ID}`);
    await campaign.says('The workers of build 0badc0de would make other runs.');
    expect(runsIn(campaign)).toEqual([]);
    campaign.signal('SIGINT');
    expect(await campaign.status).toBe(130);
  });

  it.each([`${PLAIN} --queue-timeout 1s`, '--time 1s --seed 6'])(
    'gives up %s without a worker',
    async (words) => {
      const campaign = queued(words);
      expect(await resultOf(campaign)).toMatchObject({ status: 2, report: { runs: 0, interrupted: true } });
      expect(campaign.stderr).toContain(`no worker of build ${BUILD_ID} has sent one; --resume continues`);
      expect(await jobsIn(await inspect())).toEqual([]);
    },
  );

  itWith('redis', 'dispatches a batch again if its job or its result is malformed', async () => {
    const campaign = queued(PLAIN);
    const liar = ownServer().worker(1, () => Promise.resolve('[{"index":0}]'));
    await campaign.says('A batch is dispatched again: its result is malformed.');
    await liar.client.pause();
    await liar.close();
    const queue = await inspect();
    await until(async () => (await queue.getWaitingCount()) >= 2);
    const [changed, unreadable] = await queue.getWaiting(0, 1);
    await changed?.updateData(String(changed.data).replace('"seed":"6"', '"seed":"7"'));
    // PostgreSQL stores nothing but JSON.
    if (kind === 'redis') {
      const redis = new Redis(server.url);
      await redis.hset(queue.toKey(unreadable?.id ?? ''), 'data', '{');
      redis.disconnect();
    }
    await worker().says('Refused a job that is not a batch of a campaign.');
    expect(await resultOf(campaign)).toEqual(await onOneMachine(PLAIN));
    expect(campaign.stderr).toContain('A batch is dispatched again: a worker has found it malformed.');
    expect(campaign.stderr.includes('its job cannot be read')).toBe(kind === 'redis');
  });

  it('is reported if it is silent, and does not keep a command from ending', async () => {
    const { campaign, holder } = await heldCampaign(PLAIN);
    server.signal('SIGSTOP');
    onTestFinished(() => server.signal('SIGCONT'));
    await campaign.says('has failed (no answer in 10 s)');
    for (const one of [campaign, holder]) one.signal('SIGINT');
    expect(await Promise.all([campaign.status, holder.status])).toEqual([130, 130]);
  });

  it('is reported at once if its password is wrong or it is down, and no file is written', async () => {
    async function expectRefusal(url: string, why: RegExp): Promise<void> {
      const options = { env: { ZABSIM_QUEUE: url } };
      for (const command of [queued(PLAIN, options), worker(options)]) {
        expect(await command.status).toBe(2);
        expect(command.stderr).toMatch(/^error: cannot use the queue at \w+:\/\/127\.0\.0\.1:\d+\S*: .*\n$/);
        expect(command.stderr).toMatch(why);
        expect(command.stderr).not.toContain('tell');
        expect(existsSync(join(command.folder, '.zabsim'))).toBe(false);
      }
    }
    await expectRefusal(server.url.replace('nobody', 'everybody'), /password/);
    await server.kill();
    await expectRefusal(server.url, /ECONNREFUSED/);
  });

  it('is never named with its password', () => {
    const error = new Error(`unknown command AUTH ${PASSWORD}\u001b[2J`);
    expect(ownServer().reasonOf(error)).toBe('unknown command AUTH *** [2J');
  });
});
