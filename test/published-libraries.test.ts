/** Two libraries from npm, each in a release with a bug and in the one that repairs it. Their code is not ours. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { faultsAround, fc } from '../reports/api/fast-check.ts';
import { asProcess, type EndCheck, explain, type RunResult, simulate } from '../reports/api/index.ts';
import { planOf } from './sim/user-code/plans.ts';
import { registryVariables } from './support/extra-certificates.ts';
import { newFolder } from './support/reports/real-command-line.ts';
import { detailsOf } from './support/property-details.ts';

const dependencies = {
  'kafka-0.2.28': 'npm:kafka-node@0.2.28',
  'kafka-0.2.30': 'npm:kafka-node@0.2.30',
  'cluster-3.1.0': 'npm:zookeeper-cluster-client@3.1.0',
  'cluster-3.1.1': 'npm:zookeeper-cluster-client@3.1.1',
};
const FOLDER = newFolder({ 'package.json': JSON.stringify({ dependencies }) });
const installed = (name: string): string => join(FOLDER, 'node_modules', name);

beforeAll(() => {
  const words = ['install', '--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund', '--silent'];
  execFileSync('npm', words, { cwd: FOLDER, env: { ...process.env, ...registryVariables() } });
});

const scenario = (seconds: number, faults = ''): string => `ensemble: { servers: 3, tickTime: 500ms }
clients:
  app: {}
  admin:
    does:
      - { at: 2s, create: /brokers }
      - { at: 2100ms, create: /brokers/ids }
      - { at: 2200ms, create: /brokers/ids/1, data: '{"host":"kafka1","port":9092}' }
      - { at: ${seconds - 10}s, create: /brokers/ids/2, data: '{"host":"kafka2","port":9092}' }
timeline: [${faults}]
duration: ${seconds}s`;

const knowsBrokers: EndCheck = (reports, znodes) =>
  String(reports.at(-1)?.value) === String(znodes.get('/brokers/ids')?.children) || 'the list is stale';
const endChecks = { knowsBrokers };
const brokenNames = ({ promises }: RunResult): string[] =>
  promises.filter(({ kept }) => !kept).map(({ name }) => name);

describe('kafka-node', () => {
  type Client = new (connect: string) => NodeJS.EventEmitter & { readonly brokerMetadata: object };
  const clientsOf = (release: string) => ({
    app: asProcess(
      async ({ require, connectString, report, sleep }) => {
        await sleep('3s');
        const client = new (require<Client>(installed(`kafka-${release}/lib/client`)))(connectString);
        client.on('error', () => undefined);
        setInterval(() => report('brokers', Object.keys(client.brokerMetadata)), 5000);
      },
      { modules: { snappy: {} } },
    ),
  });

  it('0.2.28 misses a new broker in a run that the search finds, and 0.2.30 passes that run', async () => {
    const clients = clientsOf('0.2.28');
    const runs = faultsAround(planOf(scenario(120)), clients, { calm: '40s' });
    const property = fc.property(runs, async ({ plan, seed }) => {
      expect(brokenNames(await simulate(plan, { seed, clients, endChecks }))).toEqual([]);
    });
    const { counterexample, errorInstance } = await detailsOf(property, {
      seed: 1,
      numRuns: 4,
      endOnFailure: true,
    });
    expect(errorInstance).toMatchObject({ actual: ['knowsBrokers'] });
    const [{ plan, seed }] = counterexample ?? expect.unreachable();
    const repaired = await simulate(plan, { seed, clients: clientsOf('0.2.30'), endChecks });
    expect(brokenNames(repaired)).toEqual([]);
  });
});

describe('zookeeper-cluster-client, whose session expires', () => {
  interface Package {
    readonly createClient: (connect: string) => {
      readonly watchChildren: (path: string, listener: (error: unknown, children?: string[]) => void) => void;
    };
  }
  const runOf = (release: string): Promise<RunResult> => {
    const app = asProcess(async ({ require, connectString, report, sleep }) => {
      await sleep('3s');
      require<Package>(installed(`cluster-${release}`))
        .createClient(connectString)
        .watchChildren('/brokers/ids', (_, children) => report('brokers', children));
    });
    const plan = planOf(scenario(30, '{ at: 10s, expire: app }'));
    return simulate(plan, {
      seed: 1,
      clients: { app },
      endChecks,
      busyLimit: release === '3.1.0' ? '1500ms' : '20s',
    });
  };

  it('3.1.0 renews its watches in an endless loop', async () => {
    await expect(runOf('3.1.0')).rejects.toMatchObject({
      message: expect.stringContaining('without waiting for anything') as unknown,
      place: expect.stringContaining('/node_modules/') as unknown,
      atMs: expect.toSatisfy((atMs: number) => atMs > 10_000) as unknown,
    });
  });

  it('3.1.1 learns of the new broker', async () => {
    const result = await runOf('3.1.1');
    expect(result.verdict === 'kept' || explain(result, { folder: FOLDER })).toBe(true);
  });
});
