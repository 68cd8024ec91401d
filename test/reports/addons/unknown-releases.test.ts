/** Gives a release that doesn't exist to everything that takes one. Nothing may pass, and nothing may blame it. */
import { resolve } from 'node:path';
import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { DEFAULT_VERSION, lineOf, NEWEST } from '../../../protocol/release/versions.ts';
import * as fastCheck from '../../../reports/api/fast-check.ts';
import * as api from '../../../reports/api/index.ts';
import { COMMAND_GROUPS } from '../../../reports/cli/commands.ts';
import { requestedPlan } from '../../../reports/page/engine/plan.ts';
import { runFindings } from '../../../reports/text/findings/run-findings.ts';
import { runSimulation } from '../../../sim/run/simulation.ts';
import { commandInFolder, newFolder } from '../../support/reports/real-command-line.ts';
import { repeatIn } from '../../support/reports/tokens.ts';

const NEXT = `${lineOf(NEWEST)}.77`;
const SAYS = `Zabsim doesn't know ZooKeeper ${NEXT}`;
const LOGS = resolve('test/testdata/logs/recorded/leader-killed');

const GOOD = 'clients: { ann: { does: [{ at: 2s, create: /a }] } }\nduration: 3s\n';
const THREE = 'ensemble: { servers: 3 }\n';
const MISSED = 'expect: [{ znode: /b, exists: true }]\n';
const ZOO_CFG = 'tickTime=2000\ndataDir=/var/lib/zookeeper\nclientPort=2181\nautopurge.purgeInterval=1\n';
const composeWith = (tag: string): string => `services:\n  zk:\n    image: zookeeper:${tag}\n`;
const member = (id: number, tag: string): string =>
  `  zk${id}:\n    image: zookeeper:${tag}\n    environment:\n      ZOO_MY_ID: ${id}\n      ZOO_SERVERS: server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181\n`;

const DISK = {
  'good.yaml': THREE + GOOD,
  'missed.yaml': THREE + GOOD + MISSED,
  'named.yaml': `release: ${NEXT}\n${THREE}${GOOD}`,
  'ensemble.yaml': `ensemble: { servers: 3, release: ${NEXT} }\n${GOOD}`,
  'server.yaml': `ensemble: { servers: [zk1, zk2, { name: zk3, release: ${NEXT} }] }\n${GOOD}`,
  'restart.yaml': `${THREE}${GOOD}timeline: [{ at: 1s, restart: zk1, release: ${NEXT} }]`,
  'rollout.yaml': `${THREE}${GOOD}timeline: [{ at: 1s, rollout: all, release: ${NEXT} }]`,
  'library.yaml': THREE + GOOD.replace('does:', `library: { java: ${NEXT} }, does:`),
  'zoo.cfg': ZOO_CFG,
  'refused.cfg': ZOO_CFG.replace('2000', '2s'),
  'old.yaml': composeWith(DEFAULT_VERSION),
  'compose.yaml': composeWith(NEXT),
  'mixed.yaml': `services:\n${member(1, DEFAULT_VERSION)}${member(2, NEXT)}`,
  'pod.yaml': `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: zk }\nspec: { template: { spec: { containers: [{ name: zk, image: 'zookeeper:${NEXT}' }] } } }`,
};

const zabsim = (line: string, folder = newFolder()) =>
  commandInFolder(line.split(' '), { folder, disk: DISK });

const ONE_RUN = '--runs 1 --jobs 1 --seed 1';

