import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadSetup } from '../../../../../scenarios/downtime/setup.ts';
import { overrideEdits } from '../../../../../scenarios/format/edits.ts';
import { loadScenario } from '../../../../../scenarios/format/loader.ts';
import { commandInFolder, newFolder } from '../../../../support/reports/real-command-line.ts';
import { type Changes, exec, manifest, RUOK, SERVING } from './files.ts';
import { WITH_DEPLOYMENTS } from '../../../../../scenarios/addons/deployments/deployment-files.ts';

const PARALLEL = { podManagementPolicy: 'Parallel' };
const env = [{ name: 'ZOO_4LW_COMMANDS_WHITELIST', value: 'ruok' }];

async function run(changes: Changes, rest: string, way = 'ensemble.config') {
  const ensemble = way === '--config' ? '{ servers: 3 }' : '{ config: zk.yaml }';
  const disk = {
    'zk.yaml': manifest(changes),
    'story.yaml': `ensemble: ${ensemble}\nduration: 90s\n${rest}`,
  };
  const words = ['run', 'story.yaml', '--seed', '1', ...(way === '--config' ? [way, 'zk.yaml'] : [])];
  const { stdout, stderr } = await commandInFolder(words, { disk });
  return (stdout || stderr).replace(/\s+/g, ' ');
}

describe.each(['ensemble.config', '--config'])('a scenario with a manifest as %s', (way) => {
  it.each<[string, Changes]>([
    ['ordered start', { container: { readinessProbe: SERVING } }],
    [
      'publishNotReadyAddresses',
      { container: { readinessProbe: SERVING }, set: PARALLEL, service: { publishNotReadyAddresses: false } },
    ],
    ['whitelist', { container: { livenessProbe: RUOK } }],
    ['livenessProbe', { container: { livenessProbe: exec('own-check') } }],
  ])('gets no ✔ because of the %s', async (words, changes) => {
    const text = await run(changes, '', way);
    expect(text).toContain(words);
    expect(text).toMatch(/^[!?✘] /);
  });

  it('lets the liveness probe kill a paused server', async () => {
    const text = await run(
      { container: { livenessProbe: RUOK }, env },
      'timeline: [{ at: 5s, pause: follower, for: 80s }]',
      way,
    );
    expect(text).toContain('liveness probe');
  });

  it('leaves crashed servers down, unless it has a supervisor', async () => {
    const changes = { container: { livenessProbe: RUOK }, env, set: PARALLEL };
    const crash = 'timeline: [{ at: 5s, crash: all }]\nexpect: [{ outage: { atMost: 30s } }]\n';
    expect(await run(changes, crash, way)).toMatch(/^✘ /);
    expect(await run(changes, `${crash}supervisor: {}`, way)).not.toMatch(/^✘ /);
  });
});

it('a rollout takes as many pods at once as the manifest says, unless the scenario has a number', async () => {
  const set = { ...PARALLEL, updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } };
  const changes = { container: { readinessProbe: SERVING }, set };
  const story = (own: string): string =>
    `timeline: [{ at: 20s, rollout: all, restartAfter: 8s${own} }]\nexpect: [{ outage: { atMost: 5s } }]`;
  expect(await run(changes, story(''))).toMatch(/^✘ /);
  expect(await run(changes, story(', atOnce: 1'))).toMatch(/^✔ /);
});

it('the option of a manifest for the DNS cache reaches `downtime` and `--config`', () => {
  const folder = newFolder({
    'zk.yaml': manifest({ env: [{ name: 'JVMFLAGS', value: '-Dsun.net.inetaddr.ttl=5' }] }),
    'story.yaml': 'ensemble: { servers: 3 }\ndns: { publishAfter: 1s }\nduration: 5s',
  });
  const config = join(folder, 'zk.yaml');
  expect(loadSetup(config, {}, WITH_DEPLOYMENTS).setup.dns?.cacheMs).toBe(5000);
  expect(loadScenario(join(folder, 'story.yaml'), WITH_DEPLOYMENTS, overrideEdits({ config }))).toMatchObject(
    {
      plan: { dns: { cacheMs: 5000 } },
    },
  );
});
