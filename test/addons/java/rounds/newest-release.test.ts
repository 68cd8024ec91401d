/** What ZooKeeper 3.10.0 changed for real servers and Java clients, on its released jars. */
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { clientClasses } from '../../../../sim/addons/java/clients/client-classes.ts';
import { ClientHost } from '../../../../sim/addons/java/clients/client-host.ts';
import { lockstepSettingsOf } from '../../../../sim/addons/java/plan/real-settings.ts';
import type { LockstepHost } from '../../../../sim/addons/java/servers/lockstep-host.ts';
import { artifactsOf } from '../../../../sim/addons/java/servers/released-jars.ts';
import { runSimulation } from '../../../../sim/run/simulation.ts';
import { logsOf } from '../../../scenarios/addons/logs/logs-of.ts';
import { monitoringTour, RECORDED_TOUR } from '../../../support/addons/serve/monitoring-tour.ts';
import { newFolder } from '../../../support/reports/real-command-line.ts';
import { DEMAND, NETTY, planWith, TLS } from '../../../support/sim/other-lines.ts';
import { jarsOf } from '../clients/class-paths.ts';
import { zabsimIn } from './command.ts';
import { JAVA_25 } from './java-25.ts';
import { freePort, PlainServer } from './plain-server.ts';
import { shareHost } from './shared-host.ts';

const RELEASE = '3.10.0';
const WRITER = { does: [{ every: '500ms', from: '2s', create: '/job-{n}' }] };

describe('real servers of 3.10.0 in lockstep', () => {
  let host: LockstepHost;
  shareHost([RELEASE], (opened) => (host = opened));

  it('serve clients with Netty, and use TLS between themselves', () => {
    const plan = planWith({ otherLines: `${NETTY} ${TLS}` }, { clients: { app: WRITER }, duration: '5s' });
    const attached = host.attach({ ...plan, release: RELEASE });
    expect(lockstepSettingsOf(attached).summary).toMatchObject({ withheld: [] });
    expect(runSimulation(attached, '1', { slices: false }).outcome).toBe('held');
  });

  it("give a Java client of 3.10.0 TLS and SASL without naming Netty's factory", async () => {
    const jars = await jarsOf(...artifactsOf(RELEASE));
    const classes = await clientClasses(`test/addons/java/clients/Secure.java:${jars}`, newFolder());
    const clients = new ClientHost(classes, newFolder());
    onTestFinished(() => clients.close());
    const app = { java: 'Secure', args: ['await', 'write'], start: '2s', tls: true, sasl: 'alice' };
    const plan = planWith(
      { otherLines: `secureClientPort=2281 ${DEMAND}` },
      {
        clients: { app, plain: WRITER },
        duration: '8s',
        expect: [{ answers: 'ok', to: 'create', client: 'app', times: 2 }],
      },
    );
    const attached = clients.attach(host.attach({ ...plan, release: RELEASE }));
    expect(lockstepSettingsOf(attached).summary).toMatchObject({ withheld: [] });
    const { outcome, outcomes, uncontrolled } = runSimulation(attached, '1', { slices: false });
    expect([outcome, uncontrolled], JSON.stringify(outcomes.filter((one) => one.outcome !== 'held'))).toEqual(
      ['held', undefined],
    );
  });
});

it('real servers of 3.10.0 run in real time, with a purgeInterval below an hour', async () => {
  const scenario = {
    ensemble: { servers: 3, purgeInterval: '2s' },
    clients: { app: WRITER },
    duration: '5s',
  };
  const where = { folder: newFolder({ 'purge.yaml': JSON.stringify(scenario) }), javaHome: JAVA_25 };
  const { stdout, stderr } = await zabsimIn(
    where,
    `run purge.yaml --real-time --zookeeper ${RELEASE} --json`,
  );
  expect(JSON.parse(stdout || '{}'), stderr).toMatchObject({ verdict: 'kept', real: { release: RELEASE } });
});

it('`logs` notices that a real server of 3.10.0 never purges with an interval of 720 hours', async () => {
  const server = await PlainServer.create();
  server.settings = ['autopurge.purgeInterval=720'];
  await server.start('-cp', await jarsOf(...artifactsOf(RELEASE), 'org.slf4j:slf4j-simple:2.0.17')).status();
  await server.stop();
  expect(server.log).toContain('Purge task is not scheduled');
  expect(logsOf({ 'zk.log': server.log }).symptoms.map(({ id }) => id)).toContain('purgeOverflow');
});

it('a real server of 3.10.0 gives the counters and admin answers that `serve` is tested against', async () => {
  const jars = await jarsOf(
    ...artifactsOf(RELEASE),
    'org.eclipse.jetty.ee10:jetty-ee10-servlet:12.1.12',
    'com.fasterxml.jackson.core:jackson-databind:2.22.3',
  );
  const [server, adminPort] = [await PlainServer.create(), await freePort()];
  server.settings = [
    ...['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${adminPort}`],
    ...['4lw.commands.whitelist=*', 'extendedTypesEnabled=true'],
  ];
  await server.start('-cp', jars).status();
  expect(await monitoringTour({ port: server.port, adminPort })).toBe(readFileSync(RECORDED_TOUR, 'utf8'));
});