/** For each option that takes a version, the commands that try it. The test appends the option and the version. */
const OPTIONS: Readonly<Record<string, readonly string[]>> = {
  'run --release': ['run good.yaml', 'run missed.yaml', 'run good.yaml --seeds 1..2'],
  'fuzz --release': [`fuzz --profile quick ${ONE_RUN}`, `fuzz --profile quick --shard 1/1 ${ONE_RUN}`],
  'replay --release': ['replay good.yaml --seed 1'],
  'view --release': ['view good.yaml --no-open'],
  'check --release': ['check good.yaml', 'check zoo.cfg', 'check refused.cfg', 'check old.yaml'],
  'why --release': ['why missed.yaml --seed 1'],
  'doctor --release': ['doctor good.yaml --seed 1'],
  'serve --release': ['serve'],
  'hunt --release': ['hunt true --rounds 1'],
  'downtime --release': ['downtime zoo.cfg --seeds 1..1', 'downtime zoo.cfg --to zoo.cfg --seeds 1..1'],
  'downtime --to-release': ['downtime zoo.cfg --seeds 1..1', 'downtime zoo.cfg --to refused.cfg'],
  'history --release': ['history', 'history ZOOKEEPER-3911', 'history --check'],
  'history --to': [`history --release ${DEFAULT_VERSION}`],
  'notes --release': ['notes'],
  'logs --release': [`logs ${LOGS} --seeds 1..1`],
};

const SCENARIOS = ['named', 'ensemble', 'server', 'restart', 'rollout', 'library'];

/** The commands whose files or variants name the release. */
const OTHER_WAYS = [
  ...SCENARIOS.flatMap((name) => [`run ${name}.yaml`, `check ${name}.yaml`]),
  ...['compose', 'mixed', 'pod'].flatMap((name) => [
    `check ${name}.yaml`,
    `run good.yaml --config ${name}.yaml`,
  ]),
  `fuzz restart.yaml ${ONE_RUN}`,
  'serve named.yaml',
  'downtime compose.yaml --seeds 1..1',
  'downtime old.yaml --to compose.yaml --seeds 1..1',
  `logs ${LOGS} --what-if release=${NEXT}`,
];

const COMMANDS = COMMAND_GROUPS.flatMap(({ commands }) => commands).map(({ name, addOptions }) =>
  addOptions(new Command(name)),
);
const hasJson = (line: string): boolean =>
  COMMANDS.some(
    (one) => line.split(' ')[0] === one.name() && one.options.some(({ long }) => long === '--json'),
  );

const LINES = [
  ...Object.entries(OPTIONS).flatMap(([key, lines]) =>
    lines.map((line) => `${line} ${key.split(' ')[1]} ${NEXT}`),
  ),
  ...OTHER_WAYS,
];

