/** The measurements of whole commands, as users give them. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert } from '../../../protocol/assert.ts';
import type * as NodeDeps from '../../../reports/cli/node-deps.ts';
import type * as Program from '../../../reports/cli/program.ts';
import type * as Queue from '../../../sim/kernel/event-queue.ts';
import { builtIn, load } from './baseline.ts';
import { cpuMs, type Measurement } from './figures.ts';

const CAMPAIGN_RUNS = 1000;
/** A command whose time grows faster than its events may take hours, so it is interrupted after this CPU time. */
const LIMIT_S = 60;

/** Each measurement has a process of its own, and the folder ends with it. */
function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-bench-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  return folder;
}

/** The CPU time of a command and its workers. The shell's `times` prints it last, as `0m1.5s 0m0.2s`. */
function secondsOf(root: string, folder: string, words: string): number {
  const command = [process.execPath, builtIn(root, 'bin/zabsim.cjs'), ...words.split(' ')];
  const times = execFileSync('sh', ['-c', '"$@" > /dev/null && times', 'sh', ...command], {
    cwd: folder,
    env: { ...process.env, XDG_CACHE_HOME: folder, LC_ALL: 'C' },
    encoding: 'utf8',
    stdio: 'pipe',
  });
  return [...times.matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(-2)
    .reduce((all, [, minutes, seconds]) => all + 60 * Number(minutes) + Number(seconds), 0);
}

export const first: Measurement = (root) => {
  const folder = newFolder();
  return ['first', 'second'].map((start) => ({
    title: `run first, ${start} start, s`,
    value: secondsOf(root, folder, 'run first --seed 1'),
    better: 'less',
  }));
};

export const campaign: Measurement = (root) => {
  const seconds = secondsOf(root, newFolder(), `fuzz --runs ${CAMPAIGN_RUNS} --seed bench --jobs 1`);
  return [{ title: 'fuzz --runs 1000, runs/s', value: CAMPAIGN_RUNS / seconds, better: 'more' }];
};

/** Runs a command with one file in this process, because only here the events of all its runs can be counted. */
const perEvent =
  (title: string, command: string, file: { readonly name: string; readonly text: string }): Measurement =>
  async (root) => {
    const path = join(newFolder(), file.name);
    writeFileSync(path, file.text);
    const { runCommandLine } = await load<typeof Program>(root, 'reports/cli/program.js');
    const { nodeDeps } = await load<typeof NodeDeps>(root, 'reports/cli/node-deps.js');
    const { EventQueue } = await load<typeof Queue>(root, 'sim/kernel/event-queue.js');
    const runNext = Reflect.get(EventQueue.prototype, 'runNext');
    let events = 0;
    EventQueue.prototype.runNext = function (...given) {
      events++;
      return runNext.apply(this, given);
    };
    const limit = new AbortController();
    setInterval(() => cpuMs() > LIMIT_S * 1000 && limit.abort(), 100).unref();
    const quiet = { isTty: false, columns: undefined, write: () => undefined };
    const deps = { ...nodeDeps(), stdout: quiet, stderr: quiet, interruptSignal: () => limit.signal };
    const status = await runCommandLine(deps, [...command.split(' '), path]);
    assert(events > 0 && (status === 0 || limit.signal.aborted), `${title}: the status is ${status}`);
    return [
      { title: `${title}, s (stops at ${LIMIT_S})`, value: cpuMs() / 1000, better: 'less' },
      { title: `${title}, events`, value: events },
      { title: `${title}, µs/event`, value: (cpuMs() * 1000) / events, better: 'less' },
    ];
  };

export const clients = (count: number): Measurement =>
  perEvent(`${count} clients`, 'run --seed 1', {
    name: 'clients.yaml',
    text: `name: clients
description: The leader pauses while many clients hold ephemerals.
ensemble: { servers: [zk1, zk2, zk3] }
clients:
  app:
    count: ${count}
    does: [{ at: 3s, create: '/{client}', ephemeral: true, everySession: true }]
timeline: [{ at: 5s, pause: leader, for: 12s }]
duration: 25s
`,
  });

export const downtime = (servers: number): Measurement =>
  perEvent(`downtime of ${servers}`, 'downtime --seeds 1..1', {
    name: 'zoo.cfg',
    text: [
      'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n',
      ...Array.from({ length: servers }, (_, index) => `server.${index + 1}=zk${index + 1}:2888:3888\n`),
    ].join(''),
  });
