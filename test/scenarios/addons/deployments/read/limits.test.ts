/** Each limit of a container reaches the run, or is reported as not tested. */
import { describe, expect, it } from 'vitest';
import { WITH_DEPLOYMENTS } from '../../../../../scenarios/addons/deployments/deployment-files.ts';
import { overrideEdits } from '../../../../../scenarios/format/edits.ts';
import { loadScenario, loadText } from '../../../../../scenarios/format/loader.ts';
import { quickPlan } from '../../../../../scenarios/addons/serve/served-plan.ts';
import { dataMs } from '../../../../../scenarios/downtime/watch.ts';
import { loadSetup } from '../../../../../scenarios/downtime/setup.ts';
import { writeScenario } from '../../../../../scenarios/format/scenario.ts';
import type { RunPlan } from '../../../../../sim/model/plan/plan.ts';
import { commandInFolder, newFolder } from '../../../../support/reports/real-command-line.ts';
import { changeOf, gapsOf } from '../change/changes.ts';
import { compose, type Fields, load, manifest, objectOf } from './files.ts';

type Way = 'ensemble.config' | '--config';

function planOf(way: Way, zk: string, lines = ''): RunPlan {
  const ensemble = way === '--config' ? '{ servers: 3 }' : '{ config: zk.yaml }';
  const folder = newFolder({ 'zk.yaml': zk, 's.yaml': `ensemble: ${ensemble}\nduration: 5s\n${lines}` });
  const config = way === '--config' ? `${folder}/zk.yaml` : undefined;
  const loaded = loadScenario(`${folder}/s.yaml`, WITH_DEPLOYMENTS, overrideEdits({ config }));
  if (!loaded.ok) throw new Error(loaded.problems[0]?.message);
  return loaded.plan;
}

const notTested = ({ leftOut = [] }: RunPlan): readonly string[] => leftOut.map(([name]) => name);
const limited = (limits: Fields): string => manifest({ container: { resources: { limits } } });
const range = (rule: Fields): Fields[] => [
  objectOf('LimitRange', 'all', { spec: { limits: [{ type: 'Container', ...rule }] } }),
];