describe('a release that Zabsim does not know', () => {
  it('is tried with each option that takes a version', () => {
    const declared = COMMANDS.flatMap((command) =>
      command.options
        .filter(({ flags }) => /release|version/.test(flags))
        .map(({ long }) => `${command.name()} ${long}`),
    );
    expect(Object.keys(OPTIONS).sort()).toEqual(declared.sort());
  });

  it.each(LINES)('is "not tested" in the first verdict and the exit status of `%s`', async (line) => {
    const { status, stdout, stderr } = await zabsim(line);
    const verdict = (stdout + stderr).slice((stdout + stderr).search(/^[✔✘?!] /m)).replace(/\s+/g, ' ');
    expect(verdict).toMatch(/^\? Not tested: /);
    expect(verdict).toContain(SAYS);
    expect(verdict).toContain(`name ${NEWEST} instead`);
    expect(stdout).not.toMatch(/^✔/m);
    expect(stdout).not.toContain(`${NEXT} starts`);
    expect(status).toBe(1);
  });

  it.each(LINES.filter(hasJson))('is "not tested" in the JSON of `%s`', async (line) => {
    const { status, stdout } = await zabsim(`${line} --json`);
    const [first = ''] = stdout.startsWith('{\n') ? [stdout] : stdout.split('\n');
    expect(JSON.parse(first)).toMatchObject({ outcome: 'notTested' });
    expect(stdout).toContain(`"${NEXT}"`);
    expect(status).toBe(1);
  });

  it.each(['run good.yaml', 'run good.yaml --seeds 1..2', `fuzz --profile quick ${ONE_RUN}`])(
    'fails a test case in the JUnit report of `%s`',
    async (line) => {
      const { files } = await zabsim(`${line} --release ${NEXT} --junit junit.xml`);
      expect(files.get('junit.xml')).toMatch(new RegExp(`<failure[^>]*not tested[^>]*${NEXT}`));
    },
  );

  it.each([
    `run missed.yaml --seeds 1..2 --vary release=${NEXT},${NEXT}-SNAPSHOT`,
    `run good.yaml --seeds 1..2 --vary release=${NEWEST},${NEXT}`,
    `downtime zoo.cfg --seeds 1..2 --vary release=${NEWEST},${NEXT}`,
  ])('neither wins nor loses the comparison `%s`', async (line) => {
    const { status, stdout } = await zabsim(line);
    expect(stdout.replace(/\s+/g, ' ')).toMatch(
      new RegExp(`^\\? \\d of 2 variants \\S+ fully tested. ${SAYS}`),
    );
    expect(status).toBe(1);
  });

  it('still shows the failure of the release that stood in, below the headline', async () => {
    const { stdout } = await zabsim(`run missed.yaml --seed 1 --release ${NEXT}`);
    expect(stdout).toMatch(
      new RegExp(`^\\? Not tested.*${NEWEST} stands in for ${NEXT}.*✘ The run missed`, 's'),
    );
  });

  it('turns an error of `check` into a doubt', async () => {
    const { stderr } = await zabsim(`check refused.cfg --release ${NEXT}`);
    expect(stderr).toContain(`warning: ${NEWEST} refuses this; ${NEXT} may not: tickTime`);
  });

  it.each([
    ['recorded in the token', ` --release ${NEXT}`, ''],
    ['given to the replay', '', ` --release ${NEXT}`],
  ])('neither fixes nor reproduces a failure if it is %s', async (_, recorded, given) => {
    const { stdout, folder } = await zabsim(`run missed.yaml --seed 1${recorded}`);
    const replay = await zabsim(repeatIn(stdout).words.join(' ') + given, folder);
    expect(replay.stdout).toMatch(new RegExp(`^\\? Not tested.*^not tested: ${SAYS}`, 'ms'));
    expect(replay.status).toBe(1);
  });

  it('leaves the facts of `logs` as they are, without the advice to simulate them', async () => {
    const known = await zabsim(`logs ${LOGS}`);
    const unknown = await zabsim(`logs ${LOGS} --release ${NEXT}`);
    expect(unknown.status).toBe(0);
    expect(unknown.stdout.split('\n')[0]).toBe(known.stdout.split('\n')[0]);
    expect(unknown.stdout).toContain(SAYS);
    expect([known, unknown].map(({ stdout }) => stdout.includes('--save outage.yaml'))).toEqual([
      true,
      false,
    ]);
  });

  it('is the first finding on the page', () => {
    const request = { scenario: 'good.yaml', text: DISK['good.yaml'], seed: '1', faults: [], release: NEXT };
    const plan = requestedPlan(request);
    expect(runFindings({ plan, result: runSimulation(plan, '1') })[0].what).toContain(SAYS);
  });
});

describe('the API', () => {
  const named = (): string => resolve(newFolder(DISK), 'named.yaml');
  const RUNNING: Readonly<Record<string, () => unknown>> = {
    simulate: () => api.simulate('first', { release: NEXT }),
    runSimulation: () => api.runSimulation(api.planAt(named()), '1'),
    check: () => api.check({ ann: () => Promise.resolve() }, { release: NEXT }),
    startEnsemble: () => api.startEnsemble({ scenario: named() }),
  };
  /** These only load, generate, wrap or describe something, so they claim nothing about a release. */
  const OTHERS = [
    'asProcess',
    'explain',
    'faultsAround',
    'planAt',
    'scenarios',
    'withOwnLibrary',
    'writeScenario',
  ];

  it('has no function that this test has not considered for unknown releases', () => {
    const functions = Object.entries({ ...api, ...fastCheck }).filter(
      ([name, value]) => typeof value === 'function' && /^[a-z]/.test(name),
    );
    expect(functions.map(([name]) => name).sort()).toEqual([...Object.keys(RUNNING), ...OTHERS].sort());
  });

  it.each(Object.entries(RUNNING))(
    'throws in %s for a release that Zabsim does not know',
    async (_, call) => {
      await expect(Promise.try(call)).rejects.toThrow(`Not tested: ${SAYS}`);
    },
  );
});
