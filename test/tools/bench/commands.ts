/** The measurements of what people call: each command and the API, on a small input and on one ten times as large. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Measurement } from './figures.ts';
import { lockTest, manyZnodes, monitoringLog, realClient, scenario, zooCfg } from './inputs.ts';

/** The text of each file, by its name. */
type Files = Readonly<Record<string, string>>;

/** Lines for `sh`, in which `zabsim` is the checkout's program, and `fails` demands the exit status 1. */
interface Job {
  readonly title: string;
  readonly files?: Files;
  /** This runs first, and its time does not count. It also fills the cache of bytecode for what it loads. */
  readonly prepare?: string;
  readonly script: string;
}

const PRELUDE = 'set -e; zabsim() { node "$ZABSIM" "$@"; }; fails() { "$@" && s=0 || s=$?; [ $s = 1 ]; }';

/** A project in which the checkout is installed. The folder ends with the process of the measurement. */
export function projectWith(root: string, files: Files = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'zabsim-bench-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(root, join(folder, 'node_modules/zabsim'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

export const shell = (root: string, folder: string, script: string): string =>
  execFileSync('sh', ['-c', `${PRELUDE}\n${script}`], {
    cwd: folder,
    env: {
      ...process.env,
      ZABSIM: resolve(root, 'dist/bin/zabsim.cjs'),
      XDG_CACHE_HOME: folder,
      LC_ALL: 'C',
    },
    encoding: 'utf8',
    stdio: 'pipe',
  });

/** The CPU time of a job and its workers. The shell's `times` prints it last, as `0m1.5s 0m0.2s`. */
function secondsOf(root: string, { files, prepare = 'zabsim run first --seed 1', script }: Job): number {
  const folder = projectWith(root, files);
  shell(root, folder, prepare);
  return [...shell(root, folder, `{ ${script}\n} > /dev/null; times`).matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(-2)
    .reduce((all, [, minutes, seconds]) => all + 60 * Number(minutes) + Number(seconds), 0);
}

const timed =
  (...jobs: readonly Job[]): Measurement =>
  (root) =>
    jobs.map((job) => ({ title: `${job.title}, s`, value: secondsOf(root, job), better: 'less' }));

const twoSizes = (small: number, jobOf: (size: number) => Job): Measurement =>
  timed(jobOf(small), jobOf(10 * small));

const plain = (words: string): Job => ({ title: words, script: `zabsim ${words}` });

const passing = (seconds: number): Files => ({ 's.yaml': scenario({ seconds }) });
const failing = (seconds: number): Files => ({ 's.yaml': scenario({ seconds, outage: '2s' }) });

const SERVE = `
mkfifo output
node "$ZABSIM" serve --client-port 0 --control-port 0 > output 2>&1 &
exec 3< output
read -r ZABSIM_CONNECT <&3; read -r _ ZABSIM_CONTROL <&3; export ZABSIM_CONNECT ZABSIM_CONTROL
node client.cjs; zabsim control state
kill $!; cat <&3; wait`;

/** The time of the campaign and of Redis counts too. */
const withWorker = (runs: number): string => `
port=$(node -e "const s = net.createServer().listen(0, '127.0.0.1', () => console.log(s.address().port) ?? s.close())")
redis-server --bind 127.0.0.1 --port $port --save '' & redis=$!
trap 'kill $redis $worker || true' EXIT
until redis-cli -p $port ping; do sleep 0.1; done
export ZABSIM_QUEUE=redis://127.0.0.1:$port
node "$ZABSIM" worker --queue --jobs 1 & worker=$!
zabsim fuzz --queue --jobs 1 --runs ${runs} --seed bench
kill $worker; wait $worker || true; kill $redis; wait`;

export const COMMANDS = {
  first: timed({ ...plain('run first --seed 1'), title: 'run first, first start', prepare: 'true' }),
  sizeless: timed(...['run first --seed 1', 'list', 'init', 'notes'].map(plain)),
  history: timed(...['history', 'history ZOOKEEPER-1154', 'history --release 3.5.7'].map(plain)),
  check: twoSizes(1500, (count) => ({
    title: `check, ${count} znodes`,
    files: { 's.yaml': manyZnodes(count) },
    script: 'zabsim check s.yaml',
  })),
  run: twoSizes(40, (seconds) => ({
    title: `run, a pass of ${seconds} s`,
    files: passing(seconds),
    script: 'zabsim run s.yaml --seed 1',
  })),
  failure: twoSizes(40, (seconds) => ({
    title: `run, a failure of ${seconds} s`,
    files: failing(seconds),
    script: 'fails zabsim run s.yaml --seed 1',
  })),
  clients: twoSizes(30, (clients) => ({
    title: `run, ${clients} clients`,
    files: { 's.yaml': scenario({ clients }) },
    script: 'zabsim run s.yaml --seed 1',
  })),
  seeds: twoSizes(4, (seeds) => ({
    title: `run, ${seeds} seeds`,
    files: passing(40),
    script: `zabsim run s.yaml --seeds 1..${seeds}`,
  })),
  fuzz: twoSizes(20, (runs) => ({
    title: `fuzz, ${runs} runs`,
    script: `zabsim fuzz --runs ${runs} --seed bench --jobs 1`,
  })),
  merge: twoSizes(2, (runs) => ({
    title: `merge, 2 shards of ${runs} runs`,
    prepare: `for i in 1 2; do zabsim fuzz --runs ${2 * runs} --seed bench --shard $i/2 --json > $i.json; done`,
    script: 'zabsim merge 1.json 2.json',
  })),
  replay: twoSizes(40, (seconds) => ({
    title: `replay, a failure of ${seconds} s`,
    files: failing(seconds),
    prepare: 'fails zabsim run s.yaml --seed 1 --no-causes > log',
    script: `fails eval "$(grep -o 'zabsim replay .*' log)"`,
  })),
  why: twoSizes(5, (futures) => ({
    title: `why, ${futures} futures`,
    script: `zabsim why ZOOKEEPER-1154 --release ZOOKEEPER-1154 --seed 1 --futures ${futures}`,
  })),
  doctor: twoSizes(40, (seconds) => ({
    title: `doctor, a run of ${seconds} s`,
    files: passing(seconds),
    script: 'zabsim doctor s.yaml --seed 1',
  })),
  downtime: twoSizes(1, (seeds) => ({
    title: `downtime, 5 servers, seeds 1..${seeds}`,
    files: { 'zoo.cfg': zooCfg(5) },
    script: `zabsim downtime zoo.cfg --seeds 1..${seeds}`,
  })),
  logs: twoSizes(8000, (lines) => ({
    title: `logs, ${lines} further lines`,
    files: { 'monitoring.txt': monitoringLog(lines) },
    prepare: `cp '${resolve('test/testdata/logs/recorded/leader-killed')}'/zk* .
      gunzip zk*.gz; cat zk1.log >> monitoring.txt; mv monitoring.txt zk1.log; zabsim logs zk2.log`,
    script: 'zabsim logs zk1.log zk2.log zk3.log',
  })),
  serve: twoSizes(300, (writes) => ({
    title: `serve and control, ${writes} writes`,
    files: { 'client.cjs': realClient(writes) },
    script: SERVE,
  })),
  hunt: twoSizes(1, (rounds) => ({
    title: `hunt, ${rounds} rounds with faults`,
    files: { 'client.cjs': realClient(30) },
    script: `zabsim hunt --rounds ${rounds} --seed bench -- sh -c 'timeout 3 node client.cjs; true'`,
  })),
  worker: twoSizes(20, (runs) => ({ title: `worker, ${runs} runs from Redis`, script: withWorker(runs) })),
  api: twoSizes(2, (clients) => ({
    title: `check(), 20 runs of ${clients} clients`,
    files: { 'lock.mjs': lockTest(clients) },
    prepare: 'true',
    script: 'node lock.mjs',
  })),
} as const satisfies Readonly<Record<string, Measurement>>;