describe.each<Way>(['ensemble.config', '--config'])('a deployment as %s', (way) => {
  it.each([
    ["a pod's limit", limited({ cpu: '50m' }), 0.05],
    ['a limit above the default', limited({ cpu: 8 }), 8],
    ['a request without a limit', manifest({ container: { resources: { requests: { cpu: '50m' } } } }), 4],
    [
      "a LimitRange's default",
      manifest({ others: range({ default: { cpu: '200m' }, max: { cpu: 1 } }) }),
      0.2,
    ],
    ["a LimitRange's max", manifest({ others: range({ max: { cpu: 1 } }) }), 1],
    ['`cpus`', compose({}, { cpus: 0.5 }), 0.5],
    ['`cpus: 0`', compose({}, { cpus: 0 }), 4],
    [
      '`deploy.resources`',
      compose({}, { deploy: { resources: { limits: { cpus: '${CPUS:-0.25}' } } } }),
      0.25,
    ],
    ['`cpu_quota`', compose({}, { cpu_quota: 10_000, cpu_period: 50_000 }), 0.2],
    ['a `cpuset` below `cpus`', compose({}, { cpuset: '0-1,5', cpus: 6 }), 3],
  ])('gets its cores from %s', (_, text, cores) => {
    const plan = planOf(way, text);
    expect([plan.cpu?.cores, notTested(plan)]).toEqual([cores, []]);
  });

  it('gives servers with different CPU limits the lowest, and reports that as not tested', () => {
    const plan = planOf(
      way,
      compose({}, (id) => (id === 1 ? {} : { cpus: 1 / id / 5 })),
    );
    expect([plan.cpu?.cores, notTested(plan)]).toEqual([1 / 15, ['cpuLimits']]);
  });

  it.each([
    ['`cpus`', compose({}, { cpus: '${CPUS}' })],
    ['`resources.limits.cpu`', limited({ cpu: 'lots' })],
    ['blkio_config.device_write_bps', compose({}, { blkio_config: { device_write_bps: [{ rate: '1mb' }] } })],
    ['ulimits.nofile', compose({}, { ulimits: { nofile: { soft: 20, hard: 40 } } })],
    ['ulimits.fsize', compose({}, { ulimits: { fsize: 1_000_000 } })],
    ['ulimits.cpu', compose({}, { ulimits: { cpu: 0 } })],
    ['restartPolicy', manifest({ pod: { restartPolicy: 'Never' } })],
    ['pids_limit', compose({}, { pids_limit: 10 })],
    ['net.ipv4.tcp_retries2', compose({}, { sysctls: ['net.ipv4.tcp_retries2=3'] })],
    [
      'net.ipv4.tcp_syn_retries',
      manifest({ pod: { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_syn_retries', value: '1' }] } } }),
    ],
    [
      'kubernetes.io/egress-bandwidth',
      manifest().replace(
        '  template:\n    metadata:\n',
        '$&      annotations: { kubernetes.io/egress-bandwidth: 1M }\n',
      ),
    ],
  ])('reports %s as not tested', (name, text) => expect(notTested(planOf(way, text))).toEqual([name]));

  it('accepts generous limits', () => {
    const ulimits = { nofile: { soft: 512, hard: 65_536 }, nproc: 65_535, fsize: -1, memlock: -1 };
    const text = compose({}, { ulimits, pids_limit: -1, sysctls: { 'net.core.somaxconn': 1024 } });
    expect(notTested(planOf(way, text))).toEqual([]);
  });

  it.each([
    ['fits', compose({ JVMFLAGS: '-Xmx8g' }), []],
    ['exceeds the heap', compose(), ['memory']],
    ['exceeds the memory limit', compose({ JVMFLAGS: '-Xmx8g' }, { mem_limit: '1g' }), ['memory']],
  ])('says whether the stated data %s', (_, text, names) => {
    expect(notTested(planOf(way, text, 'data: { size: 2GB }'))).toEqual(names);
  });
});

it.each<[Way, string, RunPlan['cpu']]>([
  ['ensemble.config', '{ cores: 2 }', { cores: 2, speed: 1 }],
  ['ensemble.config', '{ speed: 2 }', { cores: 0.5, speed: 2 }],
  ['ensemble.config', 'unlimited', undefined],
  ['--config', '{ cores: 2, speed: 2 }', { cores: 0.5, speed: 2 }],
  ['--config', '{ cores: 0.1 }', { cores: 0.1, speed: 1 }],
  ['--config', 'unlimited', { cores: 0.5, speed: 1 }],
])('a limit of 500m in %s and a scenario with `cpu: %s` give %j', (way, cpu, expected) => {
  expect(planOf(way, limited({ cpu: '500m' }), `cpu: ${cpu}`).cpu).toEqual(expected);
});

it('a scenario that `downtime` saves or varies keeps the CPU limit', () => {
  const saved = writeScenario(planOf('--config', compose({}, { cpus: 0.5 })), '', 'byHand');
  expect(loadText('', saved)).toMatchObject({ plan: { cpu: { cores: 0.5 } } });
});

it.each([
  ['a CPU limit', 'zk1: { cpus: 0.05 }', true],
  ['a healthcheck', 'zk1: { healthcheck: { test: [CMD, "false"] } }', true],
  ['a service that waits for a server', 'app: { depends_on: { zk1: { condition: service_healthy } } }', true],
  ['only a published port', 'zk1: { ports: ["2181:2181"] }', false],
])('an override file with %s is reported only if it can change the result', (_, service, isReported) => {
  const folder = newFolder({ 'compose.yaml': compose(), 'compose.override.yaml': `services:\n  ${service}` });
  expect(load(`${folder}/compose.yaml`)?.deployment?.notRead).toHaveLength(Number(isReported));
});

describe('a Compose file with `cpus: 0.05`', () => {
  const folder = newFolder({ 'zk.yaml': compose({}, { cpus: 0.05 }) });
  const config = `${folder}/zk.yaml`;

  it('limits the cores in `downtime`, also with --vary', () => {
    const coresWith = (choices: readonly string[]) =>
      loadSetup(config, { choices }, WITH_DEPLOYMENTS).setup.plan.cpu?.cores;
    expect([coresWith([]), coresWith(['ensemble.syncLimit=3']), coresWith(['cpu.cores=2'])]).toEqual([
      0.05, 0.05, 2,
    ]);
  });

  it("makes `downtime` report data that doesn't fit in the heap", () => {
    const { warnings } = loadSetup(config, { data: '2GB' }, WITH_DEPLOYMENTS);
    expect(warnings.map(({ objection }) => objection?.name)).toEqual(['memory']);
  });

  it('makes `downtime` wait 20 times as long for the data to load', () => {
    const { plan } = loadSetup(config, { data: '900MB' }, WITH_DEPLOYMENTS).setup;
    expect(dataMs(plan) / dataMs({ ...plan, cpu: undefined })).toBeCloseTo(20, 1);
  });

  it('limits the cores in `serve --config`', () => {
    expect(quickPlan({ config }, WITH_DEPLOYMENTS).cpu?.cores).toBe(0.05);
  });

  it('has no limit in the replay of a token from 0.8.0', async () => {
    const disk = {
      'zk.yaml': 'services: { zk: { image: "zookeeper:3.9.3", cpus: 0.05 } }',
      's.yaml': `ensemble: { config: zk.yaml }
data: { size: 100MB }
timeline: [{ at: 3s, crash: all, restartAfter: 1s }]
clients: { app: { does: [{ every: 1s, from: 2s, create: /a-, sequential: true }] } }
duration: 10s
expect: [{ outage: { atMost: 500ms } }]
`,
    };
    const token = 's.yaml:1:zl3FoDIObiuOAk3SET2Wh0EM1yYIYk0ySTC1RTEsxSzNXioUbmZZobppqpKSjlF-eF4TkQ0s9Y6VaLgA';
    const { stdout } = await commandInFolder(['replay', token, '--json'], { disk });
    expect(JSON.parse(stdout)).toMatchObject({ fingerprint: '839b8ae380937484' });
  });
});

describe('`downtime --to`', () => {
  it.each([
    ['lowered', { cpus: 2 }, { cpus: 0.1 }, 0.1],
    ['raised', { cpus: 0.1 }, { cpus: 0.2 }, 0.2],
    ['removed', { cpus: 0.1 }, {}, 4],
  ])('runs with the new CPU limit if it is %s', (_, before, after, cores) => {
    expect(changeOf(compose({}, before), compose({}, after)).before.setup.plan.cpu?.cores).toBe(cores);
  });

  it("reports data that doesn't fit in the heap, unless --jvm-flags raises the heap", () => {
    const gaps = (jvmFlags?: string) =>
      gapsOf(changeOf(compose(), compose({ TZ: 'UTC' }), { data: '2GB', jvmFlags }));
    expect([gaps(), gaps('-Xmx8g')]).toEqual([expect.stringContaining("won't fit in the heap"), '']);
  });
});

describe('a CPU limit in --config', () => {
  const disk = { 'zk.yaml': compose({}, { cpus: 1 }), 's.yaml': 'ensemble: { servers: 3 }\nduration: 2s\n' };
  const run = (vary: string) =>
    commandInFolder(`run s.yaml --config zk.yaml --seed 1 --vary ${vary}`.split(' '), { disk });

  it.each(['cpu.cores=2,4', 'cpu=unlimited'])('is refused if it would cancel --vary %s', async (vary) => {
    const { status, stderr } = await run(vary);
    expect([status, stderr]).toEqual([2, expect.stringContaining('this would cancel --vary cpu')]);
  });

  it.each(['cpu.cores=0.5,1', 'cpu.speed=1,2'])('leaves --vary %s in effect', async (vary) => {
    expect((await run(vary)).status).not.toBe(2);
  });
});
